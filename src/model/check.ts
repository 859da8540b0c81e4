// Checks only evaluate data that was already collected. The check engine reports whatever could not be read as unknown.
import type { ComponentName, HostName } from './cluster.js';
import type { DeploymentTier } from './component.js';
import type { PlacedInstance, ResolvedCluster } from './resolved.js';
import type { HostFacts } from './facts.js';
import type { ImpactKind, PlannedWork } from './impact.js';
import type { KafkaAdminFactory } from './kafka-admin.js';
import type { LiveCluster } from './live.js';
import type { ReadResult } from './observed.js';

/** The most that a command may do. */
export type CommandEffect = 'reads' | 'changes' | 'restarts' | 'destroys';

export interface RemedyCommand {
  /** A line that needs a shell is `['sh', '-c', LINE]`. */
  readonly argv: readonly string[];
  /** Where to run it; null for the operator's machine. */
  readonly host: HostName | null;
  readonly effect: CommandEffect;
  /** Whether it needs something first: a condition or decision in the text, a manual step, root, or a value for a placeholder. */
  readonly conditional: boolean;
}

/** The remedy of a finding. Views choose commands from `commands`, never from the text. */
export interface Remedy {
  /** The text, with each command in double quotes. Empty for a passing check, unless it carries a recommendation. */
  readonly fix: string;
  readonly commands: readonly RemedyCommand[];
}

/** A plain string is a remedy without commands. */
export type RemedyOrText = Remedy | string;

// Evidence sources: the data that checks can read from a cluster, each with a timeout and a remedy for a failed read.

interface AnySource {
  /** Unique among all evidence sources, such as `registry`. */
  readonly id: string;
  /** The data being read, as a noun phrase for messages: `the host facts`. */
  readonly what: string;
  /** Timeout for the whole read, including everything that it waits for. */
  readonly deadlineMs: number;
  /** Read order. Sources in round 0 are read in parallel; the others follow one at a time, in ascending order of round. */
  readonly round: number;
  /** Earliest time to read this source, in ms after the first cluster-wide read. */
  readonly notBeforeMs: number;
  /** How long the dashboard's health polling may reuse a result while the cluster is healthy. */
  readonly maxAgeMs: number;
}

export interface HostEvidenceSource<T> extends AnySource {
  readonly kind: 'host';
  /** Read only from hosts with this role; null: from all hosts. */
  readonly of: ComponentName | null;
  /** Replaces the read with `singlePass`, so that a run without changes has one script for each host. */
  readonly inSinglePass?: T;
  fix(host: HostName): RemedyOrText;
  /** Throws on failure. */
  readonly read: (host: HostName, context: EvidenceReadContext) => Promise<T>;
  /** Whether to read this source again because its result contradicts other evidence that was gathered at the same time. */
  shouldReread(evidence: CheckEvidence): boolean;
}

export interface ClusterEvidenceSource<T> extends AnySource {
  readonly kind: 'cluster';
  readonly fix: RemedyOrText;
  /** Set if this source is a second, later read of another source. With `singlePass`, the first result is reused instead. */
  readonly repeats?: ClusterEvidenceSource<T>;
  /** Throws on failure. */
  readonly read: (context: EvidenceReadContext) => Promise<T>;
}

export type EvidenceSource = HostEvidenceSource<unknown> | ClusterEvidenceSource<unknown>;

export interface EvidenceReadContext {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  readonly createAdmin: KafkaAdminFactory;
  /** The topic that the user chose for the produce/consume test; null for the probe topic. */
  readonly topic: string | null;
  /** The cluster's directory on the operator's machine, for observations that a later run compares with. */
  readonly stateDir?: string | undefined;
  /** Login time per host. */
  readonly loginMs: ReadonlyMap<HostName, number>;
  readonly reachable: readonly HostName[];
  readFacts(host: HostName): Promise<HostFacts>;
  /** Reads another evidence source. The result is cached and shared by all callers. Throws on failure. */
  once<T>(source: ClusterEvidenceSource<T>): Promise<T>;
  /** Like `once`, for a per-host source. */
  each<T>(source: HostEvidenceSource<T>): ReadonlyMap<HostName, Promise<ReadResult<T>>>;
}

export interface CheckEvidence {
  /** Empty if the source was not requested. */
  hosts<T>(source: HostEvidenceSource<T>): ReadonlyMap<HostName, ReadResult<T>>;
  cluster<T>(source: ClusterEvidenceSource<T>): ReadResult<T>;
}

export type CheckStatus = 'ok' | 'warn' | 'crit' | 'unknown' | 'skip';

/**
 * A check's result for one target. The engine reports `unknown` for an unreadable source; a check does so only when a response lacks the
 * value that it needs. Only the engine reports `skip`.
 */
export interface Finding extends Remedy {
  /** `host`, `host/component`, `topic/partition`, `group/topic` or `cluster`. */
  readonly target: string;
  readonly status: Exclude<CheckStatus, 'skip'>;
  readonly value: string | number | null;
  readonly message: string;
  /** Needed only if neither the check's component nor the target implies it. */
  readonly tier?: DeploymentTier;
  /** Hosts whose outage would fully explain this finding. If the check's component is down on all of them, that is its cause. */
  readonly causedByHosts?: readonly HostName[];
  /** Set by `notCompared`. */
  readonly isSkipped?: true;
  /** Set by `asDrift`. */
  readonly drift?: Readonly<Record<string, unknown>>;
  /** Its remedy works while those hosts cannot be reached, so it is then reported by itself. */
  readonly outlastsHostLoss?: boolean;
  /** The services (`host/component`) that fail because of this finding. Its remedy replaces those of the findings that follow from them. */
  readonly explains?: readonly string[];
  /** The finding of another check from which this one follows. It is ignored unless that check has run and reports it. */
  readonly causedBy?: NonNullable<CheckReport['causedBy']>;
}

export interface CheckContext {
  readonly evidence: CheckEvidence;
  readonly resolved: ResolvedCluster;
  readonly hosts: readonly HostName[];
  readonly placed: readonly PlacedInstance[];
}

/** The part of a finding from which its meaning follows. */
export type FindingOutcome = Pick<CheckReport, 'target' | 'status' | 'value' | 'tier'>;

export interface Check {
  /** Unique among the checks of all phases: `kafka.isr`. */
  readonly id: string;
  readonly title: string;
  /** `before`: a preflight check of the hosts. `running`: a check of a running cluster. `any`: both. */
  readonly phase: 'before' | 'running' | 'any';
  readonly needs: readonly EvidenceSource[];
  /** The check's scope: hosts with this role, hosts with any of these roles, or all `hosts`. */
  readonly of: ComponentName | 'hosts' | readonly ComponentName[];
  /**
   * `applications` checks cover client behaviour, such as consumer lag. They never affect the exit code of a command that makes changes.
   */
  readonly subject: 'cluster' | 'applications';
  /** If one of these streaming components was stopped on purpose, a failure is not critical. Never brokers, since clients need them. */
  readonly dependsOn: readonly ComponentName[];
  /** Whether the check starts a JVM; such checks are skipped by `--fast`. */
  readonly slow: boolean;
  /** Whether the check sends its own requests or compares two readings. A deployment that changed nothing skips such checks. */
  readonly needsExtraReads: boolean;
  /** Whether a failure of the check may clear up on its own, after a startup, an election or a replica catch-up. */
  readonly transient: boolean;
  /** Whether the outage of any service in the check's scope explains its findings, so that they need no remedy of their own. */
  readonly failsInOutage: boolean;
  /** What a problem means for users, by its status or as a function. Read it with `impactOfFinding`. */
  readonly impact: Readonly<Partial<Record<CheckStatus, ImpactKind>>> | ((problem: FindingOutcome) => ImpactKind | null);
  /** Whether a problem shows that its target is down: a host, a service of the storage tier, or all brokers. */
  readonly showsDown: (problem: FindingOutcome) => boolean;
  /** The work that makes the check fail for a while, so that the monitor waits longer. `restart` also means any outage of a node. */
  readonly disturbedBy: readonly PlannedWork[];
  /** Whether the monitor reports its problems. */
  readonly alerts: boolean;
  /** Default thresholds by name. The inventory can override them under `verify:`. */
  readonly limits: Readonly<Record<string, number>>;
  /** A paragraph on what the check means and how to fix a failure. */
  readonly explain: string;
  /** Throws if cluster-wide data that the check needs was not read. */
  judge(context: CheckContext): readonly Finding[];
}

export interface CheckReport extends Remedy {
  readonly id: string;
  readonly target: string;
  readonly status: CheckStatus;
  readonly value: string | number | null;
  readonly message: string;
  /** `provision` and the reassignment commands ignore the streaming tier in their exit code. */
  readonly tier: DeploymentTier;
  readonly ms: number;
  /** The finding from which this one follows. That one has no cause itself. */
  readonly causedBy?: { readonly id: string; readonly target: string };
}

export interface HealthVerdict {
  readonly status: 'ok' | 'warn' | 'crit' | 'unknown';
  readonly checks: readonly CheckReport[];
}

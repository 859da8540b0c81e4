// Checks only evaluate data that was already collected. The check engine reports whatever could not be read as unknown.
import type { ComponentName, HostName } from './cluster.js';
import type { DeploymentTier } from './component.js';
import type { Remedy } from './remedy.js';
import type { PlacedInstance, ResolvedCluster } from './resolved.js';
import type { CheckEvidence, EvidenceSource } from './source.js';

export type * from './remedy.js';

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
  /** Hosts whose outage would fully explain this finding. If all of them are unreachable, the report says so and replaces the remedy. */
  readonly causedByHosts?: readonly HostName[];
}

export interface CheckContext {
  readonly evidence: CheckEvidence;
  readonly resolved: ResolvedCluster;
  readonly hosts: readonly HostName[];
  readonly placed: readonly PlacedInstance[];
}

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
}

export interface HealthVerdict {
  readonly status: 'ok' | 'warn' | 'crit' | 'unknown';
  readonly checks: readonly CheckReport[];
}

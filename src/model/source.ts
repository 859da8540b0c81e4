// Evidence sources: the data that checks can read from a cluster, each with a timeout and a remedy for a failed read.
import type { RemedyOrText } from './remedy.js';
import type { ComponentName, HostName } from './cluster.js';
import type { HostFacts } from './facts.js';
import type { KafkaAdminFactory } from './kafka-admin.js';
import type { LiveCluster } from './live.js';
import type { ReadResult } from './read-result.js';
import type { ResolvedCluster } from './resolved.js';

export type { ReadResult };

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

// The files in a broker's log directories. They can be read while no broker runs.
import type { HostName } from './cluster.js';
import type { PartitionId } from './plan/replicas.js';

export interface Segment {
  /** The name of its files: the base offset in 20 digits. */
  readonly base: string;
  readonly bytes: number;
  /** The later of its largest record timestamp and its last write, in epoch ms. Kafka lets it expire no later than this says. */
  readonly newestMs: number;
}

export interface ReplicaFiles extends PartitionId {
  readonly host: HostName;
  readonly logDir: string;
  /** Oldest first. The last one is the active segment. */
  readonly segments: readonly Segment[];
  /** Whether the log cleaner has a checkpoint for it. */
  readonly wasCompacted: boolean;
}

/** What only the content of an active segment tells. */
export interface LogEnd {
  /** The log end offset, as the name of the next segment. */
  readonly base: string;
  /** The largest record timestamp, in epoch ms; 0 on Kafka 0.8. */
  readonly newestMs: number;
}

export interface BrokerFiles {
  readonly replicas: readonly ReplicaFiles[];
  /** The topic whose files a repair has deleted last, if the broker has not been started since. */
  readonly repairedTopic: string | null;
}

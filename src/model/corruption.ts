// Corrupt replicas: how a single replica is read, and what was found in it.
import type { HostName } from './cluster.js';
import type { PartitionId } from './plan/replicas.js';

/** `to` is the first offset after the range. */
export interface OffsetRange {
  readonly from: number;
  readonly to: number;
}

export type ReplicaChunk =
  /** The bytes as they are on disk. They start at a batch, and may end within one. */
  | { readonly kind: 'bytes'; readonly bytes: Buffer; readonly highWatermark: number }
  /** The broker failed to find the offset in its segment. */
  | { readonly kind: 'corrupt' }
  | { readonly kind: 'out-of-range' };

/** One broker's replica of a partition, whether or not it leads. Both methods throw if the broker does not serve it. */
export interface ReplicaReader {
  /** From the log start offset to the log end offset. */
  bounds(): Promise<OffsetRange>;
  /** The first batch is complete even if it exceeds `maxBytes`. */
  read(offset: number, maxBytes: number): Promise<ReplicaChunk>;
}

export interface ReplicaCondition {
  readonly broker: number;
  readonly host: HostName;
  readonly unreadable: readonly OffsetRange[];
  /** Why the replica could not be examined; null if it was. */
  readonly failure: string | null;
}

export interface ScannedReplica extends ReplicaCondition {
  /** The offset at which the scan ended. */
  readonly end: number;
}

/** A replica's directory, and the ids that must be recorded there before anything is moved or deleted. */
export interface ReplicaLocation extends PartitionId {
  readonly broker: number;
  readonly clusterId: string;
  readonly topicId: string;
  readonly logDirs: readonly string[];
}

export const isCorrupt = ({ unreadable }: ReplicaCondition): boolean => unreadable.length > 0;

export const isIntact = (replica: ReplicaCondition): boolean => replica.failure === null && !isCorrupt(replica);

/** As in Kafka's logs and log directories: `orders-0`. */
export const replicaName = ({ topic, partition }: PartitionId): string => `${topic}-${partition}`;

/** Also accepts `orders/0`, as fams-ops prints a partition. */
export function parseReplicaName(name: string): PartitionId | null {
  const [, topic, partition] = /^([\w.-]+)[-/](\d{1,9})$/.exec(name) ?? [];
  return topic === undefined ? null : { topic, partition: Number(partition) };
}

/** Its first line is a position in the broker's log, and each further one an open report. */
export const damageRecordPath = (base: string): string => `${base}/run/kafka.corruption`;

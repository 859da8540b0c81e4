import type { TopicPartitionOffset, ReadResult } from './observed.js';
import type { PartitionId } from './plan/replicas.js';

export interface TransactionAdmin {
  open(partitions: readonly PartitionId[]): Promise<OpenTransactions>;
  /** Last stable offsets, keyed by `partitionName`. A read_committed consumer stops there. */
  stableOffsets(partitions: readonly PartitionId[]): Promise<ReadonlyMap<string, ReadResult<number>>>;
  /** Whether each offset is a transaction marker, keyed by `partitionName`. Sends one request per broker and reads no records. */
  markersAt(offsets: readonly TopicPartitionOffset[]): Promise<ReadonlyMap<string, ReadResult<boolean>>>;
}

export interface OpenTransactions {
  readonly open: readonly OpenTransaction[];
  /** Partitions whose leader did not answer. */
  readonly unread: readonly (PartitionId & { readonly reason: string })[];
}

export interface OpenTransaction {
  readonly producerId: number;
  /** Null unless a coordinator knows the transaction. */
  readonly transactionalId: string | null;
  /**
   * `completing`: committed or aborted, but its markers are not written yet. `hanging`: no coordinator knows it, so it never times out.
   * `unknown`: a coordinator that may know it did not answer.
   */
  readonly state: 'ongoing' | 'completing' | 'hanging' | 'unknown';
  /** Start time, ms since the epoch. Null unless a coordinator knows the transaction. */
  readonly startedAt: number | null;
  /** The producer's `transaction.timeout.ms`. Null unless a coordinator knows the transaction. */
  readonly timeoutMs: number | null;
  /** The transaction's first offset in each partition. */
  readonly partitions: readonly TopicPartitionOffset[];
}

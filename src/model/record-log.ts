// Bulk access to the records of a cluster, as record batches in format v2 on every Kafka version.
import type { PartitionId } from './plan/replicas.js';

export interface FetchedBatches {
  /** Committed records from the requested offset on, with their original offsets. No batch is empty. */
  readonly batches: readonly Buffer[];
  readonly next: number;
  /** End of the readable records: the last stable offset. */
  readonly end: number;
  /** The leader epochs of the first and last batch in the response, counting skipped ones. Absent if it has no batch, or no epochs. */
  readonly epochs?: { readonly first: number; readonly last: number };
}

/** Null or missing where the cluster has no ids. A topic that is deleted and created again gets a new one. */
export interface ClusterIds {
  readonly cluster: string | null;
  readonly topics: ReadonlyMap<string, string>;
}

/** For records without a timestamp, as on Kafka 0.8. Each gets the timestamp of the first entry whose `endOffset` is above its offset. */
export type SubstituteTimes = readonly { readonly endOffset: number; readonly timestamp: number }[];

export interface BatchRequest extends PartitionId {
  readonly from: number;
  readonly maxBytes: number;
  readonly substituteTimes?: SubstituteTimes;
}

export interface RecordReader {
  ids(): Promise<ClusterIds>;
  /** The current leader epoch by partition name. Omits partitions whose epoch the cluster does not report. */
  leaderEpochs(): Promise<ReadonlyMap<string, number>>;
  /** Throws if the leader does not respond, the offset is out of range or a record is corrupt. */
  fetchBatches(request: BatchRequest): Promise<FetchedBatches>;
}

export interface RecordLog extends RecordReader {
  /** -1 on Kafka versions without idempotent producers. */
  newProducerId(): Promise<number>;
  /**
   * Writes one batch with acks=all and returns its base offset. After an error, the batch may still have been written, unless the error is
   * a BatchRejectedError, BatchNotWrittenError or ProducerStateError.
   */
  produceBatch(partition: PartitionId, batch: Buffer): Promise<number>;
}

/** A broker has rejected a batch, and would reject it again. */
export class BatchRejectedError extends Error {}

/** The batch exceeds a size limit, possibly only after the broker has compressed it again. Smaller batches may be accepted. */
export class BatchTooLargeError extends BatchRejectedError {}

/** This attempt has certainly not written the batch, and a later one may succeed. */
export class BatchNotWrittenError extends Error {}

/** The leader does not expect this sequence number: its state of the producer has expired, or its log was truncated. */
export class ProducerStateError extends Error {}

/** An earlier attempt has written the batch, at an offset that the leader no longer knows. */
export class DuplicateBatchError extends Error {}

/** Kafka 0.8: the batch was sent to this broker, which may have written it. */
export class UnacknowledgedBatchError extends Error {
  readonly leader: number;

  constructor(message: string, leader: number, options?: ErrorOptions) {
    super(message, options);
    this.leader = leader;
  }
}

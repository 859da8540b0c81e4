// Turns the batches of a Fetch response into the records that a consumer sees.
import type { FetchedRecord, UnreadableRecord } from '../../model/kafka-admin.js';
import { MalformedDataError } from '../bytes.js';
import { describeConnectionError } from '../dial.js';
import {
  AT,
  batchHeaderOf,
  CONTROL,
  decodeContent,
  hasValidCrc,
  isFormatV2,
  rawRecordsContaining,
  rawRecordsOf,
  splitBatches,
  TRANSACTIONAL,
} from './raw-batch.js';

export interface DecodedRecordBatches {
  readonly records: readonly FetchedRecord[];
  readonly unreadable: readonly UnreadableRecord[];
  /** Offset after the last complete batch; null if there is none. */
  readonly next: number | null;
}

/** The producer's records from `firstOffset` up to its abort marker must be skipped. */
export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

/**
 * Ignores a truncated final batch and `aborted` transactions. Throws MalformedDataError if the next batch cannot be located.
 * @param containing records without these bytes may be left out
 */
export function decodeRecordBatches(bytes: Buffer, aborted: readonly AbortedTransaction[] = [], containing?: Buffer): DecodedRecordBatches {
  const isVisible = abortedBatchFilter(aborted);
  const records: FetchedRecord[] = [];
  const unreadable: UnreadableRecord[] = [];
  let next: number | null = null;
  for (const batch of splitBatches(bytes)) {
    // Compaction preserves a batch's last offset even when it removes records. The older formats start with the last offset.
    const lastOffset = isFormatV2(batch) ? batchHeaderOf(batch).lastOffset : Number(batch.readBigInt64BE(0));
    if (!Number.isSafeInteger(lastOffset)) throw new MalformedDataError(`invalid offset ${lastOffset}`);
    try {
      if (!isFormatV2(batch)) throw new MalformedDataError(`record batch format v${batch.readInt8(AT.magic)} is not supported by Kafka 4`);
      if (isVisible(batch, lastOffset)) for (const record of recordsOf(batch, containing)) records.push(record);
    } catch (error) {
      unreadable.push({
        offset: lastOffset,
        reason: describeConnectionError(error),
        hasInvalidCrc: isFormatV2(batch) && !hasValidCrc(batch),
      });
    }
    next = lastOffset + 1;
  }
  return { records, unreadable, next };
}

function recordsOf(batch: Buffer, containing: Buffer | undefined): readonly FetchedRecord[] {
  if (!hasValidCrc(batch)) throw new MalformedDataError('CRC mismatch');
  if (startsWithTransactionMarker(batch)) return [];
  return (containing === undefined ? rawRecordsOf(batch) : rawRecordsContaining(batch, containing)).map(({ offset, time, content }) => {
    const { key, value, headers } = decodeContent(content);
    return { offset, key, value, headers, time: time < 0 ? null : time };
  });
}

/** Returns a stateful predicate that is false for batches of aborted transactions. Call it for every batch, in order. */
export function abortedBatchFilter(aborted: readonly AbortedTransaction[]): (batch: Buffer, lastOffset: number) => boolean {
  const upcoming = aborted.toSorted((a, b) => a.firstOffset - b.firstOffset);
  const abortedProducers = new Set<number>();
  return (batch, lastOffset) => {
    for (let [next] = upcoming; next !== undefined && next.firstOffset <= lastOffset; [next] = upcoming) {
      abortedProducers.add(next.producerId);
      upcoming.shift();
    }
    if (abortedProducers.size === 0) return true;
    const [attributes, producerId] = [batch.readInt16BE(AT.attributes), Number(batch.readBigInt64BE(AT.producer))];
    // A transaction marker ends the producer's transaction, so its later batches are no longer treated as aborted.
    if ((attributes & CONTROL) !== 0) abortedProducers.delete(producerId);
    return (attributes & TRANSACTIONAL) === 0 || !abortedProducers.has(producerId);
  };
}

/** Whether the first batch is a transaction marker. The batch may be truncated. */
export const startsWithTransactionMarker = (bytes: Buffer): boolean =>
  bytes.length >= AT.attributes + 2 && (bytes.readInt16BE(AT.attributes) & CONTROL) !== 0;

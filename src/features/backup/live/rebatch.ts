// Turns the batches of a backup into batches that a broker accepts. Large ones are copied as they are; the others are merged or split.
import { BatchTooLargeError } from '../../../model/record-log.js';
import { BatchBuilder, RECORD_OVERHEAD_BYTES } from '../../../wire/kafka-4/batch-builder.js';
import { BATCH_HEADER_BYTES, batchHeaderOf } from '../../../wire/kafka-4/raw-batch.js';
import { recordsOfSlice, type BatchSlice } from './partition-reader.js';

/** Each batch costs a round trip, so smaller ones are merged. */
const MIN_COPIED_BYTES = 128 << 10;
const MAX_MERGED_BYTES = 1_000_000;

interface MergedBatch {
  readonly builder: BatchBuilder;
  count: number;
  compress: boolean;
  /** The source offset and size of the first record, for the error message. */
  readonly firstOffset: number;
  readonly firstBytes: number;
}

export interface BatchLimits {
  /** The topic's max.message.bytes. */
  readonly maxBytes: number;
  /** Set once a broker has found a batch too large after compressing it again: the limit for the uncompressed records of a batch. */
  readonly reducedBytes?: number | undefined;
}

export const halved = ({ maxBytes, reducedBytes = Math.min(maxBytes, MAX_MERGED_BYTES) }: BatchLimits): BatchLimits => ({
  maxBytes,
  reducedBytes: Math.floor(reducedBytes / 2),
});

/** @throws BatchTooLargeError for a record that exceeds `maxBytes` even when compressed */
export async function* producibleBatches(
  slices: AsyncIterable<BatchSlice> | Iterable<BatchSlice>,
  { maxBytes, reducedBytes }: BatchLimits,
): AsyncGenerator<Buffer> {
  const limit = (reducedBytes ?? Math.min(maxBytes, MAX_MERGED_BYTES)) - BATCH_HEADER_BYTES;
  let pending: MergedBatch | undefined;
  const flush = (): Buffer[] => {
    const batches = pending === undefined ? [] : [finishWithin(pending, maxBytes)];
    pending = undefined;
    return batches;
  };
  for await (const slice of slices) {
    const { batch, from, to } = slice;
    const { count, isAsProduced, isCompressed, maxTime } = batchHeaderOf(batch);
    const canCopy = isAsProduced && to - from === count && batch.length <= maxBytes && (reducedBytes === undefined || count === 1);
    // Re-encoding would round a timestamp that is not in milliseconds.
    const records = canCopy && (batch.length >= MIN_COPIED_BYTES || !Number.isSafeInteger(maxTime)) ? null : recordsOfSlice(slice);
    // A record may fit only thanks to the producer's codec.
    if (records === null || (canCopy && records.some(({ content }) => content.length + RECORD_OVERHEAD_BYTES > limit))) {
      yield* [...flush(), batch];
      continue;
    }
    for (const record of records) {
      const size = record.content.length + RECORD_OVERHEAD_BYTES;
      if (pending?.builder.hasRoomFor(pending.count, size) === false) yield* flush();
      pending ??= {
        builder: new BatchBuilder(Math.max(size, limit)),
        count: 0,
        compress: false,
        firstOffset: record.offset,
        firstBytes: record.content.length,
      };
      pending.builder.addRecord({ ...record, offset: pending.count });
      pending.count += 1;
      pending.compress ||= isCompressed;
    }
  }
  yield* flush();
}

function finishWithin({ builder, compress, firstOffset, firstBytes }: MergedBatch, maxBytes: number): Buffer {
  for (const attempt of [compress, !compress]) {
    const batch = builder.finish(attempt);
    if (batch.length <= maxBytes) return batch;
  }
  throw new BatchTooLargeError(`the record from offset ${firstOffset} has ${firstBytes} bytes, but max.message.bytes is ${maxBytes}`);
}

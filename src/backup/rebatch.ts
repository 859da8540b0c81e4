// Turns the batches of a backup into batches that a broker accepts. Large ones are copied as they are; the others are merged or split.
import { BatchRejectedError } from '../model/record-log.js';
import { BatchBuilder, RECORD_OVERHEAD_BYTES } from '../wire/kafka-4/batch-builder.js';
import { BATCH_HEADER_BYTES, batchHeaderOf } from '../wire/kafka-4/raw-batch.js';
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

/**
 * Like a slice, a batch is valid only until the next one is requested.
 * @param maxBytes the topic's max.message.bytes
 * @throws BatchRejectedError for a record that exceeds it even when compressed
 */
export async function* producibleBatches(slices: AsyncIterable<BatchSlice>, maxBytes: number): AsyncGenerator<Buffer> {
  const limit = Math.min(maxBytes, MAX_MERGED_BYTES) - BATCH_HEADER_BYTES;
  let pending: MergedBatch | undefined;
  const flush = (): Buffer[] => {
    const batches = pending === undefined ? [] : [finishWithin(pending, maxBytes)];
    pending = undefined;
    return batches;
  };
  for await (const slice of slices) {
    const { batch, from, to } = slice;
    const { count, isAsProduced, isCompressed, maxTime } = batchHeaderOf(batch);
    // Re-encoding would round a timestamp that is not in milliseconds.
    const isWorthCopying = batch.length >= MIN_COPIED_BYTES || !Number.isSafeInteger(maxTime);
    if (isAsProduced && to - from === count && isWorthCopying && batch.length <= maxBytes) {
      yield* [...flush(), batch];
      continue;
    }
    for (const record of recordsOfSlice(slice)) {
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
  throw new BatchRejectedError(`the record from offset ${firstOffset} has ${firstBytes} bytes, but max.message.bytes is ${maxBytes}`);
}

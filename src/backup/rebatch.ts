// Turns the batches of a backup into batches that a broker accepts. Large ones are copied as they are; the others are merged or split.
import { BatchRejectedError } from '../model/record-log.js';
import { buildBatch, RECORD_OVERHEAD_BYTES } from '../wire/kafka-4/batch-builder.js';
import { BATCH_HEADER_BYTES, batchHeaderOf, type RawRecord } from '../wire/kafka-4/raw-batch.js';
import { recordsOfSlice, type BatchSlice } from './partition-reader.js';

/** Each batch costs a round trip, so smaller ones are merged. */
const MIN_COPIED_BYTES = 128 << 10;
const MAX_MERGED_BYTES = 1_000_000;

/** @param maxBytes the topic's max.message.bytes. @throws BatchRejectedError for a record that exceeds it even when compressed */
export async function* producibleBatches(slices: AsyncIterable<BatchSlice>, maxBytes: number): AsyncGenerator<Buffer, void> {
  const limit = Math.min(maxBytes, MAX_MERGED_BYTES) - BATCH_HEADER_BYTES;
  let pending: RawRecord[] = [];
  let [bytes, compress] = [0, false];
  const flush = (): Buffer[] => {
    const batches = pending.length === 0 ? [] : [encodeWithin(pending, compress, maxBytes)];
    [pending, bytes, compress] = [[], 0, false];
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
      if (bytes + size > limit) yield* flush();
      pending.push(record);
      bytes += size;
      compress ||= isCompressed;
    }
  }
  yield* flush();
}

function encodeWithin(records: readonly RawRecord[], compress: boolean, maxBytes: number): Buffer {
  const consecutive = records.map((record, offset) => ({ ...record, offset }));
  for (const attempt of [compress, !compress]) {
    const batch = buildBatch(consecutive, attempt);
    if (batch.length <= maxBytes) return batch;
  }
  const [first] = records;
  throw new BatchRejectedError(
    `the record from offset ${first?.offset ?? 0} has ${first?.content.length ?? 0} bytes, but max.message.bytes is ${maxBytes}`,
  );
}

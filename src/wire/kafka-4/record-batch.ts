// Reads and writes record batches (message format v2, since Kafka 0.11).
//
// RecordBatch => baseOffset batchLength partitionLeaderEpoch magic crc attributes lastOffsetDelta baseTimestamp maxTimestamp
//                producerId producerEpoch baseSequence [Record]
//   baseOffset, baseTimestamp, maxTimestamp, producerId => INT64   magic => INT8   attributes, producerEpoch => INT16
//   batchLength, partitionLeaderEpoch, lastOffsetDelta, baseSequence => INT32   crc => UINT32, CRC-32C of the remaining fields
// Record => length attributes timestampDelta offsetDelta key value [Header]   lengths and deltas are varints
// Header => key value
import { gunzipSync } from 'node:zlib';
import type { FetchedRecord, RecordHeader, UnreadableRecord } from '../../model/kafka-admin.js';
import { ByteReader, ByteWriter, MalformedDataError } from '../bytes.js';
import { crc32c } from '../crc.js';
import { describeConnectionError } from '../dial.js';
import { decompressLz4 } from '../compression/lz4.js';
import { decompressSnappy } from '../compression/snappy.js';
import { decompressZstd } from '../compression/zstd.js';

/** Size in bytes of the baseOffset and batchLength fields. */
const LOG_OVERHEAD = 12;
/** Size of the header fields between batchLength and the records. */
const MIN_BATCH_LENGTH = 49;
const ATTRIBUTES_OFFSET = 21;
const MAGIC = 2;
const CODEC_MASK = 0x07;
const LOG_APPEND_TIME = 0x08;
const TRANSACTIONAL = 0x10;
/** Marks a control batch, which holds a transaction marker instead of user records. */
const CONTROL = 0x20;
/** Guards against decompression bombs: 1 MB can expand to 1 GB of zeros. */
const MAX_DECOMPRESSED_BYTES = 128 << 20;

export const DECOMPRESSORS: readonly ((bytes: Buffer) => Buffer)[] = [
  (bytes) => bytes,
  (bytes) => gunzipSync(bytes, { maxOutputLength: MAX_DECOMPRESSED_BYTES }),
  (bytes) => decompressSnappy(bytes, MAX_DECOMPRESSED_BYTES),
  (bytes) => decompressLz4(bytes, MAX_DECOMPRESSED_BYTES),
  (bytes) => decompressZstd(bytes, MAX_DECOMPRESSED_BYTES),
];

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

/** Ignores a truncated final batch and `aborted` transactions. Throws MalformedDataError if the next batch cannot be located. */
export function decodeRecordBatches(bytes: Buffer, aborted: readonly AbortedTransaction[] = []): DecodedRecordBatches {
  const isVisible = abortedBatchFilter(aborted);
  const records: FetchedRecord[] = [];
  const unreadable: UnreadableRecord[] = [];
  let next: number | null = null;
  for (let at = 0; at + LOG_OVERHEAD <= bytes.length;) {
    const header = new ByteReader(bytes, at);
    const [offset, length] = [header.i64Number(), header.i32()];
    if (length < MIN_BATCH_LENGTH) throw new MalformedDataError(`invalid record batch length ${length} at position ${at}`);
    const end = at + LOG_OVERHEAD + length;
    if (end > bytes.length) break;
    const batch = bytes.subarray(at + LOG_OVERHEAD, end);
    // Compaction preserves a batch's last offset even when it removes records.
    const lastOffset = offset + batch.readInt32BE(11);
    try {
      if (isVisible(batch, lastOffset)) for (const record of readBatch(offset, batch)) records.push(record);
    } catch (error) {
      unreadable.push({ offset: lastOffset, reason: describeConnectionError(error) });
    }
    next = lastOffset + 1;
    at = end;
  }
  return { records, unreadable, next };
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
    const reader = new ByteReader(batch, 9);
    const attributes = reader.i16();
    reader.take(20);
    const producerId = reader.i64Number();
    // A transaction marker ends the producer's transaction, so its later batches are no longer treated as aborted.
    if ((attributes & CONTROL) !== 0) abortedProducers.delete(producerId);
    return (attributes & TRANSACTIONAL) === 0 || !abortedProducers.has(producerId);
  };
}

function readBatch(baseOffset: number, batch: Buffer): readonly FetchedRecord[] {
  const reader = new ByteReader(batch, 4);
  const magic = reader.i8();
  if (magic !== MAGIC) throw new MalformedDataError(`record batch format v${magic} is not supported by Kafka 4`);
  if (reader.u32() !== crc32c(batch.subarray(reader.position))) throw new MalformedDataError('CRC mismatch');
  const attributes = reader.i16();
  if ((attributes & CONTROL) !== 0) return [];
  reader.i32();
  const [baseTimestamp, maxTimestamp] = [reader.i64Number(), reader.i64Number()];
  reader.take(14);
  const count = reader.i32();
  const decompress = DECOMPRESSORS[attributes & CODEC_MASK];
  if (decompress === undefined) throw new MalformedDataError(`unknown compression codec ${attributes & CODEC_MASK}`);
  const inner = new ByteReader(decompress(reader.take(reader.remaining)));
  if (count < 0 || count > inner.remaining) throw new MalformedDataError(`invalid record count ${count} for ${inner.remaining} bytes`);
  return Array.from({ length: count }, () => {
    const record = new ByteReader(inner.take(inner.varint()));
    record.i8();
    const time = baseTimestamp + record.varint();
    const offset = baseOffset + record.varint();
    const [key, value] = [readVarBytes(record), readVarBytes(record)];
    const timestamp = (attributes & LOG_APPEND_TIME) === 0 ? time : maxTimestamp;
    // Kafka stores -1 for a record without a timestamp.
    return { offset, key, value, headers: readHeaders(record), time: timestamp < 0 ? null : timestamp };
  });
}

function readHeaders(record: ByteReader): readonly RecordHeader[] {
  const count = record.varint();
  if (count < 0 || count > record.remaining) throw new MalformedDataError(`invalid header count ${count} for ${record.remaining} bytes`);
  return Array.from({ length: count }, () => ({ key: readVarBytes(record)?.toString() ?? '', value: readVarBytes(record) }));
}

/** Whether the first batch is a transaction marker. The batch may be truncated. */
export const startsWithTransactionMarker = (bytes: Buffer): boolean =>
  bytes.length >= ATTRIBUTES_OFFSET + 2 && (bytes.readInt16BE(ATTRIBUTES_OFFSET) & CONTROL) !== 0;

function readVarBytes(reader: ByteReader): Buffer | null {
  const length = reader.varint();
  return length < 0 ? null : reader.take(length);
}

export interface RecordToProduce {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
}

/** Writes one uncompressed record batch. @param time timestamp of all records, in epoch ms */
export function encodeRecordBatch(records: readonly RecordToProduce[], time: number): Buffer {
  const timestamp = BigInt(time);
  const lastOffsetDelta = records.length - 1;
  const body = new ByteWriter().i16(0).i32(lastOffsetDelta).i64(timestamp).i64(timestamp);
  // Non-idempotent producer: producerId, producerEpoch and baseSequence are -1.
  body.i64(-1n).i16(-1).i32(-1).i32(records.length);
  for (const [i, { key, value }] of records.entries()) {
    const record = new ByteWriter().i8(0).varint(0).varint(i);
    for (const part of [key, value]) record.varint(part?.length ?? -1).raw(part ?? Buffer.alloc(0));
    const bytes = record.varint(0).toBuffer();
    body.varint(bytes.length).raw(bytes);
  }
  const bytes = body.toBuffer();
  const batch = new ByteWriter().i32(-1).i8(MAGIC).u32(crc32c(bytes)).raw(bytes).toBuffer();
  return new ByteWriter().i64(0n).i32(batch.length).raw(batch).toBuffer();
}

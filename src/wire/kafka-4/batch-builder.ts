// Builds record batches. See record-batch.ts for the format.
import { gzipSync } from 'node:zlib';
import type { FetchedRecord, RecordHeader } from '../../model/kafka-admin.js';
import { crc32c } from '../crc.js';
import type { StoredMessage } from '../kafka-0.8/messages/message-set.js';
import { AT, BATCH_HEADER_BYTES, LOG_OVERHEAD, type RawRecord } from './raw-batch.js';

const GZIP = 1;

/** Upper bound of the bytes that a record takes in addition to its content. */
export const RECORD_OVERHEAD_BYTES = 21;

const zigzag = (value: number): number => (value < 0 ? -2 * value - 1 : 2 * value);

function writeVarint(out: Buffer, start: number, value: number): number {
  let at = start;
  let rest = zigzag(value);
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) out[at++] = (rest & 0x7f) | 0x80;
  out[at++] = rest;
  return at;
}

function varintSize(value: number): number {
  let size = 1;
  for (let limit = 0x80, rest = zigzag(value); rest >= limit; limit *= 0x80) size += 1;
  return size;
}

/** @param length -1 for null */
const fieldSize = (length: number): number => varintSize(length) + Math.max(0, length);

/** Builds a batch without a producer id from one or more records with ascending offsets. */
function assemble<T extends Pick<RawRecord, 'offset'>>(
  records: readonly T[],
  timeOf: (record: T) => number,
  contentSizeOf: (record: T) => number,
  writeContent: (record: T, out: Buffer, at: number) => void,
  compress: boolean,
): Buffer {
  const [first] = records;
  const [baseOffset, baseTime] = first === undefined ? [0, -1] : [first.offset, timeOf(first)];
  const out = Buffer.allocUnsafe(records.reduce((size, one) => size + contentSizeOf(one) + RECORD_OVERHEAD_BYTES, BATCH_HEADER_BYTES));
  let [at, maxTime] = [BATCH_HEADER_BYTES, baseTime];
  for (const record of records) {
    const time = timeOf(record);
    const timeDelta = time - baseTime;
    const offsetDelta = record.offset - baseOffset;
    const contentSize = contentSizeOf(record);
    at = writeVarint(out, at, 1 + varintSize(timeDelta) + varintSize(offsetDelta) + contentSize);
    // Records have no attributes.
    out[at] = 0;
    at = writeVarint(out, writeVarint(out, at + 1, timeDelta), offsetDelta);
    writeContent(record, out, at);
    at += contentSize;
    maxTime = Math.max(maxTime, time);
  }
  const batch = compress
    ? Buffer.concat([out.subarray(0, BATCH_HEADER_BYTES), gzipSync(out.subarray(BATCH_HEADER_BYTES, at), { level: 1 })])
    : out.subarray(0, at);
  batch.writeInt32BE(batch.length - LOG_OVERHEAD, AT.length);
  batch.writeInt8(2, AT.magic);
  batch.writeInt16BE(compress ? GZIP : 0, AT.attributes);
  batch.writeInt32BE((records.at(-1)?.offset ?? 0) - baseOffset, AT.lastDelta);
  batch.writeBigInt64BE(BigInt(baseTime), AT.baseTime);
  batch.writeBigInt64BE(BigInt(maxTime), AT.maxTime);
  batch.writeInt32BE(records.length, AT.count);
  batch.writeBigInt64BE(BigInt(baseOffset), 0);
  batch.writeInt32BE(-1, AT.epoch);
  // The producer id, its epoch and the sequence are all -1.
  batch.fill(0xff, AT.producer, AT.count);
  batch.writeUInt32BE(crc32c(batch.subarray(AT.attributes)), AT.crc);
  return batch;
}

/** @param records one or more, with ascending offsets */
export const buildBatch = (records: readonly RawRecord[], compress = false): Buffer =>
  assemble(
    records,
    ({ time }) => time,
    ({ content }) => content.length,
    ({ content }, out, at) => out.set(content, at),
    compress,
  );

/** The size of the message's key, value and empty header list in a batch. */
export const contentSizeOfMessage = ({ keyLength, valueLength }: StoredMessage): number =>
  fieldSize(keyLength) + fieldSize(valueLength) + 1;

function copyMessage({ bytes, keyAt, keyLength, valueAt, valueLength }: StoredMessage, out: Buffer, start: number): void {
  let at = writeVarint(out, start, keyLength);
  if (keyLength > 0) at += bytes.copy(out, at, keyAt, keyAt + keyLength);
  at = writeVarint(out, at, valueLength);
  if (valueLength > 0) at += bytes.copy(out, at, valueAt, valueAt + valueLength);
  out[at] = 0;
}

/** @param timeOf the timestamp for a message that has none */
export const buildBatchOfMessages = (messages: readonly StoredMessage[], timeOf: (offset: number) => number): Buffer =>
  assemble(messages, ({ offset, time }) => (time < 0 ? timeOf(offset) : time), contentSizeOfMessage, copyMessage, false);

export type RecordContent = Pick<FetchedRecord, 'key' | 'value' | 'headers'>;

export function encodeContent({ key, value, headers = NO_HEADERS }: RecordContent): Buffer {
  let size = bytesFieldSize(key) + bytesFieldSize(value) + varintSize(headers.length);
  for (const header of headers) size += bytesFieldSize(Buffer.from(header.key)) + bytesFieldSize(header.value);
  const out = Buffer.allocUnsafe(size);
  let at = writeVarint(out, writeBytesField(out, writeBytesField(out, 0, key), value), headers.length);
  for (const header of headers) at = writeBytesField(out, writeBytesField(out, at, Buffer.from(header.key)), header.value);
  return out;
}

const NO_HEADERS: readonly RecordHeader[] = [];
const bytesFieldSize = (part: Buffer | null): number => fieldSize(part?.length ?? -1);

function writeBytesField(out: Buffer, start: number, part: Buffer | null): number {
  const at = writeVarint(out, start, part?.length ?? -1);
  if (part !== null) out.set(part, at);
  return at + (part?.length ?? 0);
}

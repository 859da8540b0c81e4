// Builds record batches. See raw-batch.ts for the format.
import { gzipSync } from 'node:zlib';
import type { RecordHeader } from '../../model/kafka-admin.js';
import { copyBytes } from '../bytes.js';
import { crc32c, viewOf } from '../crc.js';
import type { StoredMessage } from '../kafka-0.8/messages/message-set.js';
import { AT, BATCH_HEADER_BYTES, LOG_OVERHEAD, isSmallTime, type RawRecord, type RecordContent } from './raw-batch.js';
import { sumOf } from '../../util/collections.js';

const GZIP = 1;
const MAX_OFFSET_DELTA = 2 ** 31 - 1;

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

/** The largest INT64 values round up to 2^63 as a number. */
const int64Of = (time: number): bigint => (time >= 2 ** 63 ? 2n ** 63n - 1n : BigInt(time));

function encodeVarlong(value: bigint): Buffer {
  const bytes: number[] = [];
  let rest = value < 0n ? -2n * value - 1n : 2n * value;
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  return Buffer.from([...bytes, Number(rest)]);
}

/** @param length -1 for null */
const fieldSize = (length: number): number => varintSize(length) + Math.max(0, length);

/** The size of the message's key, value and empty header list in a batch. */
export const contentSizeOfMessage = ({ keyLength, valueLength }: StoredMessage): number =>
  fieldSize(keyLength) + fieldSize(valueLength) + 1;

/** Builds a batch without a producer id from one or more records with ascending offsets. */
export class BatchBuilder {
  private readonly out: Buffer;
  private readonly view: DataView;
  private at = BATCH_HEADER_BYTES;
  private count = 0;
  private baseOffset = 0;
  private lastOffset = 0;
  private baseTime = -1;
  private maxTime = -1;

  /** @param capacity bytes for the records, including RECORD_OVERHEAD_BYTES for each */
  constructor(capacity: number) {
    this.out = Buffer.allocUnsafe(BATCH_HEADER_BYTES + capacity);
    this.view = viewOf(this.out);
  }

  /** False if the buffer is full, or the offset delta would exceed INT32. */
  hasRoomFor(offset: number, bytes: number): boolean {
    return this.at + bytes <= this.out.length && offset - this.baseOffset <= MAX_OFFSET_DELTA;
  }

  addRecord({ offset, time, content }: RawRecord): void {
    this.out.set(content, this.beginRecord(offset, time, content.length));
  }

  addMessage(message: StoredMessage, time: number): void {
    const { out, view } = this;
    const { offset, keyAt, keyLength, valueAt, valueLength } = message;
    const start = this.beginRecord(offset, time, contentSizeOfMessage(message));
    const keyEnd = copyBytes(message.view, keyAt, keyLength, view, writeVarint(out, start, keyLength));
    // The last byte is the number of headers.
    out[copyBytes(message.view, valueAt, valueLength, view, writeVarint(out, keyEnd, valueLength))] = 0;
  }

  finish(compress: boolean): Buffer {
    const { out, at } = this;
    const batch = compress
      ? Buffer.concat([out.subarray(0, BATCH_HEADER_BYTES), gzipSync(out.subarray(BATCH_HEADER_BYTES, at), { level: 1 })])
      : out.subarray(0, at);
    batch.writeInt32BE(batch.length - LOG_OVERHEAD, AT.length);
    batch.writeInt8(2, AT.magic);
    batch.writeInt16BE(compress ? GZIP : 0, AT.attributes);
    batch.writeInt32BE(this.lastOffset - this.baseOffset, AT.lastDelta);
    batch.writeBigInt64BE(int64Of(this.baseTime), AT.baseTime);
    batch.writeBigInt64BE(int64Of(this.maxTime), AT.maxTime);
    batch.writeInt32BE(this.count, AT.count);
    batch.writeBigInt64BE(BigInt(this.baseOffset), 0);
    batch.writeInt32BE(-1, AT.epoch);
    // The producer id, its epoch and the sequence are all -1.
    batch.fill(0xff, AT.producer, AT.count);
    batch.writeUInt32BE(crc32c(batch.subarray(AT.attributes)), AT.crc);
    return batch;
  }

  /** Writes the fields before the key. @returns the position of the key */
  private beginRecord(offset: number, time: number, contentSize: number): number {
    if (this.count === 0) [this.baseOffset, this.baseTime, this.maxTime] = [offset, time, time];
    const { out } = this;
    const timeDelta = time - this.baseTime;
    const offsetDelta = offset - this.baseOffset;
    const large = isSmallTime(time) && isSmallTime(this.baseTime) ? null : encodeVarlong(int64Of(time) - int64Of(this.baseTime));
    const attributesAt = writeVarint(out, this.at, 1 + (large?.length ?? varintSize(timeDelta)) + varintSize(offsetDelta) + contentSize);
    // Records have no attributes.
    out[attributesAt] = 0;
    const timeEnd = large === null ? writeVarint(out, attributesAt + 1, timeDelta) : attributesAt + 1 + large.copy(out, attributesAt + 1);
    const keyAt = writeVarint(out, timeEnd, offsetDelta);
    this.at = keyAt + contentSize;
    this.count += 1;
    this.lastOffset = offset;
    this.maxTime = Math.max(this.maxTime, time);
    return keyAt;
  }
}

/** @param records one or more, with ascending offsets */
export function buildBatch(records: readonly RawRecord[], compress = false): Buffer {
  const builder = new BatchBuilder(sumOf(records, ({ content }) => content.length + RECORD_OVERHEAD_BYTES));
  for (const record of records) builder.addRecord(record);
  return builder.finish(compress);
}

/** Builds an uncompressed batch. @param time timestamp of all records, in epoch ms */
export const encodeRecordBatch = (records: readonly RecordContent[], time: number): Buffer =>
  buildBatch(records.map((record, offset) => ({ offset, time, content: encodeContent(record) })));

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

// Splits, inspects and builds record batches without decoding keys, values and headers, for copying them in bulk.
// See record-batch.ts for the format.
import { gzipSync } from 'node:zlib';
import type { FetchedRecord, RecordHeader } from '../../model/kafka-admin.js';
import { ByteReader, MalformedDataError } from '../bytes.js';
import { crc32c, shiftCrc32c } from '../crc32c.js';
import { DECOMPRESSORS } from './record-batch.js';

/** Positions of the header fields. */
const AT = {
  length: 8,
  epoch: 12,
  magic: 16,
  crc: 17,
  attributes: 21,
  lastDelta: 23,
  baseTime: 27,
  maxTime: 35,
  producer: 43,
  count: 57,
} as const;
export const BATCH_HEADER_BYTES = 61;
const LOG_OVERHEAD = 12;
const CODEC_MASK = 0x07;
const GZIP = 1;
const LOG_APPEND_TIME = 0x08;
const CONTROL = 0x20;
/** Compaction has replaced the base timestamp with the time at which tombstones may be deleted. */
const DELETE_HORIZON = 0x40;

export interface BatchHeader {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly count: number;
  readonly maxTime: number;
  readonly isCompressed: boolean;
  readonly isControl: boolean;
  /** Whether a broker accepts the records as they are: no offset is missing, and the timestamps are the producer's. */
  readonly isAsProduced: boolean;
}

export function batchHeaderOf(batch: Buffer): BatchHeader {
  const [attributes, lastDelta, count] = [batch.readInt16BE(AT.attributes), batch.readInt32BE(AT.lastDelta), batch.readInt32BE(AT.count)];
  const baseOffset = Number(batch.readBigInt64BE(0));
  return {
    baseOffset,
    lastOffset: baseOffset + lastDelta,
    count,
    maxTime: Number(batch.readBigInt64BE(AT.maxTime)),
    isCompressed: (attributes & CODEC_MASK) !== 0,
    isControl: (attributes & CONTROL) !== 0,
    isAsProduced: count === lastDelta + 1 && (attributes & (LOG_APPEND_TIME | DELETE_HORIZON)) === 0,
  };
}

/** Also splits message sets in the older formats. A truncated last entry is left out. @throws MalformedDataError */
export function splitBatches(bytes: Buffer): Buffer[] {
  const batches: Buffer[] = [];
  for (let at = 0; at + AT.magic < bytes.length;) {
    const size = LOG_OVERHEAD + bytes.readInt32BE(at + AT.length);
    if (size < (bytes[at + AT.magic] === 2 ? BATCH_HEADER_BYTES : AT.attributes))
      throw new MalformedDataError(`invalid batch length at position ${at}`);
    if (at + size > bytes.length) break;
    batches.push(bytes.subarray(at, (at += size)));
  }
  return batches;
}

export const isFormatV2 = (batch: Buffer): boolean => batch[AT.magic] === 2;

export const hasValidCrc = (batch: Buffer): boolean => batch.readUInt32BE(AT.crc) === crc32c(batch.subarray(AT.attributes));

export interface RawRecord {
  readonly offset: number;
  /** Epoch ms; -1 if the record has none. */
  readonly time: number;
  /** Key, value and headers, as encoded in a batch. */
  readonly content: Buffer;
}

/** @throws Error if the batch is malformed */
export function rawRecordsOf(batch: Buffer): RawRecord[] {
  const { baseOffset, count, maxTime } = batchHeaderOf(batch);
  const attributes = batch.readInt16BE(AT.attributes);
  const bytes = DECOMPRESSORS[attributes & CODEC_MASK]?.(batch.subarray(BATCH_HEADER_BYTES));
  if (bytes === undefined) throw new MalformedDataError(`unknown compression codec ${attributes & CODEC_MASK}`);
  const baseTime = Number(batch.readBigInt64BE(AT.baseTime));
  let at = 0;
  // ByteReader allocates a Buffer for each byte, which is too slow for millions of records.
  const varint = (): number => {
    for (let value = 0, unit = 1; unit <= 2 ** 63; unit *= 0x80) {
      const byte = bytes[at++];
      if (byte === undefined) break;
      value += (byte & 0x7f) * unit;
      if (byte < 0x80) return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
    }
    throw new MalformedDataError('invalid varint in a record');
  };
  const records: RawRecord[] = [];
  while (records.length < count) {
    const end = varint() + at;
    at += 1;
    const time = baseTime + varint();
    const offset = baseOffset + varint();
    if (end <= at || end > bytes.length) throw new MalformedDataError('invalid record length');
    records.push({ offset, time: (attributes & LOG_APPEND_TIME) === 0 ? time : maxTime, content: bytes.subarray(at, end) });
    at = end;
  }
  return records;
}

/** Upper bound of the bytes that a record takes in addition to its content. */
export const RECORD_OVERHEAD_BYTES = 21;

function writeVarint(out: Buffer, start: number, value: number): number {
  let at = start;
  let rest = value < 0 ? -2 * value - 1 : 2 * value;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) out[at++] = (rest % 0x80) | 0x80;
  out[at++] = rest;
  return at;
}

const prefix = Buffer.alloc(RECORD_OVERHEAD_BYTES);

/** Builds a batch without a producer id from one or more records with ascending offsets. */
export function buildBatch(records: readonly RawRecord[], compress = false): Buffer {
  const { offset: baseOffset = 0, time: baseTime = -1 } = records[0] ?? {};
  const out = Buffer.allocUnsafe(records.reduce((size, { content }) => size + content.length + RECORD_OVERHEAD_BYTES, BATCH_HEADER_BYTES));
  let [at, maxTime] = [BATCH_HEADER_BYTES, baseTime];
  for (const { offset, time, content } of records) {
    const prefixBytes = writeVarint(prefix, writeVarint(prefix, 1, time - baseTime), offset - baseOffset);
    at = writeVarint(out, at, prefixBytes + content.length);
    for (let i = 0; i < prefixBytes; i += 1) out[at++] = prefix[i] ?? 0;
    out.set(content, at);
    at += content.length;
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

/** Rewrites the header in place, as a non-transactional producer would send the batch. @param producerId -1 for none */
export function setProducer(batch: Buffer, producerId: number, sequence: number): Buffer {
  const header = batch.subarray(AT.attributes, BATCH_HEADER_BYTES);
  const before = crc32c(header);
  batch.writeBigInt64BE(0n, 0);
  batch.writeInt32BE(-1, AT.epoch);
  batch.writeInt16BE(batch.readInt16BE(AT.attributes) & CODEC_MASK, AT.attributes);
  const epochAt = batch.writeBigInt64BE(BigInt(producerId), AT.producer);
  batch.writeInt32BE(producerId < 0 ? -1 : sequence % 2 ** 31, batch.writeInt16BE(producerId < 0 ? -1 : 0, epochAt));
  // Adjusting the CRC is faster than computing it again, and lets the broker still detect damaged records.
  const change = shiftCrc32c(before ^ crc32c(header), batch.length - BATCH_HEADER_BYTES);
  batch.writeInt32BE(batch.readInt32BE(AT.crc) ^ change, AT.crc);
  return batch;
}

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
const varintSize = (value: number): number => writeVarint(prefix, 1, value) - 1;
const bytesFieldSize = (part: Buffer | null): number => (part === null ? 1 : varintSize(part.length) + part.length);

function writeBytesField(out: Buffer, start: number, part: Buffer | null): number {
  const at = writeVarint(out, start, part?.length ?? -1);
  if (part !== null) out.set(part, at);
  return at + (part?.length ?? 0);
}

/** @throws MalformedDataError */
export function decodeKeyAndValue({ content }: RawRecord): Omit<RecordContent, 'headers'> & { readonly hasHeaders: boolean } {
  const reader = new ByteReader(content);
  const part = (): Buffer | null => {
    const length = reader.varint();
    return length < 0 ? null : reader.take(length);
  };
  return { key: part(), value: part(), hasHeaders: reader.varint() > 0 };
}

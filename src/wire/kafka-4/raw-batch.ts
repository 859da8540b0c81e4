// Splits and reads record batches (message format v2, since Kafka 0.11). Content is decoded only on request, for copying in bulk.
//
// RecordBatch => baseOffset batchLength partitionLeaderEpoch magic crc attributes lastOffsetDelta baseTimestamp maxTimestamp
//                producerId producerEpoch baseSequence [Record]
//   baseOffset, baseTimestamp, maxTimestamp, producerId => INT64   magic => INT8   attributes, producerEpoch => INT16
//   batchLength, partitionLeaderEpoch, lastOffsetDelta, baseSequence => INT32   crc => UINT32, CRC-32C of the remaining fields
// Record => length attributes timestampDelta offsetDelta key value [Header]   lengths and deltas are varints
// Header => key value
import type { FetchedRecord } from '../../model/kafka-admin.js';
import { MalformedDataError } from '../bytes.js';
import { decompressGzip } from '../compression/gzip.js';
import { decompressLz4, decompressLz4Transiently } from '../compression/lz4.js';
import { decompressSnappy } from '../compression/snappy.js';
import { decompressZstd } from '../compression/zstd.js';
import { crc32c, shiftCrc32c, viewOf } from '../crc.js';
import type { StoredContent } from '../kafka-0.8/messages/message-set.js';

/** Positions of the header fields. */
export const AT = {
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
export const LOG_OVERHEAD = 12;
const CODEC_MASK = 0x07;
const LOG_APPEND_TIME = 0x08;
export const TRANSACTIONAL = 0x10;
/** Marks a control batch, which holds a transaction marker instead of user records. */
export const CONTROL = 0x20;
/** Compaction has replaced the base timestamp with the time at which tombstones may be deleted. */
const DELETE_HORIZON = 0x40;
/** Guards against decompression bombs: 1 MB can expand to 1 GB of zeros. */
const MAX_DECOMPRESSED_BYTES = 128 << 20;

type Decompress = (bytes: Buffer, maxBytes: number) => Buffer;

const DECOMPRESSORS: readonly Decompress[] = [(bytes) => bytes, decompressGzip, decompressSnappy, decompressLz4, decompressZstd];
/** Their output may be overwritten by the next call. */
const TRANSIENT_DECOMPRESSORS = DECOMPRESSORS.map((one) => (one === decompressLz4 ? decompressLz4Transiently : one));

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

interface LocatedContent extends StoredContent {
  readonly hasHeaders: boolean;
}

/** Reads the fields of records. It avoids ByteReader, which is too slow for millions of them. */
/** A number holds sums and zigzag codes of these exactly. A larger timestamp, such as one in ns, must not shift the others in its batch. */
export const isSmallTime = (time: number): boolean => Math.abs(time) < 2 ** 51;

class FieldReader {
  protected readonly bytes: Buffer;
  protected at = 0;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  varint(): number {
    for (let value = 0, unit = 1; unit <= 2 ** 63; unit *= 0x80) {
      const byte = this.bytes[this.at++];
      if (byte === undefined) break;
      value += (byte & 0x7f) * unit;
      if (byte < 0x80) return (value & 1) === 0 ? value / 2 : -(value + 1) / 2;
    }
    throw new MalformedDataError('invalid varint in a record');
  }

  /** The varint that `varint` has just read from `from`, without rounding. */
  protected exactVarint(from: number): bigint {
    const value = this.bytes.subarray(from, this.at).reduceRight((high, byte) => (high << 7n) | BigInt(byte & 0x7f), 0n);
    return (value >> 1n) ^ -(value & 1n);
  }

  nullableBytes(): Buffer | null {
    const length = this.varint();
    if (length > this.bytes.length - this.at) throw new MalformedDataError('a field is longer than its record');
    return length < 0 ? null : this.bytes.subarray(this.at, (this.at += length));
  }
}

/** Steps through the records of a batch without creating an object for each. */
export class RecordCursor extends FieldReader {
  readonly count: number;
  /** All records, decompressed. */
  readonly view: DataView;
  /** The fields of the current record. Its content (key, value and headers) is a range of `view`. */
  offset = 0;
  time = 0;
  contentStart = 0;
  contentEnd = 0;
  private readonly baseOffset: number;
  private readonly baseTime: number;
  private readonly exactBaseTime: bigint;
  /** The timestamp of every record, if the broker has set it. */
  private readonly appendTime: number | null;
  private seen = 0;

  /** This and all methods throw if the batch is malformed. */
  constructor(batch: Buffer, decompressors = DECOMPRESSORS) {
    const { baseOffset, count, maxTime } = batchHeaderOf(batch);
    const attributes = batch.readInt16BE(AT.attributes);
    const bytes = decompressors[attributes & CODEC_MASK]?.(batch.subarray(BATCH_HEADER_BYTES), MAX_DECOMPRESSED_BYTES);
    if (bytes === undefined) throw new MalformedDataError(`unknown compression codec ${attributes & CODEC_MASK}`);
    if (count < 0 || count > bytes.length) throw new MalformedDataError('invalid record count');
    super(bytes);
    this.count = count;
    this.view = viewOf(bytes);
    this.baseOffset = baseOffset;
    this.exactBaseTime = batch.readBigInt64BE(AT.baseTime);
    this.baseTime = Number(this.exactBaseTime);
    this.appendTime = (attributes & LOG_APPEND_TIME) === 0 ? null : maxTime;
  }

  /** Moves to the next record. @returns false after the last one */
  advance(): boolean {
    if (this.seen === this.count) return false;
    this.seen += 1;
    this.at = this.contentEnd;
    this.contentEnd = this.varint() + this.at;
    this.at += 1;
    const deltaAt = this.at;
    const delta = this.varint();
    const time =
      isSmallTime(this.baseTime) && isSmallTime(delta) ? this.baseTime + delta : Number(this.exactBaseTime + this.exactVarint(deltaAt));
    this.time = this.appendTime ?? time;
    this.offset = this.baseOffset + this.varint();
    this.contentStart = this.at;
    if (this.contentEnd <= this.at || this.contentEnd > this.bytes.length) throw new MalformedDataError('invalid record length');
    return true;
  }

  /** Moves to the next record in which `text` occurs, possibly across two of its fields. @returns false if there is none */
  advanceTo(text: Buffer): boolean {
    const found = this.bytes.indexOf(text, this.contentEnd);
    while (found >= 0 && this.advance()) if (found < this.contentEnd) return true;
    return false;
  }

  toRawRecord(): RawRecord {
    return { offset: this.offset, time: this.time, content: this.bytes.subarray(this.contentStart, this.contentEnd) };
  }

  locateContent(): LocatedContent {
    this.at = this.contentStart;
    const keyLength = Math.max(-1, this.varint());
    const keyAt = this.at;
    this.at += Math.max(0, keyLength);
    const valueLength = Math.max(-1, this.varint());
    const valueAt = this.at;
    this.at += Math.max(0, valueLength);
    if (this.at >= this.contentEnd) throw new MalformedDataError('the key or value is longer than the record');
    return { view: this.view, keyAt, keyLength, valueAt, valueLength, hasHeaders: this.varint() > 0 };
  }
}

/** @throws Error if the batch is malformed */
export function rawRecordsOf(batch: Buffer): RawRecord[] {
  const records: RawRecord[] = [];
  for (const cursor = new RecordCursor(batch); cursor.advance();) records.push(cursor.toRawRecord());
  return records;
}

/** Searches the batch as a whole, so it may return some other records too. @throws Error if the batch is malformed */
export function rawRecordsContaining(batch: Buffer, text: Buffer): RawRecord[] {
  const records: RawRecord[] = [];
  for (const cursor = new RecordCursor(batch, TRANSIENT_DECOMPRESSORS); cursor.advanceTo(text);) {
    const { offset, time, content } = cursor.toRawRecord();
    records.push({ offset, time, content: Buffer.from(content) });
  }
  return records;
}

export type RecordContent = Pick<FetchedRecord, 'key' | 'value' | 'headers'>;

/** @throws MalformedDataError */
export function decodeContent(content: Buffer): Required<RecordContent> {
  const reader = new FieldReader(content);
  const [key, value, count] = [reader.nullableBytes(), reader.nullableBytes(), reader.varint()];
  if (count < 0 || count > content.length) throw new MalformedDataError(`invalid header count ${count}`);
  const headers = [];
  while (headers.length < count) headers.push({ key: reader.nullableBytes()?.toString() ?? '', value: reader.nullableBytes() });
  return { key, value, headers };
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

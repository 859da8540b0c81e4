// Reads and writes Kafka 0.8 message sets (message format v0). Also reads format v1, which brokers before Kafka 4 may still hold.
//
// Message set => (offset size message)*
//   offset => INT64   size => INT32
// message => crc magic attributes key value
//   crc => INT32, covers the remaining fields   magic, attributes => INT8   key, value => BYTES
//
// The value of a compressed message is a message set. Inner messages have absolute offsets; the wrapper has the offset of the last one.
import { copyBytes, MalformedDataError } from '../../bytes.js';
import { messageCrc, viewOf } from '../../crc.js';
import { describeConnectionError } from '../../dial.js';
import { sumOf } from '../../../util/collections.js';
import { decompressGzip } from '../../compression/gzip.js';
import { decompressLz4 } from '../../compression/lz4.js';
import { decompressSnappy } from '../../compression/snappy.js';

export interface KafkaMessage {
  readonly offset: number;
  readonly key: Buffer | null;
  /** Null for a tombstone. */
  readonly value: Buffer | null;
}

/** Where a message's key and value are. A backup copies millions of messages, and creating two Buffers for each would double its time. */
export interface StoredContent {
  readonly view: DataView;
  readonly keyAt: number;
  /** -1 for null. */
  readonly keyLength: number;
  readonly valueAt: number;
  readonly valueLength: number;
}

export interface StoredMessage extends StoredContent {
  readonly offset: number;
  /** -1 in format v0. */
  readonly time: number;
}

const storedContentOf = ({ key, value }: Omit<KafkaMessage, 'offset'>): StoredContent => ({
  view: viewOf(Buffer.concat([key, value].filter((part) => part !== null))),
  keyAt: 0,
  keyLength: key?.length ?? -1,
  valueAt: key?.length ?? 0,
  valueLength: value?.length ?? -1,
});

const slice = ({ buffer, byteOffset }: DataView, at: number, length: number): Buffer | null =>
  length < 0 ? null : Buffer.from(buffer, byteOffset + at, length);

export const toMessage = ({ offset, view, keyAt, keyLength, valueAt, valueLength }: StoredMessage): KafkaMessage => ({
  offset,
  key: slice(view, keyAt, keyLength),
  value: slice(view, valueAt, valueLength),
});

/** A corrupt message, or a corrupt compressed message set that ends at this offset. */
export interface UnreadableMessage {
  readonly offset: number;
  /** Why the message is unreadable, for example `CRC mismatch`. */
  readonly reason: string;
}

export interface MessageSetSummary {
  /** The offset after the last complete message, readable or not; null if there is none. */
  readonly next: number | null;
  readonly unreadable: readonly UnreadableMessage[];
  /** The message truncated by the fetch size limit, if any, and the fetch size that it needs. */
  readonly truncated: { readonly offset: number; readonly bytes: number } | null;
}

export interface MessageSet extends MessageSetSummary {
  readonly messages: readonly StoredMessage[];
}

/** Offset and size fields before each message. */
const LOG_OVERHEAD = 12;
/** Size of a message without key and value, which is Kafka's own minimum. */
const MIN_MESSAGE_BYTES = 14;
const CRC_BYTES = 4;
const TIME_BYTES = 8;
const LENGTH_BYTES = 4;
const CODEC_MASK = 0x07;
const LOG_APPEND_TIME = 0x08;
/** Guards against decompression bombs: 1 MB can expand to 1 GB of zeros. */
const MAX_DECOMPRESSED_BYTES = 128 << 20;

interface ScanOptions {
  /** Inside a compressed message, which cannot nest. */
  readonly inner?: boolean;
  /** Messages without these bytes may be left out. */
  readonly containing?: Buffer | undefined;
}

/** Throws MalformedDataError if the next message cannot be located. */
export function readMessageSet(set: Buffer, options: ScanOptions = {}): MessageSet {
  const messages: StoredMessage[] = [];
  return { ...scanMessageSet(set, (message) => messages.push(message), options), messages };
}

/** Like `readMessageSet`, but calls `visit` for each message instead of collecting them, which reduces garbage collection. */
export function scanMessageSet(
  set: Buffer,
  visit: (message: StoredMessage) => void,
  { inner = false, containing }: ScanOptions = {},
): MessageSetSummary {
  const view = viewOf(set);
  const unreadable: UnreadableMessage[] = [];
  let next: number | null = null;
  let found = 0;
  for (let at = 0; at + LOG_OVERHEAD <= set.length;) {
    const offset = view.getInt32(at) * 2 ** 32 + view.getUint32(at + 4);
    const size = view.getInt32(at + 8);
    if (!Number.isSafeInteger(offset)) throw new MalformedDataError(`invalid offset at position ${at}`);
    if (size < MIN_MESSAGE_BYTES) throw new MalformedDataError(`invalid message size ${size} at position ${at}`);
    const start = at + LOG_OVERHEAD;
    at = start + size;
    if (at > set.length) return { next, unreadable, truncated: { offset, bytes: LOG_OVERHEAD + size } };
    next = offset + 1;
    try {
      const message = locateMessage(offset, view, start, at);
      const attributes = view.getUint8(start + CRC_BYTES + 1);
      if ((attributes & CODEC_MASK) === 0) {
        if (containing !== undefined && found >= 0 && found < start) found = set.indexOf(containing, start);
        if (found >= 0 && found < at) visit(message);
      } else if (inner) throw new MalformedDataError('nested compression is not allowed');
      else for (const one of innerMessagesOf(message, view.getUint8(start + CRC_BYTES), attributes, containing)) visit(one);
    } catch (error) {
      unreadable.push({ offset, reason: describeConnectionError(error) });
    }
  }
  return { next, unreadable, truncated: null };
}

function locateMessage(offset: number, view: DataView, start: number, end: number): StoredMessage {
  if (view.getInt32(start) !== messageCrc(view, start + CRC_BYTES, end)) throw new MalformedDataError('CRC mismatch');
  const magic = view.getInt8(start + CRC_BYTES);
  if (magic !== 0 && magic !== 1) throw new MalformedDataError(`message format v${magic} is not supported by Kafka 0.8`);
  const timeAt = start + CRC_BYTES + 2;
  const keyAt = timeAt + (magic === 1 ? TIME_BYTES : 0) + LENGTH_BYTES;
  const keyLength = lengthBefore(view, keyAt, end);
  const valueAt = keyAt + Math.max(0, keyLength) + LENGTH_BYTES;
  const valueLength = lengthBefore(view, valueAt, end);
  return { offset, time: magic === 1 ? Number(view.getBigInt64(timeAt)) : -1, view, keyAt, keyLength, valueAt, valueLength };
}

/** The length of the BYTES field whose content starts at `at`. */
function lengthBefore(view: DataView, at: number, end: number): number {
  const length = at > end ? Infinity : Math.max(-1, view.getInt32(at - LENGTH_BYTES));
  if (at + length > end) throw new MalformedDataError('the key or value is longer than the message');
  return length;
}

function innerMessagesOf(wrapper: StoredMessage, magic: number, attributes: number, containing?: Buffer): readonly StoredMessage[] {
  const set = decompress(attributes & CODEC_MASK, toMessage(wrapper).value ?? Buffer.alloc(0), MAX_DECOMPRESSED_BYTES);
  if (containing !== undefined && !set.includes(containing)) return [];
  const { messages, unreadable, truncated } = readMessageSet(set, { inner: true, containing: magic === 0 ? containing : undefined });
  if (truncated !== null) throw new MalformedDataError('the compressed message set is truncated');
  const [first] = unreadable;
  if (first !== undefined) throw new MalformedDataError(`in the compressed message set: ${first.reason}`);
  if (magic === 0) return messages;
  // In format v1, inner offsets are relative, and a broker's timestamp is only in the wrapper.
  const base = wrapper.offset - (messages.at(-1)?.offset ?? 0);
  return messages.map((one) => ({
    ...one,
    offset: base + one.offset,
    time: (attributes & LOG_APPEND_TIME) === 0 ? one.time : wrapper.time,
  }));
}

/** Writes an uncompressed message set. The broker assigns the offsets. */
export class MessageSetWriter {
  private readonly set: Buffer;
  private readonly view: DataView;
  private at = 0;

  /** @param contentBytes at least the total size of the keys and values */
  constructor(messageCount: number, contentBytes: number, allocate = (bytes: number): Buffer => Buffer.allocUnsafe(bytes)) {
    this.set = allocate(messageCount * (LOG_OVERHEAD + MIN_MESSAGE_BYTES) + contentBytes);
    this.view = viewOf(this.set);
  }

  add({ view: source, keyAt, keyLength, valueAt, valueLength }: StoredContent): void {
    const { view } = this;
    const crcAt = this.at + LOG_OVERHEAD;
    // The offset, magic and attributes are 0.
    view.setFloat64(this.at, 0);
    view.setInt16(crcAt + CRC_BYTES, 0);
    view.setInt32(crcAt + CRC_BYTES + 2, keyLength);
    const keyEnd = copyBytes(source, keyAt, keyLength, view, crcAt + CRC_BYTES + 2 + LENGTH_BYTES);
    view.setInt32(keyEnd, valueLength);
    this.at = copyBytes(source, valueAt, valueLength, view, keyEnd + LENGTH_BYTES);
    view.setInt32(crcAt - LENGTH_BYTES, this.at - crcAt);
    view.setInt32(crcAt, messageCrc(view, crcAt + CRC_BYTES, this.at));
  }

  toBuffer(): Buffer {
    return this.set.subarray(0, this.at);
  }
}

export function writeMessageSet(messages: readonly Omit<KafkaMessage, 'offset'>[]): Buffer {
  const contents = messages.map(storedContentOf);
  const writer = new MessageSetWriter(
    contents.length,
    sumOf(contents, ({ view }) => view.byteLength),
  );
  for (const content of contents) writer.add(content);
  return writer.toBuffer();
}

/** Keyed by the codec id in the low bits of a message's attributes. */
const CODECS: Readonly<Record<number, (bytes: Buffer, maxBytes: number) => Buffer>> = {
  1: decompressGzip,
  2: decompressSnappy,
  3: decompressLz4,
};

/** @throws Error if the data is corrupt or truncated, or decompresses to more than `maxBytes` */
export function decompress(codec: number, bytes: Buffer, maxBytes: number): Buffer {
  const decoder = CODECS[codec];
  if (decoder === undefined) throw new MalformedDataError(`compression codec ${codec} is not supported by Kafka 0.8`);
  return decoder(bytes, maxBytes);
}

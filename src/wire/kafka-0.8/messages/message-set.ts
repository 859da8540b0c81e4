// Reads and writes Kafka 0.8 message sets (message format v0). Also reads format v1, which brokers before Kafka 4 may still hold.
//
// Message set => (offset size message)*
//   offset => INT64   size => INT32
// message => crc magic attributes key value
//   crc => INT32, covers the remaining fields   magic, attributes => INT8   key, value => BYTES
//
// The value of a compressed message is a message set. Inner messages have absolute offsets; the wrapper has the offset of the last one.
import { crc32 } from 'node:zlib';
import { ByteReader, MalformedDataError } from '../../bytes.js';
import { describeConnectionError } from '../../dial.js';
import { decompress } from '../../compression/decompress.js';

export interface KafkaMessage {
  readonly offset: number;
  readonly key: Buffer | null;
  /** Null for a tombstone. */
  readonly value: Buffer | null;
  /** Only in format v1. */
  readonly time?: number;
}

/** A corrupt message, or a corrupt compressed message set that ends at this offset. */
export interface UnreadableMessage {
  readonly offset: number;
  /** Why the message is unreadable, for example `CRC mismatch`. */
  readonly reason: string;
}

export interface MessageSet {
  readonly messages: readonly KafkaMessage[];
  readonly unreadable: readonly UnreadableMessage[];
  /** The message truncated by the fetch size limit, if any, and the fetch size that it needs. */
  readonly truncated: { readonly offset: number; readonly bytes: number } | null;
}

/** Offset and size fields before each message. */
const LOG_OVERHEAD = 12;
/** Size of a message without key and value, which is Kafka's own minimum. */
const MIN_MESSAGE_BYTES = 14;
const CRC_BYTES = 4;
const CODEC_MASK = 0x07;
const LOG_APPEND_TIME = 0x08;
/** Guards against decompression bombs: 1 MB can expand to 1 GB of zeros. */
const MAX_DECOMPRESSED_BYTES = 128 << 20;

/** Throws MalformedDataError if the next message cannot be located. @param inner inside a compressed message, which cannot nest */
export function readMessageSet(set: Buffer, inner = false): MessageSet {
  const messages: KafkaMessage[] = [];
  const unreadable: UnreadableMessage[] = [];
  for (let at = 0; at + LOG_OVERHEAD <= set.length;) {
    const header = new ByteReader(set, at);
    const offset = header.i64Number();
    const size = header.i32();
    if (size < MIN_MESSAGE_BYTES) throw new MalformedDataError(`invalid message size ${size} at position ${at}`);
    const end = at + LOG_OVERHEAD + size;
    if (end > set.length) return { messages, unreadable, truncated: { offset, bytes: LOG_OVERHEAD + size } };
    try {
      for (const message of readMessage(offset, set.subarray(at + LOG_OVERHEAD, end), inner)) messages.push(message);
    } catch (error) {
      unreadable.push({ offset, reason: describeConnectionError(error) });
    }
    at = end;
  }
  return { messages, unreadable, truncated: null };
}

/** Returns the message itself, or the inner messages if it is compressed. */
function readMessage(offset: number, message: Buffer, inner: boolean): readonly KafkaMessage[] {
  const reader = new ByteReader(message);
  if (reader.i32() >>> 0 !== crc32(message.subarray(CRC_BYTES))) throw new MalformedDataError('CRC mismatch');
  const format = reader.i16();
  const magic = format >> 8;
  const codec = format & CODEC_MASK;
  if (magic !== 0 && magic !== 1) throw new MalformedDataError(`message format v${magic} is not supported by Kafka 0.8`);
  const time = magic === 1 && { time: Number(reader.i64()) };
  const key = reader.bytes32();
  const value = reader.bytes32();
  if (codec === 0) return [time === false ? { offset, key, value } : { offset, key, value, ...time }];
  if (inner) throw new MalformedDataError('nested compression is not allowed');
  const { messages, unreadable, truncated } = readMessageSet(decompress(codec, value ?? Buffer.alloc(0), MAX_DECOMPRESSED_BYTES), true);
  if (truncated !== null) throw new MalformedDataError('the compressed message set is truncated');
  const [first] = unreadable;
  if (first !== undefined) throw new MalformedDataError(`in the compressed message set: ${first.reason}`);
  if (magic === 0) return messages;
  // In format v1, inner offsets are relative, and a broker's timestamp is only in the wrapper.
  const base = offset - (messages.at(-1)?.offset ?? 0);
  return messages.map((one) => ({ ...one, offset: base + one.offset, ...((format & LOG_APPEND_TIME) !== 0 && time) }));
}

/** Writes an uncompressed message set. The broker assigns the offsets. */
export function writeMessageSet(messages: readonly Omit<KafkaMessage, 'offset'>[]): Buffer {
  const sizeOf = ({ key, value }: Omit<KafkaMessage, 'offset'>): number => MIN_MESSAGE_BYTES + (key?.length ?? 0) + (value?.length ?? 0);
  const set = Buffer.alloc(messages.reduce((sum, message) => sum + LOG_OVERHEAD + sizeOf(message), 0));
  const writeBytes = (part: Buffer | null, at: number): number => {
    const start = set.writeInt32BE(part?.length ?? -1, at);
    if (part !== null) set.set(part, start);
    return start + (part?.length ?? 0);
  };
  let at = 0;
  for (const message of messages) {
    // The offset, magic and attributes stay 0.
    const crcAt = set.writeInt32BE(sizeOf(message), at + 8);
    at = writeBytes(message.value, writeBytes(message.key, crcAt + CRC_BYTES + 2));
    set.writeUInt32BE(crc32(set.subarray(crcAt + CRC_BYTES, at)), crcAt);
  }
  return set;
}

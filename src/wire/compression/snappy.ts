// Decompresses Snappy data. Java clients write the snappy-java stream format; other clients write a single raw block.
//
// Stream => magic version compatible_version [block]
//   magic => 8 bytes   version, compatible_version => INT32   block => BYTES
import { snappyUncompressor } from 'hysnappy';
import { MalformedDataError } from '../bytes.js';
import { decompressionLimitError } from './too-large.js';

const MAGIC = Buffer.from('82534e4150505900', 'hex');
const HEADER_BYTES = 16;
const SIZE_BYTES = 4;

type Uncompress = ReturnType<typeof snappyUncompressor>;
let uncompress: Uncompress | undefined;

export function decompressSnappy(bytes: Buffer, maxBytes: number): Buffer {
  const block = bytes.subarray(0, MAGIC.length).equals(MAGIC) ? joinBlocks(bytes, maxBytes) : bytes;
  const length = uncompressedLengthAt(block, 0, block.length);
  if (length > maxBytes) throw decompressionLimitError(maxBytes);
  uncompress ??= snappyUncompressor();
  const { buffer, byteOffset, byteLength } = uncompress(block, length);
  return Buffer.from(buffer, byteOffset, byteLength);
}

/**
 * Kafka 0.8.2.1 writes several blocks per message, and a call to the decoder for each would take most of the time.
 * Back-references are relative, so the blocks without their length prefixes are the content of one block.
 */
function joinBlocks(stream: Buffer, maxBytes: number): Buffer {
  if (stream.length < HEADER_BYTES) throw new MalformedDataError('the Snappy header is truncated');
  const joined = Buffer.from(stream);
  let [filled, length] = [HEADER_BYTES, 0];
  for (let at = HEADER_BYTES; at < stream.length;) {
    const start = at + SIZE_BYTES;
    at = start > stream.length ? Infinity : start + stream.readUInt32BE(at);
    if (at > stream.length) throw new MalformedDataError('the Snappy stream is truncated');
    length += uncompressedLengthAt(stream, start, at);
    if (length > maxBytes) throw decompressionLimitError(maxBytes);
    let content = start + 1;
    while ((stream[content - 1] ?? 0) >= 0x80) content += 1;
    joined.copyWithin(filled, content, at);
    filled += at - content;
  }
  const prefix = [];
  for (; length >= 0x80; length >>>= 7) prefix.push((length & 0x7f) | 0x80);
  prefix.push(length);
  joined.set(prefix, HEADER_BYTES - prefix.length);
  return joined.subarray(HEADER_BYTES - prefix.length, filled);
}

/** A block starts with its uncompressed length as an unsigned varint. */
function uncompressedLengthAt(bytes: Buffer, start: number, end: number): number {
  for (let at = start, length = 0, unit = 1; at < Math.min(end, start + 5); at += 1, unit *= 0x80) {
    const byte = bytes[at] ?? 0;
    length += (byte & 0x7f) * unit;
    if (byte < 0x80) return length;
  }
  throw new MalformedDataError('Snappy block has no valid length prefix');
}

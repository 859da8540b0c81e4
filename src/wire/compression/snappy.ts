// Decompresses Snappy data. Java clients write the snappy-java stream format; other clients write a single raw block.
//
// Stream => magic version compatible_version [block]
//   magic => 8 bytes   version, compatible_version => INT32   block => BYTES
import { snappyUncompressor } from 'hysnappy';
import { ByteReader, MalformedDataError } from '../bytes.js';
import { decompressionLimitError } from './too-large.js';

const MAGIC = Buffer.from('82534e4150505900', 'hex');
const HEADER_BYTES = 16;

type Uncompress = ReturnType<typeof snappyUncompressor>;
let uncompress: Uncompress | undefined;

export function decompressSnappy(bytes: Buffer, maxBytes: number): Buffer {
  if (!bytes.subarray(0, MAGIC.length).equals(MAGIC)) return decompressBlock(bytes, maxBytes);
  const reader = new ByteReader(bytes, HEADER_BYTES);
  const blocks: Buffer[] = [];
  for (let budget = maxBytes; reader.remaining > 0;) {
    const block = decompressBlock(reader.bytes32() ?? Buffer.alloc(0), budget);
    blocks.push(block);
    budget -= block.length;
  }
  return Buffer.concat(blocks);
}

function decompressBlock(block: Buffer, maxBytes: number): Buffer {
  const length = uncompressedLengthOf(block);
  if (length > maxBytes) throw decompressionLimitError(maxBytes);
  uncompress ??= snappyUncompressor();
  const { buffer, byteOffset, byteLength } = uncompress(block, length);
  return Buffer.from(buffer, byteOffset, byteLength);
}

/** A block starts with its uncompressed length as an unsigned varint. */
function uncompressedLengthOf(block: Buffer): number {
  let length = 0;
  for (let at = 0; at < 5; at++) {
    const byte = block[at];
    if (byte === undefined) break;
    length += (byte & 0x7f) * 2 ** (7 * at);
    if (byte < 0x80) return length;
  }
  throw new MalformedDataError('Snappy block has no valid length prefix');
}

// Decompresses LZ4 frames. Kafka 0.8 clients write a non-standard header checksum, so it is ignored; the enclosing message has a CRC.
//
// Frame => magic flags block_size [content_size] header_checksum (size block [checksum])* 0
//   magic, size => INT32, little-endian   flags, block_size, header_checksum => INT8   content_size => INT64
import { MalformedDataError } from '../bytes.js';
import { decompressionLimitError } from './too-large.js';

const MAGIC = 0x184d2204;
const BLOCK_CHECKSUM = 0x10;
const CONTENT_SIZE = 0x08;
/** Bit in an LZ4 block's size field that marks the block as uncompressed. */
const UNCOMPRESSED_FLAG = 0x80000000;
const MIN_MATCH = 4;
/** Copies go in steps of this many bytes, and may pass their end. */
const STEP = 16;
const MAX_KEPT_BYTES = 16 << 20;

/** Holds the frame, and after it the output. It is reused, because allocating it would take longer than filling it. */
let work = Buffer.alloc(0);
let view = new DataView(work.buffer);

export const decompressLz4 = (bytes: Buffer, maxBytes: number): Buffer => Buffer.from(decompressLz4Transiently(bytes, maxBytes));

/** The result is valid only until the next frame is decompressed. */
export function decompressLz4Transiently(bytes: Buffer, maxBytes: number): Buffer {
  if (work.length > MAX_KEPT_BYTES) work = Buffer.alloc(0);
  const [flags = 0, sizes = 0] = bytes.subarray(4, 6);
  if (bytes.length < 7 || bytes.readUInt32LE() !== MAGIC) throw new MalformedDataError('not an LZ4 frame');
  const maxBlockBytes = 2 ** (8 + 2 * ((sizes >> 4) & 7));
  reserve(bytes.length + STEP, 0);
  const start = bytes.copy(work);
  let end = start;
  for (let at = flags & CONTENT_SIZE ? 15 : 7; ;) {
    if (at + 4 > bytes.length) throw new MalformedDataError('truncated LZ4 frame');
    const size = bytes.readUInt32LE(at);
    if (size === 0) return work.subarray(start, end);
    const [from, to] = [at + 4, at + 4 + (size % UNCOMPRESSED_FLAG)];
    if (to > bytes.length) throw new MalformedDataError('truncated LZ4 block');
    if (to - from > maxBlockBytes && size >= UNCOMPRESSED_FLAG) throw new MalformedDataError('LZ4 block out of bounds');
    reserve(end + maxBlockBytes + STEP, end);
    end = size >= UNCOMPRESSED_FLAG ? end + bytes.copy(work, end, from, to) : decompressBlock(from, to, start, end, end + maxBlockBytes);
    if (end - start > maxBytes) throw decompressionLimitError(maxBytes);
    at = to + (flags & BLOCK_CHECKSUM ? 4 : 0);
  }
}

function reserve(length: number, used: number): void {
  if (length <= work.length) return;
  const larger = Buffer.alloc(Math.max(length, 2 * used));
  work.copy(larger, 0, 0, used);
  [work, view] = [larger, new DataView(larger.buffer)];
}

/** Matches may refer to earlier blocks, back to `start`. @returns the new end of the output, at most `limit` */
function decompressBlock(from: number, to: number, start: number, outputAt: number, limit: number): number {
  const data = view;
  let at = from | 0;
  let end = outputAt | 0;
  while (at < to) {
    const token = data.getUint8(at++);
    let literals = token >> 4;
    if (literals === 15) for (let byte = 255; byte === 255 && at <= to; literals += byte) byte = data.getUint8(at++);
    if (at + literals > to || end + literals > limit) throw new MalformedDataError('LZ4 literals out of bounds');
    copyInSteps(data, at, end, literals);
    at += literals;
    end += literals;
    // The last sequence of an LZ4 block has only literals and no match.
    if (at === to) break;
    const distance = data.getUint16(at, true);
    at += 2;
    let match = (token & 15) + MIN_MATCH;
    if ((token & 15) === 15) for (let byte = 255; byte === 255 && at <= to; match += byte) byte = data.getUint8(at++);
    if (at > to) throw new MalformedDataError('truncated LZ4 sequence');
    if (distance === 0 || distance > end - start || end + match > limit) throw new MalformedDataError('LZ4 match out of bounds');
    if (distance >= 4) copyInSteps(data, end - distance, end, match);
    else for (let i = end; i < end + match; i++) data.setUint8(i, data.getUint8(i - distance));
    end += match;
  }
  return end;
}

/** The ranges may overlap if they are at least four bytes apart. */
function copyInSteps(data: DataView, from: number, to: number, length: number): void {
  for (let i = 0; i < length; i += STEP) {
    data.setInt32(to + i, data.getInt32(from + i, true), true);
    data.setInt32(to + i + 4, data.getInt32(from + i + 4, true), true);
    data.setInt32(to + i + 8, data.getInt32(from + i + 8, true), true);
    data.setInt32(to + i + 12, data.getInt32(from + i + 12, true), true);
  }
}

// Zstandard, which Kafka accepts from 2.1 on. Node has no decoder of its own before 22.15.
//
// Frame => magic descriptor window ..   magic => 4 bytes   descriptor, window => INT8; a single-segment frame has no window
import { Decompress } from 'fzstd';
import type { ZSTDDecoder } from 'zstddec';
import { decompressionLimitError } from './too-large.js';

const MAGIC = Buffer.from('28b52ffd', 'hex');
const DESCRIPTOR_AT = 4;
const WINDOW_AT = 5;
const SINGLE_SEGMENT = 0x20;
/** The smallest zstd window that fits a block of any size, and its Window_Descriptor byte. */
const SMALL_WINDOW = { bytes: 128 << 10, code: 0x38 };

/** The window of the highest compression level, and the limit of the reference decoder. */
const MAX_WINDOW_BYTES = 128 << 20;

/** Loading the WebAssembly decoder takes about as long as decoding this much input without it. */
const BULK_BYTES = 256 << 10;
const MAX_WASM_BYTES = 16 << 20;
let inputBytes = 0;
let loading: Promise<void> | undefined;
let wasm: ZSTDDecoder | undefined;

/** The reference decoder is five times as fast as fzstd. But it starts asynchronously, and does not report why a frame is invalid. */
export const loadWasmDecoder = (): Promise<void> =>
  (loading ??= import('zstddec').then(async ({ ZSTDDecoder }) => {
    const decoder = new ZSTDDecoder();
    await decoder.init();
    wasm = decoder;
  }));

export function decompressZstd(bytes: Buffer, maxBytes: number): Buffer {
  if (largestAllocation(bytes) > Math.max(maxBytes, MAX_WINDOW_BYTES)) throw decompressionLimitError(maxBytes);
  inputBytes += bytes.length;
  if (inputBytes > BULK_BYTES && loading === undefined) loadWasmDecoder().catch(() => undefined);
  // The result is empty after an error, as for too much output.
  const fast = bytes.length > MAX_WASM_BYTES ? undefined : wasm?.decode(bytes, Math.min(maxBytes, MAX_WASM_BYTES));
  if (fast !== undefined && fast.length > 0) return Buffer.from(fast.buffer, fast.byteOffset, fast.length);
  const small = withSmallWindow(bytes);
  const data = (small === null ? null : decode(small, Math.min(maxBytes, SMALL_WINDOW.bytes))) ?? decode(bytes, maxBytes);
  if (data === null) throw decompressionLimitError(maxBytes);
  return data;
}

const SKIPPABLE_MAGIC = 0x184d2a5;
const HAS_CHECKSUM = 0x04;
const RLE_BLOCK = 1;

/** The decoder allocates the window that a frame declares before it reads a block. It reports malformed input itself. */
function largestAllocation(bytes: Buffer): number {
  let largest = 0;
  for (let at = 0; at + WINDOW_AT < bytes.length;) {
    if (bytes.readUInt32LE(at) >>> 4 === SKIPPABLE_MAGIC && at + 8 <= bytes.length) {
      at += 8 + bytes.readUInt32LE(at + 4);
      continue;
    }
    if (!bytes.subarray(at, at + MAGIC.length).equals(MAGIC)) break;
    const [descriptor, window] = [bytes.readUInt8(at + DESCRIPTOR_AT), bytes.readUInt8(at + WINDOW_AT)];
    const isSingleSegment = (descriptor & SINGLE_SEGMENT) !== 0;
    const sizeAt = at + WINDOW_AT + (isSingleSegment ? 0 : 1) + ([0, 1, 2, 4][descriptor & 3] ?? 0);
    at = sizeAt + ([isSingleSegment ? 1 : 0, 2, 4, 8][descriptor >> 6] ?? 0);
    const contentSize = bytes.subarray(sizeAt, at).reduceRight((size, byte) => size * 256 + byte, 0);
    largest = Math.max(largest, isSingleSegment ? contentSize : 2 ** (10 + (window >> 3)) * (1 + (window & 7) / 8));
    for (let isLast = false; !isLast && at + 3 <= bytes.length;) {
      const header = bytes.readUIntLE(at, 3);
      isLast = (header & 1) !== 0;
      at += 3 + (((header >> 1) & 3) === RLE_BLOCK ? 1 : header >> 3);
    }
    if ((descriptor & HAS_CHECKSUM) !== 0) at += 4;
  }
  return largest;
}

/** Copies a small frame with a smaller declared window: Java clients' 2 MiB window slows decoding from 0.03 to 2 ms. Null if no gain. */
function withSmallWindow(bytes: Buffer): Buffer | null {
  const hasWindow = bytes.subarray(0, MAGIC.length).equals(MAGIC) && ((bytes[DESCRIPTOR_AT] ?? 0) & SINGLE_SEGMENT) === 0;
  if (!hasWindow || (bytes[WINDOW_AT] ?? 0) <= SMALL_WINDOW.code || bytes.length > SMALL_WINDOW.bytes) return null;
  const copy = Buffer.from(bytes);
  copy[WINDOW_AT] = SMALL_WINDOW.code;
  return copy;
}

/** Java clients' zstd frames omit the content size, so `maxBytes` is enforced block by block. @returns null above the limit */
function decode(bytes: Buffer, maxBytes: number): Buffer | null {
  const blocks: Uint8Array[] = [];
  let size = 0;
  const decoder = new Decompress((block) => {
    size += block.length;
    // Throwing from this callback is the only way to stop the zstd decoder.
    if (size > maxBytes) throw decompressionLimitError(maxBytes);
    blocks.push(block);
  });
  try {
    decoder.push(bytes, true);
  } catch (error) {
    if (size > maxBytes) return null;
    throw error;
  }
  return Buffer.concat(blocks);
}

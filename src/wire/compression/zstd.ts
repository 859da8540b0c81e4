// Zstandard, which Kafka accepts from 2.1 on. Before 26.10, Node silently drops all frames but the first.
import { constants, zstdDecompressSync } from 'node:zlib';
import { decompressionLimitError } from './too-large.js';

/** Java clients' frames omit the content size, so the output's size is a guess. */
const TYPICAL_RATIO = 8;
const MAX_CHUNK_BYTES = 1 << 20;
/** The decoder refuses a window above 128 MiB, that of the highest compression level, before it allocates it. */
const TOO_LARGE: readonly unknown[] = ['ERR_BUFFER_TOO_LARGE', 'ZSTD_error_frameParameter_windowTooLarge'];

export function decompressZstd(bytes: Buffer, maxBytes: number): Buffer {
  const chunkSize = Math.min(MAX_CHUNK_BYTES, Math.max(constants.Z_DEFAULT_CHUNK, TYPICAL_RATIO * bytes.length));
  try {
    return zstdDecompressSync(bytes, { maxOutputLength: maxBytes, chunkSize });
  } catch (error) {
    throw error instanceof Error && 'code' in error && TOO_LARGE.includes(error.code) ? decompressionLimitError(maxBytes) : error;
  }
}

import { constants, gunzipSync } from 'node:zlib';

const SIZE_BYTES = 4;
const MAX_CHUNK_BYTES = 4 << 20;

/** The trailer has the size of the output, so zlib can write it in one piece. */
export function decompressGzip(bytes: Buffer, maxBytes: number): Buffer {
  const size = bytes.length < SIZE_BYTES ? 0 : bytes.readUInt32LE(bytes.length - SIZE_BYTES);
  return gunzipSync(bytes, { maxOutputLength: maxBytes, chunkSize: Math.min(size + constants.Z_MIN_CHUNK, MAX_CHUNK_BYTES) });
}

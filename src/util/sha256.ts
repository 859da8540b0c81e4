import { createHash } from 'node:crypto';

/** The SHA-256 of a text, of bytes or of their chunks, in hex. */
export function sha256(content: string | Uint8Array | readonly Uint8Array[]): string {
  const hash = createHash('sha256');
  for (const chunk of [content].flat()) hash.update(chunk);
  return hash.digest('hex');
}

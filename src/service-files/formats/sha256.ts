import { createHash } from 'node:crypto';

const cache = new Map<string, string>();

/** Cached, because most files are identical on all hosts. */
export function sha256(text: string): string {
  const hash = cache.get(text) ?? createHash('sha256').update(text).digest('hex');
  cache.set(text, hash);
  return hash;
}

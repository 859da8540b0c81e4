// Finds the line of a key, for a problem that shows only once the file that the key names, or the cluster, has been read.
import { readFile } from 'node:fs/promises';
import type { ErrorLocation } from '../errors/app-error.js';
import type { KeyPath } from './text/path.js';
import { YamlSource } from './text/source.js';

/** Only the file, if it no longer has the key. */
export async function locateInventoryKey(file: string, path: KeyPath): Promise<ErrorLocation> {
  const source = new YamlSource(await readFile(file, 'utf8').catch(() => ''));
  return { file, ...(source.has(path) && source.position(source.offsetOf(path))) };
}

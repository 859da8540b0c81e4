// Finds the line of a key, for a problem that shows only once the file that the key names, or the cluster, has been read.
import type { ErrorLocation } from '../errors/app-error.js';
import { loadInventorySource } from './load.js';
import type { KeyPath } from './text/path.js';

/** Only the top file, if the inventory no longer has the key. */
export async function locateInventoryKey(file: string, path: KeyPath): Promise<ErrorLocation> {
  const source = await loadInventorySource(file).catch(() => null);
  return { file, ...(source?.has(path) === true && source.position(path)) };
}

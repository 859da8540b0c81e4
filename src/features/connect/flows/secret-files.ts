// Reads the local files that the inventory lists under `secretFiles`.
import { readFile, stat } from 'node:fs/promises';
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import type { Cluster } from '../../../model/cluster.js';
import { describeEncryptedSecret } from '../../../util/encrypted-secrets.js';
import { sha256 } from '../../../util/sha256.js';

/** A file travels in the arguments of a script, and in its output when it is copied from another worker. */
const MAX_BYTES = 512 << 10;

/** Null if the file does not exist, or is still encrypted. */
async function checksumOf(path: string): Promise<string | null> {
  const stats = await stat(path).catch((error: unknown) => {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
    throw error;
  });
  if (stats === null) return null;
  if (!stats.isFile()) throw new Error('it is not a regular file');
  if (stats.size === 0 || stats.size > MAX_BYTES) throw new Error(stats.size === 0 ? 'it is empty' : `it exceeds ${MAX_BYTES >> 10} KiB`);
  const content = await readFile(path);
  return describeEncryptedSecret(content.toString('latin1')) === null ? sha256(content) : null;
}

/** The SHA-256 of each usable file, by path. @throws AppError INVENTORY_INVALID for one that cannot be used */
export async function readSecretFileChecksums({ connect, file }: Cluster): Promise<ReadonlyMap<string, string>> {
  const checksums = new Map<string, string>();
  for (const { name, secretFiles, position, positions } of connect?.connectors ?? [])
    for (const [key, path] of Object.entries(secretFiles)) {
      const checksum = await checksumOf(path).catch((cause: unknown) => {
        throw new AppError('INVENTORY_INVALID', `Cannot use ${path} as the ${key} of connector ${name}: ${errorMessageOf(cause)}.`, {
          where: { file, ...(positions[key] ?? position) },
          todo: ['Correct the file, or its path under secretFiles.'],
          cause,
        });
      });
      if (checksum !== null) checksums.set(path, checksum);
    }
  return checksums;
}

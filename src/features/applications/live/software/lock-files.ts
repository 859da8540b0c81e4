// The lock files of a program's dependencies, next to the inventory.
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { invalidLockError } from '../../../../bundle/project-lock.js';
import { AppError, hasErrorCode } from '../../../../errors/app-error.js';
import type { Cluster } from '../../../../model/cluster.js';

/** Names end up in a POM, in a requirements file and in file names. */
export const lockedName = z.string().regex(/^\w[\w.+!-]{0,250}$/);
export const lockedFileSchema = z.object({ file: lockedName, sha256: z.string().regex(/^[0-9a-f]{64}$/), bytes: z.number() });

export const lockFileOf = (bundle: string, { file }: Pick<Cluster, 'file'>): string => join(dirname(file), `${bundle}.lock.json`);

/** Undefined if the file does not exist. @throws AppError BUNDLE_REFUSED if it is invalid */
export async function readLockFile<T>(file: string, schema: z.ZodType<T>): Promise<T | undefined> {
  try {
    const lock = schema.safeParse(JSON.parse((await readFile(file, 'utf8')).replace(/^\uFEFF/, '')));
    if (lock.success) return lock.data;
    throw new Error('an entry is missing or malformed');
  } catch (cause) {
    if (hasErrorCode(cause, 'ENOENT')) return undefined;
    throw invalidLockError(file, cause, 'the dependencies');
  }
}

type LockedFile = z.output<typeof lockedFileSchema>;

/** A new resolution must not silently accept other content for a file that was locked. @throws AppError BUNDLE_REFUSED */
export function requireSameChecksums(old: readonly LockedFile[], resolved: readonly LockedFile[], lockFile: string): void {
  const changed = resolved.find(({ file, sha256 }) => old.some((one) => one.file === file && one.sha256 !== sha256));
  if (changed === undefined) return;
  throw new AppError('BUNDLE_REFUSED', `${changed.file} has SHA-256 ${changed.sha256}, which does not match the lock file`, {
    where: { file: lockFile },
    todo: ['If you rebuilt it under the same version, delete the lock file. Otherwise contact the administrator of the repository.'],
  });
}

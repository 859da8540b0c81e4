// File operations and errors of a backup directory.
import { createHash } from 'node:crypto';
import { mkdir, open, readdir, readFile, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { AppError } from '../errors/app-error.js';
import { errorMessageOf } from '../errors/reason.js';

export const sha256Of = (chunks: readonly Buffer[]): string =>
  chunks.reduce((hash, chunk) => hash.update(chunk), createHash('sha256')).digest('hex');

export const damagedBackupError = (file: string, problem: string, cause?: unknown): AppError =>
  new AppError('BACKUP_INVALID', `The backup is damaged: ${problem}.`, {
    where: { file },
    todo: ['Copy the file from another copy of the backup. If there is none, start a new backup in another directory.'],
    cause,
  });

export const backupWriteError = (file: string, cause: unknown): AppError =>
  new AppError('OUTPUT_FAILED', `Could not write the backup: ${errorMessageOf(cause)}.`, {
    where: { file },
    todo: ['Free up disk space or fix the permissions, then run the same command again. It continues where it stopped.'],
    cause,
  });

export const hasErrorCode = (error: unknown, code: string): boolean => error instanceof Error && 'code' in error && error.code === code;

/** Empty if the directory does not exist. */
export const listDirectory = (dir: string): Promise<readonly string[]> =>
  readdir(dir).catch((error: unknown) => {
    if (hasErrorCode(error, 'ENOENT')) return [];
    throw new AppError('BACKUP_INVALID', `Cannot read the backup: ${errorMessageOf(error)}.`, {
      where: { file: dir },
      todo: ['Check the path and its permissions.'],
    });
  });

export const PARTIAL_FILE = '.partial';

/** After a crash or a power cut, the file is either complete or absent. Records can be confidential, so only the owner has access. */
export async function writeImmutableFile(path: string, chunks: readonly Buffer[]): Promise<void> {
  const partial = join(dirname(path), PARTIAL_FILE);
  try {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    await rm(partial, { force: true });
    const file = await open(partial, 'wx', 0o600);
    try {
      const { bytesWritten } = await file.writev([...chunks]);
      // writev reports a full disk as a short write.
      if (bytesWritten < chunks.reduce((sum, { length }) => sum + length, 0)) throw new Error('no space left on device');
      await file.sync();
    } finally {
      await file.close();
    }
    await rename(partial, path);
    const directory = await open(dirname(path), 'r');
    // Some network file systems cannot sync a directory.
    await directory.sync().catch(() => undefined);
    await directory.close();
  } catch (error) {
    await rm(partial, { force: true }).catch(() => undefined);
    throw backupWriteError(path, error);
  }
}

/** @throws AppError BACKUP_INVALID */
export async function readVerifiedFile(path: string, sha256: string): Promise<Buffer> {
  const bytes = await readFile(path).catch((error: unknown) => {
    throw damagedBackupError(path, `a file cannot be read (${errorMessageOf(error)})`, error);
  });
  if (sha256Of([bytes]) !== sha256) throw damagedBackupError(path, 'a file is truncated or does not match its checksum');
  return bytes;
}

// File operations and errors of a backup directory.
import { createHash } from 'node:crypto';
import { mkdir, open, readdir, readFile, rename, rm, type FileHandle } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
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

/** After a crash or a power cut, the file is either complete or absent. Records can be confidential, so only the owner has access. */
export class PartialFile {
  private readonly dir: string;
  private readonly path: string;
  private handle: FileHandle | undefined;

  constructor(dir: string) {
    this.dir = dir;
    this.path = join(dir, '.partial');
  }

  append(chunks: readonly Buffer[]): Promise<void> {
    return this.attempt(async (handle) => {
      const { bytesWritten } = await handle.writev([...chunks]);
      // writev reports a full disk as a short write.
      if (bytesWritten < chunks.reduce((sum, { length }) => sum + length, 0)) throw new Error('no space left on device');
    });
  }

  commit(name: string): Promise<void> {
    return this.attempt(async (handle) => {
      await handle.sync();
      await handle.close();
      await rename(this.path, join(this.dir, name));
      this.handle = undefined;
      const directory = await open(this.dir, 'r');
      // Some network file systems cannot sync a directory.
      await directory.sync().catch(() => undefined);
      await directory.close();
    });
  }

  /** Never rejects. */
  async discard(): Promise<void> {
    const { handle } = this;
    this.handle = undefined;
    if (handle !== undefined) await Promise.allSettled([handle.close(), rm(this.path, { force: true })]);
  }

  private async attempt(use: (handle: FileHandle) => Promise<void>): Promise<void> {
    try {
      if (this.handle === undefined) {
        await mkdir(this.dir, { recursive: true, mode: 0o700 });
        await rm(this.path, { force: true });
        this.handle = await open(this.path, 'wx', 0o600);
      }
      await use(this.handle);
    } catch (error) {
      await this.discard();
      throw backupWriteError(this.dir, error);
    }
  }
}

export async function writeImmutableFile(path: string, chunks: readonly Buffer[]): Promise<void> {
  const file = new PartialFile(dirname(path));
  await file.append(chunks);
  await file.commit(basename(path));
}

/** @throws AppError BACKUP_INVALID */
export async function readVerifiedFile(path: string, sha256: string): Promise<Buffer> {
  const bytes = await readFile(path).catch((error: unknown) => {
    throw damagedBackupError(path, `a file cannot be read (${errorMessageOf(error)})`, error);
  });
  if (sha256Of([bytes]) !== sha256) throw damagedBackupError(path, 'a file is truncated or does not match its checksum');
  return bytes;
}

/** Returns fewer bytes if the file is shorter. */
export async function readFirstBytes(path: string, length: number): Promise<Buffer> {
  const handle = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafe(length), 0, length, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await handle.close();
  }
}

// File operations and errors of a backup directory.
import { createHash } from 'node:crypto';
import { link, mkdir, open, readdir, readFile, rm, statfs, type FileHandle } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { AppError, errorMessageOf, errorReasonOf, hasErrorCode } from '../../../errors/app-error.js';
import { PartialFile } from '../../../util/atomic-write.js';
import { sha256 } from '../../../util/sha256.js';
import { sumOf } from '../../../util/collections.js';

const DATA_FILE_REMEDY = [
  'Copy the file from another copy of the backup.',
  'Or move it out of the backup if it is still there, and run "fams-ops backup" on this directory, which fetches what Kafka still has.',
  'To restore without its records, move it out likewise, and run "fams-ops restore" with --allow data-loss.',
];

export const damagedBackupError = (file: string, problem: string, cause?: unknown, todo = DATA_FILE_REMEDY): AppError =>
  new AppError('BACKUP_INVALID', `The backup is damaged: ${problem}.`, { where: { file }, todo, cause });

const DAMAGE_CODES = ['ENOENT', 'ENOTDIR', 'EIO'];

/** False for a file that may be intact, but cannot be read at the moment, as without the permission. */
export const isDamage = (error: unknown): error is AppError =>
  error instanceof AppError && error.code === 'BACKUP_INVALID' && !(error.cause instanceof UnreadableFileError);

/** A rejection handler that turns damage into a value. */
export const orIfDamaged =
  <T>(fallback: T) =>
  (error: unknown): T => {
    if (isDamage(error)) return fallback;
    throw error;
  };

/** The cause of a BACKUP_INVALID that says nothing about the file's content. */
export class UnreadableFileError extends Error {}

export const backupReadError = (file: string, cause: unknown, todo?: string[]): AppError =>
  hasErrorCode(cause, ...DAMAGE_CODES)
    ? damagedBackupError(file, `a file cannot be read (${errorReasonOf(cause)})`, cause, todo)
    : new AppError('BACKUP_INVALID', `Cannot read the backup: ${errorReasonOf(cause)}.`, {
        where: { file },
        todo: ['Check the path and its permissions.'],
        cause: new UnreadableFileError(errorMessageOf(cause), { cause }),
      });

export const backupWriteError = (file: string, cause: unknown): AppError =>
  new AppError('OUTPUT_FAILED', `Could not write the backup: ${errorReasonOf(cause)}.`, {
    where: { file },
    todo: [
      'Free up disk space or fix the permissions, then run the same command again. It continues where it stopped.',
      'Do not delete files of the backup, which would count as lost. Move the directory to a larger disk instead.',
    ],
    cause,
  });

/** Empty if there is no such directory. */
export const listDirectory = (dir: string): Promise<readonly string[]> =>
  readdir(dir).catch((error: unknown) => {
    if (hasErrorCode(error, 'ENOENT', 'ENOTDIR')) return [];
    throw backupReadError(dir, error);
  });

async function syncDirectory(dir: string): Promise<void> {
  const directory = await open(dir, 'r');
  // Some network file systems cannot sync a directory.
  await directory.sync().catch(() => undefined);
  await directory.close();
}

/** `pending` counts the writes of other partitions that are under way. */
const reserve = { bytes: 0, pending: 0 };

/** While `work` runs, no backup of this process writes into the last `bytes` of its disk. */
export async function withDiskReserve<T>(bytes: number, work: () => Promise<T>): Promise<T> {
  reserve.bytes = bytes;
  return work().finally(() => (reserve.bytes = 0));
}

/** After a crash or a power cut, the file is either complete or absent. Records can be confidential, so only the owner has access. */
export class PartialBackupFile extends PartialFile {
  private readonly dir: string;

  constructor(dir: string) {
    super(join(dir, '.partial'), 0o600);
    this.dir = dir;
  }

  override async append(chunks: readonly Buffer[]): Promise<void> {
    if (reserve.bytes === 0) return super.append(chunks);
    const bytes = sumOf(chunks, ({ length }) => length);
    const needed = reserve.bytes + (reserve.pending += bytes);
    try {
      await this.attempt(async () => {
        const { bavail, bsize } = await statfs(this.dir);
        if (bavail * bsize < needed)
          throw new Error(`its disk would have less than the reserve of ${Math.round(reserve.bytes / 1e6)} MB free`);
      });
      await super.append(chunks);
    } finally {
      reserve.pending -= bytes;
    }
  }

  override async commit(name: string): Promise<void> {
    await super.commit(join(this.dir, name));
    await syncDirectory(this.dir).catch((error: unknown) => Promise.reject(backupWriteError(this.dir, error)));
  }

  protected override async create(): Promise<FileHandle> {
    await mkdir(this.dir, { recursive: true, mode: 0o700 });
    await rm(this.temporary, { force: true });
    return super.create();
  }

  protected override attempt(use: (handle: FileHandle) => Promise<void>): Promise<void> {
    return super.attempt(use).catch((error: unknown) => Promise.reject(backupWriteError(this.dir, error)));
  }
}

export async function writeImmutableFile(path: string, chunks: readonly Buffer[]): Promise<void> {
  const file = new PartialBackupFile(dirname(path));
  await file.append(chunks);
  await file.commit(basename(path));
}

/** Gives a file a second name. On a file system without hard links, copies it. */
export async function shareImmutableFile(from: string, to: string): Promise<void> {
  try {
    await mkdir(dirname(to), { recursive: true, mode: 0o700 });
    await link(from, to);
    await syncDirectory(dirname(to));
  } catch {
    await writeImmutableFile(to, [await readBackupFile(from)]);
  }
}

const WRONG_CHECKSUM = 'a file is truncated or does not match its checksum';

/** @throws AppError BACKUP_INVALID */
export const readBackupFile = (path: string, todo?: string[]): Promise<Buffer> =>
  readFile(path).catch((error: unknown) => {
    throw backupReadError(path, error, todo);
  });

/** @throws AppError BACKUP_INVALID */
export async function readVerifiedFile(path: string, checksum: string, todo?: string[]): Promise<Buffer> {
  const bytes = await readBackupFile(path, todo);
  if (sha256(bytes) !== checksum) throw damagedBackupError(path, WRONG_CHECKSUM, undefined, todo);
  return bytes;
}

/** An open file whose checksum was right. All methods throw AppError BACKUP_INVALID. */
export class VerifiedFile {
  size = 0;
  private readonly path: string;
  private readonly handle: FileHandle;

  private constructor(path: string, handle: FileHandle) {
    [this.path, this.handle] = [path, handle];
  }

  static async open(path: string, sha256: string, chunkBytes: number, todo?: string[]): Promise<VerifiedFile> {
    const handle = await open(path, 'r').catch((error: unknown) => {
      throw backupReadError(path, error, todo);
    });
    const [file, hash, chunk] = [new VerifiedFile(path, handle), createHash('sha256'), Buffer.allocUnsafe(chunkBytes)];
    try {
      for (let bytes = await file.readInto(chunk, 0); bytes.length > 0; bytes = await file.readInto(chunk, file.size)) {
        hash.update(bytes);
        file.size += bytes.length;
      }
      if (hash.digest('hex') !== sha256) throw damagedBackupError(path, WRONG_CHECKSUM, undefined, todo);
      return file;
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** Returns fewer bytes only at the end of the file. */
  async read(position: number, length: number): Promise<Buffer> {
    const buffer = Buffer.allocUnsafe(Math.min(length, this.size - position));
    for (let filled = 0; filled < buffer.length;) {
      const { length: added } = await this.readInto(buffer.subarray(filled), position + filled);
      if (added === 0) throw damagedBackupError(this.path, WRONG_CHECKSUM);
      filled += added;
    }
    return buffer;
  }

  close(): Promise<void> {
    return this.handle.close();
  }

  private async readInto(buffer: Buffer, position: number): Promise<Buffer> {
    const { bytesRead } = await this.handle.read(buffer, 0, buffer.length, position).catch((error: unknown) => {
      throw backupReadError(this.path, error);
    });
    return buffer.subarray(0, bytesRead);
  }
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

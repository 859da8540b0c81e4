// Keeps two backups from writing to one directory.
import { randomUUID } from 'node:crypto';
import { mkdir, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { currentProcessAsLockHolder, isLockHolderDead, type LockHolder } from '../../../../apply/lock/holder.js';
import { parseHolder } from '../../../../apply/lock/host-lock.js';
import { backupWriteError, listDirectory } from '../../live/files.js';
import { AppError } from '../../../../errors/app-error.js';

const HEARTBEAT_MS = 5000;
/** A lock of a process on another machine, as on NFS, expires after this long. */
const STALE_MS = 120_000;

/** @throws AppError LOCK_HELD or OUTPUT_FAILED */
export async function withDirectoryLock<T>(dir: string, work: () => Promise<T>): Promise<T> {
  const self = await currentProcessAsLockHolder('backup');
  const own = `.lock-${randomUUID()}`;
  const path = join(dir, own);
  try {
    await mkdir(dir, { recursive: true, mode: 0o700 });
    await writeFile(path, JSON.stringify(self));
  } catch (error) {
    await rm(path, { force: true }).catch(() => undefined);
    throw backupWriteError(dir, error);
  }
  const heartbeat = setInterval(() => void utimes(path, new Date(), new Date()).catch(() => undefined), HEARTBEAT_MS);
  try {
    // Each run announces itself before it looks for others, so two can both back off but never both proceed.
    for (const name of await listDirectory(dir))
      if (name.startsWith('.lock-') && name !== own) await requireAbandoned(join(dir, name), self);
    return await work();
  } finally {
    clearInterval(heartbeat);
    await rm(path, { force: true });
  }
}

async function requireAbandoned(path: string, self: LockHolder): Promise<void> {
  const found = await Promise.all([readFile(path), stat(path)]).catch(() => null);
  if (found === null) return;
  const [text, stats] = found;
  const holder = parseHolder(text.toString('base64'));
  if (Date.now() - stats.mtimeMs > STALE_MS || (await isLockHolderDead(holder, self))) return rm(path, { force: true });
  throw new AppError(
    'LOCK_HELD',
    `Another backup is writing to this directory: process ${holder.pid} of ${holder.user} on ${holder.machine}, since ${holder.since}.`,
    {
      where: { file: path },
      todo: [`Wait for it to finish. If it was killed, the lock expires after ${STALE_MS / 1000} s.`],
    },
  );
}

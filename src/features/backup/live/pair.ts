// Opens the backups of both clusters of a pair. After a failover, the monitor backs up the new primary to the subdirectory cluster-NAME.
import { join } from 'node:path';
import { AppError } from '../../../errors/app-error.js';
import type { Backup } from './directory.js';
import { listDirectory } from './files.js';

export interface BackupWithPeers extends Backup {
  readonly peers: readonly Backup[];
}

/** @throws AppError BACKUP_INVALID also for a subdirectory, without which a restore could take older records for the latest */
export async function openWithPeers(dir: string, open: (dir: string) => Promise<Backup>): Promise<BackupWithPeers> {
  const own = await open(dir);
  const peers: Backup[] = [];
  for (const name of (await listDirectory(dir)).filter((one) => one.startsWith('cluster-')).toSorted()) {
    const path = join(dir, name);
    // A first run that failed has left no records.
    if (!(await listDirectory(path)).includes('topics')) continue;
    peers.push(
      await open(path).catch((error: unknown) => {
        throw error instanceof AppError ? error.withTodo(`To do without the records from after the failover, move ${path} away.`) : error;
      }),
    );
  }
  return { ...own, peers };
}

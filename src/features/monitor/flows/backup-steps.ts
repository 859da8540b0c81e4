// One backup and one off-site copy, each in a child process of the monitor.
import { mkdir, statfs } from 'node:fs/promises';
import { setPriority } from 'node:os';
import { join } from 'node:path';
import { backup } from '../../backup/flows/backup.js';
import { withDirectoryLock } from '../../backup/flows/backup/directory-lock.js';
import { IncompleteBackupError, lostRecordLines } from '../../backup/flows/backup/summary.js';
import { backupWriteError, listDirectory, withDiskReserve } from '../../backup/live/files.js';
import { BACKUP_FEATURES } from '../../../registry/backup.js';
import type { FlowOptions } from '../../../run/options.js';
import { DAY_MS } from '../../../util/units.js';
import { Restic } from '../live/restic.js';
import type { Step } from '../live/steps.js';
import { AppError } from '../../../errors/app-error.js';
import { openBackup } from '../../backup/live/directory.js';
import { saveInventory } from './save-inventory.js';

const MAX_DEFAULT_RESERVE = 10e9;
const VERIFY_CHECKSUMS_MS = 7 * DAY_MS;
const BACKGROUND_PRIORITY = 10;

function yieldToChecks(): void {
  try {
    setPriority(BACKGROUND_PRIORITY);
  } catch {
    // The priority is lower already.
  }
}

/** Whatever took its place would become the latest snapshot, and a new backup would lack what Kafka has deleted since. */
async function requireBackupIn(dir: string): Promise<void> {
  const names = await listDirectory(dir);
  if (names.includes('inventory')) return;
  if (names.some((name) => name.startsWith('cluster-')))
    throw new AppError('BACKUP_INVALID', `${dir} has no backup of the old primary, without which it cannot be copied off-site.`, {
      todo: [
        'Replace its contents with the previous backup or its off-site copy. Or set another monitor.backup.directory once both clusters run.',
      ],
    });
  throw new AppError('BACKUP_INVALID', `The backup in ${dir} has vanished.`, {
    todo: ['Mount its disk, or restore it from the off-site copy. To begin a new one, set another monitor.backup.directory.'],
  });
}

export async function backUp({ backup: settings, creates }: Extract<Step, { kind: 'backup' }>, options: FlowOptions): Promise<object> {
  yieldToChecks();
  const { directory: dir, keepMs, exclude, reserveBytes } = settings;
  if (!creates) await requireBackupIn(dir);
  await mkdir(dir, { recursive: true, mode: 0o700 }).catch((error: unknown) => Promise.reject(backupWriteError(dir, error)));
  const { blocks, bsize } = await statfs(dir);
  const request = {
    dir,
    topics: [],
    keepMs,
    exclude,
    checkEveryMs: VERIFY_CHECKSUMS_MS,
    allowDataLoss: false,
    external: null,
    metricsFile: null,
  };
  const { result } = await withDiskReserve(reserveBytes ?? Math.min((blocks * bsize) / 10, MAX_DEFAULT_RESERVE), () =>
    backup({ ...options, ...request }, BACKUP_FEATURES).catch((error: unknown) => {
      if (error instanceof IncompleteBackupError) return error;
      throw error;
    }),
  );
  await saveInventory(options.inventory, join(dir, 'inventory'));
  return { missing: result.missing, lost: lostRecordLines(result) };
}

export async function copyOffSite(
  { backup: settings, cluster, directories, creates, prunes }: Extract<Step, { kind: 'off-site' }>,
  { env }: FlowOptions,
): Promise<object> {
  yieldToChecks();
  for (const dir of directories) await requireBackupIn(dir);
  const { identity } = await openBackup(settings.directory);
  const restic = new Restic(settings.directory, cluster, identity.id, env);
  await restic.open(creates);
  // A backup by hand would make the snapshot inconsistent.
  const locked = ([first, ...rest]: readonly string[]): Promise<void> =>
    first === undefined ? restic.copy() : withDirectoryLock(first, () => locked(rest));
  await locked(directories);
  if (!prunes) return {};
  await restic.check();
  return settings.restic !== true || settings.keepMs === null || (await restic.prune(settings.keepMs)) ? {} : { isPruningPostponed: true };
}

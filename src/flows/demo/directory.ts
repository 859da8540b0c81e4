// Chooses the demo directory: under XDG_DATA_HOME, or /var/tmp if the Kafka and Spark start scripts cannot handle that path.
import { lstat, mkdir } from 'node:fs/promises';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { AppError } from '../../errors/app-error.js';
import { hasErrorCode } from '../../errors/reason.js';
import { validateHostPath, quoteForMessage } from '../../inventory/schema/fields.js';
import { DEMO_NODE_COUNT } from '../../inventory/local.js';

export interface DemoDirectory {
  readonly root: string;
  /** Explains why the fallback directory is used; null for the default directory. */
  readonly note: string | null;
}

/** /var/tmp exists on every Linux system and, unlike /tmp, survives a reboot. */
const FALLBACK_PARENT = '/var/tmp';

/** Only computes the path; creates nothing. @param fallbackParent a world-writable directory for the fallback */
export function demoDirectory(env: NodeJS.ProcessEnv, fallbackParent = FALLBACK_PARENT): DemoDirectory {
  const home = nonEmpty(env['HOME']) ?? homedir();
  const dataHome = nonEmpty(env['XDG_DATA_HOME']) ?? join(home, '.local', 'share');
  const root = join(dataHome, 'fams-ops', 'demo');
  const problem = validateHostPath(`${root}/n${DEMO_NODE_COUNT}`);
  if (problem === undefined) return { root, note: null };
  const fallback = join(fallbackParent, `fams-ops-demo-${userInfo().uid}`);
  const reason = `${quoteForMessage(root)} ${problem.message}, which the Kafka and Spark start scripts do not support`;
  return { root: fallback, note: `Using ${fallback} for the demo: ${reason}. Set XDG_DATA_HOME to use another directory.` };
}

const nonEmpty = (value: string | undefined): string | undefined => (value === '' ? undefined : value);

/** @throws AppError HOST_UNFIT if another user can write to the directory, and so could replace the programs that the demo runs */
export async function createDemoDirectory({ root, note }: DemoDirectory): Promise<void> {
  if (note === null) {
    await mkdir(root, { recursive: true });
    return;
  }
  await mkdir(root, { mode: 0o700 }).catch((error: unknown) => {
    if (!hasErrorCode(error, 'EEXIST')) throw error;
  });
  if (await ownsDemoDirectory({ root, note })) return;
  throw new AppError('HOST_UNFIT', `Cannot use ${root} for the demo: it must be a directory that only you can write to.`, {
    where: { file: root },
    todo: ['Set XDG_DATA_HOME to a directory that you own. Its path may contain only letters, digits and . _ - + @ (no spaces).'],
  });
}

/** Anyone can create the fallback directory, so check its owner and mode instead of trusting its name. */
export async function ownsDemoDirectory({ root, note }: DemoDirectory): Promise<boolean> {
  if (note === null) return true;
  const stats = await lstat(root).catch(() => null);
  return stats !== null && stats.isDirectory() && stats.uid === userInfo().uid && (stats.mode & 0o022) === 0;
}

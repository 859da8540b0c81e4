// Helpers for the backup suite.
import { once } from 'node:events';
import { readdir } from 'node:fs/promises';
import { expect } from 'vitest';
import type { BackupResult } from '../../src/backup/flows/backup/summary.js';
import type { RestoreResult } from '../../src/backup/flows/restore.js';
import type { CliRun, Fams } from './fams.js';
import { waitUntil } from './wait-until.js';

/** The number of records that a backup or restore has added. */
export const added = ({ result }: CliRun<BackupResult | RestoreResult>): number =>
  result.topics.reduce((sum, { newRecords }) => sum + newRecords, 0);

export const dataFiles = async (root: string): Promise<readonly string[]> =>
  (await readdir(root, { recursive: true }).catch(() => [])).filter((name) => name.endsWith('.log'));

/** Reports only the first difference, because the lists can have 400,000 lines. */
export function expectSame(found: readonly string[], wanted: readonly string[]): void {
  const at = wanted.findIndex((line, i) => line !== found[i]);
  expect([found.length, found[at]]).toEqual([wanted.length, wanted[at]]);
}

/** Runs a command and kills it with SIGKILL once `isDue`. */
export async function killWhen(fams: Fams, awaited: string, isDue: () => Promise<boolean>, ...args: readonly string[]): Promise<void> {
  const child = fams.spawn(...args);
  const closed = once(child, 'close');
  child.stdout.resume();
  child.stderr.resume();
  await waitUntil(awaited, 240_000, async () => (await isDue()) || 'not yet');
  child.kill('SIGKILL');
  await closed;
  expect(child.signalCode, `fams-ops ${args.join(' ')} ended before the kill`).toBe('SIGKILL');
}

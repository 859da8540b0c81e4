// Consumer lag snapshots stored on the local machine.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { findEarlierLagSnapshot, saveLagSnapshot, readLagSnapshots } from '../../../../src/flows/groups/lag-snapshots.js';

const dir = mkdtempSync(join(tmpdir(), 'fams-ops-looks-'));
const env = { XDG_STATE_HOME: dir };
const file = join(dir, 'fams-ops', 'fams', 'groups.json');
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const partition = { topic: 't', partition: 0, owner: null, committedAt: null, reason: '', earliest: 0, latest: 9 };
const group = (committed: number) => ({
  name: 'g',
  members: [],
  left: [],
  partitions: [{ ...partition, committed, storage: 'kafka' as const }],
});
const saveAt = (minute: number, committed: number): Promise<void> =>
  saveLagSnapshot('fams', env, readLagSnapshots('fams', env), [group(committed)], { now: minute * 60_000, samples: null });

it('keeps up to ten snapshots a minute apart, and compares with one that is old enough for a commit to have happened', async () => {
  expect(readLagSnapshots('fams', env)).toEqual([]);
  for (let minute = 1; minute <= 12; minute += 0.5) await saveAt(minute, 5);
  const snapshots = readLagSnapshots('fams', env);
  expect(snapshots.map(({ at }) => at / 60_000)).toEqual([3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
  expect(findEarlierLagSnapshot(snapshots, 'g', 12 * 60_000)).toEqual({ at: 9 * 60_000, behindMs: null, committed: new Map([['t/0', 5]]) });
  expect(findEarlierLagSnapshot(snapshots, 'g', 4 * 60_000)).toBeNull();
  expect(findEarlierLagSnapshot(snapshots, 'constructor', 12 * 60_000)).toBeNull();
});

it('discards snapshots that are corrupt or dated in the future', async () => {
  await saveAt(2, 5);
  expect(readLagSnapshots('fams', env).map(({ at }) => at / 60_000)).toEqual([2]);
  writeFileSync(file, readFileSync(file, 'utf8').slice(0, -3));
  expect(readLagSnapshots('fams', env)).toEqual([]);
  writeFileSync(file, '[{"at":1,"groups":{"g":7}},{"at":2,"groups":{}}]');
  expect(readLagSnapshots('fams', env)).toEqual([{ at: 2, groups: {} }]);
});

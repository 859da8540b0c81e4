// Which offsets topics purge deletes, and when it counts as done.
import { expect, it } from 'vitest';
import { findTopicConsumerGroups } from '../../../../src/flows/topics/consumers.js';
import { planPurge, requireDeleted } from '../../../../src/flows/topics/purge.js';
import type { ReadResult } from '../../../../src/model/observed.js';

const IDS = [{ topic: 't', partition: 0 }];
const read = <T>(value: T): Promise<ReadonlyMap<string, ReadResult<T>>> => Promise.resolve(new Map([['t/0', { ok: true, value }]]));

/** The log has the offsets 10 to 19. */
const adminWith = (atTime: number, stable: number): Parameters<typeof planPurge>[2] => ({
  listOffsets: (_, at) => read(at === 'first' ? 10 : 20),
  offsetsForTime: () => read({ earliest: atTime, latest: atTime }),
  transactions: { stableOffsets: () => read(stable) },
});

it.each([
  ['all records', null, 0, 20, 19, 0],
  ['those before the time', 1, 15, 20, 14, 0],
  ['none that arrived during the lookup', 1, 25, 25, 19, 0],
  ['nothing if no record is older', 1, 10, 20, null, 0],
  ['up to an open transaction', null, 0, 12, 11, 8],
  ['all before the time if the transaction is later', 1, 15, 17, 14, 0],
])('deletes %s', async (_, before, atTime, stable, last, heldBack) => {
  const deleted = last === null ? [] : [{ partition: 0, first: 10, last }];
  expect(await planPurge(IDS, before, adminWith(atTime, stable))).toEqual({ deleted, heldBack });
});

it('deletes nothing while a partition is offline', async () => {
  await expect(planPurge([...IDS, { topic: 't', partition: 1 }], null, adminWith(0, 20))).rejects.toThrow('offsets of t/1');
});

it('fails unless every replica starts after the purged offsets', async () => {
  const [lagging, deleted] = [await read(19), [{ partition: 0, first: 10, last: 19 }]];
  expect(() => requireDeleted('t', deleted, lagging)).toThrow('t/0 (it starts at offset 19)');
  expect(() => requireDeleted('t', deleted, new Map())).toThrow('t/0 (no result)');
  requireDeleted('t', deleted, await read(20));
});

it.each([
  [null, 10],
  [13, 7],
  [25, 0],
])('counts what a group at offset %j has not read', async (committed, unread) => {
  const partitions = [{ topic: 't', partition: 0, owner: null, committed, committedAt: null, storage: 'kafka' as const, reason: '' }];
  const admin = { groups: () => Promise.resolve({ groups: [{ name: 'billing', members: [], partitions }], missing: [] }) };
  expect(await findTopicConsumerGroups('t', admin, () => undefined, [{ partition: 0, first: 10, last: 19 }])).toMatchObject([{ unread }]);
});

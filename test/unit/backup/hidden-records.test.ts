// Which incomplete replicas hold a backup back. cluster/deleted-segments has the backup itself.
import { expect, it } from 'vitest';
import { findHiddenRecords, requireNoHiddenRecords } from '../../../src/features/backup/flows/backup/hidden-records.js';
import type { IncompleteReplica } from '../../../src/model/incomplete-replicas.js';
import { metadataOf } from '../../../src/model/queries/topics.js';

const ID = { topic: 't', partition: 0 };
const metadata = metadataOf([], [{ name: 't', config: {}, partitions: [{ partition: 0, leader: 0, replicas: [0, 1], isr: [0, 1] }] }]);
const LEADER: IncompleteReplica = { ...ID, broker: 0, host: 'a', dir: '/logs/t-0', from: 10, to: 50, sources: [1] };

async function attempt(replica: Partial<IncompleteReplica>, position: number, first = 0): Promise<void> {
  const comparison = { incomplete: [{ ...LEADER, ...replica }], unread: new Map<string, string>() };
  requireNoHiddenRecords(await findHiddenRecords(Promise.resolve(comparison), metadata), { ...ID, first }, position);
}

it('holds a partition whose leader lacks unsaved records, or may', async () => {
  await expect(attempt({}, 49)).rejects.toThrow('offsets 10 to 49');
  await expect(attempt({ to: null }, 500)).rejects.toThrow('from offset 10');
  await expect(attempt({ isOpen: true }, 0, 50)).rejects.toThrow('offsets 10 to 49');
});

it.each<[string, Partial<IncompleteReplica>, number]>([
  ['they are saved', {}, 50],
  ['the leader still serves them', { isOpen: true }, 0],
  ['no replica has them', { sources: [] }, 0],
  ['only a follower lacks them', { broker: 1 }, 0],
])('lets the backup continue if %s', async (_name, replica, position) => {
  await expect(attempt(replica, position)).resolves.toBeUndefined();
});

it('says what it could not compare', async () => {
  const unread = await findHiddenRecords(Promise.resolve({ incomplete: [], unread: new Map([['a', 'no answer']]) }), metadata);
  const failed = await findHiddenRecords(Promise.reject(new Error('timed out')), metadata);
  expect([...unread.notes, ...failed.notes]).toEqual([expect.stringContaining('on a'), expect.stringContaining('timed out')]);
});

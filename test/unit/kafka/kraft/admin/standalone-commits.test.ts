// Commit times of groups without members, from the records of __consumer_offsets.
import { expect, it } from 'vitest';
import { toCommittedPartition } from '../../../../../src/kafka/kraft/admin/group-offsets.js';
import { offsetsPartitionOf } from '../../../../../src/kafka/live/offsets-log.js';
import { searchOffsetCommits } from '../../../../../src/kafka/kraft/admin/standalone-commits.js';
import type { FetchedRecord } from '../../../../../src/model/kafka-admin.js';
import type { GroupWithOffsets } from '../../../../../src/model/observed.js';
import { ByteWriter } from '../../../../../src/wire/bytes.js';

const START = Date.now();
type Entry = Omit<FetchedRecord, 'offset'>;

const commit = (group: string, second: number): Entry => ({
  key: new ByteWriter().i16(1).string16(group).string16('t').i32(0).toBuffer(),
  value: Buffer.of(0),
  time: START + second * 1000,
});
const leave = (group: string, second: number): Entry => ({
  ...commit(group, second),
  key: new ByteWriter().i16(2).string16(group).toBuffer(),
});

async function search(entries: readonly Entry[]): Promise<GroupWithOffsets | undefined> {
  const log = entries.map((entry, offset) => ({ ...entry, offset }));
  const [group] = await searchOffsetCommits(
    (_partition, from) => Promise.resolve({ records: log.slice(from, from + 500), unreadable: [], next: from + 500, end: log.length }),
    { topic: '__consumer_offsets', partition: 0, first: 0, end: log.length },
    [{ name: 'g', members: [], partitions: [toCommittedPartition('t', 0, 5)] }],
  );
  return group;
}

it('counts only commits after the last member left, and merges those that are close together', async () => {
  const group = await search([commit('g', 1), leave('g', 2), commit('other', 3), commit('g', 5), commit('g', 9.9), commit('g', 10)]);
  expect(group).toMatchObject({
    standalone: { times: [START + 10_000, START + 5000], searchedFrom: 0 },
    partitions: [{ committedAt: START + 10_000 }],
  });
});

it('reports how far back it searched in a busy partition', async () => {
  const busy = Array.from({ length: 4000 }, (_, second) => commit('other', second));
  expect((await search([commit('g', -1), ...busy]))?.standalone).toEqual({ times: [], searchedFrom: START + 1_000_000 });
});

it('hashes names as Java does', () => {
  // The hash codes are 99162322 and Integer.MIN_VALUE.
  expect([offsetsPartitionOf('hello', 50), offsetsPartitionOf('polygenelubricants', 50)]).toEqual([22, 0]);
});

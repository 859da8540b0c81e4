// Compares `groups` and `groups show` with Kafka's tools for consumer, streams and share groups.
import { beforeAll, describe, expect, it } from 'vitest';
import type { GroupsResult } from '../../../src/flows/groups.js';
import { describeRun } from '../../support/bed/fams.js';
import { isConsoleGroup } from '../commands/generations.js';
import { sum, type SharedCluster } from '../commands/shared-cluster.js';
import { groups, type GroupPartition, type Groups } from './kafka-tool-output.js';

/** The workload's groups with their lag and member count. `members` is null for clients that commit without joining the group. */
const GROUPS = [
  { name: 'classic-live', lag: 56, members: 2 },
  { name: 'consumer-live', lag: 56, members: 2 },
  { name: 'partial:eu/1', lag: 12, members: null },
  { name: 'past-open-transaction', lag: 14, members: null },
  { name: 'only-marker-left', lag: 1, members: null },
  { name: 'word-count', lag: 8, members: 1 },
  { name: 'workers', lag: 6, members: 0 },
];

const byPartition = (a: Pick<GroupPartition, 'topic' | 'partition'>, b: typeof a): number =>
  a.topic.localeCompare(b.topic) || a.partition - b.partition;

export function describeGroups(cluster: () => SharedCluster): void {
  describe('groups', () => {
    let types: Groups['types'];
    let partitions: readonly GroupPartition[];
    let listed: GroupsResult['groups'];
    beforeAll(async () => {
      ({ types, partitions } = await groups(cluster().tools));
      listed = (await cluster().fams.succeed('groups')).result.groups;
    });

    const partitionsOf = (name: string): readonly GroupPartition[] =>
      partitions.filter(({ group }) => group === name).toSorted(byPartition);
    const lagOf = (name: string): number => sum(partitionsOf(name).map(({ lag }) => lag ?? 0));

    it("the workload created groups of all four types, and Kafka's tools report the expected lag", () => {
      expect(new Set(Object.values(types))).toEqual(new Set(['classic', 'consumer', 'streams', 'share']));
      expect(GROUPS.map(({ name }) => [name, lagOf(name)])).toEqual(GROUPS.map(({ name, lag }) => [name, lag]));
    });

    it('lists every group with its type, members and lag', () => {
      const expected = Object.entries(types).filter(([name]) => !isConsoleGroup(name));
      expect.soft(Object.fromEntries(listed.map(({ name, type }) => [name, type]))).toEqual(Object.fromEntries(expected));
      for (const { name, members } of GROUPS)
        expect.soft(listed.find((group) => group.name === name)).toMatchObject({ name, members, lag: lagOf(name) });
    });

    it('treats a group as caught up if only a transaction marker is left', () => {
      expect(listed.find(({ name }) => name === 'only-marker-left')).toMatchObject({ status: 'ok', state: 'keeps-up' });
    });

    it.each(GROUPS.map(({ name }) => name))('show %s reports the offset, lag and member of each partition', async (name) => {
      const run = await cluster().fams.succeed('groups', 'show', name);
      const expected = partitionsOf(name);
      const places = run.result.places.map((place) => ({ ...place, group: name })).toSorted(byPartition);
      const isListed = (place: (typeof places)[number]): boolean => expected.some((one) => byPartition(one, place) === 0);
      expect(places.filter(isListed), describeRun(run)).toMatchObject(expected);
      // Kafka's tools omit a partition that has neither an offset nor a member.
      expect(places.filter((place) => !isListed(place) && place.committed !== null)).toEqual([]);
    });

    it('show also lists partitions without a committed offset', async () => {
      const { places } = (await cluster().fams.succeed('groups', 'show', 'partial:eu/1')).result;
      expect(places.toSorted(byPartition).map(({ committed }) => committed)).toEqual([4, null]);
    });

    it('reset --to latest moves a group to the high watermarks, past an open transaction and in partitions without an offset', async () => {
      const { generation, tools } = cluster();
      await cluster().fams.succeed('groups', 'reset', 'partial:eu/1', '--to', 'latest', '--yes');
      expect((await generation.groupOffsets(tools, 'partial:eu/1', 'payments')).map(({ lag }) => lag)).toEqual([0, 0]);
    });
  });
}

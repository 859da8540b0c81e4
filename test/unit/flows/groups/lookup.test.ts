// Lookup of a group, its topic, and the member that owns a partition.
import { expect, it } from 'vitest';
import { requireGroup, resolveGroupTopic } from '../../../../src/flows/groups/lookup.js';
import { partitionOwnerLookup } from '../../../../src/model/queries/partition-owners.js';
import type { ObservedGroup } from '../../../../src/flows/groups/summary.js';
import { consumer } from '../../../support/fixtures/evidence-parts.js';

const groupConsuming = (...topics: readonly string[]): ObservedGroup => ({
  name: 'billing',
  members: [],
  left: [],
  partitions: topics.map((topic) => ({
    topic,
    partition: 0,
    owner: null,
    committed: 1,
    committedAt: null,
    storage: 'kafka',
    reason: '',
    earliest: 0,
    latest: 1,
  })),
});

it("uses the given topic, or else the group's only topic", () => {
  expect(resolveGroupTopic(groupConsuming('orders', 'orders'), null)).toBe('orders');
  expect(resolveGroupTopic(groupConsuming('orders', 'views'), 'views')).toBe('views');
});

it('rejects an ambiguous, missing or unconsumed topic', () => {
  expect(() => resolveGroupTopic(groupConsuming('orders', 'views'), null)).toThrow('Group billing has consumed 2 topics: orders, views.');
  expect(() => resolveGroupTopic(groupConsuming(), null)).toThrow('Group billing has consumed no topics yet.');
  expect(() => resolveGroupTopic(groupConsuming('orders'), 'order')).toThrow('Group billing has not consumed topic "order".');
});

it('finds a group by its escaped name, and does not call a group nonexistent if some groups were unreadable', () => {
  const group = { ...groupConsuming('orders'), name: 'a\nb' };
  expect(requireGroup(String.raw`a\x0ab`, { groups: [group], missing: [] })).toBe(group);
  expect(() => requireGroup('billing', { groups: [], missing: [] })).toThrow(expect.objectContaining({ code: 'USAGE' }));
  expect(() => requireGroup('billing', { groups: [], missing: ['No leader.'] })).toThrow(expect.objectContaining({ code: 'NOT_READY' }));
});

it('attributes a partition to the member with exactly that id, or to the Kafka 0.8 consumer of that thread', () => {
  const ownersOf = partitionOwnerLookup(['app', 'app-1', 'old'].map(consumer));
  const ids = (partition: Parameters<typeof ownersOf>[0]): readonly string[] => ownersOf(partition).map(({ id }) => id);
  expect(['app', 'app-1', 'old-0', null].map((owner) => ids({ owner }))).toEqual([['app'], ['app-1'], ['old'], []]);
  expect(ids({ owner: 'app', owners: ['app', 'app-1'] })).toEqual(['app', 'app-1']);
});

// Warnings about groups that no broker can list, and groups that change while they are read.
import { describe, expect, it, onTestFinished } from 'vitest';
import { offlineCoordinatorWarnings } from '../../../../../src/kafka/kraft/admin/groups.js';
import { errorCodeOf, startFakeKafka4 } from '../../../../support/fakes/fake-kafka-4.js';

const missingWith = (...leaders: readonly number[]): readonly string[] =>
  offlineCoordinatorWarnings({
    brokers: [{ id: 0, host: 'n1', port: 9092 }],
    topics: [
      {
        name: '__consumer_offsets',
        config: {},
        partitions: leaders.map((leader, partition) => ({ partition, leader, replicas: [0, 1], isr: [] })),
      },
    ],
  });

it('warns of missing groups while a partition of __consumer_offsets has no registered leader', () => {
  expect(missingWith(0, 0)).toEqual([]);
  expect(missingWith(0, -1, 1)).toEqual(['Groups may be missing: __consumer_offsets has no leader for 2 of 3 partitions.']);
});

describe.each(['admin', 'external'] as const)('a listed group that the %s client does not find', { tags: ['mvn'] }, (client) => {
  const errorCode = errorCodeOf('GROUP_ID_NOT_FOUND');

  it.each([
    ['is left out if it was deleted', [], [], []],
    ['is read again if it has changed its type', ['share'], ['share'], []],
    ['is reported if it stays listed', ['classic'], [], ['Could not read 1 group (a): listed by the coordinator, but not found.']],
  ])('%s', async (_title, laterTypes, types, problems) => {
    let listings = 0;
    const broker = await startFakeKafka4({
      ListGroups: () => ({ groups: (listings++ === 0 ? ['classic'] : laterTypes).map((groupType) => ({ groupId: 'a', groupType })) }),
      DescribeGroups: () => ({ groups: [{ groupId: 'a', errorCode }] }),
      OffsetFetch: () => (client === 'external' ? { errorCode } : {}),
      ShareGroupDescribe: () => ({ groups: [{ groupId: 'a' }] }),
      DescribeShareGroupOffsets: () => ({ groups: [{ groupId: 'a' }] }),
    });
    onTestFinished(() => broker.stop());
    const { groups, missing } = await broker[client].groups();
    expect([groups.map(({ type }) => type), missing]).toEqual([types, problems]);
  });
});

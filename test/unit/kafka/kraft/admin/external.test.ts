// The configs and groups of a cluster that fams-ops does not manage, when parts of them cannot be read.
// @module-tag mvn
import { expect, it, onTestFinished } from 'vitest';
import { readGroupsWithOffsets } from '../../../../../src/kafka/live/consumer-groups.js';
import type { ProtocolStruct } from '../../../../../src/wire/kafka-4/codec.js';
import { errorCodeOf, startFakeKafka4, type FakeKafka4, type Handlers } from '../../../../support/fakes/fake-kafka-4.js';

async function start(handlers: Handlers): Promise<FakeKafka4> {
  const broker = await startFakeKafka4(handlers);
  onTestFinished(() => broker.stop());
  return broker;
}

const REQUEST_DUMP = 'Request Request(processor=0, connectionId=...) is not authorized.';
const offsets = (metadata: string | null): ProtocolStruct => ({
  topics: [{ name: 'orders', partitions: [{ committedOffset: 7, metadata }] }],
});
const offsetsTopic = (leaderId: number): ProtocolStruct => ({ topics: [{ name: '__consumer_offsets', partitions: [{ leaderId }] }] });

it('reads the configs of the given topics only, with one result each', async () => {
  const configs = [
    { name: 'cleanup.policy', value: 'compact', configSource: 1 },
    { name: 'delete.retention.ms', value: '2000', configSource: 4 },
    { name: 'secret', value: null, configSource: 4, isSensitive: true },
  ];
  const denied = { resourceName: 'denied', errorCode: errorCodeOf('TOPIC_AUTHORIZATION_FAILED'), errorMessage: REQUEST_DUMP };
  const { external, requests } = await start({ DescribeConfigs: () => ({ results: [denied, { resourceName: 'prices', configs }] }) });
  await external.metadata();
  const results = await external.topicConfigs(['denied', 'prices', 'omitted'].map((name) => ({ name, partitions: [], config: {} })));
  expect(Object.fromEntries(results)).toEqual({
    denied: { ok: false, reason: 'the user lacks the DescribeConfigs permission on the topic (TOPIC_AUTHORIZATION_FAILED)' },
    prices: { ok: true, value: { config: { 'cleanup.policy': 'compact' }, inherited: { 'delete.retention.ms': '2000' } } },
    omitted: { ok: false, reason: 'the broker returned no result' },
  });
  expect(requests.filter(({ api }) => api === 'DescribeConfigs')).toHaveLength(1);
});

it.each([
  ['DescribeAcls', 'the ACLs: the user lacks the Describe permission'],
  ['DescribeClientQuotas', 'the client quotas: the user lacks the DescribeConfigs permission'],
])('names the permission that %s needs', async (api, text) => {
  const { external } = await start({
    [api]: () => ({ errorCode: errorCodeOf('CLUSTER_AUTHORIZATION_FAILED'), errorMessage: REQUEST_DUMP }),
  });
  await expect(external.readAccess?.()).rejects.toThrow(`Could not describe ${text} on the cluster (CLUSTER_AUTHORIZATION_FAILED)`);
});

it('reads each group on its own, with commit metadata and share group offsets', async () => {
  const { external } = await start({
    ListGroups: () => ({ groups: [{ groupId: 'a' }, { groupId: 'b' }, { groupId: 'denied' }, { groupId: 'queue', groupType: 'share' }] }),
    OffsetFetch: ({ groupId }) =>
      groupId === 'denied' ? { errorCode: errorCodeOf('GROUP_AUTHORIZATION_FAILED') } : offsets(groupId === 'a' ? 'note' : ''),
    DescribeShareGroupOffsets: () => ({
      groups: [{ groupId: 'queue', topics: [{ topicName: 'orders', partitions: [{ startOffset: 4 }] }] }],
    }),
  });
  const { groups, missing } = await external.groups();
  expect(groups.map(({ name, type, partitions: [first] }) => [name, type, first?.committed, first?.metadata])).toEqual([
    ['a', undefined, 7, 'note'],
    ['b', undefined, 7, undefined],
    ['queue', 'share', 4, undefined],
  ]);
  expect(missing).toEqual([
    'Could not read 1 group (denied): the user lacks the Describe permission on the group (GROUP_AUTHORIZATION_FAILED).',
  ]);
});

it('reports an offline coordinator, and one that moves during the listing', async () => {
  const offline = await start({ Metadata: () => offsetsTopic(-1) });
  expect((await offline.external.groups()).missing).toEqual([expect.stringContaining('has no leader for 1 of 1 partition')]);
  let leader = 0;
  const moving = await start({ Metadata: () => offsetsTopic(leader++) });
  expect((await moving.external.groups()).missing).toEqual([expect.stringContaining('a group coordinator moved')]);
});

it('keeps commit metadata out of what groups, web and diag report', async () => {
  const { external, admin } = await start({ ListGroups: () => ({ groups: [{ groupId: 'a' }] }), OffsetFetch: () => offsets('private') });
  const read = await readGroupsWithOffsets({ ...admin, groups: () => external.groups() }, await external.metadata(), 'all');
  expect(read.groups[0]?.partitions).toMatchObject([{ committed: 7 }]);
  expect(JSON.stringify(read)).not.toContain('private');
});

// Offset reads and fetches from a broker that the metadata names as the leader before it serves the partition.
// @module-tag mvn
import { describe, expect, it, onTestFinished } from 'vitest';
import type { KafkaErrorName } from '../../../../../src/wire/kafka-4/errors.js';
import { errorCodeOf, startFakeKafka4, type FakeKafka4, type Handlers } from '../../../../support/fakes/fake-kafka-4.js';

const ORDERS = { topic: 'orders', partition: 0 };

/** A refresh of the metadata also sends these requests. */
const METADATA_HANDLERS: Handlers = {
  DescribeQuorum: () => ({ topics: [{ partitions: [{}] }] }),
  DescribeConfigs: () => ({ results: [{ resourceType: 2, resourceName: 'orders' }] }),
};

/** The first request of each kind gets the error. */
async function failingOnce(error: KafkaErrorName): Promise<FakeKafka4> {
  const [offsets, fetches] = [[errorCodeOf(error)], [errorCodeOf(error)]];
  const broker = await startFakeKafka4({
    ListOffsets: () => ({ topics: [{ name: 'orders', partitions: [{ errorCode: offsets.pop() ?? 0, offset: 9 }] }] }),
    Fetch: () => ({ responses: [{ topic: 'orders', partitions: [{ errorCode: fetches.pop() ?? 0, lastStableOffset: 9 }] }] }),
    ...METADATA_HANDLERS,
  });
  onTestFinished(() => broker.stop());
  return broker;
}

describe.each(['NOT_LEADER_OR_FOLLOWER', 'UNKNOWN_TOPIC_OR_PARTITION', 'OFFSET_NOT_AVAILABLE'] as const)('%s', (error) => {
  it.each<readonly [string, (broker: FakeKafka4) => Promise<unknown> | undefined]>([
    ['end offsets', ({ admin }) => admin.listOffsets([ORDERS], 'end')],
    ['last stable offsets', ({ admin }) => admin.transactions?.stableOffsets([ORDERS])],
    ['log end offsets', ({ admin }) => admin.writeBlock?.logEndOffsets([ORDERS])],
    ['the offsets of an external cluster', ({ external }) => external.listOffsets([ORDERS], 'first')],
  ])('is retried for %s', async (_title, read) => {
    expect(await read(await failingOnce(error))).toEqual(new Map([['orders/0', { ok: true, value: 9 }]]));
  });

  it('is retried for a fetch', async () => {
    expect(await (await failingOnce(error)).admin.fetch(ORDERS, 9, 1000)).toMatchObject({ records: [], end: 9 });
  });
});

it('reads the metadata again while the error lasts, and gives up at the deadline', async () => {
  const partitions = [{ errorCode: errorCodeOf('NOT_LEADER_OR_FOLLOWER') }];
  const broker = await startFakeKafka4({ ...METADATA_HANDLERS, ListOffsets: () => ({ topics: [{ name: 'orders', partitions }] }) }, 6000);
  onTestFinished(() => broker.stop());
  const results = await broker.admin.listOffsets([ORDERS], 'end');
  expect(results.get('orders/0')).toMatchObject({ ok: false, reason: 'its leader returned NOT_LEADER_OR_FOLLOWER' });
  expect(broker.requests.map(({ api }) => api)).toContain('Metadata');
});

it('reports any other error at once', async () => {
  const { admin } = await failingOnce('KAFKA_STORAGE_ERROR');
  expect([...(await admin.listOffsets([ORDERS], 'end')).values()]).toEqual([
    { ok: false, reason: 'its leader returned KAFKA_STORAGE_ERROR' },
  ]);
  await expect(admin.fetch(ORDERS, 9, 1000)).rejects.toThrow('its leader returned KAFKA_STORAGE_ERROR');
});

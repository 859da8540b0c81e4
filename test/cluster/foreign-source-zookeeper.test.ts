// Tests a backup of a real Kafka 0.8 broker, with and without ZooKeeper. The tests are independent.
// @module-tag mvn
import { afterAll, beforeAll, expect, it } from 'vitest';
import { externalSource } from '../../src/features/backup/flows/backup/external-source.js';
import type { BackupSource } from '../../src/features/backup/flows/backup/source.js';
import { zkAdminFactory } from '../../src/kafka/zk/admin/admin.js';
import type { KafkaAdmin } from '../../src/model/kafka-admin.js';
import { BatchTooLargeError } from '../../src/model/record-log.js';
import { encodeRecordBatch } from '../../src/wire/kafka-4/batch-builder.js';
import { LoopbackCluster } from '../support/bed/loopback-cluster.js';
import { loopbackLive, type LoopbackLive } from '../support/bed/loopback-live.js';
import { waitUntil } from '../support/runner/wait-until.js';

const ORDERS = { topic: 'orders', partition: 0 };
const { signal } = new AbortController();

let cluster: LoopbackCluster;
let bed: LoopbackLive;
let admin: KafkaAdmin;

const batchOf = (bytes: number): Buffer => encodeRecordBatch([{ key: null, value: Buffer.alloc(bytes) }], 0);
const eventually = (assert: () => Promise<unknown>): Promise<void> =>
  waitUntil('the expected state', 120_000, () => assert().then(() => true as const));
const foreign = (zookeeper: string | null): Promise<BackupSource> =>
  externalSource({ bootstrapServer: cluster.brokers.join(), commandConfig: null, zookeeper }, signal);

beforeAll(async () => {
  cluster = await LoopbackCluster.start({ nodes: 1, brokerConfig: { 'offsets.topic.replication.factor': '1' } });
  bed = await loopbackLive(cluster, [], signal);
  admin = zkAdminFactory(bed.resolved, bed.live, 30_000);
  await cluster.createTopic('orders', 2, 1, { 'max.message.bytes': '1000' });
  await eventually(() => admin.metadata().then(() => admin.log.produceBatch(ORDERS, batchOf(1))));
});
afterAll(async () => {
  bed.close();
  await cluster.stop();
});

it('reads leader epochs from ZooKeeper', async () => {
  for (const source of [admin, await foreign(cluster.connectString)])
    expect(Object.fromEntries(await source.log.leaderEpochs())).toMatchObject({ 'orders/0': 0, 'orders/1': 0 });
  expect((await (await foreign(null)).log.leaderEpochs()).size).toBe(0);
});

it('reads topic configs only with --zookeeper', async () => {
  const configsFrom = async (source: BackupSource) => (await source.topicConfigs((await source.metadata()).topics)).get('orders');
  expect(await configsFrom(await foreign(cluster.connectString))).toEqual({ ok: true, value: { config: { 'max.message.bytes': '1000' } } });
  expect(JSON.stringify(await configsFrom(await foreign(null)))).toMatch(/"ok":false.*--zookeeper/);
});

it('rejects an oversized record permanently', async () => {
  await expect(admin.log.produceBatch(ORDERS, batchOf(2000))).rejects.toThrow(BatchTooLargeError);
});

it('keeps the metadata of offsets that are stored in Kafka', async () => {
  const stored = { ...ORDERS, owner: null, committed: 0, committedAt: null, storage: 'kafka', reason: '' } as const;
  await eventually(async () => {
    await admin.metadata();
    const group = { name: 'app', members: null, partitions: [stored] };
    expect(await admin.commitOffsets(group, [{ ...ORDERS, offset: 1, metadata: 'note é' }])).toEqual([null]);
  });
  await admin.metadata();
  for (const source of [admin, await foreign(cluster.connectString)])
    expect((await source.groups()).groups).toMatchObject([{ name: 'app', partitions: [{ committed: 1, metadata: 'note é' }] }]);
});

// Tests a backup of real Kafka 4 brokers, also with limited credentials, and the errors that it gets. The tests are independent.
// @module-tag mvn
// @module-tag openssl
import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { kraftAdminFactory } from '../../src/kafka/kraft/admin/admin.js';
import { externalCluster } from '../../src/kafka/kraft/admin/external.js';
import type { ManagedAcl } from '../../src/model/acls.js';
import type { KafkaAdmin, ReadOnlyCluster, UserAdmin } from '../../src/model/kafka-admin.js';
import type { LiveCluster } from '../../src/model/live.js';
import type { PartitionId } from '../../src/model/plan/replicas.js';
import { BatchRejectedError, BatchTooLargeError } from '../../src/model/record-log.js';
import { encodeRecordBatch } from '../../src/wire/kafka-4/batch-builder.js';
import type { ConnectionSecurity } from '../../src/wire/kafka-4/broker.js';
import { topic } from '../support/fixtures/evidence.js';
import { dialTcp } from '../support/fakes/fake-server.js';
import { asLiveCluster, Kafka4Cluster } from '../support/bed/kafka-4-cluster.js';
import { waitUntil } from '../support/runner/wait-until.js';

const DEADLINE_MS = 20_000;
const PLAINTEXT = { tls: null };

let cluster: Kafka4Cluster;
let live: LiveCluster;
let admin: KafkaAdmin;
let users: UserAdmin;
let foreign: ReadOnlyCluster;

const eventually = (assert: () => Promise<unknown>): Promise<void> =>
  waitUntil('the expected state', 120_000, () => assert().then(() => true as const));

function connect(listener: 'broker' | 'login', access: ConnectionSecurity, deadlineMs = DEADLINE_MS): ReadOnlyCluster {
  const bootstrap = cluster.nodes.map(({ address, ports }) => ({ host: address, port: ports[listener] }));
  return externalCluster(bootstrap, access, { ...live, dial: dialTcp }, deadlineMs);
}

beforeAll(async () => {
  cluster = await Kafka4Cluster.start();
  const target = asLiveCluster(cluster.nodes, new AbortController().signal);
  live = target.live;
  admin = kraftAdminFactory(() => Promise.resolve(PLAINTEXT))(target.resolved, live, DEADLINE_MS);
  if (admin.users === null) throw new Error('Kafka 4 has users');
  users = admin.users;
  foreign = connect('broker', PLAINTEXT);
  await waitUntil('three brokers', 240_000, async () => (await admin.metadata()).brokers.length === 3 || 'not yet');
});
afterAll(() => cluster.stop());

const batchOf = (bytes: number, key: Buffer | null = Buffer.from('k')): Buffer =>
  encodeRecordBatch([{ key, value: randomBytes(bytes) }], Date.now());

const write = (partition: PartitionId, bytes = 1): Promise<void> =>
  eventually(() => admin.metadata().then(() => admin.log.produceBatch(partition, batchOf(bytes))));

/** Creates a topic with one record. */
async function createTopic(name: string, config: Readonly<Record<string, string>> = {}): Promise<PartitionId> {
  expect(await admin.createTopics([{ ...topic(name, 1, 3), config }], await admin.metadata())).toEqual([null]);
  await write({ topic: name, partition: 0 });
  return { topic: name, partition: 0 };
}

type Grant = readonly [ManagedAcl['operation'], ManagedAcl['on'], string];

async function loginWith(user: string, grants: readonly Grant[], deadlineMs?: number): Promise<ReadOnlyCluster> {
  const toCreate = grants.map(([operation, on, name]): ManagedAcl => ({ user, operation, on, name, pattern: 'exactly' }));
  await users.alterAcls([{ user, toCreate, toDelete: [], isManaged: false }]);
  await users.setPassword(user, 'password');
  return connect(
    'login',
    { tls: { ca: cluster.certificates.ca }, sasl: { mechanism: 'SCRAM-SHA-512', user, password: 'password' } },
    deadlineMs,
  );
}

async function moveTo(partition: PartitionId, to: readonly number[]): Promise<void> {
  await admin.reassignPartitions([{ ...partition, from: [], to, bytes: 0 }]);
  await eventually(async () => {
    const { topics } = await admin.metadata();
    expect(topics.find(({ name }) => name === partition.topic)?.partitions[partition.partition]?.replicas).toEqual(to);
  });
}

const commit = (name: string, offset: PartitionId & { readonly metadata?: string }, type?: 'share'): Promise<void> =>
  eventually(async () => {
    const group = { name, members: null, partitions: [], ...(type && { type }) };
    expect(await admin.commitOffsets(group, [{ ...offset, offset: 1 }])).toEqual([null]);
  });

it('reports the leader epoch that the leader writes into batches', async () => {
  const partition = await createTopic('epochs');
  const leader = (await admin.metadata()).topics.find(({ name }) => name === 'epochs')?.partitions[0]?.leader ?? 0;
  await moveTo(
    partition,
    [0, 1, 2].filter((id) => id !== leader),
  );
  await write(partition);
  for (const source of [admin, foreign])
    await eventually(async () => {
      await source.metadata();
      const current = (await source.log.leaderEpochs()).get('epochs/0');
      expect(current).toBeGreaterThan(0);
      expect((await source.log.fetchBatches({ ...partition, from: 0, maxBytes: 10_000 })).epochs).toEqual({ first: 0, last: current });
    });
});

it('rejects a batch permanently, with the reason', async () => {
  const partition = await createTopic('strict', { 'cleanup.policy': 'compact', 'max.message.bytes': '1000' });
  await expect(admin.log.produceBatch(partition, batchOf(2000))).rejects.toThrow(BatchTooLargeError);
  const keyless = admin.log.produceBatch(partition, batchOf(1, null));
  await expect(keyless).rejects.toThrow(BatchRejectedError);
  await expect(keyless).rejects.toThrow(/without key.*INVALID_RECORD/);
});

it('names each permission that the credentials lack, and reads the rest', async () => {
  await createTopic('permitted', { 'cleanup.policy': 'compact' });
  const denied = await createTopic('write-only');
  const source = await loginWith('limited', [
    ['describeConfigs', 'topic', 'permitted'],
    ['read', 'topic', 'permitted'],
    ['write', 'topic', 'write-only'],
  ]);
  await eventually(async () => {
    expect(Object.fromEntries(await source.topicConfigs((await source.metadata()).topics))).toMatchObject({
      permitted: { value: { config: { 'cleanup.policy': 'compact' }, inherited: { 'delete.retention.ms': '86400000' } } },
      'write-only': { reason: 'the user lacks the DescribeConfigs permission on the topic (TOPIC_AUTHORIZATION_FAILED)' },
    });
  });
  await expect(source.log.fetchBatches({ ...denied, from: 0, maxBytes: 1000 })).rejects.toMatchObject({ code: 'TOPIC_FAILED' });
  await expect(source.readAccess?.()).rejects.toThrow(/ACLs: the user lacks the Describe permission on the cluster \(\w+\)$/);
  expect((await source.groups()).missing).toEqual([expect.stringContaining('Describe permission on the cluster')]);
});

it('reads commit metadata and the offsets of share groups', async () => {
  const partition = await createTopic('consumed');
  await commit('plain', { ...partition, metadata: 'stream time é' });
  await commit('queue', partition, 'share');
  for (const source of [admin, foreign])
    await eventually(async () => {
      await source.metadata();
      const { groups, missing } = await source.groups();
      expect(missing).toEqual([]);
      expect(groups.filter(({ name }) => ['plain', 'queue'].includes(name))).toMatchObject([
        { partitions: [{ committed: 1, metadata: 'stream time é' }] },
        { type: 'share', partitions: [{ committed: 1 }] },
      ]);
    });
});

it('reads on under a consumer quota', async () => {
  const partition = await createTopic('limited-rate');
  for (let i = 0; i < 3; i += 1) await write(partition, 60_000);
  const source = await loginWith('slow', [['read', 'topic', 'limited-rate']]);
  await users.alterQuotas([{ entity: { user: 'slow' }, values: { consumer_byte_rate: 10_000 } }]);
  await eventually(async () => expect((await source.metadata()).topics).toHaveLength(1));
  for (const from of [1, 2, 3])
    expect(await source.log.fetchBatches({ ...partition, from, maxBytes: 1000 })).toMatchObject({ next: from + 1 });
});

it('reports that groups may be missing while a coordinator is offline', async () => {
  await commit('any', await createTopic('coordinated'));
  const offsets = { topic: '__consumer_offsets', partition: 0 };
  await moveTo(offsets, [2]);
  const unprivileged = await loginWith('unprivileged', [['read', 'topic', 'none']]);
  const jvm = cluster.nodes[2]?.jvm;
  // After a kill, the only replica would not become the leader again.
  jvm?.signal('SIGTERM');
  await waitUntil('the broker to stop', 120_000, () => Promise.resolve(jvm?.running === false || 'still running'));
  try {
    await eventually(async () =>
      expect((await foreign.groups()).missing).toEqual([expect.stringContaining('no leader for 1 of 3 partitions')]),
    );
    await eventually(async () => expect((await unprivileged.groups()).missing.join()).toContain('a broker is offline'));
  } finally {
    jvm?.start();
    await eventually(async () => expect((await foreign.groups()).missing.join()).toBe(''));
  }
});

// Tests the Kafka 4 protocol client against three real nodes. Order matters: the tests share the cluster state.
// @module-tag mvn
// @module-tag openssl
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { kraftAdminFactory } from '../../src/kafka/kraft/admin/admin.js';
import { withNodeConnection, withBroker, withAnyBroker, type AdminContext } from '../../src/kafka/kraft/admin/connections.js';
import { readRegisteredBrokers, unregisterBroker, unregisterController } from '../../src/kafka/kraft/admin/nodes.js';
import { readQuorum, removeVoter } from '../../src/kafka/kraft/admin/quorum.js';
import { readReplicaStates } from '../../src/kafka/kraft/admin/replicas.js';
import { createAcls, readAcls, deleteAcls } from '../../src/kafka/kraft/admin/acls.js';
import { readScramCredentials, deleteScramCredential, upsertScramCredential } from '../../src/kafka/kraft/admin/scram.js';
import { PROBE_TOPIC } from '../../src/cluster/probe-topic.js';
import type { KafkaAdmin } from '../../src/model/kafka-admin.js';
import type { ManagedAcl } from '../../src/model/acls.js';
import type { PartitionId } from '../../src/model/plan/replicas.js';
import { produceRecord } from '../../src/wire/kafka-4/produce.js';
import { verifyCredentials } from '../../src/wire/kafka-4/verify-credentials.js';
import type { ConnectionSecurity } from '../../src/wire/kafka-4/broker.js';
import { ADMIN_CONTRACT } from '../support/admin-contract.js';
import { topic } from '../support/evidence.js';
import { runJava } from '../support/jvm.js';
import { Kafka4Cluster, asLiveCluster } from '../support/kafka-4-cluster.js';
import { KAFKA_4_SOFTWARE, softwareJars } from '../support/kafka-jars.js';
import { KAFKA_4_LOG_CONTRACT, RECORD_LOG_CONTRACT } from '../support/record-log-contract.js';
import { waitUntil } from '../support/wait-until.js';

const DEADLINE_MS = 20_000;
const PLAINTEXT: ConnectionSecurity = { tls: null };
const access = () => Promise.resolve(PLAINTEXT);
const until = (condition: () => Promise<boolean>): Promise<void> =>
  waitUntil('the condition', 60_000, async () => (await condition()) || 'not yet');

let cluster: Kafka4Cluster;
let context: AdminContext;
let admin: KafkaAdmin;

beforeAll(async () => {
  cluster = await Kafka4Cluster.start();
  const liveCluster = asLiveCluster(cluster.nodes, new AbortController().signal);
  context = { ...liveCluster, access, deadlineMs: DEADLINE_MS };
  admin = kraftAdminFactory(access)(liveCluster.resolved, liveCluster.live, DEADLINE_MS);
  await waitUntil('three brokers', 180_000, async () => {
    const { brokers } = await withAnyBroker({ ...context, deadlineMs: 5000 }, readRegisteredBrokers);
    return (brokers.length === 3 && !brokers.some(({ fenced }) => fenced)) || JSON.stringify(brokers);
  });
});
afterAll(() => cluster.stop());

async function write(name: string): Promise<void> {
  const { topics } = await admin.metadata();
  for (const { partition, leader } of topics.find((state) => state.name === name)?.partitions ?? [])
    expect(await withBroker(context, leader, (broker) => produceRecord(broker, name, partition, 'v'))).toMatchObject({ ok: true });
}

describe('the admin client', () => {
  it.each(ADMIN_CONTRACT)('$name', async ({ ask }) => {
    await ask({ admin, broker: { host: 'n1', port: cluster.nodes[0]?.ports.broker ?? 0 }, write, until });
  });

  it('measures the produce latency', async () => {
    expect(await admin.createTopics([topic(PROBE_TOPIC, 3, 3)], await admin.metadata())).toEqual([null]);
    await until(async () => ((await admin.produceLatencyMs()) ?? 0) > 0);
  });
});

describe('the record log', () => {
  async function runClient({ topic: name, partition }: PartitionId, ...args: readonly string[]): Promise<void> {
    const source = fileURLToPath(new URL('../support/java/LogContractClient.java', import.meta.url));
    const java = ['-XX:TieredStopAtLevel=1', '-cp', `${await softwareJars(KAFKA_4_SOFTWARE)}/*`, source];
    const { code, output } = await runJava([...java, `127.0.0.1:${cluster.nodes[0]?.ports.broker ?? 0}`, name, String(partition), ...args]);
    expect(code, output).toBe(0);
  }

  it.each([...RECORD_LOG_CONTRACT, ...KAFKA_4_LOG_CONTRACT])('$name', ({ ask }) =>
    ask({
      admin,
      isLegacy: false,
      until,
      transact: (partition, outcomes) => runClient(partition, 'transact', ...outcomes),
      deleteRecords: (partition, before) => runClient(partition, 'delete-records', String(before)),
    }),
  );
});

describe('cluster-wide dynamic configs', () => {
  it('apply without a restart to topics that do not override them', async () => {
    const name = 'sets-nothing';
    expect(await admin.createTopics([{ ...topic(name, 1, 3), config: {} }], await admin.metadata())).toEqual([null]);
    const inherited = async () => (await admin.metadata()).topics.find((state) => state.name === name)?.inherited;
    for (const value of ['1', '2']) {
      await admin.setClusterConfig('min.insync.replicas', value);
      // Each broker applies the change independently, and any of them may respond.
      await until(async () => (await inherited())?.['min.insync.replicas'] === value);
      await until(async () => (await admin.metadata()).settings?.['min.insync.replicas'] === value);
    }
  });
});

describe('before a restart', () => {
  it('DescribeQuorum reports the leader, the voters and their replication progress', async () => {
    const quorum = await withAnyBroker(context, readQuorum);
    expect(quorum.voters.map(({ id, directoryId }) => [id, directoryId]).sort()).toEqual(
      cluster.nodes.map(({ id, directoryId }) => [id, directoryId]),
    );
    expect(quorum.voters.map(({ id }) => id)).toContain(quorum.leader);
    expect(quorum.voters.every(({ logEndOffset }) => quorum.highWatermark - logEndOffset < 50)).toBe(true);
    expect(quorum.endpoints.get(0)).toEqual([{ listener: 'CONTROLLER', host: '127.0.0.1', port: cluster.nodes[0]?.ports.controller }]);
  });

  it('each partition reports its ISR and eligible leader replicas', async () => {
    const states = await withAnyBroker(context, readReplicaStates);
    const own = states.filter((state) => state.topic === PROBE_TOPIC);
    expect(own.map(({ partition, isr, eligible }) => [partition, isr.length, eligible])).toEqual([0, 1, 2].map((i) => [i, 3, []]));
  });
});

describe('the cluster', () => {
  it('creates and deletes SCRAM credentials, and authenticates clients by password or certificate', async () => {
    const credentials = { user: 'shop', password: 'p=a,s$s' };
    await withAnyBroker(context, (broker) => upsertScramCredential(broker, credentials));
    expect(await withAnyBroker(context, readScramCredentials)).toEqual([{ user: 'shop', mechanism: 'SCRAM-SHA-512', iterations: 8192 }]);
    const ports = cluster.nodes[0]?.ports;
    const { ca, ...own } = cluster.certificates;
    const brokerCountVia = async (port = 0, security: ConnectionSecurity = PLAINTEXT): Promise<number> =>
      (await withNodeConnection({ ...context, access: () => Promise.resolve(security) }, 'n1', port, readRegisteredBrokers)).brokers.length;
    const options = { host: 'n1', address: '127.0.0.1', ca, deadlineMs: DEADLINE_MS };
    const authenticate = (password: string): Promise<void> =>
      verifyCredentials(() => context.live.dial('n1', ports?.login ?? 0, DEADLINE_MS), options, { ...credentials, password });
    await until(() =>
      authenticate(credentials.password).then(
        () => true,
        () => false,
      ),
    );
    await expect(authenticate('other')).rejects.toThrow('SASL authentication failed for shop');
    expect(await brokerCountVia(ports?.certificate, { tls: { ca, ...own } })).toBe(3);
    await expect(brokerCountVia(ports?.certificate, { tls: { ca } })).rejects.toThrow();
    await expect(brokerCountVia(ports?.certificate)).rejects.toThrow('this port requires TLS');
    const removed = await withAnyBroker(context, async (broker) => [
      await deleteScramCredential(broker, 'shop'),
      await deleteScramCredential(broker, 'shop'),
    ]);
    expect([removed, await withAnyBroker(context, readScramCredentials)]).toEqual([[true, false], []]);
  });

  it('creates ACLs and deletes exactly the requested ones', async () => {
    const acl = (name: string, pattern: ManagedAcl['pattern']): ManagedAcl => ({
      user: 'shop',
      operation: 'read',
      on: 'topic',
      name,
      pattern,
    });
    const [one, all] = [acl('orders', 'exactly'), acl('orders', 'prefix')];
    await withAnyBroker(context, (broker) => createAcls(broker, [one, all, one]));
    expect((await withAnyBroker(context, readAcls)).acls).toEqual(expect.arrayContaining([one, all]));
    await withAnyBroker(context, (broker) => deleteAcls(broker, [one, one]));
    expect((await withAnyBroker(context, readAcls)).acls).toEqual([all]);
  });

  it('removes a lost node from the quorum and then unregisters it', async () => {
    const { leader, voters } = await withAnyBroker(context, readQuorum);
    const lost = voters.find(({ id }) => id !== leader);
    if (lost === undefined) throw new Error('no other voter');
    const { id, directoryId } = lost;
    await cluster.nodes[id]?.jvm.kill();
    await until(async () =>
      (await withAnyBroker(context, readRegisteredBrokers)).brokers.some((broker) => broker.id === id && broker.fenced),
    );
    await withAnyBroker(context, async (broker) => {
      await removeVoter(broker, id, directoryId);
      await removeVoter(broker, id, directoryId);
      await unregisterBroker(broker, id);
      await unregisterBroker(broker, id);
      await unregisterController(broker, id);
      await unregisterController(broker, id);
    });
    expect((await withAnyBroker(context, readRegisteredBrokers)).brokers.map((broker) => broker.id)).not.toContain(id);
    expect((await withAnyBroker(context, readQuorum)).voters).toHaveLength(2);
  });
});

// Tests the Kafka 4 protocol client against three real nodes. Order matters: the tests share the cluster state.
// @module-tag mvn
// @module-tag openssl
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { kraftAdminFactory } from '../../src/kafka/kraft/admin/admin.js';
import { withNodeConnection, withBroker, withAnyBroker, type AdminContext } from '../../src/kafka/kraft/admin/connections.js';
import { readRegisteredBrokers, unregisterBroker, unregisterController } from '../../src/kafka/kraft/admin/nodes.js';
import { readQuorum, removeVoter } from '../../src/kafka/kraft/admin/quorum.js';
import { readReplicaStates } from '../../src/kafka/kraft/admin/replicas.js';
import { createAcls, readAcls, deleteAcls } from '../../src/kafka/kraft/admin/acls.js';
import { readScramCredentials, deleteScramCredential, upsertScramCredential } from '../../src/kafka/kraft/admin/scram.js';
import { createBrokerRuntime } from '../../src/kafka/live.js';
import { PROBE_TOPIC } from '../../src/model/queries/internal-topics.js';
import type { KafkaAdmin } from '../../src/model/kafka-admin.js';
import type { ManagedAcl } from '../../src/model/acls.js';
import type { PartitionId } from '../../src/model/plan/replicas.js';
import { produceRecord } from '../../src/wire/kafka-4/produce.js';
import { verifyCredentials } from '../../src/wire/kafka-4/verify-credentials.js';
import type { BrokerClient, ConnectionSecurity } from '../../src/wire/kafka-4/broker.js';
import { ADMIN_CONTRACT } from '../support/contracts/admin-contract.js';
import { topic } from '../support/fixtures/evidence.js';
import { runJava } from '../support/bed/jvm.js';
import { Kafka4Cluster, asLiveCluster } from '../support/bed/kafka-4-cluster.js';
import { KAFKA_4_SOFTWARE, softwareJars } from '../support/clients/kafka-jars.js';
import { KAFKA_4_LOG_CONTRACT, RECORD_LOG_CONTRACT } from '../support/contracts/record-log-contract.js';
import { waitUntil } from '../support/runner/wait-until.js';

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

/** Brokers apply a committed change asynchronously, so a read right after it may still show the previous state. */
const eventually = <T>(read: (broker: BrokerClient) => Promise<T>, assert: (state: T) => void): Promise<void> =>
  until(async () => {
    assert(await withAnyBroker(context, read));
    return true;
  });

async function runJavaSource(name: string, ...args: readonly (string | number)[]): Promise<void> {
  const source = fileURLToPath(new URL(`../support/java/${name}.java`, import.meta.url));
  const classPath = `${await softwareJars(KAFKA_4_SOFTWARE)}/*`;
  const { code, output } = await runJava(['-XX:TieredStopAtLevel=1', '-cp', classPath, source, ...args.map(String)]);
  expect(code, output).toBe(0);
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
  const runClient = ({ topic: name, partition }: PartitionId, ...args: readonly string[]): Promise<void> =>
    runJavaSource('LogContractClient', `127.0.0.1:${cluster.nodes[0]?.ports.broker ?? 0}`, name, partition, ...args);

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

describe('the readiness gate of a broker', () => {
  it('elects a replica whose log directory the controller learned after it had unfenced the broker', async () => {
    const name = 'late-directory';
    expect(await admin.createTopics([{ ...topic(name, 1, 1), config: {} }], await admin.metadata())).toEqual([null]);
    const state = async () => (await admin.metadata()).topics.find((one) => one.name === name)?.partitions[0];
    await until(async () => ((await state())?.leader ?? -1) >= 0);
    const id = (await state())?.leader ?? -1;
    const node = cluster.nodes[id];
    const controller = cluster.nodes[(await withAnyBroker(context, readQuorum)).leader];
    if (node === undefined || controller === undefined) throw new Error('no such node');
    const epoch = /registered broker \d+ with broker epoch (\d+)/.exec(readFileSync(node.jvm.log, 'utf8'))?.[1] ?? '';
    const bootstrap = `${node.address}:${node.ports.broker}`;
    await runJavaSource('MisplaceReplica', bootstrap, controller.address, controller.ports.controller, name, id, epoch);
    await until(async () => (await state())?.leader === -1);

    const { resolved, live } = context;
    const software = { ...resolved.cluster.software, kafka: { ...resolved.cluster.software.kafka, version: '4.4.0' } };
    const runtime = createBrokerRuntime(kraftAdminFactory(access));
    const gate = runtime.ready({ ...resolved, cluster: { ...resolved.cluster, software } }, [`n${id + 1}`]);
    await waitUntil('a leader', 60_000, async () => (await state())?.leader === id || (await gate.poll(live, 0)).detail);
  });
});

describe('the cluster', () => {
  it('creates and deletes SCRAM credentials, and authenticates clients by password or certificate', async () => {
    const credentials = { user: 'shop', password: 'p=a,s$s' };
    await withAnyBroker(context, (broker) => upsertScramCredential(broker, credentials));
    await eventually(readScramCredentials, (all) => expect(all).toEqual([{ user: 'shop', mechanism: 'SCRAM-SHA-512', iterations: 8192 }]));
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
    expect(removed).toEqual([true, false]);
    await eventually(readScramCredentials, (all) => expect(all).toEqual([]));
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
    await eventually(readAcls, ({ acls }) => expect(acls).toEqual(expect.arrayContaining([one, all])));
    await withAnyBroker(context, (broker) => deleteAcls(broker, [one, one]));
    await eventually(readAcls, ({ acls }) => expect(acls).toEqual([all]));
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
    // The quorum rejects a change of voters until the previous one, or the epoch of a new leader, is committed.
    await until(() =>
      withAnyBroker(context, async (broker) => {
        await removeVoter(broker, id, directoryId);
        await removeVoter(broker, id, directoryId);
        await unregisterBroker(broker, id);
        await unregisterBroker(broker, id);
        await unregisterController(broker, id);
        await unregisterController(broker, id);
        return true;
      }),
    );
    await eventually(readRegisteredBrokers, ({ brokers }) => expect(brokers.map((broker) => broker.id)).not.toContain(id));
    await eventually(readQuorum, (quorum) => expect(quorum.voters).toHaveLength(2));
  });
});

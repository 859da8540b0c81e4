// Compares the topics that fams-ops writes to ZooKeeper with those created by Kafka's own tool on the same brokers.
// @module-tag mvn
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { topicAlterExecutor, topicCreateExecutor } from '../../src/apply/executors/topics.js';
import type { ClusterActionContext } from '../../src/apply/executors/executor.js';
import { assignReplicas, partitionRange, type ReplicasByPartition } from '../../src/kafka/zk/admin/replica-assignment.js';
import { ensembleEndpoints } from '../../src/kafka/zk/admin/ensemble.js';
import { createAdmin } from '../../src/kafka/live/generations.js';
import type { Topic } from '../../src/model/cluster.js';
import { ANY_ZNODE_VERSION, type ZooKeeperClient } from '../../src/wire/zookeeper/client.js';
import { createZNodeRequest, setZNodeDataRequest } from '../../src/wire/zookeeper/requests.js';
import { withZooKeeper } from '../../src/wire/zookeeper/with-zookeeper.js';
import { ADMIN_CONTRACT } from '../support/contracts/admin-contract.js';
import { append } from '../support/clients/append.js';
import { topic } from '../support/fixtures/evidence.js';
import { LoopbackCluster } from '../support/bed/loopback-cluster.js';
import { loopbackLive, type LoopbackLive } from '../support/bed/loopback-live.js';
import { RECORD_LOG_CONTRACT } from '../support/contracts/record-log-contract.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { systemClock } from '../../src/util/clock.js';
import type { TopicChange } from '../../src/model/kafka-admin.js';

const controller = new AbortController();
let cluster: LoopbackCluster;
let bed: LoopbackLive;
let context: ClusterActionContext;

beforeAll(async () => {
  cluster = await LoopbackCluster.start({ brokerConfig: { 'delete.topic.enable': 'true' } });
  bed = await loopbackLive(cluster, [], controller.signal);
  context = {
    resolved: bed.resolved,
    live: bed.live,
    admin: createAdmin(bed.resolved, bed.live),
    signal: controller.signal,
    sink: () => undefined,
    clock: systemClock,
  };
});
afterAll(async () => {
  bed.close();
  await cluster.stop();
});

const ACTION_BASE = { id: 'x', host: 'n1', component: 'kafka', summary: '', risks: [] } as const;
const createAll = (topics: readonly Topic[]) =>
  topicCreateExecutor.run(
    topics.map((spec) => ({ ...ACTION_BASE, kind: 'topic-create', topic: spec })),
    context,
  );
const alter = (spec: Topic, change: TopicChange) =>
  topicAlterExecutor.run([{ ...ACTION_BASE, kind: 'topic-alter', topic: spec, change }], context);

const inZooKeeper = <T>(use: (client: ZooKeeperClient) => Promise<T>): Promise<T> =>
  withZooKeeper(ensembleEndpoints(bed.resolved, bed.live, 5000), { deadlineMs: 5000 }, use);

/** Reads the contents of a topic's znodes. */
const znodesOf = (name: string) =>
  inZooKeeper(async (client) => {
    const text = async (path: string): Promise<string> => (await client.getData(cluster.chroot + path))?.value.toString() ?? '"missing"';
    const names = (await client.getChildren(`${cluster.chroot}/config/changes`)) ?? [];
    const changes = await Promise.all(names.map((change) => text(`/config/changes/${change}`)));
    const [config, assignment] = [await text(`/config/topics/${name}`), await text(`/brokers/topics/${name}`)];
    return { config, assignment, changes: changes.filter((change) => change.includes(name)) };
  });

it("writes the same znodes as Kafka's tool", async () => {
  const config = { 'retention.ms': '3600000', 'segment.ms': '60000' };
  await cluster.createTopic('by-tool', 7, 2, config);
  expect(await createAll([topic('by-us', 7, 2, config)])).toEqual([{ result: 'changed' }]);
  const created = { tool: await znodesOf('by-tool'), us: await znodesOf('by-us') };

  const alteration = ['--alter', '--zookeeper', cluster.connectString, '--topic', 'by-tool', '--partitions', '9'];
  await cluster.tool('kafka.admin.TopicCommand', [...alteration, '--config', 'retention.ms=7200000', '--delete-config', 'segment.ms']);
  const change = { partitions: 9, set: { 'retention.ms': '7200000' }, unset: ['segment.ms'] };
  expect(await alter(topic('by-us', 9, 2), change)).toEqual([{ result: 'changed' }]);
  const altered = { tool: await znodesOf('by-tool'), us: await znodesOf('by-us') };

  // The tool assigns replicas at random, so check that both assignments follow the same rule.
  const spreads = [0, 1, 2].flatMap((start) => [0, 1].map((shift) => ({ brokers: [0, 1, 2], replicationFactor: 2, start, shift })));
  const possible = spreads.map((spread) => assignReplicas(partitionRange(0, 7), spread));
  for (const { tool, us } of [created, altered]) {
    expect(JSON.parse(us.config)).toEqual(JSON.parse(tool.config));
    const [byTool, byUs] = [tool, us].map(
      ({ assignment }) => JSON.parse(assignment) as { version: number; partitions: ReplicasByPartition },
    );
    expect(possible).toContainEqual(first(7, byTool?.partitions));
    expect(possible).toContainEqual(first(7, byUs?.partitions));
    expect(Object.keys(byUs?.partitions ?? {})).toEqual(Object.keys(byTool?.partitions ?? {}));
    expect(byUs?.version).toBe(byTool?.version);
    // Compare byte by byte, ignoring the replica ids and the key order (the tool uses a hash map).
    const shape = (text: string): string =>
      text
        .replace(/\[\d,\d\]/g, '[]')
        .match(/./g)
        ?.sort()
        .join('') ?? '';
    expect(shape(us.config)).toBe(shape(tool.config));
    expect(shape(us.assignment)).toBe(shape(tool.assignment));
  }
  expect([altered.tool.changes, altered.us.changes]).toEqual([['"by-tool"'], ['"by-us"']]);
});

const first = (count: number, partitions: ReplicasByPartition = {}): ReplicasByPartition =>
  Object.fromEntries(Object.entries(partitions).filter(([partition]) => Number(partition) < count));

it('creates many topics at once, even if a killed tool left a config znode behind', async () => {
  const left = `${cluster.chroot}/config/topics/half-made`;
  await inZooKeeper((client) => client.create(left, Buffer.from('{"version":1,"config":{"retention.ms":"1"}}'), 'persistent'));
  const names = ['half-made', ...Array.from({ length: 19 }, (_, i) => `many-${i}`)];
  const results = await createAll(names.map((name) => topic(name, 1, 1)));
  expect(results).toEqual(names.map(() => ({ result: 'changed' })));
  expect((await znodesOf('half-made')).config).toBe('{"version":1,"config":{}}');
  const leaders = await Promise.all(
    names.map(async (name) => (JSON.parse((await znodesOf(name)).assignment) as { partitions: ReplicasByPartition }).partitions[0]),
  );
  for (const id of [0, 1, 2]) expect(leaders.filter((replicas) => replicas?.[0] === id).length).toBeGreaterThanOrEqual(6);
});

it('applies all znode changes of a transaction or none', async () => {
  await inZooKeeper(async (client) => {
    await client.create('/fams-ops', Buffer.from('one'), 'persistent');
    const change = setZNodeDataRequest('/fams-ops', Buffer.from('two'), 0);
    const refused = client.commit([change, createZNodeRequest('/fams-ops', Buffer.alloc(0), 'persistent'), change]);
    await expect(refused).rejects.toMatchObject({ reason: 'NodeExists', message: expect.stringContaining('create /fams-ops') as string });
    expect((await client.getData('/fams-ops'))?.value.toString()).toBe('one');
    await client.commit([change, createZNodeRequest('/fams-ops/made_', Buffer.alloc(0), 'sequential')]);
    expect((await client.getData('/fams-ops'))?.value.toString()).toBe('two');
    const [made = '', ...others] = (await client.getChildren('/fams-ops')) ?? [];
    expect([made, others]).toEqual([expect.stringMatching(/^made_\d{10}$/), []]);
    for (const path of [`/fams-ops/${made}`, '/fams-ops']) await client.delete(path, ANY_ZNODE_VERSION);
  });
});

/** Produces one record to each partition. */
async function write(name: string): Promise<void> {
  const { topics } = await context.admin.metadata();
  const partitions = topics.find((state) => state.name === name)?.partitions ?? [];
  for (const { partition } of partitions) await append(cluster, { topic: name, partition }, [{ value: 'v' }]);
}

const until = (condition: () => Promise<boolean>): Promise<void> =>
  waitUntil('the condition', 60_000, async () => (await condition()) || 'not yet');

describe('the admin client', () => {
  it.each(ADMIN_CONTRACT)('$name', async ({ ask }) => {
    await ask({ admin: context.admin, broker: { host: 'n1', port: cluster.node(0).ports.broker }, write, until });
  });
});

describe('the record log', () => {
  it.each(RECORD_LOG_CONTRACT)('$name', ({ ask }) => ask({ admin: context.admin, isLegacy: true, until }));
});

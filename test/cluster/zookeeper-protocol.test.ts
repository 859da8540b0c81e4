// Tests the ZooKeeper and Kafka 0.8 protocol clients against real servers, healthy and failing. Order matters: the tests share the cluster
// state.
// @module-tag mvn
import { afterAll, beforeAll, expect, test } from 'vitest';
import { PROBE_TOPIC } from '../../src/model/queries/internal-topics.js';
import type { BrokerMetadata, TopicProbeResult } from '../../src/model/observed.js';
import type { ServerEndpoint } from '../../src/wire/dial.js';
import { fetchZooKeeperStatus } from '../../src/wire/zookeeper/four-letter.js';
import { KAFKA_ERROR } from '../../src/wire/kafka-0.8/error-names.js';
import { produceMessages, fetchBrokerMetadata, fetchMessages } from '../../src/wire/kafka-0.8/queries.js';
import { readClusterMetadata } from '../../src/kafka/zk/admin/metadata.js';
import { zkProbeSender } from '../../src/kafka/zk/admin/probe.js';
import { probePartitions } from '../../src/kafka/live/probe.js';
import { ANY_ZNODE_VERSION, type ZooKeeperClient } from '../../src/wire/zookeeper/client.js';
import { withZooKeeper } from '../../src/wire/zookeeper/with-zookeeper.js';
import { append } from '../support/clients/append.js';
import { dialTcp } from '../support/fakes/fake-server.js';
import { LoopbackCluster, type LoopbackNode } from '../support/bed/loopback-cluster.js';
import { loopbackLive, type LoopbackLive } from '../support/bed/loopback-live.js';
import { waitUntil } from '../support/runner/wait-until.js';

const TOPIC = 'user-behavior-topic';
const PARTITIONS = [0, 1, 2];
const LIMITS = { host: 'cluster', deadlineMs: 30_000 };

let cluster: LoopbackCluster;
let bed: LoopbackLive;
let servers: readonly ServerEndpoint[];
beforeAll(async () => {
  cluster = await LoopbackCluster.start({ brokerConfig: { 'unclean.leader.election.enable': 'false' } });
  bed = await loopbackLive(cluster, [], new AbortController().signal);
  servers = cluster.nodes.map((node) => ({ host: node.address, dial: () => dialTcp(node.address, node.ports.client) }));
});
afterAll(async () => {
  bed.close();
  await cluster.stop();
});

const session = <T>(use: (client: ZooKeeperClient) => Promise<T>): Promise<T> => withZooKeeper(servers, { deadlineMs: 30_000 }, use);
const serverStatusOf = (node: LoopbackNode, deadlineMs = 30_000): ReturnType<typeof fetchZooKeeperStatus> =>
  fetchZooKeeperStatus(() => dialTcp(node.address, node.ports.client), { host: node.address, deadlineMs });
const metadataOf = (node: LoopbackNode): Promise<BrokerMetadata> =>
  fetchBrokerMetadata(() => dialTcp(node.address, node.ports.broker), { host: node.address, deadlineMs: 30_000 });

/** Probes the partitions, using the leaders reported by the running brokers. */
async function probe(): Promise<NonNullable<TopicProbeResult['partitions']> | null> {
  const running = cluster.nodes.filter(({ broker }) => broker.running);
  const reachable = bed.resolved.cluster.hosts.flatMap(({ name, address }) =>
    running.some((node) => node.address === address) ? [name] : [],
  );
  const response = await metadataOf(running[0] ?? cluster.node(0));
  return (await probePartitions(bed.resolved, { metadata: response, reachable }, zkProbeSender(bed.resolved, bed.live, LIMITS.deadlineMs)))
    .partitions;
}

const topicIn = (metadata: BrokerMetadata, topic = TOPIC): BrokerMetadata['topics'][number] | undefined =>
  metadata.topics.find(({ name }) => name === topic);

/** Waits until each broker's own metadata shows an ISR of the given size. */
async function waitForIsr(size: number, nodes = cluster.nodes): Promise<void> {
  await waitUntil(`ISR of ${size} in every broker's own metadata`, 120_000, async () => {
    const reported = (await Promise.all(nodes.map(metadataOf))).map((metadata) => topicIn(metadata));
    const full = reported.every(
      (topic) => topic?.partitions.length === 3 && topic.partitions.every(({ isr, leader }) => isr.length === size && leader >= 0),
    );
    return full || JSON.stringify(reported);
  });
}

test('the ensemble has one leader, and each server reports its id', async () => {
  const statuses = await Promise.all(cluster.nodes.map((node) => serverStatusOf(node)));
  expect(statuses.map(({ mode }) => mode).sort()).toEqual(['follower', 'follower', 'leader']);
  expect(statuses.map(({ ruok, sentence, conf }) => [ruok, sentence, conf['serverId']])).toEqual([
    [true, null, '1'],
    [true, null, '2'],
    [true, null, '3'],
  ]);
  expect(statuses.find(({ mode }) => mode === 'leader')?.mntr).toMatchObject({ zk_synced_followers: '2' });
});

test('a fresh cluster has brokers and no topics; an unused chroot is empty', async () => {
  const { brokers, topics, deleting, controller, controllerEpoch } = await session((client) => readClusterMetadata(client, '/kafka'));
  expect(brokers).toEqual(cluster.nodes.map(({ id, address, ports }) => ({ id, host: address, port: ports.broker })));
  expect([topics, deleting, controllerEpoch]).toEqual([[], [], 1]);
  expect(controller).toBeOneOf([0, 1, 2]);
  await expect(session((client) => readClusterMetadata(client, '/nobody'))).resolves.toEqual({
    brokers: [],
    topics: [],
    deleting: [],
    reassigning: [],
    electing: [],
    controller: null,
    controllerEpoch: null,
    times: { controller: null, brokers: new Map(), topics: new Map() },
  });
});

test('znodes are created, read, updated by version and deleted; an ephemeral znode disappears with its session', async () => {
  await session(async (client) => {
    await client.create('/fams-ops', Buffer.from('one'), 'persistent');
    await client.create('/fams-ops/here', Buffer.from('{}'), 'ephemeral');
    await expect(client.getChildren('/fams-ops')).resolves.toEqual(['here']);
    await expect(client.exists('/fams-ops/here')).resolves.toMatchObject({ ephemeralOwner: client.sessionId });
    await client.setData('/fams-ops', Buffer.from('two'), 0);
    await expect(client.setData('/fams-ops', Buffer.from('three'), 0)).rejects.toMatchObject({ reason: 'BadVersion' });
    await expect(client.create('/fams-ops', Buffer.alloc(0), 'persistent')).rejects.toMatchObject({ reason: 'NodeExists' });
    await expect(client.delete('/fams-ops', 1)).rejects.toMatchObject({ reason: 'NotEmpty' });
  });
  await session(async (client) => {
    await expect(client.getChildren('/fams-ops')).resolves.toEqual([]);
    expect((await client.getData('/fams-ops'))?.value.toString()).toBe('two');
    await client.delete('/fams-ops', ANY_ZNODE_VERSION);
    await expect(client.exists('/fams-ops')).resolves.toBeNull();
  });
});

test('the metadata of 500 topics with 10 partitions each is read in seconds', async () => {
  const root = '/many';
  const names = Array.from({ length: 500 }, (_, i) => `topic-${i}`);
  const partitions = Object.fromEntries(Array.from({ length: 10 }, (_, i) => [i, [0, 1]]));
  const state = Buffer.from('{"controller_epoch":1,"leader":1,"version":1,"leader_epoch":0,"isr":[0,1]}');
  await session(async (client) => {
    const create = (path: string, value = Buffer.alloc(0)): Promise<void> => client.create(root + path, value, 'persistent');
    const writing = [create(''), create('/brokers'), create('/brokers/topics')];
    for (const name of names) {
      const topic = `/brokers/topics/${name}`;
      writing.push(create(topic, Buffer.from(JSON.stringify({ version: 1, partitions }))), create(`${topic}/partitions`));
      for (let i = 0; i < 10; i++) writing.push(create(`${topic}/partitions/${i}`), create(`${topic}/partitions/${i}/state`, state));
    }
    await Promise.all(writing);
    const { topics } = await readClusterMetadata(client, root);
    expect(topics).toHaveLength(500);
    expect(
      topics.every(({ partitions: all }) => all.length === 10 && all.every(({ leader, isr }) => leader === 1 && isr.length === 2)),
    ).toBe(true);
  });
});

test('ZooKeeper and all brokers report the same topic metadata', async () => {
  // Kafka 0.8.2.1 ignores min.insync.replicas in server.properties; only the topic config applies.
  await cluster.createTopic(TOPIC, 3, 3, { 'retention.ms': '3600000', 'min.insync.replicas': '2' });
  await waitForIsr(3);
  const { topics } = await session((client) => readClusterMetadata(client, '/kafka'));
  expect(topics).toMatchObject([{ name: TOPIC, config: { 'retention.ms': '3600000', 'min.insync.replicas': '2' } }]);
  for (const node of cluster.nodes) {
    const reported = topicIn(await metadataOf(node))?.partitions.map(({ partition, leader, replicas }) => ({
      partition,
      leader,
      replicas,
    }));
    expect(reported?.sort((a, b) => a.partition - b.partition)).toEqual(
      topics[0]?.partitions.map(({ partition, leader, replicas }) => ({ partition, leader, replicas })),
    );
  }
});

test('the probe produces and fetches one record per partition, and creates no topic or group', async () => {
  await expect(probe()).resolves.toBeNull();
  // With one replica per partition, losing a broker takes its partition offline.
  await cluster.createTopic(PROBE_TOPIC, 3, 1);
  await waitUntil('a leader for each partition', 60_000, async () => {
    const trips = (await probe()) ?? [];
    return (trips.length === PARTITIONS.length && trips.every(({ ok }) => ok)) || JSON.stringify(trips);
  });
  const trips = (await probe()) ?? [];
  expect(trips.map(({ partition }) => partition).toSorted()).toEqual(PARTITIONS);
  for (const trip of trips) expect(trip.ok && trip.ms >= trip.ackMs && trip.ackMs > 0).toBe(true);
  const { topics } = await session((client) => readClusterMetadata(client, '/kafka'));
  expect(topics.map(({ name }) => name).toSorted()).toEqual([PROBE_TOPIC, TOPIC]);
  await expect(session((client) => client.getChildren('/kafka/consumers'))).resolves.toEqual([]);
});

test('kill -9 of a leader during writes causes error 9 and loses no acknowledged records', async () => {
  const victim = await leaderOf(0);
  const survivors = cluster.nodes.filter((node) => node !== victim);
  const acknowledged: string[] = [];
  let killed: Promise<void> | undefined;
  for (let i = 0; i < 200; i++) {
    if (i === 60) killed = victim.broker.kill();
    for (const partition of PARTITIONS) {
      const values = [0, 1, 2].map((n) => `${i}.${partition}.${n}`);
      await append(
        cluster,
        { topic: TOPIC, partition },
        values.map((value) => ({ value })),
      );
      acknowledged.push(...values);
    }
  }
  await killed;

  const reported = topicIn(await metadataOf(survivors[0] ?? victim));
  expect(reported?.partitions.map(({ error }) => error)).toEqual(PARTITIONS.map(() => KAFKA_ERROR.replicaNotAvailable));
  const { brokers } = await session((zookeeper) => readClusterMetadata(zookeeper, '/kafka'));
  expect(brokers.map(({ id }) => id)).toEqual(survivors.map(({ id }) => id));

  const read = new Set(await messagesIn(survivors));
  expect(acknowledged.filter((value) => !read.has(value))).toEqual([]);
});

test('a partition without a leader does not fail the probe of the others', async () => {
  const lost = await waitForLeaderless();
  const trips = (await probe()) ?? [];
  expect(trips.filter(({ ok }) => ok)).toHaveLength(2);
  expect(trips.filter(({ ok }) => !ok)).toEqual([{ partition: lost, leader: -1, ok: false, reason: 'the partition has no leader' }]);
});

test('with one of three brokers left, a write fails with the name of the Kafka error', async () => {
  const [second] = cluster.nodes.filter(({ broker }) => broker.running);
  await second?.broker.kill();
  const left = cluster.nodes.filter(({ broker }) => broker.running);
  await waitForIsr(1, left);
  const { address, ports } = left[0] ?? cluster.node(0);
  const message = { key: null, value: Buffer.from('one') };
  const send = (): Promise<number> =>
    produceMessages(() => dialTcp(address, ports.broker), { topic: TOPIC, partition: 0 }, [message], LIMITS);
  // Metadata omits a dead broker before the leader has shrunk its ISR. A write in between is appended, and fails when the ISR shrinks.
  await expect(send()).rejects.toThrow(/notEnoughReplicas \(19\)|notEnoughReplicasAfterAppend \(20\)/);
  await expect(send()).rejects.toThrow(`${TOPIC}/0 could not be written: notEnoughReplicas (19)`);
});

test('a frozen ZooKeeper server times out and is skipped', async () => {
  const [first] = cluster.nodes;
  first?.zookeeper.signal('SIGSTOP');
  try {
    await expect(serverStatusOf(cluster.node(0), 500)).rejects.toMatchObject({
      code: 'WIRE_FAILED',
      message: expect.stringMatching(/^Timed out after 500 ms waiting for response to \w{4};/) as string,
    });
    const id = await withZooKeeper(servers, { deadlineMs: 3000 }, (client) => Promise.resolve(client.host));
    expect(id).not.toBe(first?.address);
  } finally {
    first?.zookeeper.signal('SIGCONT');
  }
});

test('without a quorum, a server reports that it is not serving requests, and no session can be opened', async () => {
  await Promise.all([cluster.node(0).zookeeper.kill(), cluster.node(1).zookeeper.kill()]);
  await waitUntil(
    'the last server to stop serving requests',
    60_000,
    async () => (await serverStatusOf(cluster.node(2))).mode === null || 'still serving requests',
  );
  await expect(serverStatusOf(cluster.node(2))).resolves.toMatchObject({
    ruok: true,
    mode: null,
    mntr: {},
    sentence: 'This ZooKeeper instance is not currently serving requests',
  });
  await expect(withZooKeeper(servers, { deadlineMs: 5000 }, () => Promise.resolve())).rejects.toMatchObject({
    code: 'WIRE_FAILED',
    causes: [{}, {}, {}],
  });
});

async function leaderOf(partition: number): Promise<LoopbackNode> {
  const reported = topicIn(await metadataOf(cluster.node(0)))?.partitions.find((one) => one.partition === partition);
  return cluster.node(reported?.leader ?? -1);
}

/** Returns the partition that has lost its only replica. */
async function waitForLeaderless(): Promise<number> {
  const [survivor] = cluster.nodes.filter(({ broker }) => broker.running);
  let lost: number | undefined;
  await waitUntil('a partition without a leader', 60_000, async () => {
    const reported = topicIn(await metadataOf(survivor ?? cluster.node(0)), PROBE_TOPIC);
    lost = reported?.partitions.find(({ leader }) => leader === -1)?.partition;
    return lost !== undefined || JSON.stringify(reported);
  });
  return lost ?? -1;
}

/** Fetches all records of the topic from the partition leaders. */
async function messagesIn(nodes: readonly LoopbackNode[]): Promise<readonly string[]> {
  const reported = topicIn(await metadataOf(nodes[0] ?? cluster.node(0)))?.partitions ?? [];
  expect(reported).toHaveLength(PARTITIONS.length);
  const read = reported.map(async ({ partition, leader }) => {
    const { address, ports } = cluster.node(leader);
    const values: string[] = [];
    for (let offset = 0; ;) {
      const place = { topic: TOPIC, partition, offset, maxBytes: 1 << 20 };
      const messages = await fetchMessages(() => dialTcp(address, ports.broker), place, { ...LIMITS, host: address });
      const last = messages.at(-1);
      if (last === undefined) return values;
      values.push(...messages.map(({ value }) => value?.toString() ?? ''));
      offset = last.offset + 1;
    }
  });
  return (await Promise.all(read)).flat();
}

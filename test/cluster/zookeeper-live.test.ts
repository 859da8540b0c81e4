// Tests the component runtimes, checks, topic executors and console round trip against real ZooKeeper 3.4.6 and Kafka 0.8.2.1.
// @module-tag mvn
import { setMaxListeners } from 'node:events';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { topicAlterExecutor, topicCreateExecutor } from '../../src/apply/executors/topics.js';
import type { ClusterActionContext } from '../../src/apply/executors/executor.js';
import { readAssignedAddresses, writeAssignedAddress } from '../../src/features/applications/live/assignments.js';
import { isCheckForKafkaVersion } from '../../src/kafka/generations.js';
import { consoleRoundTrip, createAdmin } from '../../src/kafka/live/generations.js';
import { readGroupsWithOffsets } from '../../src/kafka/live/consumer-groups.js';
import { componentRuntimes } from '../../src/registry/live.js';
import { zookeeperRuntime } from '../../src/kafka/zk/zookeeper/live.js';
import type { ActionOfKind, RiskName } from '../../src/model/plan/action.js';
import type { Check, CheckReport } from '../../src/model/check.js';
import type { Topic } from '../../src/model/cluster.js';
import type { ReadinessGate } from '../../src/model/live.js';
import { openTcp } from '../../src/hosts/tcp.js';
import type { ZooKeeperClient } from '../../src/wire/zookeeper/client.js';
import { withZooKeeper } from '../../src/wire/zookeeper/with-zookeeper.js';
import { gatherCheckEvidence } from '../../src/verify/gather.js';
import { evaluateChecks } from '../../src/verify/judge.js';
import { healthy, topic } from '../support/fixtures/evidence.js';
import { LoopbackCluster } from '../support/bed/loopback-cluster.js';
import { loopbackLive, withBrokers, type LoopbackLive } from '../support/bed/loopback-live.js';
import { readsOf } from '../support/fixtures/reads.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { systemClock } from '../../src/util/clock.js';
import type { TopicChange } from '../../src/model/kafka-admin.js';

const PROBE = topic('fams-ops-probe', 3, 3, { 'retention.ms': '3600000', 'min.insync.replicas': '2' });
const EVENTS = topic('events', 2, 3);
const controller = new AbortController();
setMaxListeners(0, controller.signal);
const HOSTS = ['n1', 'n2', 'n3'];

let cluster: LoopbackCluster;
let bed: LoopbackLive;
let context: ClusterActionContext;

beforeAll(async () => {
  const cleaner = { 'log.cleaner.enable': 'true', 'log.cleaner.dedupe.buffer.size': '2000000' };
  cluster = await LoopbackCluster.start({ brokerConfig: { 'min.insync.replicas': '2', ...cleaner } });
  bed = await loopbackLive(cluster, [PROBE, EVENTS], controller.signal);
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

async function waitForGate(gate: ReadinessGate): Promise<string> {
  let last = '';
  await waitUntil(gate.waitsFor, gate.deadlineMs, async () => {
    const { done, detail } = await gate.poll(bed.live, 0);
    last = detail;
    return done || detail;
  });
  return last;
}

const ACTION_BASE = { id: 'x', component: 'kafka', summary: '', risks: [] } as const;
const creation = (spec: Topic): ActionOfKind<'topic-create'> => ({ ...ACTION_BASE, host: 'n2', kind: 'topic-create', topic: spec });
const create = (spec: Topic) => topicCreateExecutor.run([creation(spec)], context);

const alter = (spec: Topic, change: Partial<TopicChange>) =>
  topicAlterExecutor.run(
    [{ ...ACTION_BASE, host: 'n3', kind: 'topic-alter', topic: spec, change: { partitions: null, set: {}, unset: [], ...change } }],
    context,
  );

const inZooKeeper = <T>(use: (client: ZooKeeperClient) => Promise<T>): Promise<T> => {
  const { address, ports } = cluster.node(0);
  return withZooKeeper([{ host: 'n1', dial: () => openTcp(address, ports.client, { deadlineMs: 5000 }) }], { deadlineMs: 5000 }, use);
};

async function reports(checks: readonly Check[]): Promise<readonly CheckReport[]> {
  const answers = withBrokers(healthy(bed.resolved), cluster);
  const gathered = await gatherCheckEvidence(checks, readsOf(answers, bed.resolved, bed.live));
  return evaluateChecks(checks, gathered, bed.resolved);
}

const problems = (all: readonly CheckReport[]): readonly string[] =>
  all.filter(({ status }) => status !== 'ok').map(({ status, id, target, message }) => `${status} ${id} ${target} ${message}`);

const brokerStopRisks = async (node: number): Promise<readonly RiskName[]> => {
  const instance = bed.resolved.instances.find((one) => one.component === 'kafka' && one.id === node);
  if (instance === undefined) throw new Error(`no broker ${node}`);
  return (await componentRuntimes.kafka.stopRisks(instance, bed.resolved, bed.live)).risks.map(({ name }) => name);
};

const zookeeperStopRisks = async (node: number): Promise<readonly RiskName[]> => {
  const instance = bed.resolved.instances.find((one) => one.component === 'zookeeper' && one.host.name === `n${node + 1}`);
  if (instance === undefined) throw new Error(`no ZooKeeper server ${node}`);
  return (await zookeeperRuntime.stopRisks(instance, bed.resolved, bed.live)).risks.map(({ name }) => name);
};

const brokerChecks = componentRuntimes.kafka.checks.filter(({ id }) => isCheckForKafkaVersion(id, '0.8.2.1'));
const fast = [...zookeeperRuntime.checks, ...brokerChecks].filter(({ slow }) => !slow);

describe('a cluster that has just started', () => {
  it('passes both readiness gates', async () => {
    expect(await waitForGate(zookeeperRuntime.ready(bed.resolved, HOSTS))).toMatch(/leader/);
    expect(await waitForGate(componentRuntimes.kafka.ready(bed.resolved, HOSTS))).toContain('brokers 0, 1, 2 registered and responding');
  });

  it('takes the first assignments of two hosts at once', async () => {
    await Promise.all(HOSTS.map((host) => writeAssignedAddress(`on-${host}`, host, bed.resolved, bed.live)));
    expect([...(await readAssignedAddresses(bed.resolved, bed.live)).values()].toSorted()).toEqual(HOSTS);
  });

  it('has a ZooKeeper leader and a controller', async () => {
    expect(HOSTS).toContain(await zookeeperRuntime.lastToStop(bed.resolved, bed.live));
    expect(HOSTS).toContain(await componentRuntimes.kafka.lastToStop(bed.resolved, bed.live));
  });

  it('is reported to lack the declared topics', async () => {
    const found = problems(await reports(fast));
    expect(found.map((one) => one.split(' ').slice(0, 3).join(' '))).toEqual([
      'unknown kafka.round-trip fams-ops-probe',
      'crit kafka.topics fams-ops-probe',
      'crit kafka.topics events',
    ]);
  });
});

describe('topics', () => {
  it('are created with their configs, idempotently', async () => {
    expect(await create(PROBE)).toEqual([{ result: 'changed' }]);
    expect(await create(EVENTS)).toEqual([{ result: 'changed' }]);
    expect(await create(PROBE)).toEqual([{ result: 'ok' }]);
    expect(problems(await reports(fast))).toEqual([]);
  });

  it('that already exist with different configs are refused, listing the differences', async () => {
    const [done] = await create({ ...PROBE, partitions: 5, config: {} });
    expect(done).toMatchObject({ result: 'failed', error: { code: 'TOPIC_FAILED' } });
    expect(done).toMatchObject({
      error: { message: expect.stringContaining('3 partitions, expected 5; min.insync.replicas is 2, expected unset') as string },
    });
  });

  it('that cannot be created fail without blocking the others', async () => {
    const [wide, fine] = await topicCreateExecutor.run([creation(topic('too-wide', 1, 4)), creation(topic('fine', 1))], context);
    expect(wide).toMatchObject({
      error: {
        code: 'TOPIC_FAILED',
        message: expect.stringContaining('replication factor 4 exceeds the number of registered brokers (3)') as string,
      },
    });
    expect(fine).toEqual({ result: 'changed' });
  });

  it('are altered idempotently', async () => {
    const change = { partitions: 4, set: { 'retention.ms': '7200000', 'min.insync.replicas': '2' } };
    expect(await alter(EVENTS, change)).toEqual([{ result: 'changed' }]);
    expect(await alter(EVENTS, change)).toEqual([{ result: 'ok' }]);
    expect(await alter(EVENTS, { unset: ['retention.ms'] })).toEqual([{ result: 'changed' }]);
    expect(problems(await reports(fast)).map((one) => one.split(' ').slice(0, 3).join(' '))).toEqual(['crit kafka.topics events']);
    const [fewer] = await alter(EVENTS, { partitions: 2 });
    expect(fewer).toMatchObject({
      error: { code: 'TOPIC_FAILED', message: expect.stringContaining('Kafka cannot reduce them to 2') as string },
    });
  });
});

describe('the console round trip', () => {
  it('produces on one host and consumes on another', async () => {
    const trip = await consoleRoundTrip(bed.resolved, bed.live, HOSTS, null);
    expect(trip).toMatchObject({ outcome: 'seen', from: 'n1', to: 'n2', topic: 'fams-ops-probe', toolOutput: '' });
  });

  it('reports the tool output if the record cannot be produced', async () => {
    const trip = await consoleRoundTrip(bed.resolved, bed.live, HOSTS, 'no-such-topic');
    expect(trip.outcome).toBe('lost');
    expect(trip.toolOutput).toMatch(/^console producer on n1: /);
  });

  it('uses one host if only one is reachable', async () => {
    expect(await consoleRoundTrip(bed.resolved, bed.live, ['n3'], null)).toMatchObject({ outcome: 'seen', from: 'n3', to: 'n3' });
  });
});

describe('verify', () => {
  it('writes one record to each partition of the probe topic and nothing to other topics', async () => {
    const ends = async (): Promise<readonly number[]> => {
      const { groups } = await readGroupsWithOffsets(context.admin, await context.admin.metadata(), 'registered');
      return groups.flatMap(({ name, partitions }) => (name === 'readers' ? partitions.map(({ latest }) => latest ?? -1) : []));
    };
    await inZooKeeper(async (client) => {
      const make = (path: string, value = ''): Promise<void> =>
        client.create(`${cluster.chroot}/consumers/readers${path}`, Buffer.from(value), 'persistent');
      for (const path of ['', '/ids', '/offsets', '/offsets/events', '/offsets/fams-ops-probe', '/offsets/gone']) await make(path);
      for (const partition of [0, 1, 2]) await make(`/offsets/fams-ops-probe/${partition}`, '0');
      for (const place of ['events/0', 'gone/0']) await make(`/offsets/${place}`, '0');
      await make('/offsets/events/odd', '0');
      await make('/offsets/events/1', 'no number');
    });
    const before = await ends();
    expect(before).toHaveLength(4);
    expect(problems(await reports(fast.filter(({ id }) => id !== 'kafka.topics' && id !== 'kafka.lag')))).toEqual([]);
    expect(await ends()).toEqual(before.map((end, i) => (i === 0 ? end : end + 1)));
    const names = await inZooKeeper((client) => client.getChildren('/'));
    expect(names?.filter((name) => name.startsWith('fams-ops-verify'))).toEqual([]);
    const lag = await reports(fast.filter(({ id }) => id === 'kafka.lag'));
    expect(lag.map(({ status, target }) => `${status} ${target}`)).toEqual(['ok readers/events', 'warn readers/fams-ops-probe']);
    expect(lag[1]?.message).toContain('no active consumer for 3 partitions (0, 1, 2)');
    await inZooKeeper(async (client) => {
      const root = `${cluster.chroot}/consumers/readers`;
      for (const topic of (await client.getChildren(`${root}/offsets`)) ?? []) {
        for (const name of (await client.getChildren(`${root}/offsets/${topic}`)) ?? [])
          await client.delete(`${root}/offsets/${topic}/${name}`, -1);
        await client.delete(`${root}/offsets/${topic}`, -1);
      }
      for (const path of ['/offsets', '/ids', '']) await client.delete(`${root}${path}`, -1);
    });
  });
});

describe('stopping and losing nodes', () => {
  it('has no risks while all nodes are healthy', async () => {
    expect(await brokerStopRisks(0)).toEqual([]);
    expect(await zookeeperStopRisks(0)).toEqual([]);
  });

  it('reports a frozen broker that is registered but not responding', async () => {
    cluster.node(1).broker.signal('SIGSTOP');
    const found = problems(await reports(fast));
    expect(found.some((one) => /^(crit|warn) kafka.metadata n2\/kafka/.test(one))).toBe(true);
    cluster.node(1).broker.signal('SIGCONT');
    await waitForGate(componentRuntimes.kafka.ready(bed.resolved, HOSTS));
  });

  it('reports a dead broker as a warning, and as a risk of stopping the others', async () => {
    await cluster.node(2).broker.kill();
    await waitUntil('the dead broker to be unregistered', 60_000, async () => {
      const found = problems(await reports(fast));
      // `events` was altered above and no longer matches its declaration. Other critical findings clear after the leader elections.
      const worst = found.filter((one) => one.startsWith('crit') && !one.startsWith('crit kafka.topics events'));
      return (found.some((one) => one.startsWith('warn kafka.registered n3/kafka')) && worst.length === 0) || found.join('\n');
    });
    expect(await brokerStopRisks(0)).toContain('min-isr');
    expect(await brokerStopRisks(2)).toEqual([]);
    const { done, detail } = await componentRuntimes.kafka.ready(bed.resolved, HOSTS).poll(bed.live, 0);
    expect({ done, detail }).toEqual({ done: false, detail: 'not registered yet: 2' });
    await waitForGate(componentRuntimes.kafka.ready(bed.resolved, ['n1', 'n2']));
    expect(await consoleRoundTrip(bed.resolved, bed.live, HOSTS, null)).toMatchObject({ outcome: 'seen' });
  });

  it('has no risks once the broker is back in every ISR', async () => {
    cluster.node(2).broker.start();
    expect(await waitForGate(componentRuntimes.kafka.ready(bed.resolved, HOSTS))).toContain('all replicas in sync');
    expect(await brokerStopRisks(0)).toEqual([]);
  });

  it('reports one lost ZooKeeper server as a warning and two as critical, and the Kafka checks become unknown', async () => {
    await cluster.node(2).zookeeper.kill();
    await waitUntil('the remaining servers to form a quorum', 60_000, async () => {
      const { done, detail } = await zookeeperRuntime.ready(bed.resolved, ['n1', 'n2']).poll(bed.live, 0);
      return done || detail;
    });
    expect(
      (await reports(zookeeperRuntime.checks)).find(({ id, target }) => id === 'zookeeper.quorum' && target === 'cluster')?.status,
    ).toBe('warn');
    expect(await zookeeperStopRisks(0)).toEqual(['quorum']);
    await cluster.node(1).zookeeper.kill();
    await waitUntil('the last server to lose its quorum', 60_000, async () => {
      const found = await reports(fast);
      const quorum = found.find(({ id, target }) => id === 'zookeeper.quorum' && target === 'cluster');
      return quorum?.status === 'crit' || (quorum?.message ?? 'nothing');
    });
    // The round trip is excluded, because clients that already know the brokers keep working for a while.
    const metadataChecks = brokerChecks.filter(({ slow, id }) => !slow && id !== 'kafka.round-trip');
    const kafka = (await reports(metadataChecks)).filter(({ target }) => target === 'cluster');
    // The version comes from the class paths of the brokers, not from the metadata.
    expect(kafka.filter(({ status }) => status !== 'unknown').map(({ id }) => id)).toEqual(['kafka.version']);
    expect(kafka.length).toBeGreaterThan(4);
    expect(await brokerStopRisks(0)).toEqual(['min-isr']);
    expect(await componentRuntimes.kafka.lastToStop(bed.resolved, bed.live)).toBeNull();
    const gate = await componentRuntimes.kafka.ready(bed.resolved, HOSTS).poll(bed.live, 0);
    expect(gate.done).toBe(false);
    expect(gate.detail).toContain('could not read the cluster metadata');
  });
});

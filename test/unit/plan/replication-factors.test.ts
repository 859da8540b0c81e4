// Replication factors after brokers are added or removed, and the order in which min.insync.replicas follows them.
import { describe, expect, it } from 'vitest';
import { metadataOf } from '../../../src/model/queries/topics.js';
import { clientConfigOf } from '../../../src/flows/client-config.js';
import { withObservedTopics } from '../../../src/flows/provision/result.js';
import type { ClusterMetadata, PartitionState, TopicState } from '../../../src/model/observed.js';
import type { Stage } from '../../../src/model/plan/action.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { planProvision } from '../../../src/plan/plan.js';
import { planTopics } from '../../../src/plan/topics.js';
import { kraftCluster, kraftFacts } from '../../support/fixtures/kraft-facts.js';

const MIN_ISR = 'min.insync.replicas';
const ORDERS = { name: 'orders', partitions: 1, replicationFactor: 3, config: { [MIN_ISR]: '2' }, internal: false };

function clusterOf(hosts: readonly string[], config: Readonly<Record<string, string>> = {}, topics = [ORDERS]): ResolvedCluster {
  const { resolved } = kraftCluster({ hosts, settings: { kafka: { config } } });
  return { ...resolved, cluster: { ...resolved.cluster, topics } };
}

const THREE = clusterOf(['a', 'b', 'c']);

const topic = (name: string, replicas: readonly number[], config = {}, more: Partial<PartitionState> = {}): TopicState => ({
  name,
  config,
  partitions: [{ partition: 0, leader: replicas[0] ?? -1, replicas, isr: replicas, ...more }],
});

const observed = (brokers: readonly number[], ...topics: readonly TopicState[]): ClusterMetadata => ({
  ...metadataOf(
    brokers.map((id) => ({ id, host: 'abc'.charAt(id), port: 9094 })),
    topics,
  ),
  settings: { [MIN_ISR]: '1' },
});

const replicasOf = (stages: readonly Stage[]): Readonly<Record<string, readonly number[]>> =>
  Object.fromEntries(
    stages.flatMap(({ actions }) => actions.flatMap((one) => (one.kind === 'reassign' ? [[one.move.topic, one.move.to.toSorted()]] : []))),
  );

const summariesOf = (resolved: ResolvedCluster, metadata: ClusterMetadata, facts = kraftFacts(resolved)): readonly string[] =>
  planProvision(resolved, facts, { ok: true, value: metadata })
    .stages.flatMap(({ actions }) => actions)
    .filter(({ kind }) => ['reassign', 'topic-alter', 'cluster-setting'].includes(kind))
    .map(({ summary }) => summary);

describe("Kafka's internal topics", () => {
  const state = { 'cleanup.policy': 'compact', [MIN_ISR]: '1' };
  const single = [topic('__consumer_offsets', [0]), topic('__transaction_state', [0], state), topic('__share_group_state', [0], state)];

  it('get three replicas and a min ISR of 2, while an undeclared topic is left alone', () => {
    const { raising, actions } = planTopics(clusterOf(['a', 'b', 'c'], {}, []), observed([0, 1, 2], ...single, topic('other', [0])));
    expect(replicasOf(raising)).toEqual(Object.fromEntries(single.map(({ name }) => [name, [0, 1, 2]])));
    expect(actions.map(({ summary }) => summary)).toEqual([
      'alter topic __transaction_state: min.insync.replicas: 1 -> 2',
      'alter topic __share_group_state: min.insync.replicas: 1 -> 2',
    ]);
  });

  it('follow a replication factor from kafka.config, which never removes a replica', () => {
    const config = { 'offsets.topic.replication.factor': '1', 'transaction.state.log.replication.factor': '2' };
    const cluster = clusterOf(['a', 'b', 'c'], config, []);
    const { raising, actions } = planTopics(cluster, observed([0, 1, 2], ...single.slice(0, 2)));
    expect([replicasOf(raising), actions]).toEqual([{ __transaction_state: [0, 1] }, []]);
    expect(planTopics(cluster, observed([0, 1, 2], topic('__consumer_offsets', [0, 1, 2]))).lowering).toEqual([]);
  });

  it('drop the replica of a broker that has left the inventory, but not of one whose host is unreachable', () => {
    const metadata = observed([0, 1], topic('__transaction_state', [2, 0, 1], { [MIN_ISR]: '2' }));
    const two = clusterOf(['a', 'b'], {}, []);
    expect(summariesOf(two, metadata)).toEqual([
      'alter topic __transaction_state: min.insync.replicas: 2 -> 1',
      '__transaction_state/0: from [2,0,1] to [0,1]',
    ]);
    const three = clusterOf(['a', 'b', 'c'], {}, []);
    const reachable = new Map([...kraftFacts(three)].filter(([host]) => host !== 'c'));
    expect(summariesOf(three, { ...metadata, settings: { [MIN_ISR]: '2' } }, reachable)).toEqual([]);
  });
});

describe('a higher min.insync.replicas', () => {
  const raised = [
    'change the cluster-wide topic default min.insync.replicas: 1 -> 2',
    'alter topic orders: min.insync.replicas: (default) -> 2',
  ];

  it('is set after the new replicas are in sync, also those of an interrupted run', () => {
    const reassign = expect.stringMatching(/^orders\/0: from \[0\] to/) as string;
    expect(summariesOf(THREE, observed([0, 1, 2], topic('orders', [0])))).toEqual([reassign, ...raised]);
    const running = topic('orders', [0, 1, 2], {}, { isr: [0], target: [0, 1, 2] });
    expect(summariesOf(THREE, observed([0, 1, 2], running))).toEqual([reassign, ...raised]);
  });

  it('is not set while there are too few brokers for the new replicas', () => {
    const reachable = new Map([...kraftFacts(THREE)].filter(([host]) => host !== 'c'));
    expect(summariesOf(THREE, observed([0, 1], topic('orders', [0])), reachable)).toEqual([]);
  });
});

it('gives new brokers their share of the preferred leaders', () => {
  const partitions = [0, 1, 2, 3, 4, 5].map((partition) => ({ partition, leader: 0, replicas: [0], isr: [0] }));
  const { raising } = planTopics(THREE, observed([0, 1, 2], { name: 'orders', config: {}, partitions }));
  const leaders = raising.flatMap(({ actions }) => actions.flatMap((one) => (one.kind === 'reassign' ? one.move.to.slice(0, 1) : [])));
  expect(leaders.toSorted()).toEqual([0, 0, 1, 1, 2, 2]);
});

it('summarizes the topics as observed, not as declared', () => {
  const declared = clientConfigOf(THREE.cluster);
  expect(withObservedTopics(declared, { ok: true, value: observed([0], topic('orders', [0])) }).topics).toEqual([
    { name: 'orders', partitions: 1, replicationFactor: 1 },
  ]);
  expect(withObservedTopics(declared, { ok: false, reason: 'down' }).topics).toEqual([]);
});

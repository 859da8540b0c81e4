// Comparing the topics in the inventory with the cluster.
import { describe, expect, it } from 'vitest';
import type { Topic } from '../../../src/model/cluster.js';
import type { ClusterMetadata, TopicState } from '../../../src/model/observed.js';
import { planTopics } from '../../../src/plan/topics.js';
import { clusterFor } from '../../support/fixtures/facts.js';

const DECLARED: Topic = { name: 'clicks', partitions: 3, replicationFactor: 3, config: { 'retention.ms': '1000' }, internal: false };
const base = clusterFor({ hosts: ['a', 'b', 'c'] });
const resolved = { ...base, cluster: { ...base.cluster, topics: [DECLARED] } };

const state = (count: number, changes: Partial<TopicState> = {}): TopicState => ({
  name: 'clicks',
  partitions: Array.from({ length: count }, (_, partition) => ({ partition, leader: 0, replicas: [0, 1, 2], isr: [0, 1, 2] })),
  config: { 'retention.ms': '1000' },
  ...changes,
});
const plan = (topics: readonly TopicState[], deleting: readonly string[] = []) => {
  const metadata: ClusterMetadata = { brokers: [], controller: 0, controllerEpoch: 1, topics, deleting, reassigning: [], electing: [] };
  const { actions, notes } = planTopics(resolved, metadata);
  return { summaries: actions.map((action) => action.summary), notes };
};

describe('planTopics', () => {
  it('creates a missing topic and leaves a matching one unchanged', () => {
    expect(plan([])).toEqual({ summaries: ['create topic clicks (3 partitions, replication factor 3, retention 1 s)'], notes: [] });
    expect(plan([state(3)])).toEqual({ summaries: [], notes: [] });
  });

  it('adds partitions and alters configs', () => {
    expect(plan([state(1, { config: { 'segment.ms': '5' } })]).summaries).toEqual([
      'alter topic clicks: 1 -> 3 partitions; retention.ms: (default) -> 1000 (1 s); segment.ms: 5 -> (default)',
    ]);
  });

  it('notes what cannot be changed', () => {
    expect(plan([state(5)])).toEqual({ summaries: [], notes: [expect.stringMatching(/has 5 partitions, but the inventory has 3/)] });
    expect(plan([state(3)], ['clicks']).notes).toEqual([expect.stringMatching(/being deleted/)]);
  });

  it('plans thousands of topics within a second, even if every replication factor changes', () => {
    const names = Array.from({ length: 4000 }, (_, i) => `t${i}`);
    const cluster = { ...base.cluster, topics: names.map((name) => ({ ...DECLARED, name, replicationFactor: 2 })) };
    const brokers = ['a', 'b', 'c'].map((host, id) => ({ id, host, port: 9092 }));
    const topics = names.map((name) => state(3, { name }));
    const metadata: ClusterMetadata = { brokers, controller: 0, controllerEpoch: 1, topics, deleting: [], reassigning: [], electing: [] };
    const cpuBefore = process.cpuUsage();
    const { actions, lowering } = planTopics({ ...base, cluster }, metadata);
    expect([actions.length, lowering[0]?.actions.length]).toEqual([0, 12_000]);
    expect(process.cpuUsage(cpuBefore).user).toBeLessThan(1_000_000);
  });
});

// Refuses to compact the producer's topic, whose records have no keys.
import { expect, it } from 'vitest';
import type { Action } from '../../../../src/model/plan/action.js';
import { checkNoKeylessCompaction } from '../../../../src/plan/refusals/compaction.js';
import { clusterFor } from '../../../support/fixtures/facts.js';
import { topic } from '../../../support/fixtures/evidence.js';

const VIEWS = 'user-behavior-topic';
const HEAD = { id: 'x', host: '10.0.0.1', component: 'kafka', summary: '', risks: [] } as const;
const compacted = (name: string): Action => ({ ...HEAD, kind: 'topic-create', topic: topic(name, 1, 1, { 'cleanup.policy': 'compact' }) });
const altered = (set: Readonly<Record<string, string>>): Action => ({
  ...HEAD,
  kind: 'topic-alter',
  topic: topic(VIEWS, 1, 1),
  change: { partitions: null, set, unset: [] },
});

function refusedOn(roles: readonly ('kafka' | 'producer')[], action: Action): readonly string[] {
  const { cluster } = clusterFor({ hosts: [{ address: '10.0.0.1', roles }] });
  const stages = [{ id: 'topics', title: '', actions: [action], width: 'all', after: [] }] as const;
  return checkNoKeylessCompaction(stages, cluster, 'DATA_REFUSED').map(({ code }) => code);
}

it('refuses to compact the topic that receives records without keys', () => {
  expect(refusedOn(['kafka', 'producer'], compacted(VIEWS))).toEqual(['DATA_REFUSED']);
  expect(refusedOn(['kafka', 'producer'], altered({ 'cleanup.policy': 'compact' }))).toEqual(['DATA_REFUSED']);
});

it('allows other topics, other changes, and clusters without a producer', () => {
  expect(refusedOn(['kafka', 'producer'], compacted('newest'))).toEqual([]);
  expect(refusedOn(['kafka', 'producer'], altered({ 'retention.ms': '1000' }))).toEqual([]);
  expect(refusedOn(['kafka'], compacted(VIEWS))).toEqual([]);
});

it.each([
  ['0.8.2.1', 'A single such record stops the log cleaner on every broker, for all topics.'],
  ['4.4.0', 'Brokers reject records without a key for a compacted topic.'],
])('gives the reason that applies to Kafka %s', (kafka, reason) => {
  const { cluster } = clusterFor({ kafka, hosts: [{ address: '10.0.0.1', roles: ['kafka', 'producer'] }] });
  const stages = [{ id: 'topics', title: '', actions: [compacted(VIEWS)], width: 'all', after: [] }] as const;
  expect(checkNoKeylessCompaction(stages, cluster, 'DATA_REFUSED').map(({ message }) => message)).toEqual([
    `Topic ${VIEWS} would be compacted, but the producer and "fams-ops feed" write records without keys to it. ${reason}`,
  ]);
});

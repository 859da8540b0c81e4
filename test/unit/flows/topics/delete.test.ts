// Topics that the cluster needs cannot be deleted. Topics missing from the inventory are reported and left unchanged.
import { expect, it } from 'vitest';
import { planTopicDeletion, recordCountText, producerActivityText, findTopicDeletionBlocker } from '../../../../src/flows/topics/delete.js';
import type { Cluster } from '../../../../src/model/cluster.js';
import type { ClusterMetadata, ReadResult } from '../../../../src/model/observed.js';
import { undeclaredTopicNotes } from '../../../../src/plan/topics.js';
import { resolvedCluster, topic } from '../../../support/fixtures/evidence.js';

const { cluster } = resolvedCluster({ topics: [topic('orders'), { ...topic('lists'), internal: true }] });
const { calculator, producer } = cluster.streaming;
const [first, ...others] = cluster.hosts;
if (first === undefined) throw new Error('no host');
const withJobs: Cluster = { ...cluster, hosts: [{ ...first, roles: [...first.roles, 'calculator', 'producer'] }, ...others] };

const metadata = (names: readonly string[], deleting: readonly string[] = []): ClusterMetadata => ({
  brokers: [],
  controller: 0,
  controllerEpoch: 1,
  reassigning: [],
  electing: [],
  deleting,
  topics: names.map((name) => ({ name, partitions: [], config: {} })),
});

it('protects only the topics that Kafka, verify or the streaming jobs need', () => {
  const why = (name: string, of = withJobs): string | undefined => findTopicDeletionBlocker(name, of)?.why;
  expect(why('__consumer_offsets')).toContain('offsets');
  expect(why('fams-ops-probe')).toContain('verify');
  expect(why(calculator.topic)).toContain('the calculator consumes it');
  expect(why('lists')).toContain('writes its hot lists');
  expect(why('orders')).toBeUndefined();
  // Without the calculator and producer roles, their topics are not needed.
  expect([why(producer.topic, cluster), why('lists', cluster)]).toEqual([undefined, undefined]);
});

it('deletes a topic that exists or is already marked for deletion', () => {
  const kinds = (state: ClusterMetadata): readonly string[] =>
    planTopicDeletion('orders', state, 'n1').stages.flatMap(({ actions }) => actions.map(({ kind }) => kind));
  expect(kinds(metadata(['orders']))).toEqual(['topic-delete']);
  expect(kinds(metadata([], ['orders']))).toEqual(['topic-delete']);
  expect(kinds(metadata(['order']))).toEqual([]);
});

it('notes topics that are not in the inventory, except internal ones and those being deleted', () => {
  const notesFor = (...names: readonly string[]): readonly string[] =>
    undeclaredTopicNotes(cluster, metadata(['orders', '__consumer_offsets', ...names], ['going']));
  expect(notesFor()).toEqual([]);
  expect(notesFor('going')).toEqual([]);
  expect(notesFor('old')).toEqual([
    'Topic old is not in the inventory and is left unchanged. To delete it, run "fams-ops topics delete old".',
  ]);
  expect(notesFor('b', 'a')).toEqual([
    '2 topics are not in the inventory and are left unchanged: a, b. To delete one, run "fams-ops topics delete NAME".',
  ]);
});

it('does not treat unreadable offsets as zero', () => {
  const at = (...values: readonly (number | null)[]): ReadonlyMap<string, ReadResult<number>> =>
    new Map(
      values.map((value, i): [string, ReadResult<number>] => [
        `t/${i}`,
        value === null ? { ok: false, reason: 'no leader' } : { ok: true, value },
      ]),
    );
  expect(recordCountText('t', at(10, 0), at(30, 1))).toBe('t has up to 21 records in 2 partitions.');
  expect(recordCountText('t', at(10, null), at(30, null))).toBe('t has 2 partitions; the record count could not be read.');
  expect(producerActivityText(at(1), at(3))).toBe('Producers are writing to the topic: 2 records in the last second.');
  expect(producerActivityText(at(1), at(1))).toBe('No records were produced in the last second.');
  expect(producerActivityText(at(1), at(null))).toBe('Could not check whether producers are writing to the topic.');
});

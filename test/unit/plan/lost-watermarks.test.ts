// A Kafka 0.8 broker without high watermarks never starts as an in-sync follower.
import { expect, it } from 'vitest';
import { assessTruncation } from '../../../src/kafka/live/readiness.js';
import { planStorageRepairs } from '../../../src/plan/repair/stages.js';
import { applyHostLimit } from '../../../src/run/scope.js';
import { metadata } from '../../support/fixtures/evidence.js';
import { clusterFor, provisioned } from '../../support/fixtures/facts.js';
import { changeHost } from '../../support/fixtures/kraft-facts.js';

const resolved = clusterFor({ hosts: ['a', 'b', 'c'] });

it('stops such brokers first, and repairs and starts them one at a time after the others', () => {
  const damaged = [{ name: 'replication-offset-checkpoint', problem: 'is empty', losesMetadata: false } as const];
  const scans = { '/home/fams/kafka-logs': { isLoaded: false, damaged } };
  const facts = changeHost(
    changeHost(provisioned(resolved), 'a', () => ({ scans })),
    'b',
    () => ({ scans }),
  );
  const { early, before, after } = planStorageRepairs(resolved, 'kafka', facts);
  const actions = [{ kind: 'set-aside' }, { kind: 'service-start' }];
  expect(early).toEqual([]);
  expect(applyHostLimit([...before, ...after], ['a', 'b']).stages).toMatchObject([
    { actions: [{ kind: 'service-stop' }, { kind: 'service-stop' }] },
    { before: [{ hosts: ['c'], truncating: 'a' }], actions },
    { before: [{ hosts: ['a', 'c'], truncating: 'b' }], actions },
  ]);
});

it.each([
  { started: [1], registered: [1], isr: [1, 0], done: false },
  { started: [1], registered: [0, 1], isr: [1, 0], done: false },
  { started: [1], registered: [1], isr: [1, 2], done: false },
  { started: [1], registered: [], isr: [1, 0], done: false },
  { started: [1], registered: [1], isr: [1], done: true },
  { started: [1], registered: [1], isr: [2, 0], done: true },
  { started: [], registered: [], isr: [1, 0, 2], done: true },
])('decides whether broker 0 may start: %j', ({ started, registered, isr, done }) => {
  const brokers = metadata(resolved).brokers.filter(({ id }) => new Set<number>(registered).has(id));
  const topics = [{ name: 'orders', config: {}, partitions: [{ partition: 0, leader: isr[0] ?? -1, replicas: [0, 1, 2], isr }] }];
  expect(assessTruncation([0], started, metadata(resolved, { brokers, topics })).done).toBe(done);
});

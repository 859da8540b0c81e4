// Topic errors are grouped by cause, and topic checks scale to thousands of topics.
import { expect, it } from 'vitest';
import { errorsByTopic, topicsWithoutLeaders } from '../../../src/apply/executors/topics.js';
import type { ClusterMetadata } from '../../../src/model/observed.js';

it('reports topics that fail for the same reason in one error', () => {
  const problem = (topic: string, why = 'no leader yet') => ({ topic, why, todo: 'Look.' });
  const errors = errorsByTopic([...Array.from({ length: 4161 }, (_, i) => problem(`t${i}`)), problem('other', 'it is gone')], 'h1');
  expect(new Set(errors.values()).size).toBe(2);
  expect(errors.get('t7')?.message).toBe('4161 topics (t0, t1, t2 and 4158 more) do not match the inventory: no leader yet.');
  expect(errors.get('other')?.message).toBe('Topic other does not match the inventory: it is gone.');
});

it("finds the topics missing from a broker's metadata among thousands within a second", () => {
  const names = Array.from({ length: 5000 }, (_, i) => `t${i}`);
  const partitions = [{ partition: 0, leader: 0, replicas: [0], isr: [0] }];
  const brokers = [{ id: 0, host: 'a', port: 9092 }];
  const topics = names.map((name) => ({ name, partitions, config: {} }));
  const metadata: ClusterMetadata = { brokers, topics, controller: 0, controllerEpoch: 1, deleting: [], reassigning: [], electing: [] };
  const reported = names.map((name) => ({ name, error: 0, partitions: partitions.map((partition) => ({ ...partition, error: 0 })) }));
  const response = (known: number) => ({ brokers, topics: reported.slice(0, known) });
  const began = process.cpuUsage();
  expect(topicsWithoutLeaders(names, [response(5000), response(4998)], metadata)).toEqual(['t4998', 't4999']);
  expect(process.cpuUsage(began).user).toBeLessThan(1_000_000);
});

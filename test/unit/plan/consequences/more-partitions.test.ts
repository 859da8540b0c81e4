// More partitions leave the old values of a compacted topic behind, so they need a confirmation.
import { expect, it } from 'vitest';
import type { LogInspector } from '../../../../src/plan/consequences/count-dropped.js';
import { morePartitionsWarnings } from '../../../../src/plan/consequences/more-partitions.js';

const unread = (): Promise<never> => Promise.reject(new Error('no broker'));
const LOGS: LogInspector = { now: 0, fetch: unread, groups: unread, offsets: unread, offsetsForTime: unread, logBytes: unread };

it.each([
  ['delete', {}, 'affects-clients'],
  ['compact', {}, 'splits-keys'],
  ['delete', { 'cleanup.policy': 'compact' }, 'splits-keys'],
])('with cleanup.policy=%s and the change %j are a consequence of the kind %s', async (policy, set, kind) => {
  const partitions = [{ topic: 't', partition: 0, leader: 1, replicas: [1], isr: [1] }];
  const topic = { name: 't', partitions, config: { 'cleanup.policy': policy } };
  const alteration = { name: 't', change: { partitions: 3, set, unset: [] } };
  expect(await morePartitionsWarnings([alteration], [topic], LOGS)).toMatchObject([{ kind }]);
});

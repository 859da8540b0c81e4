// The configs that throttle a reassignment, and the entries that record them.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeThrottleClientId, parseThrottleClientId } from '../../../../../src/kafka/kraft/admin/throttle-records.js';
import { throttledReplicas } from '../../../../../src/kafka/kraft/admin/throttle.js';

const LEADER = 'leader.replication.throttled.replicas';
const FOLLOWER = 'follower.replication.throttled.replicas';

function throttled(to: readonly number[], config: Readonly<Record<string, string>> = {}, count = 1) {
  const partitions = Array.from({ length: count }, (_, partition) => ({ partition, leader: 0, replicas: [0, 1], isr: [0, 1] }));
  const brokers = [0, 1, 2, 3].map((id) => ({ id, host: 'h', port: 9094 }));
  const moves = partitions.map(({ partition }) => ({ topic: 't', partition, to }));
  return throttledReplicas(moves, { brokers, topics: [{ name: 't', config, partitions }] });
}

it('throttles the current replicas as leaders and the new ones as followers', () => {
  expect(throttled([1, 2])).toEqual({
    brokers: [0, 1, 2],
    changes: [
      { type: 'topic', name: 't', key: LEADER, previous: null, value: '0:0,0:1' },
      { type: 'topic', name: 't', key: FOLLOWER, previous: null, value: '0:2' },
    ],
  });
});

it('throttles nothing when only the order of the replicas changes', () => {
  expect(throttled([1, 0])).toEqual({ brokers: [], changes: [] });
});

it("keeps the operator's entries", () => {
  expect(throttled([1, 2], { [LEADER]: '0:1,5:3', [FOLLOWER]: '*' }).changes).toEqual([
    { type: 'topic', name: 't', key: LEADER, previous: '0:1,5:3', value: '0:1,5:3,0:0' },
  ]);
});

it('throttles the whole topic when the list would not fit into a config', () => {
  expect(throttled([1, 2], {}, 5000).changes.map(({ value }) => value)).toEqual(['*', '*']);
});

it('parses every entry that it writes, and no other client id', async () => {
  const change = fc.record({
    type: fc.constantFrom('broker' as const, 'topic' as const),
    name: fc.string(),
    key: fc.string(),
    previous: fc.option(fc.string()),
    value: fc.string(),
  });
  await fc.assert(
    fc.property(change, (written) => {
      expect(parseThrottleClientId(encodeThrottleClientId(written))).toEqual(written);
    }),
    { seed: 38 },
  );
  await fc.assert(
    fc.property(fc.oneof(fc.string(), fc.json()), (text) => {
      expect(parseThrottleClientId(`fams-ops-throttle:${text}`)).toBeNull();
    }),
    { seed: 38 },
  );
});

it('reads the stored format', () => {
  expect(parseThrottleClientId('fams-ops-throttle:["broker","1","leader.replication.throttled.rate",null,"50000000"]')).toEqual({
    type: 'broker',
    name: '1',
    key: 'leader.replication.throttled.rate',
    previous: null,
    value: '50000000',
  });
});

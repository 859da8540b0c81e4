// The produce rate of a topic, from two polls of its log end offsets, and which topics are internal.
import { describe, expect, it } from 'vitest';
import { internalTopicFilter, produceRateOf } from '../../../../src/flows/web/topics.js';
import { CONNECT_TOPICS } from '../../../../src/features/connect/model/names.js';
import { MIRROR_TOPICS } from '../../../../src/features/mirror/model/names.js';
import type { ReadResult } from '../../../../src/model/observed.js';

const at = (seconds: number, ...ends: readonly (number | null)[]) => ({
  at: seconds * 1000,
  end: new Map(
    ends.map((end, partition): readonly [string, ReadResult<number>] => [
      `t/${partition}`,
      end === null ? { ok: false, reason: 'the leader returned no offset' } : { ok: true, value: end },
    ]),
  ),
});

describe('the produce rate', () => {
  it.each([
    ['the sum over all partitions', at(0, 10, 20), at(30, 100, 80), 5],
    ['nothing', at(0, 10, 20), at(30, 10, 20), 0],
    ['unknown if a leader did not respond', at(0, 10, null), at(30, 10, 20), null],
    ['unknown if the topic was recreated', at(0, 10, 20), at(30, 3, 25), null],
    ['unknown if a partition was just added', at(0, 10), at(30, 10, 5), null],
  ])('is %s', (_, before, now, rate) => {
    expect(produceRateOf({ name: 't', partitions: 2 }, before, now)).toBe(rate);
  });
});

it('takes the topics of Kafka, Connect and the mirror for internal, but none that the user has declared', () => {
  const declared = { name: 'fams-ops-audit', partitions: 1, replicationFactor: 1, config: {}, internal: false };
  const internal = ['__consumer_offsets', 'fams-ops-probe', ...Object.values(CONNECT_TOPICS), ...MIRROR_TOPICS];
  expect([...internal, 'orders', declared.name].filter(internalTopicFilter({ topics: [declared] }))).toEqual(internal);
});

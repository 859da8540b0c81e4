// Classification of a consumer group's state from its offsets, members and lag.
import { describe, expect, it } from 'vitest';
import { timeLagMs, assessGroupLag, type TimeLagInputs } from '../../../../src/flows/groups/judge.js';
import type { OffsetSamples } from '../../../../src/model/offset-samples.js';
import type { ConsumerGroup, GroupPartitionOffsets } from '../../../../src/model/observed.js';
import { consumer } from '../../../support/fixtures/evidence-parts.js';

const NOW = Date.parse('2026-12-24T14:30:00Z');
const ago = (minutes: number): number => NOW - minutes * 60_000;

const PARTITION: GroupPartitionOffsets = {
  topic: 't',
  partition: 0,
  owner: 'c-0',
  committed: 100,
  committedAt: ago(1),
  storage: 'zookeeper',
  reason: '',
  earliest: 10,
  latest: 100,
};
const group = (change: Partial<GroupPartitionOffsets>, members: ConsumerGroup['members'] = [consumer('c')]): ConsumerGroup => ({
  name: 'g',
  members,
  partitions: [{ ...PARTITION, ...change }],
});

/** One record per minute up to now, with offset samples for the last hour. */
const samples: OffsetSamples = {
  since: ago(60),
  until: NOW,
  missing: new Map(),
  endAt: () => null,
  series: () => [],
  writtenAt: (_partition, offset) => {
    const age = 200 - offset;
    return age > 60 ? null : { after: ago(age + 1), before: ago(age) };
  },
};
const withoutSamples: TimeLagInputs = { now: NOW, samples: null, earlier: null };
const withSamples: TimeLagInputs = { ...withoutSamples, samples };
const withSnapshot = (minutes: number, behindMinutes: number | null, committed: number): TimeLagInputs => ({
  ...withSamples,
  earlier: { at: ago(minutes), behindMs: behindMinutes === null ? null : behindMinutes * 60_000, committed: new Map([['t/0', committed]]) },
});

/** A Kafka 4 group without members, one record behind. Times are in minutes before now. */
const standalone = (members: readonly [] | null, commits: readonly number[], searched = 60): ConsumerGroup => ({
  ...group({ committed: 199, latest: 200, owner: null, storage: 'kafka', committedAt: commits.map(ago)[0] ?? null }, members),
  standalone: { times: commits.map(ago), searchedFrom: ago(searched) },
});

const stalled: ConsumerGroup = {
  ...group({ committed: 180, latest: 200 }),
  stalls: [{ topic: 't', partition: 0, offset: 180, since: ago(28), cause: { kind: 'consumer' } }],
};

describe.each([
  ['has no lag', group({}), withoutSamples, 'ok keeps-up'],
  ['lags only by the newest record', group({ committed: 199, latest: 200 }), withSamples, 'ok keeps-up'],
  ['is consuming records of unknown age', group({ committed: 199, latest: 200 }), withoutSamples, 'unknown unknown'],
  [
    'has an old commit, but only recent records to consume',
    group({ committed: 199, latest: 200, committedAt: ago(600) }),
    withSamples,
    'ok keeps-up',
  ],
  ['has a stalled partition', stalled, withSamples, 'warn stalled'],
  [
    'has an old commit and records of unknown age to consume',
    group({ committed: 180, latest: 200, committedAt: ago(28) }),
    withoutSamples,
    'unknown unknown',
  ],
  ['is consuming old records, with no earlier snapshot', group({ committed: 180, latest: 200 }), withSamples, 'unknown unknown'],
  ['has a growing time lag', group({ committed: 180, latest: 200 }), withSnapshot(10, 15, 175), 'warn slow'],
  ['has a shrinking time lag', group({ committed: 180, latest: 200 }), withSnapshot(10, 25, 165), 'ok keeps-up'],
  ['has not claimed a partition', group({ committed: 99, owner: null }), withSamples, 'warn unclaimed'],
  ['has lag but no consumers', group({ committed: 99, owner: null }, []), withoutSamples, 'warn stopped'],
  ['has no consumers and no lag', group({ owner: null }, []), withoutSamples, 'ok not-running'],
  ['has no consumers and no offsets', { ...group({}, []), partitions: [] }, withoutSamples, 'ok not-running'],
  ['has started but not committed yet', group({ committed: null, committedAt: null, storage: null }), withoutSamples, 'unknown unknown'],
  ['lost records to retention', group({ committed: 3 }), withSamples, 'crit lost-records'],
  ['lost records to retention after it stopped', group({ committed: 3, owner: null }, []), withSamples, 'warn lost-records'],
  ['has an offset past the log end', group({ committed: 101 }), withSamples, 'warn beyond-end'],
  [
    'consumes a partition whose log offsets are unknown',
    group({ earliest: null, latest: null, reason: 'the partition has no leader' }),
    withSamples,
    'unknown unknown',
  ],
  ['commits without registering members', group({ storage: 'kafka', owner: null }, null), withSamples, 'ok keeps-up'],
  [
    'registers no members and has not committed recently',
    group({ committed: 99, committedAt: ago(60), storage: 'kafka' }, null),
    withSamples,
    'unknown unknown',
  ],
  [
    'has only transaction markers left',
    group({ committed: 180, latest: 200, onlyMarkersLeft: true }),
    withSnapshot(10, 10, 180),
    'ok keeps-up',
  ],
  [
    'has stopped with only transaction markers left',
    group({ committed: 99, owner: null, onlyMarkersLeft: true }, []),
    withoutSamples,
    'ok not-running',
  ],
  ['has acknowledged everything after its start offset', group({ committed: 90, lag: 0 }), withoutSamples, 'ok keeps-up'],
  ['coordinates Kafka Connect workers', { ...group({}), protocol: 'connect', partitions: [] }, withoutSamples, 'ok not-consuming'],
  ['used to have members and now commits without any', standalone([], [0.1, 0.2, 0.3]), withSamples, 'ok keeps-up'],
  ['used to have members and was reset', standalone([], [0.1]), withSamples, 'warn stopped'],
  ['commits every ten minutes without members', standalone(null, [8, 18, 28, 38]), withSamples, 'ok keeps-up'],
  ['has stopped committing without members', standalone(null, [8, 9, 10, 11]), withSamples, 'warn stopped'],
  ['has no commit in the short period that was searched', standalone(null, [], 1), withSamples, 'unknown unknown'],
  ['has no known commit time but an advancing offset', standalone(null, [], 1), withSnapshot(4, 1, 190), 'ok keeps-up'],
] as const)('a group that %s', (_name, observed, context, expected) => {
  it(`is ${expected}`, () => {
    const { status, state } = assessGroupLag(observed, context);
    expect(`${status} ${state}`).toBe(expected);
  });
});

it('reports when the group stalled and how many records it lost', () => {
  expect(assessGroupLag(stalled, withSamples).since).toBe(ago(28));
  expect(assessGroupLag(group({ committed: 3 }), withSamples).message).toBe('7 records deleted before being consumed');
});

it('computes the time lag from the oldest unconsumed record, limited to the sampled period', () => {
  expect(timeLagMs(group({ committed: 180, latest: 200 }), withSamples)).toBe(20 * 60_000);
  expect(timeLagMs(group({ committed: 20, latest: 200 }), withSamples)).toBe(60 * 60_000);
  expect(timeLagMs(group({}), withoutSamples)).toBe(0);
  expect(timeLagMs(group({ committed: 99 }), withoutSamples)).toBeNull();
});

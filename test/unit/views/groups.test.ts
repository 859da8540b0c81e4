// Output of `groups`, which distinguishes zero, none and unknown.
import { expect, it } from 'vitest';
import type { GroupSummary } from '../../../src/flows/groups/summary.js';
import { formatConsumerGroups, groupStateText } from '../../../src/views/groups.js';
import { offsetChangesText, formatOffsetResetResult } from '../../../src/views/groups/reset-delete.js';
import { ageText, localTimeText } from '../../../src/views/groups/times.js';
import { stripStyleMarkers } from '../../../src/views/terminal/style.js';

const GROUP: GroupSummary = {
  name: 'billing',
  status: 'ok',
  state: 'keeps-up',
  message: 'has no lag',
  members: 2,
  topics: ['orders'],
  lag: 0,

  partitionsUnread: 0,
  unreadReasons: [],
  withoutOffset: 0,
  lostRecords: 0,
  behindMs: 0,
  storage: 'zookeeper',
  committedAt: null,
  since: null,
  goneTopics: [],
  type: null,
  recordsWithoutOffset: 0,
  markerLag: 0,
};
const EMPTY_RESULT = {
  topic: null,
  groups: [],
  console: { reading: 0, ended: 0 },
  calculators: [],
  missing: [],
  notedSince: null,
  transactions: [],
};
const UNLISTED_NOTE = "Applications that do not commit offsets, such as Spark's direct stream, are not listed.";

it('prints one row per group and omits columns without useful values', () => {
  const text = formatConsumerGroups({ ...EMPTY_RESULT, groups: [GROUP, { ...GROUP, name: 'audit', members: 0, state: 'not-running' }] }, 0);
  expect(text.split('\n')).toEqual([
    'GROUP    MEMBERS  TOPICS  LAG  STATE',
    'billing  2        orders  0    keeping up',
    'audit    0        orders  0    not running',
    UNLISTED_NOTE,
  ]);
});

it('shows incomplete totals, mixed offset storage, and consumers without a group', () => {
  const far: GroupSummary = {
    ...GROUP,
    name: 'far',
    status: 'unknown',
    state: 'unknown',
    message: 'orders/1 could not be read: the partition has no leader',

    members: null,
    lag: 7,
    partitionsUnread: 1,
    unreadReasons: ['the partition has no leader'],
    withoutOffset: 2,
    behindMs: 600_000,
    storage: 'kafka',
    goneTopics: ['old'],
  };
  const text = formatConsumerGroups(
    {
      topic: null,
      groups: [far, GROUP],
      console: { reading: 1, ended: 14 },
      calculators: [{ host: 'n1', topic: 'views', lag: null }],
      missing: ['Some may be missing.'],
      notedSince: null,
      transactions: [],
    },
    0,
  );
  expect(stripStyleMarkers(text).split('\n')).toEqual([
    'GROUP             MEMBERS  TOPICS                 LAG         TIME LAG  OFFSET STORAGE  STATE',
    'far               -        orders, old (deleted)  at least 7  10 min    kafka           1 partition could not be read',
    'billing           2        orders                 0           0         zookeeper       keeping up',
    'calculator on n1  1        views                  -           -         snapshots       see "fams-ops hot"',
    'Could not read some partitions: the partition has no leader',
    'far has no committed offset for 2 of its partitions, so the lag excludes them.',
    'Console consumer groups (not listed): 1 active, 14 inactive.',
    'Some may be missing.',
    UNLISTED_NOTE,
  ]);
});

it('prints the error of an unresponsive broker once, however many groups it affects', () => {
  const reason = 'the broker on 192.168.1.2 is not responding: connect ECONNREFUSED 192.168.1.2:9092';
  const affected = ['a', 'b', 'c'].map((name): GroupSummary => ({
    ...GROUP,
    name,
    status: 'unknown',
    state: 'unknown',
    message: `${name}/0 could not be read: ${reason}`,
    partitionsUnread: 2,
    unreadReasons: [reason],
  }));
  const text = stripStyleMarkers(formatConsumerGroups({ ...EMPTY_RESULT, groups: affected }, 0));
  expect(text.split(reason)).toHaveLength(2);
  expect(text.split('\n')[1]).toMatch(/^a .* 2 partitions could not be read$/);
});

it('shows the group type, control characters in names, records without an offset, markers and open transactions', () => {
  const partial: GroupSummary = { ...GROUP, name: 'a\nb', type: 'streams', lag: 72, withoutOffset: 1, recordsWithoutOffset: 328 };
  const start = { topic: 'orders', partition: 0, offset: 17 };
  const open = { producerId: 4, transactionalId: 'pay', state: 'ongoing', openMs: 12_000, timeoutMs: 60_000, partitions: [start] } as const;
  const text = formatConsumerGroups(
    { ...EMPTY_RESULT, groups: [partial, { ...GROUP, type: 'share', lag: 1, markerLag: 1 }], transactions: [open] },
    0,
  );
  expect(text.split('\n').slice(0, 6)).toEqual([
    'GROUP    TYPE     MEMBERS  TOPICS  LAG          STATE',
    'a\\x0ab   streams  2        orders  at least 72  keeping up',
    'billing  share    2        orders  1            keeping up',
    'a\\x0ab has no committed offset for 1 of its partitions, so the lag excludes them. They hold 328 records; auto.offset.reset decides whether the group reads them.',
    'billing: 1 of its lag is transaction markers and aborted records, not unread records.',
    'The transaction pay has been open for 12 s and blocks read_committed consumers at orders/0 offset 17.',
  ]);
});

it('says so if there are no groups', () => {
  expect(formatConsumerGroups(EMPTY_RESULT, 0).split('\n')[0]).toBe('No consumer group has committed offsets.');
  expect(formatConsumerGroups({ ...EMPTY_RESULT, topic: 'orders' }, 0).split('\n')[0]).toBe(
    'No consumer group has committed offsets for orders.',
  );
});

it('shows when a group stalled, with the date unless it is today', () => {
  const noon = new Date();
  noon.setHours(12, 5, 0, 0);
  expect(stripStyleMarkers(groupStateText({ ...GROUP, status: 'warn', state: 'stalled', since: noon.toISOString() }))).toBe(
    'stalled since 12:05',
  );
  expect(localTimeText(new Date(2026, 0, 2, 3, 4).toISOString(), new Date(2026, 0, 3))).toBe('2026-01-02 03:04');
  expect([0, 59_000, 90_000, 7_200_000, 180_000_000].map(ageText)).toEqual(['0', 'under 1 min', '1 min', '2 h', '2 days']);
});

it('shows the old and new offset of each partition, clamped targets, and what a shift is relative to', () => {
  const move = { topic: 'orders', from: 500, offset: 400, asked: null, bounds: null };
  const moves = [
    { ...move, partition: 0 },
    { ...move, partition: 1, from: null, asked: 90 },
    { ...move, partition: 2, from: 400, bounds: { earliest: 400, latest: 450 } },
  ];
  const result = { group: 'billing', topic: 'orders', to: '-100', moves, skipped: [], changed: true };
  expect(offsetChangesText(result).split('\n')).toEqual([
    'billing on orders: shift back by 100 from the committed offset',
    'PARTITION  FROM  TO',
    '0          500   400',
    '1          none  400  90 is before the log start offset',
    '2          400   400  the time falls between offsets 400 and 450; using the earlier so that no record is skipped',
  ]);
  expect(formatOffsetResetResult(result)).toMatch(/\nOffsets committed and verified\./);
  expect(formatOffsetResetResult({ ...result, changed: false })).toMatch(/\nNo offsets were changed\.$/);
});

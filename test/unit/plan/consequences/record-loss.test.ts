import { describe, expect, it } from 'vitest';
import type { GroupWithOffsets } from '../../../../src/model/observed.js';
import { partitionName, type PartitionId } from '../../../../src/model/plan/replicas.js';
import { settingWarnings, uncleanElectionLosses } from '../../../../src/plan/consequences/client-effects.js';
import type { LogInspector, PartitionNumbers, ScannedRecord } from '../../../../src/plan/consequences/count-dropped.js';
import type { TopicSettings } from '../../../../src/plan/consequences/drop-rules.js';
import { lowerOffsetsRetention, offsetLosses } from '../../../../src/plan/consequences/offset-loss.js';
import { recordLosses, type SettingsChange } from '../../../../src/plan/consequences/record-loss.js';
import { topicTransitions } from '../../../../src/plan/consequences/topic-settings.js';
import { DAY_MS, HOUR_MS } from '../../../../src/util/units.js';

const NOW = Date.UTC(2027, 0, 1);
const days = (count: number): string => String(count * DAY_MS);
const BASE: TopicSettings = {
  'cleanup.policy': 'delete',
  'retention.ms': days(30),
  'retention.bytes': '-1',
  'delete.retention.ms': days(1),
  'min.compaction.lag.ms': '0',
  'max.message.bytes': '1048576',
  'unclean.leader.election.enable': 'false',
};

/** 1,000 records of 100 bytes with distinct keys: the first 400 are 20 days old, the others 2 hours. */
const LOG: readonly ScannedRecord[] = Array.from({ length: 1000 }, (_, offset) => ({
  offset,
  key: offset,
  isTombstone: false,
  bytes: 100,
  time: NOW - (offset < 400 ? 20 * DAY_MS : 2 * HOUR_MS),
}));

const group = (name: string, committed: number, committedAt: number | null = null): GroupWithOffsets => ({
  name,
  members: [],
  partitions: [{ topic: 'orders', partition: 0, owner: null, committed, committedAt, storage: 'kafka', reason: '' }],
});

function inspector(log: readonly ScannedRecord[], more: Partial<LogInspector> = {}): LogInspector {
  const each = (partitions: readonly PartitionId[], value: number): Promise<PartitionNumbers> =>
    Promise.resolve(new Map(partitions.map((one) => [partitionName(one), { ok: true, value }])));
  return {
    now: NOW,
    offsets: (partitions, at) => each(partitions, at === 'first' ? 0 : log.length),
    offsetsForTime: (partitions, time) => each(partitions, log.find((record) => (record.time ?? 0) >= time)?.offset ?? log.length),
    logBytes: (partitions) => each(partitions, 100 * log.length),
    fetch: (_, from) => Promise.resolve({ records: log.slice(from, from + 300), next: Math.min(log.length, from + 300) }),
    groups: () => Promise.resolve([]),
    ...more,
  };
}

const change = (after: TopicSettings, before: TopicSettings = {}, topic = 'orders'): SettingsChange => ({
  topic,
  partitions: 1,
  before: { ...BASE, ...before },
  after: { ...BASE, ...before, ...after },
});

const linesOf = async (one: SettingsChange, logs = inspector(LOG)): Promise<readonly string[]> =>
  (await recordLosses([one], logs)).map(({ kind, text }) => `${kind}: ${text}`);

const COMPACT = { 'cleanup.policy': 'compact' };

describe('a change of the settings of a topic', () => {
  it('names the records that it deletes, and the groups that have not read them', async () => {
    const groups = (): Promise<readonly GroupWithOffsets[]> => Promise.resolve([group('audit', 1000), group('billing', 100)]);
    expect(await linesOf(change({ 'retention.ms': '2592000' }), inspector(LOG, { groups }))).toEqual([
      'deletes-data: orders: retention 30 d -> 43 min deletes about 1,000 of 1,000 records; the group billing has not read 900',
    ]);
  });

  it.each<[string, SettingsChange, string]>([
    ['time', change({ 'retention.ms': days(7) }), 'retention 30 d -> 7 d deletes about 400 of'],
    ['no limit before', change({ 'retention.ms': days(7) }, { 'retention.ms': '-1' }), 'retention unlimited -> 7 d deletes about 400 of'],
    ['size', change({ 'retention.bytes': '25000' }), 'retention.bytes unlimited -> 25 kB deletes about 750 of'],
    [
      'compact to delete',
      change({ 'cleanup.policy': 'delete' }, { ...COMPACT, 'retention.ms': days(7) }),
      'cleanup.policy compact -> delete with retention 7 d deletes up to 400 of',
    ],
    ['a policy more', change({ 'cleanup.policy': 'compact,delete' }, { ...COMPACT, 'retention.bytes': '50000' }), 'deletes up to 500 of'],
  ])('counts by %s', async (_, one, text) => {
    expect(await linesOf(one)).toEqual([expect.stringContaining(text)]);
  });

  it.each<[string, SettingsChange]>([
    ['a shorter retention that no record has reached', change({ 'retention.ms': days(21) })],
    ['a longer one', change({ 'retention.ms': '-1' })],
    ['a size above the log', change({ 'retention.bytes': '2000000' })],
    ['the retention of a compacted topic', change({ 'retention.ms': '1' }, COMPACT)],
    ['the compaction of distinct keys', change(COMPACT)],
  ])('finds no loss in %s', async (_, one) => {
    expect(await linesOf(one)).toEqual([]);
  });

  it('only warns of a short retention on an empty topic', async () => {
    expect(await linesOf(change({ 'retention.ms': '30', 'retention.bytes': '1' }), inspector([]))).toEqual([
      expect.stringMatching(/^weakens-durability: .*kept for only 30 ms and .* only 1 B /),
    ]);
  });

  it.each([
    [days(7), '604800', 'deletes-data'],
    [days(365), '31536000', 'deletes-data'],
    ['-1', '2592000', 'deletes-data'],
    [days(30), String(HOUR_MS), 'weakens-durability'],
  ])('judges %s -> %s on records that were just written as %s', async (before, after, kind) => {
    const log = LOG.map((record) => ({ ...record, time: NOW }));
    const found = await recordLosses([change({ 'retention.ms': after }, { 'retention.ms': before })], inspector(log));
    expect(found).toMatchObject([{ kind }]);
  });

  it('counts records without a timestamp, which Kafka dates by their file', async () => {
    const log = LOG.map((record) => ({ ...record, time: null }));
    expect(await linesOf(change({ 'retention.ms': days(7) }), inspector(log))).toEqual([expect.stringContaining('about 1,000 of 1,000')]);
  });

  it('counts what compaction drops: earlier values, records without a key and old tombstones', async () => {
    const log = LOG.map((record, i) => ({ ...record, key: i < 10 ? null : i >= 900 ? i - 100 : i, isTombstone: i === 20 || i === 500 }));
    expect(await linesOf(change(COMPACT), inspector(log))).toEqual([expect.stringContaining('delete -> compact deletes about 111 of')]);
    expect(await linesOf(change({ 'delete.retention.ms': '1000' }, COMPACT), inspector(log))).toEqual([
      expect.stringContaining('delete.retention.ms 1 d -> 1 s deletes up to 1 of'),
    ]);
    expect(
      await linesOf(change({ 'min.compaction.lag.ms': '0' }, { ...COMPACT, 'min.compaction.lag.ms': days(1) }), inspector(log)),
    ).toEqual([expect.stringContaining('deletes up to 100 of')]);
    expect(await linesOf(change({ 'log.cleaner.enable': 'true' }, { ...COMPACT, 'log.cleaner.enable': 'false' }), inspector(log))).toEqual([
      expect.stringContaining('log.cleaner.enable false -> true deletes'),
    ]);
  });

  it('counts every record of a log that is too long to read', async () => {
    const log = LOG.map((record) => ({ ...record, bytes: 1 << 20 }));
    expect(await linesOf(change(COMPACT), inspector(log))).toEqual([expect.stringContaining('deletes up to 1,000 of 1,000')]);
  });

  it.each<[string, Partial<LogInspector>]>([
    ['a failed request', { offsets: () => Promise.reject(new Error('no leader')) }],
    ['a failed partition', { offsetsForTime: () => Promise.resolve(new Map([['orders/0', { ok: false, reason: 'no leader' }]])) }],
  ])('counts %s as a loss, and says so', async (_, more) => {
    expect(await linesOf(change({ 'retention.ms': days(29) }), inspector(LOG, more))).toEqual([
      expect.stringMatching(/^deletes-data: .*no leader\), so this counts as a loss$/),
    ]);
  });

  it('asks for the offsets of a thousand topics together', async () => {
    const logs = inspector(LOG);
    let requests = 0;
    const offsetsForTime: LogInspector['offsetsForTime'] = (...args) => {
      requests += 1;
      return logs.offsetsForTime(...args);
    };
    const changes = Array.from({ length: 1000 }, (_, i) => change({ 'retention.ms': days(7) }, {}, `topic-${i}`));
    expect(await recordLosses(changes, { ...logs, offsetsForTime })).toHaveLength(1000);
    expect(requests).toBe(1);
  });

  it('warns once of what breaks the clients of several topics', () => {
    const lower = { 'max.message.bytes': '1048' };
    expect(
      settingWarnings([change(lower), change(lower, {}, 'clicks'), change({ 'max.message.bytes': '2000000' }, {}, 'large')]),
    ).toMatchObject([
      { kind: 'affects-clients', text: 'orders, clicks: with max.message.bytes 1 MiB -> 1 kB, brokers reject a larger record or batch' },
    ]);
  });

  it('counts unclean leader election as a loss only for an offline partition', () => {
    const enabled = [change({ 'unclean.leader.election.enable': 'true' })];
    const lossesWith = (leader: number): number =>
      uncleanElectionLosses(enabled, [{ name: 'orders', config: {}, partitions: [{ partition: 0, leader, replicas: [1, 2], isr: [1] }] }])
        .length;
    expect([lossesWith(1), lossesWith(-1)]).toEqual([0, 1]);
  });
});

describe('a lower offsets.retention.minutes', () => {
  const lowered = { broker: 1, before: { 'offsets.retention.minutes': '10080' }, after: { 'offsets.retention.minutes': '60' } };
  const textsOf = (...value: readonly GroupWithOffsets[]): readonly string[] =>
    offsetLosses(lowered, { ok: true, value }, NOW).map(({ text }) => text);

  it('is told from a higher one', () => {
    expect(lowerOffsetsRetention([{ broker: 2, before: lowered.after, after: lowered.before }, lowered])).toBe(lowered);
  });

  it('spares a group that has committed recently or has a member', () => {
    const active = { ...group('active', 1), members: [{ id: 'a', host: null, topics: ['orders'] }] };
    expect(textsOf(group('recent', 1, NOW - 60_000), active)).toEqual([]);
  });

  it('names the groups that are idle for longer, or cannot be dated', () => {
    expect(textsOf(group('nightly', 1, NOW - 5 * HOUR_MS), group('unknown', 1))).toEqual([
      expect.stringMatching(/7 d -> 1 h deletes committed offsets of 2 groups \(nightly, unknown\).*commit of unknown cannot be dated/),
    ]);
  });
});

describe('a change that deletes nothing today', () => {
  const FOR_EVER = { 'retention.ms': '-1' };

  it.each([
    [{ 'retention.ms': days(90) }, FOR_EVER],
    [{ 'retention.ms': days(90) }, { 'retention.ms': '9223372036854775807' }],
    [{ 'retention.bytes': String(2 ** 30) }, FOR_EVER],
    [{ 'cleanup.policy': 'delete' }, { 'cleanup.policy': 'compact' }],
    [{ 'cleanup.policy': 'compact,delete' }, { 'cleanup.policy': 'compact' }],
  ])('to %j from %j needs a confirmation only if the topic has records', async (after, before) => {
    expect(await linesOf(change(after, before))).toEqual([
      expect.stringMatching(/^deletes-data: .* 1,000 existing records .* will expire$/),
    ]);
    expect(await linesOf(change(after, before), inspector([]))).toEqual([expect.stringMatching(/^weakens-durability: .* will expire$/)]);
  });

  it.each([
    ['is removed', { set: {}, unset: ['retention.ms'] }, 365, ['deletes-data']],
    ['is lowered explicitly', { set: { 'retention.ms': days(30) }, unset: [] }, 365, []],
    ['is removed, and was below the default', { set: { 'retention.bytes': String(2 ** 30) }, unset: ['retention.ms'] }, 25, []],
  ])("needs a confirmation only for a lower default: the topic's own retention %s", async (_, edit, own, kinds) => {
    const topic = {
      name: 'orders',
      config: { 'retention.ms': days(own) },
      partitions: [{ partition: 0, leader: 1, replicas: [1], isr: [1] }],
    };
    const changes = topicTransitions([topic], { early: [], late: [{ name: 'orders', change: { ...edit, partitions: null } }] }, [
      { broker: 1, before: BASE, after: BASE },
    ]);
    expect((await recordLosses(changes, inspector(LOG))).map(({ kind }) => kind)).toEqual(kinds);
  });

  it('is ignored if a later step of the plan undoes it', async () => {
    expect(await linesOf({ ...change({ 'retention.ms': days(90) }, FOR_EVER), isFinal: false })).toEqual([]);
  });

  it('warns of a size that suggests a wrong unit', async () => {
    expect(await linesOf(change({ 'retention.bytes': '500' }), inspector([]))).toEqual([expect.stringContaining('will keep only 500 B')]);
  });
});

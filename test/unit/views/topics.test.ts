// Output of `topics`: incomplete totals are marked, and columns without useful values are omitted.
import { expect, it } from 'vitest';
import { summarizeBrokerStorage, summarizeTopics } from '../../../src/flows/topics/summary.js';
import type { BrokerReplicaSizes } from '../../../src/flows/topics/sizes.js';
import type { ClusterMetadata, ReadResult } from '../../../src/model/observed.js';
import { formatTopicList } from '../../../src/views/topics.js';
import { exactDurationText } from '../../../src/views/topics/format.js';
import { resolvedCluster } from '../../support/fixtures/evidence.js';
import { inheriting } from '../../support/fixtures/node-config.js';

const partition = (id: number, isr: readonly number[], leader = isr[0] ?? -1) => ({ partition: id, leader, replicas: [0, 1], isr });
const metadata = (...topics: ClusterMetadata['topics']): ClusterMetadata => ({
  brokers: [0, 1].map((id) => ({ id, host: `n${id + 1}`, port: 9092 })),
  controller: 0,
  controllerEpoch: 1,
  deleting: [],
  reassigning: [],
  electing: [],
  topics,
});
const offsets = (ends: Readonly<Record<string, number | null>>): ReadonlyMap<string, ReadResult<number>> =>
  new Map(
    Object.entries(ends).map(([name, value]) => [
      name,
      value === null ? { ok: false, reason: 'the partition has no leader' } : { ok: true, value },
    ]),
  );
const sizes = (...of: readonly (Readonly<Record<string, number>> | string)[]): readonly BrokerReplicaSizes[] =>
  of.map((bytes, broker) => ({
    broker,
    host: `n${broker + 1}`,
    bytes: typeof bytes === 'string' ? { ok: false, reason: bytes } : { ok: true, value: new Map(Object.entries(bytes)) },
  }));

const HEALTHY = metadata(
  { name: 'views', partitions: [partition(0, [0, 1]), partition(1, [1, 0])], config: { 'retention.ms': '3600000' } },
  { name: 'accounts', partitions: [partition(0, [0, 1])], config: { 'cleanup.policy': 'compact' } },
);
const FIRST = offsets({ 'views/0': 100, 'views/1': 0, 'accounts/0': 0 });

function textOf(
  state: ClusterMetadata,
  end: ReadonlyMap<string, ReadResult<number>>,
  bytes: readonly BrokerReplicaSizes[],
): readonly string[] {
  const topics = summarizeTopics({
    metadata: inheriting(state, { 'log.retention.hours': '24' }),
    first: FIRST,
    end,
    sizes: bytes,
  });
  const result = {
    topics: topics.map((topic) => ({ ...topic, growth: null })),
    hosts: summarizeBrokerStorage(resolvedCluster(), new Map(), bytes),
    disks: [],
  };
  const lines = formatTopicList(result).split('\n');
  expect(lines.pop()).toBe('Growth rates and disk forecasts are available ten minutes after "fams-ops provision".');
  return lines;
}

it('sums the records of all partitions and the sizes of all replicas', () => {
  const bytes = sizes({ 'views/0': 1000, 'views/1': 500, 'accounts/0': 7, 'left/3': 90 }, { 'views/0': 1000, 'views/1': 500 });
  expect(textOf(HEALTHY, offsets({ 'views/0': 150, 'views/1': 2_000_000, 'accounts/0': 9 }), bytes)).toEqual([
    'TOPIC     PARTITIONS  REPLICAS  RECORDS    SIZE    RETENTION',
    'accounts  1           2         at most 9  7 B     compacted',
    'views     2           2         2.0 M      3.0 kB  1 h',
    '',
    'HOST  TOPIC DATA  FREE',
    'n1    1.6 kB      -',
    'n2    1.5 kB      -',
  ]);
});

it('still lists topics when a broker is down, and says what is missing', () => {
  const state = metadata({ name: 'views', partitions: [partition(0, [0]), partition(1, [1], -1)], config: {} });
  expect(textOf(state, offsets({ 'views/0': 150, 'views/1': null }), sizes({ 'views/0': 1000 }, 'not connected'))).toEqual([
    'TOPIC  PARTITIONS  REPLICAS  RECORDS      SIZE             RETENTION  UNDER-REPLICATED',
    'views  2           2         at least 50  at least 1.0 kB  1 day      1 of 2 without a leader',
    'Run "fams-ops verify" to diagnose the under-replicated partitions.',
    '',
    'HOST  TOPIC DATA  FREE',
    'n1    1.0 kB      -',
    'n2    -           -',
    'Sizes exclude the replicas on n2: not connected',
  ]);
});

it('counts partitions with only one in-sync replica separately', () => {
  const state = metadata({ name: 'views', partitions: [partition(0, [0]), partition(1, [1, 0])], config: {} });
  const [, views] = textOf(state, offsets({ 'views/0': 150, 'views/1': 9 }), []);
  expect(views).toMatch(/ 1 of 2, 1 with one replica left$/);
});

it('counts a partition as leaderless if its leader is no longer registered', () => {
  const [summary] = summarizeTopics({
    metadata: { ...metadata({ name: 'views', partitions: [partition(0, [0, 1]), partition(1, [1, 0])], config: {} }), brokers: [] },
    first: FIRST,
    end: FIRST,
    sizes: [],
  });
  expect(summary?.leaderless).toBe(2);
});

it('shows topic growth, and when the first disk of each host will be full', () => {
  const [accounts, views] = summarizeTopics({
    metadata: inheriting(HEALTHY),
    first: FIRST,
    end: FIRST,
    sizes: [],
  });
  if (accounts === undefined || views === undefined) throw new Error('no topics');
  const disk = (host: string, mount: string, fullAt: string | null, since: string | null = '2026-12-23T00:00:00Z') => ({
    host,
    mount,
    freeBytes: 1,
    fullAt,
    since,
  });
  const result = {
    topics: [
      { ...accounts, growth: -7000 },
      { ...views, growth: 14_000_000 },
    ],
    hosts: ['n1', 'n2', 'n3'].map((host, broker) => ({ host, broker, bytes: 5, freeBytes: 9, reason: null })),
    disks: [
      disk('n1', '/', '2026-12-27T12:00:00Z'),
      disk('n1', '/data', '2026-12-26T12:00:00Z'),
      disk('n2', '/', null),
      disk('n3', '/', null, null),
    ],
  };
  const lines = formatTopicList(result, Date.parse('2026-12-24T00:00:00Z')).split('\n');
  expect(lines.slice(0, 3).map((line) => line.split(/ {2,}/)[5])).toEqual(['GROWTH/H', '-7.0 kB', '+14 MB']);
  expect(lines.slice(4)).toEqual([
    'HOST  TOPIC DATA  FREE  DISK FULL',
    'n1    5 B         9 B   in 2 days',
    'n2    5 B         9 B   not at this rate',
    'n3    5 B         9 B   -',
  ]);
});

it('shows retention in the largest exact unit', () => {
  expect([604_800_000, 86_400_000, 5_400_000, 1500, 1e15].map(exactDurationText)).toEqual([
    '7 days',
    '1 day',
    '90 min',
    '1500 ms',
    'unlimited',
  ]);
});

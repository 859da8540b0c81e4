// The cluster history, assembled from recorded runs, service events and metadata snapshots.
import { describe, expect, it } from 'vitest';
import {
  mergeRunHistories,
  parseHistory,
  formatHistoryLine,
  type HistoryBeginLine,
  type HistoryEndLine,
  type HistoryLine,
} from '../../../src/apply/history-lines.js';
import {
  diffMetadataSnapshots,
  parseMetadataSnapshot,
  toMetadataSnapshot,
  type DetectedMetadataChange,
  type MetadataSnapshot,
} from '../../../src/kafka/metadata-diff.js';
import { parseHostHistory, type HostHistory, type ServiceLifecycleEvent } from '../../../src/flows/history/host.js';
import { deriveExternalEvents } from '../../../src/flows/history/external-events.js';
import { runsFromHistoryLines } from '../../../src/flows/history/runs.js';
import { parseSinceFlag } from '../../../src/flows/history.js';
import type { ClusterChange, HistoryEvent } from '../../../src/model/history.js';
import { formatClusterHistory } from '../../../src/views/history.js';
import { metadata, resolvedCluster } from '../../support/fixtures/evidence.js';

const NINE = Date.UTC(2026, 11, 20, 9);
const ms = (minute: number): number => NINE + minute * 60_000;
const iso = (minute: number): string => new Date(ms(minute)).toISOString();
const restarted = (host: string): ClusterChange => ({ of: 'kafka', what: 'restarted', hosts: [host] });

const begin = (id: string, minute: number, changes: readonly ClusterChange[] = []): HistoryBeginLine => ({
  kind: 'begin',
  id,
  at: iso(minute),
  user: 'anna',
  machine: 'desk7',
  command: 'restart',
  pid: 7,
  changes,
  more: 0,
});
const end = (id: string, minute: number, changes: readonly ClusterChange[] = []): HistoryEndLine => ({
  kind: 'end',
  id,
  at: iso(minute),
  outcome: 'done',
  error: null,
  changes,
  more: 0,
});
const event = (minute: number, kind: ServiceLifecycleEvent['kind'], how = '', host = 'h1'): ServiceLifecycleEvent => ({
  host,
  component: 'kafka',
  at: ms(minute),
  kind,
  how,
  file: 'run/kafka.events',
});
const host = (services: readonly ServiceLifecycleEvent[], bootedAt: number | null = null): HostHistory => ({
  runs: '',
  seen: '',
  services,
  boot: bootedAt === null ? null : { id: 'b', at: ms(bootedAt) },
});
const runsOf = (lines: readonly HistoryLine[], running = false) => runsFromHistoryLines(lines, () => running, ms(600));
const externalChanges = (
  hosts: Readonly<Record<string, HostHistory>>,
  lines: readonly HistoryLine[],
  findings: readonly DetectedMetadataChange[] = [],
) =>
  deriveExternalEvents(new Map(Object.entries(hosts)), findings, runsOf(lines)).map(({ at, changes }) => [
    at,
    ...changes.map(({ of, what }) => `${of} ${what}`),
  ]);

describe('a run', () => {
  it('without an end line is running while it holds the lock, and aborted otherwise', () => {
    expect(runsOf([begin('a', 0)], true)[0]?.entry).toMatchObject({ outcome: 'running', endedAt: null });
    expect(runsOf([begin('a', 0)])[0]?.entry).toMatchObject({ outcome: 'cut-off', endedAt: null });
    expect(runsOf([begin('a', 0), end('a', 1)])[0]?.entry).toMatchObject({ outcome: 'done', endedAt: iso(1) });
  });
});

describe('external events', () => {
  const first = [begin('first', 0), end('first', 1)];

  it('exclude a restart by a run, but include one on another host or at a later time', () => {
    const run = [begin('a', 10, [restarted('h1')]), end('a', 12, [restarted('h1')])];
    const services = (name: string) =>
      host([
        event(11, 'stopped', '', name),
        event(11.1, 'started', '', name),
        event(60, 'stopped', '', name),
        event(61, 'started', '', name),
      ]);
    expect(externalChanges({ h1: services('h1') }, [...first, ...run])).toEqual([[iso(60), 'kafka restarted']]);
    expect(externalChanges({ h2: services('h2') }, [...first, ...run])).toEqual([
      [iso(11), 'kafka restarted'],
      [iso(60), 'kafka restarted'],
    ]);
  });

  it('merge repeated exits into one event, and ignore events before the first run', () => {
    const exits = Array.from({ length: 40 }, (_, i) => [
      event(20 + i, 'ended', 'with status 1 after 3 s'),
      event(20.2 + i, 'started'),
    ]).flat();
    expect(externalChanges({ h1: host([event(-60, 'started'), ...exits]) }, first)).toEqual([
      [iso(20), 'kafka exited 40 times, most recently with status 1 after 3 s, and was restarted'],
    ]);
  });

  it('attribute service restarts to a reboot', () => {
    expect(externalChanges({ h1: host([event(29, 'stopped'), event(31, 'started')], 30) }, first)).toEqual([
      [iso(30), 'host rebooted', 'kafka started again'],
    ]);
  });
});

describe('metadata changes', () => {
  const topic = {
    name: 'orders',
    created: ms(-9),
    assigned: ms(-9),
    configured: ms(-9),
    config: { 'retention.ms': '1', 'segment.ms': '5' },
    replicas: [[1, 2]],
  };
  const baseline: MetadataSnapshot = {
    format: 1,
    at: iso(1),
    controller: { id: 1, since: ms(0) },
    brokers: [{ id: 1, host: 'h1', since: ms(0) }],
    topics: [topic],
  };
  const first = [begin('first', 0), end('first', 1)];

  it('report the old and new value at the time of the change', () => {
    const now = { ...baseline, at: iso(90), topics: [{ ...topic, configured: ms(50), config: { 'retention.ms': '2' } }] };
    expect(diffMetadataSnapshots(baseline, now)).toEqual([
      {
        at: iso(50),
        after: null,
        evidence: 'timestamp of /config/topics/orders in ZooKeeper',
        changes: [
          { of: 'topic orders', what: 'retention.ms', from: '1', to: '2', hosts: [] },
          { of: 'topic orders', what: 'segment.ms', from: '5', to: null, hosts: [] },
        ],
      },
    ]);
    expect(diffMetadataSnapshots(baseline, { ...baseline, at: iso(90) })).toEqual([]);
  });

  it('made by a run are not also reported as external', () => {
    const change = { of: 'topic orders', what: 'retention.ms', from: '1', to: '2', hosts: [] };
    const found = diffMetadataSnapshots(baseline, {
      ...baseline,
      topics: [{ ...topic, configured: ms(50), config: { ...topic.config, 'retention.ms': '2' } }],
    });
    expect(externalChanges({}, [...first, begin('a', 49, [change]), end('a', 51, [change])], found)).toEqual([]);
    expect(externalChanges({}, [...first, begin('a', 49), end('a', 51)], found)).toEqual([[iso(50), 'topic orders retention.ms']]);
  });

  it('include a topic that disappeared between two snapshots, unless a run deleted it', () => {
    const found = diffMetadataSnapshots(baseline, { ...baseline, at: iso(90), topics: [] });
    expect(found).toMatchObject([{ at: iso(90), after: iso(1) }]);
    expect(externalChanges({}, first, found)).toEqual([[iso(90), 'topic orders deleted']]);
    const deleted = [{ of: 'topic orders', what: 'deleted', hosts: [] }];
    expect(externalChanges({}, [...first, begin('a', 40, deleted), end('a', 41, deleted)], found)).toEqual([]);
  });

  it('on Kafka 4, which has no timestamps, are dated between two snapshots, even right after a run changed the same key', () => {
    const resolved = resolvedCluster();
    const snapshot = (minute: number, config: Readonly<Record<string, string>>, ...names: readonly string[]): MetadataSnapshot => {
      const taken = toMetadataSnapshot(
        metadata(resolved, { topics: names.map((name) => ({ name, config, partitions: [] })) }),
        resolved.cluster,
        iso(minute),
      );
      if (taken === null) throw new Error('no snapshot');
      return taken;
    };
    const throttled = { 'retention.ms': '2', 'leader.replication.throttled.replicas': '0:1' };
    const found = diffMetadataSnapshots(snapshot(11, { 'retention.ms': '1' }, 'orders'), snapshot(90, throttled, 'orders', 'by-hand'));
    const change = [{ of: 'topic orders', what: 'retention.ms', hosts: [] }];
    expect(found.map(({ after }) => after)).toEqual([iso(11), iso(11)]);
    expect(
      externalChanges({}, [...first, begin('a', 10, change), end('a', 11, change), begin('b', 90, change), end('b', 91, change)], found),
    ).toEqual([
      [iso(90), 'topic orders retention.ms'],
      [iso(90), 'topic by-hand created'],
    ]);
  });

  it('attribute a new broker registration to a start, or else to a lost session', () => {
    const found = diffMetadataSnapshots(baseline, { ...baseline, brokers: [{ id: 1, host: 'h1', since: ms(50) }] });
    expect(externalChanges({ h1: host([event(49, 'started')]) }, first, found)).toEqual([[iso(49), 'kafka started']]);
    expect(externalChanges({ h1: host([]) }, first, found)).toEqual([[iso(50), 'kafka lost its ZooKeeper session and registered again']]);
  });

  it('use snapshots that round-trip through JSON, and ignore invalid ones', () => {
    expect(parseMetadataSnapshot(JSON.stringify(baseline))).toEqual(baseline);
    for (const text of ['', '{}', '[1]', JSON.stringify({ ...baseline, format: 2 }), JSON.stringify({ ...baseline, topics: [{}] })])
      expect(parseMetadataSnapshot(text)).toBeNull();
  });
});

describe('history lines', () => {
  it('from several hosts are merged in order without duplicates, keeping those of a newer release', () => {
    const [one, two, three] = [
      formatHistoryLine(begin('a', 1)),
      formatHistoryLine(end('a', 2)),
      JSON.stringify({ format: 2, id: 'b', at: iso(3), kind: 'new' }),
    ];
    expect(mergeRunHistories([`${two}\n`, `${one}\n{"spo`, `${one}\n${three}`])).toBe([one, two, three].join('\n'));
    expect(parseHistory([one, 'spoilt', three, two].join('\n')).map(({ kind }) => kind)).toEqual(['begin', 'end']);
  });
});

describe('a host', () => {
  const delimiter = '0'.repeat(8) + '-0000-0000-0000-' + '0'.repeat(12);
  const block = (key: string, text: string): string => `:${delimiter} ${key}\n${text}\n${delimiter}`;
  const scriptOutput = (...records: readonly string[]): string => ['fams-facts 1', ...records, 'end', ''].join('\n');

  it('reports its boot, and the exits and starts of its services', () => {
    const events = `${ms(10) / 1000} ended with status 137 (signal KILL) after 300 s\n${ms(11) / 1000} started`;
    const { services, boot } = parseHostHistory('h1', ['kafka'], scriptOutput('booted b-1 1798000000', block('events 0', events)));
    expect(services.map(({ at, kind, how }) => [at, kind, how])).toEqual([
      [ms(10), 'ended', 'with status 137 (signal KILL) after 300 s'],
      [ms(11), 'started', ''],
    ]);
    expect(boot).toEqual({ id: 'b-1', at: 1_798_000_000_000 });
  });
});

describe('--since', () => {
  it.each([
    ['2d', NINE - 2 * 86_400_000],
    ['-90m', NINE - 5_400_000],
    ['2026-12-20T08:00Z', ms(-60)],
  ])('%s', (text, at) => {
    expect(parseSinceFlag(text, NINE)).toBe(at);
  });
  it('rejects an invalid time', () => {
    expect(() => parseSinceFlag('yesterday', NINE)).toThrow(/is not a valid time/);
  });
});

describe('the history table', () => {
  const events: readonly HistoryEvent[] = [
    { kind: 'outside', id: 'x', at: iso(60), after: null, changes: [restarted('h2')], moreChanges: 0, evidence: 'run/kafka.events on h2' },
    {
      kind: 'run',
      id: 'a',
      at: iso(0),
      user: 'anna',
      machine: 'desk7',
      command: 'provision',
      endedAt: iso(1),
      outcome: 'failed',

      error: 'The disk is full.\nHelp',
      moreChanges: 3,
      changes: [{ of: 'topic t', what: 'retention.ms', from: null, to: '7', hosts: [] }],
    },
  ];
  const text = (columns: number): readonly string[] =>
    formatClusterHistory({ events, since: iso(0), unread: [], older: 2 }, columns).split('\n');

  it('has one line per event, with the user and the old and new values', () => {
    const [title, first, second, , older] = text(0);
    expect(title).toMatch(/^WHEN +WHO +RESULT +WHAT$/);
    expect(first).toMatch(/external {4}- {7}kafka restarted on h2 \(run\/kafka.events\)$/);
    expect(second).toMatch(/anna@desk7 +FAILED {2}provision: topic t: retention.ms not set -> 7; and 3 more. The disk is full. Help$/);
    expect(older).toMatch(/^2 older events/);
  });

  it('fits a narrow terminal', () => {
    expect(text(50).filter((line) => line.length > 50)).toEqual([]);
  });

  it('explains an empty history', () => {
    expect(formatClusterHistory({ events: [], since: null, unread: [], older: 0 }, 0)).toMatch(
      /^No history yet\. It starts with the next fams-ops run/,
    );
  });
});

// Random histories of one partition: segments roll and expire at each replica's own pace, and somebody may delete some.
// Invariant: exactly the replicas that lack a segment which Kafka would keep are reported. The script runs on real files.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, openSync, closeSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { loadRemoteScript } from '../../../../src/hosts/session/scripts.js';
import {
  cutReplicas,
  incompleteAmong,
  emptiedAmong,
  irrecoverableAmong,
  unexplainedLateStarts,
  withIntactSources,
  withoutReadablePeer,
  type RetentionJudge,
} from '../../../../src/kafka/live/replica-comparison/compare.js';
import { findGaps, type GapSources } from '../../../../src/kafka/live/replica-comparison/gaps.js';
import { parseListing, type BrokerListing } from '../../../../src/kafka/live/replica-comparison/listing.js';
import { retentionJudgeOf } from '../../../../src/kafka/live/replica-comparison/retention.js';
import { incompleteReplicaRemedy } from '../../../../src/model/checks/incomplete-replica-remedy.js';
import { metadataOf } from '../../../../src/model/queries/topics.js';
import { Random } from '../../../world/random.js';

const BROKERS = [0, 1, 2] as const;
const END = 1000;
/** One record an hour, of one byte. */
const HOUR_MS = 3_600_000;
const segmentName = (base: number): string => `${String(base).padStart(20, '0')}.log`;

const metadataWith = (config: Readonly<Record<string, string>>, leader = 0) =>
  metadataOf(
    BROKERS.map((id) => ({ id, host: `h${id}`, port: 9092 })),
    [{ name: 't', config, partitions: [{ partition: 0, leader, replicas: BROKERS, isr: BROKERS }] }],
  );

const NO_SEGMENTS = { files: new Map(), unread: new Map() };
const keepsAll: RetentionJudge = (replicas) => Promise.resolve(replicas);

const listingOf = (broker: number, first: number, more = ''): BrokerListing => ({
  broker,
  host: `h${broker}`,
  replicas: parseListing(`first /data/t-0/${segmentName(first)}\n${more}`),
});

function compare(listings: readonly BrokerListing[], config: Readonly<Record<string, string>>, logStart: number) {
  const judge = retentionJudgeOf({
    topicDefaults: () => Promise.resolve(new Map()),
    offsetsForTime: (partitions, time) => {
      expect(partitions).toHaveLength(1);
      const offset = Math.max(logStart, Math.ceil(time / HOUR_MS));
      return Promise.resolve(new Map([['t/0', { ok: true, value: { earliest: offset, latest: offset } }]]));
    },
    bytesOf: ({ to }) => Promise.resolve(END - to),
    now: () => END * HOUR_MS,
  });
  const listOffsets = (partitions: readonly unknown[]) =>
    Promise.resolve(
      new Map([
        ['t/0', partitions.length > 1 ? ({ ok: false, reason: 'INVALID_REQUEST' } as const) : ({ ok: true, value: logStart } as const)],
      ]),
    );
  return incompleteAmong(
    listings,
    NO_SEGMENTS,
    { listOffsets, unexpiredAmong: judge },
    metadataWith({ 'cleanup.policy': 'delete', ...config }),
  );
}

it.each(Array.from({ length: 60 }, (_, i) => i))('reports exactly the replicas that somebody has cut (seed %i)', async (seed) => {
  const random = new Random(seed);
  const hours = random.pick([-1, 300, 700]);
  const bytes = random.pick([-1, 400]);
  const keptFrom = Math.max(hours < 0 ? 0 : END - hours, bytes < 0 ? 0 : END - bytes);
  const starts = BROKERS.map(() => random.between(0, keptFrom));
  const cut = random.chance(0.5) ? [random.pick(BROKERS)] : [];
  const listings = BROKERS.map((id) => listingOf(id, cut.includes(id) ? random.between(keptFrom + 2, END) : (starts[id] ?? 0)));
  const { incomplete, unread } = await compare(
    listings,
    { 'retention.ms': String(hours < 0 ? -1 : hours * HOUR_MS), 'retention.bytes': String(bytes) },
    starts[0] ?? 0,
  );
  expect([incomplete.map(({ broker }) => broker), unread.size]).toEqual([cut, 0]);
});

it.each([
  ['fams-ops has trimmed', `trimmed t-0 ${segmentName(500).slice(0, 20)}\n`],
  ['a purge has deleted, although the leader has forgotten it', 'purged t-0 550\n'],
])('accepts what %s, but not a further deletion', async (_name, trimmed) => {
  const config = { 'retention.ms': '-1', 'retention.bytes': '-1' };
  expect((await compare([listingOf(0, 0), listingOf(1, 500, trimmed)], config, 0)).incomplete).toEqual([]);
  expect((await compare([listingOf(0, 0), listingOf(1, 600, trimmed)], config, 0)).incomplete).toMatchObject([
    { from: 0, to: 600, sources: [0] },
  ]);
});

it('accepts a replica that was copied from a trimmed one, and knows that a deleted segment is still served', async () => {
  const found = async (...listings: readonly BrokerListing[]) =>
    (await incompleteAmong(listings, NO_SEGMENTS, { listOffsets: null, unexpiredAmong: keepsAll }, metadataWith({}))).incomplete;
  const trimmed = listingOf(1, 500, `trimmed t-0 ${segmentName(500).slice(0, 20)}\n`);
  expect(await found(listingOf(0, 400), trimmed, listingOf(2, 500))).toEqual([]);
  expect(await found(listingOf(0, 400), listingOf(1, 500, `deleted /data/t-0/${segmentName(400)}\n`), listingOf(2, 500))).toMatchObject([
    { broker: 1, isOpen: true },
    { broker: 2 },
  ]);
});

it('says that it could not compare if a log start offset is unavailable', async () => {
  const listOffsets = () => Promise.reject(new Error('timed out'));
  const sources = { listOffsets, unexpiredAmong: keepsAll };
  const { unread } = await incompleteAmong([listingOf(0, 0), listingOf(1, 5)], NO_SEGMENTS, sources, metadataWith({}));
  expect([...unread]).toEqual([['h1', 'timed out']]);
});

describe('a segment that was marked as lost', () => {
  const lost = (base: number): string => `lost /data/t-0/${segmentName(base)}\n`;
  const found = async (...listings: readonly BrokerListing[]) =>
    (await incompleteAmong(listings, NO_SEGMENTS, { listOffsets: null, unexpiredAmong: () => Promise.resolve([]) }, metadataWith({})))
      .incomplete;

  it('is reported only while a peer has it', async () => {
    const own = listingOf(0, 0, lost(100));
    expect(await found(own, listingOf(1, 0))).toMatchObject([{ broker: 0, from: 100, sources: [1], isOpen: false }]);
    expect([await found(own), await found(own, listingOf(1, 200)), await found(own, listingOf(1, 0, lost(100)))]).toEqual([[], [], []]);
  });

  it('is irrecoverable once every replica is known to lack it', () => {
    const brokersOf = (...peers: readonly BrokerListing[]): readonly number[] =>
      irrecoverableAmong([listingOf(0, 200, lost(100)), ...peers], metadataWith({})).map(({ broker }) => broker);
    const [late, open] = [listingOf(1, 200), listingOf(2, 200, `deleted /data/t-0/${segmentName(100)}\n`)];
    expect(brokersOf(late, listingOf(2, 0, lost(100)))).toEqual([0, 2]);
    expect([brokersOf(late), brokersOf(late, listingOf(2, 0)), brokersOf(late, open)]).toEqual([[], [], []]);
  });

  it.each([
    ['a start of all brokers', ['10 5', '12 6', '11 5'], [150]],
    ['starts that are minutes apart', ['10 5', '200 6', '400 5'], [150]],
    ['a removal from two of three', ['10 5', '12 6'], []],
    ['quick repairs of one broker after another', ['10 9', '19 18', '28 27'], []],
  ])('tells whether its partition is empty after %s', (_, times, ends) => {
    const listings = BROKERS.map((id) => listingOf(id, 0, id < times.length ? `recreated t-0 150 ${String(times[id])}\n` : ''));
    expect(emptiedAmong(listings, metadataWith({})).map(({ to }) => to)).toEqual(ends);
  });

  it('is not copied again from a leader that has lost records too', async () => {
    const remedyWith = async (leader: BrokerListing): Promise<string> => {
      const [, follower] = withIntactSources(await found(leader, listingOf(1, 0, lost(200)), listingOf(2, 0)), metadataWith({}));
      return follower === undefined ? '' : incompleteReplicaRemedy([follower], false).fix;
    };
    expect(await remedyWith(listingOf(0, 0, lost(100)))).toMatch(/stop kafka --limit h1.*stop kafka --limit h0/);
    expect(await remedyWith(listingOf(0, 0, `deleted /data/t-0/${segmentName(100)}\n`))).toMatch(/^Other brokers have these records/);
  });

  it('is copied again although another replica of the broker has no source', () => {
    const replica = { topic: 't', partition: 0, broker: 0, host: 'h0', dir: '/d/t-0', from: 0, to: null, sources: [1], isOpen: true };
    const { fix } = incompleteReplicaRemedy([replica, { ...replica, topic: 'single', dir: '/d/single-0', sources: [] }], true);
    expect(fix).toMatch(/all records of single-0 .*backup DIR.*stop kafka.*rm -r \/d\/t-0".*start kafka/);
  });

  it('has no source that is down or lacks other records', async () => {
    const replicas = await found(listingOf(0, 0, lost(100)), listingOf(1, 0, lost(200)), listingOf(2, 0));
    const sourcesWith = (running: number) =>
      withIntactSources(replicas, { ...metadataWith({}), brokers: metadataWith({}).brokers.slice(0, running) }).flatMap(
        (one) => one.sources,
      );
    expect([sourcesWith(3), sourcesWith(2)]).toEqual([[2, 2], []]);
  });
});

describe('first-segments.sh', () => {
  const PROCESS_SCRIPT = fileURLToPath(new URL('../../../../templates/service/process.sh', import.meta.url));
  const base = mkdtempSync(join(tmpdir(), 'fams-ops-segments-'));
  afterAll(() => rmSync(base, { recursive: true }));

  it.skipIf(process.platform !== 'linux')('tells a segment that somebody has deleted from one that Kafka has', () => {
    const dir = join(base, 'logs with space', 't-0');
    for (const path of [dir, join(base, 'run')]) mkdirSync(path, { recursive: true });
    writeFileSync(join(dir, 'leader-epoch-checkpoint'), '0\n2\n3 10\n4 25\n');
    writeFileSync(join(dir, '../log-start-offset-checkpoint'), '0\n1\nt 0 12\n');
    const files = [0, 10, 20, 30].map((offset) => openSync(join(dir, segmentName(offset)), 'w'));
    renameSync(join(dir, segmentName(0)), join(dir, `${segmentName(0)}.deleted`));
    rmSync(join(dir, `${segmentName(0)}.deleted`));
    rmSync(join(dir, segmentName(20)));
    const mark = `. "$0"; process ${process.pid}; echo "$pid $start $boot" >"$1.child"; mark_lost_segments "$1"`;
    execFileSync('sh', ['-c', mark, PROCESS_SCRIPT, join(base, 'run', 'kafka')]);
    for (const offset of [15, 30]) writeFileSync(join(dir, segmentName(offset).replace('.log', '.lost')), '');
    const output = execFileSync('sh', ['-c', loadRemoteScript('first-segments'), 'sh', base, join(dir, '..')], { encoding: 'utf8' });
    for (const file of files) closeSync(file);
    expect([...parseListing(output)]).toEqual([['t-0', { dir, first: 10, deleted: 20, lost: [15, 20], isTrimmed: true, logStart: 10 }]]);
  });

  it('names a replica directory that was removed from a stopped broker', () => {
    const logs = join(base, 'stopped');
    mkdirSync(join(logs, 'kept-0'), { recursive: true });
    mkdirSync(join(logs, 'run'));
    // After a reboot, another process has the recorded pid.
    writeFileSync(join(logs, 'run', 'kafka.child'), `${process.pid} 1 boot\n`);
    writeFileSync(join(logs, 'run', 'kafka.down'), 'repaired deleted\n');
    writeFileSync(join(logs, 'recovery-point-offset-checkpoint'), '0\n4\nt 0 40\nkept 0 9\nempty 0 0\ndeleted 0 7\n');
    const output = execFileSync('sh', ['-c', loadRemoteScript('first-segments'), 'sh', logs, logs], { encoding: 'utf8' });
    const replicas = parseListing(output);
    expect([...replicas.keys()]).toEqual(['t-0']);
    expect(cutReplicas([listingOf(0, 0), { broker: 1, host: 'h1', replicas }])).toMatchObject([{ host: 'h1', from: 0, to: 40 }]);
  });
});

describe('a comparison that cannot look', () => {
  const failure = (broker: number) => ({ broker, host: `h${broker}`, reason: 'cannot read t-0' });

  it('leaves a late replica unjudged if no in-sync peer is readable', () => {
    const unreadOf = (listings: readonly BrokerListing[], ...failed: readonly number[]) => [
      ...withoutReadablePeer({ listings, failures: failed.map(failure) }, metadataWith({})).keys(),
    ];
    expect([unreadOf([listingOf(0, 5)], 1, 2), unreadOf([listingOf(0, 0)], 1, 2), unreadOf([listingOf(0, 5), listingOf(1, 5)], 2)]).toEqual(
      [['h0'], [], []],
    );
  });

  it('leaves it unjudged if no broker answers, unless fams-ops has trimmed it', () => {
    const trimmed = listingOf(2, 5, `trimmed t-0 ${'5'.padStart(20, '0')}`);
    expect([...unexplainedLateStarts([listingOf(0, 0), listingOf(1, 5), trimmed]).keys()]).toEqual(['h1']);
  });
});

it('tells a deletion from retention without a running broker', () => {
  const trimmed = `trimmed t-0 ${'5'.padStart(20, '0')}`;
  const cutOf = (more: string, peerFirst = 0) => cutReplicas([listingOf(0, peerFirst), listingOf(1, 5, more)]);
  expect(cutOf('start t-0 2')).toMatchObject([{ topic: 't', partition: 0, host: 'h1', from: 2, to: 5, sources: [0] }]);
  expect([cutOf('start t-0 5'), cutOf(`start t-0 2\n${trimmed}`), cutOf('start t-0 2', 5)]).toEqual([[], [], []]);
});

describe.each(['stopped', 'running'])('a gap in the replica of a %s broker', (state) => {
  const metadata = { ...metadataWith({}), brokers: metadataWith({}).brokers.slice(0, state === 'stopped' ? 2 : 3) };
  const BASES = [0, 100, 200, 300, 400];
  const filesOf = (bases: readonly number[], missing = -1) => {
    const segments = bases.map((base, i) => ({ base: String(base), bytes: (bases[i + 1] ?? END) - base, newestMs: 0 }));
    return [{ topic: 't', partition: 0, host: 'h', logDir: '/d', wasCompacted: false, segments: segments.filter((_, i) => i !== missing) }];
  };
  const listed = (peer: readonly number[], own: readonly number[], missing?: number) =>
    Promise.resolve({
      files: new Map([
        [0, filesOf(peer)],
        [2, filesOf(own, missing)],
      ]),
      unread: new Map<string, string>(),
    });
  const gapsOf = async (list: GapSources['list'], defaultPolicy = () => Promise.resolve('delete')) =>
    findGaps(await list(), { list, defaultPolicy }, metadata);

  it.each(Array.from({ length: 40 }, (_, i) => i))('is found, and never invented (seed %i)', async (seed) => {
    const random = new Random(seed);
    const bases = (): readonly number[] =>
      [...new Set(Array.from({ length: 12 }, () => random.between(0, END - 1)))].toSorted((a, b) => a - b);
    const own = bases();
    const peer = bases();
    const missing = random.between(1, own.length - 2);
    expect((await gapsOf(() => listed(peer, own))).incomplete).toEqual([]);
    expect((await gapsOf(() => listed(own, own, missing))).incomplete).toMatchObject([
      { broker: 2, dir: '/d/t-0', from: own[missing], to: own[missing + 1], sources: [0] },
    ]);
  });

  it.each([
    [0, [{ broker: 2, from: 100, to: 200 }]],
    [50, [{ broker: 2, from: 100, to: 200 }]],
    [99, []],
  ])('is judged by the size of a segment that has %i of 100 bytes', async (bytes, expected) => {
    const own = filesOf(BASES).map((replica) => ({ ...replica, segments: replica.segments.with(1, { base: '100', bytes, newestMs: 0 }) }));
    const { files, unread } = await listed(BASES, BASES);
    expect((await gapsOf(() => Promise.resolve({ files: files.set(2, own), unread }))).incomplete).toMatchObject(expected);
  });

  it('is not invented from listings that overlap with the retention', async () => {
    let expired = 0;
    const whileExpiring = () => listed(BASES, BASES.slice(2 * expired++), 1);
    expect(await gapsOf(whileExpiring)).toEqual({ incomplete: [], unread: new Map() });
    expect(expired).toBe(2);
  });

  it('is expected in a topic that inherits compaction, and unknown if the default cannot be read', async () => {
    const list = () => listed(BASES, BASES, 2);
    expect((await gapsOf(list, () => Promise.resolve('compact,delete'))).incomplete).toEqual([]);
    expect((await gapsOf(list, () => Promise.reject(new Error('timed out')))).unread).toEqual(new Map([['h', 'timed out']]));
  });
});

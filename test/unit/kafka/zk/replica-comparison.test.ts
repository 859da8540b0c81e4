// Random histories of one partition on Kafka 0.8: each replica rolls and expires by itself, the retention changes, and a replica is copied.
// Invariant: what Kafka has deleted is never reported, and records that the retention has always covered are missed on no replica.
import { expect, it } from 'vitest';
import type { LateStart } from '../../../../src/kafka/live/replica-comparison/compare.js';
import { fileRetentionJudgeOf, type FileRetentionSources } from '../../../../src/kafka/zk/admin/replica-comparison.js';
import { parseZkBrokerConfig } from '../../../../src/kafka/zk/config/node-config.js';
import { metadataOf } from '../../../../src/model/queries/topics.js';
import { HOUR_MS } from '../../../../src/util/units.js';
import { Random } from '../../../world/random.js';

/** Record N has one byte, and is written in hour N. */
const NOW = 1000;
const SEGMENT = 20;

interface History {
  /** The first offsets of the replicas on the brokers 0 and 1. */
  readonly first: number;
  readonly peerFirst?: number;
  readonly hours: number;
  readonly bytes?: number;
  /** The hour in which the retention was set, and where. */
  readonly changed?: { readonly at: number; readonly in: 'topic' | 'broker' };
  /** The hour in which broker 1 has copied its replica. */
  readonly copied?: number;
}

const sampled: FileRetentionSources['samples'] = () =>
  Promise.resolve({ missing: new Map(), writtenAt: (_, offset) => ({ after: offset * HOUR_MS, before: (offset + 1) * HOUR_MS }) });

async function verdictOn(
  { first, peerFirst = 0, hours, bytes = -1, changed, copied = 0 }: History,
  samples = sampled,
): Promise<'intact' | 'shorter' | 'incomplete'> {
  const filesOf = (from: number, since: number) => {
    const bases = Array.from({ length: Math.ceil((NOW - from) / SEGMENT) }, (_, i) => from + i * SEGMENT);
    const segments = bases.map((base) => {
      const end = Math.min(NOW, base + SEGMENT);
      return { base: String(base), bytes: end - base, newestMs: Math.max(since, end) * HOUR_MS };
    });
    return [{ topic: 't', partition: 0, host: 'h', logDir: '/d', wasCompacted: false, segments }];
  };
  const changedIn = (place: string): number => (changed?.in === place ? changed.at * HOUR_MS : 0);
  const inTopic = changed?.in === 'topic';
  const { topicDefaults } = parseZkBrokerConfig(`log.retention.hours=${inTopic ? 1 : hours}\nlog.retention.bytes=${bytes}\n`);
  const config = inTopic ? { 'retention.ms': String(hours * HOUR_MS) } : {};
  const topics = new Map([['t', { created: 0, assigned: 0, configured: changedIn('topic') }]]);
  const metadata = { ...metadataOf([], [{ name: 't', config, partitions: [] }]), times: { controller: null, brokers: new Map(), topics } };
  const late: LateStart = { topic: 't', partition: 0, broker: 0, host: 'h0', dir: '/d/t-0', from: 0, to: first, sources: [1] };
  const judge = fileRetentionJudgeOf({
    defaultsOf: () => Promise.resolve({ topicDefaults, since: changedIn('broker') }),
    samples,
    now: () => NOW * HOUR_MS,
  });
  const files = new Map([filesOf(first, 0), filesOf(peerFirst, copied)].entries());
  const [found] = await judge([late], metadata, { files, unread: new Map() });
  if (found === undefined) return 'intact';
  return found.mayHaveExpired === true ? 'shorter' : 'incomplete';
}

it.each(Array.from({ length: 100 }, (_, i) => i))('tells a deletion from the retention (seed %i)', async (seed) => {
  const random = new Random(seed);
  const hours = random.pick([300, 700, 5000]);
  const bytes = random.pick([-1, 400]);
  const changed = { at: random.pick([0, random.between(0, 800)]), in: random.pick(['topic', 'broker'] as const) };
  const history = { hours, bytes, changed, copied: random.pick([0, random.between(0, NOW)]) };
  const coveredFrom = Math.max(NOW - hours, bytes < 0 ? 0 : NOW - bytes);
  // Before the change, the retention may have been an hour.
  const keptFrom = Math.max(coveredFrom, changed.at);
  expect(await verdictOn({ ...history, first: random.between(keptFrom + 2 * SEGMENT, NOW - 1) })).toBe('incomplete');
  expect(await verdictOn({ ...history, first: random.between(coveredFrom + 2 * SEGMENT, NOW - 1) })).not.toBe('intact');
  if (coveredFrom > 0) expect(await verdictOn({ ...history, first: random.between(1, coveredFrom) })).toBe('intact');
  if (keptFrom <= SEGMENT) return;
  const first = random.between(SEGMENT, keptFrom);
  expect(await verdictOn({ ...history, first, peerFirst: first - random.between(1, SEGMENT - 1) })).toBe('intact');
  if (changed.in === 'topic') expect(await verdictOn({ ...history, first })).not.toBe('incomplete');
});

it('reads the samples only if a peer has newer files, and fails if they are unreadable', async () => {
  const unreadable = () => Promise.resolve({ missing: new Map([['h0', 'timed out']]), writtenAt: () => null });
  expect(await verdictOn({ first: 700, hours: 300 }, unreadable)).toBe('intact');
  await expect(verdictOn({ first: 800, hours: 300 }, unreadable)).rejects.toThrow('timed out');
});

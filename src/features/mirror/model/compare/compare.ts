// Compares what both clusters hold of each mirrored topic. The mirror's position only tells where the standby's log should end.
import { isRepartitionTopic, isCompacted } from '../../../../model/queries/topics.js';
import { formatList, pluralize } from '../../../../util/text.js';
import { groupBy, mapInParallel, sumOf } from '../../../../util/collections.js';
import type { MirrorLink, SavedComparison } from '../state.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { DAY_MS } from '../../../../util/units.js';
import { isPurgedByStreams, retentionOfTopic } from '../configs.js';
import { offsetOf, PARALLEL_PARTITIONS, type MirrorTopic, type Pair } from '../member.js';
import { gapOf, incidentsOf, logStartDoubts, UNWATCHED, type Doubt } from './doubts.js';
import { compareKeys } from './keys.js';
import { shortenedMember } from './oldest.js';
import { compareRecords, type Difference, type Outcome, type Reading } from './records.js';
import { haveSameStarts, isUnchanged, type PartitionSnapshot } from './snapshot.js';

export interface TopicComparison {
  readonly name: string;
  /** Whether every record was read. Otherwise the newest records of each partition were, and without compaction the oldest. */
  readonly isWhole: boolean;
  /** Null if none was found. `isOnlyExtra`: the standby has every record of the primary, and older ones. */
  readonly difference: { readonly text: string; readonly isAtStart: boolean; readonly isOnlyExtra: boolean } | null;
  /** Why the logs may differ between their ends, each as a clause. */
  readonly doubts: readonly string[];
  /** At most how many records the primary deleted before they were copied, in the last day. Neither cluster has them. */
  readonly expired: number;
}

export interface CompareOptions {
  /** Bytes to read of each cluster, for all topics that are not read whole. */
  readonly allowance: number;
  /** Whether to read a topic whole, given why it is in doubt. The result is then saved on the standby. */
  readonly readsWhole: (topic: string, doubts: readonly Doubt[]) => boolean;
  readonly onProgress?: (topic: string, fraction: number) => void;
  /** The snapshots of an earlier comparison that found no difference and left no doubt. What has not changed is not read again. */
  readonly proven?: readonly PartitionSnapshot[];
  /** Runs the reads of one topic. If it returns null, the result leaves that topic out. */
  readonly attempt?: <T extends object>(read: () => Promise<T>) => Promise<T | null>;
}

/** With it, small topics are compared whole, and `verify` stays quick. */
export const ENDS_ALLOWANCE = 16 << 20;

const MIN_ALLOWANCE = 4096;
/** The clocks of the two clusters may differ by this much, or by a tenth of a short retention. */
const CLOCK_SLACK_MS = 300_000;
/** Each holds two chunks in memory, and for a compacted topic its keys. */
const PARALLEL_WHOLE_PARTITIONS = 3;

interface Subject {
  readonly pair: Pair;
  readonly topic: MirrorTopic;
  readonly snapshots: readonly PartitionSnapshot[];
  /** By partition name. */
  readonly proven?: ReadonlyMap<string, PartitionSnapshot>;
}

function expiryOf({ pair, topic }: Subject): Reading['isExpired'] {
  const { ms } = retentionOfTopic(topic);
  if (ms === null) return () => false;
  let cutoff = -Infinity;
  // Reading the clock for each record would be slow, and it only moves forward.
  return ({ time }) => time < cutoff || time < (cutoff = pair.primary.member.now() - ms + Math.min(CLOCK_SLACK_MS, ms / 10));
}

/** Whether a purge by Kafka Streams or retention.bytes, which leaves at least that many, explains why this cluster has deleted more. */
async function mayBeShorter({ topic }: Subject, snapshot: PartitionSnapshot, which: 'primary' | 'standby'): Promise<boolean> {
  if (which === 'primary' && isRepartitionTopic(topic.name)) return true;
  // The primary has deleted nothing, so the standby's older records are a first copy from before the truncation.
  if (which === 'primary' && snapshot.primary.first === 0 && snapshot.position?.truncatedAt !== undefined) return false;
  const { bytes } = retentionOfTopic(topic);
  return bytes !== null && offsetOf(await snapshot[which].member.logBytes([snapshot]), snapshot) >= bytes;
}

/**
 * Leaves out the records of repartition topics that their application has processed. After a failover, the new primary still has those
 * that were purged on the old one.
 */
async function withoutProcessedRecords(
  { primary }: Pair,
  topics: readonly MirrorTopic[],
  snapshots: readonly PartitionSnapshot[],
): Promise<readonly PartitionSnapshot[]> {
  const purged = new Set(topics.filter(isPurgedByStreams).map(({ name }) => name));
  if (purged.size === 0) return snapshots;
  // The application id is both the group id and the prefix of the topic.
  const commits = (await primary.member.groups()).flatMap(({ name, partitions }) =>
    partitions.filter(({ topic }) => purged.has(topic) && topic.startsWith(`${name}-`)),
  );
  const byPartition = groupBy(commits, partitionName);
  return snapshots.map((snapshot) => {
    const offsets = byPartition.get(partitionName(snapshot))?.map(({ committed }) => committed ?? 0) ?? [0];
    const first = Math.max(snapshot.primary.first, Math.min(snapshot.primary.end, ...offsets));
    return { ...snapshot, primary: { ...snapshot.primary, first } };
  });
}

async function comparePartition(subject: Subject, snapshot: PartitionSnapshot, reading: Reading): Promise<Outcome | Doubt> {
  // Which part of a repartition topic is compared also depends on its group.
  const proven = isPurgedByStreams(subject.topic) ? undefined : subject.proven?.get(partitionName(snapshot));
  if (proven !== undefined && isUnchanged(proven, snapshot)) return 'equal';
  const isKeyed = isCompacted(subject.topic.effective);
  const outcome = await (isKeyed ? compareKeys : compareRecords)(snapshot, reading);
  if (outcome === 'equal' || (outcome === 'unfinished' && isKeyed)) return outcome;
  if (outcome === 'unfinished') {
    if (proven !== undefined && proven.primary.end > proven.primary.first && haveSameStarts(proven, snapshot)) return outcome;
    const member = await shortenedMember(snapshot, reading.isExpired);
    if (member === null || (await mayBeShorter(subject, snapshot, member))) return outcome;
    const reason = `the oldest records of ${partitionName(snapshot)} seem to have been deleted only on the ${member}`;
    return { key: `oldest ${snapshot.partition} ${snapshot.primary.first} ${snapshot.standby.first}`, reason };
  }
  if (!outcome.isAtStart) return outcome;
  const lacking = outcome.lacking > 0 && !(await mayBeShorter(subject, snapshot, 'standby')) ? outcome.lacking : 0;
  const extra = outcome.extra > 0 && !(await mayBeShorter(subject, snapshot, 'primary')) ? outcome.extra : 0;
  return lacking + extra === 0 ? 'equal' : { ...outcome, lacking, extra };
}

function describe(
  { pair, topic }: Subject,
  differences: readonly (Difference & { readonly name: string })[],
): TopicComparison['difference'] {
  if (differences.length === 0) return null;
  const [primary, standby] = [pair.primary.member.name, pair.standby.member.name];
  const isKeyed = isCompacted(topic.effective);
  const clause = (amountOf: (one: Difference) => number, text: (amount: number, where: string) => string): readonly string[] => {
    const found = differences.filter((one) => amountOf(one) > 0);
    return found.length === 0 ? [] : [text(sumOf(found, amountOf), formatList(found.map(({ name }) => name)))];
  };
  const clauses = [
    ...clause(
      ({ lacking }) => lacking,
      (count, where) =>
        `${standby} lacks ${isKeyed ? `the latest record of ${pluralize(count, 'key')}` : pluralize(count, 'record')} of ${where}`,
    ),
    ...clause(
      ({ extra }) => extra,
      (count, where) =>
        isKeyed
          ? `${standby} has ${pluralize(count, 'key')} of ${where} that ${primary} has deleted`
          : `${standby} has ${pluralize(count, 'record')} of ${where} that ${primary} has deleted or truncated, or that were copied twice`,
    ),
    ...clause(
      ({ lacking, extra }) => Number(lacking + extra === 0),
      (_count, where) => `the records of ${where} differ`,
    ),
  ];
  const isAtStart = differences.every((one) => one.isAtStart);
  return {
    text: clauses.join(', and '),
    isAtStart,
    isOnlyExtra: isAtStart && !isKeyed && differences.every(({ lacking }) => lacking === 0),
  };
}

interface Pass {
  readonly isWhole: boolean;
  readonly difference: TopicComparison['difference'];
  /** Those of partitions that were not read whole. */
  readonly doubts: readonly Doubt[];
}

async function compareTopic(subject: Subject, link: MirrorLink | null, allowance: number, onRead: Reading['onRead']): Promise<Pass> {
  const { topic, snapshots } = subject;
  const reading = { allowance, isExpired: expiryOf(subject), onRead };
  const width = allowance === Infinity ? PARALLEL_WHOLE_PARTITIONS : PARALLEL_PARTITIONS;
  const results = await mapInParallel(snapshots, width, async (snapshot) => ({
    snapshot,
    outcome: await comparePartition(subject, snapshot, reading),
  }));
  const differences = results.flatMap(({ snapshot, outcome }) =>
    typeof outcome === 'object' && 'lacking' in outcome ? [{ ...outcome, name: partitionName(snapshot) }] : [],
  );
  const open = results.filter(({ outcome }) => outcome === 'unfinished' || (typeof outcome === 'object' && 'key' in outcome));
  const doubts = open.flatMap(({ snapshot, outcome }) => [
    ...(typeof outcome === 'object' && 'key' in outcome ? [outcome] : []),
    ...incidentsOf(snapshot),
    // A log without compaction cannot differ in records that the primary no longer has.
    ...(isCompacted(topic.effective) ? gapOf(snapshot, link) : []),
  ]);
  const ofTopic =
    open.length === 0 ? [] : [...logStartDoubts(topic, snapshots, link), ...(link?.logStarts === undefined ? [UNWATCHED] : [])];
  return { isWhole: open.length === 0, difference: describe(subject, differences), doubts: [...doubts, ...ofTopic] };
}

function earlierDifference(saved: SavedComparison | undefined, { isWhole }: Pass): readonly Doubt[] {
  if (isWhole || saved === undefined || saved.difference === null) return [];
  return [{ key: 'differed', reason: `at ${new Date(saved.at).toISOString()}, ${saved.difference}` }];
}

/** @param topics linked topics with the same partitions on both clusters @param snapshots of all their partitions */
export async function compareTopics(
  pair: Pair,
  topics: readonly MirrorTopic[],
  snapshots: readonly PartitionSnapshot[],
  { allowance, readsWhole, onProgress, proven = [], attempt = (read) => read() }: CompareOptions,
): Promise<readonly TopicComparison[]> {
  const { member } = pair.standby;
  const links = new Map(member.record()?.topics.map(({ name, link }) => [name, link]));
  const byTopic = groupBy(await withoutProcessedRecords(pair, topics, snapshots), ({ topic }) => topic);
  const share = Math.max(MIN_ALLOWANCE, allowance / Math.max(1, snapshots.filter(({ primary }) => primary.end > primary.first).length));
  const saved = new Map((topics.length === 0 ? [] : await member.comparisons()).map((one) => [one.id, one]));
  const subjects = topics.map((topic): Subject => ({ pair, topic, snapshots: byTopic.get(topic.name) ?? [] }));
  const earlier = new Map(proven.map((one) => [partitionName(one), one]));
  const passes = await mapInParallel(subjects, 4, async (subject) => ({
    subject,
    pass: await attempt(() => compareTopic({ ...subject, proven: earlier }, links.get(subject.topic.name) ?? null, share, () => undefined)),
  }));
  const results: TopicComparison[] = [];
  for (const { subject, pass: ends } of passes) {
    if (ends === null) continue;
    const { name, id: peerId } = subject.topic;
    const [link, id] = [links.get(name) ?? null, pair.standby.topics.get(name)?.id ?? ''];
    const last = saved.get(id)?.peerId === peerId ? saved.get(id) : undefined;
    const isOpen = ({ key }: Doubt): boolean => last?.settled.includes(key) !== true;
    // Kafka Streams purges only what it has processed, so the standby does not need those records.
    const gaps = isPurgedByStreams(subject.topic) ? [] : subject.snapshots.flatMap((snapshot) => gapOf(snapshot, link));
    const doubts = [...ends.doubts.filter(isOpen), ...earlierDifference(last, ends)];
    const expired = sumOf(gaps.filter(isOpen), (gap) => (member.now() - gap.at < DAY_MS ? gap.records : 0));
    if (!readsWhole(name, doubts)) {
      const reasons = doubts.filter((doubt) => doubt !== UNWATCHED).map(({ reason }) => reason);
      results.push({ name, isWhole: ends.isWhole, difference: ends.difference, doubts: reasons, expired });
      continue;
    }
    const total = sumOf(subject.snapshots, ({ primary }) => primary.end - primary.first);
    let read = 0;
    const onRead = (offsets: number): void => onProgress?.(name, (read += offsets) / total);
    const whole = await attempt(() => compareTopic(subject, link, Infinity, onRead));
    if (whole === null) continue;
    const { difference } = whole;
    const incidents = [...subject.snapshots.flatMap(incidentsOf), ...logStartDoubts(subject.topic, subject.snapshots, link), UNWATCHED];
    const settled = [...new Set([...ends.doubts, ...incidents, ...gaps].map(({ key }) => key))];
    saved.set(id, { id, peerId, at: Math.round(member.now()), settled, difference: difference?.text ?? null });
    const current = new Set([...pair.standby.topics.values()].map((topic) => topic.id));
    await member.saveComparisons([...saved.values()].filter((one) => current.has(one.id)));
    results.push({ name, isWhole: true, difference, doubts: [], expired });
  }
  return results;
}

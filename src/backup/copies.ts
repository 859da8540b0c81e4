// Decides which copy of each topic a backup continues, and which one a restore uses.
import { isCompacted } from '../cluster/topics.js';
import { sha256Of } from './files.js';
import type { PartitionCopy, TopicCopy } from './manifest.js';

export const EMPTY_PARTITION: PartitionCopy = { first: 0, next: 0, position: 0, records: 0, bytes: 0, pruned: 0, lost: 0, heldBack: 0 };

/** A pattern is a topic name in which `*` matches any text. No patterns match every topic. */
export function matchesTopicPatterns(name: string, patterns: readonly string[]): boolean {
  return patterns.length === 0 || patterns.some((pattern) => matchesParts(name, pattern.split('*')));
}

function matchesParts(name: string, [first = '', ...rest]: readonly string[]): boolean {
  const last = rest.pop();
  if (last === undefined) return name === first;
  let at = name.startsWith(first) ? first.length : Infinity;
  for (const part of rest) at = name.includes(part, at) ? name.indexOf(part, at) + part.length : Infinity;
  return at <= name.length - last.length && name.endsWith(last);
}

export interface SourceTopic extends Pick<TopicCopy, 'topic' | 'topicId' | 'replicationFactor' | 'config'> {
  /** By partition; null if it could not be read. */
  readonly ends: readonly (number | null)[];
  /** The effective delete.retention.ms. */
  readonly tombstoneMs: number;
}

/** A daily backup must not miss the default of one day by seconds. A tombstone's time starts only when its segment is cleaned. */
const SCHEDULE_TOLERANCE = 1.01;

/** Why the open copy cannot be continued; null if it can. @param cutoff files older than this are pruned */
export function reasonForNewCopy(
  copy: TopicCopy,
  { topicId, ends, config, tombstoneMs }: SourceTopic,
  now: number,
  cutoff: number,
): string | null {
  if ((copy.topicId !== null && topicId !== null && copy.topicId !== topicId) || ends.length < copy.partitions.length)
    return 'it was deleted and created again';
  if (copy.partitions.some(({ next }, i) => (ends[i] ?? Infinity) < next))
    return 'it has lost records that were backed up, or was created again';
  if (!isCompacted(config)) return null;
  const hasNewRecords = ends.some((end, i) => (end ?? Infinity) > (copy.partitions[i]?.position ?? 0));
  // Without its tombstone, a restore would bring a deleted key back.
  if (hasNewRecords && now - copy.lastBackup > tombstoneMs * SCHEDULE_TOLERANCE)
    return 'its last backup is older than delete.retention.ms, so compaction may have removed tombstones since then';
  // Any file of a compacted topic may hold the latest value of a key, so only a whole copy can be pruned, once a newer one exists.
  return copy.firstBackup < cutoff ? 'it is compacted, and --keep can prune only whole copies of it' : null;
}

/** The directory depends only on the previous copy and the topic id, so that the next run finds the files of a killed one. */
export function newCopy(
  { topic, topicId, replicationFactor, config }: SourceTopic,
  previous: TopicCopy | undefined,
  now: number,
): TopicCopy {
  const directory = sha256Of([Buffer.from(JSON.stringify([topic, topicId, previous?.directory]))]).slice(0, 16);
  return {
    topic,
    directory,
    topicId,
    firstBackup: now,
    lastBackup: now,
    closedAt: null,
    failures: [],
    replicationFactor,
    config,
    partitions: [],
    groups: [],
    hotList: null,
  };
}

/** The copy that was current at `until`, or else the oldest. @param copies of one topic, in chronological order */
export const copyAt = (copies: readonly TopicCopy[], until: number): TopicCopy | undefined =>
  copies.findLast(({ firstBackup }) => firstBackup <= until) ?? copies[0];

export function copiesByTopic(copies: readonly TopicCopy[]): ReadonlyMap<string, readonly TopicCopy[]> {
  const topics = new Map<string, readonly TopicCopy[]>();
  for (const copy of copies) topics.set(copy.topic, [...(topics.get(copy.topic) ?? []), copy]);
  return topics;
}

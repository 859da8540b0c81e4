// The rules for when a backup must stop adding to the last copy of a topic and begin a new one.
import { compactionOf, effectiveConfigOf } from '../model/copies.js';
import type { TopicCopy } from '../model/manifest.js';
import type { SourceTopic } from '../model/source-topic.js';
import { startOffsetOf, restoreIdOf, type RestoreRecord } from '../model/restore-record.js';

const DEFAULT_TOMBSTONE_MS = 86_400_000;
/** A daily backup must not miss the default of one day by seconds. delete.retention.ms counts only from when a segment is cleaned. */
const SCHEDULE_TOLERANCE = 1.01;

export const TOMBSTONES_EXPIRED = 'its last backup is older than delete.retention.ms, so compaction may have removed tombstones since then';

export interface RunTime {
  readonly now: number;
  readonly clockOffsetMs: number | null;
  /** What Kafka had deleted before this time is pruned. */
  readonly cutoff: number;
}

/** A config may have been changed at any time between two runs, so the values of both count. */
const bothConfigs = (copy: TopicCopy, { configs }: SourceTopic): readonly Pick<TopicCopy, 'config' | 'inherited'>[] =>
  configs === null ? [copy] : copy.partitions.length === 0 ? [configs] : [copy, configs];

/** Whether the topic was compacted at the last run or is now; null if its cleanup.policy is unknown. */
export function compactionSince(copy: TopicCopy, topic: SourceTopic): boolean | null {
  const answers = bothConfigs(copy, topic).map(compactionOf);
  return answers.includes(true) ? true : topic.configs && compactionOf(topic.configs);
}

/** Without its tombstone, a restore would bring a deleted key back. @param since when the last complete read began */
export function mayHaveMissedTombstones(copy: TopicCopy, topic: SourceTopic, since: number, { now, clockOffsetMs }: RunTime): boolean {
  const known = bothConfigs(copy, topic).flatMap((configs) => effectiveConfigOf(configs)['delete.retention.ms'] ?? []);
  const tombstoneMs = known.length === 0 ? DEFAULT_TOMBSTONE_MS : Math.min(...known.map(Number));
  const jump = clockOffsetMs === null ? 0 : clockOffsetMs - (copy.clockOffsetMs ?? clockOffsetMs);
  const elapsed = now - since + Math.max(0, jump);
  // After the clock was set back, the time in between is unknown.
  return elapsed < 0 || elapsed > tombstoneMs * SCHEDULE_TOLERANCE;
}

export const isSameTopic = (copy: TopicCopy, { topicId }: SourceTopic): boolean =>
  copy.topicId !== null && topicId !== null ? copy.topicId === topicId : copy.closedAt === null;

/** Whether the copy holds records from before the restore. Continuing it would then save them twice. */
function predatesRestore(copy: TopicCopy, record: RestoreRecord): boolean {
  // A run that fails saves its failures, so an unfinished copy without any comes from a rebuilt manifest.
  const isRebuilt = copy.isUnfinished === true && copy.failures.length === 0 && copy.restore === undefined;
  if (copy.inherited !== undefined && !isRebuilt) return copy.restore?.id !== restoreIdOf(record);
  // The manifest is rebuilt or from fams-ops 0.5.0, so only the offsets can tell.
  return record.partitions.every((restored, i) => (copy.partitions[i]?.next ?? 0) <= startOffsetOf(restored));
}

/** Null if the copy can be continued, as far as that is known before any fetch. */
export function reasonForNewCopy(copy: TopicCopy, topic: SourceTopic, time: RunTime): string | null {
  if (!isSameTopic(copy, topic)) return topic.restore === undefined ? 'it was deleted and created again' : 'it was restored';
  if (topic.restore !== undefined && predatesRestore(copy, topic.restore)) return 'it was restored';
  if (compactionSince(copy, topic) !== true) return null;
  const hasNewRecords = topic.partitions.some(({ end }, i) => (end ?? Infinity) > (copy.partitions[i]?.position ?? 0));
  // A failed run may have added records without their tombstones.
  if ((hasNewRecords || copy.failures.length > 0) && mayHaveMissedTombstones(copy, topic, copy.lastBackup, time)) return TOMBSTONES_EXPIRED;
  // Any file of a compacted topic may hold the latest value of a key, so only a whole copy can be pruned, once a newer one exists.
  return copy.firstBackup < time.cutoff ? 'it is compacted, and --keep can prune only whole copies of it' : null;
}

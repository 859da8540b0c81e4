// The copy of a topic as a run saves it in the manifest, and what the run reports about it.
import { isRepartitionTopic, indexByName } from '../../../model/queries/topics.js';
import { sumOver, type TopicCopy, type SavedGroup } from '../model/manifest.js';
import { sumOf, groupBy } from '../../../util/collections.js';
import { pluralize } from '../../../util/text.js';
import type { PartitionPass, TopicRun } from './topic-run.js';
import { partitionName } from '../../../model/plan/replicas.js';
import type { RunTime } from './new-copy.js';

export interface TopicAdditions {
  readonly newRecords: number;
  readonly newBytes: number;
  /** Offsets that retention deleted between two backups. */
  readonly lost: number;
}

/**
 * The offsets that Kafka deleted before they could be saved. Kafka Streams deletes the records of a repartition topic once its group has
 * committed them, which is no loss.
 * @param groups read as late as possible, because the purge follows the commit
 */
function lostOffsetsOf({ topic, partition, before, after, lostUpTo }: PartitionPass, groups: readonly SavedGroup[]): number {
  const lost = after.lost - before.lost;
  const owners = lost > 0 && isRepartitionTopic(topic) ? groups.filter(({ name }) => topic.startsWith(`${name}-`)) : [];
  const committed = Math.max(0, ...owners.map(({ offsets }) => offsets.find(([one]) => one === partition)?.[1] ?? 0));
  return Math.min(lost, Math.max(0, lostUpTo - committed));
}

/** By the id of each copy. @param laterGroups the topic's groups at the end of the run */
export function additionsOf({ passes, lostAfter }: TopicRun, laterGroups: readonly SavedGroup[]): ReadonlyMap<string, TopicAdditions> {
  const additions = new Map(lostAfter && [[lostAfter.copy, { newRecords: 0, newBytes: 0, lost: lostAfter.offsets }]]);
  for (const [copy, own] of groupBy(passes, (pass) => pass.copy))
    additions.set(copy, {
      newRecords: sumOf(own, ({ before, after }) => after.records - before.records),
      newBytes: sumOf(own, ({ before, after }) => after.bytes - before.bytes),
      lost: sumOf(own, (pass) => lostOffsetsOf(pass, laterGroups)),
    });
  return additions;
}

/** @param hasAllOffsets false if groups or the hot list could not be read */
export function finishedCopyOf(run: TopicRun, laterGroups: readonly SavedGroup[], hasAllOffsets: boolean, time: RunTime): TopicCopy {
  const { copy, topic, failures } = run;
  const keepsEarlier = !hasAllOffsets || failures.length > 0;
  const groups = markMovedGroups(topic.groups, laterGroups);
  const byPartition = groupBy(run.passes, ({ partition }) => String(partition));
  const partitions = copy.partitions.map((saved, partition) => {
    const passes = byPartition.get(String(partition)) ?? [];
    const purged = sumOf(passes, (pass) => pass.after.lost - pass.before.lost - lostOffsetsOf(pass, laterGroups));
    const lostUpTo = passes.findLast((pass) => lostOffsetsOf(pass, laterGroups) > 0)?.lostUpTo ?? saved.lostUpTo;
    return { ...saved, lost: Math.max(0, saved.lost - purged), lostUpTo };
  });
  return {
    ...copy,
    ...(topic.configs ?? { inherited: copy.inherited ?? {} }),
    ...(failures.length === 0 && { lastBackup: time.now, clockOffsetMs: time.clockOffsetMs ?? undefined, isUnfinished: undefined }),
    topicId: topic.topicId ?? copy.topicId,
    closedAt: null,
    replicationFactor: topic.replicationFactor,
    partitions,
    groups: keepsEarlier ? withEarlierOffsets(groups, copy.groups) : groups,
    hotList: topic.hotList ?? (keepsEarlier ? copy.hotList : null),
  };
}

/** `problems` make the backup of the topic incomplete. */
export interface TopicFindings {
  readonly problems: readonly string[];
  readonly notes: readonly string[];
}

/** An open transaction is a problem once it has blocked a partition for two runs. */
export function openTransactionFindings({ copy, before }: TopicRun): TopicFindings {
  const { topic, directory, partitions } = copy;
  const earlier = before.find((one) => one.directory === directory)?.partitions ?? [];
  const problems = partitions.flatMap(({ heldBack, position }, partition) =>
    heldBack > 0 && (earlier[partition]?.heldBack ?? 0) > 0 && earlier[partition]?.position === position
      ? [`A transaction has blocked ${partitionName({ topic, partition })} at offset ${position} since the previous backup.`]
      : [],
  );
  const count = sumOver(copy, 'heldBack');
  const note = `An open transaction holds back the last ${pluralize(count, 'offset')} of ${topic}. A later backup will add the committed records.`;
  return { problems, notes: count > 0 ? [note] : [] };
}

/** Offsets that could not be read keep their values from the previous run. */
function withEarlierOffsets(groups: readonly SavedGroup[], earlier: readonly SavedGroup[]): SavedGroup[] {
  const merged = new Map(indexByName(earlier));
  for (const group of groups) {
    const read = new Map(group.offsets);
    const { offsets = [], metadata = [] } = merged.get(group.name) ?? {};
    const isUnread = ([partition]: readonly [number, unknown]): boolean => !read.has(partition);
    merged.set(group.name, {
      ...group,
      offsets: [...group.offsets, ...offsets.filter(isUnread)],
      metadata: [...(group.metadata ?? []), ...metadata.filter(isUnread)],
    });
  }
  return [...merged.values()];
}

/** @param later the groups at the end of the run */
function markMovedGroups(groups: readonly SavedGroup[], later: readonly SavedGroup[]): SavedGroup[] {
  const byName = indexByName(later);
  return groups.map((group) => {
    const before = new Map(group.offsets);
    const hasMoved = byName.get(group.name)?.offsets.some(([partition, offset]) => before.get(partition) !== offset) === true;
    return hasMoved ? { ...group, hasMoved } : group;
  });
}

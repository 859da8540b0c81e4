// Pure: the group offsets that a copy keeps, and what they say about its records.
import type { SavedGroup } from '../../model/manifest.js';
import { indexByName, isRepartitionTopic } from '../../../model/queries/topics.js';
import type { PartitionCopier } from './copy-partition.js';

/** Offsets that could not be read keep their values from the previous run. */
export function withEarlierOffsets(groups: readonly SavedGroup[], earlier: readonly SavedGroup[]): SavedGroup[] {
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
export function markMovedGroups(groups: readonly SavedGroup[], later: readonly SavedGroup[]): SavedGroup[] {
  const byName = indexByName(later);
  return groups.map((group) => {
    const before = new Map(group.offsets);
    const hasMoved = byName.get(group.name)?.offsets.some(([partition, offset]) => before.get(partition) !== offset) === true;
    return hasMoved ? { ...group, hasMoved } : group;
  });
}

/**
 * The offsets that Kafka deleted before they could be saved. Kafka Streams deletes the records of a repartition topic once its group has
 * committed them, which is no loss.
 * @param groups read as late as possible, because the purge follows the commit
 */
export function lostOf({ job, saved, lostUpTo }: PartitionCopier, groups: readonly SavedGroup[]): number {
  const { topic, partition } = job;
  const lost = saved.lost - job.saved.lost;
  const owners = lost > 0 && isRepartitionTopic(topic) ? groups.filter(({ name }) => topic.startsWith(`${name}-`)) : [];
  const committed = owners.reduce((max, { offsets }) => Math.max(max, offsets.find(([one]) => one === partition)?.[1] ?? 0), 0);
  return Math.min(lost, Math.max(0, lostUpTo - committed));
}

// The group offsets that a copy keeps.
import type { SavedGroup } from '../model/manifest.js';
import { indexByName } from '../../model/queries/topics.js';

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

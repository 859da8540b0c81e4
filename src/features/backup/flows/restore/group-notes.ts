// Pure: what the plan of a restore says about the records that consumer groups will skip or read again.
import type { PartitionCopy, SavedGroup } from '../../model/manifest.js';
import { formatList, pluralize, escapeInvisibleChars } from '../../../../util/text.js';
import type { GroupWithOffsets } from '../../../../model/observed.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { decideGroup, groupsOf, wasInUse, type TranslatedGroup } from './groups.js';
import type { TopicRestore } from './plan-topic.js';
import { sumOf } from '../../../../util/collections.js';

const MAX_LISTED = 10;

type Skipped = (saved: PartitionCopy, offset: number) => number;

const widthAfter = (offset: number, from: number, next: number): number => Math.max(0, next - Math.max(from, offset));

/** Upper bounds of the records that a group had not read and will not get, with the reason. */
export const SKIPS: readonly (readonly [Skipped, string])[] = [
  [({ first, pruned }, offset) => Math.min(pruned, widthAfter(offset, 0, first)), 'that --keep has pruned'],
  [({ lost, lostUpTo = 0 }, offset) => Math.min(lost, widthAfter(offset, 0, lostUpTo)), 'that Kafka deleted before they were backed up'],
  [
    ({ gaps }, offset) =>
      Math.min(
        gaps?.records ?? 0,
        sumOf(gaps?.ranges ?? [], ({ from, next }) => widthAfter(offset, from, next)),
      ),
    'whose files were lost',
  ],
  [
    ({ truncated }, offset) => (truncated === undefined || offset > truncated.next ? 0 : Math.max(0, offset - truncated.from)),
    'that replaced truncated ones, if it committed its offset before the truncation',
  ],
  [
    ({ position, records, heldBack }, offset) => (offset > position + heldBack ? records : 0),
    'because its offset is beyond the end of the saved log',
  ],
];

const nameOf = ({ name }: Pick<SavedGroup, 'name'>): string => escapeInvisibleChars(name);

function savedOffsetNotes(topic: TopicRestore): readonly string[] {
  const { name, copy } = topic;
  if (name !== copy.topic)
    return copy.groups.length === 0 ? [] : [`${name} gets no group offsets. Those in the backup belong to ${copy.topic}.`];
  return SKIPS.flatMap(([skipped, reason]) => {
    const counts = copy.groups.flatMap((group) => {
      const count = sumOf(group.offsets, ([partition, offset]) =>
        sumOf(copy.partitions.slice(partition, partition + 1), (saved) => skipped(saved, offset)),
      );
      return count === 0 ? [] : [{ group, count }];
    });
    const notes = counts.map(
      ({ group, count }) => `Group ${nameOf(group)} will skip up to ${pluralize(count, 'record')} of ${name} ${reason}.`,
    );
    return notes.length > MAX_LISTED ? [...notes.slice(0, MAX_LISTED), `So will ${notes.length - MAX_LISTED} more groups.`] : notes;
  });
}

/** @param existing the groups of the target */
export function groupNotes(
  topics: readonly TopicRestore[],
  groups: readonly TranslatedGroup[],
  existing: ReadonlyMap<string, GroupWithOffsets>,
  now: number,
): readonly string[] {
  const moved = [
    ...new Set(
      topics
        .flatMap(groupsOf)
        .filter(({ hasMoved }) => hasMoved === true)
        .map(nameOf),
    ),
  ];
  const running = groups.filter((group) => decideGroup(group, existing.get(group.name), now).isRunning);
  return [
    ...topics.flatMap(savedOffsetNotes),
    ...(moved.length === 0
      ? []
      : [
          `These groups committed offsets while the backup ran, so they will process some records a second time: ${formatList(moved, MAX_LISTED)}.`,
        ]),
    ...(running.length === 0
      ? []
      : [`These groups are running, and get their offsets only once they are stopped: ${formatList(running.map(nameOf), MAX_LISTED)}.`]),
    ...staleOffsetNotes(
      topics,
      groups.filter((group) => !running.includes(group)),
      existing,
    ),
  ];
}

/** Offsets that the target has from before the restore, and that the restore does not replace. */
function staleOffsetNotes(
  topics: readonly TopicRestore[],
  restored: readonly TranslatedGroup[],
  existing: ReadonlyMap<string, GroupWithOffsets>,
): readonly string[] {
  const partitions = new Map(topics.flatMap((topic) => (wasInUse(topic) ? [] : topic.partitions)).map((one) => [partitionName(one), one]));
  const replaced = new Map(restored.map(({ name, offsets }) => [name, new Set(offsets.map(partitionName))]));
  return [...existing.values()].flatMap((group) => {
    const count = sumOf(group.partitions, (entry) => {
      const one = replaced.get(group.name)?.has(partitionName(entry)) === true ? undefined : partitions.get(partitionName(entry));
      return one === undefined ? 0 : Math.max(0, Math.min(one.to, entry.committed ?? 0) - one.base);
    });
    return count === 0
      ? []
      : [`Group ${nameOf(group)} keeps its offsets in this cluster, and will skip up to ${pluralize(count, 'restored record')}.`];
  });
}

// The offsets that the groups of a plain program need for a saved state, in the topics that the cluster will have.
import type { CheckpointRestoreContext, RestoredLog } from '../../../backup/flows/participants.js';
import type { OffsetToCommit } from '../../../../model/observed.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { groupBy } from '../../../../util/collections.js';
import { escapeInvisibleChars, formatList, pluralize } from '../../../../util/text.js';
import { translateOffsets } from '../../model/changes.js';
import type { SavedProgramGroup } from '../../model/program-groups.js';
import { mergeTranslations, translateTopic, type Translation } from './translate.js';

export interface GroupPosition extends Pick<SavedProgramGroup, 'name' | 'kind' | 'claim'> {
  readonly offsets: readonly OffsetToCommit[];
  /** The topics in which its saved offsets mean nothing. */
  readonly unplaced: readonly string[];
}

type SavedOffsets = SavedProgramGroup['offsets'];

/** @param savedAt when the backup run began, in epoch ms */
export async function translateProgramGroups(
  groups: readonly SavedProgramGroup[],
  savedAt: number,
  context: CheckpointRestoreContext,
): Promise<{ readonly positions: readonly GroupPosition[]; readonly translation: Translation }> {
  const positions: GroupPosition[] = [];
  const parts: Partial<Translation>[] = [];
  for (const group of groups) {
    const offsets: OffsetToCommit[] = [];
    const unplaced: string[] = [];
    for (const [topic, saved] of groupBy(group.offsets, (one) => one.topic)) {
      const placed = await place(topic, saved, savedAt, context);
      offsets.push(...placed.offsets);
      unplaced.push(...(placed.translation.unplaced ?? []));
      if (group.claim === 'own') parts.push(placed.translation);
    }
    positions.push({ ...group, offsets, unplaced });
  }
  return { positions, translation: mergeTranslations(parts) };
}

/** A topic that was emptied and restored keeps its id, and has the restored records after its earlier offsets. */
const isFromBeforeRestore = (saved: SavedOffsets, savedAt: number, { copy, partitions }: RestoredLog): boolean =>
  saved.every(({ partition, offset }) => offset <= (partitions[partition]?.base ?? 0)) && savedAt <= copy.lastBackup;

async function place(
  topic: string,
  saved: SavedOffsets,
  savedAt: number,
  context: CheckpointRestoreContext,
): Promise<{ readonly offsets: readonly OffsetToCommit[]; readonly translation: Partial<Translation> }> {
  const log = await context.logOf(topic);
  const topicId = saved[0]?.topicId;
  const isSameTopic = topicId === context.topicIds.get(topic);
  if (log !== null && log.copy.topicId === topicId && (!isSameTopic || isFromBeforeRestore(saved, savedAt, log))) {
    const translation = await translateTopic(log, saved, false);
    const before = Object.fromEntries(saved.map(({ partition, offset }) => [partition, offset]));
    const after = translateOffsets(before, translation.moves[0]?.partitions ?? {}) ?? {};
    return { offsets: saved.flatMap((one) => [after[one.partition] ?? []].flat().map((offset) => ({ ...one, offset }))), translation };
  }
  if (!isSameTopic) {
    const found = log === null ? await Promise.all(saved.map(context.offsetInCopyOf)) : [null];
    if (!found.includes(null)) return { offsets: saved.map((one, i) => ({ ...one, offset: found[i] ?? 0 })), translation: {} };
    const warning = `Its saved offsets in ${topic} are those of another topic of that name than the cluster will have, so its state may lack records or count them twice.`;
    return { offsets: [], translation: { unplaced: [topic], warnings: [warning] } };
  }
  const starts = await context.logStartsOf(saved);
  const deleted = saved.reduce((sum, { offset }, i) => sum + Math.max(0, (starts[i] ?? 0) - offset), 0);
  const warnings = [
    ...(starts.includes(null) ? [`It is unknown whether Kafka still has its unread records of ${topic}.`] : []),
    ...(deleted === 0 ? [] : [`Kafka has deleted up to ${pluralize(deleted, 'record')} of ${topic} that this state has not counted.`]),
  ];
  return { offsets: saved, translation: { warnings } };
}

/** A group that may be another consumer's goes back only in the topics whose offsets the restore sets anyway. */
const isSettable = ({ claim }: GroupPosition, topic: string, { topics }: CheckpointRestoreContext): boolean =>
  claim === 'own' || (claim === 'possible' && topics.includes(topic));

/** Names the groups whose offsets go back, and those that stay although they may be ahead of the state. */
export async function describeGroupPositions(
  positions: readonly GroupPosition[],
  context: CheckpointRestoreContext,
): Promise<readonly string[]> {
  const existing = await context.readGroups();
  const isLeftAhead = (group: GroupPosition): boolean => {
    const targets = new Map(group.offsets.map((one) => [partitionName(one), one.offset]));
    return (
      group.offsets.some(({ topic }) => context.topics.includes(topic) && !isSettable(group, topic, context)) ||
      (existing.get(group.name)?.partitions ?? []).some(
        (one) => !isSettable(group, one.topic, context) && (one.committed ?? 0) > (targets.get(partitionName(one)) ?? 0),
      )
    );
  };
  const namesOf = (groups: readonly GroupPosition[]): string => formatList(groups.map(({ name }) => escapeInvisibleChars(name)));
  const set = positions.filter((group) => group.offsets.some(({ topic }) => isSettable(group, topic, context)));
  const left = positions.filter(isLeftAhead);
  return [
    set.length === 0
      ? 'No offsets are known to belong with that state. If the program keeps any in its files, check that they fit the topics.'
      : `The offsets of ${namesOf(set)} go back to that time, as after a crash, so its output since then repeats.`,
    ...(left.length === 0
      ? []
      : [
          `The offsets of ${namesOf(left)} do not go back, because another consumer or a changelog may depend on them. If its files depend on them too, they lack the records since then; "fams-ops groups reset" replays those.`,
        ]),
  ];
}

/** Runs once the records and the groups of the topics are restored. */
export async function commitGroupPositions(positions: readonly GroupPosition[], context: CheckpointRestoreContext): Promise<void> {
  const existing = await context.readGroups();
  const { topics } = await context.readIds();
  for (const group of positions) {
    const committed = (existing.get(group.name)?.partitions ?? []).filter((one) => one.committed !== null && topics.has(one.topic));
    const current = new Map(committed.map((one) => [partitionName(one), one.committed ?? 0]));
    const saved = new Set(group.offsets.map(partitionName));
    // The state has no record of a partition that the group has begun to read since.
    const begun = committed.filter((one) => !saved.has(partitionName(one)) && !group.unplaced.includes(one.topic));
    const wanted = [...group.offsets, ...begun.map(({ topic, partition }) => ({ topic, partition, offset: 0 }))]
      .filter(({ topic }) => isSettable(group, topic, context))
      .filter((one) => group.claim === 'own' || one.offset < (current.get(partitionName(one)) ?? 0));
    if (wanted.length === 0) continue;
    // Before the log start, auto.offset.reset would decide, which by default skips to the end.
    const starts = await context.logStartsOf(wanted);
    await context.commit(
      group,
      wanted.map((one, i) => ({ ...one, offset: Math.max(one.offset, starts[i] ?? 0) })),
    );
  }
}

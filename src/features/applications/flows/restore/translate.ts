// Translates the positions of queries to the offsets that the records of a backup have after a restore.
import type { CheckpointRestoreContext, RestoredLog } from '../../../backup/flows/participants.js';
import { SKIPS } from '../../../backup/flows/restore/group-notes.js';
import { recordsOfSlice } from '../../../backup/live/partition-reader.js';
import { effectiveConfigOf } from '../../../backup/model/copies.js';
import { groupBy, sumOf } from '../../../../util/collections.js';
import { sha256 } from '../../../../util/sha256.js';
import { pluralize } from '../../../../util/text.js';
import { afterMoves, isApplied, LAST_OFFSET, pointRuns, type Move, type OffsetRun } from '../../model/changes.js';
import type { CheckpointDescription } from '../../model/checkpoint.js';
import { setPositionHint } from '../../model/consequences.js';
import { isOnDisk } from '../../model/places.js';
import { offsetsIn, type SourceOffset, type StoredQuery } from '../../model/queries.js';
import { isBeforeRestoredRecords, positionCaseOf } from './position-case.js';

/** For each topic. Every command reads the pending changes, up to 4 MiB. */
const MAX_RUNS = 20_000;

/** A topic that the restore creates has no id until then. */
export type PlannedMove = Pick<Move, 'topic' | 'fromTopicId' | 'partitions' | 'unlessAfter'> & { readonly log: RestoredLog };

export interface Translation {
  readonly moves: readonly PlannedMove[];
  /** The topics of which the queries have read records that are not restored. */
  readonly ahead: readonly string[];
  /** The topics in which a query has no position. */
  readonly unplaced: readonly string[];
  readonly warnings: readonly string[];
}

const digestOf = (value: unknown): string => sha256(JSON.stringify(value)).slice(0, 12);

/** A topic's id and its last restore tell which records its offsets mean, in any backup directory. The id of a copy does not. */
const movePrefixOf = ({ topicId, restore }: RestoredLog['copy'], toTopicId: string | null | undefined): string =>
  digestOf([topicId, restore?.id, toTopicId]);

/** The same in each run of one restore, so that no position is translated twice. */
export const moveIdOf = ({ copy, partitions }: RestoredLog, topicId: string | undefined): string =>
  movePrefixOf(copy, topicId) + digestOf([copy.directory, partitions.map(({ base }, i) => base - (copy.partitions[i]?.pruned ?? 0))]);

/** After a restore of the copy into its emptied topic, the checkpoint has the copy's topic id, but no longer its offsets. */
const inPlaceMovePrefixOf = ({ copy }: RestoredLog): string => movePrefixOf(copy, copy.topicId);

/** Applied or pending. */
const hasMove = ({ record, moves }: CheckpointDescription, id: string): boolean =>
  isApplied(id, record) || moves.some((move) => move.id === id);

const wasMovedInPlace = ({ record, moves }: CheckpointDescription, log: RestoredLog): boolean =>
  [...(record['changes'] ?? '').split(','), ...moves.map(({ id }) => id)].some((id) => id.startsWith(inPlaceMovePrefixOf(log)));

/** @param isSaved whether the checkpoint is from the backup. One that stays on S3 may then have gone on since */
export async function translateCheckpoint(
  name: string,
  checkpoint: CheckpointDescription,
  isSaved: boolean,
  context: CheckpointRestoreContext,
): Promise<Translation> {
  const queries = afterMoves(checkpoint);
  const parts: Partial<Translation>[] = [];
  for (const topic of new Set(queries.flatMap(({ topicIds }) => Object.keys(topicIds)))) {
    const log = await context.logOf(topic);
    const currentId = context.topicIds.get(topic);
    const isDone = log !== null && hasMove(checkpoint, moveIdOf(log, currentId));
    const isTranslated = isDone || (log !== null && wasMovedInPlace(checkpoint, log));
    const readers = queries.filter(({ topicIds }) => Object.hasOwn(topicIds, topic));
    const cases = groupBy(readers, (query) =>
      positionCaseOf({ topicId: query.topicIds[topic], offsets: offsetsOf(topic, [query]), isSaved, isTranslated }, currentId, log),
    );
    const moving: readonly StoredQuery[] = cases.get('translate') ?? [];
    const staying: readonly StoredQuery[] = cases.get('keep') ?? [];
    const mayHaveAdvanced = isSaved && moving.some(({ location }) => !isOnDisk(location));
    if (log !== null && moving.length > 0) parts.push(await translateTopic(log, offsetsOf(topic, moving), mayHaveAdvanced));
    if (cases.has('unplaced'))
      parts.push({
        unplaced: [topic],
        warnings: [
          `Its offsets in ${topic} are those of another topic of that name than the cluster will have, so it will be held until the topic that it has read is restored. Or ${setPositionHint(name, topic)}`,
        ],
      });
    if (staying.length > 0 && log !== null && context.topics.includes(topic))
      parts.push({ warnings: rereadWarnings(name, log, offsetsOf(topic, staying), isDone) });
    if (staying.length > 0 && isSaved) parts.push({ warnings: await expiryWarnings(name, topic, offsetsOf(topic, staying), context) });
  }
  return mergeTranslations(parts);
}

/** For queries whose offsets are already those of the topic that is restored. @param isTranslated by an earlier run of this restore */
function rereadWarnings(name: string, log: RestoredLog, offsets: readonly SourceOffset[], isTranslated: boolean): readonly string[] {
  const [{ topic }, { isFinished }] = [log.copy, log];
  if (isTranslated)
    return isFinished
      ? []
      : [
          `An earlier run has translated its offsets in ${topic}. It takes the records that this run adds for new ones, even if it had read them.`,
        ];
  const hasReadNone = log.partitions.some(({ base }) => base > 0) && isBeforeRestoredRecords(offsets, log);
  return !isFinished || hasReadNone ? [readsAgainWarning(name, topic)] : [];
}

/** Drops the pending translations of topics that get more records, as with a later --until, so that they are made again. */
export async function withoutProvisionalMoves(
  { moves, queries }: CheckpointDescription,
  context: CheckpointRestoreContext,
): Promise<readonly Move[]> {
  const kept: Move[] = [];
  for (const move of moves) {
    const log = await context.logOf(move.topic);
    const isProvisional =
      log?.isFinished === false &&
      move.id === moveIdOf(log, context.topicIds.get(move.topic)) &&
      move === moves.findLast(({ topic }) => topic === move.topic);
    if (!isProvisional || !queries.every(({ location }) => isOnDisk(location))) kept.push(move);
  }
  return kept;
}

export const readsAgainWarning = (name: string, topic: string): string =>
  `It will take the restored records of ${topic} for new ones. To go back to its saved state instead, run "fams-ops stop ${name}" first, and restore with --applications ${name} afterwards.`;

export const mergeTranslations = (parts: readonly Partial<Translation>[]): Translation => ({
  moves: parts.flatMap(({ moves = [] }) => moves),
  ahead: parts.flatMap(({ ahead = [] }) => ahead),
  unplaced: parts.flatMap(({ unplaced = [] }) => unplaced),
  warnings: parts.flatMap(({ warnings = [] }) => warnings),
});

const offsetsOf = (topic: string, queries: readonly StoredQuery[]): readonly SourceOffset[] =>
  offsetsIn(queries.flatMap(({ positions }) => positions)).filter((one) => one.topic === topic);

async function expiryWarnings(
  name: string,
  topic: string,
  offsets: readonly SourceOffset[],
  context: CheckpointRestoreContext,
): Promise<readonly string[]> {
  const starts = await context.logStartsOf(offsets);
  if (starts.includes(null))
    return [`It is unknown whether Kafka still has its unread records of ${topic}, because a partition could not be read.`];
  const count = sumOf([...offsets.entries()], ([i, { offset }]) => Math.max(0, (starts[i] ?? 0) - offset));
  if (count === 0) return [];
  return [
    `Kafka has deleted up to ${pluralize(count, 'record')} of ${topic} that this state has not counted. To go on without them, run "fams-ops groups reset ${name} --topic ${topic} --to +0" before "fams-ops launch".`,
  ];
}

/** @param mayHaveAdvanced whether any later offset must be translated too */
export async function translateTopic(
  log: RestoredLog,
  offsets: readonly Omit<SourceOffset, 'topic'>[],
  mayHaveAdvanced: boolean,
): Promise<Translation> {
  const { topic, topicId, partitions: saved } = log.copy;
  const partitions: Record<string, readonly OffsetRun[]> = {};
  let isAhead = offsets.some(({ partition, offset }) => offset > (saved[partition]?.position ?? 0));
  for (const [partition, restored] of log.partitions.entries()) {
    const { reader, base, to } = restored;
    const own = offsets.filter((one) => one.partition === partition).map(({ offset }) => offset);
    // A query reads a partition that it has not seen yet from its start, and one with the option `assign` never does.
    if (own.length === 0 && !mayHaveAdvanced) continue;
    const indexes = await reader.indexesOf(own);
    isAhead ||= [...indexes.values()].some((index) => base + index > to);
    partitions[partition] = mayHaveAdvanced
      ? await runsFrom(own.length === 0 ? 0 : Math.min(...own), restored, MAX_RUNS / log.partitions.length)
      : pointRuns([...indexes].map(([offset, index]) => [offset, Math.min(to, base + index)]));
  }
  return {
    moves: [{ topic, fromTopicId: topicId ?? '', partitions, unlessAfter: inPlaceMovePrefixOf(log), log }],
    ahead: isAhead ? [topic] : [],
    unplaced: [],
    warnings: await skipWarnings(log, offsets),
  };
}

/** The range of the first file also covers what Kafka had deleted before the first backup. */
async function firstOffsetOf({ reader }: RestoredLog['partitions'][number]): Promise<number | undefined> {
  for await (const slice of reader.slices(0, 1)) return recordsOfSlice(slice)[0]?.offset;
  return undefined;
}

/** Spark fails at a position that Kafka has deleted. A translated one is valid, so only the plan can tell of the loss. */
async function skipWarnings(log: RestoredLog, offsets: readonly Omit<SourceOffset, 'topic'>[]): Promise<readonly string[]> {
  const { topic, partitions } = log.copy;
  const starts: (number | undefined)[] = [];
  for (const [partition, restored] of log.partitions.entries())
    starts.push(effectiveConfigOf(log.copy)['cleanup.policy'] === 'compact' ? partitions[partition]?.first : await firstOffsetOf(restored));
  const slowest = partitions.map((saved, partition) => {
    const own = offsets.filter((one) => one.partition === partition).map(({ offset }) => offset);
    const isAddedSince = offsets.every((one) => one.partition < partition);
    return { saved, offset: isAddedSince ? 0 : Math.min(saved.position, ...own), start: starts[partition] ?? saved.position };
  });
  const counts = [
    [sumOf(slowest, ({ offset, start }) => Math.max(0, start - offset)), 'from before the oldest one in the backup'] as const,
    ...SKIPS.map(
      ([skipped, reason]) => [sumOf(slowest, ({ saved, offset, start }) => skipped(saved, Math.max(offset, start))), reason] as const,
    ),
  ];
  return counts.flatMap(([count, reason]) =>
    count === 0 ? [] : [`It will skip up to ${pluralize(count, 'record')} of ${topic} ${reason}.`],
  );
}

/** A run for each stretch of consecutive offsets. Beyond the limit, only the end is translated, and a query before it is held. */
async function runsFrom(
  first: number,
  { reader, base, to }: RestoredLog['partitions'][number],
  limit: number,
): Promise<readonly OffsetRun[]> {
  const index = (await reader.indexesOf([first])).get(first) ?? 0;
  const runs: OffsetRun[] = [];
  let start = first;
  let next = first;
  let target = Math.min(to, base + index);
  for await (const slice of reader.slices(index, to - base))
    for (const { offset } of recordsOfSlice(slice)) {
      if (offset > next) {
        if (runs.length < limit) runs.push([start, offset - 1, target, next - start]);
        target += next - start;
        start = offset;
      }
      next = offset + 1;
    }
  return [...runs, [start, LAST_OFFSET, target, next - start]];
}

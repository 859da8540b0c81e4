// Decides what a restore means for a query's offsets in one topic. A wrong case makes the query skip records or count them twice.
//
// Example: the backup has the offsets 100 to 199 of the topic with id A.
//
//   the restore writes them to         the query has read   case        it goes on at
//   a new topic B, as 0 to 99          A up to 150          translate   B 50
//   a new topic B, as 0 to 99          B up to 50           keep        B 50, because an earlier run has translated it
//   A, since emptied, as 200 to 299    A up to 150          translate   A 250
//   A, since emptied, as 200 to 299    A up to 230          keep        A 230, because it has begun on the restored records
//   either                             C up to 70           unplaced    nowhere: the launcher holds the application
import type { SourceOffset } from '../../model/queries.js';

export type PositionCase = 'translate' | 'keep' | 'unplaced';

export interface QueryPosition {
  /** The id of the topic that the query has read under this name. */
  readonly topicId: string | undefined;
  readonly offsets: readonly SourceOffset[];
  /** Whether the checkpoint is from the backup. Otherwise it has survived on its host. */
  readonly isSaved: boolean;
  /** Whether a restore of this copy has already moved the checkpoint's offsets. */
  readonly isTranslated: boolean;
}

/** The part of a `RestoredLog` that decides. */
interface Restored {
  readonly copy: { readonly topicId: string | null };
  /** Whether an earlier run has written all records. */
  readonly isFinished: boolean;
  /** `base` is the offset of the first restored record. */
  readonly partitions: readonly { readonly base: number }[];
}

/** @param currentId the topic's id before this run; undefined if the run creates it. @param log null if the topic is not restored */
export function positionCaseOf(position: QueryPosition, currentId: string | undefined, log: Restored | null): PositionCase {
  const hasReadCurrentTopic = position.topicId === currentId;
  const hasOffsetsOfCopy = log !== null && position.topicId === log.copy.topicId && !position.isTranslated;
  if (!hasOffsetsOfCopy) return hasReadCurrentTopic ? 'keep' : 'unplaced';
  if (!hasReadCurrentTopic) return 'translate';

  // The topic was emptied and has kept its id, so the id does not tell whether the query has read it before or after the restore.
  const mayHaveRunSinceRestore = !position.isSaved && log.isFinished;
  if (mayHaveRunSinceRestore) return 'keep';
  return isBeforeRestoredRecords(position.offsets, log) ? 'translate' : 'keep';
}

export const isBeforeRestoredRecords = (offsets: readonly SourceOffset[], { partitions }: Restored): boolean =>
  offsets.every(({ partition, offset }) => offset <= (partitions[partition]?.base ?? 0));

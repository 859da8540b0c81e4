// Chooses the saved checkpoint of an application that fits the records that the cluster will have.
import type { CheckpointRestoreContext } from '../../../backup/flows/participants.js';
import { locatedEntriesOf, lostDataFilesOf, openCheckpoint, type SavedCheckpoint } from '../../../backup/live/checkpoint-files.js';
import { orIfDamaged } from '../../../backup/live/files.js';
import { formatLocalTime } from '../../../../util/local-time.js';
import { checkpointDescriptionSchema, type CheckpointDescription } from '../../model/checkpoint.js';
import { translateCheckpoint, type Translation } from './translate.js';

export interface Candidate {
  readonly saved: SavedCheckpoint;
  readonly description: CheckpointDescription;
  readonly translation: Translation;
}

type Fit = Pick<Candidate, 'saved' | 'translation'>;

/** A query without a position is worse than one that has counted records which are gone. */
const misfitOf = ({ translation: { unplaced, ahead } }: Fit): number => 2 * unplaced.length + Math.min(1, ahead.length);

interface Choice<T> {
  readonly chosen: T | null;
  readonly warnings: readonly string[];
}

export const chooseSavedCheckpoint = (name: string, context: CheckpointRestoreContext): Promise<Choice<Candidate>> =>
  chooseSaved(name, context, async (saved) => {
    const description = checkpointDescriptionSchema.safeParse(saved.description).data;
    return description ? { saved, description, translation: await translateCheckpoint(name, description, true, context) } : null;
  });

/** The newest of those that fit best. @param evaluate returns null for an unknown format */
export async function chooseSaved<T extends Fit>(
  name: string,
  context: CheckpointRestoreContext,
  evaluate: (saved: SavedCheckpoint) => Promise<T | null>,
): Promise<Choice<T>> {
  const { backups, until, topics } = context;
  const entries = (await locatedEntriesOf(backups)).filter(({ application }) => application === name);
  const earlier = entries.filter(({ at }) => at <= (until ?? Infinity));
  const warnings: string[] = [];
  let chosen: T | null = null;
  // With restored topics, a later checkpoint is better than none, and the plan says what it has counted.
  for (const entry of earlier.length > 0 || topics.length === 0 ? earlier.toReversed() : entries.slice(0, 1)) {
    const saved = await openCheckpoint(entry.dir, entry).catch(orIfDamaged(null));
    const candidate = saved === null || (await lostDataFilesOf(saved)).size > 0 ? null : await evaluate(saved);
    if (candidate === null) {
      if (warnings.length === 0)
        warnings.push(
          `Its checkpoint of ${formatLocalTime(entry.at)} is damaged or has an unknown format; see "fams-ops backup DIR --check".`,
        );
      continue;
    }
    if (chosen === null || misfitOf(candidate) < misfitOf(chosen)) chosen = candidate;
    if (misfitOf(chosen) === 0) break;
  }
  if (chosen !== null && earlier.length === 0)
    warnings.push('The backup has no checkpoint of it from before that time, so this is its oldest.');
  if (chosen !== null && warnings.length === 0 && chosen.saved.entry !== earlier.at(-1))
    warnings.push('Its later checkpoints in the backup do not fit the records that the cluster will have.');
  return { chosen, warnings };
}

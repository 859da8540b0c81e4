// What a restore says of an application, whether its state is that of queries or of a plain program.
import type { ApplicationRestore, CheckpointRestoreContext } from '../../../backup/flows/participants.js';
import { AppError } from '../../../../errors/app-error.js';
import { formatList } from '../../../../util/text.js';
import { startOverHint } from '../../model/consequences.js';

export const unchanged = (name: string, ...warnings: readonly string[]): ApplicationRestore => ({
  name,
  checkpoint: 'unchanged',
  savedAt: null,
  warnings,
  apply: null,
});

const LISTS_APPLICATIONS = '"fams-ops backup DIR --check" lists the saved applications. Restore a renamed one under its old name.';

export const noSavedStateError = (
  name: string,
  { until }: CheckpointRestoreContext,
  warnings: readonly string[],
  hint = LISTS_APPLICATIONS,
): AppError =>
  new AppError('USAGE', `The backup has no usable checkpoint of application ${name}${until === null ? '' : ' from before that time'}.`, {
    todo: [...warnings, hint, startOverHint(name)],
  });

/** @param host of one instance among several */
export const runningError = (name: string, host?: string): AppError =>
  new AppError('RISK_REFUSED', `Application ${name} is running${host === undefined ? '' : ` on ${host}`}. Nothing was changed.`, {
    todo: [
      `To replace its state with that of the backup, run "fams-ops stop ${name}" first.`,
      ...(host === undefined ? [] : ['To restore only an instance that is stopped or held, name its host with --limit.']),
    ],
  });

/** The restore of a topic sets the offsets back, so a program that keeps its files would count the records since the backup twice. */
export const newerFilesError = (name: string, inputs: readonly string[], { isWholeBackup }: CheckpointRestoreContext): AppError =>
  new AppError(
    'RISK_REFUSED',
    `The files of application ${name} do not fit the offsets that it would get in ${formatList(inputs)}, so it could count records twice. Nothing was changed.`,
    {
      todo: [
        isWholeBackup
          ? `To go back to its saved state, run "fams-ops stop ${name}", add --allow data-loss, and afterwards restore again with --applications ${name}.`
          : `To go back to its saved state too, run "fams-ops stop ${name}" and add --applications ${name}.`,
        'To keep its files, as for a program that recognizes repeated records, add --allow data-loss.',
      ],
    },
  );

/** Like `newerFilesError`, if the backup has no state to go back to. */
export const unsavedFilesError = (name: string, inputs: readonly string[]): AppError =>
  new AppError(
    'RISK_REFUSED',
    `The backup lacks the files of application ${name}. Those that it has now do not fit the offsets that it would get in ${formatList(inputs)}, so it could count records twice. Nothing was changed.`,
    { todo: ['To keep its files, as for a program that recognizes repeated records, add --allow data-loss.'] },
  );

export const partialStateError = (name: string, unsaved: readonly string[]): AppError =>
  new AppError('RISK_REFUSED', `The backup of application ${name} lacks ${formatList(unsaved)}. Nothing was changed.`, {
    todo: ['To restore the rest of its state, and let it continue without that, add --allow data-loss.'],
  });

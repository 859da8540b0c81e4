// What a restore says of an application, whether its state is that of queries or of a plain program.
import type { ApplicationRestore, CheckpointRestoreContext } from '../../../backup/flows/participants.js';
import { AppError } from '../../../../errors/app-error.js';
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

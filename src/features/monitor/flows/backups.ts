// The monitor's backups and off-site copies, one after the other.
import { z } from 'zod';
import { DAY_MS, HOUR_MS } from '../../../util/units.js';
import { BACKUP_MS, runStep } from '../live/steps.js';
import { afterRun, followsFromOutage, isGapDelivered, isJobDue, newJob, OFF_SITE, type BackupTarget } from '../model/jobs.js';
import type { BackupSettings } from '../model/settings.js';
import { backupResultSchema, type Job, type StepError } from '../model/state.js';
import type { MonitorContext } from './context.js';

const REMEDIES: Readonly<Record<string, string>> = {
  DATA_REFUSED: 'If the cluster was rebuilt, restore its data from this backup first. Then set another monitor.backup.directory.',
  OUTPUT_FAILED:
    'Free up space or fix the permissions, but delete no file of the backup. Or shorten monitor.backup.keep, and lower its reserve until a backup has pruned.',
};

const copyResultSchema = z.object({ isPruningPostponed: z.boolean().optional() });

const jobOf = ({ state }: MonitorContext, name: string): Job => state.jobs[name] ?? newJob(Date.now());

const updateJob = (context: MonitorContext, name: string, changes: Partial<Job>): void =>
  context.update({ jobs: { ...context.state.jobs, [name]: { ...jobOf(context, name), ...changes } } });

/** Gives a job that had to wait for something else the time to catch up, unless its age has been reported. */
function queue(context: MonitorContext, name: string, hasWaited: boolean): void {
  const isReported = context.state.tracks.some(({ problem, incident }) => problem.target === name && incident !== null);
  updateJob(context, name, { nextAt: 0, ...(hasWaited && !isReported && { since: Date.now() }) });
}

/** After an outage of its cluster. */
export function resumeJob(context: MonitorContext, name: string): void {
  if (followsFromOutage(jobOf(context, name))) queue(context, name, true);
}

/** @param copyMs no backup starts during a copy, so one that hangs is ended. restic keeps what it has uploaded */
export async function runDueJobs(context: MonitorContext, targets: readonly BackupTarget[], copyMs = HOUR_MS): Promise<void> {
  const { backup } = context.state.settings;
  if (backup === null) return;
  const run = async (name: string, work: () => Promise<StepError | null>): Promise<void> => {
    const startedAt = Date.now();
    updateJob(context, name, {});
    const error = await work();
    if (context.program.signal.aborted) return;
    updateJob(context, name, afterRun(jobOf(context, name), error, backup.everyMs, [startedAt, Date.now()]));
    context.logEvent(`${name === OFF_SITE ? 'off-site copy' : `backup to ${name}`}: ${error?.message ?? 'complete'}`);
  };
  for (const target of targets)
    if (isJobDue(jobOf(context, target.directory), backup.everyMs, Date.now()))
      await run(target.directory, () => backUp(context, target, backup));
  const copy = context.state.jobs[OFF_SITE];
  if (targets.some(({ directory }) => jobOf(context, directory).error?.code === 'BACKUP_INVALID')) return;
  if (
    backup.restic === false ||
    copy === undefined ||
    !(copy.nextAt === 0 || (copy.error !== null && isJobDue(copy, backup.everyMs, Date.now())))
  )
    return;
  await run(OFF_SITE, async () => {
    const { cluster, prunedAt } = context.state;
    // The copies of a partial backup must not displace the last complete one.
    const prunes = Math.abs(Date.now() - prunedAt) >= DAY_MS && targets.every(({ directory }) => jobOf(context, directory).error === null);
    const step = {
      kind: OFF_SITE,
      backup,
      cluster,
      directories: [
        ...new Set([
          backup.directory,
          ...targets.map(({ directory }) => directory).filter((one) => jobOf(context, one).succeededAt !== null),
        ]),
      ],
      creates: copy.succeededAt === null,
      prunes,
    } as const;
    const deadlineMs = Math.max(copyMs, Math.min(backup.everyMs, DAY_MS));
    const { value, error } = await runStep(step, copyResultSchema, { inventory: context.files.inventory, deadlineMs }, context.program);
    if (prunes && error === null && value.isPruningPostponed !== true) context.update({ prunedAt: Date.now() });
    return error;
  });
}

async function backUp(
  context: MonitorContext,
  { inventory, directory }: BackupTarget,
  settings: BackupSettings,
): Promise<StepError | null> {
  const { value, error } = await runStep(
    { kind: 'backup', backup: { ...settings, directory }, creates: jobOf(context, directory).succeededAt === null },
    backupResultSchema,
    { inventory, deadlineMs: BACKUP_MS },
    context.program,
  );
  if (error !== null) return { ...error, remedy: REMEDIES[error.code] ?? error.remedy };
  const copy = jobOf(context, OFF_SITE);
  const isComplete = value.missing.length === 0;
  // A partial backup is copied too, but not after each retry.
  if (settings.restic !== false && (isComplete || isJobDue(copy, settings.everyMs, Date.now())))
    queue(context, OFF_SITE, copy.error === null && copy.nextAt !== 0);
  if (value.lost.length > 0 || isGapDelivered(context.state, directory))
    updateJob(context, directory, { loss: value.lost.slice(0, 3).join(' ') || null });
  const remedy = `See "fams-ops verify", and "fams-ops backup ${directory}" on the monitor's machine.`;
  return isComplete ? null : { code: 'NOT_READY', message: `The backup is partial. ${value.missing.slice(0, 3).join(' ')}`, remedy };
}

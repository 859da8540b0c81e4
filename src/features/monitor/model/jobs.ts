// When a backup or an off-site copy is due, and when it is a problem.
import { join } from 'node:path';
import { ownProblem, type CheckResult, type Job, type MonitorState, type Problem, type StepError } from './state.js';

export const OFF_SITE = 'off-site';

const RETRY_MS = 300_000;
const MIN_MARGIN_MS = 120_000;

export interface BackupTarget {
  readonly cluster: string;
  readonly inventory: string;
  readonly directory: string;
}

/**
 * A directory has the backup of one cluster. The other cluster of a pair is backed up while it is the primary, and its own one stays
 * backed up for the topics that are not mirrored, unless it is lost.
 */
export function backupTargetsOf(
  { cluster, peer, settings: { backup } }: Pick<MonitorState, 'cluster' | 'peer' | 'settings'>,
  inventory: string,
  results: readonly CheckResult[],
): readonly BackupTarget[] {
  if (backup === null) return [];
  const own = { cluster, inventory, directory: backup.directory };
  if (peer?.isPrimary !== true) return [own];
  const isLost = results.some((result) => result.cluster === cluster && !result.isReachable);
  return [
    ...(isLost ? [] : [own]),
    { cluster: peer.name, inventory: peer.inventory, directory: join(backup.directory, `cluster-${peer.name}`) },
  ];
}

export const newJob = (now: number): Job => ({ since: now, succeededAt: null, nextAt: now, error: null, loss: null });

/** Also if the interval was shortened, or the clock was set back. */
export const isJobDue = ({ nextAt }: Job, everyMs: number, now: number): boolean => now >= nextAt || nextAt - now > everyMs;

/** Missed runs are made up once. */
export const afterRun = (job: Job, error: StepError | null, everyMs: number, [startedAt, now]: readonly [number, number]): Job =>
  error === null
    ? { ...job, error, since: now, succeededAt: now, nextAt: startedAt + everyMs }
    : { ...job, error, nextAt: now + Math.min(everyMs, RETRY_MS) };

/** Whether an outage of the cluster or an invalid inventory would explain it. */
export const followsFromOutage = ({ error }: Job): boolean =>
  /^(HOST|INVENTORY|NOT_READY|WIRE_FAILED|GATE_TIMEOUT)/.test(error?.code ?? '');

/** Only one run finds a gap, so it stays a problem until a receiver has accepted it, also through a silence. */
export function isGapDelivered({ tracks, incidents }: MonitorState, directory: string): boolean {
  const gap = tracks.find(({ problem }) => problem.check === 'monitor.backup-gap' && problem.target === directory);
  return incidents.some(({ id, accepted }) => id === gap?.incident && Object.values(accepted).some((at) => at !== null));
}

export function jobProblemsOf(cluster: string, target: string, job: Job, everyMs: number, now: number): readonly Problem[] {
  const { since, succeededAt, error, loss } = job;
  const [check, what] = target === OFF_SITE ? ['monitor.off-site', 'off-site copy'] : ['monitor.backup', 'backup'];
  const isOld = now - since > everyMs + Math.max(everyMs, MIN_MARGIN_MS);
  const age =
    succeededAt === null ? `there is no complete ${what} yet` : `the last complete ${what} is from ${new Date(succeededAt).toISOString()}`;
  const severity = isOld || ['OUTPUT_FAILED', 'BACKUP_INVALID'].includes(error?.code ?? '') ? 'critical' : 'warning';
  const message = `${age}. ${error?.message ?? 'The current one has not ended.'}`;
  const remedy = error?.remedy ?? 'Check the disk and the network of the monitor, or raise monitor.backup.every.';
  return [
    ...(isOld || error !== null ? [ownProblem({ cluster, severity, check, target, message, remedy })] : []),
    ...(loss === null
      ? []
      : [
          ownProblem({
            cluster,
            severity: 'warning',
            check: 'monitor.backup-gap',
            target,
            message: loss,
            remedy: 'Lower monitor.backup.every, or list the topic in monitor.backup.exclude.',
          }),
        ]),
  ];
}

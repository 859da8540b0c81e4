// Puts the problems of one round together: those of the clusters, of the backups and of the monitor itself.
import { isApplication } from '../../../model/queries/applications.js';
import { formatList } from '../../../util/text.js';
import type { Round } from './incidents.js';
import { followsFromOutage, jobProblemsOf, OFF_SITE, type BackupTarget } from './jobs.js';
import { ownProblem, type CheckResult, type MonitorState, type Problem, type StepError } from './state.js';

export interface Checks {
  readonly results: readonly CheckResult[];
  readonly failed: readonly { readonly cluster: string; readonly inventory: string; readonly error: StepError }[];
  /** Set if neither some hosts nor any receiver could be reached, so that the fault may be in the monitor's own network. */
  readonly isCutOff?: boolean;
}

/** The key of `failures` for the state file. */
export const STATE_FILE = 'state file';
export const HEARTBEAT = 'heartbeat';

const isOutageOf = (name: string, { cluster, check, scope, severity }: Problem): boolean =>
  cluster === name && severity === 'critical' && (check === 'monitor.check' || scope === 'nodes');

export const hasOutage = (cluster: string, { results, failed }: Checks): boolean =>
  failed.some((one) => one.cluster === cluster) || results.some(({ problems }) => problems.some((problem) => isOutageOf(cluster, problem)));

/** A cluster that is lost or rebuilt no longer knows its peer, which may be the primary by then. So that one must agree. */
export function peerAfter({ cluster, peer }: MonitorState, results: readonly CheckResult[]): MonitorState['peer'] {
  const [own, other] = [cluster, peer?.name].map((name) => results.find((result) => result.cluster === name && result.isReachable));
  const isPrimary = other?.isPrimary ?? peer?.isPrimary ?? false;
  const next = own === undefined ? peer : (own.peer ?? (isPrimary || other?.peer?.name === cluster ? peer : null));
  return next && { ...next, isPrimary };
}

export function observationsOf(
  state: MonitorState,
  checks: Checks,
  targets: readonly BackupTarget[],
  now: number,
): Pick<Round, 'problems' | 'isHidden' | 'isIgnored' | 'isCutOff'> {
  const { cluster, settings, jobs, failures } = state;
  const isIgnored = ({ check }: Problem): boolean => checks.results.some((one) => one.cluster === cluster && one.ignored.includes(check));
  if (checks.isCutOff === true) return { problems: [cutOffProblemOf(cluster, checks)], isHidden: () => true, isIgnored, isCutOff: true };
  const ofChecks = problemsOfChecks(checks);
  const backups = targets.flatMap((target) => {
    const job = jobs[target.directory];
    return job === undefined
      ? []
      : [
          {
            job,
            cluster: target.cluster,
            problems: jobProblemsOf(target.cluster, target.directory, job, settings.backup?.everyMs ?? 0, now),
          },
        ];
  });
  const following = backups.filter((one) => hasOutage(one.cluster, checks) && followsFromOutage(one.job) && one.job.loss === null);
  const consequences = following.flatMap(({ problems }) => problems);
  const cause = ofChecks.find((problem) => following.some((one) => isOutageOf(one.cluster, problem)));
  const copy = settings.backup === null || settings.backup.restic === false ? undefined : jobs[OFF_SITE];
  // Without a new backup, there is nothing to copy.
  const isCopyIdle = copy?.error === null && backups.some(({ problems }) => problems.some(({ check }) => check === 'monitor.backup'));
  return {
    problems: [
      ...ofChecks.map((problem) =>
        problem === cause
          ? {
              ...problem,
              consequences: [
                ...consequences.map(({ check, target, message }) => ({ check, target, message, count: 1 })),
                ...problem.consequences,
              ],
            }
          : problem,
      ),
      ...backups.flatMap((backup) => (following.includes(backup) ? [] : backup.problems)),
      ...(copy === undefined || isCopyIdle ? [] : jobProblemsOf(cluster, OFF_SITE, copy, settings.backup?.everyMs ?? 0, now)),
      ...Object.entries(failures).map(([target, { reason }]) => failureProblemOf(cluster, target, reason)),
    ],
    isIgnored,
    isCutOff: false,
    isHidden: (problem) => {
      if (problem.target === OFF_SITE) return isCopyIdle;
      return problem.check.startsWith('monitor.')
        ? consequences.some(({ subject }) => subject === problem.subject)
        : // The monitor's own cluster runs the checks of the mirror for both.
          isHiddenIn(checks, problem.scope === 'pair' ? { ...problem, cluster } : problem);
    },
  };
}

const problemsOfChecks = (checks: Checks): readonly Problem[] => [
  ...checks.failed.map(({ cluster: name, inventory, error: { message, remedy } }) =>
    ownProblem({
      cluster: name,
      severity: 'critical',
      check: 'monitor.check',
      target: inventory,
      message: `the cluster is not being checked. ${message}`,
      remedy,
    }),
  ),
  ...withPeersExcuse(checks.results.flatMap(({ problems }) => problems)),
];

/** A rolling restart of either cluster interrupts the mirror, and only that cluster has the lock. */
function withPeersExcuse(problems: readonly Problem[]): readonly Problem[] {
  const { excusedMs = 0 } = problems.find((problem) => problem.severity === 'critical' && problem.excusedMs > 0) ?? {};
  return problems.map((problem) => (problem.scope === 'pair' && problem.excusedMs === 0 ? { ...problem, excusedMs } : problem));
}

export const unreachableHostsOf = ({ results }: Checks): readonly string[] => results.flatMap(({ unreachable }) => unreachable);

const cutOffProblemOf = (cluster: string, checks: Checks): Problem =>
  ownProblem({
    cluster,
    severity: 'critical',
    check: 'monitor.network',
    target: 'monitor',
    message: `the monitor itself was cut off, and could not check the cluster: it reached neither its receivers nor ${formatList(unreachableHostsOf(checks))}`,
    remedy: "Check the network of the monitor's machine.",
  });

const failureProblemOf = (cluster: string, target: string, reason: string): Problem =>
  ownProblem({
    cluster,
    severity: 'warning',
    target,
    ...(target === STATE_FILE
      ? {
          check: 'monitor.state',
          message: `cannot be written, so a restart would repeat messages: ${reason}`,
          remedy: "Free up disk space on the monitor's machine.",
        }
      : {
          check: 'monitor.receiver',
          message: `does not accept requests: ${reason}`,
          remedy: 'If its URL has changed, export the new one and run "fams-ops monitor install" again.',
        }),
  });

function isHiddenIn({ results, failed }: Checks, { cluster, check, target, subject }: Problem): boolean {
  const result = results.find((one) => one.cluster === cluster);
  if (result === undefined) return failed.some((one) => one.cluster === cluster);
  if (!result.isReachable || result.masked.includes(subject)) return true;
  const [host = '', component] = target.split('/');
  const isOnHost = result.places.includes(host);
  const isRemoved = component !== undefined && (isOnHost || isApplication(component)) && !result.places.includes(target);
  if (isRemoved) return false;
  const covers = (scope: string): boolean => scope === 'cluster' || `${target}/`.startsWith(`${scope}/`);
  return (
    result.unknown.some((one) => (one.check ?? check) === check && covers(one.target)) || (!isOnHost && result.partial.includes(check))
  );
}

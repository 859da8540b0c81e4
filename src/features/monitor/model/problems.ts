// Turns the findings of one verify into its root causes.
import type { Check, CheckReport } from '../../../model/check.js';
import { CLUSTER_FINDING_TARGET, findingKey, impactOfFinding, reads, remedy } from '../../../model/checks/check.js';
import { remedyText } from '../../../model/checks/remedy-text.js';
import type { HostFacts } from '../../../model/facts.js';
import type { Impact, ImpactKind, PlannedWork } from '../../../model/impact.js';
import { ANY_APPLICATION, isApplication } from '../../../model/queries/applications.js';
import {
  FAST_LOOP_SECONDS,
  isCrashLooping,
  RECOVERY_MARGIN_SECONDS,
  SLOW_LOOP_SECONDS,
  uptimeSecondsOf,
} from '../../../model/queries/crash-loops.js';
import { isInternalTopicName } from '../../../model/queries/topics.js';
import { groupBy } from '../../../util/collections.js';
import { HOUR_MS } from '../../../util/units.js';
import type { CheckResult, Problem } from './state.js';

const MAX_PROBLEMS = 200;
const MAX_TEXT_CHARS = 2000;

const CRASH_LOOP = { restarts: 3, steadySeconds: 0 };

/** They take one host out at a time, and fail if it does not come back. */
const ROLLING_COMMANDS = ['provision', 'restart', 'start', 'exec', 'replace'];
const EXCUSED_MS = { critical: HOUR_MS / 2, warning: 2 * HOUR_MS, reassignment: 72 * HOUR_MS };

export interface Verification {
  readonly cluster: string;
  readonly checks: readonly Check[];
  /** Worst first. */
  readonly reports: readonly CheckReport[];
  readonly facts: readonly HostFacts[];
  /** See `CheckResult.places`. */
  readonly places: readonly string[];
  /** The command that holds the cluster lock. */
  readonly command: string | null;
  /** For a cluster of a pair, whose remedies must not be run on the other one. */
  readonly inventory?: string | undefined;
  readonly impactOf: (reports: readonly CheckReport[]) => Impact;
  readonly isUrgentImpact: (kind: ImpactKind) => boolean;
}

type Judged = CheckReport & { readonly check: Check };

export function problemsOf(verification: Verification): Pick<CheckResult, 'headline' | 'problems' | 'masked' | 'unknown' | 'partial'> {
  const checks = new Map(verification.checks.map((check) => [check.id, check]));
  const failedRuns = new Set(verification.reports.flatMap(({ target, value }) => (value === 'run-failed' ? [target] : [])));
  const judged = verification.reports
    .map((report) => (failedRuns.has(report.target) ? report : withCrashLoop(report, verification.facts)))
    .flatMap((report): readonly Judged[] => {
      const check = checks.get(report.id);
      return check?.alerts === true ? [{ ...report, check }] : [];
    });
  const impact = verification.impactOf(judged);
  const found = judged.filter(({ status }) => status !== 'ok' && status !== 'skip');
  const byKey = groupBy(found, findingKey);
  const causeOf = (report: Judged): Judged => (report.causedBy && byKey.get(findingKey(report.causedBy))?.[0]) ?? report;
  const down = new Set(found.flatMap((one) => (isNodeDown(one) && causeOf(one) === one ? [one.target.split('/')[0]] : [])));
  const problems = [...groupBy(found, (report) => subjectOf(causeOf(report)))].map(([subject, reports]): Problem => {
    const causes = reports.filter((report) => causeOf(report) === report);
    const cause =
      causes.find(({ status, check }) => status === 'crit' && check.of !== 'hosts') ??
      causes.find(({ status }) => status === 'crit') ??
      causes[0] ??
      reports[0];
    const others = reports.filter((report) => report !== cause && (report.status !== 'unknown' || showsDown(report)));
    const consequences = [...groupBy(others, ({ id }) => id).values()].map(summaryOf);
    // A node that was never installed has not left the cluster.
    const isDown = cause.value !== 'absent' && reports.some(showsDown);
    const severity = isDown || reports.some(({ status }) => status === 'crit') ? 'critical' : 'warning';
    const kinds = reports.flatMap((report) => impactOfFinding(report.check, report) ?? []);
    const scope = scopeOf(cause);
    return {
      ...findingOf(cause),
      cluster: verification.cluster,
      subject,
      severity,
      remedy: remedyText(cause, verification.inventory ?? null),
      consequences,
      moreConsequences: others.length - consequences.length,
      excusedMs: excuseOf(cause, severity, verification.command, down.size),
      scope,
      isUrgent: impact.isUrgent && (isDown || scope === 'nodes' || kinds.some(verification.isUrgentImpact)),
      isInHeadline: showsDown(cause) || /^(application|connector|standby)-/.test(impactOfFinding(cause.check, cause) ?? ''),
    };
  });
  return {
    headline: impact.headline,
    problems: problems.toSorted((a, b) => a.severity.localeCompare(b.severity)).slice(0, MAX_PROBLEMS),
    masked: [
      ...new Set([
        ...found.filter((report) => subjectOf(causeOf(report)) !== subjectOf(report)).map(subjectOf),
        ...problems.slice(MAX_PROBLEMS).map(({ subject }) => subject),
      ]),
    ],
    ...unjudgedIn(judged, verification.places),
  };
}

/** A check whose roles no host has any more is skipped because its subject was removed. */
function unjudgedIn(judged: readonly Judged[], places: readonly string[]): Pick<CheckResult, 'unknown' | 'partial'> {
  const components = places.flatMap((place) => place.split('/')[1] ?? []);
  const hasSubject = ({ of }: Check): boolean =>
    [of]
      .flat()
      .some(
        (role) =>
          role === 'hosts' || components.some((component) => role === component || (role === ANY_APPLICATION && isApplication(component))),
      );
  const passed = new Set(judged.flatMap(({ id, status, target }) => (status === 'ok' && target === CLUSTER_FINDING_TARGET ? [id] : [])));
  const partial = judged.filter(({ id, status, target }) => status === 'unknown' && places.includes(target) && !passed.has(id));
  return {
    unknown: judged.flatMap((report) => {
      const { id, check, target, status } = report;
      if (status === 'ok') return [];
      if (status === 'skip') return hasSubject(check) ? [{ check: id, target }] : [];
      if (showsDown(report) && places.includes(target) && !target.includes('/')) return [{ target }];
      return status === 'unknown' ? [{ check: id, target }] : [];
    }),
    partial: [...new Set(partial.map(({ id }) => id))],
  };
}

/** The findings of one check, by the example of the worst. Among those, a user's topic goes first. */
function summaryOf(findings: readonly [Judged, ...Judged[]]): Problem['consequences'][number] {
  const [worst] = findings;
  const example = findings.find(({ status, target }) => status === worst.status && !isInternalTopicName(target)) ?? worst;
  return { ...findingOf(example), count: findings.length };
}

const findingOf = ({ id, target, message }: CheckReport): Pick<Problem, 'check' | 'target' | 'message'> => ({
  check: id,
  target,
  message: message.slice(0, MAX_TEXT_CHARS),
});

/** `verify` only warns while the other hosts serve the clients, but the next failure is an outage. */
const showsDown = (report: Judged): boolean => report.check.showsDown(report);

const isNodeDown = (report: Judged): boolean => showsDown(report) && report.check.of === 'hosts';

const isOfApplication = ({ target }: CheckReport): boolean => isApplication(target.split('/')[1] ?? '');

const isDisturbedBy = ({ check }: Judged, work: PlannedWork): boolean => check.disturbedBy.includes(work);

/** The checks of a failing service take turns, and so do the partitions of a failing broker. */
function subjectOf(report: Judged): string {
  const { id, check, target, tier } = report;
  if (target.includes('/') && (id === 'host.service' || (tier === 'streaming' && check.of !== 'hosts'))) return target;
  return /\/\d+$/.test(target) || (target === CLUSTER_FINDING_TARGET && showsDown(report) && report.status === 'unknown')
    ? id
    : findingKey(report);
}

function scopeOf(cause: Judged): Problem['scope'] {
  if (isDisturbedBy(cause, 'peer-restart')) return 'pair';
  return isDisturbedBy(cause, 'restart') && !isOfApplication(cause) ? 'nodes' : 'own';
}

/** An alert needs the loop to be critical, and its resolution must not wait for the warning of `verify` to end. */
function withCrashLoop(report: CheckReport, facts: readonly HostFacts[]): CheckReport {
  const host = report.id === 'host.service' ? facts.find((one) => report.target.startsWith(`${one.host}/`)) : undefined;
  const service = Object.entries(host?.services ?? {}).find(([component]) => report.target.endsWith(`/${component}`))?.[1];
  if (host === undefined || service?.lastExit === undefined || report.status === 'skip') return report;
  const isLoopOf = (longestRunSeconds: number): boolean => isCrashLooping(service, host, { ...CRASH_LOOP, longestRunSeconds });
  const hasRecovered =
    service.state === 'running' &&
    service.supervisorPid !== null &&
    service.processState?.toUpperCase() !== 'T' &&
    uptimeSecondsOf(service, host) > RECOVERY_MARGIN_SECONDS;
  if (!isLoopOf(SLOW_LOOP_SECONDS)) return hasRecovered ? { ...report, status: 'ok' } : report;
  return {
    ...report,
    status: isLoopOf(FAST_LOOP_SECONDS) ? 'crit' : 'warn',
    message: `keeps crashing (${service.restarts} restarts): ${service.lastExit}`,
    ...(report.fix === '' && remedy`Check ${reads('fams-ops logs', report.target.slice(host.host.length + 1))}, and fix the cause.`),
  };
}

function excuseOf(cause: Judged, severity: Problem['severity'], command: string | null, hostsDown: number): number {
  if (command === null) return 0;
  if (severity === 'warning') return isDisturbedBy(cause, 'reassignment') ? EXCUSED_MS.reassignment : EXCUSED_MS.warning;
  // No restart makes an application critical, except as a consequence. A launch records one before it installs and starts it.
  if (isOfApplication(cause) && !(command === 'launch' && (cause.value === 'absent' || cause.value === 'stopped'))) return 0;
  const isExplained =
    (ROLLING_COMMANDS.includes(command) && hostsDown <= 1 && (isDisturbedBy(cause, 'restart') || cause.tier === 'streaming')) ||
    ((command === 'launch' || command === 'hot reset') && cause.tier === 'streaming') ||
    ((command === 'provision' || command === 'failover') && isDisturbedBy(cause, command));
  return isExplained ? EXCUSED_MS.critical : 0;
}

// Turns the findings of one verify into its root causes.
import type { CheckReport } from '../../../model/check.js';
import { findingKey, reads, remedy } from '../../../model/checks/check.js';
import { remedyText } from '../../../model/checks/remedy-text.js';
import type { HostFacts } from '../../../model/facts.js';
import { groupBy } from '../../../util/collections.js';
import { HOUR_MS } from '../../../util/units.js';
import { isAboutAvailability, type CheckResult, type Problem } from './state.js';

const MAX_PROBLEMS = 200;
const MAX_CONSEQUENCES = 10;
const MAX_TEXT_CHARS = 2000;

/** The monitor's copy of the inventory is expected to get old. */
const OLD_INVENTORY = 'host.inventory';

const CRASH_LOOP = { restarts: 3, criticalSeconds: 600, warningSeconds: 4 * 3600, marginSeconds: 60 };

/** They take one host out at a time, and fail if it does not come back. */
const ROLLING_COMMANDS = ['provision', 'restart', 'start', 'exec', 'replace'];
const EXCUSED_MS = { critical: HOUR_MS / 2, warning: 2 * HOUR_MS, reassignment: 72 * HOUR_MS };
const REASSIGNMENT_CHECKS = [
  'kafka.pending',
  'kafka.throttle',
  'kafka.isr',
  'kafka.replication',
  'kafka.preferred',
  'kafka.topics',
  'kafka.racks',
];

export interface Verification {
  readonly cluster: string;
  /** Worst first. */
  readonly reports: readonly CheckReport[];
  readonly facts: readonly HostFacts[];
  /** The command that holds the cluster lock. */
  readonly command: string | null;
  /** For a cluster of a pair, whose remedies must not be run on the other one. */
  readonly inventory?: string | undefined;
}

export function problemsOf(verification: Verification): Pick<CheckResult, 'problems' | 'masked' | 'unknown'> {
  const failedRuns = new Set(verification.reports.flatMap(({ target, value }) => (value === 'run-failed' ? [target] : [])));
  const found = verification.reports
    .map((report) => (failedRuns.has(report.target) ? report : withCrashLoop(report, verification.facts)))
    .filter(({ id, status }) => status !== 'ok' && status !== 'skip' && id !== OLD_INVENTORY);
  const byKey = groupBy(found, findingKey);
  const byApplication = groupBy(found.filter(isAboutService), ({ target }) => /\/app-(.+)$/.exec(target)?.[1]);
  const causeOf = (report: CheckReport): CheckReport => {
    const application =
      report.id === 'kafka.lag' ? byApplication.get(report.target.slice(0, report.target.lastIndexOf('/')))?.[0] : undefined;
    const { causedBy } = application ?? report;
    return (causedBy && byKey.get(findingKey(causedBy))?.[0]) ?? application ?? report;
  };
  const down = new Set(found.filter((report) => isOutage(report) && causeOf(report) === report).map(({ target }) => target.split('/')[0]));
  const problems = [...groupBy(found, (report) => subjectOf(causeOf(report)))].map(([subject, reports]): Problem => {
    const causes = reports.filter((report) => causeOf(report) === report);
    const cause =
      causes.find(({ status, id }) => status === 'crit' && id !== 'host.service') ??
      causes.find(({ status }) => status === 'crit') ??
      causes[0] ??
      reports[0];
    const others = reports.filter((report) => report !== cause && (report.status !== 'unknown' || isUnresponsive(report)));
    const listed = [...groupBy(others, ({ id }) => id).values()].slice(0, MAX_CONSEQUENCES).map(([first]) => findingOf(first));
    const isDown =
      reports.some(isOutage) || (cause.value !== 'absent' && reports.some((report) => hasLeftCluster(report) || isUnresponsive(report)));
    const severity = isDown || reports.some(({ status }) => status === 'crit') ? 'critical' : 'warning';
    const excusedMs = excuseOf(cause, severity, verification.command, down.size);
    return {
      ...findingOf(cause),
      cluster: verification.cluster,
      subject,
      severity,
      remedy: remedyText(cause, verification.inventory ?? null),
      consequences: listed,
      moreConsequences: others.length - listed.length,
      excusedMs,
    };
  });
  return {
    problems: problems.toSorted((a, b) => a.severity.localeCompare(b.severity)).slice(0, MAX_PROBLEMS),
    masked: [
      ...new Set([
        ...found.filter((report) => subjectOf(causeOf(report)) !== subjectOf(report)).map(subjectOf),
        ...problems.slice(MAX_PROBLEMS).map(({ subject }) => subject),
      ]),
    ],
    unknown: found.flatMap(({ id, target, status }) =>
      id === 'host.ssh' ? [{ target }] : status === 'unknown' ? [{ check: id, target }] : [],
    ),
  };
}

const findingOf = ({ id, target, message }: CheckReport): Problem['consequences'][number] => ({
  check: id,
  target,
  message: message.slice(0, MAX_TEXT_CHARS),
});

const isAboutService = ({ id, target }: CheckReport): boolean =>
  target.includes('/') && (id === 'host.service' || /^(application|spark|producer|calculator)\./.test(id));

/** The checks of a failing service take turns, and so do the partitions of a failing broker. */
function subjectOf(report: CheckReport): string {
  if (isAboutService(report)) return report.target;
  if (isUnresponsive(report)) return report.id;
  return report.id.startsWith('kafka.') && /\/\d+$/.test(report.target) ? report.id : findingKey(report);
}

/** `verify` only warns while the other hosts serve the clients, but the next failure is an outage. */
const isOutage = ({ id, tier, value, status }: CheckReport): boolean =>
  id === 'host.ssh' || (id === 'host.service' && tier === 'storage' && status !== 'unknown' && value !== 'running' && value !== 'absent');

/** A broker or a quorum member that hangs still has its process. */
const hasLeftCluster = ({ id, target, status }: CheckReport): boolean =>
  status === 'warn' && target.includes('/') && ['kafka.registered', 'controller.quorum', 'zookeeper.quorum'].includes(id);

/** If all brokers hang, none is left to report the others as gone. */
const isUnresponsive = ({ id, target, status }: CheckReport): boolean =>
  id === 'kafka.leader' && target === 'cluster' && status === 'unknown';

/** A service that crashes every few minutes looks healthy in most rounds. It has recovered once it has run twice as long as the last time. */
function withCrashLoop(report: CheckReport, facts: readonly HostFacts[]): CheckReport {
  const host = report.id === 'host.service' ? facts.find((one) => report.target.startsWith(`${one.host}/`)) : undefined;
  const service = Object.entries(host?.services ?? {}).find(([component]) => report.target.endsWith(`/${component}`))?.[1];
  if (host === undefined || service?.lastExit === undefined || report.status === 'skip') return report;
  // See record_exit in templates/service/supervise.sh.
  const livedSeconds = Number(/ after (\d+) s/.exec(service.lastExit)?.[1]);
  const uptimeSeconds = service.startedAt === null ? 0 : (host.clockMs - Date.parse(service.startedAt)) / 1000;
  const isLoop =
    service.restarts >= CRASH_LOOP.restarts &&
    livedSeconds <= CRASH_LOOP.warningSeconds &&
    uptimeSeconds < 2 * livedSeconds + CRASH_LOOP.marginSeconds;
  // `verify` would go on warning of the crashes for a quarter of an hour.
  const hasRecovered =
    service.state === 'running' &&
    service.supervisorPid !== null &&
    service.processState?.toUpperCase() !== 'T' &&
    uptimeSeconds > CRASH_LOOP.marginSeconds;
  if (!isLoop) return hasRecovered ? { ...report, status: 'ok' } : report;
  return {
    ...report,
    status: livedSeconds <= CRASH_LOOP.criticalSeconds ? 'crit' : 'warn',
    message: `keeps crashing (${service.restarts} restarts): ${service.lastExit}`,
    ...(report.fix === '' && remedy`Check ${reads('fams-ops logs', report.target.slice(host.host.length + 1))}, and fix the cause.`),
  };
}

function excuseOf({ id, tier, target }: CheckReport, severity: Problem['severity'], command: string | null, hostsDown: number): number {
  if (command === null) return 0;
  if (severity === 'warning') return REASSIGNMENT_CHECKS.includes(id) ? EXCUSED_MS.reassignment : EXCUSED_MS.warning;
  // No restart makes an application critical, except as a consequence.
  if (target.includes('/app-')) return 0;
  const isExplained =
    (ROLLING_COMMANDS.includes(command) &&
      hostsDown <= 1 &&
      (isAboutAvailability(id, target) || tier === 'streaming' || ['connect.workers', 'mirror.lag'].includes(id))) ||
    (command === 'launch' && tier === 'streaming') ||
    (command === 'failover' && /^(mirror|connect)\./.test(id));
  return isExplained ? EXCUSED_MS.critical : 0;
}

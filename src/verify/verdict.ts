import { CLUSTER_FINDING_TARGET, findingKey } from '../model/checks/check.js';
import { pluralize } from '../util/text.js';
import type { CheckReport, CheckStatus, HealthVerdict } from '../model/check.js';
import type { HostName } from '../model/cluster.js';
import type { ReadResult } from '../model/observed.js';
import { hostSsh } from './checks/ssh.js';

const RANK: Readonly<Record<CheckStatus, number>> = { crit: 1, warn: 2, unknown: 3, ok: 4, skip: 5 };

/** Sorts the reports by severity, worst first, then in check order. A cause comes before the worst of its consequences. */
export function healthVerdictOf(reports: readonly CheckReport[]): HealthVerdict {
  const impacts = impactOfCauses(reports);
  const rank = (report: CheckReport): number => {
    if (report.status === 'ok' || report.status === 'skip') return RANK[report.status];
    if (report.id === hostSsh.id) return 0;
    const impact = impacts.get(findingKey(report));
    return impact === undefined ? RANK[report.status] : RANK[worseStatus(report.status, impact)] - 0.5;
  };
  return { status: overallStatus(reports), checks: reports.toSorted((a, b) => rank(a) - rank(b) || RANK[a.status] - RANK[b.status]) };
}

export const worseStatus = (a: CheckStatus, b: CheckStatus): CheckStatus => (RANK[b] < RANK[a] ? b : a);

/** The worst status among the consequences of each cause, by its `findingKey`. */
export function impactOfCauses(reports: readonly CheckReport[]): ReadonlyMap<string, CheckStatus> {
  const impacts = new Map<string, CheckStatus>();
  for (const { causedBy, status } of reports) {
    if (causedBy !== undefined) impacts.set(findingKey(causedBy), worseStatus(status, impacts.get(findingKey(causedBy)) ?? status));
  }
  return impacts;
}

/** A cluster-wide `unknown` outranks `warn`, because an overall status of `warn` would imply that the cluster is available. */
function overallStatus(reports: readonly CheckReport[]): HealthVerdict['status'] {
  const has = (status: CheckStatus): boolean => reports.some((report) => report.status === status);
  if (has('crit')) return 'crit';
  if (reports.some((report) => report.status === 'unknown' && report.target === CLUSTER_FINDING_TARGET)) return 'unknown';
  if (has('warn')) return 'warn';
  // If nothing was checked, the status is unknown.
  return has('ok') && !has('unknown') ? 'ok' : 'unknown';
}

export function verdictSummary({ status, checks }: HealthVerdict): string {
  const countOf = (wanted: CheckStatus): number => checks.filter((report) => report.status === wanted).length;
  const crits = pluralize(countOf('crit'), 'critical finding');
  const rest = [
    ...(countOf('warn') > 0 ? [pluralize(countOf('warn'), 'warning')] : []),
    ...(countOf('unknown') > 0 ? [`${countOf('unknown')} unknown`] : []),
  ].join(', ');
  switch (status) {
    case 'ok':
      return 'The cluster is healthy.';
    case 'warn':
      return `The cluster is degraded: ${rest}.`;
    case 'crit':
      return `${describeCriticalState(checks)}: ${crits}${rest === '' ? '' : `, ${rest}`}.`;
    case 'unknown':
      return `The health of the cluster is unknown: ${rest === '' ? 'nothing was checked' : rest}.`;
  }
}

/** A cluster that refuses every login may be serving its clients well. */
function describeCriticalState(checks: readonly CheckReport[]): string {
  const hasFailedLogin = checks.some(({ id, status }) => id === hostSsh.id && status === 'crit');
  return hasFailedLogin && checks.every(({ status }) => status !== 'ok')
    ? 'The cluster could not be checked over SSH, and may be down'
    : 'The cluster is unhealthy';
}

/** 0: healthy; 1: critical; 3: degraded or partly unknown; 4: no host is reachable. */
export function verdictExitCode({ status }: HealthVerdict, reached: ReadonlyMap<HostName, ReadResult<unknown>>): 0 | 1 | 3 | 4 {
  if (![...reached.values()].some((read) => read.ok)) return 4;
  if (status === 'ok') return 0;
  return status === 'crit' ? 1 : 3;
}

import { pluralize } from '../../util/text.js';
import type { CheckReport, CheckStatus, HealthVerdict } from '../../model/check.js';

/** `unknown` outranks a warning, because it may hide a problem that makes provisioning fail. */
export function preflightStatus(reports: readonly CheckReport[]): HealthVerdict['status'] {
  const has = (status: CheckStatus): boolean => reports.some((report) => report.status === status);
  for (const status of ['crit', 'unknown', 'warn'] as const) if (has(status)) return status;
  return has('ok') ? 'ok' : 'unknown';
}

export function preflightSummary({ status, checks }: HealthVerdict): string {
  const countOf = (wanted: CheckStatus): number => checks.filter((report) => report.status === wanted).length;
  const unchecked = new Set(checks.filter((report) => report.status === 'unknown').map((report) => report.target)).size;
  const rest = [
    ...(unchecked > 0 ? [`${pluralize(unchecked, 'host')} not checked`] : []),
    ...(countOf('warn') > 0 ? [pluralize(countOf('warn'), 'warning')] : []),
  ];
  switch (status) {
    case 'ok':
      return 'The hosts are ready for this cluster.';
    case 'warn':
      return `The hosts are ready for this cluster, with ${rest.join(', ')}.`;
    case 'crit':
      return `The hosts are not ready for this cluster: ${[pluralize(countOf('crit'), 'critical finding'), ...rest].join(', ')}.`;
    case 'unknown':
      return unchecked === 0
        ? 'Nothing was checked.'
        : `${unchecked === 1 ? 'One host' : `${unchecked} hosts`} could not be checked${countOf('warn') === 0 ? '' : `; ${pluralize(countOf('warn'), 'warning')}`}.`;
  }
}

// The dashboard's table of applications.
import type { DashboardOverview } from '../../../flows/web/overview.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import type { ApplicationsView, DashboardSectionData } from '../../../views/web/events.js';
import { sanitizeDisplayName, sanitizeDisplayText, toSection, worstStatus } from '../../../views/web/sections.js';

export function toApplicationsSection({ seen, at, failure }: DashboardOverview['look']): DashboardSectionData<ApplicationsView> {
  if (seen?.applications === undefined) return {};
  const rows = seen.applications.map(({ name, host, state, crashLoop, webUrl, recordsPerSecond, batchMs, lag }) => {
    const reports = seen.verdict.checks.filter(({ target }) => target === `${host}/${applicationComponentOf(name)}`);
    const status = crashLoop === null ? worstStatus(reports, 'ok') : 'crit';
    const row = {
      status: state === 'unknown' ? state : status,
      message: sanitizeDisplayText(crashLoop ?? reports.find((report) => status !== 'ok' && report.status === status)?.message ?? state),
      host: sanitizeDisplayName(host),
      // The page makes it a link, and a host could report anything.
      ...(webUrl !== null && /^http:\/\/[\w.-]+:\d+$/.test(webUrl) && { webUrl }),
      ...(recordsPerSecond !== null && { recordsPerSecond }),
      ...(batchMs !== null && { batchMs }),
      ...(lag !== null && { lag }),
    };
    return [name, row] as const;
  });
  return toSection({ seen: rows, at, failure }, (all) => ({ rows: Object.fromEntries(all) }));
}

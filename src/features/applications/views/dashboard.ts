// The dashboard's table of applications: the instances as `applications` lists them, with the status of their findings.
import type { DashboardOverview } from '../../../flows/web/overview.js';
import type { CheckReport } from '../../../model/check.js';
import { applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import { groupBy } from '../../../util/collections.js';
import type { ApplicationsView, ApplicationView, DashboardSectionData, FindingView, InstanceView } from '../../../views/web/events.js';
import { sanitizeDisplayName, sanitizeDisplayText, toSection, worstStatus } from '../../../views/web/sections.js';
import type { ApplicationSummary } from '../checks/summary.js';
import { notesOf, stateLabelOf } from './status.js';

/** An instance is `HOST/app-NAME`. A group or a topic may have such a name too. */
export function applicationRowOfFinding({ id, target }: CheckReport): NonNullable<FindingView['place']> | null {
  const component = target.slice(target.indexOf('/') + 1);
  return isApplication(component) && !id.startsWith('kafka.') ? { section: 'applications', name: applicationNameOf(component) } : null;
}

export function toApplicationsSection({ seen, at, failure }: DashboardOverview['look']): DashboardSectionData<ApplicationsView> {
  if (seen?.applications === undefined) return {};
  const problems = seen.verdict.checks.filter(({ status }) => status !== 'ok' && status !== 'skip');
  const reports = groupBy(problems, (report) => applicationRowOfFinding(report)?.name);
  const rows = [...groupBy(seen.applications, ({ name }) => name)].map(
    ([name, instances]) => [name, toApplicationView(instances, reports.get(name) ?? [])] as const,
  );
  return toSection({ seen: rows, at, failure }, (all) => ({ rows: Object.fromEntries(all) }));
}

function toApplicationView(summaries: readonly ApplicationSummary[], problems: readonly CheckReport[]): ApplicationView {
  const instances = summaries.map((summary) =>
    toInstanceView(
      summary,
      problems.filter(({ target }) => target.startsWith(`${summary.host}/`)),
    ),
  );
  const status = worstStatus([...problems, ...instances], 'ok');
  // Only Spark applications report these, and they have one instance.
  const { webUrl = null, recordsPerSecond = null, batchMs = null, lag = null } = summaries[0] ?? {};
  return {
    status,
    message: sanitizeDisplayText(problems.find((report) => report.status === status)?.message ?? summaries.flatMap(notesOf)[0] ?? ''),
    instances,
    // The page makes it a link, and a host could report anything.
    ...(webUrl !== null && /^http:\/\/[\w.-]+:\d+$/.test(webUrl) && { webUrl }),
    ...(recordsPerSecond !== null && { recordsPerSecond }),
    ...(batchMs !== null && { batchMs }),
    ...(lag !== null && { lag }),
  };
}

function toInstanceView(summary: ApplicationSummary, problems: readonly CheckReport[]): InstanceView {
  const { host, state, crashLoop, resources } = summary;
  const diskBytes = resources?.diskBytes ?? null;
  return {
    status: crashLoop === null ? worstStatus(problems, state === 'unknown' ? 'unknown' : 'ok') : 'crit',
    host: sanitizeDisplayName(host),
    state: stateLabelOf(summary),
    ...(resources !== null && { cpu: resources.cpu, memoryBytes: resources.memoryBytes }),
    ...(diskBytes !== null && { diskBytes }),
  };
}

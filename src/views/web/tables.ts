// Dashboard tables of hosts, topics and consumer groups. Rows take their status from the findings, so that both agree.
import { isOwnName } from '../../model/queries/internal-topics.js';
import { escapeInvisibleChars } from '../../util/text.js';
import { CLUSTER_FINDING_TARGET } from '../../model/checks/check.js';
import type { GroupSummary } from '../../flows/groups/summary.js';
import type { HostOverview, HealthOverview, ServiceOverview } from '../../flows/web/overview.js';
import type { TopicOverview, TopicsOverview } from '../../flows/web/topics.js';
import type { CheckReport } from '../../model/check.js';
import { HOUR_MS } from '../../util/units.js';
import { formatUnreadablePartitions } from '../groups.js';
import type { FindingView, GroupView, GroupsView, HostView, HostsView, TopicView, TopicsView, DisplayStatus } from './events.js';
import { roundToHundredths, sanitizeDisplayName, sanitizeDisplayText, worstStatus } from './sections.js';
import { sum } from '../../util/collections.js';

type RowRef = NonNullable<FindingView['place']>;

/** Findings of the consumer lag check have `group/topic` as their target and the lag in records as their value. */
const LAG_CHECK = 'kafka.lag';
/** A topic is shown as healthy only if these checks gave a result other than unknown. */
const PARTITION_CHECKS = ['kafka.leader', 'kafka.isr'];
const MAX_TOPICS_PER_GROUP = 12;

/** Returns the table row that a finding refers to. A partition maps to its topic. */
export function dashboardRowOfFinding({ id, target }: CheckReport, hosts: ReadonlySet<string>): RowRef | null {
  if (target === CLUSTER_FINDING_TARGET) return null;
  // Handle lag findings first, because a consumer group id may contain slashes or look like a host name.
  if (id === LAG_CHECK) return { section: 'groups', name: target.replace(/\/[^/]*$/, '') };
  const [, partitioned] = /^([\w.-]+)\/\d+$/.exec(target) ?? [];
  const [host = ''] = target.split('/');
  if (partitioned === undefined && hosts.has(host)) return { section: 'hosts', name: host };
  const topic = partitioned ?? /^[\w.-]+$/.exec(target)?.[0];
  return id.startsWith('kafka.') && topic !== undefined ? { section: 'topics', name: topic } : null;
}

function reportsByRow(section: RowRef['section'], health: HealthOverview | null): ReadonlyMap<string, readonly CheckReport[]> {
  const hosts = new Set(health?.hosts.map(({ name }) => name));
  const rows = new Map<string, CheckReport[]>();
  for (const report of health?.verdict.checks ?? []) {
    const place = dashboardRowOfFinding(report, hosts);
    if (place?.section !== section) continue;
    const row = rows.get(place.name);
    if (row === undefined) rows.set(place.name, [report]);
    else row.push(report);
  }
  return rows;
}

export function toHostsView(health: HealthOverview, fullAt: TopicsOverview['fullAt']): HostsView {
  const { components, hosts } = health;
  const reports = reportsByRow('hosts', health);
  const deployed = new Set(hosts.flatMap(({ services }) => services.map(({ component }) => component)));
  return {
    components: components.filter((component) => deployed.has(component)),
    rows: Object.fromEntries(hosts.map((host) => [host.name, toHostView(host, reports.get(host.name) ?? [], fullAt.get(host.name))])),
  };
}

function toHostView({ name, services, disks }: HostOverview, reports: readonly CheckReport[], fullAt?: number): HostView {
  const statusOf = ({ component, state }: ServiceOverview): DisplayStatus => {
    if (state === 'unknown') return 'unknown';
    const serviceReports = reports.filter(({ target }) => target === `${name}/${component}`);
    return worstStatus(serviceReports, state === 'running' ? 'ok' : 'warn');
  };
  const cells = services.map(
    (service) =>
      [
        service.component,
        { state: service.state, status: statusOf(service), ...(service.version !== undefined && { version: service.version }) },
      ] as const,
  );
  return {
    status: worstStatus([...reports, ...cells.map(([, cell]) => cell)], 'ok'),
    services: Object.fromEntries(cells),
    disks: Object.fromEntries(disks.map(({ mount, sizeKb, freeKb }) => [mount, { bytes: sizeKb * 1024, freeBytes: freeKb * 1024 }])),
    ...(fullAt !== undefined && { fullAt: Math.round(fullAt / HOUR_MS) * HOUR_MS }),
  };
}

export function toTopicsView(topics: readonly TopicOverview[], health: HealthOverview | null): TopicsView {
  const reports = reportsByRow('topics', health);
  const unchecked = health?.verdict.checks.some(({ id, status }) => PARTITION_CHECKS.includes(id) && status === 'unknown') ?? true;
  const rowOf = (topic: TopicOverview): TopicView =>
    toTopicView(topic, worstStatus(reports.get(topic.name) ?? [], unchecked ? 'unknown' : 'ok'));
  return { rows: Object.fromEntries(topics.map((topic) => [sanitizeDisplayName(topic.name), rowOf(topic)])) };
}

const toTopicView = (
  { partitions, copies, perSecond, records, bytes, growth, partitionsUnread, copiesUnread, internal }: TopicOverview,
  status: DisplayStatus,
): TopicView => ({
  status,
  partitions,
  copies,
  ...(internal && { internal }),
  ...(perSecond !== null && { perSecond: roundToHundredths(perSecond) }),
  ...(records !== null && { records }),
  ...(bytes !== null && { bytes }),
  ...(growth !== null && { growth }),
  ...(partitionsUnread + copiesUnread > 0 && { atLeast: true }),
});

/** For a consumer group with a problem, shows the lag that the check measured, so that the table matches the finding. */
export function toGroupsView(groups: readonly GroupSummary[], health: HealthOverview | null): GroupsView {
  const rows = new Map(groups.map((group) => [escapeInvisibleChars(group.name), polledGroup(group)]));
  for (const [name, reports] of reportsByRow('groups', health))
    if (worstStatus(reports, 'ok') !== 'ok') rows.set(name, checkedGroup(reports, health?.consumers.get(name), rows.get(name)));
  const marked = (name: string, row: GroupView): GroupView => (isOwnName(name) ? { ...row, internal: true } : row);
  return { rows: Object.fromEntries([...rows].map(([name, row]) => [sanitizeDisplayName(name), marked(name, row)])) };
}

function polledGroup(group: GroupSummary): GroupView {
  const { status, message, members, lag, partitionsUnread, recordsWithoutOffset, behindMs, topics } = group;
  return {
    status,
    message: sanitizeDisplayText(formatUnreadablePartitions(group) ?? message),
    topics: topics.slice(0, MAX_TOPICS_PER_GROUP).map(sanitizeDisplayName),
    ...(members !== null && { members }),
    ...(lag !== null && { lag }),
    ...(partitionsUnread + recordsWithoutOffset > 0 && { atLeast: true }),
    ...(behindMs !== null && { behindMs }),
  };
}

/** @param reports the group's findings, one per topic, worst first */
function checkedGroup(reports: readonly CheckReport[], members: number | undefined, polled: GroupView | undefined): GroupView {
  const lags = reports.flatMap(({ value }) => (typeof value === 'number' ? [value] : []));
  const lag = sum(lags);
  // The lag check counts only records, so take the time lag from the polled consumer group data, if that also shows lag.
  const behindMs = lag > 0 && (polled?.lag ?? 0) > 0 ? polled?.behindMs : undefined;
  return {
    status: worstStatus(reports, 'ok'),
    message: sanitizeDisplayText(reports[0]?.message ?? ''),
    topics: polled?.topics ?? [],
    ...(members !== undefined && { members }),
    ...(lags.length > 0 && { lag }),
    ...(lags.length < reports.length && { atLeast: true }),
    ...(behindMs !== undefined && { behindMs }),
  };
}

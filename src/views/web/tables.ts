// Dashboard tables of hosts, topics and consumer groups. Rows take their status from the findings, so that both agree.
import { isOwnName } from '../../model/queries/internal-topics.js';
import { escapeInvisibleChars } from '../../util/text.js';
import { CLUSTER_FINDING_TARGET } from '../../model/checks/check.js';
import { isApplication } from '../../model/queries/applications.js';
import { sha256 } from '../../util/sha256.js';
import type { GroupSummary } from '../../flows/groups/summary.js';
import type { GroupsOverview } from '../../flows/web/groups.js';
import type { HostOverview, HealthOverview, ServiceOverview } from '../../flows/web/overview.js';
import type { TopicOverview, TopicsOverview } from '../../flows/web/topics.js';
import type { CheckReport } from '../../model/check.js';
import { HOUR_MS } from '../../util/units.js';
import { formatUnreadablePartitions } from '../groups.js';
import { recordCountBoundOf } from '../topics/format.js';
import type { FindingView, GroupView, GroupsView, HostView, HostsView, TopicView, TopicsView, DisplayStatus } from './events.js';
import { roundToHundredths, sanitizeDisplayName, sanitizeDisplayText, worstStatus } from './sections.js';

type RowRef = NonNullable<FindingView['place']>;

/** Findings of the consumer lag check have `group/topic` as their target. */
const LAG_CHECK = 'kafka.lag';
/** A topic is shown as healthy only if these checks gave a result other than unknown. */
const PARTITION_CHECKS = ['kafka.leader', 'kafka.isr'];
const MAX_TOPICS_PER_GROUP = 12;

/** Long names that are cut to the same text get different rows. @param name as `escapeInvisibleChars` returns it */
export function groupRowName(name: string): string {
  const shown = sanitizeDisplayName(name);
  return shown === name ? name : `${shown} ${sha256(name).slice(0, 8)}`;
}

/** Returns the table row that a finding refers to. A partition maps to its topic. */
export function dashboardRowOfFinding({ id, target }: CheckReport, hosts: ReadonlySet<string>): RowRef | null {
  if (target === CLUSTER_FINDING_TARGET) return null;
  // Handle lag findings first, because a consumer group id may contain slashes or look like a host name.
  if (id === LAG_CHECK) return { section: 'groups', name: groupRowName(target.replace(/\/[^/]*$/, '')) };
  const [, partitioned] = /^([\w.-]+)\/\d+$/.exec(target) ?? [];
  const [host = '', component = ''] = target.split('/');
  if (isApplication(component)) return null;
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
    components: components.filter((component) => deployed.has(component) && !isApplication(component)),
    rows: Object.fromEntries(hosts.map((host) => [host.name, toHostView(host, reports.get(host.name) ?? [], fullAt.get(host.name))])),
  };
}

function toHostView({ name, services: all, disks }: HostOverview, reports: readonly CheckReport[], fullAt?: number): HostView {
  const services = all.filter(({ component }) => !isApplication(component));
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
    applications: all.length - services.length,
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

function toTopicView(topic: TopicOverview, status: DisplayStatus): TopicView {
  const { partitions, copies, perSecond, records, bytes, growth, copiesUnread, internal } = topic;
  const bound = recordCountBoundOf(topic);
  return {
    status,
    partitions,
    copies,
    ...(internal && { internal }),
    ...(perSecond !== null && { perSecond: roundToHundredths(perSecond) }),
    ...(records !== null && bound !== 'none' && { records, ...(bound !== 'exact' && { recordsBound: bound }) }),
    ...(bytes !== null && (bytes > 0 || copiesUnread === 0) && { bytes, ...(copiesUnread > 0 && { bytesBound: 'at least' }) }),
    ...(growth !== null && { growth }),
  };
}

/** The figures and the verdict are those of `groups`, unless `verify` has a worse finding. */
export function toGroupsView({ groups, calculators, missing }: GroupsOverview, health: HealthOverview | null): GroupsView {
  const rows = new Map<string, GroupView>([
    ...calculators.map(({ host, topic, lag }) => [`calculator on ${host}`, calculatorRow(topic, lag)] as const),
    ...groups.map((group) => [groupRowName(escapeInvisibleChars(group.name)), polledGroup(group)] as const),
  ]);
  for (const [name, reports] of reportsByRow('groups', health)) {
    const row = rows.get(name);
    const status = worstStatus([...reports, ...(row === undefined ? [] : [row])], 'ok');
    const finding = reports.find((report) => report.status === status);
    if (status !== (row?.status ?? 'ok') && finding !== undefined)
      rows.set(name, { topics: [], ...row, status, message: sanitizeDisplayText(finding.message) });
  }
  const marked = (name: string, row: GroupView): GroupView => (isOwnName(name) ? { ...row, internal: true } : row);
  return { rows: Object.fromEntries([...rows].map(([name, row]) => [name, marked(name, row)])), missing: missing.map(sanitizeDisplayText) };
}

const calculatorRow = (topic: string, lag: number | null): GroupView => ({
  status: lag === null ? 'unknown' : 'ok',
  message: 'keeps its offsets in snapshots',
  internal: true,
  members: 1,
  topics: [topic],
  ...(lag !== null && { lag }),
});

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

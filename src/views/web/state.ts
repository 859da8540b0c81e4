// Converts a cluster overview to the dashboard state, with limits on list and text lengths.
import type { DashboardInfo } from '../../flows/web.js';
import { findingKey } from '../../model/checks/check.js';
import type { GroupsOverview } from '../../flows/web/groups.js';
import type { TopicsOverview } from '../../flows/web/topics.js';
import type { HotListTrend } from '../../registry/hot-list.js';
import type { HealthOverview, DashboardOverview, DashboardSectionState, InventoryOverview } from '../../flows/web/overview.js';
import type { CheckStatus, Remedy } from '../../model/check.js';
import type { ClusterHistory } from '../../model/history.js';
import type { MergedFinding } from '../merge-findings.js';
import { formatHistoryEventChanges, historyEventActor } from '../history.js';
import type {
  DashboardMeta,
  RowsByName,
  DashboardState,
  FindingGroupView,
  FindingView,
  HistoryView,
  InventoryView,
  TimeSeriesByName,
  HealthView,
  DisplayStatus,
  RemedyTextOrCommand,
} from './events.js';
import { groupFindingsByRemedy, type FindingGroup } from './faults.js';
import { problemLine } from '../failure.js';
import { toHotListView } from './hot.js';
import { dashboardRowOfFinding, toGroupsView, toHostsView, toTopicsView } from './tables.js';
import { roundToHundredths, sanitizeDisplayText, memoizeLast, toSection } from './sections.js';
import { createFeatureSections, FEATURES } from '../../registry/views.js';
import { commandLine, firstSafeStep } from '../../model/checks/remedy.js';
import { withInventory } from '../../model/checks/remedy-text.js';

const MAX_FAULTS = 20;
const MAX_FINDINGS = 12;
const MAX_INVENTORY_PROBLEMS = 5;
const MAX_EVENTS = 50;

export interface DashboardViewOptions {
  /** Inventory path to pass with -i in commands; null for the default. */
  readonly inventory: string | null;
  /** Section to open initially; null for the overview. */
  readonly home: 'hot' | null;
}

export const toDashboardMeta = ({ cluster, verdictStaleMs }: DashboardInfo, { home }: DashboardViewOptions): DashboardMeta => ({
  cluster,
  stateStaleMs: verdictStaleMs,
  ...(home !== null && { home }),
});

/** Returns a converter that recomputes only the sections whose inputs changed since the previous overview. */
export function createDashboardStateMapper({
  inventory,
}: DashboardViewOptions): (overview: DashboardOverview) => Omit<DashboardState, 'about'> {
  const state = memoizeLast((part: DashboardSectionState<HealthOverview>) => toSection(part, (health) => toHealthView(health, inventory)));
  const hosts = memoizeLast((part: DashboardSectionState<HealthOverview>, { seen }: DashboardSectionState<TopicsOverview>) =>
    toSection(part, (health) => toHostsView(health, seen?.fullAt ?? new Map())),
  );
  const topicLines = memoizeLast(({ seen }: DashboardSectionState<TopicsOverview>) => (seen === null ? {} : toSeries(seen.lines)));
  const groups = memoizeLast((part: DashboardSectionState<GroupsOverview>, { seen }: DashboardSectionState<HealthOverview>) =>
    toSection(part, (polled) => toGroupsView(polled, seen)),
  );
  const history = memoizeLast((part: DashboardSectionState<ClusterHistory>) => toSection(part, toHistoryView));
  const hot = memoizeLast((part: DashboardSectionState<HotListTrend>) => ({
    // A read that has found no list is a result too.
    ...(part.at > 0 && { at: part.at }),
    ...toSection(part, toHotListView),
  }));
  const hotLines = memoizeLast(({ seen }: DashboardSectionState<HotListTrend>) => (seen === null ? {} : toSeries(seen.lines)));
  const topics = memoizeLast((part: DashboardSectionState<TopicsOverview>, { seen }: DashboardSectionState<HealthOverview>) =>
    toSection(part, ({ topics }) => toTopicsView(topics, seen)),
  );
  const features = createFeatureSections();
  return (overview) => ({
    ...(overview.inventory.seen !== null && { inventory: toInventoryView(overview.inventory.seen) }),
    state: state(overview.look),
    ...features(overview),
    hosts: hosts(overview.look, overview.topics),
    topics: topics(overview.topics, overview.look),
    topicLines: topicLines(overview.topics),
    groups: groups(overview.groups, overview.look),
    history: history(overview.history),
    hot: hot(overview.hot),
    hotLines: hotLines(overview.hot),
  });
}

function toInventoryView({ loadedAt, error }: InventoryOverview): InventoryView {
  if (error === null) return { loadedAt };
  const problems = error.problems.filter(({ severity }) => severity === 'error').map(problemLine);
  return {
    loadedAt,
    problems: (problems.length === 0 ? [[error.where.file, error.message].filter(Boolean).join('  ')] : problems)
      .slice(0, MAX_INVENTORY_PROBLEMS)
      .map(sanitizeDisplayText),
  };
}

export function toHealthView({ verdict, impact, since, hosts }: HealthOverview, inventory: string | null): HealthView {
  const { status, checks } = verdict;
  const countOf = (wanted: CheckStatus): number => checks.filter((report) => report.status === wanted).length;
  const context = { inventory, since, hosts: new Set(hosts.map(({ name }) => name)) };
  const faults = groupFindingsByRemedy(checks.filter((report) => report.status !== 'ok' && report.status !== 'skip'));
  const notes = groupFindingsByRemedy(checks.filter((report) => report.status === 'ok' && report.fix !== ''));
  return {
    status,
    headline: sanitizeDisplayText(impact.headline),
    counts: { ok: countOf('ok'), warn: countOf('warn'), crit: countOf('crit'), unknown: countOf('unknown') },
    faults: faults.slice(0, MAX_FAULTS).map((fault) => toFaultView(fault, context)),
    more: Math.max(0, faults.length - MAX_FAULTS),
    notes: notes.slice(0, MAX_FAULTS).map((fault) => toFaultView(fault, context)),
  };
}

interface FindingContext {
  readonly inventory: string | null;
  readonly since: HealthOverview['since'];
  readonly hosts: ReadonlySet<string>;
}

const toFaultView = ({ findings, remedy }: FindingGroup, context: FindingContext): FindingGroupView => ({
  findings: findings.slice(0, MAX_FINDINGS).map((finding) => toFindingView(finding, context)),
  more: Math.max(0, findings.length - MAX_FINDINGS),
  remedy: splitRemedyAtCommands(remedy, context.inventory),
});

function toFindingView({ report, also }: MergedFinding, { since, hosts }: FindingContext): FindingView {
  const { status, id, target, message } = report;
  const firstSeen = since.get(findingKey(report));
  const place = FEATURES.flatMap((feature) => feature.rowOfFinding?.(report) ?? [])[0] ?? dashboardRowOfFinding(report, hosts);
  return {
    status: toDisplayStatus(status),
    id,
    target: sanitizeDisplayText(target),
    message: sanitizeDisplayText(message),
    also: sanitizeDisplayText(also),
    ...(firstSeen !== undefined && { since: firstSeen }),
    ...(place !== null && { place }),
  };
}

const toDisplayStatus = (status: CheckStatus): DisplayStatus => (status === 'skip' ? 'unknown' : status);

const toHistoryView = ({ events }: ClusterHistory): HistoryView => ({
  events: events.slice(0, MAX_EVENTS).map((event) => ({
    at: Date.parse(event.at),
    ...(event.kind === 'run' && { who: sanitizeDisplayText(historyEventActor(event)) }),
    what: sanitizeDisplayText(formatHistoryEventChanges(event)),
    ...(event.kind === 'run' && event.outcome !== 'done' && event.outcome !== 'running' && { failed: true }),
  })),
});

const toSeries = (lines: HotListTrend['lines']): TimeSeriesByName =>
  Object.fromEntries(
    [...lines].map(([name, points]): readonly [string, RowsByName<number>] => [
      name,
      Object.fromEntries([...points].map(([second, value]) => [String(second), roundToHundredths(value)])),
    ]),
  );

/** Only the first safe step gets a copy button. @param inventory path to pass with -i; null for the default */
export function splitRemedyAtCommands(remedy: Remedy, inventory: string | null): readonly RemedyTextOrCommand[] {
  const parts: RemedyTextOrCommand[] = [];
  const pushText = (piece: string): void => {
    // Strip leading punctuation, which would otherwise appear on its own below a command.
    const text = piece.replace(/^[.,;:]?\s+|^[.,;:]$/, '').trim();
    if (text !== '') parts.push({ text });
  };
  let rest = sanitizeDisplayText(remedy.fix);
  for (const command of remedy.commands) {
    const quoted = `"${commandLine(command)}"`;
    const at = rest.indexOf(quoted);
    // Sanitizing has cut or altered this command, so it stays text.
    if (at < 0) continue;
    pushText(rest.slice(0, at));
    rest = rest.slice(at + quoted.length);
    parts.push({ command: withInventory(command.argv, inventory), copy: command === firstSafeStep(remedy) });
  }
  pushText(rest);
  return parts;
}

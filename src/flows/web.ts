// web: serves the read-only dashboard until Ctrl-C. Each section is polled at its own interval, for all viewers and only if there are any.
import { toAppError } from '../errors/app-error.js';
import type { Cluster } from '../model/cluster.js';
import { readHistory } from './history.js';
import {
  connectToAnyHost,
  HotListHistory,
  HotListReader,
  type HotListTrend,
  hotListPollIntervalMs,
  requireCalculatorHost,
  hotListStaleAfterMs,
} from '../registry/hot-list.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { SshConnectionPool } from '../run/connection-pool.js';
import { loadClusterForChecks } from './verify.js';
import { ConsumerGroupPoller } from './web/groups.js';
import { HealthPoller } from './web/health-poller.js';
import { TopicPoller } from './web/topics.js';
import { EMPTY_DASHBOARD_SECTION, type DashboardOverview, type DashboardSectionState, type DashboardSections } from './web/overview.js';
import { readFeatureStatus } from '../registry/flows.js';
import { systemClock } from '../util/clock.js';
import type { ObservedCluster } from '../model/resolved.js';

export interface DashboardInfo {
  readonly cluster: string;
  /** Time zone of the calculator's daily windows, such as `Asia/Shanghai`. */
  readonly zone: string;
  /** Ages at which the dashboard marks the cluster health status and the hot list (the page ranking) as stale. */
  readonly verdictStaleMs: number;
  readonly hotStaleMs: number;
}

export interface Dashboard {
  readonly url: string;
  /** Resolves once at least one viewer is connected, or when the signal fires. */
  readonly waitForViewer: (signal: AbortSignal) => Promise<void>;
  /** Sends the overview to the connected browsers without waiting for delivery. */
  readonly publish: (overview: DashboardOverview) => void;
  readonly close: () => Promise<void>;
}

export interface WebOptions extends FlowOptions {
  /** True if the dashboard was opened to show the hot list, in which case a cluster without a calculator is an error. */
  readonly hot: boolean;
  /** Called after the inventory is validated and before any host is contacted. */
  readonly open: (info: DashboardInfo) => Promise<Dashboard>;
}

export interface WebResult {
  readonly url: string;
}

/** Pauses between the end of one poll and the start of the next. */
const HEALTH_POLL_MS = 10_000;
const OFFSETS_POLL_MS = 30_000;
const HISTORY_POLL_MS = 60_000;
const FEATURE_DEADLINE_MS = 15_000;
/** Retry interval for a section that has no data yet. */
const NO_DATA_RETRY_MS = 500;
/** Age at which the health status is stale: three poll intervals, plus the longest that a poll can take when a host hangs. */
const VERDICT_STALE_MS = 3 * HEALTH_POLL_MS + 60_000;
/** Number of past hot lists to load at startup for computing trends. */
const TREND_BACKFILL_LISTS = 150;

/** Ctrl-C is a normal exit once the dashboard is up. */
export async function web(options: WebOptions): Promise<Outcome<WebResult>> {
  const verifyOptions = { ...options, fast: true, only: [], skip: [], topic: null };
  const cluster = await loadClusterForChecks(verifyOptions);
  if (options.hot) requireCalculatorHost(cluster);
  const hotPollMs = options.hot ? hotListPollIntervalMs(cluster) : HEALTH_POLL_MS;
  const dashboard = await options.open({
    cluster: cluster.name,
    zone: cluster.streaming.calculator.zone,
    verdictStaleMs: VERDICT_STALE_MS,
    // The list on the page also ages between two polls.
    hotStaleMs: hotListStaleAfterMs(cluster) + hotPollMs,
  });
  const pool = new SshConnectionPool(cluster, options);
  const poller = new OverviewPoller(dashboard, options.signal);
  const health = new HealthPoller(cluster, pool, verifyOptions);
  const topics = new TopicPoller();
  const groups = new ConsumerGroupPoller();
  const pollTopics = afterFirstPoll(health, (state) => topics.poll(state, pool.connections.live));
  const pollGroups = afterFirstPoll(health, (state) => groups.poll(state, pool.connections.live, options.env));
  const pollFeatures = afterFirstPoll(health, (state) =>
    readFeatureStatus({ ...state, live: pool.connections.live }, options, FEATURE_DEADLINE_MS),
  );
  try {
    await connectToAnyHost(pool);
    await Promise.all([
      poller.poll('look', HEALTH_POLL_MS, () => health.poll()),
      poller.poll('features', OFFSETS_POLL_MS, pollFeatures),
      poller.poll('topics', OFFSETS_POLL_MS, pollTopics),
      poller.poll('groups', OFFSETS_POLL_MS, pollGroups),
      poller.poll('history', HISTORY_POLL_MS, () => readHistory(cluster, pool.connections, options.signal)),
      ...(hasCalculator(cluster) ? [poller.poll('hot', hotPollMs, hotTrends(cluster, pool, options))] : []),
    ]);
  } catch (error) {
    if (!options.signal.aborted) throw error;
  } finally {
    pool.close();
    await dashboard.close();
  }
  return successOutcome(cluster.name, { url: dashboard.url });
}

/** Returns null until the first health poll has discovered which brokers to query. */
const afterFirstPoll =
  <T>(health: HealthPoller, read: (state: ObservedCluster) => Promise<T>) =>
  (): Promise<T | null> =>
    health.snapshot === null ? Promise.resolve(null) : read(health.snapshot);

const hasCalculator = ({ hosts }: Cluster): boolean => hosts.some(({ roles }) => roles.includes('calculator'));

function hotTrends(cluster: Cluster, pool: SshConnectionPool, options: FlowOptions): () => Promise<HotListTrend | null> {
  const reader = new HotListReader(cluster, pool, options);
  const history = new HotListHistory();
  return async () => (await reader.read(TREND_BACKFILL_LISTS)).reduce<HotListTrend | null>((_, list) => history.add(list), null);
}

/** Polls the dashboard's sections and publishes the combined overview. */
class OverviewPoller {
  private readonly dashboard: Dashboard;
  private readonly signal: AbortSignal;
  private overview: DashboardOverview = {
    look: EMPTY_DASHBOARD_SECTION,
    features: EMPTY_DASHBOARD_SECTION,
    topics: EMPTY_DASHBOARD_SECTION,
    groups: EMPTY_DASHBOARD_SECTION,
    history: EMPTY_DASHBOARD_SECTION,
    hot: EMPTY_DASHBOARD_SECTION,
  };

  constructor(dashboard: Dashboard, signal: AbortSignal) {
    this.dashboard = dashboard;
    this.signal = signal;
  }

  /**
   * Polls one section until aborted. Failures are displayed and polling continues, because nothing would restart the dashboard.
   * @param pauseMs pause between the end of one poll and the start of the next
   * @param read returns null if nothing has changed or there is no data yet
   */
  async poll<K extends keyof DashboardSections>(name: K, pauseMs: number, read: () => Promise<DashboardSections[K] | null>): Promise<void> {
    const isAborted = (): boolean => this.signal.aborted;
    while (!isAborted()) {
      await this.dashboard.waitForViewer(this.signal);
      const at = Date.now();
      let delayMs = pauseMs;
      try {
        const seen = await read();
        if (seen !== null) this.update(name, { seen, at, failure: null });
        else if (this.overview[name].failure !== null) this.update(name, { ...this.overview[name], failure: null });
        else if (this.overview[name].seen === null) delayMs = Math.min(pauseMs, NO_DATA_RETRY_MS);
      } catch (error) {
        if (!isAborted()) this.update(name, { ...this.overview[name], failure: toAppError(error).message });
      }
      await systemClock.sleep(delayMs, this.signal);
    }
  }

  private update<K extends keyof DashboardSections>(name: K, part: DashboardSectionState<DashboardSections[K]>): void {
    this.overview = { ...this.overview, [name]: part };
    this.dashboard.publish(this.overview);
  }
}

// Polls the sections of the dashboard. Topics and groups are read right after the health checks, so that all describe the same moment.
import type { Cluster } from '../../model/cluster.js';
import type { ObservedCluster } from '../../model/resolved.js';
import { readFeatureStatus } from '../../registry/flows.js';
import { hotListPollIntervalMs, HotTrendPoller } from '../../registry/hot-list.js';
import type { SshConnectionPool } from '../../run/connection-pool.js';
import { systemClock } from '../../util/clock.js';
import { readHistory } from '../history.js';
import type { VerifyOptions } from '../verify.js';
import { ConsumerGroupPoller } from './groups.js';
import { HealthPoller } from './health-poller.js';
import { polledKafkaOf } from './kafka.js';
import { EMPTY_DASHBOARD_SECTION, type DashboardSections } from './overview.js';
import type { OverviewPublisher } from './publisher.js';
import { TopicPoller } from './topics.js';

/** Pauses between the end of one poll and the start of the next. */
const HEALTH_POLL_MS = 10_000;
const FEATURE_POLL_MS = 30_000;
const HISTORY_POLL_MS = 60_000;
/** On a cluster so large that topics or groups take seconds to read, they pause for this multiple of that time, up to a limit. */
const SLOW_READ_FACTOR = 4;
const MAX_SLOW_READ_PAUSE_MS = 30_000;
const FEATURE_DEADLINE_MS = 15_000;
/** Age at which the health status is stale: three poll intervals, plus the longest that a poll can take when a host hangs. */
export const VERDICT_STALE_MS = 3 * HEALTH_POLL_MS + 60_000;

export interface PollOptions extends VerifyOptions {
  /** True if the dashboard was opened to show the hot list. */
  readonly hot: boolean;
}

/** The rates and trends that it has collected outlive an edit of the inventory. */
export class ClusterPoller {
  private readonly pool: SshConnectionPool;
  private readonly publisher: OverviewPublisher;
  private kept: ReturnType<typeof historiesOf> | null = null;

  constructor(pool: SshConnectionPool, publisher: OverviewPublisher) {
    this.pool = pool;
    this.publisher = publisher;
  }

  /** Polls one version of the inventory until the signal fires. */
  async poll(cluster: Cluster, options: PollOptions): Promise<void> {
    const { pool, publisher } = this;
    const { signal } = options;
    if (this.kept?.cluster !== cluster.name) {
      this.kept = historiesOf(cluster);
      publisher.clear();
    }
    const { topics, groups, trends } = this.kept;
    await pool.follow(cluster);
    const live = () => ({ ...pool.connections.live, signal });
    const dependents = [
      this.dependent('topics', 0, (observed) => topics.poll(polledKafkaOf(observed, live())), signal),
      this.dependent('groups', 0, (observed) => groups.poll(polledKafkaOf(observed, live()), options.env), signal),
      this.dependent(
        'features',
        FEATURE_POLL_MS,
        (observed) => readFeatureStatus({ ...observed, live: live() }, options, FEATURE_DEADLINE_MS),
        signal,
      ),
    ];
    const health = new HealthPoller(cluster, pool, options, publisher.overview.look.seen);
    const readHealth = async (): Promise<DashboardSections['look']> => {
      const polled = await health.poll();
      for (const start of dependents) start(polled.observed);
      return polled.health;
    };
    const hasHotList = options.hot || cluster.hosts.some(({ roles }) => roles.includes('calculator'));
    if (!hasHotList) publisher.update('hot', EMPTY_DASHBOARD_SECTION);
    const hotPollMs = options.hot ? hotListPollIntervalMs(cluster) : HEALTH_POLL_MS;
    await Promise.all([
      this.repeat('look', HEALTH_POLL_MS, readHealth, signal),
      this.repeat('history', HISTORY_POLL_MS, () => readHistory(cluster, pool.connections, signal), signal),
      ...(hasHotList ? [this.repeat('hot', hotPollMs, trends.readerOf(cluster, pool, options), signal)] : []),
    ]);
  }

  private async repeat<K extends keyof DashboardSections>(
    name: K,
    pauseMs: number,
    read: () => Promise<DashboardSections[K] | null>,
    signal: AbortSignal,
  ): Promise<void> {
    for (;;) {
      await this.publisher.waitForViewer(signal);
      if (signal.aborted) return;
      await this.publisher.refresh(name, read, signal);
      await systemClock.sleep(pauseMs, signal);
    }
  }

  /** Returns a function that starts a poll, unless one is running or has just ended. The health checks never wait for it. */
  private dependent<K extends keyof DashboardSections>(
    name: K,
    minPauseMs: number,
    read: (observed: ObservedCluster) => Promise<DashboardSections[K]>,
    signal: AbortSignal,
  ): (observed: ObservedCluster) => void {
    let dueAt = 0;
    return (observed) => {
      const startedAt = performance.now();
      if (startedAt < dueAt) return;
      dueAt = Infinity;
      void this.publisher
        .refresh(name, () => read(observed), signal)
        .then(() => {
          const now = performance.now();
          dueAt = now + Math.max(minPauseMs, Math.min(MAX_SLOW_READ_PAUSE_MS, SLOW_READ_FACTOR * (now - startedAt)));
        });
    };
  }
}

const historiesOf = ({ name }: Cluster) => ({
  cluster: name,
  topics: new TopicPoller(),
  groups: new ConsumerGroupPoller(),
  trends: new HotTrendPoller(),
});

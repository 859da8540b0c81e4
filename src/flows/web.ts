// web: serves the read-only dashboard until Ctrl-C. It follows the inventory, and polls once for all viewers, if there are any.
import { connectToAnyHost, requireCalculatorHost } from '../registry/hot-list.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { SshConnectionPool } from '../run/connection-pool.js';
import { combineAbortSignals } from '../util/signals.js';
import { loadClusterForChecks } from './verify.js';
import { waitForEdit } from './web/inventory.js';
import { ClusterPoller, VERDICT_STALE_MS } from './web/poll-cluster.js';
import { OverviewPublisher, type Viewers } from './web/publisher.js';

export interface DashboardInfo {
  readonly cluster: string;
  /** Age at which the dashboard marks the cluster health status as stale. */
  readonly verdictStaleMs: number;
}

export interface Dashboard extends Viewers {
  readonly url: string;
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

/** Ctrl-C is a normal exit once the dashboard is up. */
export async function web(options: WebOptions): Promise<Outcome<WebResult>> {
  const verifyOptions = { ...options, fast: true, only: [], skip: [], topic: null };
  const load = () => loadClusterForChecks(verifyOptions);
  let cluster = await load();
  if (options.hot) requireCalculatorHost(cluster);
  const dashboard = await options.open({ cluster: cluster.name, verdictStaleMs: VERDICT_STALE_MS });
  const pool = new SshConnectionPool(cluster, options);
  const publisher = new OverviewPublisher(dashboard);
  const poller = new ClusterPoller(pool, publisher);
  try {
    await connectToAnyHost(pool);
    for (;;) {
      const edited = new AbortController();
      const editing = waitForEdit(cluster, load, publisher, options.signal).finally(() => edited.abort());
      const signal = combineAbortSignals(options.signal, edited.signal);
      [cluster] = await Promise.all([editing, poller.poll(cluster, { ...verifyOptions, signal })]);
    }
  } catch (error) {
    if (!options.signal.aborted) throw error;
  } finally {
    pool.close();
    await dashboard.close();
  }
  return successOutcome(cluster.name, { url: dashboard.url });
}

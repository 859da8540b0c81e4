// Polls the hot list for the dashboard with the reader of `hot`.
import type { Cluster } from '../../../../model/cluster.js';
import type { SshConnectionPool } from '../../../../run/connection-pool.js';
import type { FlowOptions } from '../../../../run/options.js';
import { isNewerHotList } from '../../hot-list/document.js';
import { HotListReader, requireCalculatorHost, toHotListResult } from './reader.js';
import { HotListHistory, type HotListTrend } from './trend.js';

/** Number of past hot lists to load at startup for computing trends. */
const TREND_BACKFILL_LISTS = 150;

export class HotTrendPoller {
  private history = new HotListHistory();
  private trend: HotListTrend | null = null;

  /**
   * Returns a poll for one version of the inventory, which gives null until there is a list. Only a successful read judges whether the
   * list is stale, so a lost connection is never taken for a stopped calculator.
   */
  readerOf(cluster: Cluster, pool: SshConnectionPool, options: FlowOptions): () => Promise<HotListTrend | null> {
    const reader = new HotListReader(cluster, pool, options);
    return async () => {
      requireCalculatorHost(cluster);
      const lists = await reader.read(TREND_BACKFILL_LISTS);
      const [newest, known] = [lists.at(-1), this.trend?.list ?? null];
      // The epochs of a cluster that was destroyed and provisioned again begin anew.
      if (newest !== undefined && known !== null && isNewerHotList(known, newest))
        [this.history, this.trend] = [new HotListHistory(), null];
      for (const list of lists) if (isNewerHotList(list, this.trend?.list ?? null)) this.trend = this.history.add(list);
      return this.trend && { ...this.trend, list: toHotListResult(this.trend.list, cluster, reader.foreign) };
    };
  }
}

// Reads hot lists in order and without duplicates, across reconnects.
import { CLOCK_SKEW_TOLERANCE_MS, dropStaleHotLists, parseHotList } from '../../hot-list/document.js';
import { fetchHotListRecords } from '../../hot-list/live/topic.js';
import { readMaxCalculatorEpoch } from '../../hot-list/live/committed-epoch.js';
import { AppError } from '../../../../errors/app-error.js';
import type { Cluster } from '../../../../model/cluster.js';
import type { HotList } from '../../../../model/streaming.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import { requireReachableHosts, SKIP_UNREACHABLE } from '../../../../run/connections.js';
import type { SshConnectionPool } from '../../../../run/connection-pool.js';
import { observeCluster, type ClusterObservation } from '../../../../run/observe.js';
import type { FlowOptions } from '../../../../run/options.js';

export type HotListResult = HotList & {
  /** Time since the Spark batch that produced this hot list, by the local clock. */
  readonly ageMs: number;
  /** Older than three batch intervals: the calculator is down or lagging. */
  readonly stale: boolean;
  /** Number of records skipped so far because they are not valid output of the calculator (the Spark job that ranks pages). */
  readonly foreign: number;
};

export const REQUEST_TIMEOUT_MS = 8000;
/** Records to read per poll: far more than the number of hot lists published between two polls. */
export const READ_WINDOW = 20;
/** Maximum number of records to search backwards for a hot list when the newest records were not written by a calculator. */
const MAX_READ_WINDOW = 2000;
const STALE_INTERVALS = 3;

export class HotListReader {
  private readonly cluster: Cluster;
  private readonly pool: SshConnectionPool;
  private readonly options: FlowOptions;
  private observation: ClusterObservation | null = null;
  private last: HotList | null = null;
  /** True before the first read and after a failure, when more unread hot lists than usual may have accumulated. */
  private needsCatchUp = true;
  private nextOffset = 0;
  /** Highest calculator epoch known to be committed. */
  private epoch = 0;
  private foreignCount = 0;

  constructor(cluster: Cluster, pool: SshConnectionPool, options: FlowOptions) {
    this.cluster = cluster;
    this.pool = pool;
    this.options = options;
  }

  /**
   * Returns the lists published since the previous call, oldest first.
   * @param backlog number of existing lists to return on the first call, and how far back to read after a failure
   * @throws AppError if no broker can serve the lists; the abort reason once the signal has fired
   */
  async read(backlog: number): Promise<readonly HotListResult[]> {
    this.options.signal.throwIfAborted();
    try {
      this.observation ??= await observeCluster(this.cluster, this.pool.connections, null, this.options);
      const windowSize = this.needsCatchUp ? Math.max(backlog, READ_WINDOW) : READ_WINDOW;
      const lists = dropStaleHotLists(await this.readNewLists(this.observation.resolved, windowSize), this.last);
      this.needsCatchUp = false;
      const fresh = this.last === null ? lists.slice(-backlog) : lists;
      this.last = fresh.at(-1) ?? this.last;
      return fresh.map((list) => toHotListResult(list, this.cluster, this.foreignCount));
    } catch (error) {
      // If a host could not be queried, the cached cluster state may be wrong; discard it so that the next read queries the hosts again.
      if (this.observation !== null && this.observation.factErrors.size > 0) this.observation = null;
      this.needsCatchUp = true;
      this.pool.reconnectInBackground();
      throw error;
    }
  }

  get foreign(): number {
    return this.foreignCount;
  }

  /** Returns the hot lists (page rankings) in the topic's newest records, reading further back if none of those is a valid list. */
  private async readNewLists(resolved: ResolvedCluster, initialWindow: number): Promise<readonly HotList[]> {
    const { live } = this.pool.connections;
    for (let windowSize = initialWindow; ; windowSize *= 10) {
      const { records, next, hasOlder } = await fetchHotListRecords(resolved, live, this.nextOffset, windowSize, REQUEST_TIMEOUT_MS);
      const documents = records.map(({ value }) => value && parseHotList(value.toString('utf8'))).filter((list) => list !== null);
      // Accept no epoch above the one that the calculator job committed: a forged record with a higher epoch would hide all later lists.
      if (documents.some(({ epoch }) => epoch > this.epoch)) this.epoch = await readMaxCalculatorEpoch(resolved, live, REQUEST_TIMEOUT_MS);
      const lists = documents.filter(({ epoch }) => epoch <= this.epoch);
      if (lists.length === 0 && records.length > 0 && hasOlder && windowSize < MAX_READ_WINDOW) continue;
      this.nextOffset = next;
      this.foreignCount += records.length - lists.length;
      return lists;
    }
  }
}

export const hotListPollIntervalMs = ({ streaming }: Cluster): number => Math.min(2000, Math.max(250, streaming.calculator.intervalMs / 2));

export const hotListStaleAfterMs = ({ streaming }: Cluster): number =>
  STALE_INTERVALS * streaming.calculator.intervalMs + CLOCK_SKEW_TOLERANCE_MS;

export function toHotListResult(list: HotList, cluster: Cluster, foreign: number): HotListResult {
  const ageMs = Math.max(0, Date.now() - Date.parse(list.batchTime));
  return { ...list, ageMs, stale: ageMs > hotListStaleAfterMs(cluster), foreign };
}

export function requireCalculatorHost(cluster: Cluster): void {
  if (cluster.hosts.some((host) => host.roles.includes('calculator'))) return;
  throw new AppError('USAGE', 'No host has the calculator role, so there is no hot list.', {
    where: { file: cluster.file },
    todo: ['Add the role to a host in the inventory, then run "fams-ops provision" and "fams-ops launch".'],
  });
}

/** Opens the initial SSH connections. Throws if no host is reachable, instead of waiting for one. */
export async function connectToAnyHost(pool: SshConnectionPool): Promise<void> {
  await pool.ensureConnected();
  requireReachableHosts(pool.connections, [], SKIP_UNREACHABLE);
}

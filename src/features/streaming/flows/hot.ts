// hot: follows the hot list (the calculator's ranking of the most popular pages), or prints the latest one. Read-only.
import { formatInvalidHotListCount } from '../hot-list/document.js';
import { AppError, toAppError } from '../../../errors/app-error.js';
import { loadInventory } from '../../../inventory/load.js';
import type { Cluster } from '../../../model/cluster.js';
import {
  REQUEST_TIMEOUT_MS,
  connectToAnyHost,
  HotListReader,
  toHotListResult,
  hotListPollIntervalMs,
  requireCalculatorHost,
  type HotListResult,
} from './hot/reader.js';
import { SshConnectionPool } from '../../../run/connection-pool.js';
import type { FlowOptions, Outcome } from '../../../run/options.js';
import { systemClock } from '../../../util/clock.js';

export interface HotListOptions extends FlowOptions {
  /** Print only the latest list instead of following until aborted. */
  readonly once: boolean;
  readonly onList: (cluster: string, list: HotListResult) => void;
  /** Called with the error message when a read fails and will be retried, and with null once a read succeeds again. */
  readonly onError: (message: string | null) => void;
}

/** Timeout for the first hot list. A calculator job that has just started must process its first Spark batch. */
const FIRST_LIST_TIMEOUT_MS = 60_000;
const WAITING = 'Waiting for the first hot list';

/** Exits with 0 for a fresh list and 3 for a stale one. @throws AppError NOT_READY if there is no list */
export async function hot(options: HotListOptions): Promise<Outcome<HotListResult>> {
  const { cluster } = await loadInventory(options.inventory);
  requireCalculatorHost(cluster);
  const pool = new SshConnectionPool(cluster, options);
  try {
    await connectToAnyHost(pool);
    return await follow(cluster, new HotListReader(cluster, pool, options), options);
  } finally {
    pool.close();
  }
}

async function follow(cluster: Cluster, reader: HotListReader, options: HotListOptions): Promise<Outcome<HotListResult>> {
  const { signal, sink, once, onList, onError } = options;
  const startedAt = performance.now();
  let last: HotListResult | null = null;
  let reason = 'nothing has been published yet';
  sink({ kind: 'phase-begins', doing: WAITING });
  for (;;) {
    try {
      const lists = await reader.read(1);
      onError(null);
      if (last === null && lists.length > 0) sink({ kind: 'phase-ends', doing: WAITING });
      for (const list of lists) onList(cluster.name, list);
      last = lists.at(-1) ?? last;
      if (reader.foreign > 0) reason = `the output topic contains only ${formatInvalidHotListCount(reader.foreign)}`;
    } catch (error) {
      if (signal.aborted) break;
      reason = toAppError(error).message;
      onError(reason);
    }
    const waited = performance.now() - startedAt;
    if (once && last !== null && (!toHotListResult(last, cluster, reader.foreign).stale || waited > REQUEST_TIMEOUT_MS)) break;
    if (last === null && waited > FIRST_LIST_TIMEOUT_MS) throw noHotListError(reason);
    await systemClock.sleep(hotListPollIntervalMs(cluster), signal);
  }
  if (last === null) throw new AppError('INTERRUPTED', 'Interrupted before the first hot list arrived.', { todo: [] });
  const result = toHotListResult(last, cluster, reader.foreign);
  const exitCode = once && result.stale ? 3 : 0;
  return { cluster: cluster.name, ok: exitCode === 0, exitCode, result };
}

const noHotListError = (reason: string): AppError =>
  new AppError('NOT_READY', `No hot list is available: ${reason}.`, {
    todo: ['Start the jobs with "fams-ops launch", and check them with "fams-ops status".'],
  });

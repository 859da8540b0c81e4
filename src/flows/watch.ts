// verify --watch: polls the cluster over persistent connections. Polls never overlap or queue up.
import { AppError } from '../errors/app-error.js';
import type { Cluster } from '../model/cluster.js';
import { diffCheckReports, type FindingChange } from '../verify/changes.js';
import { withProgressMessage } from '../run/phase.js';
import { SshConnectionPool } from '../run/connection-pool.js';
import type { Outcome } from '../run/options.js';
import {
  CHECKING_CLUSTER_MESSAGE,
  checkCluster,
  loadClusterForChecks,
  toVerifyOutcome,
  type VerifyOptions,
  type VerifyResult,
} from './verify.js';
import { systemClock } from '../util/clock.js';

export type WatchResult = VerifyResult & {
  /** Poll number, starting at 1. */
  readonly look: number;
  /** Changes since the previous poll; empty for the first. */
  readonly changes: readonly FindingChange[];
};

export interface WatchOptions extends VerifyOptions {
  /** Interval between poll starts. If a poll takes longer, the next one starts immediately. */
  readonly everyMs: number;
  readonly onPoll: (outcome: Outcome<WatchResult>) => void;
}

/** Polls until aborted, and returns the last complete result. @throws AppError INTERRUPTED if no poll completed */
export async function watch(options: WatchOptions): Promise<Outcome<WatchResult>> {
  const { everyMs, onPoll, signal } = options;
  const cluster = await loadClusterForChecks(options);
  const pool = new SshConnectionPool(cluster, options);
  let last: Outcome<WatchResult> | null = null;
  try {
    for (;;) {
      const startTime = performance.now();
      const poll = (): ReturnType<typeof runVerifyPoll> => runVerifyPoll(pool, cluster, options);
      // Show progress only for the first poll, so that it does not overwrite the previous result on screen.
      const polled = await unlessAborted(signal, () =>
        last === null ? withProgressMessage(options.sink, CHECKING_CLUSTER_MESSAGE, poll) : poll(),
      );
      if (polled === null) break;
      last = withChanges(last?.result ?? null, polled);
      onPoll(last);
      await systemClock.sleep(Math.max(0, everyMs - (performance.now() - startTime)), signal);
    }
  } finally {
    pool.close();
  }
  if (last !== null) return last;
  throw new AppError('INTERRUPTED', 'Interrupted before the first round of checks finished.', { todo: [] });
}

async function unlessAborted<T>(signal: AbortSignal, work: () => Promise<T>): Promise<T | null> {
  try {
    signal.throwIfAborted();
    return await work();
  } catch (error) {
    if (signal.aborted) return null;
    throw error;
  }
}

export async function runVerifyPoll(pool: SshConnectionPool, target: Cluster, options: VerifyOptions): Promise<Outcome<VerifyResult>> {
  const startTime = new Date();
  const health = await pool.readWithRetry((connections) => checkCluster(target, connections, options));
  // Drop the checks' raw data to save memory: the result is retained until the next poll finishes.
  const { cluster, ok, exitCode, result } = toVerifyOutcome(startTime, target, health);
  return { cluster, ok, exitCode, result };
}

function withChanges(previous: WatchResult | null, { cluster, ok, exitCode, result }: Outcome<VerifyResult>): Outcome<WatchResult> {
  const changes = previous === null ? [] : diffCheckReports(previous.checks, result.checks);
  return { cluster, ok, exitCode, result: { ...result, look: (previous?.look ?? 0) + 1, changes } };
}

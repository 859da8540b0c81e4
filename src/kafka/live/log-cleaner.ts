// Reads the state of a broker's log cleaner, which compacts topics such as __consumer_offsets and can die while the broker keeps running.
import { requireScriptSuccess, loadRemoteScript } from '../../hosts/session/scripts.js';
import type { LiveCluster } from '../../model/live.js';
import type { LogCleanerStatus } from '../../model/observed.js';
import type { PlacedInstance } from '../../model/resolved.js';

export const CLEANER_LOG = 'kafka-cleaner.log';
const DEADLINE_MS = 8000;

/** `pid` must belong to a ready broker, whose cleaner has started. Throws an AppError if the script fails on the host. */
export async function readLogCleanerState({ instance, layout }: PlacedInstance, pid: number, live: LiveCluster): Promise<LogCleanerStatus> {
  const session = live.session(instance.host.name);
  const log = layout.service.logs.find((path) => path.endsWith(`/${CLEANER_LOG}`)) ?? '';
  const threads = instance.settings.config['log.cleaner.threads'] ?? '1';
  const options = { deadlineMs: DEADLINE_MS, signal: live.signal };
  const outcome = await session.run(loadRemoteScript('log-cleaner'), [String(pid), threads, log], options);
  return parseLogCleanerState(requireScriptSuccess(session, outcome, 'report the state of the log cleaner').stdout);
}

/** Parses the output of log-cleaner.sh. */
export function parseLogCleanerState(text: string): LogCleanerStatus {
  const [head = '', ...rest] = text.split('\n');
  const alive = /^alive (\d+)$/.exec(head)?.[1];
  const { failed, partition, reason } = summarizeCleanerLog(rest);
  // A thread can exit without logging an error.
  if (alive === '0' || failed) return { state: 'dead', partition, reason };
  return { state: alive === undefined && rest[0] !== 'log readable' ? 'unknown' : 'alive', partition: null, reason: '' };
}

interface CleanerLogSummary {
  /** Whether the latest log entry of any cleaner thread is an error. */
  readonly failed: boolean;
  /** Directory of the partition that was being cleaned when the error occurred, such as `t-0`. */
  readonly partition: string | null;
  readonly reason: string;
}

function summarizeCleanerLog(lines: readonly string[]): CleanerLogSummary {
  const threads = new Map<string, 'Starting' | 'Error due'>();
  let currentPartition: string | null = null;
  let last: Omit<CleanerLogSummary, 'failed'> = { partition: null, reason: '' };
  for (const line of lines) {
    const [, thread, event] = /cleaner-thread-(\d+)\], (Starting|Error due)/.exec(line) ?? [];
    if (thread !== undefined) {
      threads.set(thread, event === 'Starting' ? event : 'Error due');
      last = { partition: event === 'Starting' ? null : currentPartition, reason: '' };
      continue;
    }
    const startedPartition = /: Beginning cleaning of log (\S+)\.(\s|$)/.exec(line)?.[1];
    if (startedPartition !== undefined) currentPartition = startedPartition;
    else if (last.reason === '') last = { ...last, reason: line };
  }
  return { failed: [...threads.values()].includes('Error due'), ...last };
}

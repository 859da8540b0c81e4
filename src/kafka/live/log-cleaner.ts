// Reads the state of a broker's log cleaner, which compacts topics such as __consumer_offsets and can die while the broker keeps running.
import { requireScriptSuccess, loadRemoteScript } from '../../hosts/session/scripts.js';
import type { EvidenceReadContext } from '../../model/check.js';
import { brokenShellRemedy, defineHostDataSource, facts } from '../../model/checks/check.js';
import type { HostName } from '../../model/cluster.js';
import { isCorrupt } from '../../model/corruption.js';
import type { LiveCluster } from '../../model/live.js';
import type { LogCleanerStatus } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { canReadReplicas, corruptionSource, damageLogSource } from './corruption/sources.js';
import { brokerMetadataResponses } from './sources.js';

export const CLEANER_LOG = 'kafka-cleaner.log';
const DEADLINE_MS = 8000;

/** The state of a cleaner that survives errors, and gives up the partition instead. */
export interface UncleanablePartitions {
  /** Those that kafka.corruption reports come last. */
  readonly uncleanable: readonly (PartitionId & { readonly isKnownCorrupt: boolean })[];
}

/** Null for a broker that is not running under fams-ops, or is not ready yet. */
export const logCleanerSource = defineHostDataSource<LogCleanerStatus | UncleanablePartitions | null>({
  id: 'logCleaner',
  maxAgeMs: 60_000,
  of: KAFKA_COMPONENT,
  what: 'the state of the log cleaner',
  fix: brokenShellRemedy,
  deadlineMs: corruptionSource.deadlineMs,
  read: async (host, context) => {
    const { resolved, live } = context;
    const hostFacts = await context.each(facts).get(host);
    const placed = resolved.placed.find(({ instance }) => instance.component === KAFKA_COMPONENT && instance.host.name === host);
    const pid = hostFacts?.ok === true ? (hostFacts.value.services[KAFKA_COMPONENT]?.pid ?? null) : null;
    if (placed === undefined || pid === null) return null;
    if (canReadReplicas(resolved)) return readUncleanablePartitions(host, context);
    // The cleaner does not start until log recovery has finished.
    const [cleaner, answer] = await Promise.all([readLogCleanerState(placed, pid, live), context.each(brokerMetadataResponses).get(host)]);
    return answer?.ok === true ? cleaner : null;
  },
});

async function readUncleanablePartitions(host: HostName, context: EvidenceReadContext): Promise<UncleanablePartitions> {
  const log = await context.each(damageLogSource).get(host);
  if (log?.ok !== true) throw new Error(log?.reason ?? "the broker's log was not read");
  if (log.value?.reports.length === 0) return { uncleanable: [] };
  const { reports, partitions } = await context.once(corruptionSource);
  const givenUp = (reports.get(host) ?? []).filter(({ kind }) => kind === 'uncleanable' || kind === 'retrying');
  const corrupt = partitions.filter(({ replicas }) => replicas.some((replica) => replica.host === host && isCorrupt(replica)));
  const names = new Set(corrupt.map(({ partition }) => partitionName(partition)));
  const uncleanable = givenUp.map((report) => ({ ...report, isKnownCorrupt: names.has(partitionName(report)) }));
  return { uncleanable: uncleanable.toSorted((a, b) => Number(a.isKnownCorrupt) - Number(b.isKnownCorrupt)) };
}

/** `pid` must belong to a ready broker, whose cleaner has started. Throws an AppError if the script fails on the host. */
async function readLogCleanerState({ instance, layout }: PlacedInstance, pid: number, live: LiveCluster): Promise<LogCleanerStatus> {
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

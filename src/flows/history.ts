// history: lists cluster events, newest first. fams-ops runs are stored on the hosts; other events come from services and Kafka metadata.
import { readLocks, type HeldLock } from '../apply/lock.js';
import { mergeRunHistories, parseHistory, type HistoryBeginLine } from '../apply/history-lines.js';
import {
  diffMetadataSnapshots,
  parseMetadataSnapshot,
  toMetadataSnapshot,
  newestSnapshot,
  type DetectedMetadataChange,
  type MetadataSnapshot,
} from '../kafka/index.js';
import { createAdmin } from '../kafka/live.js';
import { errorMessageOf, AppError } from '../errors/app-error.js';
import { loadInventory } from '../inventory/load.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { ClusterHistory, HistoryEvent, HistoryReadFailure } from '../model/history.js';
import { resolveClusterFromInventory } from '../run/assumed.js';
import { readHostHistory, type HostHistory } from './history/host.js';
import { deriveExternalEvents } from './history/external-events.js';
import { runsFromHistoryLines } from './history/runs.js';
import { lockHostsOf } from '../run/reconcile/locked-run.js';
import { withConnections, type HostConnections } from '../run/connections.js';
import { withProgressMessage } from '../run/phase.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { requireHostsInInventory } from '../run/scope.js';
import { parseTime } from '../util/local-time.js';

export interface HistoryResult extends ClusterHistory {
  /** Number of older matching events that were omitted. */
  readonly older: number;
}

export interface HistoryOptions extends FlowOptions {
  /** Start time as typed; null means the entire history. */
  readonly from: string | null;
  /** Empty means all hosts. */
  readonly hosts: readonly HostName[];
  readonly maxEvents: number;
}

const METADATA_TIMEOUT_MS = 5000;
/** A lock holder with no heartbeat for this long is considered dead. */
const HEARTBEAT_TIMEOUT_SECONDS = 60;

/** @throws AppError USAGE for an unknown host or an invalid time */
export async function history(options: HistoryOptions): Promise<Outcome<HistoryResult>> {
  const { cluster } = await loadInventory(options.inventory);
  const hosts = [...options.hosts, ...options.limit];
  requireHostsInInventory(cluster, hosts);
  const from = options.from === null ? -Infinity : parseSinceFlag(options.from, Date.now());
  return withConnections(cluster, options, async (connections) => {
    const all = await withProgressMessage(options.sink, 'Reading history', () => readHistory(cluster, connections, options.signal));
    const matching = all.events.filter((event) => Date.parse(event.at) >= from && (hosts.length === 0 || affectsHosts(event, hosts)));
    const events = matching.slice(0, options.maxEvents);
    const exitCode = all.unread.length === 0 ? 0 : connections.sessions.size === 0 ? 4 : 3;
    return { cluster: cluster.name, ok: exitCode === 0, exitCode, result: { ...all, events, older: matching.length - events.length } };
  });
}

const affectsHosts = ({ changes }: HistoryEvent, hosts: readonly HostName[]): boolean =>
  changes.some((change) => change.hosts.some((host) => hosts.includes(host)));

/** Reads the full history with one script per host and one metadata request. Read failures are returned in `unread`, not thrown. */
export async function readHistory(cluster: Cluster, connections: HostConnections, signal: AbortSignal): Promise<ClusterHistory> {
  const unread: HistoryReadFailure[] = [];
  const orUnread = async <T>(host: HostName | null, what: string, reading: Promise<T>): Promise<T | null> => {
    try {
      return await reading;
    } catch (error) {
      signal.throwIfAborted();
      unread.push({ host, reason: `${what}${errorMessageOf(error)}` });
      return null;
    }
  };
  const { places } = lockHostsOf(cluster, connections);
  const [hostHistories, locks, snapshot] = await Promise.all([
    Promise.all(
      cluster.hosts.map(async (host): Promise<readonly [HostName, HostHistory | null]> => {
        const session = connections.sessions.get(host.name);
        const reading =
          session === undefined
            ? Promise.reject(connections.failures.get(host.name) ?? new Error('not connected'))
            : readHostHistory(session, cluster, host, signal);
        return [host.name, await orUnread(host.name, '', reading)];
      }),
    ),
    // If the locks cannot be read, an active run appears to have died. That is acceptable: the unreachable host is already reported.
    readLocks(places, { signal }).catch((): readonly HeldLock[] => []),
    orUnread(null, 'Kafka metadata: ', readMetadataSnapshot(cluster, { ...connections.live, signal })),
  ]);
  const hosts = new Map(hostHistories.flatMap(([name, hostHistory]) => (hostHistory === null ? [] : [[name, hostHistory] as const])));
  const lines = parseHistory(mergeRunHistories([...hosts.values()].map(({ runs }) => runs)));
  const runs = runsFromHistoryLines(lines, (begin) => locks.some((lock) => isHeldByRun(lock, begin)), Date.now());
  const [first] = runs;
  if (first === undefined) return { events: [], since: null, unread };
  const recorded = lines.filter((line) => line.kind === 'found');
  const findings: readonly DetectedMetadataChange[] = [
    ...recorded,
    ...changesSince(newestSnapshot([...hosts.values()].flatMap((host) => parseMetadataSnapshot(host.seen) ?? [])), snapshot),
  ];
  const events = [...runs.map(({ entry }) => entry), ...deriveExternalEvents(hosts, findings, runs)];
  return { events: events.toSorted((a, b) => Date.parse(b.at) - Date.parse(a.at)), since: first.entry.at, unread };
}

async function readMetadataSnapshot(cluster: Cluster, live: HostConnections['live']): Promise<MetadataSnapshot | null> {
  const metadata = await createAdmin(resolveClusterFromInventory(cluster), live, METADATA_TIMEOUT_MS).metadata();
  return toMetadataSnapshot(metadata, cluster, new Date().toISOString());
}

const changesSince = (before: MetadataSnapshot | null, now: MetadataSnapshot | null): readonly DetectedMetadataChange[] =>
  before === null || now === null ? [] : diffMetadataSnapshots(before, now);

const isHeldByRun = ({ holder, secondsSinceBeat }: HeldLock, begin: HistoryBeginLine): boolean =>
  holder.pid === begin.pid &&
  holder.machine === begin.machine &&
  holder.user === begin.user &&
  secondsSinceBeat <= HEARTBEAT_TIMEOUT_SECONDS;

/** Parses --since to epoch ms: a time, or a duration such as `2d` with or without a leading minus. @throws AppError USAGE */
export function parseSinceFlag(input: string, now: number): number {
  const text = input.trim();
  const at = parseTime(/^\d+[a-z]+$/.test(text) ? `-${text}` : text, now);
  if (at !== null) return at;
  throw new AppError('USAGE', `"${input}" is not a valid time.`, {
    todo: ['Use one of these formats: 1w, 2d, 12h, 30m, 09:00, 2026-12-20, 2026-12-20T09:00.'],
  });
}

// Reads the size of each replica on disk, with one script per host.
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { HostName } from '../../model/cluster.js';
import type { LiveCluster } from '../../model/live.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { placedInstancesOf, KAFKA_COMPONENT } from '../../model/queries/instances.js';

/** Keyed by host and `topic/partition`. Excludes indexes, because the active index is preallocated. */
export type ReplicaBytes = ReadonlyMap<HostName, ReadonlyMap<string, number>>;

const DEADLINE_MS = 60_000;
/** Enough for 300,000 segments at 100 bytes per line. */
const MAX_OUTPUT_BYTES = 32 << 20;

/** Skips unreachable hosts. @throws AppError if the script fails on a host */
export async function readReplicaBytes({ placed }: ResolvedCluster, live: LiveCluster): Promise<ReplicaBytes> {
  const brokers = placedInstancesOf({ placed }, KAFKA_COMPONENT).filter(({ instance }) => live.isReachable(instance.host.name));
  return new Map(
    await Promise.all(brokers.map(async (broker) => [broker.instance.host.name, await readBrokerReplicaBytes(broker, live)] as const)),
  );
}

/** Works whether or not the broker is running. @throws AppError if the script fails */
export const readBrokerReplicaBytes = async (broker: PlacedInstance, live: LiveCluster): Promise<ReadonlyMap<string, number>> =>
  new Map([...(await readReplicaBytesByLogDir(broker, live)).values()].flatMap((replicas) => [...replicas]));

/** Keyed by log directory and `topic/partition`. */
export type ReplicaBytesByLogDir = ReadonlyMap<string, ReadonlyMap<string, number>>;

/** @throws AppError if the script fails */
export async function readReplicaBytesByLogDir(
  { instance, layout, running }: PlacedInstance,
  live: LiveCluster,
): Promise<ReplicaBytesByLogDir> {
  const session = live.session(instance.host.name);
  // A running broker can still have replicas in a directory that has left the inventory.
  const dirs = [...new Set([...layout.dataDirs.map(({ path }) => path), ...(running?.dataDirs ?? [])])];
  const options = { deadlineMs: DEADLINE_MS, signal: live.signal, maxOutput: MAX_OUTPUT_BYTES };
  const outcome = await session.run(loadRemoteScript('replica-bytes'), dirs, options);
  return parseReplicaBytes(requireScriptSuccess(session, outcome, 'report the size of its replicas').stdout);
}

/** Parses one `BYTES PATH` line per segment. */
export function parseReplicaBytes(listing: string): ReplicaBytesByLogDir {
  const dirs = new Map<string, Map<string, number>>();
  for (const line of listing.split('\n')) {
    const [, size, dir, topic, partition] = /^(\d+) (.*)\/([^/]+)-(\d+)\/[^/]+$/.exec(line) ?? [];
    if (dir === undefined || topic === undefined || partition === undefined) continue;
    const bytes = dirs.get(dir) ?? new Map<string, number>();
    dirs.set(dir, bytes);
    const name = `${topic}/${partition}`;
    bytes.set(name, (bytes.get(name) ?? 0) + Number(size));
  }
  return dirs;
}

/** The size of each partition's largest replica, which is the amount that a new replica must copy. */
export function largestReplicaBytes(all: ReplicaBytes): ReadonlyMap<string, number> {
  const largest = new Map<string, number>();
  for (const hostSizes of all.values()) for (const [name, size] of hostSizes) largest.set(name, Math.max(size, largest.get(name) ?? 0));
  return largest;
}

// Lists the segments of the brokers' replicas, and those that have been deleted under a running broker.
import { errorReasonOf } from '../../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import type { HostName } from '../../../model/cluster.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import { KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../../model/queries/instances.js';
import { activePartitions } from '../../../model/queries/topics.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { combineAbortSignals } from '../../../util/signals.js';
import { readBrokerFiles } from '../segments.js';
import type { SegmentListings } from './gaps.js';

export const LISTING_MS = 20_000;

export interface Hosts {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
}

export interface ReplicaListing {
  readonly dir: string;
  /** The base offset of the oldest segment on disk; null if there is none. */
  readonly first: number | null;
  /** Whether `topics trim`, `provision` or a purge has deleted the segments before it. A leader can forget a purge in a crash. */
  readonly isTrimmed: boolean;
  /** The log start offset according to the leader epoch checkpoint; null without one. */
  readonly logStart: number | null;
  /** The base offset of the oldest segment that only the running broker still has open. */
  readonly deleted: number | null;
  /** The base offsets of the deleted segments that the host has marked, oldest first. */
  readonly lost?: readonly number[];
  /** The recovery point of a replica whose whole directory is gone from a stopped broker. */
  readonly removedTo?: number;
  /** The same, once a start has created the directory again. */
  readonly recreated?: { readonly to: number; readonly atMs: number; readonly downSinceMs: number };
}

export interface BrokerListing {
  readonly broker: number;
  readonly host: HostName;
  /** By `replicaName`. */
  readonly replicas: ReadonlyMap<string, ReplicaListing>;
}

/** @throws AppError if the script fails */
export async function readBrokerListing(broker: PlacedInstance, live: LiveCluster): Promise<BrokerListing> {
  const { instance, layout, running, onDisk } = broker;
  const session = live.session(instance.host.name);
  const dirs = (running ?? onDisk)?.dataDirs ?? layout.dataDirs.map(({ path }) => path);
  const options = { deadlineMs: LISTING_MS, maxOutput: 64 << 20, signal: live.signal };
  const outcome = await session.run(loadRemoteScript('first-segments'), [layout.service.base, ...dirs], options);
  const { stdout } = requireScriptSuccess(session, outcome, 'list its segments');
  return { broker: runningBrokerId(broker), host: instance.host.name, replicas: parseListing(stdout) };
}

export function parseListing(text: string): BrokerListing['replicas'] {
  const trimmed = new Set(text.match(/(?<=^trimmed ).*/gm));
  const offsetsOf = (line: RegExp): ReadonlyMap<string, number> =>
    new Map([...text.matchAll(line)].map(([, name = '', offset]) => [name, Number(offset)]));
  const [logStarts, purged] = [offsetsOf(/^start (\S+) (\d+)$/gm), offsetsOf(/^purged (\S+) (\d+)$/gm)];
  const replicas = new Map<string, ReplicaListing>();
  for (const [, kind, dir = '', name = '', base = ''] of text.matchAll(/^(first|deleted|lost) (.*\/([\w.-]+-\d+))\/(\d{20})\.log$/gm)) {
    const known = replicas.get(name) ?? { dir, first: null, isTrimmed: false, logStart: logStarts.get(name) ?? null, deleted: null };
    const offset = Number(base);
    const isTrimmed = trimmed.has(`${name} ${base}`) || (purged.get(name) ?? -1) >= offset;
    if (kind === 'first') replicas.set(name, { ...known, dir, first: offset, isTrimmed });
    else if (kind === 'lost') replicas.set(name, { ...known, lost: [...(known.lost ?? []), offset] });
    else replicas.set(name, { ...known, deleted: Math.min(known.deleted ?? offset, offset) });
  }
  for (const [, dir = '', name = '', offset] of text.matchAll(/^removed (.*\/([\w.-]+-\d+)) (\d+)$/gm))
    if (!replicas.has(name))
      replicas.set(name, { dir, first: null, isTrimmed: false, logStart: null, deleted: null, removedTo: Number(offset) });
  for (const [, name = '', offset, seconds, lastRun = seconds] of text.matchAll(/^recreated (\S+) (\d+) (\d+)(?: (\d+))?/gm)) {
    const known = replicas.get(name);
    if (known !== undefined)
      replicas.set(name, {
        ...known,
        recreated: { to: Number(offset), atMs: Number(seconds) * 1000, downSinceMs: Number(lastRun) * 1000 },
      });
  }
  return replicas;
}

export async function listSegments({ resolved, live }: Hosts, metadata: ClusterMetadata): Promise<SegmentListings> {
  const holders = new Set(activePartitions(metadata).flatMap(({ replicas }) => replicas));
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(
    (broker) => holders.has(runningBrokerId(broker)) && live.isReachable(broker.instance.host.name),
  );
  const unread = new Map<string, string>();
  const signal = combineAbortSignals(live.signal, AbortSignal.timeout(LISTING_MS));
  const reads = brokers.map(async (broker) => {
    const files = await readBrokerFiles(broker, { session: (host) => live.session(host), signal }, 'sizes').catch((error: unknown) => {
      unread.set(broker.instance.host.name, errorReasonOf(error));
    });
    return [runningBrokerId(broker), files?.replicas ?? []] as const;
  });
  return { files: new Map(await Promise.all(reads)), unread };
}

// Finds the replicas that lack records which Kafka has not deleted.
// Invariant: a replica is reported if it has lost a whole segment of unexpired records, and never for what retention or fams-ops has deleted.
import { errorReasonOf } from '../../../errors/app-error.js';
import type { HostName } from '../../../model/cluster.js';
import { replicaName } from '../../../model/corruption.js';
import type { IncompleteReplica, ReplicaComparison } from '../../../model/incomplete-replicas.js';
import type { KafkaAdmin } from '../../../model/kafka-admin.js';
import type { ClusterMetadata, PartitionState } from '../../../model/observed.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../../model/queries/instances.js';
import { activePartitions, registeredBrokerIds } from '../../../model/queries/topics.js';
import { groupBy } from '../../../util/collections.js';
import { findGaps, type GapSources, type SegmentListings } from './gaps.js';
import { listSegments, readBrokerListing, type BrokerListing, type Hosts, type ReplicaListing } from './listing.js';

type Partition = PartitionId & PartitionState;

/** No broker copies anything this soon after its start. */
const BROKER_START_MS = 3000;

/** A replica whose files begin after those of an in-sync peer. Replicas roll and expire their segments independently, so that is common. */
export interface LateStart extends IncompleteReplica {
  readonly to: number;
  /** The brokers whose replica begins no earlier, although they have no deleted segment open. */
  readonly asLate?: readonly number[];
  /** Set if an earlier config of the topic may explain it. */
  readonly mayHaveExpired?: true;
}

/** Kafka rejects a request that names a partition twice. */
export const partitionsOf = (replicas: readonly PartitionId[]): readonly PartitionId[] => [
  ...new Map(replicas.map((replica) => [partitionName(replica), replica])).values(),
];

/** Returns the replicas whose missing records are still within the retention. Throws if the retention cannot be read. */
export type RetentionJudge = (
  replicas: readonly LateStart[],
  metadata: ClusterMetadata,
  segments: SegmentListings,
) => Promise<readonly LateStart[]>;

const keyOf = (replica: PartitionId & { readonly broker: number }): string => `${replica.broker} ${replicaName(replica)}`;

interface Listings {
  readonly listings: readonly BrokerListing[];
  readonly failures: readonly { readonly broker: number; readonly host: HostName; readonly reason: string }[];
}

async function readListings({ resolved, live }: Hosts): Promise<Listings> {
  const failures: Listings['failures'][number][] = [];
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(({ instance }) => live.isReachable(instance.host.name));
  const reads = brokers.map((broker) =>
    readBrokerListing(broker, live).catch((error: unknown) => {
      failures.push({ broker: runningBrokerId(broker), host: broker.instance.host.name, reason: errorReasonOf(error) });
      return [];
    }),
  );
  return { listings: (await Promise.all(reads)).flat(), failures };
}

interface LateStartSources {
  /** Null on Kafka 0.8, where the leader's log start offset says nothing about the other replicas. */
  readonly listOffsets: KafkaAdmin['listOffsets'] | null;
  readonly unexpiredAmong: RetentionJudge;
}

export async function compareReplicas(
  hosts: Hosts,
  metadata: ClusterMetadata,
  sources: LateStartSources & Pick<GapSources, 'defaultPolicy'>,
): Promise<ReplicaComparison> {
  const list = (): Promise<SegmentListings> => listSegments(hosts, metadata);
  const [read, segments] = await Promise.all([readListings(hosts), list()]);
  const [gaps, { incomplete, shorter = [], unread }] = await Promise.all([
    findGaps(segments, { list, defaultPolicy: sources.defaultPolicy }, metadata),
    incompleteAmong(read.listings, segments, sources, metadata),
  ]);
  const failed = read.failures.map(({ host, reason }) => [host, reason] as const);
  const offline = sources.listOffsets === null ? [] : cutWithoutLeader(read.listings, metadata);
  return {
    incomplete: withIntactSources([...offline, ...incomplete, ...gaps.incomplete], metadata),
    shorter,
    irrecoverable: irrecoverableAmong(read.listings, metadata),
    emptied: emptiedAmong(read.listings, metadata),
    unread: new Map([...gaps.unread, ...withoutReadablePeer(read, metadata), ...unread, ...failed]),
  };
}

/** Keeps one finding for each replica. The remedy deletes that replica, so a peer that is down or lacks other records is no source. */
export function withIntactSources(found: readonly IncompleteReplica[], metadata: ClusterMetadata): readonly IncompleteReplica[] {
  const running = registeredBrokerIds(metadata);
  const byReplica = groupBy(found, keyOf);
  const leaders = new Map(activePartitions(metadata).map((state) => [replicaName(state), state.leader]));
  return [...byReplica.values()].map(([replica]) => {
    const on = (broker: number): IncompleteReplica | undefined => byReplica.get(keyOf({ ...replica, broker }))?.[0];
    const leader = on(leaders.get(replicaName(replica)) ?? -1);
    return {
      ...replica,
      sources: replica.sources.filter((peer) => running.has(peer) && on(peer) === undefined),
      ...(leader !== undefined && leader !== replica && leader.isOpen !== true && { incompleteLeader: leader.host }),
    };
  });
}

/** The hosts with a replica that does not begin at offset 0, and whose in-sync peers are all unreadable. */
export function withoutReadablePeer({ listings, failures }: Listings, metadata: ClusterMetadata): ReplicaComparison['unread'] {
  const entries = (failures.length === 0 ? [] : activePartitions(metadata)).flatMap((partition) => {
    const failure = failures.find(({ broker }) => partition.isr.includes(broker));
    const replicas = failure === undefined ? [] : replicasOf(partition, listings);
    return replicas
      .filter(
        ({ broker, first }) => (first ?? 0) > 0 && !replicas.some((peer) => peer.broker !== broker && partition.isr.includes(peer.broker)),
      )
      .map(
        ({ host }) =>
          [host, `the peer of ${replicaName(partition)} on ${failure?.host ?? ''} is unreadable: ${failure?.reason ?? ''}`] as const,
      );
  });
  return new Map(entries);
}

/** Without metadata, retention cannot be told from a deletion. So the hosts with a replica that begins after another one stay unjudged. */
export function unexplainedLateStarts(listings: readonly BrokerListing[]): ReplicaComparison['unread'] {
  const entries = listings.flatMap(({ host, replicas }) =>
    [...replicas].flatMap(([name, { first, isTrimmed }]) => {
      const peer = isTrimmed ? undefined : listings.find((other) => (other.replicas.get(name)?.first ?? Infinity) < (first ?? 0));
      return peer === undefined ? [] : [[host, `${name} begins later than on ${peer.host}, and no running broker answers`] as const];
    }),
  );
  return new Map(entries);
}

/** The replicas whose files are gone or begin after their own log start offset, while a peer has them. That needs no running broker. */
export function cutReplicas(listings: readonly BrokerListing[]): readonly LateStart[] {
  return listings.flatMap(({ broker, host, replicas }) =>
    [...replicas].flatMap(([name, { dir, first, logStart, isTrimmed, removedTo }]) => {
      const [from, to] = removedTo === undefined ? [logStart, first] : [0, removedTo];
      if (from === null || to === null || isTrimmed || from >= to) return [];
      const sources = listings.filter((peer) => (peer.replicas.get(name)?.first ?? Infinity) < to).map((peer) => peer.broker);
      const dash = name.lastIndexOf('-');
      const id = { topic: name.slice(0, dash), partition: Number(name.slice(dash + 1)) };
      return sources.length === 0 ? [] : [{ ...id, broker, host, dir, from, to, sources }];
    }),
  );
}

/** These get no sources, because deleting one is no remedy: Kafka may be waiting for it to lead. */
function cutWithoutLeader(listings: readonly BrokerListing[], metadata: ClusterMetadata): readonly IncompleteReplica[] {
  const offline = new Set(activePartitions(metadata).flatMap((partition) => (partition.leader < 0 ? replicaName(partition) : [])));
  const cut = offline.size === 0 ? [] : cutReplicas(listings).filter((replica) => offline.has(replicaName(replica)));
  return cut.map((replica) => ({ ...replica, sources: [] }));
}

export async function compareReplicaFiles(hosts: Hosts): Promise<ReplicaComparison> {
  const { listings, failures } = await readListings(hosts);
  const failed = failures.map(({ host, reason }) => [host, reason] as const);
  return { incomplete: cutReplicas(listings), unread: new Map([...unexplainedLateStarts(listings), ...failed]) };
}

export async function incompleteAmong(
  listings: readonly BrokerListing[],
  segments: SegmentListings,
  { listOffsets, unexpiredAmong }: LateStartSources,
  metadata: ClusterMetadata,
): Promise<ReplicaComparison> {
  const partitions = activePartitions(metadata);
  const deleted = partitions.flatMap((partition) => deletedWhileOpen(partition, listings));
  const late = partitions.flatMap((partition) => lateStarts(partition, listings));
  if (late.length === 0) return { incomplete: deleted, unread: new Map() };
  try {
    const suspects = listOffsets === null ? late : await aboveLogStart(late, listOffsets);
    const unexpired = suspects.length === 0 ? [] : await unexpiredAmong(suspects, metadata, segments);
    const deletedByKey = new Map(deleted.map((replica) => [keyOf(replica), replica]));
    const unexplained = withoutCopiesOfIntact(unexpired);
    const shorter = unexplained.filter(({ mayHaveExpired }) => mayHaveExpired === true);
    const lost = unexplained
      .filter(({ mayHaveExpired }) => mayHaveExpired !== true)
      .map((replica) => {
        const open = deletedByKey.get(keyOf(replica));
        return open?.isOpen === true && open.from <= replica.from ? { ...replica, isOpen: true } : replica;
      });
    const lostKeys = new Set(lost.map(keyOf));
    return { incomplete: [...lost, ...deleted.filter((replica) => !lostKeys.has(keyOf(replica)))], shorter, unread: new Map() };
  } catch (error) {
    return { incomplete: deleted, unread: new Map(late.map(({ host }) => [host, errorReasonOf(error)])) };
  }
}

/** Call it after the listings: a log start offset only grows, so a deletion by Kafka in between is no finding. */
async function aboveLogStart(late: readonly LateStart[], listOffsets: KafkaAdmin['listOffsets']): Promise<readonly LateStart[]> {
  const starts = await listOffsets(partitionsOf(late), 'first');
  return late.flatMap((replica) => {
    const start = starts.get(partitionName(replica));
    if (start?.ok !== true) throw new Error(`${partitionName(replica)}: ${start?.reason ?? 'no log start offset'}`);
    return start.value < replica.to ? [{ ...replica, from: Math.max(replica.from, start.value) }] : [];
  });
}

/** A new replica begins where its leader does. So it lacks nothing if a trim or the retention explains why a peer begins as late. */
function withoutCopiesOfIntact(late: readonly LateStart[]): readonly LateStart[] {
  const keys = new Set(late.map(keyOf));
  return late.filter((replica) => (replica.asLate ?? []).every((broker) => keys.has(keyOf({ ...replica, broker }))));
}

function replicasOf(partition: Partition, listings: readonly BrokerListing[]) {
  return listings.flatMap(({ broker, host, replicas }) => {
    const files = replicas.get(replicaName(partition));
    return files !== undefined && partition.replicas.includes(broker) ? [{ broker, host, ...files }] : [];
  });
}

function sourcesOf(partition: Partition, replicas: ReturnType<typeof replicasOf>, below: number) {
  return replicas.filter(({ broker, first, deleted }) => partition.isr.includes(broker) && deleted === null && (first ?? Infinity) < below);
}

const isOnDisk = (offset: number, replicas: readonly ReplicaListing[]): boolean =>
  replicas.some(({ first, deleted, lost = [] }) => (first ?? Infinity) <= offset && deleted !== offset && !lost.includes(offset));

/** Judges only partitions whose replicas were all listed, and none of which still serves a deleted segment. */
export function irrecoverableAmong(listings: readonly BrokerListing[], metadata: ClusterMetadata): readonly IncompleteReplica[] {
  return activePartitions(metadata).flatMap((partition) => {
    const replicas = replicasOf(partition, listings);
    if (replicas.length < partition.replicas.length || replicas.some(({ deleted }) => deleted !== null)) return [];
    return replicas.flatMap(({ broker, host, dir, lost = [] }) => {
      const [from] = lost;
      if (from === undefined || lost.some((offset) => isOnDisk(offset, replicas))) return [];
      return [{ topic: partition.topic, partition: partition.partition, broker, host, dir, from, to: null, sources: [] }];
    });
  });
}

/** A repair deletes the directory of one replica, which is then copied again. So it counts only if no broker has come back before the last one stopped. */
export function emptiedAmong(listings: readonly BrokerListing[], metadata: ClusterMetadata): readonly IncompleteReplica[] {
  return activePartitions(metadata).flatMap((state) => {
    const removals = replicasOf(state, listings).flatMap(({ recreated, broker, host, dir }) =>
      recreated === undefined ? [] : [{ broker, host, dir, ...recreated }],
    );
    const copyingMs = Math.max(...removals.map(({ downSinceMs }) => downSinceMs)) - Math.min(...removals.map(({ atMs }) => atMs));
    if (removals.length < state.replicas.length || copyingMs > BROKER_START_MS) return [];
    const { topic, partition } = state;
    return removals.slice(0, 1).map(({ broker, host, dir, to }) => ({ topic, partition, broker, host, dir, from: 0, to, sources: [] }));
  });
}

function deletedWhileOpen(partition: Partition, listings: readonly BrokerListing[]): readonly IncompleteReplica[] {
  const replicas = replicasOf(partition, listings);
  return replicas.flatMap(({ broker, host, dir, deleted, lost = [] }) => {
    // Once the broker has closed a deleted segment, there is something to save only while a peer has those offsets.
    const from = deleted ?? lost.find((offset) => isOnDisk(offset, replicas));
    if (from === undefined) return [];
    const sources = sourcesOf(partition, replicas, from + 1).flatMap((source) => (source.broker === broker ? [] : source.broker));
    return [
      { topic: partition.topic, partition: partition.partition, broker, host, dir, from, to: null, sources, isOpen: deleted !== null },
    ];
  });
}

/** A partition without a leader has no log start offset to compare with. */
function lateStarts(partition: Partition, listings: readonly BrokerListing[]): readonly LateStart[] {
  const replicas = partition.leader < 0 ? [] : replicasOf(partition, listings);
  return replicas.flatMap(({ broker, host, dir, first, isTrimmed }) => {
    const earlier = first === null || isTrimmed ? [] : sourcesOf(partition, replicas, first);
    if (first === null || earlier.length === 0) return [];
    const from = Math.min(...earlier.map((source) => source.first ?? first));
    const sources = earlier.map((source) => source.broker);
    const asLate = replicas.flatMap((peer) => (peer.deleted === null && (peer.first ?? -1) >= first ? peer.broker : []));
    return [{ topic: partition.topic, partition: partition.partition, broker, host, dir, from, to: first, sources, asLate }];
  });
}

// Pure: sums record counts and sizes by topic and by host, and counts the unreadable partitions and replicas left out of each sum.
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { isPartitionOffline } from '../../model/queries/topics.js';
import { retentionOf, type Retention } from '../../model/queries/topic-settings.js';
import type { HostName } from '../../model/cluster.js';
import type { DiskFacts, FactsByHost } from '../../model/facts.js';
import type { PartitionState, ClusterMetadata, TopicState, ReadResult } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { BrokerReplicaSizes } from './sizes.js';
import { sum } from '../../util/collections.js';

export interface TopicSummary {
  readonly name: string;
  readonly partitions: number;
  /** Replication factor; the minimum if partitions differ. */
  readonly copies: number;
  /** Derived from offsets, so too high for a compacted topic. Null if no leader reported offsets. */
  readonly records: number | null;
  /** Partitions excluded from `records` because their offsets could not be read. */
  readonly partitionsUnread: number;
  /** Total size of all replicas; null if no host could be read. */
  readonly bytes: number | null;
  /** Replicas excluded from `bytes` because their size could not be read. */
  readonly copiesUnread: number;
  readonly retention: Retention;
  /** Number of under-replicated partitions. */
  readonly notInSync: number;
  /** Number of replicated partitions with only one in-sync replica. */
  readonly singleCopy: number;
  /** Number of offline partitions. */
  readonly leaderless: number;
  readonly deleting: boolean;
}

export interface BrokerStorageSummary {
  readonly host: HostName;
  readonly broker: number;
  /** Total size of all topics; null if the host could not be read. */
  readonly bytes: number | null;
  /** Free space on the broker's data file system with the least space left; null if unknown. */
  readonly freeBytes: number | null;
  /** Reason why the host could not be read; null on success. */
  readonly reason: string | null;
}

export type OffsetsByPartition = ReadonlyMap<string, ReadResult<number>>;

export interface PartitionData {
  readonly metadata: ClusterMetadata;
  readonly first: OffsetsByPartition;
  readonly end: OffsetsByPartition;
  readonly sizes: readonly BrokerReplicaSizes[];
}

export const summarizeTopics = (data: PartitionData): readonly TopicSummary[] =>
  data.metadata.topics.map((topic) => summaryOf(topic, data)).toSorted((a, b) => (a.name < b.name ? -1 : 1));

function summaryOf(topic: TopicState, { metadata, first, end, sizes }: PartitionData): TopicSummary {
  const { name, partitions } = topic;
  const records = partitions.flatMap(({ partition }) => recordCountOf(first, end, partitionName({ topic: name, partition })) ?? []);
  const copies = partitions.flatMap((state) => replicaSizesOf(name, state, sizes));
  const bytes = copies.flatMap((replica) => replica.bytes ?? []);
  return {
    name,
    partitions: partitions.length,
    copies: Math.min(...partitions.map(({ replicas }) => replicas.length)),
    records: records.length === 0 ? null : sum(records),
    partitionsUnread: partitions.length - records.length,
    bytes: bytes.length === 0 ? null : sum(bytes),
    copiesUnread: copies.length - bytes.length,
    retention: retentionOf(topic),
    notInSync: partitions.filter(({ isr, replicas }) => replicas.some((id) => !isr.includes(id))).length,
    singleCopy: partitions.filter(({ isr, replicas }) => isr.length === 1 && replicas.length > 1).length,
    leaderless: partitions.filter((state) => isPartitionOffline(metadata, state)).length,
    deleting: metadata.deleting.includes(name),
  };
}

/** Null if the log start or end offset is unknown. */
export function recordCountOf(first: OffsetsByPartition, end: OffsetsByPartition, partition: string): number | null {
  const [from, to] = [first.get(partition), end.get(partition)];
  // Clamp to 0: the offsets come from separate requests, and retention may advance the log start past the fetched end offset.
  return from?.ok === true && to?.ok === true ? Math.max(0, to.value - from.value) : null;
}

export interface ReplicaSize {
  readonly broker: number;
  /** Null if the size could not be read from the host. */
  readonly bytes: number | null;
}

/** Returns the assigned replicas, in assignment order. */
export const replicaSizesOf = (
  topic: string,
  { partition, replicas }: PartitionState,
  sizes: readonly BrokerReplicaSizes[],
): readonly ReplicaSize[] =>
  replicas.map((broker) => {
    const brokerSizes = sizes.find((one) => one.broker === broker)?.bytes;
    return { broker, bytes: brokerSizes?.ok === true ? (brokerSizes.value.get(partitionName({ topic, partition })) ?? 0) : null };
  });

export const areTopicSummariesComplete = (topics: readonly TopicSummary[]): boolean =>
  topics.every(({ partitionsUnread, copiesUnread }) => partitionsUnread === 0 && copiesUnread === 0);

export function summarizeBrokerStorage(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  sizes: readonly BrokerReplicaSizes[],
): readonly BrokerStorageSummary[] {
  const disks = new Map(
    placedInstancesOf(resolved, KAFKA_COMPONENT).map(({ instance, layout }): readonly [HostName, readonly DiskFacts[]] => [
      instance.host.name,
      layout.dataDirs.flatMap(({ path }) => facts.get(instance.host.name)?.dirs[path]?.disk ?? []),
    ]),
  );
  return sizes.map(({ host, broker, bytes }) => {
    const free = (disks.get(host) ?? []).map(({ freeKb }) => freeKb * 1024);
    return {
      host,
      broker,
      bytes: bytes.ok ? sum([...bytes.value.values()]) : null,
      freeBytes: free.length === 0 ? null : Math.min(...free),
      reason: bytes.ok ? null : bytes.reason,
    };
  });
}

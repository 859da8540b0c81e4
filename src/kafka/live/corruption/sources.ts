// Evidence of corrupt replicas. A logged fetch error or a stalled group only says where to look; reading the replicas there decides.
import type { EvidenceReadContext } from '../../../model/check.js';
import { unreadableLogRemedy, defineClusterDataSource, defineHostDataSource } from '../../../model/checks/check.js';
import type { HostName } from '../../../model/cluster.js';
import { isIntact, type ReplicaCondition } from '../../../model/corruption.js';
import type { KafkaAdmin } from '../../../model/kafka-admin.js';
import type { ClusterMetadata, ConsumerGroup, TopicPartitionOffset } from '../../../model/observed.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { lagExcludingMarkers } from '../../../model/queries/consumer-lag.js';
import { KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../../model/queries/instances.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { groupBy, mapInParallel } from '../../../util/collections.js';
import { kafkaGenerationOf } from '../../generations.js';
import { consumerGroupsSource, metadata } from '../sources.js';
import { BROKER_LOG_MS, readDamageLog, saveDamageLog, suspectsOf, type BrokerDamageLog, type DamageReport } from './broker-log.js';
import { findPartition, probeReplicas, scanSubjectOf, type ExaminedPartition } from './replicas.js';
import { probeReplica } from './scan.js';
import type { ReplicaComparison } from '../../../model/incomplete-replicas.js';
import { isPartitionOffline } from '../../../model/queries/topics.js';
import { LISTING_MS } from '../replica-comparison/listing.js';

const REQUEST_TIMEOUT_MS = 8000;
const MINUTE = 60_000;
const PARALLEL_PARTITIONS = 8;
/** Positions of groups that one run reads. If there are more, each minute has its own share. */
const MAX_POSITIONS = 8;

export const canReadReplicas = ({ cluster }: Pick<ResolvedCluster, 'cluster'>): boolean =>
  kafkaGenerationOf(cluster.software.kafka.version).supports.followerFetching;

/** Null on Kafka versions whose replicas cannot be examined. */
export const damageLogSource = defineHostDataSource<BrokerDamageLog | null>({
  id: 'damageLog',
  of: KAFKA_COMPONENT,
  what: "the broker's log",
  fix: unreadableLogRemedy,
  deadlineMs: BROKER_LOG_MS + 2000,
  maxAgeMs: MINUTE,
  read: async (host, { resolved, live }) => {
    const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);
    return broker !== undefined && canReadReplicas(resolved) ? readDamageLog(broker, live) : null;
  },
});

export const replicaComparisonSource = defineClusterDataSource<ReplicaComparison>({
  id: 'replicaComparison',
  what: 'the files of the replicas',
  fix: metadata.fix,
  deadlineMs: LISTING_MS + MINUTE,
  maxAgeMs: MINUTE,
  read: async (context) => {
    const current = await context.once(metadata);
    const { compareReplicas } = context.createAdmin(context.resolved, context.live, REQUEST_TIMEOUT_MS, current);
    return compareReplicas?.(current) ?? { incomplete: [], unread: new Map() };
  },
});

export interface PartitionDamage {
  readonly partition: ExaminedPartition;
  readonly replicas: readonly ReplicaCondition[];
}

export interface CorruptionEvidence {
  /** The suspect partitions with a replica that is corrupt or could not be read. */
  readonly partitions: readonly PartitionDamage[];
  /** The open reports of each broker whose log was read. */
  readonly reports: ReadonlyMap<HostName, readonly DamageReport[]>;
  /** Null if they could not be read. */
  readonly groups: readonly ConsumerGroup[] | null;
}

export const corruptionSource = defineClusterDataSource<CorruptionEvidence>({
  id: 'corruption',
  what: 'the state of the replicas',
  fix: metadata.fix,
  deadlineMs: MINUTE,
  maxAgeMs: MINUTE,
  read: async (context) =>
    canReadReplicas(context.resolved) ? readCorruption(context) : { partitions: [], reports: new Map(), groups: [] },
});

interface Reading {
  readonly admin: KafkaAdmin;
  readonly current: ClusterMetadata;
}

async function readCorruption(context: EvidenceReadContext): Promise<CorruptionEvidence> {
  const { resolved, live } = context;
  const current = await context.once(metadata);
  const admin = context.createAdmin(resolved, live, REQUEST_TIMEOUT_MS, current);
  // A corrupt __consumer_offsets makes the groups unreadable, and must still be reported.
  const snapshot = await context.once(consumerGroupsSource).catch(() => null);
  const blocked = await unreadablePositions(snapshot === null ? [] : stalledPositions(snapshot.groups, snapshot.now), { admin, current });
  const logs = await readableLogs(context);
  const suspects = [...blocked, ...logs.flatMap(({ log }) => log.reports.filter(({ kind }) => kind === 'suspect'))];
  const probed = await mapInParallel([...groupBy(suspects, partitionName).values()], PARALLEL_PARTITIONS, async (positions) => {
    const partition = findPartition(current, positions[0]);
    const offsets = positions.map(({ offset }) => offset);
    return partition === undefined ? [] : [{ partition, replicas: await probeReplicas({ admin, resolved }, partition, offsets) }];
  });
  const partitions = probed.flat().filter(({ replicas }) => !replicas.every(isIntact));
  const reports = logs.map(async ({ broker, log }) => {
    const open = await openReports(runningBrokerId(broker), log.reports, partitions, { admin, current });
    await saveDamageLog(broker, live, log, open);
    return [broker.instance.host.name, open] as const;
  });
  return { partitions, reports: new Map(await Promise.all(reports)), groups: snapshot?.groups ?? null };
}

async function readableLogs(context: EvidenceReadContext): Promise<readonly { broker: PlacedInstance; log: BrokerDamageLog }[]> {
  const reads = placedInstancesOf(context.resolved, KAFKA_COMPONENT).map(async (broker) => {
    const log = await context.each(damageLogSource).get(broker.instance.host.name);
    return log?.ok === true && log.value !== null ? [{ broker, log: log.value }] : [];
  });
  return (await Promise.all(reads)).flat();
}

/** A consumer whose own CRC check fails leaves no trace on the broker. It exits, or stays at its offset. */
function stalledPositions(groups: readonly ConsumerGroup[], now: number): readonly TopicPartitionOffset[] {
  const positions = groups.flatMap(({ partitions, stalls = [] }): readonly TopicPartitionOffset[] => [
    ...stalls,
    ...partitions
      .filter((position) => position.owner === null && (lagExcludingMarkers(position) ?? 0) > 0)
      .flatMap(({ topic, partition, committed }) => (committed === null ? [] : [{ topic, partition, offset: committed }])),
  ]);
  const shares = Math.ceil(positions.length / MAX_POSITIONS);
  return positions.filter((_, i) => i % shares === Math.floor(now / MINUTE) % shares);
}

async function unreadablePositions(
  positions: readonly TopicPartitionOffset[],
  { admin, current }: Reading,
): Promise<readonly TopicPartitionOffset[]> {
  const probes = positions.map(async (position) => {
    const partition = findPartition(current, position);
    if (partition === undefined) return [];
    // kafka.leader reports a partition without a leader. After any other failure the offset is suspect, so all replicas are read there.
    if (isPartitionOffline(current, partition)) return [];
    const range = await probeReplica(scanSubjectOf(admin, partition, partition.leader), position.offset).catch(() => ({
      from: position.offset,
    }));
    return range === null ? [] : [{ ...position, offset: range.from }];
  });
  return (await Promise.all(probes)).flat();
}

/** A broker keeps the offsets at which its own replica is corrupt, and the reports that could not be disproved. */
async function openReports(
  broker: number,
  reports: readonly DamageReport[],
  damaged: readonly PartitionDamage[],
  { admin, current }: Reading,
): Promise<readonly DamageReport[]> {
  const undecided = damaged.filter(({ replicas }) => replicas.some(({ failure }) => failure !== null));
  const isOpen = async (report: DamageReport): Promise<boolean> => {
    if (report.kind === 'suspect') return undecided.some(({ partition }) => partitionName(partition) === partitionName(report));
    const partition = findPartition(current, report);
    if (partition?.replicas.includes(broker) !== true || !partition.isCompacted) return false;
    if (report.kind !== 'retrying') return true;
    // Segments were deleted since. If the corrupt one is left, the restarted cleaner reports it again.
    const bounds = await scanSubjectOf(admin, partition, broker)
      .reader.bounds()
      .catch(() => null);
    return bounds === null || bounds.from <= report.offset;
  };
  const verdicts = await Promise.all(reports.map(isOpen));
  const confirmed = damaged.flatMap(({ partition, replicas }) =>
    replicas.flatMap((replica) => (replica.broker === broker ? suspectsOf(partition, replica) : [])),
  );
  return [...reports.filter((_, i) => verdicts[i]), ...confirmed];
}

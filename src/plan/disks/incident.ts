// Assesses a cluster with a full disk: which disks need space, and what their brokers still do for clients.
import type { HostName } from '../../model/cluster.js';
import { partitionName } from '../../model/plan/replicas.js';
import { dataDisksOf, isFull, isFullWithReserve, isLow, type DataDisk } from '../../model/queries/disks.js';
import { findBrokerRegistration, KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../model/queries/instances.js';
import { activePartitions } from '../../model/queries/topics.js';
import type { ObservedCluster, PlacedInstance } from '../../model/resolved.js';
import type { BrokerFiles, ReplicaFiles } from '../../model/segments.js';

export interface LowDisk extends DataDisk {
  readonly replicas: readonly ReplicaFiles[];
}

export interface AffectedBroker {
  readonly placed: PlacedInstance;
  readonly disks: readonly LowDisk[];
  /** `down`: it can take no write, so a stop costs nothing. `impaired`: it serves, but has given up replicas until its next start. */
  readonly condition: 'down' | 'impaired' | 'serving';
}

export interface DiskIncident {
  readonly observed: ObservedCluster;
  readonly disks: readonly LowDisk[];
  readonly brokers: readonly AffectedBroker[];
  /** Whether the metadata or most brokers are unavailable. */
  readonly isOutage: boolean;
  /** Whether an interrupted repair of the same topic has left brokers stopped. */
  readonly isResumed: boolean;
  /** Of the quorum members that have an `epochFile`. */
  readonly acceptedEpochs?: ReadonlyMap<HostName, number>;
}

export interface RepairScope {
  /** The topic that the command names, if any. */
  readonly topic?: string;
  readonly limit: readonly HostName[];
}

/** Null if no disk is full. Replicas grow together, so the disks that are only low belong to the same incident. */
export function assessDiskIncident(
  observed: ObservedCluster,
  files: ReadonlyMap<HostName, BrokerFiles>,
  { topic, limit }: RepairScope,
): DiskIncident | null {
  const { resolved, facts, metadata } = observed;
  const { cluster } = resolved;
  const wasRepaired = ({ host }: DataDisk): boolean => topic !== undefined && files.get(host.name)?.repairedTopic === topic;
  const needsRepair = (disk: DataDisk): boolean => isFullWithReserve(cluster, disk) || wasRepaired(disk);
  const isInUse = ({ host, dirs }: DataDisk): boolean =>
    dirs.some(({ path }) => {
      const dir = facts.get(host.name)?.dirs[path];
      return dir?.kind === 'dir' && dir.identity !== null;
    });
  const all = dataDisksOf(resolved, facts).filter((disk) => isInUse(disk) && (limit.length === 0 || limit.includes(disk.host.name)));
  if (!all.some(needsRepair)) return null;
  const replicasOn = ({ host, dirs }: DataDisk): readonly ReplicaFiles[] =>
    (files.get(host.name)?.replicas ?? []).filter(({ logDir }) => dirs.some(({ path }) => path === logDir));
  const disks = all.filter((disk) => needsRepair(disk) || isLow(cluster, disk)).map((disk) => ({ ...disk, replicas: replicasOn(disk) }));
  const everyBroker = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const isOutage = !metadata.ok || 2 * everyBroker.filter((broker) => isUp(broker, observed)).length < everyBroker.length;
  const brokers = everyBroker.flatMap((placed) => {
    const own = disks.filter(({ dirs }) => dirs.some(({ owner }) => owner === placed));
    return own.length === 0 ? [] : [{ placed, disks: own, condition: conditionOf(placed, own, observed, isOutage) }];
  });
  return { observed, disks, brokers, isOutage, isResumed: all.some(wasRepaired) };
}

export const isRunning = ({ instance }: PlacedInstance, { facts }: Pick<ObservedCluster, 'facts'>): boolean =>
  facts.get(instance.host.name)?.services[instance.component]?.state === 'running';

const isUp = (broker: PlacedInstance, observed: ObservedCluster): boolean =>
  isRunning(broker, observed) && (!observed.metadata.ok || findBrokerRegistration(broker, observed.metadata.value) !== undefined);

/** The names of the partitions that have a replica on a full one of these disks. */
export const partitionsOnFull = (disks: readonly LowDisk[]): readonly string[] =>
  disks.filter(isFull).flatMap(({ replicas }) => replicas.map(partitionName));

function conditionOf(
  broker: PlacedInstance,
  disks: readonly LowDisk[],
  observed: ObservedCluster,
  isOutage: boolean,
): AffectedBroker['condition'] {
  if (!isUp(broker, observed)) return 'down';
  const id = runningBrokerId(broker);
  const onFull = new Set(partitionsOnFull(disks));
  // Kafka 4 takes the log directory offline. On Kafka 0.8, the replica fetcher dies.
  const isImpaired = (observed.metadata.ok ? activePartitions(observed.metadata.value) : []).some(
    (one) => one.offline?.includes(id) === true || (onFull.has(partitionName(one)) && one.replicas.includes(id) && !one.isr.includes(id)),
  );
  const fullDirs = disks.filter(isFull).flatMap(({ dirs }) => dirs.filter(({ owner }) => owner === broker));
  if (fullDirs.length === broker.layout.dataDirs.length && (isImpaired || isOutage)) return 'down';
  return isImpaired || (fullDirs.length > 0 && isOutage) ? 'impaired' : 'serving';
}

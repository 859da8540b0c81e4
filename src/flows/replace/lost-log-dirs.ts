// replace for a broker that has lost some of its log directories: it keeps the others, and copies the missing replicas again.
import { AppError } from '../../errors/app-error.js';
import { readReplicaBytesByLogDir } from '../../kafka/live.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { LiveCluster } from '../../model/live.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import { inventoryDirsOf } from '../../model/queries/log-dirs.js';
import { partitionsInSyncOnlyOn } from '../../model/queries/partition-losses.js';
import { activePartitions, registeredBrokerIds } from '../../model/queries/topics.js';
import { metadataAfterElections } from '../../model/queries/unclean-election.js';
import type { ObservedCluster, PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { canReplaceLogDir } from '../../plan/log-dirs/retirement.js';
import { hasIdentityFile } from '../../plan/refusals/identity-files.js';
import { deployedDataDirs } from '../../service-files/deployed-config.js';
import { formatList, pluralize } from '../../util/text.js';
import { planUncleanElections, type UncleanElectionPlan } from '../reassign/unclean-election.js';

/** The directories that a running broker has offline. For a stopped one, those that are on a new disk or have left the inventory. */
export async function findLostLogDirs(
  broker: PlacedInstance,
  { resolved, facts }: ObservedCluster,
  admin: Pick<KafkaAdmin, 'logDirs'>,
): Promise<readonly string[]> {
  const host = facts.get(broker.instance.host.name);
  const wanted = inventoryDirsOf(broker);
  if (host === undefined || !canReplaceLogDir(broker, host, resolved)) return [];
  const deployed = deployedDataDirs(broker);
  const missing = deployed.filter((path) => !wanted.includes(path) || !hasIdentityFile(host.dirs[path]));
  if (deployed.length === 1 || broker.running === null) return missing;
  const reported = await admin.logDirs(broker).catch((error: unknown) => {
    // An interrupted replace may have started the broker a moment ago.
    if (missing.length === 0) return [];
    throw error;
  });
  return reported.filter(({ error }) => error !== null).map(({ path }) => path);
}

/** Plans the elections for the partitions whose last in-sync replica is in none of the remaining directories. */
export async function planElectionsForLostDirs(
  broker: PlacedInstance,
  metadata: ClusterMetadata,
  resolved: ResolvedCluster,
  live: LiveCluster,
): Promise<UncleanElectionPlan> {
  // Without `running`, only the inventory's directories are read. A failed disk may not respond.
  const onDisk = await readReplicaBytesByLogDir({ ...broker, running: null }, live);
  const kept = new Set([...onDisk.values()].flatMap((replicas) => [...replicas.keys()]));
  const { id, host } = broker.instance;
  const lost = lostPartitions(broker, kept, metadata);
  requireNotEligibleAsLeader(broker, lost);
  const plan = await planUncleanElections([id], { metadata: lost, resolved, live, host: host.name });
  const elections = plan.stages.flatMap(({ actions }) => actions).flatMap((action) => (action.kind === 'succeed' ? action.elections : []));
  return { ...plan, metadata: metadataAfterElections(metadata, plan.leaderless, elections) };
}

/**
 * Below min.insync.replicas, a replica stays eligible as leader until its broker reports an unclean shutdown, which any new or failed
 * directory in log.dirs causes. Otherwise the empty replica could be elected, and the others would truncate their logs.
 * @throws AppError DATA_REFUSED
 */
export function requireNotEligibleAsLeader(broker: PlacedInstance, lost: ClusterMetadata): void {
  const { id, host } = broker.instance;
  if (inventoryDirsOf(broker).some((path) => broker.lostDirs?.includes(path) === true || !deployedDataDirs(broker).includes(path))) return;
  const eligible = activePartitions(lost).filter(({ isr, minIsr = 1 }) => {
    const others = isr.filter((other) => other !== id).length;
    return others > 0 && others < minIsr;
  });
  if (eligible.length === 0) return;
  const names = formatList(eligible.map(partitionName), 3);
  throw new AppError(
    'DATA_REFUSED',
    `Too few replicas of ${names} are in sync, so an empty one on ${host.name} could become the leader. Nothing was changed.`,
    {
      where: { host: host.name },
      todo: [
        `Add a new directory on any working disk to the end of log.dirs of ${host.name}, then run the same command again. Kafka then elects its replicas only once they are in sync.`,
      ],
    },
  );
}

/**
 * Narrows the metadata to the partitions whose replica the broker has lost.
 * @throws AppError DATA_REFUSED if one has no other in-sync replica, and it is too early to say which records are lost
 */
export function lostPartitions(
  { instance, running }: PlacedInstance,
  kept: ReadonlySet<string>,
  metadata: ClusterMetadata,
): ClusterMetadata {
  const { id, host } = instance;
  const topics = metadata.topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.filter(
      ({ partition, replicas }) => replicas.includes(id) && !kept.has(partitionName({ topic: topic.name, partition })),
    ),
  }));
  const lost = { ...metadata, topics };
  const registered = registeredBrokerIds(metadata);
  const isStopped = running === null && !registered.has(id);
  const electable = new Set(isStopped ? partitionsInSyncOnlyOn([id], lost).map(partitionName) : []);
  const atRisk = activePartitions(lost)
    .filter(({ isr }) => !isr.some((other) => other !== id && registered.has(other)))
    .map(partitionName)
    .filter((name) => !electable.has(name));
  if (atRisk.length === 0) return lost;
  const partitions = `${pluralize(atRisk.length, 'partition')} (${formatList(atRisk, 3)})`;
  throw new AppError(
    'DATA_REFUSED',
    `The missing disk of ${host.name} holds ${partitions} with no other in-sync replica. Nothing was changed.`,
    {
      where: { host: host.name },
      todo: [
        `If the disk is only unmounted, mount it and run "fams-ops restart kafka --limit ${host.name}".`,
        isStopped
          ? 'Otherwise start the other brokers that have these partitions, then run the same command again.'
          : `If it is lost, run "fams-ops stop kafka --limit ${host.name}", then the same command again. It shows which records are lost.`,
      ],
    },
  );
}

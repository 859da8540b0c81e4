// Plans unclean leader elections for partitions whose in-sync replicas were all on lost brokers.
import { pluralize, formatList } from '../../util/text.js';
import { instancesOf, KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { chooseUncleanLeaders } from '../../kafka/live.js';
import { leaderlessPartitions, metadataAfterElections, type LeaderlessPartition } from '../../model/queries/unclean-election.js';
import { registeredBrokerIds, activeTopics } from '../../model/queries/topics.js';
import { AppError } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';
import type { LiveCluster } from '../../model/live.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { partitionName, type Reassignment } from '../../model/plan/replicas.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { Stage } from '../../model/plan/action.js';
import { refuseIfOfflineReplicaAhead, uncleanElectionStage } from '../../plan/unclean-election.js';

export interface UncleanElectionPlan {
  readonly stages: readonly Stage[];
  readonly leaderless: readonly LeaderlessPartition[];
  /** Expected metadata after the elections. */
  readonly metadata: ClusterMetadata;
}

interface ElectionContext {
  readonly metadata: ClusterMetadata;
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  /** Host that the output lists the elections under, usually that of a lost broker. */
  readonly host: HostName;
}

/** `lostIds`: brokers whose data is gone. @throws AppError DATA_REFUSED or NOT_READY if the most up-to-date replica is unknown */
export async function planUncleanElections(
  lostIds: readonly number[],
  { metadata, resolved, live, host }: ElectionContext,
): Promise<UncleanElectionPlan> {
  const registered = registeredBrokerIds(metadata);
  const lost = lostIds.filter((id) => !registered.has(id));
  const leaderless = leaderlessPartitions(lost, metadata);
  if (leaderless.length === 0) return { stages: [], leaderless, metadata };
  const brokers = instancesOf(resolved, KAFKA_COMPONENT);
  refuseIfOfflineReplicaAhead(host, leaderless, (id) => brokers.find((broker) => broker.id === id)?.host.name);
  const elections = await chooseUncleanLeaders(lost, leaderless, resolved, live);
  const { topics } = resolved.cluster;
  const isUserTopic = (topic: string): boolean =>
    !topic.startsWith('__') && !topics.some(({ name, internal }) => internal && name === topic);
  const stages = uncleanElectionStage(host, elections, isUserTopic);
  return { stages, leaderless, metadata: metadataAfterElections(metadata, leaderless, elections) };
}

/** @throws AppError DATA_REFUSED if a partition has no live in-sync replica, because its reassignment would never finish */
export function requireLiveInSyncReplica(moves: readonly Reassignment[], metadata: ClusterMetadata): void {
  const registered = registeredBrokerIds(metadata);
  const inSync = new Set(
    activeTopics(metadata).flatMap(({ name: topic, partitions }) =>
      partitions.filter(({ isr }) => isr.some((id) => registered.has(id))).map(({ partition }) => partitionName({ topic, partition })),
    ),
  );
  const stuck = moves.map(partitionName).filter((name) => !inSync.has(name));
  if (stuck.length === 0) return;
  const partitions = `${pluralize(stuck.length, 'partition')} (${formatList(stuck, 3)})`;
  throw new AppError('DATA_REFUSED', `Cannot reassign ${partitions}: no in-sync replica is available. Nothing was changed.`, {
    todo: [
      'Start the brokers that hold the in-sync replicas: "fams-ops start kafka".',
      'If a disk is permanently lost, run "fams-ops replace HOST" to continue without it.',
    ],
  });
}

// Plans the reassignments that change replication factors: those of the inventory's topics, and those of Kafka's internal topics.
import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import { internalTopicTargets, OFFSETS_FACTOR_KEY } from '../model/queries/internal-topics.js';
import { minIsr, activeTopics, brokersWithReplicas, registeredBrokerIds } from '../model/queries/topics.js';
import { brokerRacksOf } from '../model/queries/racks.js';
import type { Cluster } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import type { ClusterMetadata, PartitionState } from '../model/observed.js';
import type { Reassignment } from '../model/plan/replicas.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import { readProperties } from '../service-files/formats/properties-parser.js';
import { planReplicationFactor } from './replicas/reassignments.js';

export interface ReplicationFactorPlan {
  readonly raising: readonly Reassignment[];
  readonly lowering: readonly Reassignment[];
  /** Whether `raising` includes a partition that cannot lose a broker without an outage. */
  readonly protectsRestart: boolean;
  /** Topics that will still have too few replicas after these reassignments. */
  readonly postponed: ReadonlySet<string>;
}

/**
 * @param cluster the whole inventory: an unreachable host must not lower a replication factor
 * @param starting ids of the brokers that are expected to register before the reassignments run
 */
export function planReplicationFactors(
  reachable: Pick<ResolvedCluster, 'placed'>,
  cluster: Cluster,
  metadata: ClusterMetadata,
  starting: readonly number[],
): ReplicationFactorPlan {
  const factors = new Map(
    [...internalTopicTargets(cluster, metadata), ...cluster.topics].map(({ name, replicationFactor }) => [name, replicationFactor]),
  );
  const partitions = activeTopics(metadata).flatMap((topic) =>
    topic.partitions.map((state) => {
      const replicas = state.target ?? state.replicas;
      const factor = factors.get(topic.name) ?? replicas.length;
      return { topic: topic.name, partition: state.partition, replicas, bytes: 0, factor, state, minIsr: minIsr(topic, state) };
    }),
  );
  const resumed = partitions.filter(({ topic, state, factor }) => factors.has(topic) && isBeingRaised(state, factor));
  const reassigning = new Set(
    partitions.filter(({ state, factor }) => state.target !== undefined && !isBeingRaised(state, factor)).map(({ topic }) => topic),
  );
  const differing = partitions.filter(({ replicas, factor }) => factor !== replicas.length);
  const needed = differing.reduce((most, { factor }) => Math.max(most, factor), 0);
  const brokers = targetBrokers(reachable, metadata, starting, needed);
  const isFeasible = ({ topic, factor }: (typeof partitions)[number]): boolean => !reassigning.has(topic) && factor <= brokers.length;
  const holders = brokersWithReplicas(metadata);
  const idle = brokers.filter((id) => !holders.has(id));
  const moves = planReplicationFactor(differing.filter(isFeasible), partitions, brokers, brokerRacksOf(reachable), idle);
  const tooFew = differing.filter(({ replicas, factor }) => factor > replicas.length);
  return {
    raising: [
      ...resumed.map(({ topic, partition, replicas, state }) => ({ topic, partition, from: state.isr, to: replicas, bytes: 0 })),
      ...moves.filter(({ from, to }) => to.length > from.length),
    ],
    lowering: moves.filter(({ from, to }) => to.length < from.length),
    protectsRestart: [...resumed, ...tooFew.filter(isFeasible)].some(({ state, minIsr: required }) => state.isr.length <= required),
    postponed: new Set(tooFew.filter((partition) => !isFeasible(partition)).map(({ topic }) => topic)),
  };
}

/** Whether a running reassignment, such as that of an interrupted run, only adds the missing replicas. The plan then waits for it. */
const isBeingRaised = ({ replicas, target, isr }: PartitionState, factor: number): boolean =>
  target?.length === factor && replicas.every((id) => target.includes(id)) && target.some((id) => !isr.includes(id));

/** The registered brokers, and the starting ones too if there are fewer than `needed` without them. */
function targetBrokers(
  reachable: Pick<ResolvedCluster, 'placed'>,
  metadata: ClusterMetadata,
  starting: readonly number[],
  needed: number,
): readonly number[] {
  const ids = placedInstancesOf(reachable, KAFKA_COMPONENT).map(({ instance }) => instance.id);
  const registered = registeredBrokerIds(metadata);
  const running = ids.filter((id) => registered.has(id));
  return running.length >= needed ? running : ids.filter((id) => registered.has(id) || starting.includes(id));
}

/** Whether the broker was started with another replication factor for the internal topics. Until it restarts, it may still create one. */
export function hasOutdatedReplicationFactor({ instance, layout }: PlacedInstance, facts: FactsByHost): boolean {
  const started = facts.get(instance.host.name)?.files[layout.config?.started ?? ''];
  const planned = layout.files.find(({ path }) => path === layout.config?.path);
  if (started?.kind !== 'file' || started.text === null || planned === undefined || started.text === planned.text) return false;
  return readProperties(started.text).get(OFFSETS_FACTOR_KEY) !== readProperties(planned.text).get(OFFSETS_FACTOR_KEY);
}

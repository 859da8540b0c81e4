// Compares declared and existing topics. Plans every change that Kafka supports, and reports the other differences as notes.
import { isManagedByUser } from '../model/queries/acls.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import { brokerRacksOf, canImproveRackSpread, keepsRackSpread } from '../model/queries/racks.js';
import { indexByName, activeTopics, afterReassignments, MIN_ISR_KEY, minIsr } from '../model/queries/topics.js';
import { driftedTopicConfigKeys, hasExtraPartitions, isReassigning } from '../model/queries/topic-drift.js';
import { internalTopicTargets, KAFKA_INTERNAL_TOPICS } from '../model/queries/internal-topics.js';
import { pluralize, formatList } from '../util/text.js';
import { actionHead, type Action, type Stage } from '../model/plan/action.js';
import type { Cluster, HostName, Topic } from '../model/cluster.js';
import type { ClusterMetadata, TopicState } from '../model/observed.js';
import type { Reassignment } from '../model/plan/replicas.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { reassignAction, type ReassignmentLimits } from './replicas/stages.js';
import { planReplicationFactors } from './replication-factors.js';
import { featureResourcesOf } from '../model/feature-resources.js';
import { describeConfigValue } from '../model/queries/config-units.js';
import { plannedDefaultsOf } from './consequences/broker-defaults.js';
import { describeRetention, type TopicSettings } from './consequences/drop-rules.js';

export interface TopicPlan {
  readonly actions: readonly Action[];
  /** Stages that add replicas. They precede `actions`, because a higher min.insync.replicas would block writes until they are done. */
  readonly raising: readonly Stage[];
  /** Stages that remove replicas. They follow `actions`, which lower min.insync.replicas. */
  readonly lowering: readonly Stage[];
  /** Whether a broker restart causes an outage before `raising`. */
  readonly protectsRestart: boolean;
  /** Whether a topic still has too few replicas after this plan. */
  readonly isPostponed: boolean;
  readonly notes: readonly string[];
}

type Changes = Pick<TopicPlan, 'actions' | 'notes'>;

/**
 * @param cluster the whole inventory, including unreachable hosts
 * @param starting ids of the brokers that are expected to register before the topic stages run
 */
export function planTopics(
  resolved: ResolvedCluster,
  metadata: ClusterMetadata,
  cluster: Cluster = resolved.cluster,
  starting: readonly number[] = [],
): TopicPlan {
  // Topic actions have no host of their own, so they are attributed to the first broker's host.
  const host = resolved.placed.find(({ instance }) => instance.component === 'kafka')?.instance.host.name;
  if (host === undefined) return NO_TOPIC_CHANGES;
  const { raising, lowering, protectsRestart, postponed } = planReplicationFactors(resolved, cluster, metadata, starting);
  const existing = indexByName(metadata.topics);
  const deleting = new Set(metadata.deleting);
  let defaults: TopicSettings | undefined;
  const plans = [...cluster.topics, ...internalTopicsWithNewMinIsr(cluster, metadata)].map((topic): Changes => {
    const current = existing.get(topic.name);
    if (deleting.has(topic.name)) return { actions: [], notes: [`Topic ${topic.name} is being deleted; provision again once it is gone.`] };
    if (current === undefined) return { actions: [createAction(host, topic, (defaults ??= plannedDefaultsOf(resolved)))], notes: [] };
    const wanted = featureResourcesOf(resolved).withOwnConfigs(topic, current.config);
    return diffTopic(host, postponed.has(topic.name) ? withoutHigherMinIsr(wanted, current) : wanted, current);
  });
  return {
    actions: plans.flatMap(({ actions }) => actions),
    raising: factorStages('replicas:add', 'Add replicas', raising, host),
    lowering: factorStages('replicas:remove', 'Remove replicas', lowering, host),
    protectsRestart,
    isPostponed: postponed.size > 0,
    notes: [
      ...plans.flatMap(({ notes }) => notes),
      ...idleBrokerNotes(resolved, afterReassignments(metadata, raising)),
      ...departedBrokerNotes(resolved, afterReassignments(metadata, lowering)),
    ],
  };
}

export const NO_TOPIC_CHANGES: TopicPlan = {
  actions: [],
  raising: [],
  lowering: [],
  protectsRestart: false,
  isPostponed: false,
  notes: [],
};

/** Kafka's internal topics whose min.insync.replicas must change, with all their other configs as they are. */
const internalTopicsWithNewMinIsr = (cluster: Cluster, metadata: ClusterMetadata): readonly Topic[] =>
  internalTopicTargets(cluster, metadata).flatMap(({ name, state, replicationFactor, minIsr: wanted }) => {
    if (wanted === null) return [];
    const config = { ...state.config, [MIN_ISR_KEY]: String(wanted) };
    return [{ name, partitions: state.partitions.length, replicationFactor, config, internal: true }];
  });

/** Keeps the current min.insync.replicas if the declared one is higher. */
function withoutHigherMinIsr(topic: Topic, current: TopicState): Topic {
  const { [MIN_ISR_KEY]: wanted = '1', ...others } = topic.config;
  if (Number(wanted) <= minIsr(current, {})) return topic;
  const kept = current.config[MIN_ISR_KEY];
  return { ...topic, config: kept === undefined ? others : { ...others, [MIN_ISR_KEY]: kept } };
}

/** Notes on topics that are not in the inventory. Only "topics delete" deletes them. */
export function undeclaredTopicNotes({ topics, users }: Cluster, metadata: ClusterMetadata): readonly string[] {
  const declared = new Set([...topics.map(({ name }) => name), ...KAFKA_INTERNAL_TOPICS.keys()]);
  const others = activeTopics(metadata).flatMap(({ name }) => (declared.has(name) || isManagedByUser(name, users) ? [] : [name]));
  const [first, ...more] = others.toSorted();
  if (first === undefined) return [];
  if (more.length === 0)
    return [`Topic ${first} is not in the inventory and is left unchanged. To delete it, run "fams-ops topics delete ${first}".`];
  return [
    `${pluralize(others.length, 'topic')} are not in the inventory and are left unchanged: ${formatList([first, ...more], 5)}. To delete one, run "fams-ops topics delete NAME".`,
  ];
}

/** Replication factor changes run as one batch, because partition sizes are unknown here. Clients are expected to tolerate the load. */
const PACE: ReassignmentLimits = { maxBytes: Infinity, pauseAboveMs: null };

const factorStages = (id: string, title: string, moves: readonly Reassignment[], host: HostName): readonly Stage[] =>
  moves.length === 0 ? [] : [{ id, title, actions: moves.map((move) => reassignAction(move, host, PACE)), width: 'all', after: [] }];

function replicaCounts(metadata: ClusterMetadata): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const { partitions } of activeTopics(metadata))
    for (const { replicas } of partitions) for (const id of replicas) counts.set(id, (counts.get(id) ?? 0) + 1);
  return counts;
}

/** Notes on new brokers, which stay idle until replicas are reassigned to them. */
function idleBrokerNotes({ placed }: ResolvedCluster, metadata: ClusterMetadata): readonly string[] {
  const counts = replicaCounts(metadata);
  if (counts.size === 0) return [];
  const racks = brokerRacksOf({ placed });
  // Racks can keep a broker idle, if its rack has more brokers than replicas to hold.
  const canReceive = (to: number, replicas: readonly number[]): boolean =>
    canImproveRackSpread(replicas, [to], racks) ||
    replicas.some((from) => (counts.get(from) ?? 0) > 1 && keepsRackSpread(replicas, from, to, racks));
  const rebalanceHelps = (id: number): boolean =>
    racks.size === 0 || activeTopics(metadata).some(({ partitions }) => partitions.some(({ replicas }) => canReceive(id, replicas)));
  return placedInstancesOf({ placed }, KAFKA_COMPONENT)
    .filter(({ instance }) => !counts.has(instance.id) && rebalanceHelps(instance.id))
    .map(({ instance: { id, host } }) => `broker ${id} on ${host.name} has no replicas yet: run "fams-ops rebalance" to assign it some`);
}

/** Notes on brokers that are no longer in the inventory but still have replicas assigned. */
function departedBrokerNotes({ placed, instances }: ResolvedCluster, metadata: ClusterMetadata): readonly string[] {
  const existing = new Set(
    [...instances, ...placed.map(({ instance }) => instance)].filter(({ component }) => component === KAFKA_COMPONENT).map(({ id }) => id),
  );
  const holders = [...replicaCounts(metadata)].filter(([id]) => !existing.has(id));
  return holders.map(
    ([id, replicas]) =>
      `broker ${id} is not in the inventory but is still assigned ${pluralize(replicas, 'replica')}: ` +
      'run "fams-ops rebalance" to move them to the remaining brokers',
  );
}

const describeTopic = ({ partitions, replicationFactor, config, internal }: Topic, defaults: TopicSettings): string =>
  `${pluralize(partitions, 'partition')}, replication factor ${replicationFactor}${internal ? '' : `, ${describeRetention({ ...defaults, ...config })}`}`;

const createAction = (host: HostName, topic: Topic, defaults: TopicSettings): Action => ({
  ...actionHead(host, 'kafka', 'topic-create', topic.name),
  summary: `create topic ${topic.name} (${describeTopic(topic, defaults)})`,
  topic,
});

function diffTopic(host: HostName, topic: Topic, current: TopicState): Changes {
  const notes: string[] = [];
  const partitionCount = current.partitions.length;
  if (hasExtraPartitions(topic, current))
    notes.push(
      `Topic ${topic.name} has ${pluralize(partitionCount, 'partition')}, but the inventory has ${topic.partitions}. Kafka cannot reduce the partition count.`,
    );

  if (isReassigning(current) && current.partitions.some(({ replicas, target }) => (target ?? replicas).length !== topic.replicationFactor))
    notes.push(
      `Topic ${topic.name} is being reassigned; provision again afterwards to set its replication factor to ${topic.replicationFactor}.`,
    );
  const drifted = driftedTopicConfigKeys(topic, current);
  const set = Object.fromEntries(Object.entries(topic.config).filter(([key]) => drifted.includes(key)));
  const unset = drifted.filter((key) => !(key in topic.config));
  const partitions = partitionCount < topic.partitions ? topic.partitions : null;
  if (partitions === null && Object.keys(set).length === 0 && unset.length === 0) return { actions: [], notes };
  const shown = (key: string, value: string | undefined): string => (value === undefined ? '(default)' : describeConfigValue(key, value));
  const parts = [
    ...(partitions === null ? [] : [`${partitionCount} -> ${pluralize(partitions, 'partition')}`]),
    ...[...Object.keys(set), ...unset].map((key) => `${key}: ${shown(key, current.config[key])} -> ${shown(key, set[key])}`),
  ];
  const action: Action = {
    ...actionHead(host, 'kafka', 'topic-alter', topic.name),
    summary: `alter topic ${topic.name}: ${parts.join('; ')}`,
    topic,
    change: { partitions, set, unset },
  };
  return { actions: [action], notes };
}

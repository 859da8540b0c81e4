// Compares declared and existing topics. Plans every change that Kafka supports, and reports the other differences as notes.
import { isManagedByUser } from '../cluster/acls.js';
import { KAFKA_COMPONENT } from '../cluster/brokers.js';
import { brokerRacksOf, canImproveRackSpread, keepsRackSpread } from '../cluster/racks.js';
import { indexByName, registeredBrokerIds, activeTopics } from '../cluster/topics.js';
import { driftedTopicConfigKeys, hasExtraPartitions, isReassigning } from '../cluster/topic-drift.js';
import { KAFKA_INTERNAL_TOPICS } from '../cluster/internal-topics.js';
import { pluralize, formatList } from '../errors/format.js';
import { placedInstancesOf } from '../cluster/instances.js';
import type { Action } from '../model/plan/action.js';
import type { Cluster, HostName, Topic } from '../model/cluster.js';
import type { ClusterMetadata, TopicState } from '../model/observed.js';
import type { Reassignment } from '../model/plan/replicas.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { Stage } from '../model/plan/stage.js';
import { planReplicationFactor } from './replicas/reassignments.js';
import { reassignmentStages, type ReassignmentLimits } from './replicas/stages.js';

export interface TopicPlan {
  readonly actions: readonly Action[];
  readonly reassignments: readonly Stage[];
  readonly notes: readonly string[];
}

type Changes = Omit<TopicPlan, 'reassignments'>;

export function planTopics(resolved: ResolvedCluster, metadata: ClusterMetadata): TopicPlan {
  // Topic actions have no host of their own, so they are attributed to the first broker's host.
  const host = resolved.placed.find(({ instance }) => instance.component === 'kafka')?.instance.host.name;
  if (host === undefined) return { actions: [], reassignments: [], notes: [] };
  const existing = indexByName(metadata.topics);
  const deleting = new Set(metadata.deleting);
  const plans = resolved.cluster.topics.map((topic): Changes => {
    const current = existing.get(topic.name);
    if (deleting.has(topic.name)) return { actions: [], notes: [`Topic ${topic.name} is being deleted; provision again once it is gone.`] };
    return current === undefined ? { actions: [createAction(host, topic)], notes: [] } : diffTopic(host, topic, current);
  });
  return {
    actions: plans.flatMap(({ actions }) => actions),
    reassignments: reassignmentStages(factorReassignments(resolved, metadata), host, PACE),
    notes: [...plans.flatMap(({ notes }) => notes), ...idleBrokerNotes(resolved, metadata), ...departedBrokerNotes(resolved, metadata)],
  };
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

/** Reassignments for topics whose replication factor differs from the declared one, provided that there are enough brokers. */
function factorReassignments({ cluster, placed }: ResolvedCluster, metadata: ClusterMetadata): readonly Reassignment[] {
  const registered = registeredBrokerIds(metadata);
  const brokers = placedInstancesOf({ placed }, KAFKA_COMPONENT)
    .filter(({ instance }) => registered.has(instance.id))
    .map(({ instance }) => instance.id);
  const all = activeTopics(metadata).flatMap(({ name, partitions }) =>
    partitions.map(({ partition, replicas, target }) => ({ topic: name, partition, replicas: target ?? replicas, bytes: 0 })),
  );
  const reassigning = new Set(metadata.topics.filter(isReassigning).map(({ name }) => name));
  const factors = new Map(
    cluster.topics.filter(({ name }) => !reassigning.has(name)).map(({ name, replicationFactor }) => [name, replicationFactor]),
  );
  const others = all.flatMap((partition) => {
    const factor = factors.get(partition.topic) ?? partition.replicas.length;
    return factor === partition.replicas.length || factor > brokers.length ? [] : [{ ...partition, factor }];
  });
  return planReplicationFactor(others, all, brokers, brokerRacksOf({ placed }));
}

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

const describeTopic = ({ partitions, replicationFactor }: Topic): string =>
  `${pluralize(partitions, 'partition')}, replication factor ${replicationFactor}`;

const createAction = (host: HostName, topic: Topic): Action => ({
  id: `${host}/kafka/topic-create/${topic.name}`,
  host,
  component: 'kafka',
  kind: 'topic-create',
  summary: `create topic ${topic.name} (${describeTopic(topic)})`,
  risks: [],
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
  const parts = [
    ...(partitions === null ? [] : [`${partitionCount} -> ${pluralize(partitions, 'partition')}`]),
    ...Object.entries(set).map(([key, value]) => `${key}: ${current.config[key] ?? '(default)'} -> ${value}`),
    ...unset.map((key) => `${key}: ${current.config[key] ?? ''} -> (default)`),
  ];
  const action: Action = {
    id: `${host}/kafka/topic-alter/${topic.name}`,
    host,
    component: 'kafka',
    kind: 'topic-alter',
    summary: `alter topic ${topic.name}: ${parts.join('; ')}`,
    risks: [],
    topic,
    change: { partitions, set, unset },
  };
  return { actions: [action], notes };
}

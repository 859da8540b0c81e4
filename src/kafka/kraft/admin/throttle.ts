// Sets and removes the replication throttle for partition reassignments, with the same configs as kafka-reassign-partitions.sh.
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../../../model/queries/instances.js';
import { FOLLOWER_THROTTLED_REPLICAS, LEADER_THROTTLED_REPLICAS, THROTTLE_RATE_KEYS } from '../../../model/queries/throttle.js';
import { indexByName } from '../../../model/queries/topics.js';
import type { ThrottleAdmin } from '../../../model/kafka-admin.js';
import type { ClusterMetadata, TopicState } from '../../../model/observed.js';
import { groupByTopic, type Reassignment } from '../../../model/plan/replicas.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { alterConfigs, brokerResource, topicResource, readBrokerConfig, toAlterableConfig } from './configs.js';
import { throwOnErrorCode } from './error-codes.js';
import { withBroker, withAnyBroker, type AdminContext } from './connections.js';
import { writeQuotaEntries } from './quota-store.js';
import { readClusterMetadata } from './metadata.js';
import { isThrottleRemovable, encodeThrottleClientId, readThrottleUndoRecords, type ThrottleConfigChange } from './throttle-records.js';

type ReassignmentTarget = Pick<Reassignment, 'topic' | 'partition' | 'to'>;

export const throttleAdmin = (context: AdminContext): ThrottleAdmin => ({
  set: async (reassignments, bytesPerSecond) => {
    await removeThrottle(context);
    const metadata = await withAnyBroker(context, readClusterMetadata);
    const { changes: topics, brokers } = throttledReplicas(reassignments, metadata);
    const rates = await Promise.all(brokers.filter((id) => isReachable(context, id)).map((id) => rateChanges(context, id, bytesPerSecond)));
    for (const changes of inBatches([...rates.flat(), ...topics])) {
      await writeQuotaEntries(context, changes.map(encodeThrottleClientId), bytesPerSecond);
      await applyConfigChanges(context, changes, ({ value }) => value);
    }
  },
  remove: () => removeThrottle(context),
});

/** A config value cannot exceed 32,767 bytes. Beyond this length, all replicas of the topic are throttled. */
const MAX_LIST_LENGTH = 8000;

/** The topic configs that throttle these reassignments, and the running brokers that send or receive their data. */
export function throttledReplicas(
  reassignments: readonly ReassignmentTarget[],
  metadata: Pick<ClusterMetadata, 'topics' | 'brokers'>,
): { readonly changes: readonly ThrottleConfigChange[]; readonly brokers: readonly number[] } {
  const topics = indexByName(metadata.topics);
  const involved = new Set<number>();
  const changes = [...groupByTopic(reassignments)].flatMap(([name, ofTopic]) => {
    const topic = topics.get(name);
    if (topic === undefined) return [];
    const states = new Map(topic.partitions.map((state) => [state.partition, state]));
    const transfers = ofTopic.flatMap(({ partition, to }) => {
      const sources = states.get(partition)?.isr ?? [];
      const targets = to.filter((id) => !sources.includes(id));
      return targets.length === 0 ? [] : [{ partition, sources, targets }];
    });
    for (const { sources, targets } of transfers) for (const id of [...sources, ...targets]) involved.add(id);
    const entries = (side: 'sources' | 'targets'): readonly string[] =>
      transfers.flatMap((transfer) => transfer[side].map((id) => `${transfer.partition}:${id}`));
    return [
      ...listChange(topic, LEADER_THROTTLED_REPLICAS, entries('sources')),
      ...listChange(topic, FOLLOWER_THROTTLED_REPLICAS, entries('targets')),
    ];
  });
  return { changes, brokers: metadata.brokers.map(({ id }) => id).filter((id) => involved.has(id)) };
}

/** Extends a throttled replicas list that the operator has already set, so that its entries stay throttled. */
function listChange({ name, config }: TopicState, key: string, entries: readonly string[]): readonly ThrottleConfigChange[] {
  const previous = config[key] ?? null;
  if (entries.length === 0 || previous === '*') return [];
  const value = [...new Set([...(previous ?? '').split(',').filter((entry) => entry !== ''), ...entries])].join(',');
  return [{ type: 'topic', name, key, previous, value: value.length > MAX_LIST_LENGTH ? '*' : value }];
}

async function rateChanges(context: AdminContext, id: number, bytesPerSecond: number): Promise<readonly ThrottleConfigChange[]> {
  const current = await dynamicConfig(context, id);
  const value = String(bytesPerSecond);
  return THROTTLE_RATE_KEYS.map((key) => ({ type: 'broker', name: String(id), key, previous: current[key] ?? null, value }));
}

async function dynamicConfig(context: AdminContext, id: number): Promise<Readonly<Record<string, string | null>>> {
  const config = await withBroker(context, id, (broker) => readBrokerConfig(broker, id));
  return Object.fromEntries([...config].flatMap(([key, { value, source }]) => (source === 'DYNAMIC_BROKER_CONFIG' ? [[key, value]] : [])));
}

async function removeThrottle(context: AdminContext): Promise<void> {
  const recorded = await withAnyBroker(context, readThrottleUndoRecords);
  if (recorded.length === 0) return;
  const metadata = await withAnyBroker(context, readClusterMetadata);
  const reachable = metadata.brokers.filter(({ id }) => isReachable(context, id));
  const records = recorded.filter((record) => isThrottleRemovable(record, reachable));
  const topics = indexByName(metadata.topics);
  const brokers = new Map(await Promise.all(reachable.map(async ({ id }) => [String(id), await dynamicConfig(context, id)] as const)));
  const isUnchanged = ({ type, name, key, value }: ThrottleConfigChange): boolean =>
    (type === 'topic' ? topics.get(name)?.config : brokers.get(name))?.[key] === value;
  for (const batch of inBatches(records)) {
    await applyConfigChanges(context, batch.filter(isUnchanged), ({ previous }) => previous);
    await writeQuotaEntries(context, batch.map(encodeThrottleClientId), null);
  }
}

const isReachable = ({ resolved, live }: AdminContext, id: number): boolean =>
  placedInstancesOf(resolved, KAFKA_COMPONENT).some(
    (broker) => runningBrokerId(broker) === id && live.isReachable(broker.instance.host.name),
  );

/** The controller accepts at most 10,000 metadata records per request. */
const BATCH_SIZE = 1000;

const inBatches = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  Array.from({ length: Math.ceil(items.length / BATCH_SIZE) }, (_, i) => items.slice(i * BATCH_SIZE, (i + 1) * BATCH_SIZE));

/** @param valueOf null deletes the config */
async function applyConfigChanges(
  context: AdminContext,
  changes: readonly ThrottleConfigChange[],
  valueOf: (change: ThrottleConfigChange) => string | null,
): Promise<void> {
  const configsOf = (type: ThrottleConfigChange['type']): ReadonlyMap<string, readonly ReturnType<typeof toAlterableConfig>[]> => {
    const configs = new Map<string, readonly ReturnType<typeof toAlterableConfig>[]>();
    for (const change of changes)
      if (change.type === type)
        configs.set(change.name, [...(configs.get(change.name) ?? []), toAlterableConfig(change.key, valueOf(change))]);
    return configs;
  };
  const topics = [...configsOf('topic')].map(([name, configs]) => ({ ...topicResource(name), configs }));
  await Promise.all([
    ...[...configsOf('broker')].map(([id, configs]) =>
      withBroker(context, Number(id), (broker) => send(broker, [{ ...brokerResource(Number(id)), configs }])),
    ),
    ...(topics.length === 0 ? [] : [withAnyBroker(context, (broker) => send(broker, topics))]),
  ]);
}

type Resource = ReturnType<typeof topicResource> & { readonly configs: readonly ReturnType<typeof toAlterableConfig>[] };

async function send(broker: BrokerClient, resources: readonly Resource[]): Promise<void> {
  const { responses } = await broker.send(alterConfigs, { resources });
  for (const result of responses)
    throwOnErrorCode(broker, `Could not change the replication throttle of ${result.resourceName}`, result, ['UNKNOWN_TOPIC_OR_PARTITION']);
}

// Sets and removes the throttles for reassignments and log directory moves, with the same configs as kafka-reassign-partitions.sh.
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../../../model/queries/instances.js';
import {
  FOLLOWER_THROTTLED_REPLICAS,
  LEADER_THROTTLED_REPLICAS,
  LOG_DIR_RATE_KEY,
  REPLICATION_RATE_KEYS,
} from '../../../model/queries/throttle.js';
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
import { readLogDirContents } from './log-dirs.js';
import { awaitMetadataPropagation } from './propagation.js';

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
  return REPLICATION_RATE_KEYS.map((key) => ({ type: 'broker', name: String(id), key, previous: current[key] ?? null, value }));
}

async function dynamicConfig(context: AdminContext, id: number): Promise<Readonly<Record<string, string | null>>> {
  const config = await withBroker(context, id, (broker) => readBrokerConfig(broker, id));
  return Object.fromEntries([...config].flatMap(([key, { value, source }]) => (source === 'DYNAMIC_BROKER_CONFIG' ? [[key, value]] : [])));
}

/** Replaces an earlier rate in one step, so that running moves are never unthrottled. */
export async function throttleLogDirMoves(context: AdminContext, id: number, bytesPerSecond: number | null): Promise<void> {
  const name = String(id);
  const recorded = await withAnyBroker(context, readThrottleUndoRecords);
  const earlier = recorded.filter((record) => record.key === LOG_DIR_RATE_KEY && record.name === name);
  if (bytesPerSecond === null) return revert(context, earlier);
  const current = (await dynamicConfig(context, id))[LOG_DIR_RATE_KEY] ?? null;
  const { previous } = earlier.find(({ value }) => value === current) ?? { previous: current };
  const change: ThrottleConfigChange = { type: 'broker', name, key: LOG_DIR_RATE_KEY, previous, value: String(bytesPerSecond) };
  const record = encodeThrottleClientId(change);
  await writeQuotaEntries(context, [record], bytesPerSecond);
  await applyConfigChanges(context, [change], ({ value }) => value);
  const hasRate = async (): Promise<boolean> => (await dynamicConfig(context, id))[LOG_DIR_RATE_KEY] === change.value;
  await awaitMetadataPropagation(context, 'the throttle', hasRate, id);
  const outdated = earlier.map(encodeThrottleClientId).filter((other) => other !== record);
  if (outdated.length > 0) await writeQuotaEntries(context, outdated, null);
}

/** The records of the brokers that are still moving replicas between log directories. */
async function recordsInUse(context: AdminContext, records: readonly ThrottleConfigChange[]): Promise<readonly ThrottleConfigChange[]> {
  const ofLogDirs = records.filter(({ key }) => key === LOG_DIR_RATE_KEY);
  // The config of a broker that does not respond cannot be reverted either.
  const contents = await Promise.all(ofLogDirs.map(({ name }) => withBroker(context, Number(name), readLogDirContents).catch(() => [])));
  return ofLogDirs.filter((_, i) => contents[i]?.some(({ replicas }) => replicas.some(({ isFuture }) => isFuture)));
}

/** Only the brokers know of their log directory moves. They are asked only if a throttle would otherwise count as left over. */
export async function withLogDirMoves(context: AdminContext, metadata: ClusterMetadata): Promise<ClusterMetadata> {
  if (metadata.throttle === undefined || metadata.reassigning.length > 0) return metadata;
  const recorded = await withAnyBroker(context, readThrottleUndoRecords);
  const inUse = await recordsInUse(
    context,
    recorded.filter((record) => isThrottleRemovable(record, metadata.brokers)),
  );
  return inUse.length === 0 ? metadata : { ...metadata, isMovingLogDirs: true };
}

async function removeThrottle(context: AdminContext): Promise<void> {
  const recorded = await withAnyBroker(context, readThrottleUndoRecords);
  const inUse = await recordsInUse(context, recorded);
  await revert(
    context,
    recorded.filter((record) => !inUse.includes(record)),
  );
}

async function revert(context: AdminContext, recorded: readonly ThrottleConfigChange[]): Promise<void> {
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

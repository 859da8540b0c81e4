// Reads committed offsets. As in ConsumerOffsetChecker, Kafka wins over ZooKeeper, where a migrated group leaves stale offsets.
import type { GroupSelection } from '../../../model/kafka-admin.js';
import type { GroupWithOffsets, CommittedPartitionOffset, ConsumerGroupList } from '../../../model/observed.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { CONSOLE_GROUP_PATTERN } from '../../../model/queries/consumer-lag.js';
import { readZooKeeperConsumerGroups, type ZooKeeperConsumerGroup, type ZooKeeperOffset } from '../../../wire/kafka-0.8/consumer-znodes.js';
import { kafkaErrorName } from '../../../wire/kafka-0.8/error-names.js';
import { withZooKeeper } from '../../../wire/zookeeper/with-zookeeper.js';
import { readKafkaStoredOffsets, type KafkaStoredOffsets } from './coordinators.js';
import type { BrokerRequestContext } from '../../live/broker-connection.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { chrootOf, ensembleEndpoints } from './ensemble.js';
import { readConsumerOffsetsTopic, type OffsetCommit, type ConsumerOffsetsTopic } from './offsets-topic.js';
import { partitionStatesOf } from '../../../model/queries/topics.js';

/** A group found in ZooKeeper or in __consumer_offsets. */
interface DiscoveredGroup extends Pick<GroupWithOffsets, 'name' | 'members'> {
  readonly partitions: readonly ZooKeeperOffset[];
}

const EMPTY_LOG: ConsumerOffsetsTopic = { commits: new Map(), missing: [] };

/**
 * @param which only `all` includes the console consumers in ZooKeeper
 * @throws AppError if no ZooKeeper server responds in time. A broker that does not respond only sets `reason` on its partitions.
 */
export async function readGroupOffsets(
  leaders: LeaderRouter,
  baseContext: Omit<BrokerRequestContext, 'metadata'>,
  which: GroupSelection,
): Promise<ConsumerGroupList> {
  const { resolved, live, deadlineMs } = baseContext;
  const context = { ...baseContext, metadata: await leaders.metadata() };
  const everything = which === 'all';
  const { servers, chroot } =
    'servers' in resolved ? resolved : { servers: ensembleEndpoints(resolved, live, deadlineMs), chroot: chrootOf(resolved) };
  const [zkGroups, log] = await Promise.all([
    withZooKeeper(servers, { deadlineMs, signal: live.signal }, (client) =>
      readZooKeeperConsumerGroups(client, chroot, (name) => everything || !CONSOLE_GROUP_PATTERN.test(name)),
    ),
    which === 'registered' ? EMPTY_LOG : readConsumerOffsetsTopic(leaders, context, everything),
  ]);
  const registered = new Set(zkGroups.map(({ name }) => name));
  const others = [...log.commits.keys()].filter((name) => !registered.has(name));
  const groups: readonly DiscoveredGroup[] = [
    ...zkGroups.map((group) => ({ ...group, partitions: partitionsOf(group, context, log.commits.get(group.name) ?? []) })),
    ...others.map((name) => ({ name, members: null, partitions: (log.commits.get(name) ?? []).map(withoutOffset) })),
  ];
  // Brokers return no offsets for deleted topics.
  const existing = new Set(partitionStatesOf(context.metadata.topics).map(partitionName));
  const requests = groups
    .map(({ name, partitions }) => ({ name, partitions: partitions.filter((entry) => existing.has(partitionName(entry))) }))
    .filter(({ partitions }) => partitions.length > 0);
  const kafkaOffsets = await readKafkaStoredOffsets(requests, context);
  const all = groups.map((group) => mergeGroupOffsets(group, kafkaOffsets.get(group.name) ?? [], log.commits.get(group.name) ?? []));
  // Omit unregistered groups whose offsets have all expired.
  return { groups: all.filter(({ members, partitions }) => members !== null || partitions.length > 0), missing: log.missing };
}

const withoutOffset = ({ topic, partition }: PartitionId): ZooKeeperOffset => ({
  topic,
  partition,
  owner: null,
  committed: null,
  committedAt: null,
});

/** Includes every partition of the group's topics, because ZooKeeper lists none for a group that commits to Kafka. */
function partitionsOf(
  { topics, partitions }: ZooKeeperConsumerGroup,
  { metadata }: BrokerRequestContext,
  commits: readonly OffsetCommit[],
): readonly ZooKeeperOffset[] {
  const subscribed = new Set(topics);
  const existing = metadata.topics
    .filter(({ name }) => subscribed.has(name))
    .flatMap(({ name: topic, partitions: all }) => all.map(({ partition }) => withoutOffset({ topic, partition })));
  return [...new Map([...existing, ...commits.map(withoutOffset), ...partitions].map((entry) => [partitionName(entry), entry])).values()];
}

/** Merges a group's offsets from both stores, omitting partitions that have neither an owner nor a committed offset. */
export function mergeGroupOffsets(
  { name, members, partitions }: DiscoveredGroup,
  kafkaOffsets: KafkaStoredOffsets,
  commits: readonly OffsetCommit[],
): GroupWithOffsets {
  const fetched = typeof kafkaOffsets === 'string' ? kafkaOffsets : new Map(kafkaOffsets.map((offset) => [partitionName(offset), offset]));
  const logged = new Map(commits.map((commit) => [partitionName(commit), commit]));
  const offsetOf = ({ committed, committedAt, ...entry }: ZooKeeperOffset): CommittedPartitionOffset => {
    const unknown = (reason: string): CommittedPartitionOffset => ({ ...entry, committed: null, committedAt: null, storage: null, reason });
    if (typeof fetched === 'string') return unknown(fetched);
    const commit = logged.get(partitionName(entry));
    const { offset, error, ...stored } = fetched.get(partitionName(entry)) ?? { offset: commit?.offset ?? null, error: 0 };
    if (error !== 0) return unknown(`the group coordinator returned ${kafkaErrorName(error)}`);
    if (offset === null) return { ...entry, committed, committedAt, storage: committed === null ? null : 'zookeeper', reason: '' };
    return { ...entry, ...stored, committed: offset, committedAt: commit?.at ?? null, storage: 'kafka', reason: '' };
  };
  const isKnown = ({ committed, owner, reason }: CommittedPartitionOffset): boolean =>
    committed !== null || owner !== null || reason !== '';
  return { name, members, partitions: partitions.map(offsetOf).filter(isKnown) };
}

// Creates, alters and deletes topics in ZooKeeper the way kafka-topics.sh does, except that each change is one transaction. An interrupted
// run therefore cannot leave a config change that the brokers were not notified of.
import type { BrokerRacks } from '../../../model/queries/racks.js';
import { AppError } from '../../../errors/app-error.js';
import type { Topic } from '../../../model/cluster.js';
import { parseReplicaAssignment, parseTopicConfig } from './metadata-znodes.js';
import type { ZooKeeperClient } from '../../../wire/zookeeper/client.js';
import type { ZooKeeperRequest } from '../../../wire/zookeeper/request.js';
import { createZNodeRequest, setZNodeDataRequest } from '../../../wire/zookeeper/requests.js';
import { assignReplicas, partitionRange, type ReplicasByPartition } from './replica-assignment.js';
import type { TopicChange } from '../../../model/kafka-admin.js';

export interface ReplicaAssignmentInput {
  /** Ids of the registered brokers. */
  readonly brokers: readonly number[];
  readonly racks: BrokerRacks;
  /** Number of existing partitions. The round-robin assignment continues from there. */
  readonly partitions: number;
}

type AvailableBrokers = Pick<ReplicaAssignmentInput, 'brokers' | 'racks'>;

type Config = Topic['config'];

const NOTIFICATION_PREFIX = 'config_change_';

/** Writes the config first, so that it exists when the controller sees the topic. */
export async function createTopicZnodes(
  client: ZooKeeperClient,
  chroot: string,
  topic: Topic,
  start: ReplicaAssignmentInput,
): Promise<void> {
  const { name, config, replicationFactor } = topic;
  const options = { brokers: start.brokers, racks: start.racks, replicationFactor, start: start.partitions, shift: start.partitions };
  const assignment = assignReplicas(partitionRange(0, topic.partitions), options);
  await client.commit([
    // An interrupted kafka-topics.sh --create can leave a config znode without a topic.
    await upsertRequest(client, configPath(chroot, name), () => configNode(config)),
    createZNodeRequest(topicPath(chroot, name), assignmentNode(assignment), 'persistent'),
  ]);
}

/**
 * Adds partitions and changes configs. Brokers reload a topic's config only when a znode under /config/changes names the topic.
 * @returns the id of that notification; null if the config is unchanged
 */
export async function alterTopicZnodes(
  client: ZooKeeperClient,
  chroot: string,
  name: string,
  { partitions, set, unset }: TopicChange,
  available: AvailableBrokers,
): Promise<number | null> {
  const assignmentWrites =
    partitions === null
      ? []
      : [await upsertRequest(client, topicPath(chroot, name), (text) => extendAssignment(text, partitions, available))];
  const changed = Object.keys(set).length > 0 || unset.length > 0;
  const configWrites = changed
    ? [
        await upsertRequest(client, configPath(chroot, name), (text) => configNode(without({ ...configOf(text), ...set }, unset))),
        createZNodeRequest(`${chroot}/config/changes/${NOTIFICATION_PREFIX}`, json(name), 'sequential'),
      ]
    : [];
  await client.commit([...assignmentWrites, ...configWrites]);
  const newest = changed ? (await client.getChildren(`${chroot}/config/changes`))?.toSorted().at(-1) : undefined;
  return newest === undefined ? null : Number(newest.slice(NOTIFICATION_PREFIX.length));
}

/** Idempotent. The controller removes the marker once the topic is deleted. */
export async function markTopicForDeletion(client: ZooKeeperClient, chroot: string, name: string): Promise<void> {
  if ((await client.exists(topicPath(chroot, name))) === null)
    throw new AppError('TOPIC_FAILED', `Topic ${name} does not exist`, { todo: ['Run "fams-ops topics" to list the topics.'] });
  const marker = `${chroot}/admin/delete_topics/${name}`;
  if ((await client.exists(marker)) === null) await client.create(marker, Buffer.alloc(0), 'persistent');
}

/** Builds a request that creates or updates a znode. The request fails if the znode is modified concurrently. */
async function upsertRequest(
  client: ZooKeeperClient,
  path: string,
  value: (current: string | null) => Buffer,
): Promise<ZooKeeperRequest<unknown>> {
  const node = await client.getData(path);
  return node === null
    ? createZNodeRequest(path, value(null), 'persistent')
    : setZNodeDataRequest(path, value(node.value.toString()), node.stat.version);
}

/** New partitions get the existing replication factor, and continue the round-robin assignment. */
function extendAssignment(text: string | null, partitions: number, { brokers, racks }: AvailableBrokers): Buffer {
  const current = text === null ? [] : parseReplicaAssignment(text);
  const [first] = current;
  if (first === undefined) throw new Error('the topic has no partitions');
  const start = Math.max(0, brokers.toSorted((a, b) => a - b).indexOf(first.replicas[0] ?? -1));
  const options = { brokers, racks, replicationFactor: first.replicas.length, start, shift: start };
  const before = Object.fromEntries(current.map(({ partition, replicas }) => [partition, replicas]));
  return assignmentNode({ ...before, ...assignReplicas(partitionRange(current.length, partitions), options) });
}

const topicPath = (chroot: string, name: string): string => `${chroot}/brokers/topics/${name}`;
const configPath = (chroot: string, name: string): string => `${chroot}/config/topics/${name}`;

const json = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));
const assignmentNode = (partitions: ReplicasByPartition): Buffer => json({ version: 1, partitions });
const configNode = (config: Config): Buffer => json({ version: 1, config });
const configOf = (text: string | null): Config => (text === null ? {} : parseTopicConfig(text));
const without = (config: Config, keys: readonly string[]): Config =>
  Object.fromEntries(Object.entries(config).filter(([key]) => !keys.includes(key)));

// Reads the committed offsets and members of Kafka 0.8 consumer groups from ZooKeeper.
import type { GroupMember } from '../../model/observed.js';
import type { PartitionId } from '../../model/plan/replicas.js';
import { ZNodeReader } from '../zookeeper/znodes.js';
import type { ZooKeeperClient } from '../zookeeper/client.js';
import { isObject, parseJsonObject } from '../../util/json.js';

export interface ZooKeeperOffset extends PartitionId {
  readonly owner: string | null;
  /** Null if no offset is committed to ZooKeeper. */
  readonly committed: number | null;
  /** Time of the last commit, in epoch ms. */
  readonly committedAt: number | null;
}

export interface ZooKeeperConsumerGroup {
  readonly name: string;
  readonly members: readonly GroupMember[];
  /** All topics that the group has ever consumed. */
  readonly topics: readonly string[];
  /** Partitions that have an offset or an owner in ZooKeeper. */
  readonly partitions: readonly ZooKeeperOffset[];
}

/**
 * Consumers register in ZooKeeper even if they commit offsets to Kafka. Non-numeric offsets were not written by a consumer and are ignored.
 * @param chroot empty or `/name`
 * @throws AppError WIRE_FAILED
 */
export async function readZooKeeperConsumerGroups(
  client: ZooKeeperClient,
  chroot: string,
  includeGroup: (name: string) => boolean,
): Promise<readonly ZooKeeperConsumerGroup[]> {
  const znodes = new ZNodeReader(client, `${chroot}/consumers`);
  const names = (await znodes.children('')).filter(includeGroup);
  return Promise.all(
    names.map(async (name): Promise<ZooKeeperConsumerGroup> => {
      const [ids, committed, owned] = await Promise.all([
        znodes.children(`/${name}/ids`),
        znodes.children(`/${name}/offsets`),
        znodes.children(`/${name}/owners`),
      ]);
      const topics = [...new Set([...committed, ...owned])].sort();
      const [members, partitions] = await Promise.all([
        Promise.all(ids.map((id) => readMember(znodes, name, id))),
        Promise.all(topics.map((topic) => readTopic(znodes, name, topic))),
      ]);
      return { name, members, topics, partitions: partitions.flat() };
    }),
  );
}

/** Auto-generated consumer ids have the form `GROUP_HOST-MS-HEX`. */
const HOST_IN_ID = /^(.+)-\d{13}-[0-9a-f]{1,8}$/;

async function readMember(znodes: ZNodeReader, group: string, id: string): Promise<GroupMember> {
  const znode = await znodes.timestamped(`/${group}/ids/${id}`, parseSubscription);
  const host = id.startsWith(`${group}_`) ? (HOST_IN_ID.exec(id.slice(group.length + 1))?.[1] ?? null) : null;
  return { id, host, topics: znode?.value ?? null, ...(znode !== null && { joinedAt: znode.createdAt }) };
}

/** Returns null for a pattern subscription, or for data not written by a 0.8 consumer. */
function parseSubscription(text: string): readonly string[] | null {
  const { subscription, pattern } = parseJsonObject(text) ?? {};
  return pattern === 'static' && isObject(subscription) ? Object.keys(subscription) : null;
}

async function readTopic(znodes: ZNodeReader, group: string, topic: string): Promise<readonly ZooKeeperOffset[]> {
  const [offsetsPath, ownersPath] = [`/${group}/offsets/${topic}`, `/${group}/owners/${topic}`];
  const [committed, owned] = await Promise.all([znodes.children(offsetsPath), znodes.children(ownersPath)]);
  const [offsets, owners] = [new Set(committed), new Set(owned)];
  const numbers = [...new Set([...committed, ...owned])].filter((name) => /^\d{1,10}$/.test(name));
  const partitions = await Promise.all(
    numbers.map(async (partition): Promise<ZooKeeperOffset> => {
      const [offset, owner] = await Promise.all([
        offsets.has(partition) ? znodes.timestamped(`${offsetsPath}/${partition}`, parseOffset) : null,
        owners.has(partition) ? znodes.value(`${ownersPath}/${partition}`, String) : null,
      ]);
      const committed = offset?.value ?? null;
      const committedAt = committed === null ? null : (offset?.modifiedAt ?? null);
      return { topic, partition: Number(partition), owner, committed, committedAt };
    }),
  );
  return partitions.sort((a, b) => a.partition - b.partition);
}

const parseOffset = (text: string): number | null => (/^\d{1,15}$/.test(text) ? Number(text) : null);

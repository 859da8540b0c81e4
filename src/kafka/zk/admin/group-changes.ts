// Resets and deletes consumer group offsets in both ZooKeeper and Kafka. A consumer that is migrating from ZooKeeper to Kafka commits to
// both and resumes from the higher offset, so a change to only one store would be lost.
import { AppError, errorReasonOf } from '../../../errors/app-error.js';
import type { GroupWithOffsets, OffsetToCommit } from '../../../model/observed.js';
import type { ZooKeeperClient } from '../../../wire/zookeeper/client.js';
import type { BrokerRequestContext } from '../../live/broker-connection.js';
import { commitOffsetsToKafka } from './coordinators.js';
import { hasZooKeeperOffsets, deleteGroupZnodes, writeZkGroupOffsets } from './group-znodes.js';

type SessionRunner = <T>(operation: (client: ZooKeeperClient, chroot: string) => Promise<T>) => Promise<T>;

/** Kafka expires an offset by its timestamp, and the group then starts at the log end. Postdating outlasts a short retention. */
const EXTRA_RETENTION_MS = 7 * 86_400_000;
/** The offset that clients read as "nothing committed". */
const NO_OFFSET = -1;

const commitsToKafka = ({ partitions }: GroupWithOffsets): boolean => partitions.some(({ storage }) => storage === 'kafka');

const RETRY_FIX = 'Run "fams-ops verify", then try again.';

export async function commitOffsets(
  context: BrokerRequestContext,
  inSession: SessionRunner,
  group: GroupWithOffsets,
  offsets: readonly OffsetToCommit[],
): Promise<readonly (Error | null)[]> {
  const { name } = group;
  const usesKafka = commitsToKafka(group);
  const problems = usesKafka
    ? await commitOffsetsToKafka(name, offsets, Date.now() + EXTRA_RETENTION_MS, context)
    : offsets.map(() => null);
  const written = offsets.filter((_, i) => problems[i] === null);
  // A group that is not registered in ZooKeeper can have any name, including one that forms a path to an unrelated znode.
  if (group.members !== null)
    await inSession(async (client, chroot) => {
      const consumersPath = `${chroot}/consumers`;
      const usesZooKeeper = await Promise.all(
        written.map(async ({ topic }) => !usesKafka || (await hasZooKeeperOffsets(client, consumersPath, name, topic))),
      );
      const zkOffsets = written.filter((_, i) => usesZooKeeper[i]);
      if (zkOffsets.length > 0) await writeZkGroupOffsets(client, consumersPath, name, zkOffsets);
    });
  return problems.map((problem, i) => {
    if (problem === null) return null;
    const { topic, partition } = offsets[i] ?? { topic: '', partition: 0 };
    const message = `Could not commit the offset of group ${name} for ${topic}/${partition}: ${problem}.`;
    return new AppError('COMMAND_FAILED', message, { todo: [RETRY_FIX] });
  });
}

export async function deleteGroup(
  context: BrokerRequestContext,
  inSession: SessionRunner,
  group: GroupWithOffsets,
  topic: string | null,
): Promise<void> {
  const { name } = group;
  // Delete from ZooKeeper before Kafka, because the ZooKeeper step fails if a consumer has just joined.
  if (group.members !== null) await inSession((client, chroot) => deleteGroupZnodes(client, `${chroot}/consumers`, name, topic));
  const offsets = group.partitions
    .filter((entry) => entry.storage === 'kafka' && (topic === null || entry.topic === topic))
    .map((entry) => ({ topic: entry.topic, partition: entry.partition, offset: NO_OFFSET }));
  if (offsets.length === 0) return;
  // Kafka 0.8.2.1 cannot delete an offset. A commit with timestamp 0 expires at the next cleanup, and reads as no offset until then.
  const problems = await commitOffsetsToKafka(name, offsets, 0, context);
  const problem = problems.find((reason) => reason !== null) ?? null;
  if (problem !== null)
    throw new AppError('COMMAND_FAILED', `Could not delete the offsets of group ${name} from Kafka: ${problem}.`, { todo: [RETRY_FIX] });
}

/**
 * Kafka 0.8 keeps the offsets of a deleted topic, so its groups would skip the first records of a new topic with that name. A running
 * consumer resets its own position.
 */
export async function deleteOffsetsOfTopic(
  context: BrokerRequestContext,
  inSession: SessionRunner,
  groups: readonly GroupWithOffsets[],
  topic: string,
): Promise<void> {
  for (const group of groups) {
    const partitions = group.partitions.filter((entry) => entry.topic === topic);
    if (partitions.length === 0 || partitions.some(({ owner }) => owner !== null)) continue;
    await deleteGroup(context, inSession, group, topic).catch((error: unknown) => {
      const message = `Topic ${topic} is being deleted, but group ${group.name} still has offsets for it: ${errorReasonOf(error)}`;
      const todo = ['Before you create the topic again, delete those offsets with "fams-ops groups delete GROUP --topic TOPIC".'];
      throw new AppError('COMMAND_FAILED', message, { todo, cause: error });
    });
  }
}

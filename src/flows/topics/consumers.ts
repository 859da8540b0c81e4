import { toAppError } from '../../errors/app-error.js';
import type { EventSink } from '../../model/event.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { DeletedOffsets } from '../../plan/disks/cuts.js';
import { sumOf } from '../../util/collections.js';

export interface TopicConsumerGroup {
  readonly group: string;
  readonly consumers: number;
  /** How many of the offsets that are to be deleted it has not read; set only if some are given. */
  readonly unread?: number;
}

/** Never rejects: a failure becomes a note. @returns null if the groups could not be read at all */
export async function findTopicConsumerGroups(
  topic: string,
  admin: Pick<KafkaAdmin, 'groups'>,
  sink: EventSink,
  toDelete?: readonly DeletedOffsets[],
): Promise<readonly TopicConsumerGroup[] | null> {
  try {
    const { groups, missing } = await admin.groups();
    if (missing.length > 0) sink({ kind: 'note', text: `The list of consumer groups may be incomplete: ${missing.join(' ')}` });
    return groups.flatMap(({ name, members, partitions }): readonly TopicConsumerGroup[] => {
      const consumed = partitions.filter((partition) => partition.topic === topic);
      const owners = new Set(consumed.flatMap((entry) => entry.owners ?? entry.owner ?? []));
      // During a consumer group rebalance, members are subscribed to the topic but have no assigned partitions.
      const subscribed = members?.some(({ topics }) => topics?.includes(topic)) === true;
      const committed = new Map(consumed.map((entry) => [entry.partition, entry.committed ?? 0]));
      const unreadOf = ({ partition, first, last }: DeletedOffsets): number =>
        Math.max(0, last + 1 - Math.max(first, committed.get(partition) ?? 0));
      const group = { group: name, consumers: owners.size, ...(toDelete && { unread: sumOf(toDelete, unreadOf) }) };
      return consumed.length === 0 && !subscribed ? [] : [group];
    });
  } catch (error) {
    sink({ kind: 'note', text: `Could not list the topic's consumer groups: ${toAppError(error).message}` });
    return null;
  }
}

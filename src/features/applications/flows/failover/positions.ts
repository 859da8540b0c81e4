// Has a failover translate the positions of queries like the offsets of consumer groups.
import { randomUUID } from 'node:crypto';
import type { Translation } from '../../../mirror/live/translate.js';
import type { MirrorTopic, Pair } from '../../../mirror/model/member.js';
import type { GroupWithOffsets } from '../../../../model/observed.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { groupBy } from '../../../../util/collections.js';
import { afterMoves, pointRuns, type Move } from '../../model/changes.js';
import type { CheckpointDescription } from '../../model/checkpoint.js';
import { offsetsIn } from '../../model/queries.js';

export const isMirrored = (topic: string, topicIds: Readonly<Record<string, string>>, topics: readonly MirrorTopic[]): boolean =>
  topics.some(({ name, id }) => name === topic && id === topicIds[topic]);

/** The application's consumer group has only the position of its slowest query. */
export const positionsOf = (name: string, checkpoint: CheckpointDescription, topics: readonly MirrorTopic[]): readonly GroupWithOffsets[] =>
  afterMoves(checkpoint).flatMap(({ positions, topicIds }) =>
    positions.map((position) => ({
      name,
      members: null,
      partitions: offsetsIn([position])
        .filter(({ topic }) => isMirrored(topic, topicIds, topics))
        .map(({ offset, ...partition }) => ({
          ...partition,
          committed: offset,
          owner: null,
          committedAt: null,
          storage: null,
          reason: '',
        })),
    })),
  );

export function movesOf(translations: readonly Translation[], { primary, standby }: Pair): readonly Move[] {
  const points = translations.flatMap(({ group, offsets }) => {
    const before = new Map(group.partitions.map((one) => [partitionName(one), one.committed]));
    return offsets.map((one) => ({ ...one, from: before.get(partitionName(one)) ?? 0 }));
  });
  return [...groupBy(points, ({ topic }) => topic)].map(([topic, own]) => ({
    kind: 'move',
    id: randomUUID(),
    topic,
    fromTopicId: primary.topics.get(topic)?.id ?? '',
    toTopicId: standby.topics.get(topic)?.id ?? '',
    partitions: Object.fromEntries(
      [...groupBy(own, ({ partition }) => partition)].map(([partition, all]) => [
        partition,
        pointRuns(all.map(({ from, offset }) => [from, offset])),
      ]),
    ),
  }));
}

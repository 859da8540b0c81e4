// Plans how `groups reset` moves the structured queries of an application in one topic.
import { sumOf } from '../../../util/collections.js';
import { pluralize } from '../../../util/text.js';
import { LAST_OFFSET, type Move, type OffsetRun } from '../model/changes.js';
import { batchIdWarnings, sinksOf } from '../model/consequences.js';
import { offsetsIn, type StoredQuery } from '../model/queries.js';

export interface PartitionReset {
  readonly partition: number;
  /** The position of the slowest query; null if none has one. */
  readonly from: number | null;
  readonly offset: number;
}

export interface PositionPlan {
  readonly moves: readonly Omit<Move, 'id' | 'chosen'>[];
  readonly warnings: readonly string[];
}

const UNCHANGED: OffsetRun = [0, LAST_OFFSET, 0, LAST_OFFSET];

/** A reset forward moves only the queries that are behind its target. Setting the others back would have them count records twice. */
const lastMovedOffsetOf = ({ from, offset }: PartitionReset): number => (from !== null && offset >= from ? offset : LAST_OFFSET);

/** @param queries those that read a topic of this name */
export function planPosition(
  queries: readonly StoredQuery[],
  topic: string,
  topicId: string,
  resets: readonly PartitionReset[],
): PositionPlan {
  const plans = queries.map((query) => {
    const fromTopicId = query.topicIds[topic] ?? '';
    const isSameTopic = fromTopicId === topicId;
    const own = isSameTopic ? offsetsIn(query.positions).filter((one) => one.topic === topic) : [];
    const partitions: Record<string, readonly OffsetRun[]> = Object.fromEntries(own.map(({ partition }) => [partition, [UNCHANGED]]));
    const distances: number[] = [];
    for (const reset of resets) {
      const last = isSameTopic ? lastMovedOffsetOf(reset) : LAST_OFFSET;
      const offsets = own.filter(({ partition }) => partition === reset.partition).map(({ offset }) => offset);
      // A query with the option `assign` would fail on an added partition. Any other reads a new one from its start.
      if (!isSameTopic || offsets.length > 0) partitions[reset.partition] = [UNCHANGED, [0, last, reset.offset, 0]];
      distances.push(...offsets.filter((offset) => offset <= last).map((offset) => reset.offset - offset));
    }
    const move = { kind: 'move', place: query.place, batchId: query.batchId, topic, fromTopicId, toTopicId: topicId, partitions } as const;
    return { move, warnings: warningsFor(query, isSameTopic ? distances : null) };
  });
  const unread = resets
    .filter(({ from }) => from === null && queries.every(({ topicIds }) => topicIds[topic] === topicId))
    .map(({ partition }) => `No query has a position in partition ${partition}, so none is moved there.`);
  return { moves: plans.map(({ move }) => move), warnings: [...plans.flatMap(({ warnings }) => warnings), ...unread] };
}

/** @param distances null if the query's offsets are those of an earlier topic */
function warningsFor(query: StoredQuery, distances: readonly number[] | null): readonly string[] {
  const { name, isStateful, planned } = query;
  const subject = name === 'query' ? 'The query' : `Query ${name}`;
  if (distances === null)
    return [
      `${subject} has read an earlier topic of this name. It never processes the records before the new offsets, and ${isStateful ? 'counts' : 'writes'} any after them twice that it has read there.`,
    ];
  const skipped = sumOf(distances, (distance) => Math.max(0, distance));
  const replayed = sumOf(distances, (distance) => Math.max(0, -distance));
  return [
    ...(skipped > 0 ? [`${subject} skips up to ${pluralize(skipped, 'record')} without processing them.`] : []),
    ...(replayed > 0
      ? [`${subject} processes up to ${pluralize(replayed, 'record')} again, so that output repeats in ${sinksOf([query])}.`]
      : []),
    ...(replayed > 0 && isStateful
      ? ['It is stateful and keeps its state, so the replayed records count twice, unless a watermark or deduplication drops them.']
      : []),
    ...(planned.length > 0
      ? [`${subject} plans its unfinished batch anew, so what that batch has written may repeat.`, ...batchIdWarnings([query])]
      : []),
  ];
}

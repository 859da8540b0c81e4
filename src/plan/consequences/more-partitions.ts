// Warns that more partitions break the order of each key. That matters only for a topic that has records.
import type { TopicAlteration } from '../../model/kafka-admin.js';
import type { TopicState } from '../../model/observed.js';
import type { Consequence } from '../../model/plan/consequence.js';
import { partitionName } from '../../model/plan/replicas.js';
import { indexByName, isCompacted } from '../../model/queries/topics.js';
import type { LogInspector } from './count-dropped.js';

const EFFECT = 'most keys move to another partition, so their new records can be read before their old ones. This cannot be undone';

/** A topic whose offsets cannot be read counts as having records. */
export async function morePartitionsWarnings(
  alterations: readonly TopicAlteration[],
  topics: readonly TopicState[],
  logs: LogInspector,
): Promise<readonly Consequence[]> {
  const byName = indexByName(topics);
  const growing = alterations.flatMap(({ name, change: { partitions: to, set } }) => {
    const partitions = (byName.get(name)?.partitions ?? []).map(({ partition }) => ({ topic: name, partition }));
    return to === null ? [] : [{ name, partitions, to, set }];
  });
  if (growing.length === 0) return [];
  const all = growing.flatMap(({ partitions }) => partitions);
  const [first, end] = await Promise.all([logs.offsets(all, 'first'), logs.offsets(all, 'end')]).catch(() => [undefined, undefined]);
  const isEmpty = (name: string): boolean => {
    const from = first?.get(name);
    const to = end?.get(name);
    return from?.ok === true && to?.ok === true && from.value >= to.value;
  };
  return growing
    .filter(({ partitions }) => !partitions.map(partitionName).every(isEmpty))
    .map(({ name, partitions, to, set }): Consequence => {
      const text = `${name}: with ${partitions.length} -> ${to} partitions, ${EFFECT}`;
      return isCompacted({ ...byName.get(name)?.inherited, ...byName.get(name)?.config, ...set })
        ? { kind: 'splits-keys', text: `${text}. The topic is compacted, so no update or tombstone replaces the old values of those keys` }
        : { kind: 'affects-clients', text };
    });
}

// Measures what the standby deletes when it takes over a stricter retention from the primary. It may hold the last copy.
import type { TopicAlteration } from '../../model/kafka-admin.js';
import type { Consequence } from '../../model/plan/consequence.js';
import { partitionName } from '../../model/plan/replicas.js';
import type { LogInspector, PartitionNumbers } from '../../plan/consequences/count-dropped.js';
import { recordLosses } from '../../plan/consequences/record-loss.js';
import { alteredConfig } from '../../plan/consequences/topic-settings.js';
import { mapInParallel } from '../../util/collections.js';
import { PARALLEL_PARTITIONS, type ObservedMember, type PairMember } from '../model/member.js';

export function standbyLosses(alterations: readonly TopicAlteration[], standby: ObservedMember): Promise<readonly Consequence[]> {
  const changes = alterations.flatMap((alteration) => {
    const copy = standby.topics.get(alteration.name);
    if (copy === undefined) return [];
    const after = { ...standby.topicDefaults, ...alteredConfig(copy.config, [alteration]) };
    const before = { ...standby.topicDefaults, ...copy.effective };
    return [{ topic: copy.name, partitions: copy.partitions, before, after, origin: `on the standby ${standby.member.name}` }];
  });
  return recordLosses(changes, inspectorOf(standby.member));
}

const asResults = (numbers: Iterable<readonly [string, number]>): PartitionNumbers =>
  new Map([...numbers].map(([name, value]) => [name, { ok: true, value }]));

const inspectorOf = (member: PairMember): LogInspector => ({
  now: member.now(),
  offsets: async (partitions, at) => asResults(await member.offsets(partitions, at)),
  offsetsForTime: async (partitions, time) =>
    asResults(
      await mapInParallel(
        partitions,
        PARALLEL_PARTITIONS,
        async (one) => [partitionName(one), await member.offsetForTime(one, time)] as const,
      ),
    ),
  logBytes: async (partitions) => asResults(await member.logBytes(partitions)),
  fetch: (partition, from, maxBytes) => member.fetch(partition, from, maxBytes),
  groups: () => member.groups(),
});

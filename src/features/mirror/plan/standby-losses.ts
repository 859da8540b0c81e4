// Measures what the standby deletes when it takes over a stricter retention from the primary. It may hold the last copy.
import type { TopicAlteration } from '../../../model/kafka-admin.js';
import type { Consequence } from '../../../model/plan/consequence.js';
import { partitionName } from '../../../model/plan/replicas.js';
import type { LogInspector, PartitionNumbers } from '../../../plan/consequences/count-dropped.js';
import { recordLosses } from '../../../plan/consequences/record-loss.js';
import { alteredConfig } from '../../../plan/consequences/topic-settings.js';
import { groupBy, mapInParallel } from '../../../util/collections.js';
import { PARALLEL_PARTITIONS, type ObservedMember, type PairMember } from '../model/member.js';
import type { Action } from '../../../model/plan/action.js';
import type { ObservedCluster } from '../../../model/resolved.js';
import { brokerDefaultsOf } from '../../../plan/consequences/broker-defaults.js';
import { DROP_KEYS } from '../../../plan/consequences/drop-rules.js';
import { effectsOf } from '../../../plan/consequences/effects.js';
import { alterationOf } from '../model/configs.js';
import type { MirrorPlan } from './plan.js';

export function standbyLosses(alterations: readonly TopicAlteration[], standby: ObservedMember): Promise<readonly Consequence[]> {
  const { name } = standby.member;
  const changes = alterations.flatMap((alteration) => {
    const copy = standby.topics.get(alteration.name);
    if (copy === undefined) return [];
    const after = { ...standby.topicDefaults, ...alteredConfig(copy.config, [alteration]) };
    const before = { ...standby.topicDefaults, ...copy.effective };
    return [{ topic: copy.name, partitions: copy.partitions, before, after, cluster: name, origin: `on the standby ${name}` }];
  });
  return recordLosses(changes, inspectorOf(standby.member));
}

/** The standby's losses once the primary has applied these actions. The mirror's own stage can be planned only after them. */
export function lossesAfterPrimaryChange(
  actions: readonly Action[],
  { primary, standby, topics }: NonNullable<MirrorPlan['pair']>,
  observed: ObservedCluster,
): Promise<readonly Consequence[]> {
  const { alterations, brokerConfigs } = effectsOf(actions, observed);
  const byTopic = groupBy([...alterations.early, ...alterations.late], ({ name }) => name);
  const brokers = brokerConfigs.size === 0 ? [] : brokerDefaultsOf(observed, brokerConfigs);
  const newDefaults = Object.fromEntries(
    brokers.flatMap(({ before, after }) =>
      Object.entries(after).filter(([key, value]) => DROP_KEYS.includes(key) && before[key] !== value),
    ),
  );
  const changed = topics.mirrored.filter(({ name }) => byTopic.has(name) || Object.keys(newDefaults).length > 0);
  const copied = changed.flatMap((source) => {
    const copy = standby.topics.get(source.name);
    const config = alteredConfig(source.config, byTopic.get(source.name));
    const effective = { ...source.effective, ...primary.topicDefaults, ...newDefaults, ...config };
    return copy === undefined ? [] : alterationOf({ ...source, config, effective }, copy, standby);
  });
  return standbyLosses(copied, standby);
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

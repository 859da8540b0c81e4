// Warns of the settings of a new topic as of a change from the settings that it would have by default.
import type { Topic } from '../../model/cluster.js';
import type { Consequence } from '../../model/plan/consequence.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { defaultMinIsr, MIN_ISR_KEY } from '../../model/queries/topics.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { plannedDefaultsOf } from './broker-defaults.js';
import { settingWarnings } from './client-effects.js';
import { describeTightLimits } from './drop-rules.js';

export function newTopicWarnings(created: readonly Topic[], resolved: ResolvedCluster): readonly Consequence[] {
  const declared = created.filter(({ internal, derived }) => !internal && derived !== true);
  if (declared.length === 0) return [];
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const defaults = plannedDefaultsOf(resolved);
  const sharedMinIsr = brokers[0]?.instance.settings.config[MIN_ISR_KEY];
  const changes = declared.map(({ name, partitions, replicationFactor, config }) => {
    const before = { ...defaults, [MIN_ISR_KEY]: sharedMinIsr ?? String(defaultMinIsr(replicationFactor)) };
    return { topic: name, partitions, replicationFactor, before, after: { ...before, ...config } };
  });
  const durability = changes.flatMap(({ topic, replicationFactor, after }) =>
    [
      ...describeTightLimits(after),
      ...(replicationFactor === 1 && brokers.length > 1 ? ['with replication factor 1, it survives the loss of no disk'] : []),
    ].map((text): Consequence => ({ kind: 'weakens-durability', text: `${topic}: ${text}` })),
  );
  return [...settingWarnings(changes, true), ...durability];
}

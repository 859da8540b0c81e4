// Gives a topic its own retention before the brokers get a stricter default, which would otherwise apply to it until the topics stage.
import type { Action, ActionOfKind } from '../../model/plan/action.js';
import { describeConfigValue } from '../../model/queries/config-units.js';
import { indexByName } from '../../model/queries/topics.js';
import type { ObservedCluster } from '../../model/resolved.js';
import { inProvisionOrder, placeStages, type ProvisionStage } from '../provision-order.js';
import { brokerDefaultsOf } from './broker-defaults.js';
import { DROP_KEYS, dropsMore } from './drop-rules.js';
import { effectsOf } from './effects.js';

export function withRetentionSetFirst(stages: readonly ProvisionStage[], observed: ObservedCluster): readonly ProvisionStage[] {
  const actions = stages.flatMap((stage) => stage.actions);
  const alterations = actions.filter((action) => action.kind === 'topic-alter');
  if (!observed.metadata.ok || alterations.length === 0) return stages;
  const defaults = brokerDefaultsOf(observed, effectsOf(actions, observed).brokerConfigs);
  const topics = indexByName(observed.metadata.value.topics);
  const early = alterations.flatMap((action) => {
    const own = topics.get(action.topic.name)?.config ?? {};
    const isAtRisk = defaults.some(({ before, after }) => dropsMore({ ...before, ...own }, { ...after, ...own }));
    const set = Object.entries(action.change.set).filter(([key]) => DROP_KEYS.includes(key) && !Object.hasOwn(own, key));
    return isAtRisk && set.length > 0 ? [earlyAlteration(action, Object.fromEntries(set))] : [];
  });
  const title = 'Set the retention of topics before the broker defaults change';
  // The topics stage repeats these keys, which does no harm.
  return inProvisionOrder([
    ...placeStages('keep-records', [{ id: 'topics:retention', title, actions: early, width: 'all', after: [] }]),
    ...stages,
  ]);
}

function earlyAlteration(action: ActionOfKind<'topic-alter'>, set: Readonly<Record<string, string>>): Action {
  const values = Object.entries(set).map(([key, value]) => `${key}: ${describeConfigValue(key, value)}`);
  return {
    ...action,
    id: `${action.id}/retention`,
    summary: `alter topic ${action.topic.name} before the broker defaults change: ${values.join('; ')}`,
    risks: [],
    change: { partitions: null, set, unset: [] },
  };
}

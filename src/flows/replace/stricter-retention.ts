// Leaves a change of a topic that could delete records to `provision`, so that a typo or drift cannot hold up the recovery of a host.
import type { Action } from '../../model/plan/action.js';
import { indexByName } from '../../model/queries/topics.js';
import type { ObservedCluster } from '../../model/resolved.js';
import { DROP_KEYS } from '../../plan/consequences/drop-rules.js';
import { mayTighten } from '../../plan/consequences/topic-settings.js';
import type { ReconcileDecision } from '../../run/reconcile/reconcile.js';

export function withoutStricterRetention(decision: ReconcileDecision, { metadata }: Pick<ObservedCluster, 'metadata'>): ReconcileDecision {
  const topics = indexByName(metadata.ok ? metadata.value.topics : []);
  const mayDelete = (action: Action): boolean =>
    action.kind === 'topic-alter' && mayTighten(action.change, topics.get(action.topic.name), DROP_KEYS);
  const omitted = decision.stages.find(({ id }) => id === 'topics')?.actions.filter(mayDelete) ?? [];
  return {
    ...decision,
    // The new broker needs its config file, so a stricter broker default cannot be left out.
    refusesDeletions: true,
    stages: decision.stages
      .map((stage) => ({ ...stage, actions: stage.actions.filter((action) => !omitted.includes(action)) }))
      .filter(({ actions, late }) => actions.length > 0 || late !== undefined),
    notes: [
      ...decision.notes,
      ...omitted.map(({ summary }) => `not applied, because only "fams-ops provision" makes such a change: ${summary}`),
    ],
  };
}

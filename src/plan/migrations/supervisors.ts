// Replaces the supervisors of an earlier release, without restarting their services.
import type { FactsByHost } from '../../model/facts.js';
import { actionHead, type Action, type Stage } from '../../model/plan/action.js';
import type { PlacedInstance } from '../../model/resolved.js';

/** @param placed running services that the plan does not restart; the others get a new supervisor when they start */
export function supervisorUpdateStage(placed: readonly PlacedInstance[], facts: FactsByHost): Stage {
  const actions = placed
    .filter(({ instance }) => facts.get(instance.host.name)?.services[instance.component]?.hasOldSupervisor === true)
    .map(({ instance: { component, host }, layout }): Action => ({
      ...actionHead(host.name, component, 'service-supervisor'),
      summary: `update the supervisor of ${component}, which keeps running`,
      service: layout.service,
    }));
  return { id: 'supervisors', title: 'Update the supervisors', actions, width: 'all', after: [] };
}

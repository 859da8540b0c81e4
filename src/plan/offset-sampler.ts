// Starts the offset sampler for brokers that an older release started without one. No restart is needed.
import type { FactsByHost } from '../model/facts.js';
import type { Action } from '../model/plan/action.js';
import type { Stage } from '../model/plan/stage.js';
import type { PlacedInstance } from '../model/resolved.js';

/** @param placed running services that the plan does not restart; the others launch the offset sampler when they start */
export function offsetSamplerStage(placed: readonly PlacedInstance[], facts: FactsByHost): Stage {
  const withoutSampler = placed.filter(({ instance, layout }) => {
    const service = facts.get(instance.host.name)?.services[instance.component];
    // The supervisor that replaces an old one starts the sampler.
    if (service?.hasOldSupervisor === true) return false;
    return layout.service.hasOffsetSampler && service?.hasOffsetSampler === false && service.supervisorPid !== null;
  });
  const actions = withoutSampler.map(({ instance: { component, host }, layout }): Action => ({
    id: `${host.name}/${component}/service-marks`,
    host: host.name,
    component,
    kind: 'service-marks',
    summary: `start sampling the end offsets of ${component} every minute (no restart)`,
    risks: [],
    service: layout.service,
  }));
  return { id: 'marks', title: 'Start the offset sampler', actions, width: 'all', after: [] };
}

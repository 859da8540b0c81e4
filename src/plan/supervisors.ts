// Plans the changes to supervisors that are not starts or restarts of a service.
import type { FactsByHost, HostFacts } from '../model/facts.js';
import { actionHead, type Action, type Stage } from '../model/plan/action.js';
import type { PlacedInstance } from '../model/resolved.js';
import { stopAction } from '../service-files/actions.js';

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

/**
 * Stops the retries of each service whose data directory `setup` initializes. Its supervisor would otherwise start it at once, ahead of the
 * gates that an empty quorum member has to pass.
 */
export function withRetriesStopped(setup: readonly Action[], placed: readonly PlacedInstance[], facts: HostFacts): readonly Action[] {
  const initialized = setup.flatMap(({ kind, component }) => (kind === 'identity' || kind === 'format' ? [component] : []));
  const stops = placed
    .filter(({ instance: { component } }) => initialized.includes(component) && facts.services[component]?.state === 'starting')
    .map(({ instance, layout }) => stopAction(instance.host.name, layout.service, false))
    .map((stop) => ({ ...stop, id: `${stop.id}/retries`, summary: `${stop.summary} until its data directory is ready` }));
  return [...stops, ...setup];
}

// Starts the offset sampler for brokers that an older release started without one. No restart is needed.

/** @param placed running services that the plan does not restart; the others launch the offset sampler when they start */
export function offsetSamplerStage(placed: readonly PlacedInstance[], facts: FactsByHost): Stage {
  const withoutSampler = placed.filter(({ instance, layout }) => {
    const service = facts.get(instance.host.name)?.services[instance.component];
    // The supervisor that replaces an old one starts the sampler.
    if (service?.hasOldSupervisor === true) return false;
    return layout.service.hasOffsetSampler && service?.hasOffsetSampler === false && service.supervisorPid !== null;
  });
  const actions = withoutSampler.map(({ instance: { component, host }, layout }): Action => ({
    ...actionHead(host.name, component, 'service-marks'),
    summary: `start sampling the end offsets of ${component} every minute (no restart)`,
    service: layout.service,
  }));
  return { id: 'marks', title: 'Start the offset sampler', actions, width: 'all', after: [] };
}

// Plans the changes to supervisors that are not starts or restarts of a service.
import type { HostFacts } from '../model/facts.js';
import type { Action } from '../model/plan/action.js';
import type { PlacedInstance } from '../model/resolved.js';
import { stopAction } from '../service-files/actions.js';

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

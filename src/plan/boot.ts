// Enables running services at boot, using the mechanism that works on their host. No restart is needed.
import type { Action, Stage } from '../model/plan/action.js';
import type { HostFacts, ServiceFacts } from '../model/facts.js';
import type { PlacedInstance } from '../model/resolved.js';
import { flatMapWithFacts } from '../model/queries/instances.js';

/** @param placed running services that the plan does not restart; the others are enabled at boot when they start or restart */
export function enableAtBootStage(placed: readonly PlacedInstance[], facts: ReadonlyMap<string, HostFacts>): Stage {
  const actions = flatMapWithFacts(placed, facts, bootAction);
  return { id: 'boot', title: 'Enable services at boot', actions, width: 'all', after: [] };
}

function bootAction({ instance, layout }: PlacedInstance, { boot, services }: HostFacts): readonly Action[] {
  const { component, host } = instance;
  const service = services[component];
  const mechanism = bootMechanism(boot);
  if (mechanism === null || service === undefined || service.bootedBy === mechanism) return [];
  const summary = `enable ${component} at boot with ${mechanism}${service.bootedBy === null ? '' : ` instead of ${service.bootedBy}`}`;
  const id = `${host.name}/${component}/service-boot`;
  return [{ id, host: host.name, component, kind: 'service-boot', summary, risks: [], service: layout.service }];
}

export const bootMechanism = ({ way }: HostFacts['boot']): ServiceFacts['bootedBy'] => (way === 'systemd' || way === 'cron' ? way : null);

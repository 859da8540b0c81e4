import type { FactsByHost } from '../facts.js';
import type { PlacedInstance } from '../resolved.js';

/** The facts as they will be once a plan has stopped the service. */
export function withServiceStopped(facts: FactsByHost, { instance: { host, component } }: PlacedInstance): FactsByHost {
  const own = facts.get(host.name);
  const service = own?.services[component];
  if (own === undefined || service === undefined || service.state === 'absent') return facts;
  const stopped = { ...service, state: 'stopped', pid: null, fingerprint: null } as const;
  return new Map(facts).set(host.name, { ...own, services: { ...own.services, [component]: stopped } });
}

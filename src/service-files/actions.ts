// Actions on services and their software that every planner builds.
import type { ServiceFacts, PreviousSoftware } from '../model/facts.js';
import { actionHead, type Action, type DirectoryRemoval } from '../model/plan/action.js';
import type { HostName } from '../model/cluster.js';
import type { ServiceDefinition } from '../model/component.js';
import type { PlacedInstance } from '../model/resolved.js';

export const stopAction = (host: HostName, service: ServiceDefinition, kill: boolean): Action => ({
  ...actionHead(host, service.component, 'service-stop'),
  summary: `stop ${service.component}`,
  service,
  kill,
});

export function startAction({ instance, layout }: PlacedInstance): Action {
  const { component, host } = instance;
  const id = `${host.name}/${component}/service-start`;
  return { id, host: host.name, component, kind: 'service-start', summary: `start ${component}`, risks: [], service: layout.service };
}

/** Whether the service is running or its supervisor is about to start it. */
export const isServiceActive = (service?: Pick<ServiceFacts, 'state'>): boolean =>
  service?.state === 'running' || service?.state === 'starting';

export const previousSoftwareRemoval = ({ dir, real, record }: PreviousSoftware): DirectoryRemoval => ({
  path: dir,
  real,
  proof: { of: 'software', record },
});

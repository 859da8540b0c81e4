// Finds orphaned services: those still running on a host whose role for them was removed or moved.
import { pluralize } from '../util/text.js';
import { hostDirsOf } from '../service-files/paths.js';
import { componentSpecs } from '../registry/specs.js';
import type { Action, ReadinessGateRef, Stage } from '../model/plan/action.js';
import type { Cluster, ComponentName, Host } from '../model/cluster.js';
import type { ServiceDefinition } from '../model/component.js';
import type { FactsByHost, ServiceFacts } from '../model/facts.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { stopAction, isServiceActive } from '../service-files/actions.js';

export interface OrphanedService {
  readonly component: ComponentName;
  readonly host: Host;
}

/** Whether the service is running or about to. One that keeps failing is active too, but waiting for it is pointless. */
export const isServiceExpectedUp = (service?: Pick<ServiceFacts, 'state' | 'isRetrying'>): boolean =>
  isServiceActive(service) && service?.isRetrying !== true;

/** Orphaned services of the components in `resolved`, in start order. */
export function orphanedServices({ cluster, components }: ResolvedCluster, facts: FactsByHost): readonly OrphanedService[] {
  return components.flatMap((component) =>
    cluster.hosts
      .filter((host) => !host.roles.includes(component) && isServiceActive(facts.get(host.name)?.services[component]))
      .map((host) => ({ component, host })),
  );
}

export const stopOrphanAction = ({ component, host }: OrphanedService, cluster: Cluster, kill = false): Action => {
  const action = stopAction(host.name, serviceOf(component, host, cluster), kill);
  return { ...action, summary: `${action.summary}: the host no longer has this role` };
};

/** @param after readiness checks that must pass after the services have stopped */
export const stopOrphansStage = (
  component: ComponentName,
  orphans: readonly OrphanedService[],
  cluster: Cluster,
  after: readonly ReadinessGateRef[] = [],
): Stage => ({
  id: `retire:${component}`,
  title: `Stop orphaned ${component} services`,
  actions: orphans.filter((orphan) => orphan.component === component).map((orphan) => stopOrphanAction(orphan, cluster)),
  width: 'all',
  after,
});

/** Lists the orphaned services and the roles that would keep them. Suggests no command, since any would stop a working service. */
export function orphanedServiceNotes(resolved: ResolvedCluster, facts: FactsByHost): readonly string[] {
  const orphans = orphanedServices(resolved, facts);
  if (orphans.length === 0) return [];
  const hosts = resolved.cluster.hosts.flatMap((host) => {
    const lost = orphans.filter((orphan) => orphan.host === host).map(({ component }) => component);
    return lost.length === 0 ? [] : [{ host, lost }];
  });
  const where = hosts.map(({ host, lost }) => `${lost.join(', ')} on ${host.name}`).join('; ');
  const roleLists = hosts.map(({ host, lost }) => `${formatRoles(host, lost)} for ${host.name}`).join('; ');
  const [lose, them] = orphans.length === 1 ? ['has lost its role', 'it'] : ['have lost their roles', 'them'];
  return [`${pluralize(orphans.length, 'running service')} ${lose} and will not be stopped: ${where}. To keep ${them}, set ${roleLists}`];
}

export const formatRoles = ({ roles }: Host, more: readonly string[]): string =>
  `roles: [${componentSpecs.flatMap(({ name }) => (roles.includes(name) || more.includes(name) ? [name] : [])).join(', ')}]`;

/** A minimal service definition, sufficient to stop the service. The host no longer has the role, so there is no layout to use. */
function serviceOf(component: ComponentName, host: Host, cluster: Cluster): ServiceDefinition {
  const { base, bin, log } = hostDirsOf(cluster, host);
  const run = `${bin}/${component}.run`;
  const logs = [`${log}/${component}.out`];
  return { component, base, run, watched: [], fingerprint: '', logs, stopMs: STOP_MS };
}

/** The longest stop timeout of any component. */
const STOP_MS = 180_000;

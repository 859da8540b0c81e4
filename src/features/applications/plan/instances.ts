// Plans the hosts of an application that has or had several instances. Each has its own files, so no checkpoint moves.
// Invariant: a new instance gets its assignment before it starts, and a removed one stops only after the others have started.
import type { Cluster, ComponentName, Host } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { actionHead, type Action } from '../../../model/plan/action.js';
import { planPrincipalAccess } from '../../../plan/users.js';
import { formatList } from '../../../util/text.js';
import { applicationPathsOf } from '../model/paths.js';
import { principalOf } from '../model/principals.js';
import { hasInstances, hostsOf, type Application } from '../model/settings.js';
import { parseApplicationState, textOnHost } from '../model/state.js';
import { assignedIdsOf, assignmentIdOf, type Assignments } from './assignments.js';
import { stampOn, type DeployedApplication } from './deployed.js';

/** True until the last of the removed instances has lost its assignment. */
export const isOfSeveralHosts = (application: Application, current: Assignments): boolean =>
  hasInstances(application) || assignedIdsOf(application.name, current).length > 1;

export function planInstanceAssignment(
  { application, placed }: DeployedApplication,
  cluster: Cluster,
  current: Assignments,
): readonly Action[] {
  const { host, component } = placed.instance;
  if (current.kind === 'acls') return planPrincipalAccess(host.name, principalOf(application, cluster, host), current.security);
  if (assignedIdsOf(application.name, current).includes(host.address)) return [];
  const summary = `assign ${application.name} to ${host.name}`;
  return [{ ...actionHead(host.name, component, 'application-instances'), summary, added: host.address, removed: [] }];
}

export interface RemovedInstances {
  readonly fences: readonly Action[];
  /** Each needs a confirmation. */
  readonly warnings: readonly string[];
}

/** @param deployed any instance whose host can be reached */
export function planRemovedInstances(
  deployed: DeployedApplication,
  cluster: Cluster,
  facts: FactsByHost,
  current: Assignments,
): RemovedInstances {
  const { application, placed } = deployed;
  const { name } = application;
  const removed = assignedIdsOf(name, current)
    .map((id) => ({ id, host: cluster.hosts.find((host) => assignmentIdOf(name, host, current) === id) }))
    .filter(({ host }) => host === undefined || !hostsOf(application).includes(host.name));
  const fenceOn = (host: string, component: ComponentName, id: string, where: string): Action => ({
    ...actionHead(host, component, 'application-instances', id),
    summary: `delete the ${current.kind === 'acls' ? 'ACLs' : 'assignment'} of ${name} on ${where}`,
    added: null,
    removed: [id],
  });
  return {
    fences: removed.map(({ id, host }) =>
      fenceOn(
        host && facts.has(host.name) ? host.name : placed.instance.host.name,
        placed.instance.component,
        id,
        host?.name ?? 'a former host',
      ),
    ),
    warnings: application.state === 'cache' ? [] : removed.flatMap(({ host }) => leftFileWarnings(application, host, cluster, facts)),
  };
}

function placesWithFiles(name: string, host: Host, cluster: Cluster, facts: FactsByHost): readonly string[] {
  const paths = applicationPathsOf(name, cluster, host);
  const written = parseApplicationState(textOnHost(facts.get(host.name), paths.state) ?? '')?.written;
  return [
    ...(stampOn(host, name, cluster, facts) === null ? [] : [paths.localCheckpoint]),
    ...(written?.work === undefined ? [] : [paths.work]),
    ...(written?.elsewhere === undefined ? [] : [written.elsewhere]),
  ];
}

/** An instance on a lost host is taken to have had files if the others have some. */
function leftFileWarnings({ name }: Application, host: Host | undefined, cluster: Cluster, facts: FactsByHost): readonly string[] {
  const isLost = host === undefined || !facts.has(host.name);
  const places = (isLost ? cluster.hosts : [host]).flatMap((one) => placesWithFiles(name, one, cluster, facts));
  if (places.length === 0) return [];
  const outcome = isLost
    ? `"fams-ops restore DIR --applications ${name}" gets those of all instances from a backup`
    : `They stay in ${formatList(places)}`;
  return [
    `application ${name} loses its instance on ${host?.name ?? 'a former host'}, and no other one gets the files that it has written there. ${outcome}`,
  ];
}

// Plans which host may run each application: by ACLs on Kafka 4, and by a znode on Kafka 0.8.
import type { CredentialsAndAcls } from '../../../model/acls.js';
import type { Cluster, Host, HostName } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { actionHead, type Action } from '../../../model/plan/action.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { planPrincipalAccess } from '../../../plan/users.js';
import { applicationOfPrincipal, certificateNameOf, principalOf } from '../model/principals.js';
import type { Application } from '../model/settings.js';
import { deployedApplicationsOf, type DeployedApplication } from './deployed.js';
import { SUBJECT_PREFIX } from '../../../model/queries/users.js';

export type Assignments =
  | { readonly kind: 'acls'; readonly security: CredentialsAndAcls }
  /** By application. The addresses are separated by commas, and there is none during a move. */
  | { readonly kind: 'znodes'; readonly addresses: ReadonlyMap<string, string> };

export interface AssignmentPlan {
  readonly fences: readonly Action[];
  readonly grants: readonly Action[];
}

/** @param single the applications with one instance, whose host can be reached. One that cannot move keeps its assignment */
export function planAssignments(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  current: Assignments,
  single: readonly DeployedApplication[],
  only?: readonly string[],
): AssignmentPlan {
  const deployed = deployedApplicationsOf(resolved, facts);
  const [anyHost = ''] = facts.keys();
  const assigned = assignedNamesOf(current).filter((name) => only?.includes(applicationComponentOf(name)) !== false);
  const removed = [...new Set(assigned)].filter((name) => !deployed.some(({ application }) => application.name === name));
  const plans = [...single.map((one) => assign(one, resolved, facts, current)), ...removed.map((name) => unassign(name, anyHost, current))];
  return { fences: plans.flatMap(({ fences }) => fences), grants: plans.flatMap(({ grants }) => grants) };
}

const principalsOf = (name: string, current: Assignments): readonly string[] =>
  current.kind === 'acls' ? current.security.managedUsers.filter((principal) => applicationOfPrincipal(principal) === name) : [];

export const assignedNamesOf = (current: Assignments): readonly string[] =>
  current.kind === 'acls'
    ? current.security.managedUsers.flatMap((one) => applicationOfPrincipal(one) ?? [])
    : [...current.addresses.keys()];

/** Principals, or addresses. */
export const assignedIdsOf = (name: string, current: Assignments): readonly string[] =>
  current.kind === 'acls' ? principalsOf(name, current) : (current.addresses.get(name)?.split(',') ?? []);

export const assignmentIdOf = (name: string, host: Host, { kind }: Assignments): string =>
  kind === 'acls' ? `${SUBJECT_PREFIX}${certificateNameOf(name, host)}` : host.address;

export const isAssignedTo = (host: Host, name: string, current: Assignments): boolean =>
  assignedIdsOf(name, current).includes(assignmentIdOf(name, host, current));

export interface AssignedHosts {
  readonly reachable: readonly HostName[];
  /** Whether it is assigned to a host that cannot be reached, or is no longer in the inventory. */
  readonly includesLostHost: boolean;
}

export function assignedHostsOf(application: Application, cluster: Cluster, facts: FactsByHost, current: Assignments): AssignedHosts {
  const assigned = assignedIdsOf(application.name, current);
  const idOf = (host: Host): string => assignmentIdOf(application.name, host, current);
  const reachable = cluster.hosts.filter((host) => facts.has(host.name) && assigned.includes(idOf(host)));
  return { reachable: reachable.map(({ name }) => name), includesLostHost: assigned.some((id) => !reachable.map(idOf).includes(id)) };
}

function unassign(name: string, host: HostName, current: Assignments): AssignmentPlan {
  const head = actionHead(host, applicationComponentOf(name), 'application-assign');
  const summary = `${current.kind === 'acls' ? 'delete the ACLs' : 'delete the assignment'} of ${name}`;
  return { fences: [{ ...head, summary, address: null, fenced: principalsOf(name, current), awaitsLostCopy: false }], grants: [] };
}

function assign(
  { application, placed }: DeployedApplication,
  { cluster }: ResolvedCluster,
  facts: FactsByHost,
  current: Assignments,
): AssignmentPlan {
  const { host, component } = placed.instance;
  const { name } = application;
  const { includesLostHost } = assignedHostsOf(application, cluster, facts, current);
  const action = {
    ...actionHead(host.name, component, 'application-assign'),
    summary: `assign ${name} to ${host.name} alone`,
    address: host.address,
  };
  if (current.kind === 'znodes') {
    const previous = current.addresses.get(name);
    const awaitsLostCopy = previous === undefined ? cluster.hosts.some((other) => !facts.has(other.name)) : includesLostHost;
    return { fences: previous === host.address ? [] : [{ ...action, fenced: [], awaitsLostCopy }], grants: [] };
  }
  const own = principalOf(application, cluster, host);
  const fenced = principalsOf(name, current).filter((principal) => principal !== own.name);
  return {
    fences: fenced.length === 0 ? [] : [{ ...action, fenced, awaitsLostCopy: includesLostHost }],
    grants: planPrincipalAccess(host.name, own, current.security),
  };
}

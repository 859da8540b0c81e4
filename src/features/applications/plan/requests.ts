// The requests that wait on a host for the application's next start: a reset of its checkpoint, or changes to it.
import type { Cluster, Host } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { actionHead, type Action } from '../../../model/plan/action.js';
import { formatList } from '../../../util/text.js';
import { formatResetRequest, parseChanges } from '../model/changes.js';
import { failoversOf, failoversOn, formatFailovers } from '../model/failovers.js';
import { applicationPathsOf } from '../model/paths.js';
import { textOnHost } from '../model/state.js';
import type { AssignedHosts } from './assignments.js';
import { stampOn, type DeployedApplication } from './deployed.js';

/** The texts of the two files; null if one is absent. */
export interface Requests {
  readonly reset: string | null;
  readonly changes: string | null;
}

function requestsOn(host: Host, name: string, cluster: Cluster, facts: FactsByHost): Requests {
  const { resetRequest, changes } = applicationPathsOf(name, cluster, host);
  const text = textOnHost(facts.get(host.name), changes);
  const isVoid = parseChanges(text, failoversOf(name, cluster, facts))?.length !== parseChanges(text)?.length;
  return { reset: textOnHost(facts.get(host.name), resetRequest), changes: isVoid ? null : text };
}

function describe({ reset, changes }: Requests): string {
  const all = parseChanges(changes) ?? [];
  const topics = [...new Set(all.flatMap((change) => (change.kind === 'move' ? [change.topic] : [])))];
  return [
    ...(reset === null ? [] : ['deletes its checkpoint, as "applications reset" has requested']),
    ...all.flatMap((change) => (change.kind === 'install' ? [`gets the checkpoint ${change.origin}`] : [])),
    ...(topics.length === 0 ? [] : [`continues at its new offsets in ${formatList(topics)}`]),
  ].join(' and ');
}

/**
 * The requests that still hold. In a move, they are those of the previous host: a command that writes one for the new host takes the stamp
 * from all others, so a host with a stamp has run the application since.
 */
function validRequestsOf(
  name: string,
  target: Host,
  cluster: Cluster,
  facts: FactsByHost,
  { reachable, includesLostHost }: AssignedHosts,
): Requests {
  const on = (host: Host): Requests => requestsOn(host, name, cluster, facts);
  const own = on(target);
  if (includesLostHost) {
    // A reset for a host that takes over is bound to no start. One that is was requested before the application went to the lost host.
    const start = own.reset?.split('\n')[1] ?? '';
    return start === '' ? own : { ...own, reset: null };
  }
  const stamped = [target, ...cluster.hosts].filter((host) => stampOn(host, name, cluster, facts) !== null);
  const assigned = cluster.hosts.filter((host) => reachable.includes(host.name));
  const claimed = stamped.find((host) => assigned.includes(host) || (assigned.length === 0 && own.reset === null));
  return on(claimed ?? [...assigned, target, ...cluster.hosts].find((host) => describe(on(host)) !== '') ?? target);
}

/** Precedes the new assignment, for a host that a failover has not reached. */
export function planFailoverCount(
  { application: { name }, placed: { instance }, paths }: DeployedApplication,
  cluster: Cluster,
  facts: FactsByHost,
): readonly Action[] {
  const count = failoversOf(name, cluster, facts);
  if (failoversOn(instance.host, name, cluster, facts) === count) return [];
  const head = actionHead(instance.host.name, instance.component, 'file', paths.failovers);
  const summary = `record that any checkpoint of ${name} from before the last failover is outdated`;
  return [{ ...head, summary, path: paths.failovers, text: formatFailovers(count), mode: 0o600 }];
}

/** `actions` precede the new assignment, and `discards` follow it, so that a killed run loses no request. */
export function planRequests(
  { application: { name }, placed: { instance }, checkpoint }: DeployedApplication,
  cluster: Cluster,
  facts: FactsByHost,
  assigned: AssignedHosts,
): { readonly actions: readonly Action[]; readonly discards: readonly Action[]; readonly notes: readonly string[] } {
  const { host: target, component } = instance;
  const own = requestsOn(target, name, cluster, facts);
  const found = validRequestsOf(name, target, cluster, facts, assigned);
  // A request of 0.9.0 has only the location, and must not delete a checkpoint that a later release has started.
  const [location, start = '', at = '0'] = found.reset?.trim().split('\n') ?? [];
  const isUnchanged = location === undefined || (found.reset === own.reset && location === checkpoint);
  const requests = isUnchanged ? found : { ...found, reset: formatResetRequest(checkpoint, { start, at: Number(at) }) };
  const actionOn = (host: Host, wanted: Requests): Action => ({
    ...actionHead(host.name, component, 'application-requests'),
    summary: `${describe(wanted) === '' ? 'discard an earlier' : 'take along the'} request for the checkpoint of ${name}`,
    ...wanted,
  });
  const others = cluster.hosts.filter((host) => host.name !== target.name && requestsOn(host, name, cluster, facts).reset !== null);
  return {
    actions: requests.reset === own.reset && requests.changes === own.changes ? [] : [actionOn(target, requests)],
    discards: others.map((host) => actionOn(host, { reset: null, changes: null })),
    notes: describe(requests) === '' ? [] : [`at its next start, application ${name} ${describe(requests)}`],
  };
}

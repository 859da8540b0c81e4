// Notes and stages for the addresses of replaced hosts, which the controllers block. See ../quorum/replaced-hosts.ts.
import { majorityOf, quorumMembersOf } from '../../../model/queries/instances.js';
import { formatList } from '../../../util/text.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { Action, Risk, Stage } from '../../../model/plan/action.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { restartAction } from '../../../service-files/restart.js';
import { formerNodeAddresses, resolvedIps } from '../quorum/replaced-hosts.js';

export function replacedHostNotes(resolved: ResolvedCluster, facts: FactsByHost): readonly string[] {
  const voters = quorumMembersOf(resolved);
  const added = (resolved.trust?.replaced ?? []).filter((ip) => voters.some(({ running }) => running && !running.replaced?.includes(ip)));
  const unresolved = formerNodeAddresses(resolved, facts).filter((address) => resolvedIps(address, facts).length === 0);
  return [
    ...(added.length === 0 ? [] : [`The controllers will restart to block connections from replaced hosts: ${formatList(added)}.`]),
    ...unresolved.map(
      (address) =>
        `The controllers cannot block the replaced host ${address}: its IP address is unknown. Wipe that host before it boots again, ` +
        'or run "fams-ops provision --new-certificates".',
    ),
  ];
}

/** Writes the node id lists last: until the controller configs name a replaced host, the old lists are the only record of it. */
export function writeNodeIdListsLast(prepare: Stage, resolved: ResolvedCluster, facts: FactsByHost): readonly Stage[] {
  if (formerNodeAddresses(resolved, facts).length === 0) return [prepare];
  const isRoster = (action: Action): boolean =>
    action.kind === 'file' && resolved.specs.some(({ roster }) => roster !== null && action.path.endsWith(`/${roster.file}`));
  return [
    { ...prepare, actions: prepare.actions.filter((action) => !isRoster(action)) },
    { ...prepare, id: 'rosters', title: 'Update the node rosters', actions: prepare.actions.filter(isRoster) },
  ];
}

/** Running controllers that still block the address of a controller about to start, which cannot join until they restart. */
export function controllersBlockingJoin(
  starting: readonly PlacedInstance[],
  running: readonly PlacedInstance[],
  facts: FactsByHost,
): readonly PlacedInstance[] {
  const needed = starting.flatMap(({ instance }) => resolvedIps(instance.host.address, facts));
  return running.filter((node) => node.running?.replaced?.some((ip) => needed.includes(ip)));
}

/** Restarts the `blocking` controllers, one stage each. A normal rolling restart would wait for the new controller, which is blocked. */
export function planControllerUnblocking(
  blocking: readonly PlacedInstance[],
  running: readonly PlacedInstance[],
  facts: FactsByHost,
): readonly Stage[] {
  return blocking.map((node): Stage => {
    const { component, host } = node.instance;
    const gates = [{ component, hosts: running.map(({ instance }) => instance.host.name) }];
    const size = node.running?.quorumMembers.size ?? running.length;
    const risk: Risk = {
      name: 'quorum',
      detail: `without ${host.name}, only ${running.length - 1} of ${size} controllers are running, so the metadata is unavailable until it is back`,
      lasting: true,
      remedy: 'To avoid this restart, give the new host an address that no replaced host has used.',
    };
    const summary = `restart ${component}: it still blocks an address that is in use again`;
    const action = { ...restartAction(node, facts), summary, risks: running.length - 1 < majorityOf(size) ? [risk] : [] };
    const title = `Restart ${component} on ${host.name}`;
    return { id: `readmit:${host.name}`, title, actions: [action], width: 'all', before: gates, after: gates };
  });
}

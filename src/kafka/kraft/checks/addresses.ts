// kafka.addresses: are the nodes configured for the addresses that their hosts have in the inventory?
import type { Finding, Remedy } from '../../../model/check.js';
import {
  asRootCause,
  check,
  CLUSTER_FINDING_TARGET,
  conditional,
  crit,
  facts,
  ok,
  ops,
  remedy,
  restarts,
  warn,
} from '../../../model/checks/check.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { formatList } from '../../../util/text.js';
import { addressChangeSource } from '../quorum/live/previous-addresses.js';
import { deployedQuorumSize, type AddressChange } from '../quorum/moved-nodes.js';
import { checkVoterEndpointsUnchanged } from '../quorum/moved-voters.js';

export const kafkaAddresses = check({
  id: 'kafka.addresses',
  title: 'Nodes are configured for the addresses of their hosts',
  needs: { facts, change: addressChangeSource },
  of: ['controller', 'kafka'],
  explain:
    'Compares the address of each host in the inventory with the one in the config of its broker and controller. A node cannot start ' +
    'with an address that its host has lost, which is a warning. It is critical if the controllers have lost their quorum that way, ' +
    'because they find each other through the addresses in the metadata log. It is also critical if the cluster is still running at a ' +
    'previous address, because the host is then a copy with the same node ids.',
  judge: ({ facts, change }, resolved) => [judgeChange(change, resolved, facts)],
});

const targetOf = ({ instance }: PlacedInstance): string => `${instance.host.name}/${instance.component}`;

function judgeChange({ moved, isQuorumLost }: AddressChange, resolved: ResolvedCluster, hosts: FactsByHost): Finding {
  if (moved.length === 0) return ok(CLUSTER_FINDING_TARGET, 0, 'no host has a new address');
  const moves = [...new Set(moved.map(({ node, address }) => `${address} -> ${node.instance.host.address}`))];
  const summary = `${moves.length === 1 ? 'a host has a new address' : 'hosts have new addresses'} (${moves.join(', ')})`;
  const affected = (isQuorumLost ? resolved.placed : moved.map(({ node }) => node)).map(targetOf);
  const report = (finding: typeof crit, effect: string, fix: Remedy): Finding =>
    asRootCause(affected, finding(CLUSTER_FINDING_TARGET, moves.length, `${summary}, ${effect}`, fix));
  const originals = [...new Set(moved.filter(({ answeredBy }) => answeredBy === 'original').map(({ address }) => address))];
  if (originals.length > 0) {
    const fix = remedy`The inventory lists copies. Restore the previous addresses in it, or switch off the originals and run ${conditional(ops.provision)}.`;
    return report(crit, `but the cluster is still running at ${formatList(originals)}`, fix);
  }
  if (isQuorumLost) return report(crit, 'so the nodes cannot find the controllers', lostQuorumRemedy(resolved, hosts));
  return report(warn, 'which the nodes are not configured for', rollingRemedy(moved, resolved));
}

function rollingRemedy(moved: AddressChange['moved'], resolved: ResolvedCluster): Remedy {
  const isServing = moved.some(({ answeredBy }) => answeredBy === 'itself');
  if (isServing && checkVoterEndpointsUnchanged(resolved).length > 0)
    return remedy`The previous addresses still work. ${ops.plan} explains how to change them.`;
  const listening = [...new Set(moved.filter(({ isListening }) => isListening).map(({ node }) => node.instance.host.name))];
  if (listening.length === 0) return remedy`Run ${ops.provision} to update the configs and certificates.`;
  // A rolling restart would wait for these nodes to answer at their new addresses.
  const steps = remedy`Run ${conditional(restarts('fams-ops stop --limit', listening.join(',')))}, then ${conditional(ops.provision)}.`;
  return isServing ? remedy`These nodes still serve at their previous addresses, so move only one host at a time. ${steps}` : steps;
}

function lostQuorumRemedy(resolved: ResolvedCluster, hosts: FactsByHost): Remedy {
  const absent = resolved.cluster.hosts.map(({ name }) => name).filter((name) => !hosts.has(name));
  const writesLog = deployedQuorumSize(resolved) > 1;
  const command = conditional(
    restarts('fams-ops provision', ...(writesLog ? ['--allow', 'quorum'] : []), ...absent.flatMap((name) => ['--without', name])),
  );
  const effect = writesLog ? 'copies the metadata log, writes the new addresses to it,' : 'updates the configs and certificates,';
  const step =
    absent.length === 0
      ? remedy`Run ${writesLog ? command : restarts('fams-ops provision')}.`
      : remedy`Bring back ${formatList(absent)}, or else run ${command}.`;
  return remedy`${step} It stops all nodes, ${effect} and starts them with their records, users and ACLs.`;
}

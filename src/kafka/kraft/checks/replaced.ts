import { formatList } from '../../../util/text.js';
import { check, facts, attributeToHostOutage, CLUSTER_FINDING_TARGET, crit, ok, unknown, warn } from '../../../model/checks/check.js';
import type { Finding } from '../../../model/check.js';
import type { HostFacts } from '../../../model/facts.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import { conditional, ops, reads, remedy, restarts } from '../../../model/checks/remedy.js';
import { hasStoppedFetching, type Quorum } from '../admin/quorum.js';
import { controllerConnections, controllerStatusSource } from '../quorum/live/sources.js';
import { CONTROLLER } from '../controller-spec.js';
import { latestQuorum } from '../quorum/live/voters.js';
import { directoryIdsOf } from '../directory-ids.js';

export const controllerReplaced = check({
  id: 'controller.replaced',
  title: 'No replaced host is running again',
  needs: { controllers: controllerStatusSource, controllerConnections, facts },
  of: [CONTROLLER, 'kafka'],
  explain:
    'A replaced host that is powered on again has the same node ids as its replacement. After "fams-ops replace --with", the ' +
    'controllers reject connections from its IP address, and its connection attempts are a warning. If they do not reject it, ' +
    'it is critical: two controllers compete for the same place in the quorum, and the old ' +
    'broker can register with stale data whenever its replacement restarts. The check compares the directory ids and addresses in the ' +
    'metadata quorum with those on the hosts.',
  judge: ({ controllers, controllerConnections: { connected, rejected }, facts }, { cluster, trust }, placed) => {
    const quorum = latestQuorum(controllers);
    if (quorum === null) {
      const down = controllers.filter(({ reached }) => !reached).map(({ host }) => host);
      return [
        attributeToHostOutage(
          down,
          unknown(CLUSTER_FINDING_TARGET, 'cannot list the nodes without an active controller', remedy`See ${ops.status}.`),
        ),
      ];
    }
    const inventoryAddresses = new Set([
      ...cluster.hosts.map(({ address }) => address),
      ...[...facts.values()].flatMap(({ names }) => cluster.hosts.flatMap(({ address }) => names[address] ?? [])),
    ]);
    const unknownAddresses = connected.filter((ip) => !inventoryAddresses.has(ip));
    const findings = [
      ...placed.flatMap((node) => duplicatesOf(node, facts.get(node.instance.host.name), quorum, unknownAddresses)),
      ...rejected
        .filter((ip) => trust?.replaced?.includes(ip))
        .map((ip) => {
          const message = `the replaced host at ${ip} is running again; the controllers reject its connections`;
          return warn(`replaced host ${ip}`, ip, message, `Shut down or wipe the host at ${ip}. This warning clears a minute later.`);
        }),
    ];
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, 0, 'no replaced host is using a node id')];
  },
});

/** @param unknownAddresses addresses outside the inventory that are connected to a controller */
function duplicatesOf(
  node: PlacedInstance,
  host: HostFacts | undefined,
  quorum: Quorum,
  unknownAddresses: readonly string[],
): readonly Finding[] {
  const { component, id, host: owner } = node.instance;
  const active = [...quorum.voters, ...quorum.observers].filter((one) => one.id === id && !hasStoppedFetching(one, quorum));
  const voterAt = quorum.endpoints.get(id)?.[0]?.host;
  const votesElsewhere = voterAt !== undefined && voterAt !== owner.address && voterAt !== node.running?.address;
  const directories = directoryIdsOf(node, host);
  // If the host's directory ids are unknown, detect a duplicate controller by a different voter address or a second quorum entry.
  const others =
    directories === null
      ? active.filter((one) => (votesElsewhere ? quorum.voters.includes(one) : active.length > 1 && one === active.at(-1)))
      : active.filter(({ directoryId }) => !directories.includes(directoryId));
  return others.map((other) => {
    const addresses = votesElsewhere && quorum.voters.includes(other) ? [voterAt] : unknownAddresses;
    const oldHost = addresses.length === 0 ? `the host that ${owner.name} replaced` : `the host at ${formatList(addresses)}`;
    const impact = component === CONTROLLER ? 'the two compete for the same place in the quorum' : 'it can register with stale data';
    return crit(
      `${component} ${id}`,
      other.directoryId,
      `${oldHost} is also running as ${component} ${id}, which belongs to ${owner.name}: ${impact}`,
      remedy`Shut down ${oldHost}, then run ${conditional(reads('fams-ops verify'))}. Wipe it before it boots again, or lock it out with ${conditional(restarts('fams-ops provision --new-certificates'))}.`,
    );
  });
}

// Refuses address and port changes that would break the KRaft quorum (exit code 5). Controllers find each other through the metadata log,
// not their config files. A moved controller reports its endpoint to the active one, and none is elected if a majority moves.
// plan/address-change.ts handles hosts that have already lost their addresses.
import { KAFKA_COMPONENT, placedInstancesOf, majorityOf, quorumComponent, quorumMembersOf } from '../../../model/queries/instances.js';
import { refusal, type AppError } from '../../../errors/app-error.js';
import { formatList } from '../../../util/text.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';

/** The `address:port` that the controller last started with; null if it matches the inventory. */
function previousEndpoint({ instance, layout, running, onDisk }: PlacedInstance): string | null {
  const { address = null, ports = {} } = running ?? onDisk ?? {};
  const [use] = layout.ports;
  if (address === null || use === undefined) return null;
  const port = ports[use.name] ?? use.port;
  return address === instance.host.address && port === use.port ? null : `${address}:${port}`;
}

export function checkVoterEndpointsUnchanged(resolved: ResolvedCluster): readonly AppError[] {
  const voters = quorumMembersOf(resolved).filter(({ layout, onDisk }) => layout.membership !== undefined && onDisk !== null);
  const previous = voters.flatMap((voter) => previousEndpoint(voter) ?? []);
  // A single controller can elect itself at any address, so only the brokers can be affected.
  if (voters.length < 2) return strandedBrokerRefusals(resolved);
  if (previous.length < majorityOf(voters.length)) return [];
  const voter = quorumComponent(resolved.specs);
  const message = `The inventory changes the address or port of the ${voter}s at ${formatList(previous)}. They could not find each other and would lose the quorum.`;
  return refusal('DATA_REFUSED', message, {
    todo: [
      'Restore the previous addresses and ports in the inventory.',
      `To change them, move one ${voter} at a time and provision after each. Before a host gets another IP address, run "fams-ops stop --limit HOST". Set a per-host port with "${voter}: { ports: { ${voter}: PORT } }".`,
      'If the hosts cannot keep their previous IP addresses, run "fams-ops stop", then "fams-ops provision --allow quorum". Keep a host that has lost its disk switched off, and skip it with --without.',
    ],
  });
}

/** A running broker that knows none of the new controller addresses is disconnected, and cannot even shut down cleanly. */
function strandedBrokerRefusals(resolved: ResolvedCluster): readonly AppError[] {
  const addresses = quorumMembersOf(resolved).map(({ instance }) => instance.host.address);
  const moved = quorumMembersOf(resolved).find(({ instance, onDisk }) => onDisk !== null && onDisk.address !== instance.host.address);
  const stranded = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(
    ({ layout, running }) =>
      layout.membership !== undefined && running !== null && !addresses.some((one) => running.quorumMembers.has(one)),
  );
  if (moved === undefined || stranded.length === 0) return [];
  const { component, host } = moved.instance;
  const message = `The only ${component} would move from ${moved.onDisk?.address ?? ''} to ${host.address}, which would disconnect the running brokers.`;
  const todo = [`Run "fams-ops stop ${KAFKA_COMPONENT} ${component}", then run the same command again. The cluster is down in between.`];
  return refusal('DATA_REFUSED', message, { where: { host: host.name }, todo });
}

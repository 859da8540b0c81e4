// Plans what must precede an ordinary provision on hosts with new addresses. The configs are rewritten only afterwards, so an interrupted
// run finds the move again until the metadata log has the new endpoints.
import { refusal, type AppError } from '../../../errors/app-error.js';
import type { HostName } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { MetadataLogLocation } from '../../../model/membership.js';
import { actionHead, type Action, type Risk, type Stage } from '../../../model/plan/action.js';
import {
  instanceEndpoint,
  instanceHoldsData,
  KAFKA_COMPONENT,
  majorityOf,
  placedInstancesOf,
  portOf,
  quorumMembersOf,
} from '../../../model/queries/instances.js';
import type { ObservedCluster, PlacedInstance } from '../../../model/resolved.js';
import { stopAction } from '../../../service-files/actions.js';
import { formatList } from '../../../util/text.js';
import { CONTROLLER_LISTENER } from '../config/listeners.js';
import { CONTROLLER } from '../controller-spec.js';
import { metaPropertiesId } from '../damaged-files.js';
import { deployedQuorumSize, isSameNode, type AddressChange } from '../quorum/moved-nodes.js';
import { textOf } from '../security/pki.js';
import { withServiceStopped } from '../../../model/queries/service-stopped.js';

export interface AddressChangePlan {
  readonly stages: readonly Stage[];
  readonly refusals: readonly AppError[];
  /** The cluster as these stages leave it, from which the rest of the run is planned. */
  readonly after: ObservedCluster;
}

/** Without a controller, the controlled shutdown of a broker would hang for minutes. */
const STOP_MS = 15_000;

const METADATA_LOG_RISK: Risk = {
  name: 'quorum',
  detail: 'Kafka cannot change the addresses of its voters without a leader, so fams-ops writes to the metadata log itself',
  lasting: true,
  remedy:
    'If the hosts can hold their previous addresses as secondary ones, that is not needed: restore them in the inventory and run "fams-ops start". ' +
    'Then, for one host at a time, run "fams-ops stop --limit HOST", change its address, and provision. ' +
    'If the hosts are copies, make sure that the originals stay off.',
};

const hostOf = ({ instance }: PlacedInstance): HostName => instance.host.name;

/** @param rejoiningIn the controllers with damaged files, whose repair replaces their directory id or their log */
export function planAddressChange(
  observed: ObservedCluster,
  change: AddressChange,
  limit: readonly HostName[],
  rejoiningIn: (stopped: ObservedCluster) => readonly PlacedInstance[],
): AddressChangePlan {
  const { resolved, facts } = observed;
  if (!change.isQuorumLost) {
    // A node that listens may still serve, so it is left to the rolling restart.
    const failing = change.moved.filter(({ isListening }) => !isListening).map(({ node }) => node);
    return { stages: [stopStage(failing, facts)], refusals: copiedHostRefusals(change), after: withStopped(observed, failing) };
  }
  const kafkaTier = resolved.specs.filter(({ tier }) => tier === 'storage').map(({ name }) => name);
  const services = resolved.placed.filter((one) => kafkaTier.includes(one.instance.component) && facts.has(hostOf(one)));
  const after = withVotersMoved(withStopped(observed, services));
  const rejoining = rejoiningIn(after);
  const voters = quorumMembersOf(after.resolved).filter((voter) => instanceHoldsData(voter, facts) && !rejoining.includes(voter));
  return {
    // A single controller elects itself at any address, and then updates its own endpoint.
    stages: [stopStage(services, facts), ...(deployedQuorumSize(resolved) > 1 ? [endpointsStage(voters, after)] : [])],
    refusals: [
      ...copiedHostRefusals(change),
      ...foreignDataRefusals(observed),
      ...missingVoterRefusals(voters, observed),
      ...limitRefusals(services, limit),
    ],
    after,
  };
}

function stopStage(services: readonly PlacedInstance[], facts: FactsByHost): Stage {
  const actions = services.toReversed().flatMap((one): readonly Action[] => {
    const service = facts.get(hostOf(one))?.services[one.instance.component];
    if (service === undefined || service.state === 'absent' || (service.state === 'stopped' && service.stoppedOnPurpose === true))
      return [];
    return [stopAction(hostOf(one), { ...one.layout.service, stopMs: STOP_MS }, true)];
  });
  return { id: 'stop:moved', title: 'Stop the services that use the previous addresses', actions, width: 'all', after: [] };
}

function withStopped({ resolved, facts, metadata }: ObservedCluster, stopped: readonly PlacedInstance[]): ObservedCluster {
  const placed = resolved.placed.map((one) => (stopped.some((other) => isSameNode(one, other)) ? { ...one, running: null } : one));
  return { resolved: { ...resolved, placed }, facts: stopped.reduce(withServiceStopped, facts), metadata };
}

function withVotersMoved({ resolved, facts }: ObservedCluster): ObservedCluster {
  const placed = resolved.placed.map((one) => {
    const { instance, onDisk } = one;
    if (instance.component !== CONTROLLER || onDisk === null) return one;
    const ports = { [CONTROLLER_LISTENER.port]: portOf(instance, CONTROLLER_LISTENER.port) };
    return { ...one, onDisk: { ...onDisk, address: instance.host.address, ports } };
  });
  return { resolved: { ...resolved, placed }, facts, metadata: { ok: false, reason: 'the controllers have new addresses' } };
}

const logLocationOf = ({ instance, layout }: PlacedInstance): MetadataLogLocation => ({
  host: instance.host.name,
  component: instance.component,
  base: layout.service.base,
  dir: layout.dataDirs[0]?.path ?? '',
});

const storedId = (
  key: 'cluster' | 'directory',
  { host, dir }: Pick<MetadataLogLocation, 'host' | 'dir'>,
  facts: FactsByHost,
): string | null => metaPropertiesId(textOf(facts.get(host), `${dir}/meta.properties`) ?? '', key);

function endpointsStage(voters: readonly PlacedInstance[], { resolved, facts }: ObservedCluster): Stage {
  const endpoints = formatList(voters.map(({ instance }) => instanceEndpoint(instance, CONTROLLER_LISTENER.port)));
  const controllers = voters.map((voter) => ({
    ...logLocationOf(voter),
    id: voter.instance.id,
    directoryId: storedId('directory', logLocationOf(voter), facts),
    address: voter.instance.host.address,
    port: portOf(voter.instance, CONTROLLER_LISTENER.port),
  }));
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter((broker) => instanceHoldsData(broker, facts));
  const actions = controllers.slice(0, 1).map(({ host }): Action => ({
    ...actionHead(host, CONTROLLER, 'voter-endpoints'),
    summary: `copy each controller's metadata log to run/metadata-log-*, and append the voters ${endpoints}`,
    risks: [METADATA_LOG_RISK],
    controllers,
    brokers: brokers.map(logLocationOf),
  }));
  return { id: 'voter-endpoints', title: 'Write the new addresses to the metadata log', actions, width: 'all', after: [] };
}

function copiedHostRefusals({ moved }: AddressChange): readonly AppError[] {
  const originals = [...new Set(moved.filter(({ answeredBy }) => answeredBy === 'original').map(({ address }) => address))];
  if (originals.length === 0) return [];
  return refusal(
    'IDENTITY_REFUSED',
    `This cluster is still running at ${formatList(originals)}. The inventory lists copies, which have the same node ids.`,
    {
      todo: [
        'To keep the originals, restore their addresses in the inventory, and switch off the copies.',
        'To use the copies, switch off the originals, then run the same command again. The copies lack what was written since they were made.',
      ],
    },
  );
}

/** Two clusters can have the same name and node ids, so the identity files do not tell them apart. */
function foreignDataRefusals({ resolved, facts }: ObservedCluster): readonly AppError[] {
  const expected = resolved.trust?.clusterId ?? '';
  const dirs = resolved.placed.flatMap((node) => node.layout.dataDirs.map(({ path }) => ({ host: hostOf(node), dir: path })));
  return dirs.flatMap(({ host, dir }) => {
    const found = storedId('cluster', { host, dir }, facts);
    if (found === null || found === expected) return [];
    return refusal(
      'IDENTITY_REFUSED',
      `${dir} on ${host} belongs to the Kafka cluster ${found}, but the other nodes belong to ${expected}.`,
      {
        where: { host, file: `${dir}/meta.properties` },
        todo: [`Correct the address of ${host} in the inventory, or attach the right disk to it.`],
      },
    );
  });
}

function missingVoterRefusals(voters: readonly PlacedInstance[], { resolved }: ObservedCluster): readonly AppError[] {
  const size = deployedQuorumSize(resolved);
  const listed = quorumMembersOf(resolved).length;
  if (listed !== size)
    return refusal(
      'DATA_REFUSED',
      `The inventory changes both the addresses of the controllers and their number, from ${size} to ${listed}.`,
      {
        todo: ['Change only the addresses first. Keep a lost host in the inventory, and skip it with --without.'],
      },
    );
  if (voters.length >= majorityOf(size)) return [];
  return refusal(
    'DATA_REFUSED',
    `Changing the addresses needs the data of a majority of the controllers, but found that of ${voters.length} of ${size}.`,
    {
      todo: ['Bring back the other controller hosts and mount their disks, then run the same command again.'],
    },
  );
}

function limitRefusals(services: readonly PlacedInstance[], limit: readonly HostName[]): readonly AppError[] {
  if (limit.length === 0 || services.every((one) => limit.includes(hostOf(one)))) return [];
  return refusal('DATA_REFUSED', 'The controllers have new addresses, which all nodes must get in the same run.', {
    todo: ['Run the same command without --limit.'],
  });
}

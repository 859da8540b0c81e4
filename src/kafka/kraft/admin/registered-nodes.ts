// Lists and unregisters the nodes of a KRaft cluster. A decommissioned node that stays registered blocks `metadata.version` upgrades.
import { METADATA_VERSION } from '../../../model/queries/features.js';
import { placedInstancesOf, portOf } from '../../../model/queries/instances.js';
import type { RegisteredNode } from '../../../model/observed.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { withNodeConnection, withAnyBroker, type AdminContext } from './connections.js';
import { CONTROLLER_LISTENER } from '../config/listeners.js';
import { readFeatures } from './features.js';
import { readRegisteredControllers, readRegisteredBrokers, unregisterBroker, unregisterController } from './nodes.js';
import { hasStoppedFetching, isCaughtUpVoter, removeVoter, type Quorum } from './quorum.js';

const CONTROLLER = 'controller' as const;

export async function readRegisteredNodes(context: AdminContext): Promise<readonly RegisteredNode[]> {
  // Any controller can list the registered controllers. Connect to one in parallel with the broker, since both handshakes are slow.
  const prefetch = listFromFirstController(context);
  const { brokers, quorum, canUnregister } = await withAnyBroker(context, async (broker, quorum) => {
    const [registered, canUnregister] = await Promise.all([readRegisteredBrokers(broker), canUnregisterControllers(broker)]);
    return { ...registered, quorum, canUnregister };
  });
  const prefetched = prefetch !== null && isCaughtUpVoter(prefetch.address, quorum) ? await prefetch.registered : null;
  const controllers = new Map((prefetched ?? (await listFromActiveController(context, quorum))).map(({ id, host }) => [id, host]));
  return [
    ...brokers.map(({ id, host, fenced }): RegisteredNode => ({
      component: 'kafka',
      id,
      address: host,
      alive: !fenced,
      voterDirectoryIds: [],
    })),
    ...[...new Set([...quorum.voters.map(({ id }) => id), ...controllers.keys()])]
      .map((id) => controllerOf(id, quorum, controllers))
      // Before Kafka 4.4, a removed controller stays registered for good, and nothing can be done about it.
      .filter(({ alive, voterDirectoryIds }) => canUnregister || alive || voterDirectoryIds.length > 0),
  ];
}

/** metadata.version 4.4-IV2. */
const UNREGISTER_CONTROLLER_LEVEL = 33;

const canUnregisterControllers = async (broker: BrokerClient): Promise<boolean> =>
  ((await readFeatures(broker))?.finalized[METADATA_VERSION] ?? 0) >= UNREGISTER_CONTROLLER_LEVEL;

type RegisteredControllers = Awaited<ReturnType<typeof readRegisteredControllers>>;

/** `registered` is null if the request fails. The request gets a third of the timeout, leaving time to ask the active controller. */
function listFromFirstController(
  context: AdminContext,
): { readonly address: string; readonly registered: Promise<RegisteredControllers | null> } | null {
  const first = placedInstancesOf(context.resolved, CONTROLLER).find(({ instance }) => context.live.isReachable(instance.host.name));
  if (first === undefined) return null;
  const { instance, running } = first;
  const port = running?.ports[CONTROLLER_LISTENER.port] ?? portOf(instance, CONTROLLER_LISTENER.port);
  const response = withNodeConnection(
    { ...context, deadlineMs: context.deadlineMs / 3 },
    instance.host.name,
    port,
    readRegisteredControllers,
  );
  return { address: instance.host.address, registered: response.catch(() => null) };
}

async function listFromActiveController(context: AdminContext, { leader, endpoints }: Quorum): Promise<RegisteredControllers> {
  const [active] = endpoints.get(leader) ?? [];
  const host = context.resolved.cluster.hosts.find(({ address }) => address === active?.host);
  // An active controller outside the inventory cannot be queried. The quorum description still lists the voters.
  if (active === undefined || host === undefined) return [];
  return withNodeConnection(context, host.name, active.port, readRegisteredControllers);
}

function controllerOf(id: number, quorum: Quorum, registered: ReadonlyMap<number, string>): RegisteredNode {
  const entries = [...quorum.voters, ...quorum.observers].filter((node) => node.id === id);
  return {
    component: CONTROLLER,
    id,
    address: registered.get(id) ?? quorum.endpoints.get(id)?.[0]?.host ?? null,
    alive: id === quorum.leader || entries.some((node) => !hasStoppedFetching(node, quorum)),
    voterDirectoryIds: quorum.voters.filter((voter) => voter.id === id).map(({ directoryId }) => directoryId),
  };
}

/** Removes a controller from the quorum first, because a voter cannot be unregistered. */
export const unregisterNode = (context: AdminContext, { component, id, voterDirectoryIds }: RegisteredNode): Promise<void> =>
  withAnyBroker(context, async (broker) => {
    if (component !== CONTROLLER) return unregisterBroker(broker, id);
    for (const directory of voterDirectoryIds) await removeVoter(broker, id, directory);
    if (await canUnregisterControllers(broker)) await unregisterController(broker, id);
  });

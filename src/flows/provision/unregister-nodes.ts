// Unregisters nodes that were removed from the inventory, before any service is restarted.
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { nodesToUnregister } from '../../model/queries/departed-nodes.js';
import { registeredNodes } from '../../kafka/live.js';
import type { ReadResult, RegisteredNode } from '../../model/observed.js';
import { omittedBrokerWarnings } from '../../plan/omitted-hosts.js';
import { unregisterNodesStage } from '../../plan/unregister.js';
import type { ObservationWithReadCache } from '../../run/observe.js';
import { placeStages } from '../../plan/provision-order.js';
import type { ProvisionDecision } from '../../run/participants.js';

/** Null if the cluster has no running broker to ask. The result is cached, so a caller can start the read early. */
export const readRegisteredNodes = async ({
  reads,
  metadata,
}: ObservationWithReadCache): Promise<ReadResult<readonly RegisteredNode[]> | null> =>
  metadata.ok && metadata.value.brokers.length > 0 ? reads.read(registeredNodes) : null;

/**
 * Plans unregistering the nodes removed from the inventory, and warns of brokers among them that still run. If the registered nodes cannot
 * be read, unregistering is left to a later run.
 */
export async function addUnregisterNodesStage(planned: ProvisionDecision, observed: ObservationWithReadCache): Promise<ProvisionDecision> {
  const omitted = omittedBrokerWarnings(observed);
  const decision = { ...planned, notes: [...omitted, ...planned.notes], warnings: [...omitted, ...(planned.warnings ?? [])] };
  const { resolved, metadata } = observed;
  const [broker] = placedInstancesOf(resolved, KAFKA_COMPONENT);
  if (!metadata.ok || broker === undefined) return decision;
  const nodes = await readRegisteredNodes(observed);
  const removed = nodes?.ok === true ? nodesToUnregister(resolved, nodes.value, metadata.value) : [];
  if (removed.length === 0) return decision;
  return {
    ...decision,
    stages: [...placeStages('unregister', [unregisterNodesStage(broker.instance.host.name, removed)]), ...decision.stages],
  };
}

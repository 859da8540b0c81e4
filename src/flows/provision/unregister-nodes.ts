// Unregisters nodes that were removed from the inventory, before any service is restarted.
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { nodesToUnregister } from '../../model/queries/departed-nodes.js';
import { registeredNodes } from '../../kafka/live.js';
import { unregisterNodesStage } from '../../plan/unregister.js';
import type { ObservationWithReadCache } from '../../run/observe.js';
import { placeStages } from '../../plan/provision-order.js';
import type { ProvisionDecision } from '../../run/participants.js';

/** Plans unregistering the nodes removed from the inventory. If the registered nodes cannot be read, that is left to a later run. */
export async function addUnregisterNodesStage(
  decision: ProvisionDecision,
  { reads, resolved, metadata }: ObservationWithReadCache,
): Promise<ProvisionDecision> {
  const [broker] = placedInstancesOf(resolved, KAFKA_COMPONENT);
  if (!metadata.ok || metadata.value.brokers.length === 0 || broker === undefined) return decision;
  const nodes = await reads.read(registeredNodes);
  const removed = nodes.ok ? nodesToUnregister(resolved, nodes.value, metadata.value) : [];
  if (removed.length === 0) return decision;
  return {
    ...decision,
    stages: [...placeStages('unregister', [unregisterNodesStage(broker.instance.host.name, removed)]), ...decision.stages],
  };
}

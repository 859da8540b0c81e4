import { KAFKA_COMPONENT } from '../../model/queries/brokers.js';
import { placedInstancesOf } from '../../model/queries/instances.js';
import { brokerRacksOf, unevenlySpreadPartitionsOn } from '../../model/queries/racks.js';
import { pluralize } from '../../util/text.js';
import type { HostName } from '../../model/cluster.js';
import type { ClusterObservation } from '../../run/observe.js';

/** Judges the replicas that the new broker inherits instead of comparing racks, because the old rack is lost with the old host. */
export function rackSpreadNotes(
  host: HostName,
  { resolved, metadata }: Pick<ClusterObservation, 'resolved' | 'metadata'>,
): readonly string[] {
  const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host)?.instance;
  if (broker?.host.rack === undefined || !metadata.ok) return [];
  const uneven = unevenlySpreadPartitionsOn(broker.id, metadata.value, brokerRacksOf(resolved));
  if (uneven.length === 0) return [];
  return [
    `with ${host} in rack ${broker.host.rack}, the replicas of ${pluralize(uneven.length, 'partition')} are not spread evenly ` +
      'over the racks: run "fams-ops rebalance" once the host is replaced',
  ];
}

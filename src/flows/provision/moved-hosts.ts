// Lets provision bring back the nodes on hosts that have new addresses.
import { AppError, firstNonEmptyRefusals } from '../../errors/app-error.js';
import { plannerOf } from '../../kafka/index.js';
import { addressChangeSource } from '../../kafka/live.js';
import type { HostName } from '../../model/cluster.js';
import { quorumComponent } from '../../model/queries/instances.js';
import type { ObservedCluster, PlacedInstance } from '../../model/resolved.js';
import { dropUnreachableHosts } from '../../plan/component-filter.js';
import { chooseRepairs } from '../../plan/repair/methods.js';
import { inProvisionOrder, placeStages } from '../../plan/provision-order.js';
import type { ObservationWithReadCache } from '../../run/observe.js';
import type { ProvisionDecision } from '../../run/participants.js';

/** @throws AppError if a previous address cannot be probed, because the cluster may still be running there */
export async function withMovedHosts(
  observed: ObservationWithReadCache,
  limit: readonly HostName[],
  planRest: (observed: ObservationWithReadCache) => Promise<ProvisionDecision>,
): Promise<ProvisionDecision> {
  const change = await observed.reads.read(addressChangeSource);
  if (!change.ok) {
    if (change.cause instanceof AppError) throw change.cause;
    throw new AppError('NOT_READY', `Could not probe the previous addresses of the hosts: ${change.reason}.`, {
      todo: ['Check the hosts with "fams-ops status", then run the same command again.'],
    });
  }
  if (change.value.moved.length === 0) return planRest(observed);
  const { stages, refusals, after } = plannerOf(observed.resolved).planAddressChange(observed, change.value, limit, rejoiningVoters);
  const rest = await planRest({ ...observed, ...after });
  return {
    ...rest,
    stages: inProvisionOrder([...placeStages('new-addresses', stages), ...rest.stages]),
    refusals: firstNonEmptyRefusals(refusals, rest.refusals),
  };
}

const rejoiningVoters = ({ resolved, facts }: ObservedCluster): readonly PlacedInstance[] =>
  chooseRepairs(dropUnreachableHosts(resolved, facts), quorumComponent(resolved.specs), facts)
    .filter(({ method, losesMetadata }) => method === 'rejoin' || losesMetadata)
    .map(({ node }) => node);

// Lets provision bring back the nodes on hosts that have new addresses.
import { AppError, firstNonEmptyRefusals } from '../../errors/app-error.js';
import { kafkaReleaseOf, plannerOf } from '../../kafka/index.js';
import { addressChangeSource } from '../../kafka/live.js';
import { quorumComponent } from '../../model/queries/instances.js';
import type { ObservedCluster, PlacedInstance } from '../../model/resolved.js';
import { dropUnreachableHosts } from '../../plan/component-filter.js';
import { chooseRepairs } from '../../plan/repair/methods.js';
import { inProvisionOrder, placeStages } from '../../plan/provision-order.js';
import type { ObservationWithReadCache } from '../../run/observe.js';
import type { ProvisionDecision } from '../../run/participants.js';
import type { FlowOptions } from '../../run/options.js';

/** @throws AppError if a previous address cannot be probed, because the cluster may still be running there */
export async function withMovedHosts(
  observed: ObservationWithReadCache,
  { limit }: Pick<FlowOptions, 'limit'>,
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
  const writesMetadataLog = stages.some(({ actions }) => actions.some(({ kind }) => kind === 'voter-endpoints'));
  return {
    ...rest,
    ...(writesMetadataLog && {
      warnings: [...(rest.warnings ?? []), metadataLogWarning(observed)],
      confirmation: `${rest.confirmation ?? ''} Write to the metadata log?`.trim(),
    }),
    stages: inProvisionOrder([...placeStages('new-addresses', stages), ...rest.stages]),
    refusals: firstNonEmptyRefusals(refusals, rest.refusals),
  };
}

function metadataLogWarning({ resolved }: ObservedCluster): string {
  const { version } = resolved.cluster.software.kafka;
  const untested = kafkaReleaseOf(version).isTested ? '' : ` This has not been tested with Kafka ${version}.`;
  return `fams-ops writes the new addresses to the KRaft metadata log itself, which Kafka does not support. It keeps a copy of each log.${untested}`;
}

const rejoiningVoters = ({ resolved, facts }: ObservedCluster): readonly PlacedInstance[] =>
  chooseRepairs(dropUnreachableHosts(resolved, facts), quorumComponent(resolved.specs), facts)
    .filter(({ method, losesMetadata }) => method === 'rejoin' || losesMetadata)
    .map(({ node }) => node);

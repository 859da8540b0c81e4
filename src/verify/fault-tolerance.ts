import { KAFKA_COMPONENT, runningBrokerId, majorityOf, placedInstancesOf } from '../model/queries/instances.js';
import { predictUnavailablePartitions, type PartitionOutages } from '../model/queries/partition-losses.js';
import { kafkaGenerationOf } from '../kafka/index.js';
import type { HostName } from '../model/cluster.js';
import type { ClusterMetadata } from '../model/observed.js';
import type { ResolvedCluster } from '../model/resolved.js';

export interface ClusterAvailability {
  readonly resolved: ResolvedCluster;
  readonly metadata: ClusterMetadata;
  /** Hosts whose quorum member is available. */
  readonly serving: ReadonlySet<HostName>;
  /** Size of the quorum, including members that are not in the inventory. */
  readonly quorumSize: number;
}

export interface HostFailureImpact extends PartitionOutages {
  /** Whether the metadata quorum keeps its majority after the hosts fail. */
  readonly quorum: boolean;
  /** Whether all clients are still served after the hosts fail. */
  readonly serves: boolean;
}

export function impactOfLosingHosts(
  hosts: readonly HostName[],
  { resolved, metadata, serving, quorumSize }: ClusterAvailability,
): HostFailureImpact {
  const survivors = [...serving].filter((host) => !hosts.includes(host)).length;
  const quorum = survivors >= majorityOf(quorumSize);
  const lost = placedInstancesOf(resolved, KAFKA_COMPONENT)
    .filter(({ instance }) => hosts.includes(instance.host.name))
    .map(runningBrokerId);
  const { lossWithoutQuorum } = kafkaGenerationOf(resolved.cluster.software.kafka.version);
  const { offline, belowMinIsr } = predictUnavailablePartitions(new Set(lost), metadata, quorum ? null : lossWithoutQuorum);
  return { offline, belowMinIsr, quorum, serves: quorum && offline.length === 0 && belowMinIsr.length === 0 };
}

/** The fault tolerance search stops after this many combinations of failed hosts and returns the tolerance proven so far. */
const MAX_COMBINATIONS = 5000;

/** Returns how many hosts can fail at the same time, in the worst case, without affecting clients. */
export function tolerableHostFailures(state: ClusterAvailability): number {
  const hosts = state.resolved.cluster.hosts.map(({ name }) => name);
  if (!impactOfLosingHosts([], state).serves) return 0;
  let tried = 0;
  for (let size = 1; size < hosts.length; size++)
    for (const lost of combinations(hosts, size))
      if (++tried > MAX_COMBINATIONS || !impactOfLosingHosts(lost, state).serves) return size - 1;
  return Math.max(0, hosts.length - 1);
}

function* combinations<T>(items: readonly T[], size: number): Generator<readonly T[]> {
  if (size === 0) yield [];
  else for (const [i, item] of items.entries()) for (const rest of combinations(items.slice(i + 1), size - 1)) yield [item, ...rest];
}

// whatif: predicts how losing hosts would affect clients, based on the current state. Read-only.
import { placedInstancesOf } from '../model/queries/instances.js';
import { HOT_LIST_JOB } from '../model/queries/jobs.js';
import { countVoters } from '../model/queries/quorum.js';
import { jobStateOf } from '../registry/streaming.js';
import { availableMemberHosts, quorumMembers } from '../kafka/live.js';
import { AppError } from '../errors/app-error.js';
import { loadInventory } from '../inventory/load.js';
import type { Cluster, ComponentName, HostName } from '../model/cluster.js';
import { impactOfLosingHosts, tolerableHostFailures, type HostFailureImpact, type ClusterAvailability } from '../verify/fault-tolerance.js';
import { requireReachableHosts, SKIP_UNREACHABLE, withConnections } from '../run/connections.js';
import { withProgressMessage } from '../run/phase.js';
import { observeCluster, type ClusterObservation } from '../run/observe.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { refuseUnknown } from '../run/scope.js';

/** Effect of a host failure on the Spark calculator job. `moves` means that a standby calculator takes over. */
export type StreamingImpact = 'goes on' | 'moves' | 'stops';

export interface HostLossImpact extends HostFailureImpact {
  /** Host name, or a comma-separated list of names. */
  readonly host: string;
  /** The racks named in --lose, whose hosts are included in `host`. Absent if it names none. */
  readonly racks?: readonly string[];
  /** Effect on the Spark calculator job; null if no calculator is active. */
  readonly streaming: StreamingImpact | null;
}

export interface WhatifResult {
  /** Number of arbitrary hosts that can fail at the same time without affecting any client. */
  readonly canLose: number;
  readonly hosts: readonly HostLossImpact[];
  /** Hosts that are unreachable now. The simulation counts them as already lost. */
  readonly unreachable: readonly HostName[];
}

export interface WhatifOptions extends FlowOptions {
  /** Hosts and racks that fail together; empty simulates each host separately. */
  readonly lose: readonly string[];
}

/** @throws AppError USAGE for an unknown host or rack; NOT_READY if the Kafka metadata cannot be read */
export async function whatif(options: WhatifOptions): Promise<Outcome<WhatifResult>> {
  const { cluster } = await loadInventory(options.inventory);
  const { hosts: named, racks } = resolveHostsAndRacks(cluster, options.lose);
  return withConnections(cluster, options, async (connections) => {
    requireReachableHosts(connections, [], SKIP_UNREACHABLE);
    const observation = await withProgressMessage(options.sink, 'Inspecting hosts', () =>
      observeCluster(cluster, connections, null, options),
    );
    const { resolved, metadata } = observation;
    if (!metadata.ok)
      throw new AppError('NOT_READY', `Cannot read the replica assignments: ${metadata.reason}.`, {
        todo: ['Run "fams-ops verify" to diagnose the cluster.'],
      });
    const quorumRead = await observation.reads.read(quorumMembers);
    const members = quorumRead.ok ? quorumRead.value : [];
    // If no quorum member could be queried, assume that there is no majority.
    const votes = quorumRead.ok ? countVoters(members) : 1;
    const state: ClusterAvailability = { resolved, metadata: metadata.value, serving: availableMemberHosts(members), quorumSize: votes };
    const lost = named.length > 0 ? [named] : cluster.hosts.map(({ name }) => [name]);
    const hosts = lost.map((names): HostLossImpact => {
      const loss = impactOfLosingHosts(names, state);
      return { host: names.join(','), ...(racks.length > 0 && { racks }), ...loss, streaming: streamingImpactOf(names, observation, loss) };
    });
    return successOutcome(cluster.name, { canLose: tolerableHostFailures(state), hosts, unreachable: [...connections.failures.keys()] });
  });
}

/**
 * Expands rack names to their hosts. A name that is both a host and a rack means the host.
 * @throws AppError USAGE for an unknown name
 */
export function resolveHostsAndRacks(
  cluster: Cluster,
  names: readonly string[],
): { readonly hosts: readonly HostName[]; readonly racks: readonly string[] } {
  const hostNames = cluster.hosts.map(({ name }) => name);
  const rackNames = [...new Set(cluster.hosts.flatMap(({ rack }) => rack ?? []))];
  refuseUnknown(rackNames.length === 0 ? 'host' : 'host or rack', names, [...hostNames, ...rackNames]);
  const racks = [...new Set(names.filter((name) => !hostNames.includes(name)))];
  const hostsOf = (name: string): readonly HostName[] =>
    racks.includes(name) ? cluster.hosts.filter(({ rack }) => rack === name).map((host) => host.name) : [name];
  return { hosts: [...new Set(names.flatMap(hostsOf))], racks };
}

/** Predicts the effect on the calculator (the Spark job that ranks pages). To survive, it needs Spark and readable partitions. */
function streamingImpactOf(
  lost: readonly HostName[],
  { resolved, facts }: ClusterObservation,
  { offline, quorum }: HostFailureImpact,
): StreamingImpact | null {
  const hostsRunning = (component: ComponentName): readonly HostName[] =>
    placedInstancesOf(resolved, component)
      .map(({ instance }) => instance.host.name)
      .filter((host) => facts.get(host)?.services[component]?.state === 'running');
  const survives = (component: ComponentName): boolean => hostsRunning(component).some((host) => !lost.includes(host));
  const activeHost = resolved.placed.find((placed) => {
    const hostFacts = placed.instance.component === HOT_LIST_JOB ? facts.get(placed.instance.host.name) : undefined;
    return hostFacts !== undefined && jobStateOf(placed, hostFacts)?.state === 'counting';
  })?.instance.host.name;
  if (activeHost === undefined) return null;
  const { calculator } = resolved.cluster.streaming;
  const topicOffline = offline.some((name) => name.startsWith(`${calculator.topic}/`) || name.startsWith(`${calculator.output}/`));
  if (!quorum || topicOffline || !survives('spark-master') || !survives('spark-worker') || !survives(HOT_LIST_JOB)) return 'stops';
  return lost.includes(activeHost) ? 'moves' : 'goes on';
}

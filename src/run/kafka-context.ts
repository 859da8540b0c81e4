// Setup for commands that use the Kafka API: observes the hosts, reads the metadata and creates an admin client. Read-only.
import { createAdmin } from '../kafka/live.js';
import { AppError, errorMessageOf } from '../errors/app-error.js';
import { nearestName } from '../errors/nearest.js';
import { loadInventory } from '../inventory/load.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import type { KafkaAdmin } from '../model/kafka-admin.js';
import type { LiveCluster } from '../model/live.js';
import type { ClusterMetadata, TopicState } from '../model/observed.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { requireReachableHosts, SKIP_UNREACHABLE, withConnections, type HostConnections } from './connections.js';
import { withProgressMessage } from './phase.js';
import { observeCluster, type ClusterObservation } from './observe.js';
import type { FlowOptions } from './options.js';
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../model/queries/instances.js';
import type { BrokerConfigs } from '../model/queries/topic-settings.js';

export interface KafkaAdminContext {
  readonly cluster: Cluster;
  readonly connections: HostConnections;
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
  /** Hosts that could not be observed, with the error. */
  readonly unread: ReadonlyMap<HostName, Error>;
  readonly metadata: ClusterMetadata;
  readonly admin: KafkaAdmin;
  readonly live: LiveCluster;
}

/** @throws AppError for an invalid inventory (exit 2) or no reachable host (exit 4), NOT_READY without metadata, or from `work` */
export async function withKafkaAdmin<R>(options: FlowOptions, work: (context: KafkaAdminContext) => Promise<R>): Promise<R> {
  const { cluster } = await loadInventory(options.inventory);
  return withConnections(cluster, options, async (connections) => {
    requireReachableHosts(connections, [], SKIP_UNREACHABLE);
    const observation = await withProgressMessage(options.sink, 'Inspecting hosts', () =>
      observeCluster(cluster, connections, null, options),
    );
    const { resolved, facts, factErrors } = observation;
    const metadata = requireClusterMetadata(observation);
    const live = { ...connections.live, signal: options.signal };
    const admin = createAdmin(resolved, live, undefined, metadata);
    return work({ cluster, connections, resolved, facts, unread: factErrors, metadata, admin, live });
  });
}

export function requireClusterMetadata({ metadata }: Pick<ClusterObservation, 'metadata'>): ClusterMetadata {
  if (metadata.ok) return metadata.value;
  throw new AppError('NOT_READY', `Could not read the cluster metadata: ${metadata.reason}.`, {
    todo: ['Run "fams-ops verify" to find the cause.'],
  });
}

/** @throws AppError USAGE, suggesting the closest name */
export function requireTopic(name: string, { topics }: ClusterMetadata): TopicState {
  const topic = topics.find((state) => state.name === name);
  if (topic !== undefined) return topic;
  const names = topics.map((state) => state.name);
  const suggestion = nearestName(name.trim(), names);
  throw new AppError('USAGE', `Topic "${name}" does not exist.`, {
    todo: [
      suggestion !== undefined
        ? `Did you mean "${suggestion}"?`
        : names.length === 0
          ? 'The cluster has no topics yet. Run "fams-ops provision" to create the topics in the inventory.'
          : 'Run "fams-ops topics" to list the topics.',
    ],
  });
}

/**
 * Reads the running brokers' configs, from which topics inherit their defaults.
 * If none is running, falls back to the config files, which do not include dynamic configs.
 * @param metadata leaves out the brokers that it does not list, because one that hangs would take the whole timeout
 * @throws AppError NOT_READY if there are brokers and no config can be read, because a guessed retention would be misleading
 */
export async function readBrokerConfigs(
  admin: Pick<KafkaAdmin, 'nodeConfig'>,
  resolved: ResolvedCluster,
  facts: FactsByHost,
  metadata?: Pick<ClusterMetadata, 'brokers'>,
): Promise<BrokerConfigs> {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const running = brokers.filter((broker) => broker.running !== null);
  const registered = running.filter((broker) => metadata?.brokers.some(({ id }) => id === runningBrokerId(broker)));
  const asked = [registered, running].find(({ length }) => length > 0) ?? brokers;
  const results = await Promise.allSettled(
    asked.map(async (broker) => {
      const host = facts.get(broker.instance.host.name);
      if (host === undefined) throw new Error(`${broker.instance.host.name} is unreachable`);
      return [runningBrokerId(broker), await admin.nodeConfig(broker, host)] as const;
    }),
  );
  const configs = new Map(results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : [])));
  const failure = results.find((result) => result.status === 'rejected');
  if (configs.size > 0 || failure === undefined) return configs;
  throw new AppError('NOT_READY', `Could not read the config of any broker: ${errorMessageOf(failure.reason)}.`, {
    todo: ['Run "fams-ops verify" to see what is wrong with the brokers.'],
  });
}

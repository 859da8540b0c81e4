// Locates the metadata of Kafka 0.8: the ZooKeeper servers, the chroot, and each broker's Metadata response.
import type { HostName } from '../../../model/cluster.js';
import type { Instance } from '../../../model/component.js';
import type { LiveCluster } from '../../../model/live.js';
import type { BrokerMetadata } from '../../../model/observed.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { ServerEndpoint } from '../../../wire/dial.js';
import { fetchBrokerMetadata } from '../../../wire/kafka-0.8/queries.js';
import { connectToZkServer, zookeeperServersOf } from '../zookeeper/live/servers.js';
import { placedInstancesOf, KAFKA_COMPONENT, desiredBrokerRegistration } from '../../../model/queries/instances.js';

/** The broker's Metadata response for all topics. Throws on timeout. */
export const readBrokerMetadata = (instance: Instance, live: LiveCluster, deadlineMs: number): Promise<BrokerMetadata> =>
  readMetadataFromEndpoint(instance.host.name, desiredBrokerRegistration(instance).port, live, deadlineMs);

/** The Metadata response of whichever broker listens on this host and port. Throws on timeout. */
export const readMetadataFromEndpoint = (host: HostName, port: number, live: LiveCluster, deadlineMs: number): Promise<BrokerMetadata> =>
  fetchBrokerMetadata(() => live.dial(host, port, deadlineMs), { host, deadlineMs, signal: live.signal });

/** The ZooKeeper servers, to be tried in order. */
export const ensembleEndpoints = (resolved: ResolvedCluster, live: LiveCluster, deadlineMs: number): readonly ServerEndpoint[] =>
  zookeeperServersOf(resolved).map((server) => ({
    host: server.instance.host.name,
    dial: () => connectToZkServer(server, live, deadlineMs),
  }));

/** The chroot of the running brokers, or of the inventory if none is running. Throws if the brokers disagree. */
export function chrootOf(resolved: ResolvedCluster): string {
  const [chroot = resolved.cluster.chroot, ...others] = chrootsOf(resolved);
  if (others.length > 0) throw new Error(`the brokers use different ZooKeeper chroots (${[chroot, ...others].join(', ')})`);
  return chroot;
}

function chrootsOf({ cluster, placed }: ResolvedCluster): readonly string[] {
  const running = new Set(placedInstancesOf({ placed }, KAFKA_COMPONENT).flatMap(({ running: deployed }) => deployed?.chroot ?? []));
  return running.size > 0 ? [...running] : [cluster.chroot];
}

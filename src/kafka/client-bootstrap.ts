// The addresses and client properties that applications use to connect to the cluster.
import type { Cluster, ComponentName, Host } from '../model/cluster.js';
import { kafkaGenerationOf } from './generations.js';

export interface BootstrapInfo {
  /** `host:port,host:port`, for bootstrap.servers, or metadata.broker.list of the 0.8 Scala producer. */
  readonly brokers: string;
  /** The connect string with the chroot, for 0.8 consumers and command-line tools. Null without ZooKeeper. */
  readonly zookeeper: string | null;
  readonly kafkaVersion: string;
}

export function bootstrapInfoOf(cluster: Cluster): BootstrapInfo {
  const addresses = (role: ComponentName, endpoint: (host: Host) => string): string =>
    cluster.hosts
      .filter(({ roles }) => roles.includes(role))
      .map(endpoint)
      .join(',');
  const zookeeperServers = addresses('zookeeper', ({ address, settings }) => `${address}:${settings.zookeeper?.ports['client'] ?? ''}`);
  const { version } = cluster.software.kafka;
  return {
    brokers: addresses('kafka', (host) => kafkaGenerationOf(version).clients.endpoint(host, cluster.access)),
    zookeeper: zookeeperServers === '' ? null : `${zookeeperServers}${cluster.chroot}`,
    kafkaVersion: version,
  };
}

export const labelledBootstrapAddresses = ({
  brokers,
  zookeeper,
}: BootstrapInfo): readonly (readonly [title: string, addresses: string])[] => [
  ['Kafka brokers', brokers],
  ...(zookeeper === null ? [] : [['ZooKeeper', zookeeper] as const]),
];

/** Lines of a client properties file, with a comment for each kind of client. */
export const clientPropertiesLines = ({ brokers, zookeeper, kafkaVersion }: BootstrapInfo): readonly string[] =>
  kafkaGenerationOf(kafkaVersion).clients.settings({ release: kafkaVersion, brokers, ensemble: zookeeper });

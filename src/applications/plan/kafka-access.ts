// The files with which an application connects to Kafka.
import { basename } from 'node:path/posix';
import type { Instance, PlannedFile, ResolvedInstances } from '../../model/component.js';
import { instanceEndpoint, instancesOf, KAFKA_COMPONENT } from '../../model/queries/instances.js';
import type { JobKafkaClientFiles } from '../../model/spark-generation.js';
import { formatPropertyLines } from '../../service-files/formats/properties.js';
import { sparkGenerationOf } from '../../streaming/index.js';
import { certificateNameOf } from '../model/principals.js';

type Entries = readonly (readonly [string, string])[];

export interface KafkaAccess {
  /** Null on Kafka 0.8. */
  readonly client: JobKafkaClientFiles | null;
  /** For FAMS_OPS_KAFKA_PROPERTIES. */
  readonly properties: PlannedFile;
  /** For FAMS_OPS_KAFKA_OPTIONS. */
  readonly options: PlannedFile;
}

export const zookeeperServersOf = (resolved: ResolvedInstances): string =>
  instancesOf(resolved, 'zookeeper')
    .map((server) => instanceEndpoint(server, 'client'))
    .join(',');

/**
 * @param prefix of the two files' paths
 * @param hasExecutors whether the options name the keystore and the truststore as Spark ships them: in the working directory
 */
export function kafkaAccessOf(
  { name, prefix, hasExecutors }: { readonly name: string; readonly prefix: string; readonly hasExecutors: boolean },
  instance: Instance,
  resolved: ResolvedInstances,
): KafkaAccess {
  const { brokerPort, clientFilesOf } = sparkGenerationOf(resolved.cluster);
  const client = clientFilesOf(certificateNameOf(name, instance.host), instance, resolved);
  const brokers = instancesOf(resolved, KAFKA_COMPONENT)
    .map((broker) => instanceEndpoint(broker, brokerPort))
    .join(',');
  const entriesWith = (pathOf: (path: string) => string): Entries => [
    ['bootstrap.servers', brokers],
    ...(client === null
      ? zookeeperEntries(brokers, resolved)
      : mtlsEntries(pathOf(client.certificate.path), pathOf(client.truststore.path))),
  ];
  const options = entriesWith((path) => (hasExecutors ? basename(path) : path)).map(([key, value]) => [`kafka.${key}`, value]);
  return {
    client,
    properties: { path: `${prefix}.kafka.properties`, text: `${formatPropertyLines(entriesWith(String))}\n`, mode: 0o644 },
    options: { path: `${prefix}.kafka.json`, text: `${JSON.stringify(Object.fromEntries(options), null, 2)}\n`, mode: 0o644 },
  };
}

const zookeeperEntries = (brokers: string, resolved: ResolvedInstances): Entries => [
  ['metadata.broker.list', brokers],
  ['zookeeper.connect', `${zookeeperServersOf(resolved)}${resolved.cluster.chroot}`],
];

const mtlsEntries = (keystore: string, truststore: string): Entries => [
  ['security.protocol', 'SSL'],
  ['ssl.keystore.type', 'PEM'],
  ['ssl.keystore.location', keystore],
  ['ssl.truststore.type', 'PEM'],
  ['ssl.truststore.location', truststore],
];

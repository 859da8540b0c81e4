// The files with which an application connects to Kafka.
import { basename } from 'node:path/posix';
import type { Instance, PlannedFile, ResolvedInstances } from '../../../model/component.js';
import { instanceEndpoint, instancesOf, KAFKA_COMPONENT } from '../../../model/queries/instances.js';
import { READ_COMMITTED_PROPERTY } from '../../../model/queries/isolation-level.js';
import { legacyLibrdkafkaPropertiesOf, plaintextPropertiesOf } from '../../../model/queries/plaintext-client.js';
import type { JobKafkaClientFiles } from '../../../model/spark-generation.js';
import { formatPropertyLines } from '../../../service-files/formats/properties.js';
import { sparkGenerationOf } from '../../streaming/index.js';
import { certificateNameOf } from '../model/principals.js';
import type { ApplicationVariable } from '../model/variables.js';

type Entries = readonly (readonly [string, string])[];

export interface KafkaAccess {
  /** Null on Kafka 0.8. */
  readonly client: JobKafkaClientFiles | null;
  /** The connection in the form that each client takes. */
  readonly files: readonly PlannedFile[];
  readonly variables: Readonly<Partial<Record<ApplicationVariable, string>>>;
}

export const zookeeperServersOf = (resolved: ResolvedInstances): string =>
  instancesOf(resolved, 'zookeeper')
    .map((server) => instanceEndpoint(server, 'client'))
    .join(',');

/**
 * @param prefix of the files' paths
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
  const connectionWith = (pathOf: (path: string) => string): Entries =>
    client === null
      ? Object.entries(plaintextPropertiesOf({ brokers, zookeeper: `${zookeeperServersOf(resolved)}${resolved.cluster.chroot}` }))
      : [['bootstrap.servers', brokers], ...mtlsEntries(pathOf(client.certificate.path), pathOf(client.truststore.path))];
  const isolation: Entries = client === null ? [] : [READ_COMMITTED_PROPERTY];
  const entriesWith = (pathOf: (path: string) => string): Entries => [...connectionWith(pathOf), ...isolation];
  const options = entriesWith((path) => (hasExecutors ? basename(path) : path)).map(([key, value]) => [`kafka.${key}`, value] as const);
  const files = Object.entries({
    FAMS_OPS_KAFKA_PROPERTIES: propertiesFile(`${prefix}.kafka.properties`, entriesWith(String)),
    ...(client && { FAMS_OPS_KAFKA_SHARE_PROPERTIES: propertiesFile(`${prefix}.kafka-share.properties`, connectionWith(String)) }),
    FAMS_OPS_KAFKA_OPTIONS: jsonFile(`${prefix}.kafka.json`, options),
    FAMS_OPS_KAFKA_CONFIG: jsonFile(`${prefix}.librdkafka.json`, [['bootstrap.servers', brokers], ...librdkafkaEntries(client, resolved)]),
    FAMS_OPS_KAFKA_SPRING: propertiesFile(`${prefix}.spring.properties`, springEntries(brokers, connectionWith(String), isolation)),
  });
  return {
    client,
    files: files.map(([, file]) => file),
    variables: {
      FAMS_OPS_KAFKA_BROKERS: brokers,
      ...Object.fromEntries(files.map(([variable, { path }]) => [variable, path])),
      ...(client && {
        FAMS_OPS_KAFKA_CA_FILE: client.truststore.path,
        FAMS_OPS_KAFKA_CERT_FILE: client.certificate.publicPath,
        FAMS_OPS_KAFKA_KEY_FILE: client.certificate.path,
      }),
    },
  };
}

const propertiesFile = (path: string, entries: Entries): PlannedFile => ({ path, text: `${formatPropertyLines(entries)}\n`, mode: 0o644 });

const jsonFile = (path: string, entries: Entries): PlannedFile => ({
  path,
  text: `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`,
  mode: 0o644,
});

const librdkafkaEntries = (client: JobKafkaClientFiles | null, { cluster }: ResolvedInstances): Entries =>
  client === null
    ? Object.entries(legacyLibrdkafkaPropertiesOf(cluster.software.kafka.version))
    : [
        ['security.protocol', 'ssl'],
        ['ssl.ca.location', client.truststore.path],
        ['ssl.certificate.location', client.certificate.publicPath],
        ['ssl.key.location', client.certificate.path],
      ];

/**
 * The settings of one kind of client win over the common ones, and a jar often has `localhost` in those.
 * @param isolation not among the common ones, where Spring Boot's default for consumers would override it, and a share consumer reject it
 */
const springEntries = (brokers: string, entries: Entries, isolation: Entries): Entries => [
  ['spring.cloud.stream.kafka.binder.brokers', brokers],
  ...['', 'consumer.', 'producer.', 'streams.'].flatMap((scope): Entries => [
    [`spring.kafka.${scope}bootstrap-servers`, brokers],
    ...entries.map(([key, value]) => [`spring.kafka.${scope}properties.${key}`, value] as const),
  ]),
  // Since Spring Boot 3.5, these win over the properties above.
  ...['', 'consumer.', 'producer.', 'streams.', 'admin.'].flatMap((scope) =>
    entries.filter(([key]) => key === 'security.protocol').map(([key, value]) => [`spring.kafka.${scope}${key}`, value] as const),
  ),
  ...['consumer', 'streams'].flatMap((scope) =>
    isolation.map(([key, value]) => [`spring.kafka.${scope}.properties.${key}`, value] as const),
  ),
];

const mtlsEntries = (keystore: string, truststore: string): Entries => [
  ['security.protocol', 'SSL'],
  ['ssl.keystore.type', 'PEM'],
  ['ssl.keystore.location', keystore],
  ['ssl.truststore.type', 'PEM'],
  ['ssl.truststore.location', truststore],
];

import { READ_COMMITTED_PROPERTY } from './isolation-level.js';

/** The Scala producer of Kafka 0.8 would wait for no acknowledgement, and its Java producer only for the leader's. */
const ALL_ACKS = { 'request.required.acks': '-1', acks: 'all' };

/** The Java client properties for a cluster without authentication. @param zookeeper null with KRaft */
export const plaintextPropertiesOf = ({
  brokers,
  zookeeper,
}: {
  readonly brokers: string;
  readonly zookeeper: string | null;
}): Readonly<Record<string, string>> => ({
  'bootstrap.servers': brokers,
  ...(zookeeper === null
    ? Object.fromEntries([READ_COMMITTED_PROPERTY])
    : { 'metadata.broker.list': brokers, 'zookeeper.connect': zookeeper, ...ALL_ACKS }),
});

/** Kafka 0.8 closes the connection on an ApiVersions request. */
export const legacyLibrdkafkaPropertiesOf = (version: string): Readonly<Record<string, string>> => ({
  'api.version.request': 'false',
  'broker.version.fallback': version,
});

// The pipeline's part of the inventory: a source of the table `orders`, and a sink that writes it to a second server.
export const SOURCE_RELEASES = ['3.7.1.Final', '3.6.0.Final'] as const;
export const DATABASE_PASSWORD_ENV = 'SOAK_DATABASE_PASSWORD';
export const PORTS = { source: 5432, sink: 5433 } as const;
export const ORDERS_TOPIC = 'db.public.orders';

/** The names of the connectors. */
export type End = keyof typeof PORTS;

const ADDRESS = '192.168.1.250';
export const DEAD_LETTER_TOPIC = 'dead-letters';
const MAX_RECORD_BYTES = 5 << 20;

export const PIPELINE_TOPICS = [
  { name: ORDERS_TOPIC, partitions: 2, config: { 'max.message.bytes': MAX_RECORD_BYTES } },
  { name: DEAD_LETTER_TOPIC, partitions: 1, config: { 'max.message.bytes': 2 * MAX_RECORD_BYTES } },
];

export const PIPELINE_USERS = [
  { name: 'cdc', manage: ['db.*', '__debezium-heartbeat.*'] },
  { name: 'reporting', read: [ORDERS_TOPIC], write: [DEAD_LETTER_TOPIC] },
];

const SOURCE = {
  name: 'source',
  user: 'cdc',
  secretsEnv: { 'database.password': DATABASE_PASSWORD_ENV },
  config: {
    'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
    'database.hostname': ADDRESS,
    'database.dbname': 'shop',
    'database.user': 'pipeline',
    'plugin.name': 'pgoutput',
    'publication.autocreate.mode': 'disabled',
    'table.include.list': 'public.orders',
    'topic.prefix': 'db',
    'slot.max.retries': 60,
    // The slot's confirmed position is the soak's evidence that the source delivers.
    'status.update.interval.ms': 2000,
    'heartbeat.interval.ms': 10_000,
    'heartbeat.action.query': 'UPDATE heartbeat SET at = now()',
    'producer.override.max.request.size': MAX_RECORD_BYTES,
  },
};

const SINK = {
  name: 'sink',
  user: 'reporting',
  secretsEnv: { 'connection.password': DATABASE_PASSWORD_ENV },
  config: {
    'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
    topics: ORDERS_TOPIC,
    'connection.url': `jdbc:postgresql://${ADDRESS}:${PORTS.sink}/shop`,
    'connection.username': 'pipeline',
    'collection.name.format': 'orders',
    'insert.mode': 'upsert',
    'primary.key.mode': 'record_key',
    'delete.enabled': true,
    'consumer.override.max.poll.records': 100,
    'errors.tolerance': 'all',
    'errors.deadletterqueue.topic.name': DEAD_LETTER_TOPIC,
  },
};

export const pipelineSection = (sourceRelease: string): object => ({
  heap: '320m',
  plugins: [`io.debezium:debezium-connector-postgres:${sourceRelease}`, 'io.debezium:debezium-connector-jdbc:3.6.0.Final'],
  connectors: [SOURCE, SINK],
});

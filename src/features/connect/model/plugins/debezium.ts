// Debezium's connectors, as of its releases 2 and 3.
import { crc32 } from 'node:zlib';
import type { ConnectorConfig } from '../settings.js';
import type {
  ChangeWarning,
  Claim,
  ConnectorProfile,
  Heartbeats,
  NamedConfig,
  PluginClient,
  PluginFamily,
  PluginTopic,
  SourceOutput,
} from './family.js';
import { isTrue, listIn } from '../config-values.js';
import { CONVERSION_MODE, newDefaultWarnings, RESELECT_LARGE_VALUES, sinkTruncations, sourceTruncations } from './debezium-fidelity.js';

const HISTORY = 'schema.history.internal';
const HISTORY_TOPIC = `${HISTORY}.kafka.topic`;
const SIGNAL_TOPIC = 'signal.kafka.topic';
const NOTIFICATION_TOPIC = 'notification.sink.topic.name';
const SERVER_ID = 'database.server.id';

const SKIP_KEYS = ['event.processing.failure', 'event.deserialization.failure', 'event.converting.failure', 'inconsistent.schema'].map(
  (key) => `${key}.handling.mode`,
);

const DROPPED_EVENT = /The event will be ignored|and the event be skipped|^Error while processing event at offset|^Received DML /;
/** The record is written with null or a placeholder in that column. */
const DROPPED_VALUE = /^Failed to properly convert data value|^Unexpected value for JDBC type|^Failed to re-select columns/;

const classOf = (name: string): string => `io.debezium.connector.${name}Connector`;
const prefixOf = (config: ConnectorConfig): string => config['topic.prefix'] ?? '';
const slotOf = (config: ConnectorConfig): string => config['slot.name'] ?? 'debezium';
const publicationOf = (config: ConnectorConfig): string => config['publication.name'] ?? 'dbz_publication';
const serverOf = (config: ConnectorConfig, port: string): string =>
  `${(config['database.hostname'] ?? '').toLowerCase()}:${config['database.port'] ?? port}`;

/** Outside the topic prefix, so that a sink with a pattern does not read it. Like the offsets, it belongs to the connector's name. */
const historyTopicOf = ({ name, config }: NamedConfig): string => config[HISTORY_TOPIC] ?? `schema-history.${name}`;
const notificationTopicOf = ({ name, config }: NamedConfig): string => config[NOTIFICATION_TOPIC] ?? `notifications.${name}`;

const hasKafkaHistory = (config: ConnectorConfig): boolean => config[HISTORY]?.endsWith('.KafkaSchemaHistory') ?? true;
const hasNotifications = (config: ConnectorConfig): boolean => listIn(config['notification.enabled.channels']).includes('sink');

function historyClients(connector: NamedConfig): readonly PluginClient[] {
  const { config } = connector;
  if (!hasKafkaHistory(config)) return [];
  return [
    {
      purpose: 'schema history',
      serversKey: `${HISTORY}.kafka.bootstrap.servers`,
      prefixes: [`${HISTORY}.producer.`, `${HISTORY}.consumer.`],
      topics: [
        { name: historyTopicOf(connector), key: HISTORY_TOPIC, use: 'state', isRebuilt: /recovery$/i.test(config['snapshot.mode'] ?? '') },
      ],
      groups: [config[`${HISTORY}.consumer.group.id`] ?? config[`${HISTORY}.name`] ?? `${prefixOf(config)}-schemahistory`],
    },
  ];
}

function signalClients({ config }: NamedConfig): readonly PluginClient[] {
  if (!listIn(config['signal.enabled.channels']).includes('kafka')) return [];
  return [
    {
      purpose: 'signals',
      serversKey: 'signal.kafka.bootstrap.servers',
      prefixes: ['signal.consumer.'],
      topics: [{ name: config[SIGNAL_TOPIC] ?? `${prefixOf(config)}-signal`, key: SIGNAL_TOPIC, use: 'read' }],
      groups: [config['signal.consumer.group.id'] ?? config['signal.kafka.groupId'] ?? 'kafka-signal'],
    },
  ];
}

const hasDefaultTopicNames = (config: ConnectorConfig): boolean => prefixOf(config) !== '' && config['topic.naming.strategy'] === undefined;
const joinName = (config: ConnectorConfig, ...parts: readonly string[]): string => parts.join(config['topic.delimiter'] ?? '.');
const writtenIf = (isOn: boolean, key: string, name: string): readonly PluginTopic[] => (isOn ? [{ name, key, use: 'write' }] : []);

function metadataTopics(connector: NamedConfig): readonly PluginTopic[] {
  const { config } = connector;
  const notifications = writtenIf(hasNotifications(config), NOTIFICATION_TOPIC, notificationTopicOf(connector));
  if (!hasDefaultTopicNames(config)) return notifications;
  const heartbeats =
    config['topic.heartbeat.name'] ?? joinName(config, config['topic.heartbeat.prefix'] ?? '__debezium-heartbeat', prefixOf(config));
  const transactions = joinName(config, prefixOf(config), config['topic.transaction'] ?? 'transaction');
  return [
    ...notifications,
    ...writtenIf(Number(config['heartbeat.interval.ms']) > 0, 'heartbeat.interval.ms', heartbeats),
    ...writtenIf(isTrue(config['provide.transaction.metadata']), 'provide.transaction.metadata', transactions),
  ];
}

/** @param listKey selects tables by regular expressions, which are usually plain names; null if the names of topics have further parts */
const outputBy =
  (listKey: string | null) =>
  (config: ConnectorConfig): SourceOutput | null => {
    if (!hasDefaultTopicNames(config)) return null;
    const tables = listKey === null ? [] : listIn(config[listKey]).map((table) => table.replace(/\\?\./, '.').split('.'));
    const arePlain = tables.length > 0 && tables.every((parts) => parts.length === 2 && parts.every((part) => /^[\w-]+$/.test(part)));
    return listKey !== null && arePlain
      ? { key: listKey, topics: tables.map((parts) => joinName(config, prefixOf(config), ...parts)) }
      : { key: 'topic.prefix', topics: [joinName(config, prefixOf(config), '*')] };
  };

/** Debezium writes heartbeats also while its replication session is frozen. Only the change that the query makes proves that it reads. */
function heartbeatsOf(config: ConnectorConfig): Heartbeats | null {
  const intervalMs = Number(config['heartbeat.interval.ms']);
  const hasQuery = (config['heartbeat.action.query'] ?? '').trim() !== '';
  const advance = 'Either its replication session is frozen, or heartbeat.action.query changes no table that the database publishes.';
  return intervalMs > 0 ? { intervalMs, advance: hasQuery ? advance : null } : null;
}

function sourceChangeWarnings(before: ConnectorConfig, after: ConnectorConfig, firstStep = ''): readonly ChangeWarning[] {
  const tables = ['table.include.list', 'collection.include.list'].flatMap((key) => {
    const added = listIn(after[key]).filter((table) => before[key] !== undefined && !listIn(before[key]).includes(table));
    const hint = `${firstStep}To copy them, send the connector a snapshot signal or reset it, or give the table a connector of its own.`;
    return added.length === 0
      ? []
      : [{ key, message: `the existing rows of ${added.join(', ')} will not be copied`, hint, detaches: false }];
  });
  const message = `its offsets belong to the prefix ${prefixOf(before)}, and the topics with that prefix get no more records`;
  const prefix = { key: 'topic.prefix', message, hint: 'Keep that prefix. Otherwise it takes a new snapshot.', detaches: true };
  return prefixOf(before) === prefixOf(after) ? tables : [...tables, prefix];
}

function postgresChangeWarnings(before: ConnectorConfig, after: ConnectorConfig): readonly ChangeWarning[] {
  const isManual = after['publication.autocreate.mode'] === 'disabled';
  const publish = `Its changes are skipped too, until you run ALTER PUBLICATION ${publicationOf(after)} ADD TABLE. `;
  const slot = {
    key: 'slot.name',
    message: `the changes after its offsets are in slot ${slotOf(before)}, which will keep WAL until it is dropped`,
    hint: 'Keep that name, unless the new slot is a copy of it. Otherwise the task fails until it is reset.',
    detaches: true,
  };
  return [...sourceChangeWarnings(before, after, isManual ? publish : ''), ...(slotOf(before) === slotOf(after) ? [] : [slot])];
}

const NO_LONGER_AVAILABLE = /but this is no longer available on the server/;

const lostSlot = {
  error: new RegExp(
    `${NO_LONGER_AVAILABLE.source}|Cannot obtain valid replication slot|slot has been invalidated|can no longer (get changes from|access) replication slot`,
  ),
  advice: (config: ConnectorConfig): string =>
    'If you have changed slot.name, change it back. A restart does not help if PostgreSQL has given up the replication slot. If pg_replication_slots has wal_status "lost" for it, ' +
    `drop it with SELECT pg_drop_replication_slot('${slotOf(config)}').`,
};

const source = {
  type: 'source',
  defaults: (connector, { earlier }) => ({
    ...(hasNotifications(connector.config) && { [NOTIFICATION_TOPIC]: notificationTopicOf(connector) }),
    // The names of the MBeans have only the topic prefix. A task whose names are taken on its worker waits for minutes before it starts.
    ...(earlier.some((other) => prefixOf(other) === prefixOf(connector.config)) && { 'custom.metric.tags': `connector=${connector.name}` }),
  }),
  clients: signalClients,
  topics: metadataTopics,
  output: outputBy(null),
  heartbeats: heartbeatsOf,
  changeWarnings: sourceChangeWarnings,
  silentSkips: (config) =>
    SKIP_KEYS.filter((key) => /^(skip|ignore)$/i.test(config[key] ?? '')).map((key) => ({ key, fix: 'set it to warn' })),
  lostPosition: [
    { error: NO_LONGER_AVAILABLE, advice: () => 'The database has deleted the changes after its offsets. Keep its log for longer.' },
  ],
} satisfies Omit<ConnectorProfile, 'classes'>;

const relationalSource = {
  ...source,
  defaults: (connector, context) => ({ ...source.defaults(connector, context), [CONVERSION_MODE]: 'fail' }),
  truncations: (config) => sourceTruncations(config, hasDefaultTopicNames(config)),
  badValue: {
    error: /Failed to properly convert data value/,
    advice: `Choose a mapping that fits the value, such as decimal.handling.mode: double for NaN, which keeps 15 digits of every decimal. To write null instead, set ${CONVERSION_MODE}: warn`,
  },
  changeWarnings: (before, after) => [...sourceChangeWarnings(before, after), ...newDefaultWarnings(before, after)],
} satisfies Omit<ConnectorProfile, 'classes'>;

/** The log of these databases has no column names, so the connector records every DDL statement. */
const sourceWithHistory = {
  ...relationalSource,
  defaults: (connector, context) => ({
    ...relationalSource.defaults(connector, context),
    ...(hasKafkaHistory(connector.config) && {
      [HISTORY_TOPIC]: historyTopicOf(connector),
      // Up to Debezium 3.0 the default is 1, with which a leader's crash can lose a DDL statement.
      [`${HISTORY}.producer.acks`]: 'all',
    }),
  }),
  missingTopic: /Creation of database schema history topic failed/,
  lostPosition: [
    ...source.lostPosition,
    {
      error:
        /whose schema isn't known to this connector|history topic is missing|history topic or its content is fully or partially missing/,
      advice: () =>
        'A restart does not help: its schema history has lost records, or lacks a table. Check that its database user may read that table.',
    },
  ],
  clients: (connector) => [...historyClients(connector), ...signalClients(connector)],
  topics: (connector) => {
    const { config } = connector;
    const hasSchemaChanges = hasDefaultTopicNames(config) && isTrue(config['include.schema.changes'] ?? 'true');
    return [...metadataTopics(connector), ...writtenIf(hasSchemaChanges, 'topic.prefix', prefixOf(config))];
  },
} satisfies Omit<ConnectorProfile, 'classes'>;

function postgresClaims({ config }: NamedConfig): readonly Claim[] {
  const [server, slot] = [serverOf(config, '5432'), slotOf(config)];
  const slotClaim = {
    resource: `replication slot ${slot} on ${server}`,
    key: 'slot.name',
    isExclusive: true,
    ifShared: 'the one that holds the slot discards the changes of the other',
    ifAbandoned: `makes PostgreSQL keep WAL until the disk is full. Drop it with SELECT pg_drop_replication_slot('${slot}')`,
  };
  const publicationClaim = {
    resource: `publication ${publicationOf(config)} of ${server}/${config['database.dbname'] ?? ''}`,
    key: 'publication.name',
    ifShared: 'each removes the tables of the other from it',
  };
  return config['publication.autocreate.mode'] === 'filtered' ? [slotClaim, publicationClaim] : [slotClaim];
}

const binlogSource: ConnectorProfile = {
  ...sourceWithHistory,
  classes: ['mysql.MySql', 'mariadb.MariaDb'].map(classOf),
  defaults: (connector, context) => ({
    ...sourceWithHistory.defaults(connector, context),
    // Any id will do that no other replica has. Those that people choose are small.
    [SERVER_ID]: String(2 ** 30 + (crc32(`${context.cluster}/${connector.name}`) % 2 ** 30)),
  }),
  output: outputBy('table.include.list'),
  claims: ({ config }) => {
    const id = config[SERVER_ID];
    const ifShared = 'the database disconnects each when the other connects';
    return id === undefined
      ? []
      : [{ resource: `server id ${id} on ${serverOf(config, '3306')}`, key: SERVER_ID, isExclusive: true, ifShared }];
  },
};

export const debezium: PluginFamily = {
  connectors: [
    {
      ...relationalSource,
      classes: [classOf('postgresql.Postgres')],
      defaults: (connector, context) => ({
        ...relationalSource.defaults(connector, context),
        ...(connector.config['post.processors'] === undefined && RESELECT_LARGE_VALUES),
      }),
      output: outputBy('table.include.list'),
      claims: postgresClaims,
      changeWarnings: (before, after) => [...postgresChangeWarnings(before, after), ...newDefaultWarnings(before, after)],
      lostPosition: [lostSlot],
    },
    { ...source, classes: [classOf('mongodb.MongoDb')], output: outputBy('collection.include.list') },
    binlogSource,
    { ...sourceWithHistory, classes: ['sqlserver.SqlServer', 'oracle.Oracle', 'db2.Db2', 'informix.Informix'].map(classOf) },
    { type: 'sink', classes: [classOf('jdbc.JdbcSink')], truncations: sinkTruncations },
  ],
  // A snapshot starts over after a restart, unless it is incremental.
  unfinishedOffset: /"snapshot":(true|"(?!INCREMENTAL|false)\w+")(?!.*"snapshot_completed":true)/,
  skipWarning: new RegExp(`${DROPPED_EVENT.source}|${DROPPED_VALUE.source}`),
  // Each connector is published as an archive with its drivers, which its POM leaves out.
  packaging: (group, artifact) =>
    group === 'io.debezium' && artifact.startsWith('debezium-connector-') ? { type: 'tar.gz', classifier: 'plugin' } : undefined,
  keepsTopic: (type, settings) =>
    /^io\.debezium\..*\.ExtractNew(Record|Document)State$/.test(type) && settings['route.by.field'] === undefined,
};

// The connections, topics and ACLs that fams-ops derives for a plugin's own Kafka clients and for dead letter topics.
import { describe, expect, it } from 'vitest';
import { withPrefix } from '../../../../src/features/connect/model/config-values.js';
import { describeTopicDrift } from '../../../../src/model/queries/topic-drift.js';
import type { ConnectorConfig } from '../../../../src/features/connect/model/settings.js';
import { connectorPrincipals } from '../../../../src/features/connect/model/principals.js';
import { findTopicDeletionBlocker } from '../../../../src/flows/topics/delete.js';
import type { Cluster, Topic } from '../../../../src/model/cluster.js';
import {
  clusterWith,
  deployedFrom,
  mysqlSource,
  otherSource,
  postgresSource,
  review,
  sink,
  textWith,
} from '../../../support/connect/connect-inventory.js';
import { problemsOf } from '../../inventory/read.js';
import { isSink } from '../../../../src/features/connect/model/connector-type.js';

const HISTORY = 'schema.history.internal';
const DEAD_LETTERS = { topics: 'in.orders', 'errors.deadletterqueue.topic.name': 'bad' };

const configOf = (cluster: Cluster, i = 0): ConnectorConfig => deployedFrom(cluster)[i]?.config ?? {};
const derivedIn = ({ topics }: Cluster): readonly Topic[] => topics.filter(({ derived }) => derived);

const connectionAt = (prefix: string): ConnectorConfig => ({
  [`${prefix}bootstrap.servers`]: '${kafka:bootstrap.servers}',
  [`${prefix}security.protocol`]: 'SSL',
  [`${prefix}ssl.keystore.location`]: '${keystore:a}',
  [`${prefix}ssl.truststore.location`]: '${kafka:ssl.truststore.location}',
});

describe('a Debezium source', () => {
  it('gets its clients, topics and ACLs without a key for them', () => {
    const features = { 'signal.enabled.channels': 'source,kafka', 'notification.enabled.channels': 'sink', 'heartbeat.interval.ms': '1' };
    const cluster = clusterWith([mysqlSource('a', features)]);
    for (const prefix of [`${HISTORY}.producer.`, `${HISTORY}.consumer.`, 'signal.consumer.'])
      expect(configOf(cluster)).toMatchObject(connectionAt(prefix));
    const written = ['schema-history.a', 'notifications.a', '__debezium-heartbeat.db', 'db'];
    expect(derivedIn(cluster).map(({ name }) => name)).toEqual(written.toSpliced(1, 0, 'db-signal'));
    expect(connectorPrincipals(cluster)).toMatchObject([
      {
        read: ['schema-history.a', 'db-signal', 'fams-ops-connect-offsets'],
        write: [...written, 'fams-ops-connect-offsets'],
        groups: ['cdc', 'cdc-*', 'db-schemahistory', 'kafka-signal'],
      },
    ]);
  });

  it('keeps its schema history for ever, also if the inventory declares the topic', () => {
    const { topics } = clusterWith([mysqlSource('a'), mysqlSource('b')], { topics: [{ name: 'schema-history.b' }] });
    expect(topics.filter(({ name }) => name.startsWith('schema-history.')).map(({ config }) => config['retention.ms'])).toEqual([
      '-1',
      '-1',
    ]);
  });

  it('writes its schema history with acks=all, unless the inventory says otherwise', () => {
    const key = `${HISTORY}.producer.acks`;
    const cluster = clusterWith([mysqlSource('a'), mysqlSource('b', { [key]: '1' })]);
    expect([configOf(cluster)[key], configOf(cluster, 1)[key]]).toEqual(['all', '1']);
  });

  it('keeps "topics delete" from its schema history until it is stopped', () => {
    const blockerIf = (state: 'running' | 'stopped'): string | undefined =>
      findTopicDeletionBlocker('schema-history.a', clusterWith([mysqlSource('a', {}, { state })]))?.why;
    expect([blockerIf('running'), blockerIf('stopped')]).toEqual([expect.stringContaining('connector a'), undefined]);
  });

  const ownConnection = (servers: string): Cluster => {
    const clients = ['producer', 'consumer'].map((client) => `${HISTORY}.${client}`);
    const config = Object.fromEntries(clients.map((client) => [`${client}.security.protocol`, 'SASL_SSL']));
    const secretsEnv = Object.fromEntries(clients.map((client) => [`${client}.sasl.jaas.config`, 'LOGIN']));
    const history = { [`${HISTORY}.kafka.bootstrap.servers`]: servers, [`${HISTORY}.kafka.topic`]: 'history' };
    return clusterWith([mysqlSource('a', { ...config, ...history }, { secretsEnv })]);
  };

  it('keeps its history topic, but not its own connection to this cluster', () => {
    const cluster = ownConnection('kafka.test:9093');
    expect(configOf(cluster)).toEqual(configOf(clusterWith([mysqlSource('a', { [`${HISTORY}.kafka.topic`]: 'history' })])));
    expect(cluster.connect?.connectors[0]?.secretsEnv).toEqual({});
    expect(review(cluster)).toEqual({ refusals: [], notes: [expect.stringContaining('is ignored')] });
  });

  it.each(['other.test:9093', 'kafka.test:19093'])('keeps its connection to the other cluster at %s', (servers) => {
    const cluster = ownConnection(servers);
    expect(Object.values(withPrefix(configOf(cluster), 'schema.history.')).join()).not.toContain('${kafka:');
    expect([derivedIn(cluster).map(({ name }) => name), review(cluster).notes]).toEqual([['db'], []]);
  });

  it('has a server id and MBean names that differ from those of its copy, which does not change it', () => {
    const cluster = clusterWith([mysqlSource('a'), mysqlSource('b')]);
    for (const key of ['database.server.id', 'custom.metric.tags']) expect(configOf(cluster, 1)[key]).not.toBe(configOf(cluster)[key]);
    expect(configOf(cluster)).toEqual(configOf(clusterWith([mysqlSource('a')])));
  });

  it('gets no further key if it has no client of its own', () => {
    expect(
      Object.keys(configOf(clusterWith([postgresSource('a', { 'skipped.operations': 't' })]))).filter((key) =>
        /bootstrap|history|signal|slot/.test(key),
      ),
    ).toEqual([]);
  });
});

it('connects the clients that kafkaClients lists, and refuses a key that it would replace', () => {
  expect(configOf(clusterWith([otherSource('a', {}, { kafkaClients: ['own.'] })]))).toMatchObject(connectionAt('own.'));
  const conflicts = otherSource('a', { 'own.security.protocol': 'PLAINTEXT' }, { kafkaClients: ['own.', 'producer.override.'] });
  expect(problemsOf(textWith([conflicts])).join()).toMatch(/is set by kafkaClients.*is a client of Connect/);
});

it('knows that a MirrorMaker connector with the key topics is a source', () => {
  expect(isSink({ config: { 'connector.class': 'MirrorCheckpointConnector', topics: 'orders' } })).toBe(false);
});

describe('a dead letter topic', () => {
  it.each([
    [1_000_000, 16_777_216],
    [20_000_000, 40_000_000],
  ])('fits one broker and an input topic with a limit of %i bytes', (limit, bytes) => {
    const cluster = clusterWith([sink('a', DEAD_LETTERS)], { topics: [{ name: 'in.orders', config: { 'max.message.bytes': limit } }] });
    expect(derivedIn(cluster)).toMatchObject([{ name: 'bad', replicationFactor: 1, config: { 'max.message.bytes': String(bytes) } }]);
    const { 'producer.override.max.request.size': request, 'producer.override.buffer.memory': buffer = 32 << 20 } = configOf(cluster);
    expect([Number(request), Number(buffer) > bytes, connectorPrincipals(cluster)[0]?.write]).toEqual([bytes, true, ['bad']]);
  });

  it('keeps the partitions, the configs and a higher limit that it already has', () => {
    const partitions = [0, 1].map((partition) => ({ partition, leader: 1, replicas: [1], isr: [1] }));
    const driftWith = (config: ConnectorConfig): readonly string[] =>
      derivedIn(clusterWith([sink('a', DEAD_LETTERS)])).flatMap((topic) => describeTopicDrift(topic, { name: 'bad', partitions, config }));
    expect(driftWith({ 'retention.ms': '5', 'max.message.bytes': '99000000' })).toEqual([]);
    expect(driftWith({})).toEqual(['max.message.bytes is unset, expected 16777216']);
  });

  it("gives no access to the cluster's own topics", () => {
    const config = { ...DEAD_LETTERS, 'errors.deadletterqueue.topic.name': 'fams-ops-connect-configs' };
    expect(problemsOf(textWith([sink('a', config)])).join()).toContain('is reserved for the cluster itself');
  });
});

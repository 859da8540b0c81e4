// Validation of Kafka 4 configs in the inventory: values, keys that fams-ops manages, and keys from earlier releases.
import { describe, expect, it } from 'vitest';
import { NEWEST_RELEASE_CONFIG_KEYS, numericBrokerDefaults } from '../../../../../src/kafka/kraft/config/keys.js';
import { configDefsOf } from '../../../../../src/kafka/kraft/releases/settings.js';
import { NEWEST_VERSION } from '../../../../../src/kafka/kraft/releases/versions.js';
import { zkBrokerConfigKeys as keysOf08, zkTopicConfigKeys as topicKeysOf08 } from '../../../../../src/kafka/zk/config/keys.js';
import { configProblems } from '../../../../support/fixtures/config-problems.js';

const tables = [NEWEST_RELEASE_CONFIG_KEYS.broker, NEWEST_RELEASE_CONFIG_KEYS.controller, NEWEST_RELEASE_CONFIG_KEYS.topic];

describe.each(tables)('the keys of $of', (table) => {
  const { known, owned, renamed = {}, dropped = [] } = table;

  it('have consistent lists of managed, renamed and removed keys', () => {
    expect(Object.keys(owned).filter((key) => known[key] === undefined)).toEqual([]);
    expect(Object.values(renamed).filter((key) => known[key] === undefined)).toEqual([]);
    expect(Object.keys(known).filter((key) => key in renamed || dropped.some(({ regex }) => regex.test(key)))).toEqual([]);
  });

  it("accept Kafka's default values", () => {
    const defaults = Object.entries(configDefsOf(NEWEST_VERSION)[table === NEWEST_RELEASE_CONFIG_KEYS.topic ? 'topic' : 'server']).flatMap(
      ([key, { default: value }]) => (value === undefined || owned[key] !== undefined ? [] : [[key, value] as const]),
    );
    expect(defaults.length).toBeGreaterThan(30);
    expect(defaults.flatMap(([key, value]) => configProblems(table, key, value))).toEqual([]);
  });
});

it.each([
  ['num.io.threads', '8', undefined],
  ['num.io.threads', '0', 'must be at least 1'],
  ['auto.create.topics.enable', 'false', undefined],
  ['auto.create.topics.enable', 'no', 'must be true or false. Use false.'],
  ['log.cleaner.min.cleanable.ratio', '0.3', undefined],
  ['log.cleaner.min.cleanable.ratio', '1.5', 'must be between 0 and 1'],
  ['log.segment.bytes', '1048576', undefined],
  ['log.segment.bytes', '1048575', 'must be at least 1048576 (1 MiB)'],
  ['offsets.topic.replication.factor', '32768', 'must be at most 32767'],
  ['compression.type', 'zstd', undefined],
  ['compression.type', 'brotli', 'must be one of uncompressed, zstd, lz4, snappy, gzip, producer'],
  ['compression.gzip.level', '-1', undefined],
  ['compression.gzip.level', '0', 'must not be 0'],
  ['log.cleanup.policy', 'compact,delete', undefined],
  ['log.cleanup.policy', 'none', 'must be a list of compact, delete'],
  ['log.retention.ms', '-1', undefined],
  ['log.retention.ms', '0', 'must not be 0'],
  ['max.connections.per.ip.overrides', '10.0.0.1:5,shop:200', undefined],
  ['max.connections.per.ip.overrides', 'shop', 'must be a list of HOST:NUMBER'],
  ['config.providers.file.class', 'org.apache.kafka.common.config.provider.FileConfigProvider', undefined],
])('%s=%s: %s', (key, value, problem) => {
  expect(configProblems(NEWEST_RELEASE_CONFIG_KEYS.broker, key, value)[0]).toBe(problem);
});

it.each([
  ['listeners', "Remove this line: it is derived from the host's address, ports and access."],
  ['ssl.keystore.location', 'Remove this line: TLS is derived from the tls and access settings.'],
  ['listener.name.client.scram-sha-512.sasl.jaas.config', 'Remove this line: it is derived from the access setting.'],
])('%s cannot be set in the inventory', (key, hint) => {
  expect(configProblems(NEWEST_RELEASE_CONFIG_KEYS.broker, key, 'a')).toEqual([`cannot be set in the inventory. ${hint}`]);
});

it("a controller's log.dirs is derived from controller.dataDir", () => {
  expect(configProblems(NEWEST_RELEASE_CONFIG_KEYS.controller, 'log.dirs', '/data')).toEqual([
    'cannot be set in the inventory. Remove this line: it is derived from controller.dataDir.',
  ]);
});

/** The keys that 3.9 defines and 4.4 does not, except `zookeeper.*` and `password.encoder.*`. */
const REMOVED_SINCE_39 = `auto.include.jmx.reporter broker.id.generation.enable control.plane.listener.name controlled.shutdown.max.retries
  controlled.shutdown.retry.backoff.ms delegation.token.master.key eligible.leader.replicas.enable group.share.max.groups
  inter.broker.protocol.version leader.imbalance.per.broker.percentage log.message.downconversion.enable log.message.format.version
  log.message.timestamp.difference.max.ms offsets.commit.required.acks reserved.broker.max.id`.split(/\s+/);
const TOPIC_KEYS_REMOVED_SINCE_39 = ['message.downconversion.enable', 'message.format.version', 'message.timestamp.difference.max.ms'];

describe('a key from an earlier release', () => {
  it.each([
    ['host.name', "Remove this line: it is derived from the host's address, ports and access."],
    ['zookeeper.connect', 'Remove this line: this release does not use ZooKeeper.'],
    ['zookeeper.session.timeout.ms', 'Remove this line: this release does not use ZooKeeper.'],
    ['log.message.format.version', 'Remove this line: this release supports only one record format.'],
    ['log.message.timestamp.difference.max.ms', 'This config has been renamed to "log.message.timestamp.before.max.ms".'],
  ])('%s', (key, hint) => {
    expect(configProblems(NEWEST_RELEASE_CONFIG_KEYS.broker, key, '1')).toEqual([`unknown config for Kafka 4.4.0. ${hint}`]);
  });

  it('is still valid or has a hint, for brokers and for topics', () => {
    const hasHint = /^(?:cannot be set in the inventory|unknown config for .*\. (?:Remove this line|This config has been renamed))/;
    const withoutHint = [
      ...[...Object.keys(keysOf08.known), ...REMOVED_SINCE_39].map((key) => [NEWEST_RELEASE_CONFIG_KEYS.broker, key] as const),
      ...[...Object.keys(topicKeysOf08.known), ...TOPIC_KEYS_REMOVED_SINCE_39].map(
        (key) => [NEWEST_RELEASE_CONFIG_KEYS.topic, key] as const,
      ),
    ].filter(([table, key]) => table.known[key] === undefined && !hasHint.test(configProblems(table, key, '1')[0] ?? ''));
    expect(withoutHint.map(([, key]) => key)).toEqual([]);
  });
});

it('numeric defaults omit replica.fetch.max.bytes, which need not cover message.max.bytes in this release', () => {
  const numbers = numericBrokerDefaults();
  expect(numbers).toMatchObject({ 'replica.lag.time.max.ms': 30_000, 'log.cleaner.dedupe.buffer.size': 134_217_728 });
  expect(Object.keys(numbers)).not.toContain('replica.fetch.max.bytes');
  expect(Object.values(numbers).filter(Number.isNaN)).toEqual([]);
});

// Compares the Kafka 4 config tables with Kafka's own config definitions: keys, defaults and validation.

// @module-tag mvn
// @module-tag javac
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, test } from 'vitest';
import { NEWEST_RELEASE_CONFIG_KEYS } from '../../src/kafka/kraft/config/keys.js';
import { staticNodeConfig } from '../../src/kafka/kraft/config/node-config.js';
import { configDefsOf } from '../../src/kafka/kraft/releases/settings.js';
import { featureTableOf, NEWEST_VERSION, SHIPPED_VERSIONS } from '../../src/kafka/kraft/releases/versions.js';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { topicDefaultsOf } from '../support/fixtures/node-config.js';
import type { ConfigKeyTable } from '../../src/model/component.js';
import { configProblems } from '../support/fixtures/config-problems.js';
import { KAFKA_4_SOFTWARE, softwareJars } from '../support/clients/kafka-jars.js';

const PROGRAM = fileURLToPath(new URL('../support/java/KafkaSettings.java', import.meta.url));
const GENERATOR = fileURLToPath(new URL('../../scripts/KafkaRelease.java', import.meta.url));

type Properties = Readonly<Record<string, string>>;
type KafkaResult = { readonly refused: string } | { readonly topic: Properties };

/** Sample server.properties contents, from which the topic defaults are derived. */
const SERVERS: readonly Properties[] = [
  {},
  { 'log.retention.hours': '24', 'log.roll.hours': '2', 'log.roll.jitter.hours': '1', 'min.insync.replicas': '2' },
  { 'log.retention.hours': '24', 'log.retention.minutes': '90', 'log.roll.jitter.ms': '5', 'log.cleanup.policy': 'compact,delete' },
  { 'log.retention.minutes': '-1', 'log.retention.bytes': '1000', 'message.max.bytes': '2000000', 'compression.type': 'zstd' },
  { 'log.retention.hours': '-1', 'log.flush.scheduler.interval.ms': '3000' },
  { 'log.retention.ms': '5', 'log.retention.hours': '9', 'log.flush.scheduler.interval.ms': '3000', 'log.flush.interval.ms': '1000' },
];

/** Values of every type. The values around each key's limits are added below. */
const SAMPLE_VALUES = ['-2', '-1', '0', '1', '5', '2147483648', '0.5', 'true', 'a', 'a:1', 'producer', 'INFO'];
const trialsOf = (of: 'server' | 'topic', table: ConfigKeyTable) =>
  Object.entries(table.known)
    .filter(([key]) => table.owned[key] === undefined && key !== 'log.dirs')
    .flatMap(([key, { min, max, values = [] }]) => {
      const limits = [min, max].flatMap((limit) => (limit === undefined ? [] : [limit - 1, limit, limit + 1]));
      return [...new Set([...SAMPLE_VALUES, ...values, ...limits.map(String)])].map((value) => ({ of, table, key, value }));
    });
const trials = [...trialsOf('server', NEWEST_RELEASE_CONFIG_KEYS.broker), ...trialsOf('topic', NEWEST_RELEASE_CONFIG_KEYS.topic)];

let kafkaResults: readonly KafkaResult[];

beforeAll(async () => {
  const quiet = ['-Dorg.apache.logging.log4j.level=OFF', '-XX:TieredStopAtLevel=1'];
  const args = [...quiet, '-cp', join(await softwareJars(KAFKA_4_SOFTWARE), '*'), PROGRAM];
  const java = promisify(execFile)('java', args, { maxBuffer: 1 << 28 });
  const inputs = [...SERVERS.map((server) => ({ server })), ...trials.map(({ of, key, value }) => ({ [of]: { [key]: value } }))];
  java.child.stdin?.end(inputs.map((lines) => `${JSON.stringify(lines)}\n`).join(''));
  const lines = (await java).stdout.trim().split('\n');
  kafkaResults = lines.map((line) => JSON.parse(line) as KafkaResult);
});

test.each(IS_FULL_RUN ? SHIPPED_VERSIONS : [NEWEST_VERSION])(
  "the config table and feature levels of %s match Kafka's jars",
  async (version) => {
    const jars = join(await softwareJars({ version, scala: '2.13' }), '*');
    const { stdout } = await promisify(execFile)('java', [
      '-Dorg.apache.logging.log4j.level=OFF',
      '-XX:TieredStopAtLevel=1',
      '-cp',
      jars,
      GENERATOR,
    ]);
    expect({ configs: configDefsOf(version), features: featureTableOf(version) }).toEqual(JSON.parse(stdout));
  },
);

test('the derived topic defaults match those of a broker', () => {
  expect(SERVERS.map((lines) => ({ topic: topicDefaultsOf(staticNodeConfig, lines) }))).toEqual(kafkaResults.slice(0, SERVERS.length));
});

describe('a config value that fams-ops', () => {
  const comparisons = () =>
    trials.map(({ of, table, key, value }, i) => {
      const kafkaResult = kafkaResults[SERVERS.length + i];
      if (kafkaResult === undefined) throw new Error(`no result for ${key}=${value}`);
      return {
        name: `${of} ${key}`,
        key,
        ours: configProblems(table, key, value)[0],
        kafka: 'refused' in kafkaResult ? kafkaResult.refused : null,
      };
    });

  test('accepts is accepted by Kafka, unless it conflicts with another key or names a missing class', () => {
    const hasExternalCause = (key: string, text: string): boolean =>
      /[Cc]lass .*found/.test(text) ||
      (text.match(/[a-z]+(?:\.[a-z]+)+/g) ?? []).some((other) => other !== key && other in NEWEST_RELEASE_CONFIG_KEYS.broker.known);
    const refused = comparisons().flatMap(({ name, key, ours, kafka }) =>
      ours === undefined && kafka !== null && !hasExternalCause(key, kafka) ? [name] : [],
    );
    // The first must include "classic"; the second requires remote.log.storage.system.enable.
    expect([...new Set(refused)]).toEqual(['server group.coordinator.rebalance.protocols', 'topic remote.storage.enable']);
  });

  test('rejects is rejected by Kafka too, or is known to cause problems later', () => {
    const stricter = comparisons().flatMap(({ name, ours, kafka }) => (ours !== undefined && kafka === null ? [name] : []));
    expect([...new Set(stricter)]).toEqual([
      'server default.replication.factor',
      'server log.retention.hours',
      'server log.retention.minutes',
      'server log.retention.ms',
      'server metrics.recording.level',
      'server kafka.csv.metrics.reporter.enabled',
    ]);
  });
});

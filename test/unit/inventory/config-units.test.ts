// Tests units in Kafka's configs: they give the same cluster as the plain number, and a wrong one is refused at its line.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { configKeyJsonSchemas } from '../../../src/inventory/schema/config-keys.js';
import { convertConfigValue } from '../../../src/inventory/text/config-quantities.js';
import { kraftConfigKeysOf } from '../../../src/kafka/kraft/config/keys.js';
import { zkBrokerConfigKeys, zkTopicConfigKeys } from '../../../src/kafka/zk/config/keys.js';
import { configUnitOf, humanConfigValue } from '../../../src/model/queries/config-units.js';
import { formatDeployPlan } from '../../../src/views/plan.js';
import { parse, problemsOf, warningsOf } from './read.js';

const SEEDED = { seed: 80_001, numRuns: 300 };
const LONG = { type: 'long' } as const;

const inventory = (version: string, broker: string, topic = '', host = ''): string =>
  [
    'cluster: units',
    `hosts: [{ address: h1, kafka: { config: { ${host} } } }]`,
    `kafka: { version: ${version}, config: { ${broker} } }`,
    `topics: [{ name: orders, config: { ${topic} } }]`,
  ].join('\n');

describe.each(['0.8.2.1', '4.4.0'])('units on Kafka %s', (version) => {
  it('give the cluster that the plain numbers give', () => {
    const withUnits = inventory(
      version,
      'log.retention.hours: 2w, offsets.retention.minutes: 1.5d, leader.imbalance.check.interval.seconds: 5m',
      'retention.ms: 30d, retention.bytes: 50GB, segment.bytes: 1 GiB',
      'log.cleaner.dedupe.buffer.size: 64MiB, log.cleaner.io.max.bytes.per.second: 5MB/s',
    );
    const plain = inventory(
      version,
      'log.retention.hours: 336, offsets.retention.minutes: 2160, leader.imbalance.check.interval.seconds: 300',
      'retention.ms: 2592000000, retention.bytes: 50000000000, segment.bytes: 1073741824',
      'log.cleaner.dedupe.buffer.size: 67108864, log.cleaner.io.max.bytes.per.second: 5000000',
    );
    expect(parse(withUnits)).toEqual(parse(plain));
  });

  it.each([
    ['retention.ms: 1m', 'is ambiguous: "m" could mean minutes or months  Use 1min, or days for months, such as 30d.'],
    ['flush.ms: 1M', 'is ambiguous: "M" could mean minutes or months'],
    ['retention.ms: 50GB', 'is a size, but this config is a duration'],
    ['retention.ms: 1x', 'is not a valid duration  Use a number of milliseconds, or a number with ms, s, min, h, d or w'],
    ['retention.ms: 12h1d', 'is not a valid duration'],
    ['retention.ms: -1d', 'is not a valid duration'],
    ['retention.ms: 0.5ms', 'is not a whole number of milliseconds'],
    ['retention.ms: 9999999999999999999w', 'must be at most 9223372036854775807'],
    ['retention.bytes: 30d', 'is a duration, but this config is a size'],
    ['retention.bytes: 1m', 'has the ambiguous unit "m"  Use 1MB (powers of 1000) or 1MiB (powers of 1024).'],
    ['retention.bytes: 5Gi', 'has the ambiguous unit "Gi"  Use 5GiB (powers of 1024).'],
    ['retention.bytes: 50Gb', 'has the ambiguous unit "Gb"'],
    ['retention.bytes: 5MB/s', 'is not a valid size'],
    ['retention.bytes: unlimited', 'For no limit, use -1.'],
    ['segment.bytes: 2GiB', 'must be at most 2147483647 (2.1 GB)  2GiB is 2147483648 bytes.'],
    ['min.insync.replicas: 2s', 'must be an integer'],
  ])('refuse %s at its line', (entry, message) => {
    const problems = problemsOf(inventory(version, '', entry));
    expect(problems).toEqual([expect.stringContaining(message)]);
    expect(problems[0]).toMatch(/^4:/);
  });

  it('refuse a duration that the key cannot express', () => {
    expect(problemsOf(inventory(version, 'log.retention.hours: 90min'))).toEqual([
      expect.stringContaining('is not a whole number of hours'),
    ]);
  });
});

it("refuses a retention that overflows Kafka 0.8's int, and suggests no -1 there", () => {
  expect(problemsOf(inventory('0.8.2.1', 'log.retention.ms: 30d', 'retention.ms: forever'))).toEqual([
    expect.stringContaining('must be at most 2147483647 (25 d)  30d is 2592000000 milliseconds.'),
    expect.stringMatching(/such as 30d\.$/),
  ]);
});

it("converts a controller's configs, and leaves a key that it does not know as written", () => {
  const controller = 'controller: { allowUnknown: [plugin.wait.ms], config: { metadata.max.retention.ms: 1w, plugin.wait.ms: 5s } }';
  const [host] = parse(`${inventory('4.4.0', '')}\n${controller}`).cluster.hosts;
  expect(host?.settings.controller?.config).toEqual({ 'metadata.max.retention.ms': '604800000', 'plugin.wait.ms': '5s' });
});

it.each(['0.8.2.1', '4.4.0'])('warns on Kafka %s of a timeout that looks like seconds, unless it has a unit', (version) => {
  expect(warningsOf(inventory(version, 'connections.max.idle.ms: 600'))).toEqual([
    expect.stringContaining('is only 600 milliseconds  If you mean seconds, write 600s.'),
  ]);
  expect(warningsOf(inventory(version, 'connections.max.idle.ms: 600ms, log.cleaner.backoff.ms: 15'))).toEqual([]);
});

it.each([
  ['broker.session.timeout.ms: 9ms', '', 'kafka.config.broker.session.timeout.ms'],
  ['broker.heartbeat.interval.ms: 2000000', '', 'kafka.config.broker.heartbeat.interval.ms'],
  ['', 'broker.session.timeout.ms: 2s', 'controller.config.broker.session.timeout.ms'],
  ['group.max.session.timeout.ms: 1800', '', 'kafka.config.group.max.session.timeout.ms'],
])('refuses timeouts with which Kafka 4 starts but cannot work: %s %s', (broker, controller, path) => {
  expect(problemsOf(`${inventory('4.4.0', broker)}\ncontroller: { config: { ${controller} } }`)).toEqual([expect.stringContaining(path)]);
});

it("compares the heartbeat interval with the controllers' session timeout", () => {
  const controller = 'controller: { config: { broker.session.timeout.ms: 1min } }';
  expect(warningsOf(`${inventory('4.4.0', 'broker.heartbeat.interval.ms: 10s')}\n${controller}`)).toEqual([]);
});

it('has a JSON schema that accepts text for every key with a unit', () => {
  const { broker, topic } = kraftConfigKeysOf('4.4.0');
  const schemas = [...configKeyJsonSchemas([broker, topic, zkBrokerConfigKeys, zkTopicConfigKeys])].filter(([key]) => configUnitOf(key));
  expect(schemas.length).toBeGreaterThan(100);
  expect(schemas.filter(([, { type }]) => type?.includes('string') !== true)).toEqual([]);
});

describe('any quantity', () => {
  const MS = Object.entries({ ms: 1n, s: 1000n, min: 60_000n, h: 3_600_000n, d: 86_400_000n, w: 604_800_000n });
  const BYTES = Object.entries({ B: 1n, kB: 1000n, MB: 10n ** 6n, GB: 10n ** 9n, TB: 10n ** 12n, KiB: 1024n, GiB: 2n ** 30n });
  const KEYS = Object.entries({ 'a.ms': 1n, 'a.seconds': 1000n, 'a.minutes': 60_000n, 'a.hours': 3_600_000n });
  const count = fc.bigInt({ min: 0n, max: 10n ** 12n });

  it('of time is converted exactly or refused', async () => {
    const property = fc.property(count, fc.constantFrom(...MS), fc.constantFrom(...KEYS), (n, [unit, ms], [key, step]) => {
      const { text, fault } = convertConfigValue(key, `${n}${unit}`, LONG);
      expect(fault === undefined ? BigInt(text) * step : null).toBe((n * ms) % step === 0n ? n * ms : null);
      expect(convertConfigValue('a.bytes', `${n}${unit}`, LONG).fault).toBeDefined();
    });
    await fc.assert(property, SEEDED);
  });

  it('of bytes is converted exactly', async () => {
    const property = fc.property(count, fc.constantFrom(...BYTES), (n, [unit, bytes]) => {
      expect(convertConfigValue('a.bytes', `${n}${unit}`, LONG)).toEqual({ text: String(n * bytes) });
      expect(convertConfigValue('a.ms', `${n}${unit}`, LONG).fault).toBeDefined();
    });
    await fc.assert(property, SEEDED);
  });

  it('can be copied from a plan into the inventory, and is then within 5%', async () => {
    const property = fc.property(fc.integer({ min: 1 }), fc.constantFrom('retention.ms', 'retention.bytes'), (n, key) => {
      const { text } = convertConfigValue(key, humanConfigValue(key, String(n)) ?? '', LONG);
      expect(Math.abs(Number(text) - n) / n).toBeLessThanOrEqual(0.05);
    });
    await fc.assert(property, SEEDED);
  });

  it('becomes digits or stays as written', async () => {
    const property = fc.property(fc.string({ unit: fc.constantFrom(...'0129. -/dhmsiBGMk'.split('')) }), (written) => {
      const { text } = convertConfigValue('retention.bytes', written, LONG);
      expect(text === written || /^\d+$/.test(text)).toBe(true);
    });
    await fc.assert(property, SEEDED);
  });
});

it('shows the unit of a changed broker setting in the plan', () => {
  const diff = '-log.retention.hours=720\n+log.retention.hours=72\n+num.partitions=6';
  const action = { id: 'h1/file', kind: 'file', host: 'h1', component: 'kafka', summary: 'update', risks: [], diff } as const;
  expect(formatDeployPlan({ changes: 1, actions: [action], notes: [], unreachable: [] }, false)).toContain(
    '    -log.retention.hours=720 (30 d)\n    +log.retention.hours=72 (3 d)\n    +num.partitions=6\n',
  );
});

// Inventory parsing: defaults, config values and the file format.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { ComponentSettings, Host } from '../../../src/model/cluster.js';
import { HOME, parse, problemsOf, refused } from './read.js';

const MINIMAL = 'cluster: fams\nhosts: [192.168.1.1, 192.168.1.2, 192.168.1.3]\n';

const spark = (ports: Readonly<Record<string, number>>): ComponentSettings => ({ heap: '256m', ports, dirs: {}, config: {} });
const STREAMING = {
  'spark-master': spark({ master: 7077, masterWeb: 8080 }),
  'spark-worker': spark({ worker: 7078, workerWeb: 8081 }),
  producer: spark({}),
  calculator: spark({ driverWeb: 4040 }),
};

/** @param roles in addition to zookeeper and kafka */
const host = (address: string, ...roles: readonly (keyof typeof STREAMING)[]): Host => ({
  name: address,
  address,
  connection: 'ssh',
  ssh: {
    host: address,
    port: 22,
    user: 'fams',
    identityFile: null,
    passwordEnv: null,
    passphraseEnv: null,
    knownHosts: 'strict',
    knownHostsFile: `${HOME}/.ssh/known_hosts`,
    jump: null,
    given: [],
  },
  home: '/home/fams',
  java: { home: null },
  roles: ['zookeeper', 'kafka', ...roles],
  byDefault: true,
  ids: {},
  settings: {
    zookeeper: {
      heap: '256m',
      ports: { client: 2181, peer: 2888, election: 3888 },
      dirs: { dataDir: ['/home/fams/zk_data'] },
      config: { tickTime: '2000', initLimit: '5', syncLimit: '2' },
    },
    kafka: { heap: '512m', ports: { broker: 9092 }, dirs: { 'log.dirs': ['/home/fams/kafka-logs'] }, config: {} },
    ...Object.fromEntries(roles.map((role) => [role, STREAMING[role]])),
  },
});

describe('the minimal inventory', () => {
  it('has exactly the defaults of the article', () => {
    expect(parse(MINIMAL)).toEqual({
      cluster: {
        name: 'fams',
        file: 'i.yaml',
        hosts: [
          host('192.168.1.1', 'spark-master', 'spark-worker', 'calculator'),
          host('192.168.1.2', 'spark-worker'),
          host('192.168.1.3', 'spark-worker', 'producer'),
        ],
        software: {
          kafka: { version: '0.8.2.1', scala: '2.10', bundle: 'auto', sha256: null },
          spark: { version: '1.3.1', bundle: 'auto', sha256: null },
        },
        clients: null,
        access: 'open',
        users: [],
        chroot: '',
        topics: [
          {
            name: 'user-behavior-topic',
            partitions: 3,
            replicationFactor: 3,
            config: { 'min.insync.replicas': '2' },
            internal: false,
          },
          {
            name: 'fams-ops-probe',
            partitions: 3,
            replicationFactor: 3,
            config: { 'min.insync.replicas': '2', 'retention.ms': '600000', 'segment.ms': '60000' },
            internal: true,
          },
          {
            name: 'page-popularity-topic',
            partitions: 1,
            replicationFactor: 3,
            config: { 'min.insync.replicas': '2', 'retention.ms': '86400000', 'segment.ms': '3600000' },
            internal: true,
          },
          {
            name: 'fams-ops-snapshots',
            partitions: 1,
            replicationFactor: 3,
            config: {
              'min.insync.replicas': '2',
              'cleanup.policy': 'delete',
              'retention.ms': '3153600000000',
              'retention.bytes': '104857600',
              'segment.bytes': '10485760',
            },
            internal: true,
          },
        ],
        spark: {
          workerCores: null,
          workerMemory: '1g',
          programPorts: 7100,
          visitors: ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', 'fc00::/7'],
        },
        streaming: {
          producer: {
            topic: 'user-behavior-topic',
            everyMs: 5000,
            messages: [0, 50],
            pages: 100,
            clicks: [1, 5],
            stay: [0, 10],
            likes: [1, 1, 1],
            seed: null,
          },
          calculator: {
            topic: 'user-behavior-topic',
            intervalMs: 2000,
            top: 10,
            weights: { clicks: 0.8, stay: 0.8, like: 1 },
            zone: 'UTC',
            output: 'page-popularity-topic',
            cores: 2,
            driverMemory: '512m',
            executorMemory: '512m',
            maxRatePerPartition: 100_000,
          },
        },
        thresholds: {},
        hooks: { beforeHost: [], afterHost: [] },
      },
      warnings: [],
    });
  });

  it('is deeply frozen', () => {
    const unfrozen: string[] = [];
    const visit = (value: unknown, path: string): void => {
      if (typeof value !== 'object' || value === null) return;
      if (!Object.isFrozen(value)) unfrozen.push(path);
      for (const [key, inner] of Object.entries(value)) visit(inner, `${path}.${key}`);
    };
    visit(parse(MINIMAL), '');
    expect(unfrozen).toEqual([]);
  });

  it('matches inventory/article.yaml', () => {
    const text = readFileSync(new URL('../../../inventory/article.yaml', import.meta.url), 'utf8');
    expect(parse(text)).toEqual(parse(MINIMAL));
  });
});

describe('config values', () => {
  const configOf = (lines: string): Readonly<Record<string, string>> =>
    parse(`cluster: a\nhosts: [h]\nkafka:\n  config:\n${lines}\n`).cluster.hosts[0]?.settings.kafka?.config ?? {};

  it('keeps numbers that YAML would round or rewrite', () => {
    expect(configOf('    log.retention.bytes: 9223372036854775807\n    log.cleaner.min.cleanable.ratio: 0.50')).toEqual({
      'log.retention.bytes': '9223372036854775807',
      'log.cleaner.min.cleanable.ratio': '0.50',
    });
  });

  it.each(['TRUE', 'True', 'true'])('writes %s as Java reads it', (written) => {
    expect(configOf(`    log.cleaner.enable: ${written}`)).toEqual({ 'log.cleaner.enable': 'true' });
  });

  it.each([
    ['yes', 'Use true.'],
    ['off', 'Use false.'],
    ['"FALSE"', 'Use false.'],
  ])('suggests the correct boolean for %s', (written, hint) => {
    expect(problemsOf(`cluster: a\nhosts: [h]\nkafka: { config: { log.cleaner.enable: ${written} } }\n`)[0]).toContain(
      `must be true or false  ${hint}`,
    );
  });

  it('keeps the original text of a value behind an alias', () => {
    const { cluster } = parse(
      `cluster: a\nhosts:\n  - { address: x, kafka: &k { config: { num.partitions: 007 } } }\n  - { address: y, kafka: *k }\n`,
    );
    expect(cluster.hosts[1]?.settings.kafka?.config).toEqual({ 'num.partitions': '007' });
  });

  it('accepts unknown keys that are listed in allowUnknown, per host or globally', () => {
    const { cluster } = parse(
      `cluster: a\nhosts: [{ address: x, kafka: { allowUnknown: [b.c], config: { b.c: "$(id) ; 'q'", d.e: 1 } } }]\nkafka: { allowUnknown: [d.e] }\n`,
    );
    expect(cluster.hosts[0]?.settings.kafka?.config).toEqual({ 'b.c': "$(id) ; 'q'", 'd.e': '1' });
  });

  it('accepts an official archive over plain HTTP, because its checksum is known', () => {
    const urls = ['http://mirror.example/dist/kafka_2.10-0.8.2.1.tgz', 'http://mirror.example/spark-1.3.1-bin-hadoop2.6.tgz?near=1'];
    const { kafka, spark } = parse(`${MINIMAL}kafka: { bundle: "${urls[0] ?? ''}" }\nspark: { bundle: "${urls[1] ?? ''}" }\n`).cluster
      .software;
    expect([kafka.bundle, spark.bundle]).toEqual(urls);
  });

  it('reads the software and the thresholds', () => {
    const { cluster } = parse(
      `cluster: a\nhosts: [x]\nkafka: { version: 0.8.2.2, scala: "2.11", bundle: ./k.tgz, sha256: ${'A'.repeat(64)}, chroot: /k/1 }\nverify: { host.disk: { freePercent: 7.5 } }\n`,
    );
    expect(cluster.software.kafka).toEqual({ version: '0.8.2.2', scala: '2.11', bundle: 'k.tgz', sha256: 'a'.repeat(64) });
    expect([cluster.chroot, cluster.thresholds]).toEqual(['/k/1', { 'host.disk': { freePercent: 7.5 } }]);
  });
});

describe('the file format', () => {
  it.each([
    ['a byte order mark', `\uFEFF${MINIMAL}`],
    ['Windows line endings', MINIMAL.replaceAll('\n', '\r\n')],
    ['both', `\uFEFF${MINIMAL.replaceAll('\n', '\r\n')}`],
    ['no final newline', MINIMAL.trimEnd()],
    ['classic Mac line endings', MINIMAL.replaceAll('\n', '\r')],
  ])('tolerates %s', (_, text) => {
    expect(parse(text)).toEqual(parse(MINIMAL));
  });

  it.each(['```yaml', '~~~', '``` yml'])('reports a Markdown code fence as one problem: %s', (fence) => {
    expect(problemsOf(`${fence}\n${MINIMAL}${fence.slice(0, 3)}\n`)).toEqual([
      '1:1    a Markdown code fence is not valid YAML  Delete the lines that start with ``` or ~~~.',
    ]);
  });

  it.each([
    ['[10.0.0.1-3]', 'is an address range'],
    ['["10.0.0.1, 10.0.0.2"]', 'contains multiple addresses'],
    ['["http://10.0.0.1/"]', 'is a URL'],
    ['10.0.0.1, 10.0.0.2', 'must be a list, not a string'],
  ])('explains a malformed host list: %s', (hosts, message) => {
    expect(problemsOf(`cluster: a\nhosts: ${hosts}\n`).join()).toContain(message);
  });

  it('reports tab indentation without follow-up errors', () => {
    const text = 'cluster: a\nhosts:\n\t- name: n1\n\t  address: b\n\t  roles: [kafka]\n';
    expect(problemsOf(text)).toEqual(['3:1    invalid YAML: tab used for indentation  Indent with spaces.']);
  });

  it('counts columns as an editor does', () => {
    expect(problemsOf('\uFEFFcluster: A\r\nhosts: [b]\r\nx: 1\r\n').map((line) => line.split('  ')[0])).toEqual(['1:10', '3:1']);
  });

  it.each([
    ['flow', `a: ${'['.repeat(3000)}`],
    ['very long unclosed flow', '['.repeat(200_000)],
    ['blocks', '- '.repeat(100_000)],
    ['keys', '? '.repeat(50_000)],
    ['maps in one line', `a: { b: ${'c: '.repeat(50_000)} }`],
  ])('limits the nesting depth: %s', (_, text) => {
    expect(problemsOf(text)[0]).toContain('nested more than 24 levels deep');
  });

  it('limits the file size', () => {
    expect(problemsOf(`# ${'x'.repeat(1024 * 1024)}`)).toEqual([
      '1:1    the file is larger than 1 MiB  Check that this is the right file.',
    ]);
  });

  it('reports at most 100 problems', () => {
    const { problems } = refused(`cluster: a\nhosts: [b]\n${Array.from({ length: 500 }, (_, i) => `k${i}: 1`).join('\n')}\n`);
    expect(problems).toHaveLength(101);
    expect(problems.at(-1)?.message).toBe('and 400 more');
  });
});

describe('optional parts', () => {
  it('accepts a ZooKeeper ensemble without brokers, and adds no topics', () => {
    expect(parse('cluster: a\nhosts: [{ address: x, roles: [zookeeper] }]').cluster.topics).toEqual([]);
  });

  it('creates only the probe topic for an empty topic list', () => {
    expect(parse('cluster: a\nhosts: [x]\ntopics: []').cluster.topics.map((topic) => topic.name)).toEqual(['fams-ops-probe']);
  });
});

it('reports all problems in one error that points at the first', () => {
  const error = refused('cluster: A\nhosts: [b]\nx: 1\n');
  expect([error.code, error.exitCode, error.where, error.message]).toEqual([
    'INVENTORY_INVALID',
    2,
    { file: 'i.yaml', line: 1, column: 10 },
    'The inventory has 2 problems. Nothing was changed.',
  ]);
});

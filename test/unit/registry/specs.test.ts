// Component spec behaviour that the golden files in test/golden do not cover.
import { describe, expect, it } from 'vitest';
import { componentSpecOf, componentSpecs as all } from '../../../src/registry/specs.js';
import { specs } from '../../support/fixtures/specs.js';
import type { ComponentName } from '../../../src/model/cluster.js';
import { layoutOf, resolvedFor } from '../../support/fixtures/cluster.js';
import { topic } from '../../support/fixtures/evidence.js';

const hosts = (n: number): readonly string[] => [...Array(n).keys()].map((i) => `10.0.0.${i + 1}`);
const fileOf = (
  component: ComponentName,
  name: string,
  options: Parameters<typeof resolvedFor>[0],
  address = '10.0.0.1',
): readonly string[] =>
  layoutOf(resolvedFor(options), component, address)
    .files.filter(({ path }) => path.endsWith(`/${name}`))
    .flatMap(({ text }) => text.split('\n'));

describe('registry', () => {
  it('lists every component after its dependencies', () => {
    for (const [i, spec] of specs.entries()) {
      const before = specs.slice(0, i).map((one) => one.name);
      expect(spec.needs.filter((name) => !before.includes(name))).toEqual([]);
    }
  });

  it('suggests a name for an unknown component', () => {
    expect(componentSpecOf('kafka').name).toBe('kafka');
    expect(() => componentSpecOf('zokeeper')).toThrow(expect.objectContaining({ code: 'USAGE', todo: ['Did you mean "zookeeper"?'] }));
    expect(() => componentSpecOf('postgres')).toThrow(
      expect.objectContaining({ todo: [`Valid components: ${all.map(({ name }) => name).join(', ')}.`] }),
    );
  });
});

describe('default replication by broker count', () => {
  it.each([
    [1, 1, 1],
    [2, 2, 1],
    [3, 3, 2],
    [5, 3, 2],
  ])('%i brokers: factor %i, at least %i in sync', (n, factor, inSync) => {
    const lines = fileOf('kafka', 'server.properties', { hosts: hosts(n) });
    expect(lines).toContain(`default.replication.factor=${factor}`);
    expect(lines).toContain(`offsets.topic.replication.factor=${factor}`);
    expect(lines).toContain(`min.insync.replicas=${inSync}`);
  });
});

describe('every key of a rendered file', () => {
  it.each<[ComponentName, string]>([
    ['zookeeper', 'zookeeper.properties'],
    ['kafka', 'server.properties'],
  ])('of %s is known to its version', (component, name) => {
    const { known, owned, patterns } = componentSpecOf(component).keys;
    const keys = fileOf(component, name, { hosts: hosts(3) }).flatMap((line) => /^([^#=]+)=/.exec(line)?.[1] ?? []);
    expect(keys.length).toBeGreaterThan(8);
    expect(keys.filter((key) => !(key in known) && !(key in owned) && !patterns.some(({ regex }) => regex.test(key)))).toEqual([]);
  });
});

describe('fetch sizes', () => {
  it('follow the largest message.max.bytes of any broker', () => {
    const [first = '', ...others] = hosts(3);
    const raised = { address: first, settings: { kafka: { config: { 'message.max.bytes': '5000000' } } } };
    const options = { hosts: [raised, ...others] };
    expect(fileOf('kafka', 'server.properties', options, '10.0.0.2')).toContain('replica.fetch.max.bytes=10000000');
    expect(fileOf('kafka', 'consumer.properties', options, '10.0.0.2')).toContain('fetch.message.max.bytes=5000000');
  });

  it("of consumers follow a topic's larger max.message.bytes without restarting a broker", () => {
    const plain = resolvedFor({ hosts: hosts(3) });
    const topics = ['2000000', '1000'].map((size) => topic(`t${size}`, 1, 1, { 'max.message.bytes': size }));
    const [before, after] = [plain, { ...plain, cluster: { ...plain.cluster, topics } }].map((resolved) =>
      layoutOf(resolved, 'kafka', '10.0.0.1'),
    );
    const text = (layout = after): string => layout?.files.find(({ path }) => path.endsWith('/consumer.properties'))?.text ?? '';
    expect(text()).toContain('fetch.message.max.bytes=2000000\n');
    expect(text(before)).toContain('fetch.message.max.bytes=1048576\n');
    expect(after?.service.fingerprint).toBe(before?.service.fingerprint);
  });
});

describe('data directories', () => {
  const resolved = resolvedFor({ hosts: hosts(3) });
  const dataDir = (component: ComponentName) => layoutOf(resolved, component, '10.0.0.3').dataDirs[0];

  it.each<[ComponentName, readonly string[], boolean]>([
    ['zookeeper', [], false],
    ['zookeeper', ['myid', 'fams-ops.json', 'lost+found'], false],
    ['zookeeper', ['myid', 'version-2'], true],
    ['kafka', [], false],
    ['kafka', ['.lock', 'recovery-point-offset-checkpoint', 'replication-offset-checkpoint', 'fams-ops.json'], false],
    ['kafka', ['.fams-ops.json.fams-put.4711-815'], false],
    ['kafka', ['user-behavior-topic-0'], true],
    ['kafka', ['__consumer_offsets-12', '.lock'], true],
  ])('%s with %j holds data: %s', (component, entries, holds) => {
    expect(dataDir(component)?.holdsData(entries)).toBe(holds);
  });

  it('have an identity record', () => {
    expect(dataDir('zookeeper')?.record).toEqual({ schemaVersion: 1, cluster: 'fams', component: 'zookeeper', id: 3 });
    expect(dataDir('kafka')?.record).toEqual({ schemaVersion: 1, cluster: 'fams', component: 'kafka', id: 2 });
  });
});

it('binds no quorum ports for a standalone ZooKeeper server', () => {
  const ports = (n: number): readonly string[] =>
    layoutOf(resolvedFor({ hosts: hosts(n) }), 'zookeeper', '10.0.0.1').ports.map((port) => port.name);
  expect(ports(1)).toEqual(['client']);
  expect(ports(3)).toEqual(['client', 'peer', 'election']);
  expect(fileOf('zookeeper', 'zookeeper.properties', { hosts: hosts(1) }).filter((line) => line.startsWith('server.'))).toEqual([]);
});

it('creates the parent directory of every file', () => {
  for (const spec of specs) {
    const { dirs, dataDirs, files, bundles } = layoutOf(
      resolvedFor({ hosts: [{ address: '10.0.0.1', roles: specs.map(({ name }) => name) }] }),
      spec.name,
      '10.0.0.1',
    );
    const created = [...dirs, ...dataDirs].map(({ path }) => path);
    for (const { path } of files) expect(created).toContain(path.slice(0, path.lastIndexOf('/')));
    for (const { record } of bundles) expect(created).toContain(record.slice(0, record.lastIndexOf('/')));
  }
});

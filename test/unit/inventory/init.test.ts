// The inventories that "init" and "demo" generate.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import type { ComponentName } from '../../../src/model/cluster.js';
import { renderStarterInventory } from '../../../src/inventory/init.js';
import { parseSshTargets } from '../../../src/inventory/targets.js';
import { renderDemoInventory } from '../../../src/inventory/local.js';
import { HOME, parse, warningsOf } from './read.js';

const init = (...addresses: string[]): string => renderStarterInventory(addresses, { name: 'fams', schema: 'schema.json' });

function usage(act: () => unknown): string {
  try {
    act();
  } catch (thrown) {
    if (thrown instanceof AppError && thrown.code === 'USAGE') return `${thrown.message} ${thrown.todo.join(' ')}`;
    throw thrown;
  }
  throw new Error('accepted');
}

describe('initInventory', () => {
  it.each([1, 3, 5])('is equivalent to the minimal inventory for %i hosts', (count) => {
    const addresses = Array.from({ length: count }, (_, i) => `192.168.1.${i + 1}`);
    expect(parse(init(...addresses)).cluster).toEqual(parse(`cluster: fams\nhosts: [${addresses.join(', ')}]\n`).cluster);
  });

  it.each([
    [2, 1],
    [4, 3],
    [7, 5],
    [20, 5],
  ])('with %i hosts, runs ZooKeeper on %i', (count, members) => {
    const text = init(...Array.from({ length: count }, (_, i) => `h${i}`));
    expect(warningsOf(text)).toEqual([]);
    const { hosts } = parse(text).cluster;
    const withRole = (role: ComponentName): readonly string[] => hosts.flatMap(({ name, roles }) => (roles.includes(role) ? [name] : []));
    const all = hosts.map(({ name }) => name);
    expect([withRole('zookeeper'), withRole('kafka'), withRole('spark-worker')]).toEqual([all.slice(0, members), all, all]);
    expect([withRole('spark-master'), withRole('calculator'), withRole('producer')]).toEqual([['h0'], ['h0'], all.slice(-1)]);
  });

  it.each([
    [1, 1],
    [2, 2],
    [3, 3],
    [5, 3],
  ])('with %i hosts, uses replication factor %i', (count, factor) => {
    const { cluster } = parse(init(...Array.from({ length: count }, (_, i) => `h${i}`)));
    expect(new Set(cluster.topics.map((topic) => topic.replicationFactor))).toEqual(new Set([factor]));
  });

  it('writes shared SSH settings once and the others per host', () => {
    const same = parse(init('me@a:2222', 'me@b:2222')).cluster;
    expect(init('me@a:2222', 'me@b:2222')).toContain('ssh:\n  user: me\n  port: 2222\n');
    expect(same.hosts.map(({ ssh }) => [ssh.user, ssh.port, ssh.given])).toEqual(Array(2).fill(['me', 2222, ['port', 'user']]));
    expect(same.hosts[0]?.home).toBe('/home/me');
    const { cluster } = parse(init('me@a', 'b:2222', 'c'));
    expect(cluster.hosts.map(({ address, ssh }) => [address, ssh.user, ssh.port, ssh.given])).toEqual([
      ['a', 'me', 22, ['user']],
      ['b', 'fams', 2222, ['port']],
      ['c', 'fams', 22, []],
    ]);
  });

  it('quotes names that YAML would read as something else', () => {
    const { cluster } = parse(renderStarterInventory(['true', '1e3', 'null@no'], { name: 'null', schema: '' }));
    expect([cluster.name, ...cluster.hosts.map((host) => host.address), cluster.hosts[2]?.ssh.user]).toEqual([
      'null',
      'true',
      '1e3',
      'no',
      'null',
    ]);
  });

  it('stays valid if all commented-out examples are enabled', () => {
    const text = init('a', 'b', 'c');
    const offered = /^# ( {2}\w+:.*|(?:ssh|paths|zookeeper|kafka):)$/;
    const lines = text.split('\n').map((line) => offered.exec(line)?.[1] ?? line.replace(/^( {4})# (config: )/, '$1$2'));
    const { cluster } = parse(lines.join('\n'));
    expect(cluster.hosts[0]?.ssh).toMatchObject({
      identityFile: `${HOME}/.ssh/id_ed25519`,
      passwordEnv: 'FAMS_PASSWORD',
      jump: 'user@gateway',
    });
    expect(cluster.hosts[0]?.settings.kafka?.config).toEqual({ 'log.retention.hours': '168' });
    expect(cluster.topics[0]?.config).toEqual({ 'min.insync.replicas': '2', 'retention.ms': '604800000' });
  });

  it.each([
    [['10.0.0.1,10.0.0.2, 10.0.0.3']],
    [['10.0.0.1,', '10.0.0.2,', '10.0.0.3']],
    [['10.0.0.1-3']],
    [['10.0.0.1-10.0.0.3']],
    [['10.0.0.{1,2,3}']],
    [['10.0.0.{1..3}']],
    [['ssh://10.0.0.1', '10.0.0.2', '10.0.0.3']],
  ])('expands lists and ranges: %j', (args) => {
    expect(init(...args)).toBe(init('10.0.0.1', '10.0.0.2', '10.0.0.3'));
  });

  it('keeps user and port of a range', () => {
    expect(init('me@10.0.0.1-2:2222')).toBe(init('me@10.0.0.1:2222', 'me@10.0.0.2:2222'));
  });

  it.each([
    ['10.0.0.1:9092', /expected the SSH port, but 9092 is a Kafka broker port.*Omit the port: 10\.0\.0\.1\./],
    ['http://10.0.0.1:8080/', /is a URL/],
    ['10.0.0.0/24', /is a network/],
    ['10.0.0.3-1', /is an address range/],
    [',', /At least one host address/],
  ])('explains why %s is not an address', (word, message) => {
    expect(usage(() => init(word))).toMatch(message);
  });

  it('rejects invalid arguments with a clear message', () => {
    expect(usage(() => init())).toContain('At least one host address');
    expect(usage(() => init('fe80::1'))).toContain('IPv6');
    expect(usage(() => init('[::1]:22'))).toContain('IPv6');
    expect(usage(() => init('a', 'B', 'b'))).toContain('b is listed twice');
    expect(usage(() => init('a:0'))).toContain('between 1 and 65535');
    expect(usage(() => init('ro ot@a'))).toContain('user name');
    expect(usage(() => init('a b'))).toContain('is not a valid address');
    expect(usage(() => renderStarterInventory(['a'], { name: 'Fams', schema: '' }))).toContain('cluster name');
  });

  it('either rejects its arguments or writes a valid inventory', async () => {
    const word = fc.oneof(fc.domain(), fc.ipV4(), fc.string({ maxLength: 8 }), fc.constantFrom('true', 'a', '~', '0x1', 'a\nb'));
    const target = fc
      .tuple(fc.option(word), word, fc.option(fc.nat(70_000)))
      .map(([user, host, port]) => `${user === null ? '' : `${user}@`}${host}${port === null ? '' : `:${port}`}`);
    await fc.assert(
      fc.property(fc.uniqueArray(target, { minLength: 1, maxLength: 4 }), (targets) => {
        let text;
        try {
          text = init(...targets);
        } catch (thrown) {
          if (thrown instanceof AppError && thrown.code === 'USAGE') return;
          throw thrown;
        }
        expect(parse(text).cluster.hosts.map(({ address }) => address)).toEqual(parseSshTargets(targets).map(({ address }) => address));
      }),
      { numRuns: 200 },
    );
  });
});

describe('localInventory', () => {
  it('gives each node its own address and directory', () => {
    const text = renderDemoInventory({ name: 'demo', root: '/srv/demo', addresses: ['127.0.0.1', '127.0.0.2', '127.0.0.3'] });
    expect(warningsOf(text)).toEqual([]);
    expect(parse(text).cluster.hosts.map(({ name, address, connection, home }) => [name, address, connection, home])).toEqual([
      ['n1', '127.0.0.1', 'local', '/srv/demo/n1'],
      ['n2', '127.0.0.2', 'local', '/srv/demo/n2'],
      ['n3', '127.0.0.3', 'local', '/srv/demo/n3'],
    ]);
  });

  it('gives each node its own non-default ports if there is only one address', () => {
    const { hosts } = parse(renderDemoInventory({ name: 'demo', root: '~/demo', addresses: ['127.0.0.1'] })).cluster;
    const ports = hosts.flatMap((host) => Object.values(host.settings).flatMap((settings) => Object.values(settings.ports)));
    // Four ZooKeeper and Kafka ports on each node, and five Spark ports on one of them.
    expect([ports.length, new Set(ports).size]).toEqual([17, 17]);
    expect(Math.min(...ports)).toBeGreaterThan(10_000);
    expect(hosts.map((host) => host.home)).toEqual([`${HOME}/demo/n1`, `${HOME}/demo/n2`, `${HOME}/demo/n3`]);
  });

  it('keeps the listeners of Kafka 4 nodes on one address apart', () => {
    const { hosts } = parse(renderDemoInventory({ name: 'demo', root: '~/demo', addresses: ['127.0.0.1'], kafka: '4.3.2' })).cluster;
    const ports = hosts.flatMap((host) => Object.values(host.settings).flatMap((settings) => Object.values(settings.ports)));
    expect(new Set(ports).size).toBe(ports.length);
  });

  it('matches inventory/local.yaml', () => {
    const text = readFileSync(new URL('../../../inventory/local.yaml', import.meta.url), 'utf8');
    const made = renderDemoInventory({
      name: 'local',
      root: '~/.local/share/fams-ops/local',
      addresses: ['127.0.0.1', '127.0.0.2', '127.0.0.3'],
    });
    expect(parse(text)).toEqual(parse(made));
  });
});

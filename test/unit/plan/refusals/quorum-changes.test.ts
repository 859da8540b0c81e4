// Refusals for inventories that change the ensemble or the home directory.
import { describe, expect, it } from 'vitest';
import type { HostFacts } from '../../../../src/model/facts.js';
import type { ClusterOptions, HostOptions } from '../../../support/fixtures/cluster.js';
import { dirOf, freshHost } from '../../../support/fixtures/facts.js';
import {
  emptyDir,
  brokersStopped,
  changed,
  HOSTS,
  LOGS,
  outcome,
  record,
  running,
  type Facts,
} from '../../../support/faults/moved-data.js';

describe('a change to the ensemble', () => {
  it('is refused for a new chroot if the brokers have data, running or not', () => {
    const result = outcome({ hosts: HOSTS, chroot: '/new' }, running);
    expect(result).toMatch(
      /^DATA_REFUSED\n5\nKafka broker 0 on 10\.0\.0\.1 stores its topics under \/ in ZooKeeper, but the inventory has \/new/,
    );
    expect(result).toMatch(/Set kafka\.chroot: ""/);
    expect(outcome({ hosts: HOSTS, chroot: '/new' }, brokersStopped)).toMatch(/^DATA_REFUSED/);
    const empty = HOSTS.reduce(
      (all, host, id) => changed(all, { dirs: { [LOGS]: dirOf(['fams-ops.json'], { identity: record('kafka', id) }) } }, [host]),
      brokersStopped,
    );
    expect(outcome({ hosts: HOSTS, chroot: '/new' }, empty)).toBe('allowed');
  });

  const roles = (...members: readonly string[]): readonly HostOptions[] =>
    [...HOSTS, '10.0.0.4', '10.0.0.5']
      .filter((address) => HOSTS.includes(address) || members.includes(address))
      .map((address) => ({
        address,
        roles: (['zookeeper', 'kafka'] as const).filter((role) => (role === 'zookeeper' ? members : HOSTS).includes(address)),
      }));

  it('is refused for a majority of the servers, but allowed for one server or an added minority', () => {
    expect(outcome({ hosts: roles('10.0.0.3') }, running)).toMatch(
      /^DATA_REFUSED\n5\nZooKeeper on 10\.0\.0\.3 uses the metadata quorum 10\.0\.0\.1, 10\.0\.0\.2, 10\.0\.0\.3, but the inventory changes it to 10\.0\.0\.3/,
    );
    expect(outcome({ hosts: roles('10.0.0.4') }, running)).toMatch(
      /^DATA_REFUSED\n5\nKafka broker on 10\.0\.0\.1 uses the metadata quorum/,
    );
    expect(outcome({ hosts: roles('10.0.0.1', '10.0.0.2', '10.0.0.4') }, running)).toBe('allowed');
    expect(outcome({ hosts: roles(...HOSTS, '10.0.0.4', '10.0.0.5') }, running)).toBe('allowed');
  });

  it('is allowed if the hosts were only renamed', () => {
    const names = HOSTS.map((address, i) => ({ address, name: `n${i}.example` }));
    const facts = new Map(
      names.flatMap(({ address, name }) => {
        const known = running.get(address);
        return known === undefined ? [] : [[name, { ...known, host: name }] as const];
      }),
    );
    expect(outcome({ hosts: names.map(({ name }) => name) }, facts)).toBe('allowed');
  });

  it('is refused for new ports while the old ones are in use, and allowed after a stop', () => {
    const client: ClusterOptions = { hosts: HOSTS, settings: { zookeeper: { ports: { client: 12181 } } } };
    expect(outcome(client, running)).toMatch(
      /^DATA_REFUSED\n5\nKafka broker on 10\.0\.0\.1 is running and connects to ZooKeeper at 10\.0\.0\.1 on port 2181[^]*"fams-ops stop kafka"/,
    );
    expect(outcome(client, brokersStopped)).toBe('allowed');
    const peer: ClusterOptions = { hosts: HOSTS, settings: { zookeeper: { ports: { peer: 12888 } } } };
    expect(outcome(peer, running)).toMatch(/ZooKeeper on 10\.0\.0\.1 is running[^]*"fams-ops stop kafka zookeeper"/);
    expect(outcome(peer, changed(running, { off: ['kafka', 'zookeeper'] }))).toBe('allowed');
    const one: ClusterOptions = {
      hosts: [{ address: '10.0.0.1', settings: { zookeeper: { ports: { client: 12181 } } } }, '10.0.0.2', '10.0.0.3'],
    };
    expect(outcome(one, running)).toBe('allowed');
  });
});

describe('the install location', () => {
  const OLD = '/home/old/.fams-ops/fams';
  const factsWith = (installations: HostFacts['installations'], listeners: HostFacts['listeners'] = []): Facts =>
    new Map(HOSTS.map((host) => [host, freshHost(host, { installations, listeners })]));
  const listener = { address: '10.0.0.1', port: 2181, uid: 5000, user: 'fams', pid: 77, command: null };
  const zookeeper = { component: 'zookeeper', pid: 77, uid: 5000 };

  it('is refused if the cluster is installed in another home, running or not', () => {
    const result = outcome({ hosts: HOSTS }, factsWith([{ base: OLD, service: null }]));
    expect(result).toMatch(
      /^IDENTITY_REFUSED\n5\nCluster "fams" is installed in \/home\/old on 10\.0\.0\.1, .* the inventory has "fams" in \/home\/fams/,
    );
    expect(result).toMatch(/set paths: \{ home: \/home\/old \}/);
    expect(result).toMatch(/move \/home\/old\/\.fams-ops\/fams, the software and the data directories to the new home/);
    expect(outcome({ hosts: HOSTS }, factsWith([{ base: OLD, service: zookeeper }]))).toMatch(/^IDENTITY_REFUSED/);
  });

  it('is refused if a cluster with another name is running on the required ports', () => {
    const renamed = '/home/fams/.fams-ops/before';
    const result = outcome({ hosts: HOSTS }, factsWith([{ base: renamed, service: zookeeper }], [listener]));
    expect(result).toMatch(
      /^IDENTITY_REFUSED\n5\nCluster "before" is installed in \/home\/fams on 10\.0\.0\.1, where its zookeeper is running/,
    );
    expect(result).toMatch(/set cluster: before/);
    const foreign = { ...listener, pid: null, user: 'other', uid: 5001 };
    expect(outcome({ hosts: HOSTS }, factsWith([{ base: renamed, service: { ...zookeeper, uid: 5001 } }], [foreign]))).toMatch(
      /^IDENTITY_REFUSED/,
    );
  });

  it('is allowed once the base directory, data and identity files have been moved there', () => {
    const home = '/srv/new';
    const moved = new Map(
      [...changed(running, { off: ['kafka', 'zookeeper'] })].map(([name, host]) => {
        const relocate = <T>(all: Readonly<Record<string, T>>): Record<string, T> =>
          Object.fromEntries(Object.entries(all).map(([path, value]) => [path.replace('/home/fams', home), value]));
        return [name, { ...host, files: relocate(host.files), dirs: relocate(host.dirs) }];
      }),
    );
    expect(outcome({ hosts: HOSTS.map((address) => ({ address, home })) }, moved)).toBe('allowed');
    const left = changed(moved, { dirs: { [`${home}/kafka-logs`]: emptyDir } });
    expect(outcome({ hosts: HOSTS.map((address) => ({ address, home })) }, left)).toMatch(
      /^DATA_REFUSED\n5\nKafka broker 0 on 10\.0\.0\.1 had its data in \/home\/fams\/kafka-logs, where its identity file is now missing/,
    );
  });

  it('is allowed next to a cluster with other ports, or if the cluster is already installed there', () => {
    const otherCluster = { base: '/home/fams/.fams-ops/other', service: zookeeper };
    expect(outcome({ hosts: HOSTS }, factsWith([otherCluster], [{ ...listener, port: 12181 }]))).toBe('allowed');
    expect(outcome({ hosts: HOSTS }, factsWith([otherCluster], [{ ...listener, address: '10.0.0.9' }]))).toBe('allowed');
    const known = new Map([...running].map(([name, host]) => [name, { ...host, installations: [{ base: OLD, service: null }] }]));
    expect(outcome({ hosts: HOSTS }, known)).toBe('allowed');
    const own = factsWith([{ base: '/home/fams/.fams-ops/fams', service: zookeeper }], [listener]);
    expect(outcome({ hosts: HOSTS }, own)).toBe('allowed');
  });
});

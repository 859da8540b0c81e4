// Assigning broker and ZooKeeper ids to hosts.
import { describe, expect, it } from 'vitest';
import type { HostFacts } from '../../../../src/model/facts.js';
import { resolveClusterOffline, resolveCluster } from '../../../../src/plan/resolve/resolve.js';
import { KAFKA_BUNDLE, resolvedFor, type HostOptions } from '../../../support/fixtures/cluster.js';
import { dirOf, fileOf, freshHost } from '../../../support/fixtures/facts.js';

/** Marks an unreachable host. */
const UNREACHABLE = Symbol('unseen');

type Recorded = Readonly<Record<string, number | string | typeof UNREACHABLE | undefined>>;

/** Resolves the broker ids. `recorded` gives each host's identity file, as an id or as raw text. */
function brokerIds(hosts: readonly (string | HostOptions)[], recorded: Recorded = {}, inUse: readonly number[] = []): readonly number[] {
  const { cluster } = resolvedFor({ hosts });
  const facts = new Map<string, HostFacts>(
    cluster.hosts.flatMap(({ name }) => {
      const record = recorded[name];
      if (record === UNREACHABLE) return [];
      const identity =
        typeof record === 'number' ? JSON.stringify({ schemaVersion: 1, cluster: 'fams', component: 'kafka', id: record }) : record;
      const dirs = identity === undefined ? {} : { dirs: { '/home/fams/kafka-logs': dirOf(['fams-ops.json'], { identity }) } };
      return [[name, freshHost(name, dirs)]];
    }),
  );
  const resolved = resolveCluster(cluster, { kafka: KAFKA_BUNDLE }, facts, { kafka: inUse });
  return resolved.instances.filter((one) => one.component === 'kafka').map((one) => one.id);
}

const refused = (run: () => unknown): string => {
  try {
    run();
  } catch (error) {
    return error instanceof Error && 'code' in error ? `${String(error.code)} ${error.message}` : String(error);
  }
  return 'nothing was refused';
};

describe('ids', () => {
  it('are assigned by position on fresh hosts, also after an interrupted first run', () => {
    expect(brokerIds(['a', 'b', 'c'])).toEqual([0, 1, 2]);
    expect(brokerIds(['a', 'b', 'c'], { c: 2 })).toEqual([0, 1, 2]);
  });

  it('stay with their hosts when the host list is reordered', () => {
    expect(brokerIds(['c', 'a', 'b'], { a: 0, b: 1, c: 2 })).toEqual([2, 0, 1]);
  });

  it('of a new host are above every recorded, explicit or assigned id', () => {
    expect(brokerIds(['new', 'b', 'c'], { b: 0, c: 2 })).toEqual([3, 0, 2]);
    expect(brokerIds(['new', 'b', 'c'], { b: 1, c: 2 }, [0, 1, 2])).toEqual([3, 1, 2]);
    expect(brokerIds(['a', { address: 'b', ids: { kafka: 0 } }])).toEqual([1, 0]);
  });

  it('of an unreachable host are inferred from ids in use that no other host has', () => {
    expect(brokerIds(['a', 'b', 'c'], { a: 0, b: 1, c: UNREACHABLE }, [0, 1, 2])).toEqual([0, 1, 2]);
    expect(brokerIds(['a', 'b', 'c'], { a: UNREACHABLE, b: 1, c: UNREACHABLE }, [2, 1, 0])).toEqual([0, 1, 2]);
    expect(brokerIds(['a', 'b', 'c'], { a: 0, b: UNREACHABLE, c: 2 }, [0, 2, 5])).toEqual([0, 5, 2]);
    expect(brokerIds(['a', 'b', 'c'], { a: 0, b: UNREACHABLE })).toEqual([0, 1, 2]);
    expect(brokerIds(['a', 'b', 'new'], { a: UNREACHABLE, b: 1 }, [0, 1, 2])).toEqual([0, 1, 3]);
  });

  it('are refused if they differ from the identity file, are duplicated, or the file is foreign or invalid', () => {
    expect(refused(() => brokerIds([{ address: 'a', ids: { kafka: 4 } }, 'b', 'c'], { a: 0 }))).toMatch(
      /^IDENTITY_REFUSED .*0.*brokerId: 4/,
    );
    expect(refused(() => brokerIds(['a', 'b'], { a: 1, b: 1 }))).toMatch(/^IDENTITY_REFUSED a and b both/);
    expect(refused(() => brokerIds(['a'], { a: '{"schemaVersion":1,"cluster":"other","component":"kafka","id":0}' }))).toMatch(
      /cluster "other"/,
    );
    expect(refused(() => brokerIds(['a'], { a: 'rubbish' }))).toMatch(/^IDENTITY_REFUSED .*cannot be read/);
  });
});

describe('rosters', () => {
  const ADDRESSES = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
  /** Resolves ZooKeeper and broker ids from the files of a cluster whose second host was server 2 and broker 7. */
  const idsFromRosters = (hosts: readonly string[], emptyHosts: readonly string[] = []) => {
    const before = resolvedFor({ hosts: ADDRESSES.map((address, i) => ({ address, ids: { zookeeper: i + 1, kafka: i === 1 ? 7 : i } })) });
    const resolvedBefore = resolveClusterOffline(before.cluster, before.bundles);
    const { cluster } = resolvedFor({ hosts });
    const facts = new Map(
      hosts.flatMap((host) => {
        const files = resolvedBefore.placed.filter(({ instance }) => instance.host.name === host).flatMap(({ layout }) => layout.files);
        if (emptyHosts.includes(host)) return [[host, freshHost(host)] as const];
        return files.length === 0
          ? []
          : [[host, freshHost(host, { files: Object.fromEntries(files.map(({ path, text }) => [path, fileOf(text, 0o644)])) })] as const];
      }),
    );
    const { instances } = resolveCluster(cluster, { kafka: KAFKA_BUNDLE }, facts);
    return (['zookeeper', 'kafka'] as const).map((component) =>
      instances.filter((instance) => instance.component === component).map(({ id }) => id),
    );
  };

  it('give an empty host the ids of its predecessor at the same address', () => {
    expect(idsFromRosters(ADDRESSES, ['10.0.0.2'])).toEqual([
      [1, 2, 3],
      [0, 7, 2],
    ]);
  });

  it('give a new address ids above all that were ever used', () => {
    expect(idsFromRosters(['10.0.0.1', '10.0.0.9', '10.0.0.3'], ['10.0.0.9'])).toEqual([
      [1, 4, 3],
      [0, 8, 2],
    ]);
  });
});

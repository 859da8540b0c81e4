// The hosts run the last inventory of a history, and an earlier one checks them.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { checkpointSourcesOf } from '../../../src/features/applications/flows/backup.js';
import { checkpointOf } from '../../../src/features/applications/model/paths.js';
import { deployedApplicationsOf } from '../../../src/features/applications/plan/deployed.js';
import { clusterOfInstalled, installedApplicationsOf } from '../../../src/features/applications/plan/installed.js';
import { adjustToOldCopy } from '../../../src/flows/verify-old-copy.js';
import { parseInventory } from '../../../src/inventory/parse.js';
import type { CheckReport } from '../../../src/model/check.js';
import { NO_DEPLOYMENTS } from '../../../src/model/deployments.js';
import { findingKey, readableFacts } from '../../../src/model/checks/check.js';
import type { Cluster } from '../../../src/model/cluster.js';
import type { FactsByHost, HostFacts } from '../../../src/model/facts.js';
import type { LiveCluster } from '../../../src/model/live.js';
import { appliedInventoriesPath, formatAppliedInventories, parseAppliedInventories } from '../../../src/plan/applied-inventories.js';
import { inventoryVersionOf } from '../../../src/plan/inventory-digest.js';
import { componentSpecs } from '../../../src/registry/specs.js';
import { resolveClusterFromInventory as resolve } from '../../../src/run/assumed.js';
import { resolveAgain } from '../../../src/run/observe.js';
import { queryHostFacts } from '../../../src/run/reads.js';
import { newerInventoriesOf } from '../../../src/verify/old-inventory.js';
import type { ClusterReadCache } from '../../../src/verify/reads.js';
import { allChecks } from '../../../src/verify/select-checks.js';
import { problemsInVerdict } from '../../../src/verify/tier.js';
import { clusterWith } from '../../support/applications/fixtures.js';
import { failedRead, healthy, hostFacts, judge, metadata, metadataOf, read } from '../../support/fixtures/evidence.js';
import { fileOf } from '../../support/fixtures/facts.js';
import { readsOf } from '../../support/fixtures/reads.js';
import { probePartitions } from '../../../src/kafka/live/probe.js';

const NOW = '2026-01-02T00:00:00Z';
const LONG_AGO = '2026-01-01T00:00:00Z';
const TIERS = ['storage', 'streaming'] as const;
const NO_KAFKA = { groups: () => expect.unreachable(), log: { ids: () => expect.unreachable() } };

const NO_HOSTS: LiveCluster = {
  session: (host) => {
    throw new Error(`asked ${host}`);
  },
  dial: () => Promise.reject(new Error('no network')),
  isReachable: () => false,
  signal: new AbortController().signal,
};
/** The fixtures have no logs of applications. */
const CHECKS = allChecks.filter(({ id }) => !['application.access', 'application.reach', 'application.stores'].includes(id));

function clusterOf(keys: object, brokers = 3): Cluster {
  const hosts = Array.from({ length: brokers }, (_, i) => ({ address: `n${i + 1}`, roles: i < 3 ? ['zookeeper', 'kafka'] : ['kafka'] }));
  const inventory = { cluster: 'fams', hosts, paths: { home: '/home/fams' }, kafka: { version: '0.8.2.1' }, streaming: false, ...keys };
  return parseInventory(JSON.stringify(inventory), '/project/fams.yaml', { home: '/home/operator', specs: componentSpecs }).cluster;
}

const named = <T extends { name: string }>(item: fc.Arbitrary<T>): fc.Arbitrary<T[]> =>
  fc.uniqueArray(item, { selector: ({ name }) => name, maxLength: 3 });
const name = fc.constantFrom('a', 'b', 'c');
const inventories = fc
  .tuple(
    fc.record({
      kafka: fc.record({ version: fc.constant('0.8.2.1'), heap: fc.constantFrom('512m', '1g') }),
      topics: named(
        fc.record({ name, partitions: fc.constantFrom(3, 6), config: fc.record({ 'retention.ms': fc.constantFrom(1e8, 2e8) }) }),
      ),
      applications: named(
        fc.record({
          name,
          type: fc.constantFrom('command', 'java'),
          file: fc.constantFrom('x.jar', 'y.jar'),
          host: fc.constantFrom('n1', 'n2', 'n3'),
          every: fc.constantFrom(undefined, '1h'),
        }),
      ),
    }),
    fc.integer({ min: 3, max: 5 }),
  )
  .map(([keys, brokers]) => clusterOf(keys, brokers));

const FAULTS = {
  none: {},
  held: { state: 'held', cause: 'checkpoint', reason: 'it is missing' },
  silent: { at: LONG_AGO },
  stalled: { queries: [{ name: 'query', batchId: 4, intervalMs: 0, waitingSince: LONG_AGO }] },
  failedRun: { state: 'waiting', schedule: { everyMs: 3_600_000, nextAt: NOW, failure: 'KeyError' } },
  overdue: { schedule: { everyMs: 3_600_000, nextAt: LONG_AGO } },
};

function hostsAfter(earlier: readonly Cluster[], last: Cluster, fault: object = {}): FactsByHost {
  let record = '';
  for (const cluster of [...earlier, last])
    for (const tier of TIERS) {
      const version = inventoryVersionOf(tier, resolve(cluster));
      const git = { clone: '', branch: null, commit: '', isCommitted: true, parts: version.parts().join(' ') };
      record = formatAppliedInventories(parseAppliedInventories(record), {
        tier,
        digest: version.digest,
        at: NOW,
        by: 'ann@laptop',
        origin: { id: 'laptop', git },
      });
    }
  const state = fileOf(JSON.stringify({ state: 'running', pid: 100, at: NOW, queries: [], ...fault }), 0o600);
  return new Map(
    last.hosts.map((host) => {
      const facts = hostFacts(resolve(last), host.name);
      const own = deployedApplicationsOf(resolve(last), new Map()).filter(({ application }) => application.host === host.name);
      const files = {
        ...facts.files,
        ...Object.fromEntries(own.map(({ paths }) => [paths.state, state])),
        [appliedInventoriesPath(last, host)]: fileOf(record, 0o644),
      };
      return [
        host.name,
        {
          ...facts,
          files,
          names: Object.fromEntries(last.hosts.map(({ address }, i) => [address, [`10.0.0.${i + 1}`]])),
          applications: own.map(({ application }) => `app-${application.name}` as const),
        },
      ];
    }),
  );
}

/** A host reports only the files that the copy asks for. */
async function observe(copy: Cluster, hosts: FactsByHost): Promise<ClusterReadCache> {
  const ask = (all: HostFacts): Promise<HostFacts> =>
    queryHostFacts(
      ({ files }) =>
        Promise.resolve({ ...all, files: Object.fromEntries(Object.entries(all.files).filter(([path]) => files.includes(path))) }),
      copy,
      all.host,
    );
  const facts = new Map(
    await Promise.all(
      copy.hosts.map(async ({ name: host }) => {
        const all = hosts.get(host);
        return [host, all === undefined ? failedRead('no route to host') : read(await ask(all))] as const;
      }),
    ),
  );
  return resolveAgain(readsOf({ reach: new Map(), facts }, resolve(copy), NO_HOSTS), copy, resolve(copy).bundles);
}

async function problemsOf(copy: Cluster, running: Cluster, hosts: FactsByHost): Promise<readonly CheckReport[]> {
  const reads = await adjustToOldCopy(await observe(copy, hosts), {});
  const facts = new Map([...(await readableFacts(reads))].map(([host, value]) => [host, read(value)]));
  return problemsInVerdict({ checks: judge(CHECKS, { evidence: { ...healthy(resolve(running)), facts }, ms: {} }, reads.resolved) });
}

it('reports only its age and the real faults, whatever has changed since', { timeout: 60_000 }, () =>
  fc.assert(
    fc.property(
      inventories,
      fc.array(inventories, { maxLength: 2 }),
      inventories,
      fc.constantFrom(...Object.values(FAULTS)),
      async (copy, between, last, fault) => {
        fc.pre(inventoryVersionOf('storage', resolve(copy)).digest !== inventoryVersionOf('storage', resolve(last)).digest);
        const problems = await problemsOf(copy, last, hostsAfter([copy, ...between], last, fault));
        const check = fault === FAULTS.stalled ? 'application.progress' : 'application.state';
        const faulty = fault === FAULTS.none ? [] : (last.applications ?? []).map((one) => `${check} ${one.host}/app-${one.name}`);
        expect(problems.map(findingKey).toSorted(), problems.map(({ message }) => message).join('\n')).toEqual(
          ['host.inventory cluster', ...faulty].toSorted(),
        );
        expect(
          problems.flatMap(({ commands }) => commands).filter(({ conditional, effect }) => !conditional && effect !== 'reads'),
        ).toEqual([]);
      },
    ),
    { numRuns: 25, endOnFailure: true },
  ),
);

const [first, second, edited] = [
  clusterOf({ topics: [{ name: 'a' }] }),
  clusterOf({ topics: [{ name: 'a' }, { name: 'b' }] }),
  clusterOf({ topics: [{ name: 'c' }] }),
];

it.each([
  ['the last one', second, 'monitor', -1, false],
  ['an earlier one', first, 'monitor', 1, true],
  ['a revert in the checkout that has applied the last one', first, 'laptop', 1, false],
  ['an unrecorded one from before the last run', edited, 'monitor', -1, true],
  ['an edit after the last run', edited, 'monitor', 1, false],
])('tells the age of %s', (_, copy, id, afterMs, isOld) => {
  const newer = newerInventoriesOf(resolve(copy), hostsAfter([first], second), { id, modifiedAt: Date.parse(NOW) + afterMs });
  expect(newer.map(({ tier }) => tier)).toEqual(isOld ? ['storage'] : []);
});

it('reports the drift of an edit that is not applied yet', async () => {
  const found = (await problemsOf(edited, second, hostsAfter([first], second))).map(findingKey);
  expect(found).toContain('kafka.topics c');
  expect(found).not.toContain('host.inventory cluster');
});

it('reports a deleted topic that the newer inventory still has, and a lost host that the others still list', async () => {
  const hosts = new Map([...hostsAfter([first], second)].filter(([host]) => host !== 'n3'));
  const problems = await problemsOf(first, edited, hosts);
  expect(problems.find(({ id }) => id === 'kafka.topics')?.fix).toMatch(/^Use an up-to-date checkout/);
  expect(problems.map(findingKey)).toContain('host.service n3');
});

it.each([undefined, '/mnt/shared', { url: 's3a://bucket/spark', accessKeyEnv: 'A', secretKeyEnv: 'B' }])(
  'backup looks for the checkpoint of an unknown application in its storage: %j',
  async (storage) => {
    const [copy, last] = [clusterWith(null), clusterWith({ host: '10.0.0.2' }, { storage })];
    const facts = hostsAfter([copy], last);
    const found = installedApplicationsOf(copy, facts, NO_DEPLOYMENTS).flatMap((one) =>
      copy.hosts.slice(1, 2).map((host) => checkpointOf(one.application, clusterOfInstalled(one, copy), host)),
    );
    expect(found).toEqual(deployedApplicationsOf(resolve(last), facts).map(({ checkpoint }) => checkpoint));
    const [source] = checkpointSourcesOf({ resolved: resolve(copy), facts, live: NO_HOSTS }, NO_KAFKA);
    await expect(source?.plan({ topics: [], exclude: [] })).rejects.toThrow('asked 10.0.0.2');
  },
);

it('backup keeps the checkpoint of a launched application that neither the inventory nor a host has', async () => {
  const copy = clusterWith(null);
  const deploymentRecord = { sequence: 1, deployments: [{ component: 'app-totals', host: '10.0.0.2' } as const], damaged: [] };
  const resolved = { ...resolve(copy), deploymentRecord };
  const [source] = checkpointSourcesOf({ resolved, facts: hostsAfter([], copy), live: NO_HOSTS }, NO_KAFKA);
  await expect(source?.plan({ topics: [], exclude: [] })).rejects.toThrow('It was launched on 10.0.0.2');
});

it('monitor changes no digest, part or deployed file', () => {
  const applications = [{ name: 'a', type: 'command', file: 'a.sh' }];
  const [without, ...others] = [undefined, 'A', 'B'].map((urlEnv) => {
    const resolved = resolve(clusterOf({ applications, monitor: urlEnv && { notify: [{ type: 'slack', urlEnv }] } }));
    const versions = TIERS.map((tier) => inventoryVersionOf(tier, resolved));
    return [versions.map((one) => [one.digest, new Set(one.parts())]), resolved.placed.map(({ layout }) => JSON.stringify(layout))];
  });
  expect(others).toEqual([without, without]);
});

it('probes an added broker through a known host', async () => {
  const grown = clusterOf({}, 4);
  const { resolved, live, reachable } = await adjustToOldCopy(await observe(first, hostsAfter([first], grown)), {});
  const probed = new Set<string>();
  await probePartitions(resolved, { metadata: metadataOf(metadata(resolve(grown))), reachable }, ({ host }) => {
    probed.add(host);
    return Promise.resolve({ ms: 1, ackMs: 1 });
  });
  expect(probed).toContain('n4');
  expect(() => live.dial('n4', 9092, 1)).toThrow('asked n1');
});

// Plans that could cut clients off: a higher min.insync.replicas, the first certificate from `tls`, and software that fills a disk.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { metadataOf } from '../../../src/model/queries/topics.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { resolveCluster } from '../../../src/plan/resolve/resolve.js';
import { topicStage } from '../../../src/plan/topic-stage.js';
import { planTopics } from '../../../src/plan/topics.js';
import { hostDiskSpace } from '../../../src/verify/preflight/space.js';
import { DISK, freshHost } from '../../support/fixtures/facts.js';
import { kraftCluster, kraftFacts, stagesFor } from '../../support/fixtures/kraft-facts.js';
import { findingsOf } from '../../support/fixtures/preflight.js';

const { resolved: base } = kraftCluster({ hosts: ['a', 'b', 'c'], access: 'closed' });
const KEY = 'min.insync.replicas';
const IDS = [0, 1, 2];

/** @param from null for a topic that is not declared and inherits 1, while the cluster default becomes 2 */
function stageFor(isr: readonly number[], from: number | null, to: number, recovering: readonly number[] = []) {
  const topics = from === null ? [] : [{ name: 't', partitions: 1, replicationFactor: 3, config: { [KEY]: String(to) }, internal: false }];
  const cluster = { ...base.cluster, topics };
  const state = {
    name: 't',
    partitions: [{ partition: 0, leader: 0, replicas: IDS, isr }],
    config: from === null ? {} : { [KEY]: String(from) },
  };
  const brokers = IDS.map((id) => ({ id, host: 'a', port: 9094 }));
  const value = { ...metadataOf(brokers, [state]), settings: { [KEY]: from === null ? '1' : '2' } };
  return topicStage({ ...base, cluster }, cluster, { ok: true, value }, planTopics({ ...base, cluster }, value), recovering);
}
const risksOf = (...given: Parameters<typeof stageFor>): readonly string[] =>
  stageFor(...given).actions.flatMap(({ risks }) => risks.map(({ name }) => name));

it('has a risk exactly if a writable partition would reject writes', async () => {
  const count = fc.integer({ min: 1, max: 3 });
  await fc.assert(
    fc.property(count, count, count, (inSync, from, to) => {
      expect(risksOf(IDS.slice(0, inSync), from, to)).toEqual(from <= inSync && inSync < to ? ['min-isr'] : []);
    }),
    { seed: 1 },
  );
  expect([risksOf([0], null, 2), risksOf([0, 1], null, 2)]).toEqual([['min-isr'], []]);
});

it('assesses the risk again after the start of the missing broker', () => {
  expect(risksOf([0, 1], 2, 3, [2])).toEqual([]);
  expect([stageFor([0, 1], 2, 3, [2]).late, stageFor(IDS, 2, 3, [2]).late]).toEqual([expect.any(String), undefined]);
});

it('gives each broker its first tls config only at its restart, with the config to go back to', () => {
  const facts = kraftFacts(base);
  const tls = { certificate: 'a', key: 'b', ca: 'c', passphraseEnv: null };
  const cluster = { ...base.cluster, hosts: base.cluster.hosts.map((host) => ({ ...host, tls })) };
  // The CA of the fixtures is no real certificate, and would call for a restart of all nodes at once.
  const stages = stagesFor({ resolved: { ...resolveCluster(cluster, base.bundles, facts, {}, '', base.trust), trust: null }, facts });
  const writesConfig = stages.filter(({ actions }) =>
    actions.some((one) => one.kind === 'file' && one.path.endsWith('/server.properties')),
  );
  expect(writesConfig.map(({ id }) => id)).toEqual(['roll:kafka']);
  const previous = writesConfig[0]?.actions.flatMap((one) =>
    one.kind === 'service-restart' ? [one.rollback?.text.includes('listener.pem')] : [],
  );
  expect(previous).toEqual([false, false, false]);
});

it('adds up the software on a file system', () => {
  const bundles = Object.fromEntries(Object.entries(base.bundles).map(([name, one]) => [name, { ...one, unpackedBytes: 200 << 20 }]));
  const resolved: ResolvedCluster = resolveCluster(base.cluster, bundles, new Map([['a', freshHost('a')]]), {}, '', base.trust);
  const statusWith = (freeMb: number): string | undefined => {
    const paths = resolved.placed.flatMap(({ layout }) => [layout.service.base, ...layout.dataDirs.map(({ path }) => path)]);
    const dirs = Object.fromEntries(paths.map((path) => [path, { kind: 'absent', disk: { ...DISK, freeKb: freeMb << 10 } } as const]));
    return findingsOf(hostDiskSpace, { facts: new Map([['a', freshHost('a', { dirs })]]) }, resolved)[0]?.status;
  };
  // Kafka, the broker's tools, one archive, and the headroom of the data directories.
  expect([statusWith(855), statusWith(856)]).toEqual(['crit', 'ok']);
});

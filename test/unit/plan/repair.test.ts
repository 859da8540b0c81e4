// The repair of damaged files never gives up the last copy of the metadata, and verify, status and start agree on the cause.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { facts as factsSource } from '../../../src/model/checks/check.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../src/model/checks/evidence.js';
import type { FactsByHost } from '../../../src/model/facts.js';
import { checkDirsBeforeStart } from '../../../src/plan/refusals/directories.js';
import { failureCauseOf } from '../../../src/plan/repair/damage.js';
import { lastMetadataCopyRefusals } from '../../../src/plan/repair/methods.js';
import { planStorageRepairs } from '../../../src/plan/repair/stages.js';
import { planStart } from '../../../src/plan/services.js';
import { hostFiles } from '../../../src/verify/checks/files.js';
import { fileOf, runningService } from '../../support/fixtures/facts.js';
import { changeHost, kraftCluster, kraftFacts } from '../../support/fixtures/kraft-facts.js';
import { FUZZ_SEED } from '../../support/fuzz/fuzz-limits.js';

const A = '10.0.0.1';
const HOSTS = [A, '10.0.0.2', '10.0.0.3', '10.0.0.4', '10.0.0.5'];
const LOGS = '/home/fams/kafka-logs';
const CONTROLLER = '/home/fams/kafka-controller';
const NAME = '__cluster_metadata-0/00000000000000000090-0000000001.checkpoint';
const RETRYING = runningService('', { state: 'starting', pid: null });

const withDamage = (facts: FactsByHost, host: string, dir: string, losesMetadata: boolean): FactsByHost =>
  changeHost(facts, host, () => ({
    services: { kafka: RETRYING, controller: RETRYING },
    scans: { [dir]: { isLoaded: false, damaged: [{ name: NAME, problem: 'is empty', losesMetadata }] } },
  }));

it.each([1, 3, 5])('never lets the emptied ones of %i controllers form a majority, and asks unless the others have one', async (size) => {
  const hosts = HOSTS.slice(0, size);
  const { resolved } = kraftCluster({ hosts });
  const healthy = kraftFacts(resolved);
  const fates = fc.array(fc.constantFrom('intact', 'rebuildable', 'lost', 'unreachable'), { minLength: size, maxLength: size });
  const property = fc.property(fates, (fate) => {
    const those = (...kinds: readonly string[]): readonly string[] => hosts.filter((_, i) => kinds.includes(fate[i] ?? ''));
    const reachable: FactsByHost = new Map([...healthy].filter(([host]) => !those('unreachable').includes(host)));
    const lost = those('lost');
    const good = those('intact', 'rebuildable');
    const facts = those('rebuildable', 'lost').reduce((all, host) => withDamage(all, host, CONTROLLER, lost.includes(host)), reachable);
    const { before, after } = planStorageRepairs(resolved, 'controller', facts);
    const emptiedIn = (stages: typeof before): readonly string[] =>
      stages.flatMap(({ actions }) => actions).flatMap((one) => (one.kind === 'set-aside' && one.mode === 'metadata' ? [one.host] : []));
    expect(lastMetadataCopyRefusals(resolved, facts)).toHaveLength(good.length === 0 ? lost.length : 0);
    expect(emptiedIn([...before, ...after])).toEqual(good.length === 0 ? [] : lost);
    expect(emptiedIn(before).length).toBeLessThan(size / 2);
    for (const stage of after.filter((one) => emptiedIn([one]).length > 0))
      expect(stage.before?.[0]?.hosts.length).toBeGreaterThan(size / 2);
    const actions = [...before, ...after].flatMap((stage) => stage.actions);
    expect(actions.some(({ risks }) => risks.length > 0)).toBe(lost.length > 0 && good.length > 0 && good.length < size / 2);
    for (const host of those('rebuildable', 'lost')) expect(actions.find((action) => action.host === host)?.kind).toBe('service-stop');
  });
  await fc.assert(property, { seed: FUZZ_SEED, numRuns: 200 });
});

const { resolved } = kraftCluster({ hosts: [A] });
const damaged = withDamage(kraftFacts(resolved), A, LOGS, true);

it("gives up a broker's copy of the metadata only once the controllers are ready", () => {
  expect(planStorageRepairs(resolved, 'kafka', damaged).before).toMatchObject([{ before: [{ component: 'controller', hosts: [A] }] }]);
});

it('leaves a directory whose meta.properties belongs to another cluster', () => {
  const foreign = { [`${LOGS}/meta.properties`]: fileOf(`cluster.id=${'x'.repeat(22)}\n`, 0o640) };
  const facts = changeHost(damaged, A, ({ files }) => ({ files: { ...files, ...foreign } }));
  expect(planStorageRepairs(resolved, 'kafka', facts)).toMatchObject({ before: [{ actions: [] }], after: [] });
});

it('names the same file in verify, status and start', () => {
  const cause = `${LOGS}/${NAME} is empty`;
  const { placed } = resolved;
  const reads = new Map([...damaged].map(([name, value]) => [name, { ok: true, value } as const]));
  const evidence = buildCheckEvidence([perHostEvidenceEntry(factsSource, reads)]);
  expect(hostFiles.judge({ evidence, resolved, hosts: [A], placed })).toMatchObject([
    { status: 'crit', message: cause, explains: [`${A}/kafka`] },
  ]);
  expect(placed.flatMap((node) => failureCauseOf(node, damaged.get(A)) ?? [])).toEqual([cause]);
  const start = planStart(resolved, damaged, () => true);
  expect(checkDirsBeforeStart(resolved, damaged, start)[0]?.message).toContain(cause);
});

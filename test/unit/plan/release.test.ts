// The release file, which records the fams-ops version that wrote a host's files.
import { expect, it } from 'vitest';
import type { HostFacts } from '../../../src/model/facts.js';
import { planProvision } from '../../../src/plan/plan.js';
import { famsOpsUpgradeNotes, famsOpsDowngradeRefusal, famsOpsVersionPath } from '../../../src/plan/release.js';
import { clusterFor, fileOf, provisioned } from '../../support/fixtures/facts.js';

const THREE = clusterFor({ hosts: ['h1', 'h2', 'h3'] });
const { cluster } = THREE;
const SUPERVISE = '/home/fams/.fams-ops/fams/bin/supervise.sh';

/** Facts with the given release file per host, and an outdated supervisor script on the first two hosts. */
function facts(...records: readonly (string | null)[]): ReadonlyMap<string, HostFacts> {
  const all = provisioned(THREE);
  return new Map(
    cluster.hosts.flatMap((host, i) => {
      const before = all.get(host.name);
      const record = records[i] ?? null;
      if (before === undefined) return [];
      const files = {
        ...before.files,
        ...(record !== null && { [famsOpsVersionPath(cluster, host)]: fileOf(`${record}\n`, 0o644) }),
        ...(i < 2 && { [SUPERVISE]: fileOf('true\n', 0o755) }),
      };
      return [[host.name, { ...before, files }] as const];
    }),
  );
}

const noteOf = (version: string, observed: ReadonlyMap<string, HostFacts>): readonly string[] =>
  famsOpsUpgradeNotes(version, cluster, observed, planProvision(THREE, observed, { ok: false, reason: 'not read' }).stages);

it('notes that files change because an earlier release wrote them, even without a release file', () => {
  const note = (hosts: string): string =>
    `The files on ${hosts} were written by an earlier fams-ops release. Version 0.2.0 updates some of them.`;
  expect(noteOf('0.2.0', facts(null, null, null))).toEqual([note('h1, h2')]);
  expect(noteOf('0.2.0', facts('0.2.0', '0.1.9', null))).toEqual([note('h2')]);
  expect(noteOf('0.2.0', facts('0.2.0', '0.2.0', null))).toEqual([]);
  expect(noteOf('0.2.0', provisioned(THREE))).toEqual([]);
});

it('refuses an older release without --allow older-release', () => {
  expect(famsOpsDowngradeRefusal('0.2.0', cluster, facts('0.2.0', null, '0.1.0'), [])).toBeNull();
  const newer = facts('0.3.0', '9.0.0', null);
  expect(famsOpsDowngradeRefusal('0.2.0', cluster, newer, [])).toMatchObject({ code: 'RISK_REFUSED', where: { host: 'h2' } });
  expect(famsOpsDowngradeRefusal('0.2.0', cluster, newer, ['older-release'])).toBeNull();
});

// host.bundle: remedies if the software directory has unmanaged files or is shared with another cluster.
import { expect, it } from 'vitest';
import type { HostFacts } from '../../../src/model/facts.js';
import { hostBundle } from '../../../src/verify/checks/bundle.js';
import { healthy, hostFacts, read, reportsOf, resolvedCluster, withHost } from '../../support/fixtures/evidence.js';

const DIR = '/home/fams/kafka_2.10-0.8.2.1';
const resolved = resolvedCluster();

/** The remedies for host n2. */
function fixesOf(bundle: HostFacts['bundles'][string], occupancy: Partial<HostFacts['occupancy'][string]>): readonly string[] {
  const facts = hostFacts(resolved, 'n2');
  const there = { tenants: [], strangers: [], users: [], ...occupancy };
  const evidence = withHost(healthy(resolved), 'facts', 'n2', read({ ...facts, bundles: { [DIR]: bundle }, occupancy: { [DIR]: there } }));
  return reportsOf(hostBundle, evidence, resolved)
    .filter(({ status }) => status !== 'ok')
    .map(({ fix }) => fix);
}

it('advises moving unmanaged files out before reinstalling', () => {
  expect(fixesOf({ kind: 'ours', digest: 'd1', intact: false }, { strangers: ['libs/mine.jar'] })).toEqual([
    `Move these files out of ${DIR}, then run "fams-ops provision".`,
  ]);
});

it('does not advise moving software that another cluster uses', () => {
  expect(fixesOf({ kind: 'foreign' }, { tenants: [{ cluster: 'shop', digest: 'd1', same: true }] })).toEqual([
    'Run "fams-ops provision" to reinstall kafka 0.8.2.1.',
  ]);
});

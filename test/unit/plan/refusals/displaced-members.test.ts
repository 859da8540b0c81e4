// Setting explicit roles for one host must not remove the controller role from another.
import { expect, it } from 'vitest';
import { checkNoQuorumMemberDropped } from '../../../../src/plan/refusals/displaced-members.js';
import type { HostOptions } from '../../../support/fixtures/cluster.js';
import { kraftCluster, kraftFacts } from '../../../support/fixtures/kraft-facts.js';
import { textOf } from '../../../support/faults/moved-data.js';

const RUNNING = kraftFacts(kraftCluster({ hosts: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] }).resolved);

/** @param byDefault whether the third host has default roles */
function refusalOf(roles: NonNullable<HostOptions['roles']>, byDefault: boolean, deployed = RUNNING): string {
  const { resolved, facts } = kraftCluster({ hosts: ['10.0.0.1', '10.0.0.2', { address: '10.0.0.3', roles }] }, deployed);
  const hosts = resolved.cluster.hosts.map((host) => (byDefault ? { ...host, byDefault: true as const } : host));
  return textOf(checkNoQuorumMemberDropped({ ...resolved, cluster: { ...resolved.cluster, hosts } }, facts));
}

it('refuses default roles that drop a controller, and prints the entry that keeps it', () => {
  expect(refusalOf(['kafka'], true)).toMatch(
    /^DATA_REFUSED\n5\n10\.0\.0\.3 would lose the controller role[^]*- \{ address: 10\.0\.0\.3, roles: \[kafka, controller\] \}/,
  );
});

it('allows explicit roles, a new cluster, and a cluster that already runs with this placement', () => {
  const placed = kraftFacts(kraftCluster({ hosts: ['10.0.0.1', '10.0.0.2', { address: '10.0.0.3', roles: ['kafka'] }] }).resolved);
  expect([
    refusalOf(['controller', 'kafka'], false),
    refusalOf(['kafka'], false),
    refusalOf(['kafka'], true, new Map()),
    refusalOf(['kafka'], true, placed),
  ]).toEqual(['allowed', 'allowed', 'allowed', 'allowed']);
});

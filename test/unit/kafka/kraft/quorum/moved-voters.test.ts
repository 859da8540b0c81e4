// The metadata log stores the controller endpoints, so a majority cannot change address in one run, even when stopped.
import { expect, it } from 'vitest';
import { deployRefusals } from '../../../../../src/plan/refusals/refusals.js';
import type { DeployedConfig } from '../../../../../src/model/component.js';
import { checkVoterEndpointsUnchanged } from '../../../../../src/kafka/kraft/quorum/moved-voters.js';
import { clusterFor, fresh, freshHost } from '../../../../support/fixtures/facts.js';
import { kraftCluster, kraftFacts } from '../../../../support/fixtures/kraft-facts.js';
import { textOf } from '../../../../support/faults/moved-data.js';

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];

/** @param former the deployed `address:port` of each stopped controller */
function refusals(...former: readonly string[]): readonly string[] {
  const assumed = clusterFor({ kafka: '4.4.0', hosts: HOSTS.slice(0, former.length) });
  const deployedOn = (host: string): DeployedConfig => {
    const [address = '', port = ''] = former[HOSTS.indexOf(host)]?.split(':') ?? [];
    return { id: null, address, ports: { controller: Number(port) }, dataDirs: [], quorumMembers: new Map(), chroot: null };
  };
  const placed = assumed.placed.map((one) =>
    one.instance.component === 'controller' ? { ...one, onDisk: deployedOn(one.instance.host.name) } : one,
  );
  const resolved = { ...assumed, placed };
  return deployRefusals(resolved, { resolved, facts: fresh(resolved), metadata: { ok: false, reason: 'nothing is running' } }).map(
    ({ message }) => message,
  );
}

it.each([
  ['all ports', ['10.0.0.1:9195', '10.0.0.2:9195', '10.0.0.3:9195']],
  ['two addresses', ['10.0.0.1:9095', '10.1.0.2:9095', '10.1.0.3:9095']],
])('refuses to change %s at once', (_, former) => {
  expect(refusals(...former)).toEqual([expect.stringContaining('could not find each other and would lose the quorum')]);
});

it('allows moving one of three controllers, or the only one', () => {
  expect(refusals('10.0.0.1:9095', '10.0.0.2:9095', '10.1.0.3:9195')).toEqual([]);
  expect(refusals('10.0.0.1:9195')).toEqual([]);
});

it('changes the address of the only controller only while the brokers are stopped', () => {
  const before = kraftFacts(kraftCluster({ hosts: ['10.0.0.1'] }).resolved).get('10.0.0.1') ?? freshHost('');
  const refusalWith = (services: typeof before.services): string =>
    textOf(checkVoterEndpointsUnchanged(kraftCluster({ hosts: ['h1'] }, new Map([['h1', { ...before, services }]])).resolved));
  expect(refusalWith(before.services)).toMatch(/would move from 10\.0\.0\.1 to h1[^]*"fams-ops stop kafka controller"/);
  expect(refusalWith({})).toBe('allowed');
});

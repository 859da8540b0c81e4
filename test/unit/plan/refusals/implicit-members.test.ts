// Quorum members that result from default roles: a host added to a running cluster, and a long host list.
import { describe, expect, it } from 'vitest';
import type { HostFacts } from '../../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../../src/model/resolved.js';
import { checkImplicitQuorumMembers } from '../../../../src/plan/refusals/implicit-members.js';
import { clusterFor, fresh, provisioned } from '../../../support/fixtures/facts.js';
import { textOf } from '../../../support/faults/moved-data.js';

const hosts = (...numbers: readonly number[]): ResolvedCluster => clusterFor({ hosts: numbers.map((number) => `10.0.0.${number}`) });
const THREE = hosts(1, 2, 3);
const SEVEN = hosts(1, 2, 3, 4, 5, 6, 7);
const FOURTH = '10.0.0.4';

/** Facts in which the hosts of `running` are provisioned and the remaining hosts of `added` are empty. */
const mixedFacts = (running: ResolvedCluster, added: ResolvedCluster): ReadonlyMap<string, HostFacts> =>
  new Map([...fresh(added), ...provisioned(running)]);

const refusal = (resolved: ResolvedCluster, facts: ReadonlyMap<string, HostFacts>, replaced: readonly string[] = []): string =>
  textOf(checkImplicitQuorumMembers(resolved, facts, replaced));

describe('a host without roles that is added to a running ensemble', () => {
  const FOUR = hosts(1, 2, 3, 4);

  it('is refused, with the inventory entry to use', () => {
    expect(refusal(FOUR, mixedFacts(THREE, FOUR))).toMatch(
      /^DATA_REFUSED\n5\nThe inventory sets no roles for 10\.0\.0\.4, so it would become an additional member of the ZooKeeper quorum, which has 3\.[^]* - \{ address: 10\.0\.0\.4, roles: \[kafka\] \}/,
    );
    expect(refusal(FOUR, mixedFacts(hosts(1), FOUR))).toContain('which has 1');
    expect(refusal(hosts(1, 2, 3, 4, 5), mixedFacts(THREE, hosts(1, 2, 3, 4, 5)))).toContain('which has 3');
  });

  it('is allowed while a cluster grows to its first fault-tolerant quorum', () => {
    for (const [before, after] of [
      [hosts(1), THREE],
      [hosts(1), hosts(1, 2)],
      [hosts(1, 2), THREE],
    ] as const)
      expect(refusal(after, mixedFacts(before, after))).toBe('allowed');
  });

  it('is allowed with that entry, as a replacement, or if it is already a member', () => {
    const explicit = clusterFor({ hosts: ['10.0.0.1', '10.0.0.2', '10.0.0.3', { address: FOURTH, roles: ['kafka'] }] });
    expect(refusal(explicit, mixedFacts(THREE, FOUR))).toBe('allowed');
    expect(refusal(hosts(1, 2, 4), mixedFacts(THREE, FOUR))).toBe('allowed');
    expect(refusal(FOUR, mixedFacts(THREE, FOUR), [FOURTH])).toBe('allowed');
    expect(refusal(FOUR, provisioned(FOUR))).toBe('allowed');
    // After a lost disk or an interrupted first run, the configs on the other hosts still list it.
    expect(refusal(FOUR, new Map([...provisioned(FOUR), [FOURTH, fresh(FOUR).get(FOURTH) ?? fail()]]))).toBe('allowed');
  });
});

describe('hosts without roles in a new cluster', () => {
  it('become quorum members up to five; more are refused with a remedy', () => {
    expect(refusal(hosts(1, 2, 3, 4, 5), fresh(hosts(1, 2, 3, 4, 5)))).toBe('allowed');
    expect(refusal(SEVEN, fresh(SEVEN))).toMatch(
      /^INVENTORY_INVALID\n2\nThe ZooKeeper quorum would have 7 members[^]*"fams-ops init ADDRESS\.\.\."/,
    );
  });

  it('remain members once they are provisioned', () => {
    expect(refusal(SEVEN, provisioned(SEVEN))).toBe('allowed');
  });
});

function fail(): never {
  throw new Error('there is no such host');
}

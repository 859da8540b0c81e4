// Default roles, compared with 0.1.0, where one host with `roles` removed the streaming tier from all hosts without.
import { describe, expect, it } from 'vitest';
import { specs } from '../../../support/fixtures/specs.js';
import { isPlacedOnHostByDefault, assignRoles } from '../../../../src/inventory/build/roles.js';
import type { ComponentName } from '../../../../src/model/cluster.js';

type Roles = readonly ComponentName[] | undefined;

const BY_LETTER = new Map(specs.map(({ name }, i) => ['zkmwpc'.charAt(i), name]));
/** Parses one letter per role: `zk` is ZooKeeper and Kafka, and `-` is a host without `roles`. */
const read = (text: string): Roles => (text === '-' ? undefined : Array.from(text).flatMap((letter) => BY_LETTER.get(letter) ?? []));
const show = (roles: readonly ComponentName[]): string =>
  [...BY_LETTER].flatMap(([letter, name]) => (roles.includes(name) ? [letter] : [])).join('');
const entries = (hosts: readonly Roles[]) => hosts.map((roles, i) => ({ address: `h${i}`, ...(roles && { roles: [...roles] }) }));
const currentRoles = (hosts: readonly Roles[]): readonly (readonly ComponentName[])[] => assignRoles(entries(hosts), specs, 'all');

/** Assigns roles as 0.1.0 did. Returns null if 0.1.0 rejected the inventory because a required component was missing. */
function rolesIn010(hosts: readonly Roles[]): readonly (readonly ComponentName[])[] | null {
  const named = hosts.some((roles) => roles !== undefined);
  const placed = hosts.map(
    (roles, i) =>
      roles ??
      specs
        .filter((spec) => isPlacedOnHostByDefault(spec, i, hosts.length) && !(named && spec.tier === 'streaming'))
        .map(({ name }) => name),
  );
  const present = new Set(placed.flat());
  return specs.every(({ name, needs }) => !present.has(name) || needs.every((need) => present.has(need))) ? placed : null;
}

describe('the roles of one host do not affect the others', () => {
  it.each([
    // inventory, in 0.1.0, now
    ['- - -', 'zkmwc zkw zkwp', 'zkmwc zkw zkwp'],
    ['- - - k', 'zk zk zk k', 'zkmwc zkw zkwp k'],
    ['k - - -', 'k zk zk zk', 'k zkmwc zkw zkwp'],
    ['- k - -', 'zk k zk zk', 'zkmwc k zkw zkwp'],
    ['- - zk', 'zk zk zk', 'zkmwc zkwp zk'],
    ['zk zk zk', 'zk zk zk', 'zk zk zk'],
    ['zkmwc - -', 'zkmwc zk zk', 'zkmwc zk zk'],
    ['- zkmw -', 'zk zkmw zk', 'zk zkmw zk'],
    ['- - zkp', 'zk zk zkp', 'zk zk zkp'],
    ['- - - kw', 'refused', 'zkmwc zkw zkwp kw'],
    ['- - zkc', 'refused', 'zkmw zkwp zkc'],
    ['zkwp - -', 'refused', 'zkwp zkmwc zkw'],
  ])('%s: was %s, is %s', (inventory, before, now) => {
    const hosts = inventory.split(' ').map(read);
    expect(rolesIn010(hosts)?.map(show).join(' ') ?? 'refused').toBe(before);
    expect(currentRoles(hosts).map(show).join(' ')).toBe(now);
  });

  const KINDS = ['-', 'k', 'zk', 'zkw', 'zkp', 'zkmw', 'zkmwc', 'kwc'].map(read);
  const ALL = KINDS.flatMap((a) => KINDS.flatMap((b) => KINDS.flatMap((c) => KINDS.map((d) => [a, b, c, d]))));

  it('no service is removed from a cluster that 0.1.0 built from the same inventory', () => {
    const losses = ALL.filter((hosts) => {
      const now = currentRoles(hosts);
      return rolesIn010(hosts)?.some((roles, i) => roles.some((role) => now[i]?.includes(role) !== true));
    });
    expect(losses).toEqual([]);
  });

  it('no second master, calculator or producer is placed by default', () => {
    const single = specs.filter(({ placement }) => placement !== 'all').map(({ name }) => name);
    const twice = ALL.filter((hosts) => {
      const given = currentRoles(hosts).flatMap((roles, i) => (hosts[i] === undefined ? roles : []));
      return single.some((name) => given.filter((role) => role === name).length > (hosts.some((roles) => roles?.includes(name)) ? 0 : 1));
    });
    expect(twice).toEqual([]);
  });
});

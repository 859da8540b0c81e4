// Preflight checks of how the hosts resolve the addresses in the inventory.
import { describe, expect, it } from 'vitest';
import type { Check } from '../../../src/model/check.js';
import type { HostFacts } from '../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { hostLoopback } from '../../../src/verify/preflight/loopback.js';
import { hostNamesKnown } from '../../../src/verify/preflight/names.js';
import { findingsOf } from '../../support/fixtures/preflight.js';
import { clusterFor, freshHost } from '../../support/fixtures/facts.js';

type Facts = ReadonlyMap<string, HostFacts>;

const problemsOf = (check: Check, facts: Facts, resolved: ResolvedCluster): readonly string[] =>
  findingsOf(check, { facts }, resolved)
    .filter(({ status }) => status !== 'ok')
    .map(({ status, target, message }) => `${status} ${target}: ${message}`);

describe('name resolution', () => {
  const resolved = clusterFor({ hosts: ['n1', 'n2'] });
  const on = (one: HostFacts['names'], two: HostFacts['names'] = { n1: ['10.0.0.1'], n2: ['10.0.0.2'] }): Facts =>
    new Map([
      ['n1', freshHost('n1', { names: one })],
      ['n2', freshHost('n2', { names: two })],
    ]);

  it('a name that resolves to loopback is critical, except on a single machine', () => {
    const loopback = on({ n1: ['127.0.1.1'], n2: ['10.0.0.2'] });
    expect(problemsOf(hostLoopback, loopback, resolved)).toEqual([expect.stringMatching(/^crit n1: resolves n1 to 127\.0\.1\.1/)]);
    expect(problemsOf(hostNamesKnown, loopback, resolved)).toEqual([]);
    const hosts = resolved.cluster.hosts.map((host) => ({ ...host, connection: 'local' as const }));
    expect(problemsOf(hostLoopback, loopback, { ...resolved, cluster: { ...resolved.cluster, hosts } })).toEqual([]);
    const literal = clusterFor({ hosts: ['127.0.0.1'] });
    expect(
      problemsOf(hostLoopback, new Map([['127.0.0.1', freshHost('127.0.0.1', { names: { '127.0.0.1': ['127.0.0.1'] } })]]), literal),
    ).toEqual([]);
  });

  it('an unresolvable name is critical, and one that resolves inconsistently is a warning', () => {
    expect(problemsOf(hostNamesKnown, on({ n1: ['10.0.0.1'], n2: [] }), resolved)).toEqual(['crit n1: cannot resolve n2']);
    expect(problemsOf(hostNamesKnown, on({ n1: ['10.0.0.1'], n2: ['10.7.7.7'] }), resolved)).toEqual([
      'warn cluster: n2 resolves differently across hosts: 10.7.7.7 on n1; 10.0.0.2 on n2',
    ]);
    expect(problemsOf(hostNamesKnown, on({ n1: ['fe80::1', '10.0.0.1'], n2: ['10.0.0.2'] }), resolved)).toEqual([]);
  });
});

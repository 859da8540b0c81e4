// Waiting for services that are running but not yet ready.
import { describe, expect, it } from 'vitest';
import type { HostFacts, ServiceFacts } from '../../../src/model/facts.js';
import type { ClusterMetadata, ReadResult } from '../../../src/model/observed.js';
import type { Stage } from '../../../src/model/plan/action.js';
import { anyServiceStartedRecently, gatesForStartingServices, withDependencyGates } from '../../../src/plan/readiness-gates.js';
import { clusterFor, provisioned } from '../../support/fixtures/facts.js';

const resolved = clusterFor({ hosts: ['a', 'b', 'c'].map((address) => ({ address, roles: ['zookeeper', 'kafka'] })) });
const NOW = Date.parse('2026-01-02T00:00:00Z');
const ago = (seconds: number): string => new Date(NOW - seconds * 1000).toISOString();

/** Facts of a provisioned cluster whose services started `seconds` ago. */
const facts = (seconds: number, changes: Partial<ServiceFacts> = {}): ReadonlyMap<string, HostFacts> =>
  new Map(
    [...provisioned(resolved)].map(([name, host]) => {
      const services = Object.fromEntries(
        Object.entries(host.services).map(([component, service]) => [component, { ...service, startedAt: ago(seconds), ...changes }]),
      );
      return [name, { ...host, clockMs: NOW, services }];
    }),
  );

/** Brokers 0 to n-1 are registered. */
const metadata = (registered: number): ReadResult<ClusterMetadata> => ({
  ok: true,
  value: {
    brokers: ['a', 'b', 'c'].slice(0, registered).map((host, id) => ({ id, host, port: 9092 })),
    controller: 0,
    controllerEpoch: 1,
    topics: [],
    deleting: [],
    reassigning: [],
    electing: [],
  },
});
const NO_QUORUM: ReadResult<ClusterMetadata> = { ok: false, reason: 'no quorum' };

const stage = (id: string, more: Partial<Stage> = {}): Stage => ({ id, title: id, actions: [], width: 'all', after: [], ...more });
const topics = stage('topics', { late: 'ZooKeeper is not responding' });

describe('starting services', () => {
  it('are those that are running but not registered, whichever run started them', () => {
    expect(gatesForStartingServices({ resolved, facts: facts(5), metadata: metadata(1) })).toEqual([
      { component: 'kafka', hosts: ['b', 'c'] },
    ]);
    expect(gatesForStartingServices({ resolved, facts: facts(5), metadata: NO_QUORUM }).map(({ component }) => component)).toEqual([
      'zookeeper',
      'kafka',
    ]);
  });

  it('exclude registered and stopped services, and those that started an hour ago', () => {
    expect(gatesForStartingServices({ resolved, facts: facts(5), metadata: metadata(3) })).toEqual([]);
    expect(gatesForStartingServices({ resolved, facts: facts(5, { state: 'stopped' }), metadata: metadata(0) })).toEqual([]);
    expect(gatesForStartingServices({ resolved, facts: facts(3600), metadata: metadata(0) })).toEqual([]);
    expect(anyServiceStartedRecently(facts(3600), ['kafka'])).toBe(false);
  });

  it('include services with an unknown start time', () => {
    expect(anyServiceStartedRecently(facts(0, { startedAt: null }), ['kafka'])).toBe(true);
  });

  it('are awaited only by the first stage that needs them', () => {
    const observed = { resolved, facts: facts(5), metadata: metadata(0) };
    const kafka = [{ component: 'kafka' as const, hosts: ['a', 'b', 'c'] }];
    expect(withDependencyGates([stage('prepare'), topics, topics], observed).map(({ before }) => before)).toEqual([
      undefined,
      kafka,
      undefined,
    ]);
    expect(withDependencyGates([stage('roll:kafka', { after: kafka }), topics], observed).map(({ before }) => before)).toEqual([
      undefined,
      undefined,
    ]);
  });
});

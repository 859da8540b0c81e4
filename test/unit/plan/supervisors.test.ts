// Plans for supervisors from earlier releases, and for services that their supervisors keep retrying.
import { expect, it } from 'vitest';
import type { HostFacts, ServiceFacts } from '../../../src/model/facts.js';
import type { Stage } from '../../../src/model/plan/action.js';
import { planProvision } from '../../../src/plan/plan.js';
import { gatesForStartingServices } from '../../../src/plan/readiness-gates.js';
import { planRestart, planStop } from '../../../src/plan/services.js';
import { clusterFor, dirOf, provisioned } from '../../support/fixtures/facts.js';

const HOST = '10.0.0.1';
const ONE = clusterFor({ hosts: [HOST] });
const NO_METADATA = { ok: false, reason: 'not queried' } as const;
const RETRYING = { state: 'starting', isRetrying: true, pid: null, startedAt: null, fingerprint: null } as const;

function factsWith(change: Partial<ServiceFacts>, dirs: HostFacts['dirs'] = {}): ReadonlyMap<string, HostFacts> {
  const facts = provisioned(ONE).get(HOST);
  if (facts?.services.kafka === undefined) throw new Error('no broker');
  const services = { ...facts.services, kafka: { ...facts.services.kafka, ...change } };
  return new Map([[HOST, { ...facts, services, dirs: { ...facts.dirs, ...dirs } }]]);
}

const kindsOf = (stages: readonly Stage[]): readonly string[] =>
  stages.flatMap(({ actions }) => actions).flatMap(({ kind, component }) => (component === 'kafka' && kind !== 'elect' ? [kind] : []));

it('replaces an old supervisor, unless the service restarts anyway', () => {
  expect(kindsOf(planProvision(ONE, factsWith({ hasOldSupervisor: true }), NO_METADATA).stages)).toEqual(['service-supervisor']);
  const outdated = factsWith({ hasOldSupervisor: true, fingerprint: 'other' });
  expect(kindsOf(planProvision(ONE, outdated, NO_METADATA).stages)).toEqual(['service-restart']);
});

it('starts or stops a service that keeps failing, but never waits for it', () => {
  const facts = factsWith(RETRYING);
  expect(kindsOf(planProvision(ONE, facts, NO_METADATA).stages)).toEqual(['service-start']);
  expect(kindsOf(planRestart(ONE, facts, () => true, ['kafka']))).toEqual(['service-start']);
  expect(kindsOf(planStop(ONE, facts, () => true))).toEqual(['service-stop']);
  const gates = gatesForStartingServices({ resolved: ONE, facts, metadata: NO_METADATA });
  expect(gates.map(({ component }) => component)).not.toContain('kafka');
});

it('stops the retries before it initializes a data directory', () => {
  const facts = factsWith(RETRYING, { '/home/fams/kafka-logs': dirOf([]) });
  expect(kindsOf(planProvision(ONE, facts, NO_METADATA).stages)).toEqual(['service-stop', 'identity', 'service-start']);
});

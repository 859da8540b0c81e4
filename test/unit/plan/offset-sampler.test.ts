// Provision starts the offset sampler, without a restart, for brokers that an older release started.
import { expect, it } from 'vitest';
import type { ServiceFacts } from '../../../src/model/facts.js';
import { planProvision } from '../../../src/plan/plan.js';
import { clusterFor, provisioned } from '../../support/fixtures/facts.js';

const HOST = '10.0.0.1';
const ONE = clusterFor({ hosts: [HOST] });

function plannedActionIds(change: Partial<ServiceFacts>): readonly string[] {
  const facts = provisioned(ONE).get(HOST);
  if (facts === undefined) throw new Error('no facts');
  const services = Object.fromEntries(Object.entries(facts.services).map(([name, service]) => [name, { ...service, ...change }]));
  const { stages } = planProvision(ONE, new Map([[HOST, { ...facts, services }]]), { ok: false, reason: 'not queried' });
  return stages.flatMap(({ actions }) => actions).map(({ id }) => id);
}

it('starts the sampler only for a running broker that has none', () => {
  expect(plannedActionIds({})).toEqual([]);
  expect(plannedActionIds({ hasOffsetSampler: false })).toEqual([`${HOST}/kafka/service-marks`]);
});

it('does not start the sampler without a supervisor, since it exits with the supervisor', () => {
  expect(plannedActionIds({ hasOffsetSampler: false, supervisorPid: null }).filter((id) => id.endsWith('marks'))).toEqual([]);
});

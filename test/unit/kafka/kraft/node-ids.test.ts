// KRaft brokers and controllers share one id space; Kafka 0.8 brokers and ZooKeeper servers do not.
import { expect, it } from 'vitest';
import { deployRefusals } from '../../../../src/plan/refusals/refusals.js';
import { clusterFor, fresh } from '../../../support/fixtures/facts.js';

function refusals(kafka: string, brokerId: number): readonly string[] {
  const resolved = clusterFor({ kafka, hosts: ['10.0.0.1', '10.0.0.2', { address: '10.0.0.3', ids: { kafka: brokerId } }] });
  const observed = { resolved, facts: fresh(resolved), metadata: { ok: false, reason: 'nothing is running' } } as const;
  return deployRefusals(resolved, observed).map(({ message }) => message);
}

it('a broker with the id of a controller is refused', () => {
  expect(refusals('4.4.0', 3001)).toEqual(['kafka on 10.0.0.3 would have id 3001, which is already used by controller on 10.0.0.1.']);
  expect(refusals('4.4.0', 10_003)).toEqual([]);
});

it('a broker may have the id of a ZooKeeper server', () => {
  expect(refusals('0.8.2.1', 3)).toEqual([]);
});

// Plan notes for running services whose role was removed from the inventory.
import { expect, it } from 'vitest';
import { decideProvision } from '../../../src/flows/provision.js';
import { clusterFor, provisioned } from '../../support/fixtures/facts.js';

const KAFKA_ROLES = ['zookeeper', 'kafka'] as const;

it('lists every orphaned service and the roles that would keep it', () => {
  const running = clusterFor({
    hosts: [
      { address: 'a', roles: [...KAFKA_ROLES, 'spark-master', 'spark-worker', 'calculator'] },
      { address: 'b', roles: [...KAFKA_ROLES, 'spark-worker'] },
      { address: 'c', roles: [...KAFKA_ROLES, 'spark-worker', 'producer'] },
    ],
  });
  const resolved = clusterFor({ hosts: ['a', 'b', 'c'] });
  const metadata = { brokers: [], controller: null, controllerEpoch: null, topics: [], deleting: [], reassigning: [], electing: [] };
  const { notes } = decideProvision({
    facts: provisioned(running),
    factErrors: new Map(),
    metadata: { ok: true, value: metadata },
    resolved,
  });
  expect(notes).toEqual([
    '6 running services have lost their roles and will not be stopped: spark-master, spark-worker, calculator on a; spark-worker on ' +
      'b; spark-worker, producer on c. To keep them, set roles: [zookeeper, kafka, spark-master, spark-worker, calculator] for a; ' +
      'roles: [zookeeper, kafka, spark-worker] for b; roles: [zookeeper, kafka, spark-worker, producer] for c',
  ]);
});

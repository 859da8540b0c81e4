// A topic is deleted while one of its brokers is offline. Kafka finishes later, so the history must already record the deletion.
import { expect, it } from 'vitest';
import { reconcile } from '../../src/run/reconcile/reconcile.js';
import { decideTopicDelete } from '../../src/flows/topics/delete.js';
import type { ClusterChange } from '../../src/model/history.js';
import type { ClusterMetadata } from '../../src/model/observed.js';
import { simulatedAdmin } from './admin.js';
import { runToEnd, LIMIT_MS } from './postconditions.js';
import { Simulation } from './simulation.js';
import { Operator } from './operator.js';
import { simulatedRun } from './simulated-run.js';
import { OLD_TOPIC, requested } from './commands.js';

/** Adds timestamps, which the simulation lacks and the history requires. */
const withTimestamps = (metadata: ClusterMetadata): ClusterMetadata => ({
  ...metadata,
  times: {
    controller: 1,
    brokers: new Map(),
    topics: new Map(metadata.topics.map(({ name }) => [name, { created: 1, assigned: 1, configured: null }])),
  },
});

it('records a pending deletion in the history of the run that requested it', async () => {
  const sim = new Simulation('three', 5);
  const { world, cluster } = sim;
  await sim.begin();
  await runToEnd(world, sim.attempt(requested('provision'), 'alice'));
  const request = requested('topics delete');
  await sim.prepare(request);
  const holder = world.brokers.metadata().topics.find(({ name }) => name === OLD_TOPIC)?.partitions[0]?.replicas[0];
  const host = cluster.hosts.find(({ name }) => world.ids.get(`${name} kafka`) === holder)?.name ?? '';
  await runToEnd(world, sim.attempt(requested('stop', { components: ['kafka'], limit: [host] }), 'alice'));

  const operator = new Operator(world, cluster, request, { name: 'bob' });
  const run = simulatedRun(operator);
  const admin = simulatedAdmin(operator);
  const history: { readonly outcome: string; readonly changes: readonly ClusterChange[] }[] = [];
  const dependencies = {
    ...run.dependencies,
    createAdmin: () => ({ ...admin, metadata: async () => withTimestamps(await admin.metadata()) }),
    recordRun: () =>
      Promise.resolve({
        failures: new Map(),
        end: ({ outcome, changes }: (typeof history)[number]) => Promise.resolve(void history.push({ outcome, changes })),
      }),
  };
  const reconciler = {
    decide: (observation: Parameters<typeof decideTopicDelete>[1]) => decideTopicDelete(OLD_TOPIC, observation),
    finish: () => ({ cluster: cluster.name, ok: true, exitCode: 0, result: {} }),
  };
  const ended = reconcile({ ...run, dependencies }, reconciler, { allow: [], planOnly: false });
  await expect(world.time.run(ended, LIMIT_MS)).rejects.toThrow(`the broker on ${host} has a replica and is offline`);
  expect(history).toEqual([{ outcome: 'failed', changes: [expect.objectContaining({ of: `topic ${OLD_TOPIC}`, what: 'deleted' })] }]);
  expect(world.violation).toBeNull();
});

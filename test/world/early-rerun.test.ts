// The first provision of Kafka 4 is killed once it has started all nodes. The next run has no service to start and no metadata to read.
import { beforeAll, expect, it } from 'vitest';
import { requested } from './commands.js';
import type { Operator } from './operator.js';
import { generatePki } from './pki.js';
import { runToEnd } from './postconditions.js';
import { Simulation } from './simulation.js';

beforeAll(() => generatePki());

it.each([1, 2, 3, 4, 5])('creates the topics in the next run, with seed %i', async (seed) => {
  const sim = new Simulation('kraft', seed);
  const { world, cluster } = sim;
  await sim.begin();
  const hasStarted = (host: string): boolean =>
    (['controller', 'kafka'] as const).every((name) => world.machine(host).processOf(name) !== null);
  const onStep = (_step: number, operator: Operator): void => {
    if (cluster.hosts.every(({ name }) => hasStarted(name))) operator.kill();
  };
  await runToEnd(world, sim.attempt(requested('provision'), 'alice', { onStep }));
  expect(world.brokers.metadata().topics).toEqual([]);
  world.beginChapter(false);
  const next = sim.attempt(requested('provision'), 'bob');
  await runToEnd(world, next);
  expect([(await next.result).ok, world.violation]).toEqual([true, null]);
});

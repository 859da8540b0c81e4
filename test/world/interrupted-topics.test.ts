// Invariant: the hosts record a new topic as provisioned only once a run has created it, or verify would report it as lost.
import { expect, it } from 'vitest';
import { appliedInventoriesPath, parseAppliedInventories, type AppliedInventory } from '../../src/plan/applied-inventories.js';
import { declarationsOf } from '../../src/plan/declarations.js';
import { requested } from './commands.js';
import { runToEnd } from './postconditions.js';
import { Simulation } from './simulation.js';

it('records a new topic with the run that completes a killed one', async () => {
  const sim = new Simulation('three', 1);
  await sim.begin();
  await sim.repeat(requested('provision'));
  const { world, cluster } = sim;
  const grown = { ...cluster, topics: [...cluster.topics, ...cluster.topics.slice(0, 1).map((one) => ({ ...one, name: 'fresh' }))] };
  const recorded = (): AppliedInventory | undefined =>
    cluster.hosts
      .flatMap((host) => parseAppliedInventories(world.machine(host.name).files.get(appliedInventoriesPath(cluster, host))?.text ?? ''))
      .toSorted((a, b) => a.sequence - b.sequence)
      .at(-1);
  const before = recorded()?.digest;
  await runToEnd(
    world,
    sim.attempt(requested('provision'), 'alice', { onStep: (_, operator) => recorded()?.digest !== before && operator.kill() }, grown),
  );
  expect(recorded()?.digest).not.toBe(before);
  expect(recorded()?.origin?.declared?.topics).toBe(declarationsOf('storage', cluster).topics);
  await sim.passTime(40_000);
  await runToEnd(world, sim.attempt(requested('provision'), 'alice', {}, grown));
  expect(recorded()?.origin?.declared?.topics).toBe(declarationsOf('storage', grown).topics);
});

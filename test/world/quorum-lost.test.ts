// The metadata quorum is lost after replace has first seen it. The same run must restore it and go on.
import { expect, it } from 'vitest';
import { decideHostReplacement } from '../../src/flows/replace/decision.js';
import { reconcileReplacement } from '../../src/flows/replace/restore-quorum.js';
import type { ApplyResult } from '../../src/run/reconcile/reconcile.js';
import type { Run } from '../../src/run/run.js';
import { requested } from './commands.js';
import { Operator } from './operator.js';
import { LIMIT_MS, requireConverged, runToEnd } from './postconditions.js';
import { simulatedRun } from './simulated-run.js';
import { Simulation } from './simulation.js';
import { verifyRun } from './verification.js';

it.each([1, 2])('replaces a host if the quorum is lost after observation %i', async (lastWithQuorum) => {
  const sim = new Simulation('three', 3);
  const { world, cluster } = sim;
  await sim.begin();
  await runToEnd(world, sim.attempt(requested('provision'), 'alice'));
  const [survivor = '', lost = ''] = cluster.hosts.map(({ name }) => name);
  world.exchange(lost);
  await sim.passTime(60_000);
  const operator = new Operator(world, cluster, requested('replace', { replaced: [lost] }), { name: 'bob' });
  const run = simulatedRun(operator);
  const hadQuorum: boolean[] = [];
  const observe: Run['observe'] = async (options) => {
    if (hadQuorum.length === lastWithQuorum) world.endService(survivor, 'zookeeper', true);
    const observation = await run.observe(options);
    hadQuorum.push(observation.metadata.ok);
    return observation;
  };
  const reconciler = { decide: decideHostReplacement(lost, []), finish: (applied: ApplyResult) => verifyRun(operator, applied) };
  const replacing = reconcileReplacement({ ...run, observe }, lost, reconciler, { allow: [], planOnly: false });
  expect(await world.time.run(replacing, LIMIT_MS)).toMatchObject({ ok: true });
  expect(hadQuorum.indexOf(false)).toBe(lastWithQuorum);
  requireConverged(world, cluster, 'provision');
  expect(world.violation).toBeNull();
});

// Runs the real checks after each command and each fault, with the current inventory and with an old one.
// Invariant: they pass only if every service that was launched and not removed is running.
import type { Cluster, HostName } from '../../src/model/cluster.js';
import { isStreamingComponent } from '../../src/plan/deployment-record.js';
import { gatherCheckEvidence } from '../../src/verify/gather.js';
import { evaluateChecks } from '../../src/verify/judge.js';
import { allChecks, selectChecks } from '../../src/verify/select-checks.js';
import { problemsInVerdict } from '../../src/verify/tier.js';
import { requested, type RequestName } from './commands.js';
import { OPERATIONS } from './operations.js';
import { Operator } from './operator.js';
import { LIMIT_MS, runToEnd } from './postconditions.js';
import { simulatedRun } from './simulated-run.js';
import type { Simulation } from './simulation.js';
import { Violation } from './world.js';

/** The simulated hosts have the data of these. The others would be unknown, and no cluster could pass. */
const CHECKS = ['host.service', 'host.deployments', 'kafka.registered', 'kafka.leader', 'kafka.isr'];
const STEPS = 8;

const SIMULATED = Object.values(OPERATIONS).flatMap((row): readonly RequestName[] =>
  typeof row === 'string' || 'testedIn' in row ? [] : row,
);

async function problemsOf({ world }: Simulation, cluster: Cluster): Promise<readonly string[]> {
  const operator = new Operator(world, cluster, requested('start'), { name: `verify ${world.operators.length}` });
  const verify = async (): Promise<readonly string[]> => {
    const run = simulatedRun(operator);
    const { reads } = await run.observe(run.options);
    const { checks } = selectChecks(allChecks, { fast: true, only: CHECKS });
    const reports = evaluateChecks(checks, await gatherCheckEvidence(checks, reads, true), reads.resolved);
    return problemsInVerdict({ checks: reports }).map(({ id, target, message }) => `${id} ${target}: ${message}`);
  };
  return world.time.run(
    verify().finally(() => operator.ends()),
    LIMIT_MS,
  );
}

const runningIn = ({ world, cluster }: Simulation): readonly string[] =>
  cluster.hosts.flatMap(({ name, roles }) =>
    roles.filter((role) => isStreamingComponent(role) && world.machine(name).processOf(role) !== null).map((role) => `${name}/${role}`),
  );

/** A checkout from before the streaming tier was added. */
const withoutStreaming = (cluster: Cluster): Cluster => ({
  ...cluster,
  hosts: cluster.hosts.map((host) => ({ ...host, roles: host.roles.filter((role) => !isStreamingComponent(role)) })),
});

export async function checkHealthThroughout(sim: Simulation): Promise<void> {
  const { world, cluster } = sim;
  const { random } = world;
  const launched = new Set<string>();
  const judge = async (event: string): Promise<void> => {
    for (const name of runningIn(sim)) launched.add(name);
    await sim.passTime(random.pick([0, 90_000]));
    const down = [...launched].filter((name) => !runningIn(sim).includes(name));
    if (down.length > 0 && (await problemsOf(sim, cluster)).length === 0)
      throw new Violation(`healthy after ${event}, although ${down.join(', ')} is down`);
    if (down.length > 0 && (await problemsOf(sim, withoutStreaming(cluster))).length === 0)
      throw new Violation(`healthy for an old inventory, although ${down.join(', ')} is down`);
  };
  const lose = async (host: HostName): Promise<void> => {
    world.powerOff(host);
    await judge('the loss of a host');
    world.powerOn(host);
  };
  await sim.begin();
  await sim.repeat(requested('provision'));
  await sim.repeat(requested('launch'));
  await judge('launch');
  for (let step = 0; step < STEPS; step += 1) {
    const name = random.pick<RequestName>(['replace', ...SIMULATED]);
    const host = `10.0.0.${random.between(1, 3)}`;
    if (name === 'replace') {
      await sim.repeat(requested('provision'));
      await sim.repeat(requested('launch'));
      world.exchange(host);
      await judge('the loss of a disk');
      await sim.repeat(requested('replace', { replaced: [host] }));
    } else if (name === 'destroy') {
      await sim.repeat(requested(name));
      launched.clear();
    } else {
      world.beginChapter(false);
      const killAt = random.chance(0.3) ? random.between(1, 120) : -1;
      await runToEnd(world, sim.attempt(requested(name), 'alice', { onStep: (at, operator) => at === killAt && operator.kill() }));
    }
    await judge(name);
    if (random.chance(0.3)) await lose(host);
    await sim.passTime(40_000);
  }
  await sim.repeat(requested('provision'));
  await sim.repeat(requested('launch'));
  const problems = await problemsOf(sim, cluster);
  if (problems.length > 0) throw new Violation(`not healthy after provision and launch: ${problems.join('; ')}`);
}

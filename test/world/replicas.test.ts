// drain and replace are hit by a fault at various steps and then run again immediately.
import { describe, expect, it } from 'vitest';
import { AppError } from '../../src/errors/app-error.js';
import type { HostName } from '../../src/model/cluster.js';
import { runToEnd, describeEnd } from './postconditions.js';
import { Simulation } from './simulation.js';
import type { Operator } from './operator.js';
import { requested } from './commands.js';
import { Violation } from './world.js';

const COPY_MS = 4000;
const SEED = 7;

/** A five-host cluster with slow replication. */
async function slowCluster(): Promise<Simulation> {
  const sim = new Simulation('five', SEED);
  await sim.begin();
  await succeeds(sim, requested('provision'));
  for (const { name } of sim.cluster.hosts) sim.world.slowDown(name, { startMs: 1000, catchUpMs: COPY_MS });
  return sim;
}

async function succeeds(sim: Simulation, request: ReturnType<typeof requested>): Promise<void> {
  const ending = await runToEnd(sim.world, sim.attempt(request, 'alice'));
  if (ending.kind !== 'ended') throw new Violation(`${request.verb} failed: ${describeEnd(ending)}`);
}

const brokerOn = ({ world }: Simulation, host: HostName): number => world.ids.get(`${host} kafka`) ?? -1;

/** Returns the replica count of each partition, and the number of replicas on the host's broker. */
function replicaCounts(sim: Simulation, host: HostName): { readonly sizes: readonly number[]; readonly there: number } {
  const id = brokerOn(sim, host);
  const partitions = sim.world.brokers.metadata().topics.flatMap((topic) => topic.partitions);
  return {
    sizes: partitions.map(({ replicas }) => replicas.length),
    there: partitions.filter(({ replicas }) => replicas.includes(id)).length,
  };
}

/** Injects a fault at the given step and returns the number of steps that the run took. */
async function runWithFault(
  sim: Simulation,
  request: ReturnType<typeof requested>,
  at: number,
  act: (operator: Operator) => void,
): Promise<number> {
  const attempt = sim.attempt(request, 'alice', { onStep: (step, operator) => (step === at ? act(operator) : undefined) });
  await runToEnd(sim.world, attempt);
  return attempt.operator.steps;
}

const FAULTS: Readonly<Record<string, (operator: Operator) => void>> = {
  'the operator is killed': (operator) => operator.kill(),
  'Ctrl-C': (operator) => operator.interrupt(),
  'the controller fails over': ({ world }) => world.moveController(),
  'a destination loses power and reboots': ({ world }) => {
    world.powerOff('e');
    world.time.after(20_000, () => world.powerOn('e'));
  },
};

describe('drain', () => {
  it.each(Object.keys(FAULTS))('reaches the same result after a fault: %s', async (fault) => {
    const request = requested('drain', { replaced: ['b'] });
    const baseline = await slowCluster();
    const before = replicaCounts(baseline, 'b');
    expect(before.there).toBeGreaterThan(0);
    const steps = await runWithFault(baseline, request, 0, () => undefined);
    baseline.world.end();
    for (let at = 10; at <= steps; at += 17) {
      const sim = await slowCluster();
      await runWithFault(sim, request, at, FAULTS[fault] ?? (() => undefined));
      if (fault.startsWith('a destination')) await sim.passTime(60_000);
      await succeeds(sim, request);
      sim.world.end();
      expect(replicaCounts(sim, 'b'), `${fault} at step ${at}`).toEqual({ sizes: before.sizes, there: 0 });
      expect(sim.world.violation).toBeNull();
    }
  });
});

describe('replace', () => {
  it('keeps the broker id and ends with all replicas in sync, even after being killed', async () => {
    for (const at of [40, 90, 140, 190]) {
      const sim = await slowCluster();
      const id = brokerOn(sim, 'b');
      sim.world.exchange('b');
      await sim.passTime(15_000);
      await runWithFault(sim, requested('replace', { replaced: ['b'] }), at, (operator) => operator.kill());
      await succeeds(sim, requested('replace', { replaced: ['b'] }));
      sim.world.end();
      expect(brokerOn(sim, 'b')).toBe(id);
      expect(sim.world.brokers.isWhole(id)).toBe(true);
      expect(sim.world.violation).toBeNull();
    }
  });

  it('runs on one host at a time: a concurrent run fails on the lock', async () => {
    const sim = await slowCluster();
    for (const host of ['b', 'd']) sim.world.exchange(host);
    await sim.passTime(15_000);
    const first = sim.attempt(requested('replace', { replaced: ['b'] }), 'alice');
    await sim.passTime(3000);
    const second = await runToEnd(sim.world, sim.attempt(requested('replace', { replaced: ['d'] }), 'bob', { desk: 'laptop' }));
    expect(second.kind === 'failed' && second.error instanceof AppError ? second.error.code : describeEnd(second)).toBe('LOCK_HELD');
    expect((await runToEnd(sim.world, first)).kind).toBe('ended');
    await succeeds(sim, requested('replace', { replaced: ['d'] }));
    sim.world.end();
    for (const host of ['b', 'd']) expect(sim.world.brokers.isWhole(brokerOn(sim, host))).toBe(true);
    expect(sim.world.violation).toBeNull();
  });
});

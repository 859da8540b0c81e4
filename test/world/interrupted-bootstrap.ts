// The first provision of Kafka 4 is killed repeatedly, on some or all hosts, with one or two operators, while disks are lost. Exactly one
// cluster must result.
import type { HostName } from '../../src/model/cluster.js';
import { runToEnd } from './postconditions.js';
import { createUnmanagedDir } from './invariants.js';
import { UNMANAGED_DIR, type Simulation } from './simulation.js';
import type { Operator } from './operator.js';
import { requested } from './commands.js';
import type { World } from './world.js';

export async function bootstrapWithFaults(sim: Simulation): Promise<void> {
  const { world, cluster } = sim;
  const { random } = world;
  const hosts = cluster.hosts.map(({ name }) => name);
  const randomHosts = (): readonly HostName[] => (random.chance(0.4) ? [] : hosts.filter(() => random.chance(0.5)));
  for (let left = random.between(1, 4); left > 0; left--) {
    world.beginChapter(true);
    const killAt = random.between(1, 260);
    const onStep = (step: number, operator: Operator): void => {
      if (step === killAt) operator.kill();
    };
    const off = random.chance(0.25) ? random.pick(hosts as [HostName, ...HostName[]]) : null;
    if (off !== null) world.powerOff(off);
    const request = requested('provision', off === null ? { limit: randomHosts() } : { without: [off] });
    const attempts = [sim.attempt(request, 'alice', { onStep })];
    if (random.chance(0.3)) {
      await sim.passTime(random.between(0, 5000));
      attempts.push(
        sim.attempt(requested('provision', { limit: randomHosts() }), 'bob', { desk: random.pick(['desk', 'laptop']), onStep }),
      );
    }
    for (const started of attempts) await runToEnd(world, started);
    if (off !== null) world.powerOn(off);
    await sim.passTime(random.pick([0, 1000, 40_000]));
    if (!random.chance(0.5)) continue;
    loseDisk(sim, random.pick(hosts as [HostName, ...HostName[]]));
    // The broker stays in the ISR until its session expires. Powering off another host before then would lose two replicas.
    await sim.passTime(15_000);
  }
  await sim.comeBack(requested('provision'));
}

/** Any disk may be lost until a topic exists. After that only one may, because the cluster relies on the others. */
function loseDisk(sim: Simulation, host: HostName): void {
  const { world } = sim;
  // That would lose the majority of the voters, which only `replace --allow quorum` restores.
  if (world.controllers.hasObserverBeside(host)) return;
  if (hasPartitions(world)) {
    if (sim.maimed !== null) return;
    sim.maimed = host;
  }
  world.exchange(host);
  createUnmanagedDir(world, host, UNMANAGED_DIR);
}

const hasPartitions = ({ machines }: World): boolean =>
  [...machines.values()].some(({ stored }) => [...stored].some((path) => /\/kafka-logs\/[^_].*-\d+$/.test(path)));

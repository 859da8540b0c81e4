// Random histories of launches that are killed, and of hosts that are replaced. Invariant: each streaming service that has ever started is
// in the deployment record, as read from any majority of the hosts, until a launch without it has removed it.
import { expect, it } from 'vitest';
import type { Cluster, HostName } from '../../src/model/cluster.js';
import { deploymentName } from '../../src/model/deployments.js';
import { deploymentRecordOf, deploymentRecordPath, isStreamingComponent } from '../../src/plan/deployment-record.js';
import { fileOf, freshHost } from '../support/fixtures/facts.js';
import { requested } from './commands.js';
import { describeEnd, runToEnd } from './postconditions.js';
import { Simulation } from './simulation.js';

const SEEDS = Array.from({ length: process.env['FAMS_OPS_FULL'] === '1' ? 100 : 6 }, (_, i) => i + 1);

/** Gives the reader only the record's file, so that no installed service can stand in for it. */
function recordWithout(lost: HostName, { world, cluster }: Simulation): readonly string[] {
  const facts = cluster.hosts
    .filter(({ name }) => name !== lost)
    .map((host) => {
      const path = deploymentRecordPath(cluster, host);
      const file = world.machine(host.name).files.get(path);
      return [host.name, freshHost(host.name, { files: file === undefined ? {} : { [path]: fileOf(file.text, file.mode) } })] as const;
    });
  return deploymentRecordOf(cluster, new Map(facts)).deployments.map(deploymentName);
}

const runningIn = ({ world, cluster }: Simulation): readonly string[] =>
  cluster.hosts.flatMap(({ name, roles }) =>
    roles.filter((role) => isStreamingComponent(role) && world.machine(name).processOf(role) !== null).map((role) => `${name}/${role}`),
  );

const withoutProducer = (cluster: Cluster): Cluster => ({
  ...cluster,
  hosts: cluster.hosts.map((host) => ({ ...host, roles: host.roles.filter((role) => role !== 'producer') })),
});

async function provisioned(seed: number): Promise<Simulation> {
  const sim = new Simulation('three', seed);
  await sim.begin();
  await sim.repeat(requested('provision'));
  return sim;
}

async function replace(host: HostName, sim: Simulation): Promise<void> {
  sim.world.exchange(host);
  await sim.passTime(60_000);
  await sim.repeat(requested('replace', { replaced: [host] }));
}

it.each(SEEDS)('remembers every service that has started (seed %i)', async (seed) => {
  const sim = await provisioned(seed);
  const { world, cluster } = sim;
  const started = new Set<string>();
  const note = (): void => runningIn(sim).forEach((name) => started.add(name));
  for (let step = 0; step < 5; step += 1) {
    if (step === 0 || world.random.chance(0.4)) {
      const killAt = world.random.between(1, 120);
      await runToEnd(world, sim.attempt(requested('launch'), 'alice', { onStep: (at, operator) => at === killAt && operator.kill() }));
      await sim.passTime(40_000);
    } else await replace(`10.0.0.${world.random.between(1, 3)}`, sim);
    note();
    for (const { name } of cluster.hosts) expect(recordWithout(name, sim)).toEqual(expect.arrayContaining([...started]));
  }
});

it('forgets a removed service whose host has lost it, and nothing else', async () => {
  const sim = await provisioned(1);
  await sim.repeat(requested('launch'));
  const all = runningIn(sim).toSorted();
  await replace('10.0.0.3', sim);
  const launch = async (): Promise<string> =>
    describeEnd(await runToEnd(sim.world, sim.attempt(requested('launch'), 'alice', {}, withoutProducer(sim.cluster))));
  expect(recordWithout('10.0.0.1', sim)).toEqual(all);
  expect([await launch(), await launch()]).toEqual([expect.stringMatching(/^changed/), 'unchanged, 0 changes']);
  expect(recordWithout('10.0.0.1', sim)).toEqual(all.filter((name) => name !== '10.0.0.3/producer'));
});

it('forgets a service that a failed launch has stopped', async () => {
  const sim = await provisioned(1);
  const { world, cluster } = sim;
  await sim.repeat(requested('launch'));
  const all = runningIn(sim).toSorted();
  world.crash('10.0.0.1', 'spark-master');
  const onStep = (): void => {
    if (world.machine('10.0.0.3').processOf('producer') === null && world.machine('10.0.0.1').up) world.powerOff('10.0.0.1');
  };
  const end = await runToEnd(world, sim.attempt(requested('launch'), 'alice', { onStep }, withoutProducer(cluster)));
  expect(describeEnd(end)).not.toMatch(/^changed/);
  expect(recordWithout('10.0.0.1', sim)).toEqual(all.filter((name) => name !== '10.0.0.3/producer'));
});

it('is made from the running services by the first run that changes a cluster without one', async () => {
  const sim = await provisioned(1);
  await sim.repeat(requested('launch'));
  for (const host of sim.cluster.hosts) sim.world.machine(host.name).files.delete(deploymentRecordPath(sim.cluster, host));
  sim.revision += 1;
  await sim.repeat(requested('provision'));
  expect(recordWithout('10.0.0.1', sim)).toEqual(runningIn(sim).toSorted());
});

it('is written again by a launch if most copies are damaged', async () => {
  const sim = await provisioned(1);
  await sim.repeat(requested('launch'));
  for (const host of sim.cluster.hosts)
    sim.world.machine(host.name).files.set(deploymentRecordPath(sim.cluster, host), { text: '', mode: 0o644 });
  await sim.repeat(requested('launch'));
  expect(recordWithout('10.0.0.1', sim)).toEqual(runningIn(sim).toSorted());
});

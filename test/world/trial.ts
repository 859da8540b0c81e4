// One seed: a cluster goes through several commands with faults. After each it must converge, and a further run must be a no-op.
import { checkHealthThroughout } from './health.js';
import { AppError } from '../../src/errors/app-error.js';
import type { HostName } from '../../src/model/cluster.js';
import { requireSuccess, processesOf, runToEnd, describeEnd } from './postconditions.js';
import { rerunImmediately } from './immediate-rerun.js';
import { clusterOf, type Shape } from './clusters.js';
import type { Request } from './action-monitor.js';
import { FAULTS, FAULT_NAMES } from './faults.js';
import { GrowingSimulation, growthOf, growWithFaults, requireSurvivesAnyHost, startWithOneHost } from './growth.js';
import { bootstrapWithFaults } from './interrupted-bootstrap.js';
import { Simulation, UNMANAGED_DIR } from './simulation.js';
import { generatePki } from './pki.js';
import { requested, type RequestName } from './commands.js';
import { Violation } from './world.js';

export interface Trial {
  readonly seed: number;
  readonly provisions: number;
  /** Null if all invariants held. */
  readonly failure: string | null;
  readonly story: readonly string[];
}

/** A command, or a scenario: a config change, an unmanaged directory, a restart without --allow, a run right after a killed one, two at once. */
export type ChapterName = RequestName | 'roll' | 'foreign' | 'risky restart' | 'immediate rerun' | 'lock race' | 'overtaken';

/** `grow` is a trial of its own, because it starts with one host. */
type TrialPart = ChapterName | 'grow' | 'health';

const CHAPTERS: readonly [ChapterName, ...ChapterName[]] = [
  'provision',
  'roll',
  'roll',
  'roll',
  'restart',
  'restart kafka',
  'restart zookeeper',
  'start',
  'stop',
  'stop kafka',
  'launch',
  'launch',
  'launch --stop',
  'destroy',
  'destroy --data',
  'rebalance',
  'drain',
  'topics delete',
  'foreign',
  'risky restart',
  'immediate rerun',
  'immediate rerun',
  'lock race',
];

export function chapterNamed(name: string): TrialPart {
  const known: readonly TrialPart[] = [...new Set(CHAPTERS), 'overtaken', 'grow', 'health'];
  const chapter = known.find((candidate) => candidate === name);
  if (chapter === undefined) throw new Error(`unknown chapter "${name}"; expected one of: ${known.join(', ')}`);
  return chapter;
}

export function shapeNamed(name: string): Shape {
  const shape = SHAPES.find((candidate) => candidate === name);
  if (shape === undefined) throw new Error(`unknown shape "${name}"; expected one of: ${[...new Set(SHAPES)].join(', ')}`);
  return shape;
}

const SHAPES: readonly Shape[] = ['three', 'three', 'kraft', 'one', 'five', 'three', 'kraft', 'tight', 'three', 'loose'];

export const shapeOf = (seed: number): Shape => SHAPES[seed % SHAPES.length] ?? 'three';

/** Restricts a trial, to exercise particular invariants more often. */
export interface TrialFilter {
  readonly chapters?: readonly [TrialPart, ...TrialPart[]];
  readonly shape?: Shape;
}

export async function runTrial(seed: number, { chapters = CHAPTERS, shape = shapeOf(seed) }: TrialFilter = {}): Promise<Trial> {
  if (shape === 'kraft') await generatePki();
  if (chapters.includes('health'))
    return runScenario(new Simulation(seed % 2 === 0 ? 'apart' : 'three', seed), seed, checkHealthThroughout);
  const [first, ...others] = chapters.filter((name) => name !== 'grow' && name !== 'health');
  if (first === undefined) return runGrowth(new GrowingSimulation(growthOf(seed, shape === 'kraft'), seed), seed);
  return runScenario(new Simulation(shape, seed), seed, async (sim) => {
    const { random } = sim.world;
    await sim.begin();
    await (shape === 'kraft' && random.chance(0.5) ? bootstrapWithFaults(sim) : chapter(sim, 'provision'));
    for (let left = random.between(1, 3); left > 0; left--) await chapter(sim, random.pick([first, ...others]));
  });
}

const runGrowth = (sim: GrowingSimulation, seed: number): Promise<Trial> =>
  runScenario(sim, seed, async () => {
    await startWithOneHost(sim);
    for (const size of sim.growth.sizes) await growWithFaults(sim, size);
    await requireSurvivesAnyHost(sim);
  });

/** Runs the scenario and reports the first violation or error. */
export async function runScenario(sim: Simulation, seed: number, scenario: (sim: Simulation) => Promise<void>): Promise<Trial> {
  const { world } = sim;
  let failure: string | null = null;
  try {
    await scenario(sim);
  } catch (error) {
    failure = error instanceof Violation ? error.message : error instanceof Error ? (error.stack ?? error.message) : String(error);
  }
  world.end();
  return { seed, provisions: sim.provisions, failure: world.violation?.message ?? failure, story: world.story };
}

/** Substitutes for Kafka 4, whose simulated cluster has no ZooKeeper and no streaming tier. */
const KRAFT_CHAPTERS: Readonly<Partial<Record<ChapterName, ChapterName>>> = {
  'restart zookeeper': 'restart controller',
  launch: 'restart controller',
  'launch --stop': 'destroy --data',
};

async function chapter(sim: Simulation, chosen: ChapterName): Promise<void> {
  const name = sim.shape === 'kraft' ? (KRAFT_CHAPTERS[chosen] ?? chosen) : chosen;
  sim.world.tell(`--- ${name}`);
  if (name === 'foreign') return provisionOverUnmanagedDir(sim);
  if (name === 'risky restart') return restartWithoutAllow(sim);
  if (name === 'immediate rerun') return rerunImmediately(sim);
  if (name === 'lock race') return raceForLock(sim);
  if (name === 'overtaken') return overtakeBeforeLock(sim);
  if (name !== 'roll') return withFaults(sim, name);
  if (sim.world.random.chance(0.2)) await stopOne(sim);
  sim.revision++;
  return withFaults(sim, 'provision');
}

/** Runs claim all hosts at once, so only those that start together can split the lock. */
async function raceForLock(sim: Simulation): Promise<void> {
  sim.revision++;
  const request = sim.consenting(requested('provision'));
  sim.world.dataMayGo = false;
  await sim.prepare(request);
  sim.world.beginChapter(true);
  const attempts = [sim.attempt(request, 'alice'), sim.attempt(request, 'bob', { desk: 'laptop' })];
  for (const started of attempts) await runToEnd(sim.world, started);
  await sim.comeBack(request);
}

/** A second run applies the whole change after the first has planned it. Random delays almost never give that order. */
async function overtakeBeforeLock(sim: Simulation): Promise<void> {
  sim.revision++;
  const request = sim.consenting(requested('provision'));
  sim.world.dataMayGo = false;
  await sim.prepare(request);
  sim.world.beginChapter(false);
  await runToEnd(sim.world, sim.attempt(request, 'alice', { beforeLock: () => sim.attempt(request, 'bob', { desk: 'laptop' }).result }));
  await sim.comeBack(request);
}

/** Stops one instance, so that it is down when the others are due for a restart. */
async function stopOne(sim: Simulation): Promise<void> {
  const { world, cluster } = sim;
  const host = cluster.hosts[world.random.between(0, cluster.hosts.length - 1)];
  if (host === undefined) return;
  world.beginChapter(false);
  const component = world.random.pick(['kafka', world.voter] as const);
  sim.stopped = true;
  await runToEnd(world, sim.attempt(requested('stop', { components: [component], limit: [host.name] }), 'alice'));
}

/** Runs the command with random faults, then recovers the cluster. */
async function withFaults(sim: Simulation, name: RequestName): Promise<void> {
  const { world } = sim;
  const { random } = world;
  // Only the five-host cluster has a spare broker.
  if (name === 'drain' && sim.shape !== 'five') return;
  const request = sim.consenting(
    requested(name, name === 'drain' ? { replaced: [anyHostOf(sim)] } : limitOf(sim, name, sim.provisions === 0)),
  );
  if (request.verb === 'launch') sim.launched = true;
  world.dataMayGo = request.withData;
  await sim.prepare(request);
  const killAt = random.chance(0.2) ? random.between(1, 250) : null;
  const faults = Array.from({ length: random.pick([0, 0, 1, 1, 2]) }, () => FAULT_NAMES[random.between(0, FAULT_NAMES.length - 1)] ?? '');
  const diesOnSecondRun = faults.includes('the operator dies when a second run starts');
  const another = diesOnSecondRun || random.chance(0.25);
  world.beginChapter(true);
  const before = processesOf(world, sim.cluster);
  const first = sim.attempt(request, 'alice', {
    onStep: (step, operator) => {
      if (step === killAt) operator.kill();
    },
  });
  for (const fault of faults) {
    world.tell(`fault: ${fault}`);
    FAULTS[fault]?.(world, sim.cluster, first.operator);
  }
  const attempts = [first];
  if (another) {
    await sim.passTime(random.between(0, random.pick([1000, 8000, 60_000])));
    const desk = diesOnSecondRun ? 'desk' : random.pick(['desk', 'laptop']);
    attempts.push(sim.attempt(random.chance(0.5) ? request : sim.consenting(requested('provision')), 'bob', { desk }));
  }
  let done = true;
  for (const started of attempts) {
    const ending = await runToEnd(world, started);
    if (started === first) done = ending.kind === 'ended';
    if (world.quiet && !another && !(sim.stopped && request.limit.length > 0)) requireSuccess(world, started.operator, ending, before);
  }
  if (request.withData) sim.maimed = request.limit[0] ?? null;
  if (request.withData && !done) await sim.repeat(request);
  await sim.comeBack(request);
  if (request.topic !== null) await sim.repeat(request);
}

const anyHostOf = ({ world, cluster: { hosts } }: Simulation): HostName => hosts[world.random.between(0, hosts.length - 1)]?.name ?? '';

/** Commands that have no --limit, or for which a single host makes no sense. */
const UNLIMITED: readonly RequestName[] = ['launch', 'rebalance', 'topics delete'];

/** Sometimes limits the command to one host. */
function limitOf({ world, cluster }: Simulation, name: RequestName, first: boolean): Partial<Request> {
  const { hosts } = cluster;
  const host = hosts[world.random.between(0, hosts.length - 1)];
  return host !== undefined && !UNLIMITED.includes(name) && !first && world.random.chance(0.3) ? { limit: [host.name] } : {};
}

async function provisionOverUnmanagedDir(sim: Simulation): Promise<void> {
  const { world } = sim;
  world.beginChapter(false);
  const cluster = clusterOf(sim.shape, sim.revision, UNMANAGED_DIR);
  const ending = await runToEnd(world, sim.attempt(requested('provision', { accepts: true }), 'erin', {}, cluster));
  if (ending.kind !== 'failed' || !(ending.error instanceof AppError) || ending.error.exitCode !== 5)
    throw new Violation(`an unmanaged directory in log.dirs was accepted: ${describeEnd(ending)}`);
  sim.requireUnharmed();
}

/** A restart that needs --allow must be refused before anything is changed. */
async function restartWithoutAllow(sim: Simulation): Promise<void> {
  const { world } = sim;
  if (!sim.needsConsent) return;
  world.beginChapter(false);
  sim.revision++;
  const started = sim.attempt(requested(world.random.pick(['provision', 'restart', 'restart kafka'])), 'frank');
  const ending = await runToEnd(world, started);
  if (ending.kind !== 'failed' || !(ending.error instanceof AppError) || ending.error.code !== 'RISK_REFUSED')
    throw new Violation(`a restart with downtime was not refused: ${describeEnd(ending)}`);
  const { acted } = started.operator.conduct;
  if (acted > 0) throw new Violation(`a restart with downtime was refused after ${acted} actions`);
  await sim.comeBack(requested('provision'));
}

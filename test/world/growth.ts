// A cluster of one host grows, with one edit of the inventory and one provision per step.
import { componentSpecs } from '../../src/registry/specs.js';
import { parseInventory } from '../../src/inventory/parse.js';
import type { Cluster } from '../../src/model/cluster.js';
import type { TopicState } from '../../src/model/observed.js';
import type { Request } from './action-monitor.js';
import { requested } from './commands.js';
import { FAULT_NAMES, FAULTS } from './faults.js';
import type { Operator } from './operator.js';
import { describeEnd, runToEnd, type RunEnd } from './postconditions.js';
import { Random } from './random.js';
import { Simulation } from './simulation.js';
import { Violation } from './world.js';

export interface Growth {
  readonly kraft: boolean;
  /** The number of hosts after each edit of the inventory. */
  readonly sizes: readonly number[];
  /** Whether every host is a quorum member, even where the default roles would leave one out. */
  readonly explicitRoles: boolean;
  /** Whether the inventory sets a replication factor of 1 for a topic and for the transaction state. */
  readonly pinned: boolean;
}

export function growthOf(seed: number, kraft: boolean): Growth {
  const random = new Random(seed);
  const sizes = random.pick<readonly number[]>([[3], [3], [2, 3], [2, 3], [5], [2, 4]]);
  return { kraft, sizes, explicitRoles: sizes.includes(4) || random.chance(0.5), pinned: random.chance(0.3) };
}

const PINNED_TOPICS: readonly string[] = ['scratch', '__transaction_state'];
const MIN_ISR = 'min.insync.replicas';
const cache = new Map<string, Cluster>();

function clusterOfSize({ kraft, explicitRoles, pinned }: Growth, size: number, brokers = size): Cluster {
  const roles = (i: number): string =>
    explicitRoles ? `, roles: [${kraft ? 'controller' : 'zookeeper'}${i < brokers ? ', kafka' : ''}]` : '';
  const text = `cluster: fams
ssh: { user: fams }
streaming: false
${kraft ? `kafka: { version: 4.4.0, config: { ${pinned ? 'transaction.state.log.replication.factor: 1, transaction.state.log.min.isr: 1' : ''} } }` : ''}
topics: [{ name: orders, partitions: 3 }${pinned ? ', { name: scratch, partitions: 1, replicationFactor: 1 }' : ''}]
hosts: [${Array.from({ length: size }, (_, i) => `{ address: 10.0.0.${i + 1}${roles(i)} }`).join(', ')}]
`;
  const cluster = cache.get(text) ?? parseInventory(text, 'inventory/fams.yaml', { home: '/home/operator', specs: componentSpecs }).cluster;
  cache.set(text, cluster);
  return cluster;
}

export class GrowingSimulation extends Simulation {
  readonly growth: Growth;
  size: number;
  /** How many of the hosts, counted from the last, have given up their broker. */
  retired = 0;

  constructor(growth: Growth, seed: number) {
    const size = Math.max(...growth.sizes);
    super(growth.kraft ? 'kraft' : 'three', seed, clusterOfSize(growth, size));
    this.growth = growth;
    this.size = size;
  }

  override get cluster(): Cluster {
    return clusterOfSize(this.growth, this.size, this.size - this.retired);
  }

  /** Growth may need downtime, and no other risk. */
  override consenting(request: Request): Request {
    return { ...request, accepts: true, allow: ['downtime'] };
  }
}

/** Provisions the first host, and creates the internal topics as its broker would on their first use. */
export async function startWithOneHost(sim: GrowingSimulation): Promise<void> {
  const { brokers } = sim.world;
  await sim.begin();
  sim.size = 1;
  await sim.comeBack(requested('provision'));
  brokers.createTopic('__consumer_offsets', 3, 1, { 'cleanup.policy': 'compact' });
  for (const name of sim.growth.kraft ? ['__transaction_state', '__share_group_state'] : [])
    brokers.createTopic(name, 2, 1, { 'cleanup.policy': 'compact', [MIN_ISR]: '1' });
  await sim.passTime(5000);
}

/** One step of the growth, with random faults. Without any, a single run must complete it. */
export async function growWithFaults(sim: GrowingSimulation, size: number): Promise<void> {
  const { world } = sim;
  const { random } = world;
  const killAt = random.chance(0.4) ? random.between(1, 400) : null;
  const faults = Array.from({ length: random.pick([0, 0, 1, 2]) }, () => FAULT_NAMES[random.between(0, FAULT_NAMES.length - 1)] ?? '');
  await grow(sim, size, (step, operator) => {
    if (step === killAt) operator.kill();
    if (step === 1) for (const fault of faults) FAULTS[fault]?.(world, sim.cluster, operator);
  });
}

/** Runs provision with the larger inventory, recovers from the faults that `onStep` injects, and checks the result. */
export async function grow(sim: GrowingSimulation, size: number, onStep: (step: number, operator: Operator) => void): Promise<void> {
  const { world } = sim;
  world.tell(`--- grow from ${sim.size} to ${size} hosts`);
  sim.size = size;
  world.beginChapter(true);
  const outages = watchForOutages(sim);
  const ending = await runToEnd(world, sim.attempt(sim.consenting(requested('provision')), 'alice', { onStep }));
  const unavailable = outages.stop();
  if (world.quiet) requireSmoothGrowth(sim, ending, unavailable);
  // After an interruption, an operator may well start whatever is stopped. That must not let new ZooKeeper servers form an ensemble.
  else if (!sim.growth.kraft && world.random.chance(0.3))
    await runToEnd(world, sim.attempt(requested('start', { limit: installedHosts(sim) }), 'bob'));
  await sim.comeBack(requested('provision'));
  requireReplicated(sim);
}

const installedHosts = ({ world, cluster }: Simulation): readonly string[] =>
  cluster.hosts
    .filter(({ name }) => [...world.machine(name).files.keys()].some((path) => path.endsWith(`/${world.voter}.run`)))
    .map(({ name }) => name);

const isPinned = ({ growth }: GrowingSimulation, { name }: TopicState): boolean => growth.pinned && PINNED_TOPICS.includes(name);

/** The partitions that reject writes with acks=all, except in topics that the user has left with one replica. */
function unwritablePartitions(sim: GrowingSimulation): readonly string[] {
  const { brokers, topics } = sim.world.brokers.metadata();
  return topics
    .filter((topic) => !isPinned(sim, topic))
    .flatMap(({ name, config, partitions }) =>
      partitions
        .filter(({ leader, isr }) => !brokers.some(({ id }) => id === leader) || isr.length < Number(config[MIN_ISR] ?? 1))
        .map(({ partition }) => `${name}/${partition}`),
    );
}

function watchForOutages(sim: GrowingSimulation): { stop(): readonly string[] } {
  const seen = new Set<string>();
  let isWatching = true;
  const look = (): void => {
    for (const partition of unwritablePartitions(sim)) seen.add(partition);
    if (isWatching) sim.world.time.after(100, look);
  };
  look();
  return {
    stop: () => {
      isWatching = false;
      return [...seen];
    },
  };
}

function requireSmoothGrowth(sim: GrowingSimulation, ending: RunEnd, unavailable: readonly string[]): void {
  if (ending.kind !== 'ended' || !ending.result.ok) throw new Violation(`growth failed without any fault: ${describeEnd(ending)}`);
  if (unavailable.length > 0) throw new Violation(`growth made ${unavailable.join(', ')} unavailable`);
  const { kraft, pinned } = sim.growth;
  const risky = ending.result.applied.actions.filter(({ risks }) => risks.length > 0);
  // The only quorum member has to restart, unless two controllers can take over. So has the only replica of a pinned topic.
  const unavoidable = (!kraft || sim.size === 2 ? 1 : 0) + (pinned ? 1 : 0);
  if (risky.length > unavoidable) throw new Violation(`growth needed downtime for ${risky.map(({ id }) => id).join(' and ')}`);
  requireReplicated(sim);
}

function requireReplicated(sim: GrowingSimulation): void {
  for (const topic of sim.world.brokers.metadata().topics) {
    const { name, config, partitions } = topic;
    const factor = isPinned(sim, topic) ? 1 : Math.min(3, sim.size - sim.retired);
    const wrong = partitions.find(({ replicas }) => replicas.length !== factor);
    if (wrong !== undefined) throw new Violation(`${name}/${wrong.partition} has ${wrong.replicas.length} replicas instead of ${factor}`);
    const minIsr = factor === 3 && name !== '__consumer_offsets' ? 2 : 1;
    if (Number(config[MIN_ISR] ?? 1) !== minIsr) throw new Violation(`${name} has ${MIN_ISR} ${config[MIN_ISR] ?? 'unset'}, not ${minIsr}`);
    if (name.startsWith('__') && config['cleanup.policy'] !== 'compact') throw new Violation(`${name} lost its other configs`);
  }
}

/** Takes the broker from the last host that has one, as the manual describes. */
export async function shrink(sim: GrowingSimulation): Promise<void> {
  const { world } = sim;
  sim.retired++;
  const host = `10.0.0.${sim.size - sim.retired + 1}`;
  for (const request of [requested('provision'), requested('rebalance'), requested('stop kafka', { limit: [host] })]) {
    const ending = await runToEnd(world, sim.attempt(sim.consenting(request), 'alice'));
    if (ending.kind !== 'ended' || !ending.result.ok) throw new Violation(`${request.verb} failed: ${describeEnd(ending)}`);
  }
  await sim.passTime(15_000);
  if (world.machine(host).processOf('kafka') !== null) throw new Violation(`the broker on ${host} is still running`);
  const unavailable = unwritablePartitions(sim);
  if (unavailable.length > 0) throw new Violation(`without the broker on ${host}, ${unavailable.join(', ')} are unavailable`);
  requireReplicated(sim);
}

export async function requireSurvivesAnyHost(sim: GrowingSimulation): Promise<void> {
  const { world } = sim;
  for (const { name } of sim.cluster.hosts) {
    world.powerOff(name);
    await sim.passTime(25_000);
    const unavailable = [...(world.ensemble.serves ? [] : ['the metadata quorum']), ...unwritablePartitions(sim)];
    if (unavailable.length > 0) throw new Violation(`after the growth, the loss of ${name} takes down ${unavailable.join(', ')}`);
    world.powerOn(name);
    await sim.passTime(20_000);
  }
  sim.requireUnharmed();
}

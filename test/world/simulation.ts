// The lifecycle of one simulated cluster: runs commands on it and recovers it after each.
import { AppError } from '../../src/errors/app-error.js';
import type { Cluster, HostName } from '../../src/model/cluster.js';
import { runToEnd, LIMIT_MS, requireNoneStopped, requireConverged, describeEnd, type RunEnd } from './postconditions.js';
import { clusterOf, type Shape } from './clusters.js';
import type { Request } from './action-monitor.js';
import { requireUnmanagedDirIntact, createUnmanagedDir } from './invariants.js';
import type { OperatorOptions } from './operator.js';
import { attempt, requested, type Attempt } from './commands.js';
import { Violation, World } from './world.js';

/** Allows for a dead remote holder, whose lock expires after 30 s, and for a slow broker. */
const MAX_RECOVERY_RUNS = 4;
/** An unmanaged directory. */
export const UNMANAGED_DIR = '/home/fams/photos';

export class Simulation {
  readonly world: World;
  readonly shape: Shape;
  provisions = 0;
  /** Selects the config of the brokers and quorum members. */
  revision = 0;
  launched = false;
  /** Whether the user has stopped a service and no later run had to start it. */
  stopped = false;
  /** The host that has permanently lost its data, if any. */
  maimed: HostName | null = null;

  /** @param everyHost an inventory with all hosts that will ever be used */
  constructor(shape: Shape, seed: number, everyHost = clusterOf(shape, 0)) {
    this.shape = shape;
    this.world = new World(everyHost, seed);
  }

  get cluster(): Cluster {
    return clusterOf(this.shape, this.revision);
  }

  async begin(): Promise<void> {
    for (const { name } of this.cluster.hosts) createUnmanagedDir(this.world, name, UNMANAGED_DIR);
    await this.passTime(1000);
  }

  async passTime(ms: number): Promise<void> {
    await this.world.time.run(this.world.time.sleep(ms), LIMIT_MS);
  }

  /** For a topic deletion, creates the topic as an application would and lets it receive records. */
  async prepare({ topic }: Request): Promise<void> {
    if (topic === null) return;
    const problem = this.world.brokers.createTopic(topic, 3, Math.min(2, this.cluster.hosts.length), {});
    if (problem !== null) throw new Error(problem);
    await this.passTime(3000);
  }

  /** Restarting the only quorum member, or a broker that cannot be spared, requires --allow. */
  get needsConsent(): boolean {
    return this.shape === 'one' || this.shape === 'tight';
  }

  consenting(request: Request): Request {
    return { ...request, accepts: this.needsConsent };
  }

  attempt(request: Request, name: string, options: Omit<OperatorOptions, 'name'> = {}, cluster = this.cluster): Attempt {
    if (request.verb === 'provision') this.provisions++;
    const unique = `${name} ${this.world.operators.length}`;
    return attempt(this.world, cluster, request, { ...options, name: unique });
  }

  /** Reruns an interrupted command until it completes. "destroy --data" needs this, because half-deleted data looks like a lost disk. */
  async repeat(request: Request): Promise<void> {
    this.world.beginChapter(false);
    await this.heal();
    await this.upToEnd(request);
  }

  /** Powers on all hosts and runs provision and launch until the cluster has converged. */
  async comeBack({ verb }: Request): Promise<void> {
    const { world } = this;
    if (verb !== 'stop' && verb !== 'destroy' && !this.stopped) requireNoneStopped(world, this.cluster);
    this.stopped = false;
    world.beginChapter(false);
    await this.heal();
    await this.recover('provision');
    world.dataMayGo = false;
    if (this.launched) await this.recover('launch');
    this.requireUnharmed();
  }

  requireUnharmed(): void {
    for (const { name } of this.cluster.hosts) requireUnmanagedDirIntact(this.world, name, UNMANAGED_DIR);
    if (this.world.violation !== null) throw this.world.violation;
  }

  private async heal(): Promise<void> {
    const { world } = this;
    world.brokers.tempo.clear();
    for (const { name } of this.cluster.hosts) {
      world.powerOn(name);
      // Kill a hung process, as an operator would.
      if (world.brokers.answerOf(name) === null) world.crash(name, 'kafka');
    }
    await this.passTime(world.random.between(0, 40_000));
  }

  /** The cluster must converge within a few runs. One more run must then change nothing and take no lock. */
  private async recover(verb: 'provision' | 'launch'): Promise<void> {
    const { world } = this;
    const request = requested(verb, { replaced: this.maimed === null ? [] : [this.maimed] });
    await this.upToEnd(this.consenting(request));
    requireConverged(world, this.cluster, verb);
    const again = this.attempt(this.consenting(requested(verb)), 'dave');
    const second = await runToEnd(world, again);
    if (second.kind !== 'ended' || second.result.applied.kind !== 'unchanged')
      throw new Violation(`the second ${verb} is not a no-op: ${describeEnd(second)}`);
    if (again.operator.locked) throw new Violation(`the second ${verb} took the lock`);
    if (world.violation !== null) throw world.violation;
  }

  private async upToEnd(request: Request): Promise<void> {
    let ending: RunEnd = { kind: 'killed' };
    for (let tries = 1; tries <= MAX_RECOVERY_RUNS; tries++) {
      ending = await runToEnd(this.world, this.attempt(request, 'carol'));
      if (ending.kind === 'ended' && ending.result.ok) return;
      this.refuseDeadHolder(ending);
      // Follow the remedy in the refusal: start the broker so that the others can replicate its records.
      if (request.withData && isRefused(ending))
        await runToEnd(this.world, this.attempt(requested('start', { limit: request.limit }), 'carol'));
      // Give the replicas time to catch up.
      await this.passTime(ending.kind === 'ended' ? 90_000 : 20_000);
    }
    throw new Violation(`${request.verb} did not converge: ${describeEnd(ending)}`);
  }

  /** The lock of a holder that died on the same machine must be taken over immediately. */
  private refuseDeadHolder(ending: RunEnd): void {
    if (ending.kind !== 'failed' || !(ending.error instanceof AppError) || ending.error.code !== 'LOCK_HELD') return;
    if (this.world.operators.every(({ desk }) => desk === 'desk'))
      throw new Violation(`the lock of a dead local holder was not taken over: ${describeEnd(ending)}`);
  }
}

const isRefused = (ending: RunEnd): boolean =>
  ending.kind === 'failed' && ending.error instanceof AppError && ending.error.code === 'RISK_REFUSED';

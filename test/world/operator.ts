// A simulated fams-ops process. At any step it can be killed, interrupted or hit by another fault.
import { createDeadLockHolderCheck, type LockHolder } from '../../src/apply/lock/holder.js';
import type { Clock } from '../../src/util/clock.js';
import type { Cluster, HostName } from '../../src/model/cluster.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import { ActionMonitor, type Request } from './action-monitor.js';
import { Observations } from './observations.js';
import { generatedPkiOf, type GeneratedPki } from './pki.js';
import type { World } from './world.js';

export interface OperatorOptions {
  readonly name: string;
  /** The machine that it runs on; defaults to `desk`. */
  readonly desk?: string;
  /** The fams-ops version. */
  readonly release?: string;
  /** Called before each step with its number, starting at 1. */
  readonly onStep?: (step: number, operator: Operator) => void;
  /** Delays it between its first plan and the lock, as an open prompt does. */
  readonly beforeLock?: () => Promise<unknown>;
}

/** Suspends a killed operator forever. */
const never = (): Promise<never> => new Promise(() => undefined);

export class Operator implements Clock {
  readonly world: World;
  readonly cluster: Cluster;
  readonly request: Request;
  readonly name: string;
  readonly desk: string;
  readonly release: string;
  readonly beforeLock: NonNullable<OperatorOptions['beforeLock']>;
  readonly looks = new Observations();
  readonly conduct: ActionMonitor;
  readonly aborter = new AbortController();
  /** Offset of its wall clock, in ms. No timeout may depend on it. */
  clockStep = 0;
  alive = true;
  /** Whether the run has exited without being killed. */
  ended = false;
  steps = 0;
  /** Whether it has tried to acquire the lock. */
  locked = false;
  private readonly pid: number;
  private readonly onStep: NonNullable<OperatorOptions['onStep']>;
  private readonly boots: ReadonlyMap<HostName, number>;
  private resolution: ResolvedCluster | null = null;

  constructor(
    world: World,
    cluster: Cluster,
    request: Request,
    { name, desk = 'desk', release = '1.0.0', onStep = () => undefined, beforeLock = () => Promise.resolve() }: OperatorOptions,
  ) {
    this.world = world;
    this.cluster = cluster;
    this.request = request;
    this.name = name;
    this.desk = desk;
    this.release = release;
    this.onStep = onStep;
    this.beforeLock = beforeLock;
    this.conduct = new ActionMonitor(world, cluster, name, request, this.looks);
    this.pid = 100 + world.operators.length;
    this.boots = new Map([...world.machines.values()].map(({ name: host, boot }) => [host, boot]));
    world.operators.push(this);
  }

  now(): number {
    return this.world.time.now();
  }

  async sleep(ms: number, signal?: AbortSignal): Promise<void> {
    if (!this.alive) await never();
    await this.world.time.sleep(ms, signal);
    if (!this.alive) await never();
  }

  /** One network delay, before which a fault may be injected. */
  async step(minMs: number, maxMs: number): Promise<void> {
    this.steps++;
    this.onStep(this.steps, this);
    await this.sleep(this.world.random.between(minMs, maxMs));
  }

  /** Whether its connection to the host is alive. A connection broken by a reboot stays broken. */
  reaches(host: HostName): boolean {
    const machine = this.world.machine(host);
    return machine.up && machine.boot === this.boots.get(host);
  }

  kill(): void {
    if (!this.alive || this.ended) return;
    this.world.tell(`${this.name}: killed`);
    this.world.quiet = false;
    this.alive = false;
    this.world.acting.delete(this);
  }

  interrupt(): void {
    if (!this.alive || this.ended) return;
    this.world.tell(`${this.name}: Ctrl-C`);
    this.world.quiet = false;
    this.conduct.interruptedAt ??= this.world.time.now();
    this.aborter.abort();
  }

  ends(): void {
    this.ended = true;
  }

  /** Marks the period in which it changes hosts, which must never overlap with another operator's. */
  enter(): () => void {
    const { acting } = this.world;
    if (!this.alive) return () => undefined;
    const other = [...acting.keys()].find((operator) => operator !== this);
    if (other !== undefined) this.world.violate(`${this.name} and ${other.name} change hosts at the same time`);
    acting.set(this, (acting.get(this) ?? 0) + 1);
    return () => {
      const left = (acting.get(this) ?? 1) - 1;
      if (left === 0) acting.delete(this);
      else acting.set(this, left);
    };
  }

  /** The cluster id and CA that this run would generate for a new cluster. They differ between runs. */
  get freshTrust(): GeneratedPki {
    return generatedPkiOf(this.pid);
  }

  resolves(resolution: ResolvedCluster): void {
    this.resolution = resolution;
  }

  get resolved(): ResolvedCluster {
    if (this.resolution === null) throw new Error('the cluster has not been observed yet');
    return this.resolution;
  }

  holder(): LockHolder {
    this.locked = true;
    const { pid } = this;
    const { verb: command } = this.request;
    const since = '2026-01-01T00:00:00Z';
    return {
      user: this.name,
      machine: this.desk,
      bootId: `boot of ${this.desk}`,
      pidNamespace: 'n',
      pid,
      pidStart: String(pid),
      command,
      since,
    };
  }

  /** Runs the real dead-holder check against the simulated processes on its own machine. */
  gone(holder: LockHolder, us: LockHolder): Promise<boolean> {
    const startOf = (pid: number): Promise<string> => {
      const process = this.world.operators.find((other) => other.pid === pid && other.desk === this.desk);
      return Promise.resolve(process?.alive === true && !process.ended ? String(pid) : '');
    };
    return createDeadLockHolderCheck(startOf)(holder, us);
  }
}

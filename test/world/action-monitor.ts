// Checks each action against what the operator has observed and done so far, independently of the product's own guards.
import { componentSpecsFor } from '../../src/registry/specs.js';
import type { Action, ActionOfKind, RiskName } from '../../src/model/plan/action.js';
import type { Cluster, ComponentName, HostName } from '../../src/model/cluster.js';
import type { ComponentSpec } from '../../src/model/component.js';
import { hostLocksOf } from './held-locks.js';
import type { Observations } from './observations.js';
import type { World } from './world.js';

/** A command and its arguments. */
export interface Request {
  readonly verb: 'provision' | 'launch' | 'start' | 'stop' | 'restart' | 'destroy' | 'rebalance' | 'drain' | 'replace' | 'topics delete';
  /** Empty means all. */
  readonly components: readonly ComponentName[];
  /** Empty means all. */
  readonly limit: readonly HostName[];
  readonly withData: boolean;
  /** Whether risks are accepted with --allow. */
  readonly accepts: boolean;
  /** The accepted risks, if not all of them. */
  readonly allow?: readonly RiskName[];
  /** Hosts whose data is declared lost; for drain, the hosts to drain; for replace, the new host. */
  readonly replaced: readonly HostName[];
  /** Offline hosts to skip, as with --without. */
  readonly without: readonly HostName[];
  /** The topic to delete. */
  readonly topic: string | null;
}

interface Started {
  readonly host: HostName;
  readonly component: ComponentName;
  readonly at: number;
}

/** Grace period for an action that was about to start when Ctrl-C arrived. */
const INTERRUPT_GRACE_MS = 1000;

export class ActionMonitor {
  /** Number of actions started. */
  acted = 0;
  /** When the lock was acquired on the last host; null until then. */
  lockedAt: number | null = null;
  interruptedAt: number | null = null;
  private readonly world: World;
  private readonly cluster: Cluster;
  private readonly name: string;
  private readonly request: Request;
  private readonly looks: Observations;
  private readonly started: Started[] = [];
  private lastAction = 0;
  /** By component: the leader that was restarted although every observation showed it as leader. */
  private readonly hasty = new Map<ComponentName, HostName>();

  constructor(world: World, cluster: Cluster, name: string, request: Request, looks: Observations) {
    this.world = world;
    this.cluster = cluster;
    this.name = name;
    this.request = request;
    this.looks = looks;
  }

  /** Called just before a host runs the action. */
  begins(action: Action): void {
    this.acted++;
    this.requireScope(action);
    this.requireLock(action.id);
    this.requireFacts(action.id);
    if (this.interruptedAt !== null && this.world.time.now() - this.interruptedAt > INTERRUPT_GRACE_MS)
      this.violate(`${action.id} started after Ctrl-C`);
    if (action.kind === 'service-start' || action.kind === 'service-restart') this.starts(action);
    else if (action.kind === 'service-stop') this.stops(action);
    else if (action.kind === 'remove') this.removes(action);
    // A rolling restart writes a host's files between the stop risk check and the restart.
    if (action.kind !== 'file') this.lastAction = this.world.time.now();
  }

  /** Called just before a topic is marked for deletion. */
  deletes(topic: string): void {
    this.requireLock(`the deletion of ${topic}`);
    if (topic !== this.request.topic) this.violate(`topic ${topic} was deleted, which was not requested`);
  }

  /** Called when the final verification starts. */
  proves(): void {
    this.requireLock('final verification');
    for (const started of this.started) this.requireServed(started, 'the command finished');
  }

  /** Called when the final verification ends. */
  keepsLock(when: string): void {
    this.requireLock(when);
  }

  private requireScope({ id, host, component, kind }: Action): void {
    const { limit, components } = this.request;
    if (limit.length > 0 && !limit.includes(host)) this.violate(`${id} is not on a host of --limit`);
    if (kind.startsWith('service-') && components.length > 0 && !components.includes(component)) this.violate(`${id} was not selected`);
  }

  /** Skipped after a reboot, because any run may take over the lock on a rebooted host. */
  private requireLock(what: string): void {
    const { world, name } = this;
    const places = hostLocksOf(world, this.cluster);
    const held = places.filter(({ lock }) => lock?.user === name).length;
    if (held * 2 <= places.length && world.reboots === 0) this.violate(`${what}: the lock is held on only ${held} hosts`);
  }

  private requireFacts(what: string): void {
    const { lockedAt, cluster, looks, request } = this;
    const hosts = cluster.hosts.filter(({ name }) => !request.without.includes(name));
    const unobserved = hosts.find(({ name }) => (looks.facts.get(name) ?? -1) < (lockedAt ?? Infinity));
    if (unobserved !== undefined) this.violate(`${what}: the facts of ${unobserved.name} were not read under the lock`);
  }

  private starts(action: ActionOfKind<'service-start'> | ActionOfKind<'service-restart'>): void {
    const { world, request, looks } = this;
    const { id, host, component, service } = action;
    const machine = world.machine(host);
    const deploys = ['provision', 'launch', 'replace'].includes(request.verb);
    if (deploys && machine.fingerprintOf(service) !== service.fingerprint) this.violate(`${id} started with different files than planned`);
    const needed = neededBefore(component, componentSpecsFor(this.cluster.software));
    for (const started of this.started) if (needed.includes(started.component)) this.requireServed(started, `${id} started`);
    if (action.kind === 'service-restart') {
      // The servers that join a standalone ZooKeeper server cannot be ready before it restarts.
      const awaited = component === 'zookeeper' && world.zookeeper.isStandalone(host) ? [] : this.started;
      for (const started of awaited) if (started.component === component) this.requireServed(started, `${id} started`);
      if (!looks.askedSince(host, component, this.lastAction)) this.violate(`${id} started without a stop risk check`);
      this.requireNeed(action);
      this.requireOrder(id, host, component);
    }
    this.started.push({ host, component, at: world.time.now() });
  }

  /** A process that was observed running with the planned files must not be restarted. */
  private requireNeed({ id, host, component, service }: ActionOfKind<'service-restart'>): void {
    const process = this.world.machine(host).processOf(component);
    const deploys = ['provision', 'launch', 'replace'].includes(this.request.verb);
    if (!deploys || process?.fingerprint !== service.fingerprint) return;
    if (process.startedAt < (this.looks.facts.get(host) ?? 0)) this.violate(`${id} started although the service is up to date`);
  }

  /** The leader must be restarted last. */
  private requireOrder(id: string, host: HostName, component: ComponentName): void {
    const earlyLeader = this.hasty.get(component);
    if (earlyLeader !== undefined) this.violate(`${id} came after the restart of the leader on ${earlyLeader}`);
    if (this.looks.lastingLeader(component) === host) this.hasty.set(component, host);
  }

  private requireServed({ host, component, at }: Started, when: string): void {
    // Any active Spark master is enough.
    const hosts = component === 'spark-master' ? this.cluster.hosts.map(({ name }) => name) : [host];
    if (!hosts.some((name) => this.looks.servedSince(name, component, at)))
      this.violate(`${when} before ${component} on ${host} was observed to be ready`);
  }

  /** Dependent components that are also selected must stop first. */
  private stops({ id, host, component, service }: ActionOfKind<'service-stop'>): void {
    const { verb, components, limit } = this.request;
    if (verb !== 'stop' && verb !== 'destroy') this.violate(`${id} leaves the service stopped, which was not requested`);
    const hosts = limit.length > 0 ? limit : this.cluster.hosts.map(({ name }) => name);
    for (const { name: dependent, needs } of componentSpecsFor(this.cluster.software)) {
      if (!needs.includes(component) || (components.length > 0 && !components.includes(dependent))) continue;
      const left = hosts.find((name) => this.runs(name, dependent));
      if (left !== undefined) this.violate(`${id} started while ${dependent} on ${left} is still running`);
    }
    if (!this.world.machine(host).files.has(service.run)) this.violate(`${id} started after its files were removed`);
  }

  private removes({ id, host }: ActionOfKind<'remove'>): void {
    const { verb } = this.request;
    if (verb !== 'destroy') this.violate(`${id}: only destroy may remove files`);
    const running = [...this.world.machine(host).services.keys()].find((component) => this.runs(host, component));
    if (running !== undefined) this.violate(`${id} started while ${running} is running on the host`);
  }

  /** Includes a crashed process that its supervisor is about to restart, since it would start without its files. */
  private runs(host: HostName, component: ComponentName): boolean {
    const machine = this.world.machine(host);
    const { waits } = machine.serviceOf(component);
    const process = machine.processOf(component);
    // The operator cannot know about a process that started after the facts were read.
    const seen = this.looks.facts.get(host) ?? 0;
    return (process !== null && process.startedAt < seen) || (waits && this.world.quiet);
  }

  private violate(message: string): void {
    this.world.violate(`${this.name}: ${message}`);
  }
}

/** Components that must be ready before this one starts. A dependency that it awaits by itself is replaced by its own dependencies. */
function neededBefore(component: ComponentName, specs: readonly ComponentSpec[]): readonly ComponentName[] {
  const needsOf = (wanted: ComponentName): readonly ComponentName[] => specs.find(({ name }) => name === wanted)?.needs ?? [];
  const awaits = specs.find(({ name }) => name === component)?.awaits ?? [];
  return needsOf(component).flatMap((need) => (awaits.includes(need) ? needsOf(need) : [need]));
}

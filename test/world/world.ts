// The simulated world: hosts and their services, the metadata quorum, brokers, streaming jobs, and a client that produces continuously.
import { quorumComponent } from '../../src/model/queries/instances.js';
import { RUNNING_CONFIG_COPY_FILE } from '../../src/service-files/jvm-service.js';
import { componentSpecsFor } from '../../src/registry/specs.js';
import type { Cluster, ComponentName, HostName } from '../../src/model/cluster.js';
import type { ServiceDefinition } from '../../src/model/component.js';
import type { TopicPartitionOffset } from '../../src/model/observed.js';
import type { BrokerTiming } from './broker-state.js';
import { Brokers } from './brokers.js';
import { Controllers, type Formatted } from './controllers.js';
import { Ensemble } from './ensemble.js';
import { formattedIn } from './formats.js';
import { Jobs } from './jobs.js';
import { Machine, type Process } from './machine.js';
import type { Operator } from './operator.js';
import { Random } from './random.js';
import { Scheduler } from './scheduler.js';
import { serviceScript } from './service-model.js';
import type { MetadataQuorum } from './quorum.js';
import type { Access } from './access.js';

/** A violated invariant of the product. */
export class Violation extends Error {}

const PRODUCE_EVERY_MS = 700;

export class World {
  readonly random: Random;
  readonly time: Scheduler;
  readonly machines: ReadonlyMap<HostName, Machine>;
  /** The component that forms the metadata quorum: `zookeeper` or `controller`. */
  readonly voter: ComponentName;
  readonly ensemble: MetadataQuorum;
  readonly zookeeper: Ensemble;
  readonly controllers: Controllers;
  readonly brokers: Brokers;
  readonly jobs: Jobs;
  /** Set by the histories that have users. */
  access: Access | null = null;
  /** The id that each instance has run with, keyed by `host component`. */
  readonly ids = new Map<string, number>();
  /** Event log, printed when a seed is replayed. */
  readonly story: string[] = [];
  violation: Violation | null = null;
  /** True once the user has accepted data loss. */
  dataMayGo = false;
  /** Whether the user has asked the running reassignment to stop after its current batch. */
  movesAreToStop = false;
  /** Committed offsets, by group and partition. */
  readonly groups = new Map<string, Map<string, TopicPartitionOffset>>();
  /** A scheduled fault fires only during its own chapter, and only before recovery begins. */
  chapter = 0;
  faulty = false;
  /** True until a fault occurs in this chapter. */
  quiet = true;
  /** Number of host reboots in this chapter. */
  reboots = 0;
  /** Called when a second operator starts observing while another one is running. */
  onSecondLook: () => void = () => undefined;
  readonly operators: Operator[] = [];
  /** Operators that are changing hosts, with their number of running scripts. */
  readonly acting = new Map<Operator, number>();
  private readonly cluster: Cluster;
  private producing = true;

  constructor(cluster: Cluster, seed: number) {
    this.cluster = cluster;
    this.random = new Random(seed);
    this.time = new Scheduler(this.random);
    this.machines = new Map(cluster.hosts.map(({ name }) => [name, new Machine(name)]));
    for (const host of cluster.hosts) this.machine(host.name).makeDir(host.home, 0o755);
    this.voter = quorumComponent(componentSpecsFor(cluster.software));
    const events = {
      onQuorum: (serves: boolean) => this.brokers.onQuorum(serves),
      onForgotten: () => this.brokers.forget(),
      onSecondCluster: (host: HostName) => {
        if (!this.dataMayGo) this.violate(`the controller on ${host} leads a second cluster`);
        this.brokers.forget();
      },
    };
    this.zookeeper = new Ensemble(this.time, this.random, events);
    this.controllers = new Controllers(this.time, this.random, events);
    this.ensemble = this.voter === 'controller' ? this.controllers : this.zookeeper;
    this.brokers = new Brokers(this.time, this.random, this.ensemble, (message) => {
      if (!this.dataMayGo) this.violate(`acknowledged records were lost: ${message}`);
    });
    this.jobs = new Jobs(this.time, this.random);
    this.produce();
  }

  machine(host: HostName): Machine {
    const machine = this.machines.get(host);
    if (machine === undefined) throw new Error(`no host ${host} in this world`);
    return machine;
  }

  tell(event: string): void {
    this.story.push(`${(this.time.now() / 1000).toFixed(2).padStart(8)} s  ${event}`);
  }

  violate(message: string): void {
    this.tell(`VIOLATION: ${message}`);
    this.violation ??= new Violation(message);
  }

  startService(host: HostName, service: ServiceDefinition): Process {
    const machine = this.machine(host);
    const process = machine.spawn(service, this.time.now());
    this.tell(`${host}: ${service.component} starts`);
    this.begin(machine, process);
    return process;
  }

  /** @param clean true for a requested stop, false for a crash */
  endService(host: HostName, component: ComponentName, clean: boolean): void {
    const state = this.machine(host).serviceOf(component);
    const { process } = state;
    state.waits = false;
    if (process?.alive !== true) return;
    process.alive = false;
    this.tell(`${host}: ${component} ${clean ? 'stops' : 'dies'}`);
    if (component === this.voter) this.ensemble.stop(host);
    else if (component === 'kafka') this.brokers.stop(host, clean);
    else this.jobs.stop(component, host);
  }

  powerOff(host: HostName): void {
    const machine = this.machine(host);
    if (!machine.up) return;
    this.tell(`${host}: loses power`);
    this.quiet = false;
    for (const component of machine.services.keys()) this.endService(host, component, false);
    machine.up = false;
  }

  /** Replaces the host with an empty one at the same address. */
  exchange(host: HostName): void {
    const machine = this.machine(host);
    this.powerOff(host);
    const broker = this.ids.get(`${host} kafka`);
    if (broker !== undefined) this.brokers.dropLogs(broker);
    this.ensemble.forget(host);
    machine.removeTree('');
    machine.services.clear();
    machine.lock = null;
    this.tell(`${host}: replaced by an empty host`);
    this.powerOn(host);
    machine.makeDir(this.cluster.hosts.find(({ name }) => name === host)?.home ?? '', 0o755);
  }

  /** Also starts the services that are not marked as down. */
  powerOn(host: HostName): void {
    const machine = this.machine(host);
    if (machine.up) return;
    this.tell(`${host}: boots`);
    this.reboots++;
    Object.assign(machine, { up: true, boot: machine.boot + 1, bootedAt: this.time.now() });
    for (const { service } of machine.services.values()) if (service !== null) serviceScript.boot(this, machine, service);
  }

  crash(host: HostName, component: ComponentName): void {
    const machine = this.machine(host);
    const { service } = machine.serviceOf(component);
    if (machine.processOf(component) === null || service === null) return;
    const state = machine.serviceOf(component);
    const died = state.process;
    this.quiet = false;
    this.endService(host, component, false);
    state.waits = true;
    this.time.after(this.random.between(1000, 3000), () => {
      if (state.process !== died || !state.waits) return;
      state.waits = false;
      if (machine.files.has(service.run)) this.startService(host, service);
    });
  }

  slowDown(host: HostName, timing: BrokerTiming): void {
    this.quiet = false;
    this.brokers.tempo.set(host, timing);
  }

  expireSession(host: HostName): void {
    this.tell(`${host}: the broker's session expires`);
    this.quiet = false;
    this.brokers.expire(host);
  }

  electLeader(): void {
    this.tell('the quorum elects a new leader');
    this.quiet = false;
    this.ensemble.reelect();
  }

  moveController(): void {
    this.tell('the controller fails over');
    this.brokers.moveController();
  }

  /** @param faulty whether faults may be injected */
  beginChapter(faulty: boolean): void {
    this.chapter++;
    Object.assign(this, { faulty, quiet: true, reboots: 0, onSecondLook: () => undefined });
  }

  end(): void {
    this.producing = false;
  }

  private begin(machine: Machine, process: Process): void {
    const { component, service } = process;
    const started = machine.files.get(`${service.base}/conf/${component === 'kafka' ? 'server' : component}.properties`);
    if (started !== undefined) machine.files.set(`${service.base}/run/${component}.started`, { ...started });
    if (component === 'zookeeper') this.beginMember(machine, process, service);
    else if (component === 'controller') this.beginController(machine, process, service);
    else if (component === 'kafka' && this.voter === 'controller') this.beginNode(machine, process, service);
    else if (component === 'kafka') this.beginBroker(machine, process, service);
    else this.jobs.start(component, machine.name, process);
  }

  private beginMember(machine: Machine, process: Process, service: ServiceDefinition): void {
    const properties = `${service.base}/conf/zookeeper.properties`;
    const dataDir = machine.setting(properties, 'dataDir') ?? '';
    const id = Number(machine.files.get(`${dataDir}/myid`)?.text.trim() ?? NaN);
    const size = (machine.files.get(properties)?.text ?? '').split('\n').filter((line) => line.startsWith('server.')).length;
    this.identify(machine, 'zookeeper', id, dataDir);
    machine.stored.add(`${dataDir}/version-2`);
    this.zookeeper.start(machine.name, process, id, Math.max(1, size));
  }

  private beginController(machine: Machine, process: Process, service: ServiceDefinition): void {
    const properties = `${service.base}/conf/controller.properties`;
    const dir = machine.setting(properties, 'log.dirs') ?? '';
    const formatted = this.formatted(machine, process, Number(machine.setting(properties, 'node.id') ?? NaN), dir);
    if (formatted !== null) this.controllers.start(machine.name, process, formatted);
  }

  private beginNode(machine: Machine, process: Process, service: ServiceDefinition): void {
    const properties = `${service.base}/conf/server.properties`;
    const id = Number(machine.setting(properties, 'node.id') ?? NaN);
    const [logDir = ''] = (machine.setting(properties, 'log.dirs') ?? '').split(',');
    const formatted = this.formatted(machine, process, id, logDir);
    const [, host = '', port = ''] = /INTERNAL:\/\/([^,]+):(\d+)/.exec(machine.setting(properties, 'listeners') ?? '') ?? [];
    if (formatted === null) return;
    const { cluster } = this.controllers;
    if (cluster !== null && cluster !== formatted.clusterId && !this.dataMayGo)
      this.violate(`the broker on ${machine.name} was formatted for another cluster`);
    this.brokers.start(machine.name, process, { id, host, port: Number(port) });
  }

  /** A start writes files to the directory, and is a violation if the directory is not formatted for this node. */
  private formatted(machine: Machine, { component }: Process, id: number, dir: string): Formatted | null {
    this.identify(machine, component, id, dir);
    const formatted = formattedIn(machine, dir);
    if (formatted?.id !== id) this.violate(`${component} ${id} on ${machine.name} starts on ${dir}, which was not formatted for it`);
    for (const name of [RUNNING_CONFIG_COPY_FILE, '__cluster_metadata-0']) machine.stored.add(`${dir}/${name}`);
    return formatted;
  }

  private beginBroker(machine: Machine, process: Process, service: ServiceDefinition): void {
    const properties = `${service.base}/conf/server.properties`;
    const id = Number(machine.setting(properties, 'broker.id') ?? NaN);
    const [logDir = ''] = (machine.setting(properties, 'log.dirs') ?? '').split(',');
    this.identify(machine, 'kafka', id, logDir);
    this.brokers.start(machine.name, process, {
      id,
      host: machine.setting(properties, 'advertised.host.name') ?? '',
      port: Number(machine.setting(properties, 'advertised.port') ?? NaN),
    });
  }

  private identify(machine: Machine, component: ComponentName, id: number, dataDir: string): void {
    const key = `${machine.name} ${component}`;
    const before = this.ids.get(key);
    if (before !== undefined && before !== id) this.violate(`${component} on ${machine.name} had id ${before} but starts as ${id}`);
    const other = [...this.ids].find(([name, known]) => name !== key && known === id && name.endsWith(` ${component}`));
    if (other !== undefined) this.violate(`${component} on ${machine.name} starts as ${id}, which is the id of ${other[0]}`);
    const record = machine.recordIn(dataDir);
    if (record?.id !== id || record.component !== component || record.cluster !== this.cluster.name)
      this.violate(`${component} ${id} on ${machine.name} starts on ${dataDir}, whose identity record is ${JSON.stringify(record)}`);
    this.ids.set(key, id);
  }

  private produce(): void {
    this.time.after(PRODUCE_EVERY_MS, () => {
      this.brokers.produce();
      this.storeLogs();
      if (this.producing) this.produce();
    });
  }

  storeLogs(): void {
    for (const [host, machine] of this.machines) {
      const id = this.ids.get(`${host} kafka`);
      const [logDir] = this.cluster.hosts.find(({ name }) => name === host)?.settings.kafka?.dirs['log.dirs'] ?? [];
      if (id === undefined || logDir === undefined || machine.processOf('kafka') === null) continue;
      for (const partition of this.brokers.partitionsOf(id)) machine.stored.add(`${logDir}/${partition}`);
    }
  }
}

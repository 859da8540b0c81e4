// Postconditions of a command: some always hold, others only if no fault was injected.
import { AppError } from '../../src/errors/app-error.js';
import type { Cluster, ComponentName, HostName } from '../../src/model/cluster.js';
import { hostLocksOf } from './held-locks.js';
import type { Operator } from './operator.js';
import type { Attempt, RunResult } from './commands.js';
import { Violation, type World } from './world.js';

export type RunEnd =
  | { readonly kind: 'ended'; readonly result: RunResult }
  | { readonly kind: 'failed'; readonly error: unknown }
  | { readonly kind: 'killed' };

/** Longer than any command may take, including its gates. */
export const LIMIT_MS = 3_600_000;

export async function runToEnd(world: World, { operator, result }: Attempt): Promise<RunEnd> {
  const { time } = world;
  const ended = result.then(
    (value): RunEnd => ({ kind: 'ended', result: value }),
    (error: unknown): RunEnd => ({ kind: 'failed', error }),
  );
  const killed = async (): Promise<RunEnd> => {
    while (operator.alive) await time.sleep(500);
    return { kind: 'killed' };
  };
  const ending = await time.run(Promise.race([ended, killed()]), LIMIT_MS);
  world.tell(`${operator.name}: ${describeEnd(ending)}`);
  requireCleanExit(world, operator, ending);
  const { topic } = operator.request;
  if (topic !== null && ending.kind === 'ended') requireDeleted(world, topic);
  return ending;
}

/** A deletion may be reported as done only when the topic and all its replicas are gone, including those on offline hosts. */
function requireDeleted(world: World, topic: string): void {
  const { topics, deleting } = world.brokers.metadata();
  if (deleting.includes(topic) || topics.some(({ name }) => name === topic))
    throw new Violation(`${topic} was reported as deleted, but the controller still has it`);
  if (world.brokers.deletions.hasCopies(topic)) throw new Violation(`${topic} was reported as deleted, but a broker still has a replica`);
}

export const describeEnd = (ending: RunEnd): string =>
  ending.kind === 'killed'
    ? 'killed'
    : ending.kind === 'ended'
      ? `${ending.result.applied.kind}, ${changesOf(ending.result)} changes${ending.result.ok ? '' : ', checks failed'}`
      : ending.error instanceof Error
        ? ending.error.message
        : String(ending.error);

const changesOf = ({ applied }: RunResult): number => applied.actions.filter(({ outcome }) => outcome === 'changed').length;

/** Faults must surface as actionable errors, and a run that exits must release the lock. */
function requireCleanExit(world: World, { name, conduct, cluster, aborter }: Operator, ending: RunEnd): void {
  if (ending.kind === 'killed') return;
  // The simulation has no CLI, which reports the signal's reason as INTERRUPTED.
  const isInterrupted = ending.kind === 'failed' && aborter.signal.aborted && ending.error === aborter.signal.reason;
  if (ending.kind === 'failed' && !isInterrupted && (!(ending.error instanceof AppError) || ending.error.code === 'BUG'))
    throw ending.error;
  const left = world.quiet ? hostLocksOf(world, cluster).find(({ lock }) => lock?.user === name) : undefined;
  if (left !== undefined) throw new Violation(`${name} exited without releasing the lock on ${left.host}`);
  if (ending.kind !== 'failed' || !(ending.error instanceof AppError) || conduct.acted === 0) return;
  if (NO_CHANGE_CODES.includes(ending.error.code))
    throw new Violation(`${name} was refused after ${conduct.acted} actions: ${describeEnd(ending)}`);
}

/** Error codes that promise that nothing was changed. */
const NO_CHANGE_CODES: readonly string[] = ['DATA_REFUSED', 'LOCK_HELD'];

/** Pids of the running processes, keyed by `host component`. */
export type Processes = ReadonlyMap<string, number>;

export function processesOf(world: World, { hosts }: Cluster): Processes {
  return new Map(
    hosts.flatMap(({ name, roles }) =>
      roles.flatMap((component) => {
        const process = world.machine(name).processOf(component);
        return process === null ? [] : [[`${name} ${component}`, process.pid] as const];
      }),
    ),
  );
}

/** Without faults, a command must do everything that was requested and nothing else. */
export function requireSuccess(world: World, operator: Operator, ending: RunEnd, before: Processes): void {
  const { cluster, request } = operator;
  const { verb, components, limit } = request;
  if (ending.kind !== 'ended' || !ending.result.ok) throw new Violation(`${verb} failed without any fault: ${describeEnd(ending)}`);
  const isSelected = (host: HostName, component: ComponentName): boolean =>
    (limit.length === 0 || limit.includes(host)) && (components.length === 0 || components.includes(component));
  const after = processesOf(world, cluster);
  for (const { name, roles } of cluster.hosts)
    for (const component of roles) {
      const key = `${name} ${component}`;
      const [was, is] = [before.get(key), after.get(key)];
      const selected = verb !== 'topics delete' && isSelected(name, component);
      if (!selected && was !== is) throw new Violation(`${verb} changed ${component} on ${name}, which was not selected`);
      if (selected && (verb === 'stop' || verb === 'destroy') && is !== undefined) throw new Violation(`${verb} left ${key} running`);
      if (selected && verb === 'start' && was !== undefined && is !== was) throw new Violation(`start restarted ${key}`);
      if (selected && verb === 'restart' && was !== undefined && (is === undefined || is === was))
        throw new Violation(`restart did not restart ${key}`);
    }
  if (verb === 'destroy')
    for (const { name, home } of cluster.hosts)
      if (limit.length === 0 || limit.includes(name)) requireGone(world, name, home, request.withData);
}

function requireGone(world: World, host: HostName, home: string, withData: boolean): void {
  const machine = world.machine(host);
  if (machine.software.size > 0) throw new Violation(`destroy left software on ${host}`);
  const base = [...machine.files.keys(), ...machine.dirs.keys()].find((path) => path.startsWith(`${home}/.fams-ops/`));
  if (base !== undefined) throw new Violation(`destroy left ${base} on ${host}`);
  const record = [...machine.files.keys()].find((path) => path.endsWith('/fams-ops.json'));
  if (withData && record !== undefined) throw new Violation(`destroy --data left ${record} on ${host}`);
}

/** Only stop and destroy may leave a service marked as down. */
export function requireNoneStopped(world: World, { hosts }: Cluster): void {
  for (const { name } of hosts)
    for (const [component, { down }] of world.machine(name).services)
      if (down) throw new Violation(`${component} on ${name} was left stopped, which was not requested`);
}

/** Checks that the state reported by a successful run really exists. */
export function requireConverged(world: World, { hosts, topics: declared }: Cluster, verb: string): void {
  if (!world.ensemble.serves) throw new Violation(`after ${verb}, the metadata quorum is unavailable`);
  const { brokers, topics } = world.brokers.metadata();
  const unregistered = hosts.find(({ roles, address }) => roles.includes('kafka') && !brokers.some(({ host }) => host === address));
  if (unregistered !== undefined) throw new Violation(`after ${verb}, the broker on ${unregistered.name} is not registered`);
  const missing = declared.find(({ name }) => !topics.some((topic) => topic.name === name));
  if (missing !== undefined) throw new Violation(`after ${verb}, topic ${missing.name} does not exist`);
  for (const { name } of hosts)
    for (const [component, { process }] of world.machine(name).services)
      if (process?.alive === true && process.fingerprint !== world.machine(name).fingerprintOf(process.service))
        throw new Violation(`after ${verb}, ${component} on ${name} is running with outdated files`);
  for (const { name } of hosts) {
    const { bootWay, services } = world.machine(name);
    for (const [component, { process, bootedBy }] of services)
      if (process?.alive === true && bootedBy !== bootWay && (verb === 'launch' || component === world.voter || component === 'kafka'))
        throw new Violation(`after ${verb}, ${component} on ${name} would not start at boot`);
  }
  if (verb !== 'launch') return;
  for (const { name, roles } of hosts)
    for (const component of roles)
      if (world.machine(name).processOf(component) === null) throw new Violation(`after launch, ${component} on ${name} is not running`);
}

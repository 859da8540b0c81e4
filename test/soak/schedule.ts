// The endless sequence of steps for a seed. It does not depend on anything that happens during the run.
import { Random } from '../world/random.js';
import { APPLICATION_HOSTS } from './application/inventory.js';
import { APPLICATION_OPERATIONS } from './application/steps.js';
import { FAULTS, type FaultTarget, type PlannedFault } from './faults.js';
import { INCIDENTS } from './incidents.js';
import { ALL_HOSTS, EXTRA_HOST, hostsOf, initialState, RELEASES, WORKER_HOSTS, type DesiredState } from './inventory.js';
import { OPERATIONS, type PlannedOperation } from './operations.js';
import { PIPELINE_FAULTS, PIPELINE_OPERATIONS } from './pipeline/steps.js';

const MAX_DELAY_MS = 2000;

const ALL_OPERATIONS = { ...OPERATIONS, ...INCIDENTS, ...PIPELINE_OPERATIONS, ...APPLICATION_OPERATIONS };
const ALL_FAULTS = { ...FAULTS, ...PIPELINE_FAULTS };

export type OperationName = keyof typeof ALL_OPERATIONS;
export type FaultName = keyof typeof FAULTS;
type AnyFaultName = keyof typeof ALL_FAULTS;

export const namesOf = <T extends object>(table: T): readonly (keyof T & string)[] =>
  Object.keys(table).filter((name): name is keyof T & string => name in table);

export const OPERATION_NAMES = namesOf({ ...OPERATIONS, ...INCIDENTS });
export const FAULT_NAMES = namesOf(FAULTS);
export const PIPELINE_OPERATION_NAMES = namesOf(PIPELINE_OPERATIONS);
export const PIPELINE_FAULT_NAMES = namesOf(PIPELINE_FAULTS);
export const APPLICATION_OPERATION_NAMES = namesOf(APPLICATION_OPERATIONS);

export interface ScheduleOptions {
  readonly seed: number;
  readonly operations: readonly OperationName[];
  readonly faults: readonly AnyFaultName[];
  readonly connect?: boolean;
  readonly applications?: boolean;
}

/** The fault strikes `delayMs` after progress line number `line` of command number `command`. */
export interface Moment {
  readonly command: number;
  readonly line: number;
  readonly delayMs: number;
}

export interface Step {
  readonly number: number;
  readonly operation: PlannedOperation & { readonly name: OperationName };
  readonly fault: PlannedFault & { readonly name: AnyFaultName };
  readonly moment: Moment;
  /** The inventory after the step. */
  readonly state: DesiredState;
}

export interface Schedule {
  readonly initial: DesiredState;
  readonly steps: Generator<Step, never>;
}

export function scheduleOf(options: ScheduleOptions): Schedule {
  const random = new Random(options.seed);
  const cluster = initialState(
    options.operations.includes('release') ? RELEASES[0] : RELEASES[1],
    random.chance(0.7),
    options.connect ?? false,
  );
  const application = options.applications === true ? { host: random.pick(APPLICATION_HOSTS), version: 0, isBroken: false } : null;
  const initial = { ...cluster, application };
  return { initial, steps: stepsFrom(initial, random, options) };
}

function* stepsFrom(initial: DesiredState, random: Random, options: ScheduleOptions): Generator<Step, never> {
  const operationNames = shuffledRounds(options.operations, random);
  const faultNames = shuffledRounds(options.faults, random);
  let state = initial;
  for (let number = 1; ; number++) {
    const [operationName, faultName] = [operationNames.next().value, faultNames.next().value];
    const operation = ALL_OPERATIONS[operationName](state, random, number);
    const { command, line } = pickLine(operation.commands, random);
    const target = faultTarget(pickHost(command.state, random), state);
    const fault = ALL_FAULTS[faultName](
      { ...target, lacksReplica: operationName === 'corrupt-replica' || operationName === 'replace' },
      random,
    );
    const moment = momentAt(operation.commands.indexOf(command), line, random);
    state = operation.finalState ?? operation.commands.at(-1)?.state ?? state;
    yield { number, operation: { ...operation, name: operationName }, fault: { ...fault, name: faultName }, moment, state };
  }
}

/** More than half of the faults target the application's host, so that a short run tests it. */
const pickHost = (state: DesiredState, random: Random): number =>
  state.application !== null && random.chance(0.5) ? state.application.host : random.pick(hostsOf(state));

function servicesOf(host: number, { hasConnect, application }: DesiredState): FaultTarget['services'] {
  if (host === EXTRA_HOST) return ['broker'];
  if (host === application?.host) return ['application', 'Python driver', 'broker', 'controller'];
  return hasConnect && WORKER_HOSTS.includes(host) ? ['worker', 'broker', 'controller'] : ['broker', 'controller'];
}

const faultTarget = (host: number, state: DesiredState): FaultTarget => ({
  host,
  services: servicesOf(host, state),
  clusterHosts: ALL_HOSTS,
  peerHosts: [],
});

/** Each progress line of the commands is equally likely. */
export function pickLine<C extends { readonly lines: number }>(
  commands: readonly [C, ...C[]],
  random: Random,
): { readonly command: C; readonly line: number } {
  const [first, ...rest] = commands.flatMap((command) => Array.from({ length: command.lines }, (_, line) => ({ command, line })));
  return random.pick([first ?? { command: commands[0], line: 0 }, ...rest]);
}

export const momentAt = (command: number, line: number, random: Random): Moment => ({
  command,
  line,
  delayMs: random.between(0, MAX_DELAY_MS),
});

/** Yields every choice once before it repeats any, so that a short run has variety. */
export function* shuffledRounds<T>(choices: readonly T[], random: Random): Generator<T, never> {
  for (;;) {
    const left = [...choices];
    while (left.length > 0) yield* left.splice(random.between(0, left.length - 1), 1);
  }
}

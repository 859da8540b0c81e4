// The endless sequence of steps for a seed, with --standby. It does not depend on anything that happens during the run.
import { Random } from '../../world/random.js';
import { FAULTS, type FaultTarget } from '../faults.js';
import type { PlannedStep } from '../run.js';
import { momentAt, namesOf, pickLine, shuffledRounds, type FaultName } from '../schedule.js';
import { HOSTS, INITIAL_STATE, otherSide, SIDES, WEST, WORKER_HOSTS, type Side } from './inventory.js';
import { PAIR_OPERATIONS, type PairOperation } from './operations.js';

export const PAIR_OPERATION_NAMES = namesOf(PAIR_OPERATIONS);

export interface PairScheduleOptions {
  readonly seed: number;
  readonly operations: typeof PAIR_OPERATION_NAMES;
  readonly faults: readonly FaultName[];
}

export interface PairStep extends PlannedStep {
  readonly operation: PairOperation & { readonly name: string };
}

/** A round has each operation once for each cluster. A fault strikes either cluster, whichever the operation works on. */
export function* pairStepsOf({ seed, operations, faults }: PairScheduleOptions): Generator<PairStep, never> {
  const random = new Random(seed);
  const choices = shuffledRounds(
    operations.flatMap((name) => SIDES.map((side) => ({ name, side }))),
    random,
  );
  const faultNames = shuffledRounds(faults, random);
  for (let state = INITIAL_STATE; ;) {
    const [{ name, side }, faultName] = [choices.next().value, faultNames.next().value];
    const operation = PAIR_OPERATIONS[name](state, side, random);
    const { command, line } = pickLine(operation.commands, random);
    const struck = random.pick(SIDES);
    const lacksReplica = name === 'replace' && struck === side;
    const fault = FAULTS[faultName]({ ...pickTarget(struck, random), lacksReplica }, random);
    const moment = momentAt(operation.commands.indexOf(command), line, random);
    state = operation.state;
    yield { operation: { ...operation, name }, fault: { ...fault, name: faultName }, moment };
  }
}

function pickTarget(side: Side, random: Random): FaultTarget {
  const host = random.pick<number>(HOSTS[side]);
  const services: FaultTarget['services'] =
    host === WEST.workerHost ? ['worker'] : WORKER_HOSTS.includes(host) ? ['worker', 'broker', 'controller'] : ['broker', 'controller'];
  return { host, services, clusterHosts: HOSTS[side], peerHosts: HOSTS[otherSide(side)] };
}

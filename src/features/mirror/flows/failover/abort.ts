// Rolls back a planned failover whose new primary has not recorded its role.
import { AppError } from '../../../../errors/app-error.js';
import {
  failoverCommand,
  refuse,
  type FailoverContext,
  type FailoverDecision,
  type FailoverReport,
  type FailoverSituation,
} from './decision.js';
import { observePair, planMirror, linkedTopicsOf, type MirrorPlan } from '../../plan/plan.js';
import { failoverTargetOf, wantedRecord } from '../../model/roles.js';
import { activeRecordOf, amendRecord, recordOf, type PairMember, type Pair } from '../../model/member.js';
import { allowWrites, applyMirrorStep, fenceMirror } from '../../live/steps.js';
import { mirrorConfigs } from '../../model/connectors.js';
import type { PlannedStep } from '../../plan/steps.js';

/** @param target null if it is unreachable, which the caller accepts only while `source` is still recorded as the primary */
async function abortHandover(source: PairMember, target: PairMember | null, epoch: number, { step }: FailoverContext): Promise<void> {
  await step(`Allowing writes on ${source.name}`, async () => {
    // A killed run may have left the target's promotion on a host that is down now. This later revision replaces it.
    if (target !== null) await amendRecord(target, { phase: 'handover' });
    await amendRecord(source, { role: 'primary', epoch, phase: 'handover' });
    await fenceMirror(source);
    await allowWrites(source);
  });
}

/** The steps that restart the mirror as it ran before. New topics and all other changes are left to `provision`. */
function resumptionOf({ pair, rest }: MirrorPlan): { readonly steps: readonly PlannedStep[]; readonly isComplete: boolean } {
  const isResumption = ({ step }: PlannedStep): boolean => step.kind === 'stop' || step.kind === 'run';
  if (rest.every((one) => isResumption(one) || (one.step.kind === 'topics' && one.step.create.length === 0)))
    return { steps: rest.filter(isResumption), isComplete: true };
  const configs = pair === undefined ? [] : mirrorConfigs(pair.primary, pair.standby, linkedTopicsOf(pair));
  if (pair === undefined || configs.length === 0 || pair.standby.connectors === null) return { steps: [], isComplete: false };
  const stopReverse = rest.filter(({ step, member }) => step.kind === 'stop' && member === pair.primary.member);
  return {
    steps: [...stopReverse, { member: pair.standby.member, step: { kind: 'run', configs }, summary: 'run the mirror' }],
    isComplete: false,
  };
}

/** @returns the problems that remain */
const resumeMirror = (primary: PairMember, standby: PairMember, context: FailoverContext): Promise<readonly string[]> =>
  context.step(`Starting the mirror on ${standby.name}`, async () => {
    const plan = await planMirror(await observePair(standby, primary));
    const { steps, isComplete } = resumptionOf(plan);
    // The standby's phase is cleared last, so that a killed abort is repeated.
    for (const { step, member } of [...steps, ...plan.block]) await applyMirrorStep(step, member, null, context.wait);
    return isComplete ? plan.problems : ['The mirror needs changes. Run "fams-ops provision".'];
  });

/** Repeating the command would fail in the same way, so these do not leave writes blocked. */
const LASTING_FAILURES: readonly string[] = ['DATA_REFUSED', 'RISK_REFUSED', 'GATE_TIMEOUT'];

/** Always throws the error. If the abort fails too, the failover stays unfinished. */
export async function abortAfterFailure(error: unknown, { primary, standby }: Pair, context: FailoverContext): Promise<never> {
  const [source, target] = [primary.member, standby.member];
  const { role, epoch } = recordOf(source);
  if (error instanceof AppError && LASTING_FAILURES.includes(error.code) && role === 'primary')
    try {
      await abortHandover(source, target, epoch, context);
      await resumeMirror(source, target, context);
    } catch (second) {
      if (!(second instanceof AppError)) throw second;
    }
  throw error;
}

const tooLateError = (newPrimary: string): AppError =>
  refuse(
    `${newPrimary} has already become the primary, so the failover cannot be aborted.`,
    'Finish it with "fams-ops failover" and its inventory. To go back, fail over again with the other inventory.',
  );

export function refuseLateAbort({ pair }: FailoverSituation): never {
  throw tooLateError(pair.own.member.name);
}

export function decideAbort(situation: FailoverSituation): FailoverDecision {
  const { peer, observed } = situation.pair;
  return peer === null || observed === null || activeRecordOf(peer) === null
    ? decideAbortAlone(situation)
    : decideAbortOnBoth(situation, peer);
}

/** Without the peer, only the old primary can tell that the new one has not been allowed to accept writes. */
function decideAbortAlone({ pair: { own, reason }, record, state, plan: base }: FailoverSituation): FailoverDecision {
  if (record.role === 'standby')
    throw new AppError('HOST_UNREACHABLE', `An abort needs ${base.standby}, which cannot be read: ${reason}`, {
      todo: [`Bring it back, then run the same command again. If it is gone, run ${failoverCommand(own.member, ' --source-lost')}.`],
    });
  if (state === 'superseded') throw tooLateError(base.standby);
  const plan = { ...base, problems: [`The mirror may be stopped on ${base.standby}. Run "fams-ops provision" once it is reachable.`] };
  const run = (context: FailoverContext): Promise<FailoverReport> =>
    abortHandover(own.member, null, record.epoch, context).then(() => plan);
  return { plan, run: state === 'handing-over' ? run : null, changesPeer: false };
}

/** The roles that the two clusters had before the unfinished failover, or have now if there is none. */
function rolesBeforeFailover(own: PairMember, peer: PairMember) {
  const ownRecord = wantedRecord(own, peer);
  const target = failoverTargetOf([own, ownRecord], [peer, wantedRecord(peer, own)]);
  const wasPrimary = target === null ? ownRecord.role === 'primary' : target === peer;
  return { primary: wasPrimary ? own : peer, standby: wasPrimary ? peer : own, isHandingOver: target !== null };
}

function decideAbortOnBoth({ pair: { own }, record, plan: base }: FailoverSituation, peer: PairMember): FailoverDecision {
  const { primary, standby, isHandingOver } = rolesBeforeFailover(own.member, peer);
  const { role, epoch, phase } = recordOf(standby);
  if (role === 'primary') throw tooLateError(recordOf(primary).epoch > epoch ? primary.name : standby.name);
  // The standby's phase is cleared last, so it also shows an abort that was killed.
  const isUnfinished = isHandingOver || phase !== null;
  // The records do not distinguish a completed failover from none. On a primary that a failover has made, the user means that failover.
  if (!isUnfinished && primary === own.member && record.epoch > 1)
    throw refuse(
      `${primary.name} is the primary, and no failover is unfinished.`,
      `To make ${peer.name} the primary, run ${failoverCommand(peer)}.`,
    );
  const plan = { ...base, primary: primary.name, standby: standby.name, epoch };
  const run = async (context: FailoverContext): Promise<FailoverReport> => {
    if (isHandingOver) await abortHandover(primary, standby, epoch, context);
    return { ...plan, problems: await resumeMirror(primary, standby, context) };
  };
  return { plan, run: isUnfinished ? run : null, changesPeer: true };
}

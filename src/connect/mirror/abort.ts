// Takes back a planned failover whose new primary has not recorded its role.
import { AppError } from '../../errors/app-error.js';
import type { MirrorRecord } from '../../model/mirror.js';
import { failoverCommand, refuse, type FailoverContext, type FailoverDecision, type FailoverReport } from './decision.js';
import { observePair, planMirror, type ObservedPair } from './plan.js';
import { failoverTargetOf, wantedRecord } from './roles.js';
import { activeRecordOf, amendRecord, recordOf, type MirrorSide, type Pair } from './side.js';
import { allowWrites, applyMirrorStep, fenceMirror } from './steps.js';

/** @param target null if it is unreachable, which the caller accepts only while `source` is still recorded as the primary */
async function abortHandover(source: MirrorSide, target: MirrorSide | null, epoch: number, { step }: FailoverContext): Promise<void> {
  await step(`Allowing writes on ${source.name}`, async () => {
    // A killed run may have left the target's promotion on a host that is down now. This later revision replaces it.
    if (target !== null) await amendRecord(target, { phase: 'handover' });
    await amendRecord(source, { role: 'primary', epoch, phase: 'handover' });
    await fenceMirror(source);
    await allowWrites(source);
  });
}

/** @returns the problems that remain */
const resumeMirror = (primary: MirrorSide, standby: MirrorSide, context: FailoverContext): Promise<readonly string[]> =>
  context.step(`Starting the mirror on ${standby.name}`, async () => {
    const { block, rest, problems } = await planMirror(await observePair(standby, primary));
    // Everything else is left to provision. The standby's phase is cleared last, so that a killed abort is repeated.
    const isPlain = rest.every(
      ({ step }) => step.kind === 'stop' || step.kind === 'run' || (step.kind === 'topics' && step.create.length === 0),
    );
    for (const one of isPlain ? [...rest.filter(({ step }) => step.kind !== 'topics'), ...block] : block)
      await applyMirrorStep(one.step, one.side, null, context.wait);
    return isPlain ? problems : ['The mirror needs changes. Run "fams-ops provision" to start it.'];
  });

/** Repeating the command would fail in the same way, so these do not leave writes blocked. */
const LASTING_FAILURES: readonly string[] = ['DATA_REFUSED', 'RISK_REFUSED', 'GATE_TIMEOUT'];

/** Always throws the error. If the abort fails too, the failover stays unfinished. */
export async function abortAfterFailure(error: unknown, { primary, standby }: Pair, context: FailoverContext): Promise<never> {
  const [source, target] = [primary.side, standby.side];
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

export function decideAbort({ own, peer, observed, reason }: ObservedPair, record: MirrorRecord, base: FailoverReport): FailoverDecision {
  const { side } = own;
  const theirs = peer === null ? null : activeRecordOf(peer);
  const tooLate = (target: string): AppError =>
    refuse(
      `${target} has already become the primary, so the failover cannot be aborted.`,
      'Finish it with "fams-ops failover" and its inventory. To go back, fail over again with the other inventory.',
    );
  if (peer === null || theirs === null || observed === null) {
    if (record.role === 'standby')
      throw new AppError('HOST_UNREACHABLE', `An abort needs ${base.standby}, which cannot be read: ${reason}`, {
        todo: [`Bring it back, then run the same command again. If it is gone, run ${failoverCommand(side, ' --source-lost')}.`],
      });
    if (theirs?.role === 'primary' && theirs.epoch > record.epoch) throw tooLate(base.standby);
    if (record.phase !== null && record.phase !== 'handover') throw tooLate(side.name);
    const plan = { ...base, problems: [`The mirror may be stopped on ${base.standby}. Run "fams-ops provision" once it is reachable.`] };
    const run = (context: FailoverContext): Promise<FailoverReport> => abortHandover(side, null, record.epoch, context).then(() => plan);
    return { plan, run: record.phase === null ? null : run, changesPeer: false };
  }
  const [ofOwn, ofPeer] = [wantedRecord(side, peer), wantedRecord(peer, side)];
  const target = failoverTargetOf([side, ofOwn], [peer, ofPeer]);
  const [primary, standby] = (target === null ? ofOwn.role === 'primary' : target === peer) ? [side, peer] : [peer, side];
  const [ofPrimary, ofStandby] = primary === side ? [record, theirs] : [theirs, record];
  if (ofStandby.role === 'primary') throw tooLate(ofPrimary.epoch > ofStandby.epoch ? primary.name : standby.name);
  // A failover that is complete looks like none, so the inventory tells which one the user means.
  if (target === null && primary === side && record.epoch > 1 && ofStandby.phase === null)
    throw refuse(
      `${side.name} is the primary, and no failover is unfinished.`,
      `To make ${peer.name} the primary, run ${failoverCommand(peer)}.`,
    );
  const plan = { ...base, primary: primary.name, standby: standby.name, epoch: ofStandby.epoch };
  const run = async (context: FailoverContext): Promise<FailoverReport> => {
    if (target !== null) await abortHandover(primary, standby, ofStandby.epoch, context);
    return { ...plan, problems: await resumeMirror(primary, standby, context) };
  };
  return { plan, run: target === null && ofStandby.phase === null ? null : run, changesPeer: true };
}

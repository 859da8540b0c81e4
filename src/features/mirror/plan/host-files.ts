// Plans what a new machine of a pair lacks: the mirror record, and the workers' credentials.
import { AppError } from '../../../errors/app-error.js';
import { planMirror, type MirrorPlan, type ObservedPair } from './plan.js';
import { credentialSteps, type PlannedStep } from './steps.js';

export interface HostFilesPlan {
  readonly steps: readonly PlannedStep[];
  /** Why the workers cannot get their credentials yet. */
  readonly deferred: string | null;
}

export async function planHostFiles(pair: ObservedPair): Promise<HostFilesPlan> {
  const { member } = pair.own;
  const { block, rest } = await planDespiteUnreadableLogs(pair);
  const steps = [...block.filter(({ step }) => step.kind !== 'stop'), ...rest.filter(({ step }) => step.kind === 'credentials')];
  const isDeferred = pair.observed === null && !(await member.credentials()).isComplete;
  return { steps: steps.filter((one) => one.member === member), deferred: isDeferred ? pair.reason : null };
}

/** The files do not depend on the logs, so an offline partition of either cluster must not leave the workers without them. */
async function planDespiteUnreadableLogs(pair: ObservedPair): Promise<Pick<MirrorPlan, 'block' | 'rest'>> {
  try {
    return await planMirror(pair);
  } catch (error) {
    if (!(error instanceof AppError) || pair.observed === null) throw error;
    const { block } = await planMirror({ ...pair, observed: null });
    return { block, rest: await credentialSteps(pair.own, pair.observed) };
  }
}

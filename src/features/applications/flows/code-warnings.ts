// Has `launch` warn about the code that it deploys, before any of it starts, and stop no working application for code that lacks modules.
import { AppError } from '../../../errors/app-error.js';
import type { Action } from '../../../model/plan/action.js';
import type { ObservedCluster } from '../../../model/resolved.js';
import type { ReconcileDecision } from '../../../run/reconcile/reconcile.js';
import { groupBy } from '../../../util/collections.js';
import { brokenVersionRisk } from '../model/risks.js';
import { isReady } from '../model/state.js';
import { deployedApplicationsOf } from '../plan/deployed.js';
import { changesVersion } from '../plan/stale-checkout.js';

export async function withCodeWarnings(
  decision: ReconcileDecision,
  { resolved, facts }: Pick<ObservedCluster, 'resolved' | 'facts'>,
): Promise<ReconcileDecision> {
  const actions = decision.stages.flatMap((stage) => stage.actions);
  const changed = deployedApplicationsOf(resolved, facts).filter((one) => changesVersion(one, actions) || one.isPinned);
  const warnings: string[] = [];
  const guarded = new Map<Action, Action>();
  for (const [application, instances] of groupBy(changed, (one) => one.application)) {
    const { reviewCode } = await import('../live/software/code-warnings.js');
    const review = await reviewCode(application, resolved.cluster).catch((error: unknown) => {
      // Indexing the code reports these.
      if (error instanceof AppError) return { faults: [], warnings: [] };
      throw error;
    });
    warnings.push(...[...review.faults, ...review.warnings].map((text) => `application ${application.name}: ${text}`));
    const risks = review.faults.map((fault) => brokenVersionRisk(application.name, fault));
    for (const { placed } of instances.filter(({ state }) => isReady(state))) {
      const { component, host } = placed.instance;
      const restart = actions.find((one) => one.kind === 'service-restart' && one.component === component && one.host === host.name);
      if (restart !== undefined) guarded.set(restart, { ...restart, risks: [...restart.risks, ...risks] });
    }
  }
  if (warnings.length === 0) return decision;
  return {
    ...decision,
    stages: decision.stages.map((stage) => ({ ...stage, actions: stage.actions.map((action) => guarded.get(action) ?? action) })),
    // A plan prints only the notes.
    notes: [...decision.notes, ...warnings],
    warnings: [...(decision.warnings ?? []), ...warnings],
  };
}

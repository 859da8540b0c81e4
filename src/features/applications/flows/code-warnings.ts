// Has `launch` warn about the code that it deploys, before any of it starts.
import { AppError } from '../../../errors/app-error.js';
import type { ObservedCluster } from '../../../model/resolved.js';
import type { ReconcileDecision } from '../../../run/reconcile/reconcile.js';
import { deployedApplicationsOf } from '../plan/deployed.js';
import { changesVersion } from '../plan/stale-checkout.js';

export async function withCodeWarnings(
  decision: ReconcileDecision,
  { resolved, facts }: Pick<ObservedCluster, 'resolved' | 'facts'>,
): Promise<ReconcileDecision> {
  const actions = decision.stages.flatMap((stage) => stage.actions);
  const warnings: string[] = [];
  for (const { application } of deployedApplicationsOf(resolved, facts).filter((one) => changesVersion(one, actions))) {
    const { codeWarningsOf } = await import('../live/software/code-warnings.js');
    const found = await codeWarningsOf(application, resolved.cluster).catch((error: unknown) => {
      // Packing the code reports these.
      if (error instanceof AppError) return [];
      throw error;
    });
    warnings.push(...found.map((text) => `application ${application.name}: ${text}`));
  }
  if (warnings.length === 0) return decision;
  // A plan prints only the notes.
  return { ...decision, notes: [...decision.notes, ...warnings], warnings: [...(decision.warnings ?? []), ...warnings] };
}

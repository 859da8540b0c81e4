// Preflight checks for a plan. They use the gathered host facts, and also probe the hosts if the plan changes any host.
import type { Action, ActionKind, Stage } from '../../model/plan/action.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { dropUnreachableHosts } from '../../plan/component-filter.js';
import { preflightChecks } from '../../verify/preflight/checks.js';
import { hostOsLimitsSource } from '../../verify/preflight/sources.js';
import { runPreflight, checksNeedingOnlyHostFacts } from '../../verify/run-preflight.js';
import { gatherCheckEvidence } from '../../verify/gather.js';
import type { ObservationWithReadCache } from '../../run/observe.js';
import type { ReconcileDecision } from '../../run/reconcile/reconcile.js';

/** Actions that go through the Kafka admin API. All others change a host. */
const ADMIN_API_ACTIONS: readonly ActionKind[] = [
  'topic-create',
  'topic-alter',
  'cluster-setting',
  'user-rights',
  'user-quota',
  'user-password',
  'user-remove',
  'scram-placeholders',
  'unthrottle',
];
export const changesHost = ({ kind }: Pick<Action, 'kind'>): boolean => !ADMIN_API_ACTIONS.includes(kind);

export const changesAnyHost = ({ stages }: ReconcileDecision): boolean => stages.some(({ actions }) => actions.some(changesHost));

/** Begins to read the limits of each host for all its services, so that the preflight checks of both tiers start Java only once. */
export function withSharedLimits(decision: ReconcileDecision, observed: ObservationWithReadCache): ObservationWithReadCache {
  if (decision.refusals.length > 0 || !changesAnyHost(decision)) return observed;
  const reads = observed.reads.withResolved(dropUnreachableHosts(observed.resolved, observed.facts));
  reads.each(hostOsLimitsSource);
  return { ...observed, reads };
}

/**
 * Runs the preflight checks and adds their results to `decision`, unless it already has errors that abort the command.
 * @param scope the part of the cluster that the decision covers; hosts without facts are skipped
 * @param probing also run the checks that probe the hosts, if the decision changes any host
 */
export async function addPreflightResults<S extends Stage>(
  decision: ReconcileDecision<S>,
  scope: ResolvedCluster,
  { facts, reads }: ObservationWithReadCache,
  probing: boolean,
): Promise<ReconcileDecision<S>> {
  if (decision.refusals.length > 0) return decision;
  const observed = dropUnreachableHosts(scope, facts);
  const checks = probing && changesAnyHost(decision) ? preflightChecks : checksNeedingOnlyHostFacts;
  const gathered = await gatherCheckEvidence(checks, reads.withResolved(observed, reads.live, [hostOsLimitsSource]));
  const { errors, notes } = runPreflight(checks, gathered, observed);
  return { ...decision, notes: [...decision.notes, ...notes], blockers: [...(decision.blockers ?? []), ...errors] };
}

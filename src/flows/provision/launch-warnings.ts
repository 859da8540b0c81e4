// Tells before Kafka is installed what would keep `launch` from working.
import type { AppError } from '../../errors/app-error.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { expectedComponentFilter, filterComponents } from '../../plan/component-filter.js';
import type { ObservationWithReadCache } from '../../run/observe.js';
import type { ProvisionDecision } from '../../run/participants.js';
import type { ReconcileDecision } from '../../run/reconcile/reconcile.js';
import type { Run } from '../../run/run.js';
import { findMissingSoftware } from '../../run/software.js';
import { addPreflightResults, changesAnyHost } from './preflight.js';

const warning = (problem: string, remedy: string): string => `warning: "fams-ops launch" will not work: ${problem}. ${remedy}`;

const isRefused = ({ refusals, blockers = [] }: ReconcileDecision): boolean => refusals.length + blockers.length > 0;

/** A refusal names the same problems for Kafka, and must be fixed first. */
export const withLaunchWarnings = (decision: ProvisionDecision, found: readonly string[]): ProvisionDecision =>
  isRefused(decision)
    ? decision
    : { ...decision, notes: [...decision.notes, ...found], warnings: [...(decision.warnings ?? []), ...found] };

/** Empty once the streaming tier is launched, and for a run that changes no host or is refused anyway. */
export async function launchWarnings(
  decision: ReconcileDecision,
  observed: ObservationWithReadCache,
  run: Run,
): Promise<readonly string[]> {
  const { resolved } = observed;
  const isLaunched = expectedComponentFilter(resolved);
  const pending = filterComponents(resolved, (component) => !isLaunched(component));
  if (pending.placed.length === 0 || isRefused(decision) || !changesAnyHost(decision)) return [];
  const blockersIn = async (scope: ResolvedCluster, probing: boolean): Promise<readonly AppError[]> =>
    (await addPreflightResults(decision, scope, observed, probing)).blockers ?? [];
  // Both tiers share the memory and the disks. Kafka's own preflight checks probe the hosts for Kafka.
  const [shared, own, software] = await Promise.all([blockersIn(resolved, false), blockersIn(pending, true), softwareWarnings(run)]);
  return [...new Set([...shared, ...own].map(({ message, todo }) => warning(message, todo.join(' ')))), ...software];
}

/** Spark and the jobs jar must be on this machine, or Maven must be there to fetch them. */
async function softwareWarnings({ cluster, options }: Run): Promise<readonly string[]> {
  const missing = await findMissingSoftware(cluster, options, 'streaming');
  if (missing.size === 0) return [];
  // Loaded on demand, because it needs execa.
  const { checkSoftwareAvailable } = await import('../doctor/software.js');
  const { status, message, fix } = await checkSoftwareAvailable(missing, [], options.signal);
  return status === 'crit' ? [warning(message, fix)] : [];
}

// Quorum members that have lost their data start last, after the members that still have theirs.
import { quorumComponent, instanceHoldsData } from '../model/queries/instances.js';
import type { ComponentName } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import type { Risk, ReadinessGateRef } from '../model/plan/action.js';
import { instanceHasNoData } from './refusals/empty-brokers.js';

interface EmptyMemberPlan {
  /** Quorum members without data. They start once the members with data are ready. */
  readonly empty: readonly PlacedInstance[];
  /** Readiness check for the quorum members that have data; empty if they are not a majority. */
  readonly gates: readonly ReadinessGateRef[];
  readonly risks: readonly Risk[];
}

/** Members without data start only after a majority is up. Otherwise they and a lagging member could elect a leader that lacks writes. */
export function planEmptyMemberStart(
  resolved: ResolvedCluster,
  component: ComponentName,
  start: readonly PlacedInstance[],
  facts: FactsByHost,
  hasRun: boolean,
): EmptyMemberPlan {
  const empty = component === quorumComponent(resolved.specs) && hasRun ? start.filter((placed) => instanceHasNoData(placed, facts)) : [];
  if (empty.length === 0) return { empty, gates: [], risks: [] };
  const withData = resolved.placed.filter((placed) => placed.instance.component === component && instanceHoldsData(placed, facts));
  const size = resolved.instances.filter((instance) => instance.component === component).length;
  if (2 * withData.length > size)
    return { empty, gates: [{ component, hosts: withData.map(({ instance }) => instance.host.name) }], risks: [] };
  const where = empty.map(({ instance }) => instance.host.name).join(', ');
  const detail =
    `${component} on ${where} has no data, and only ${withData.length} of ${size} members are known to have data: ` +
    'metadata stored only on the missing members would be lost';
  const remedy = 'If a missing member can be recovered with its disk, bring it back first.';
  return { empty, gates: [], risks: [{ name: 'quorum', detail, lasting: true, remedy }] };
}

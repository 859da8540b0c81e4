// Recognises an inventory that a later run has superseded, and records the one that this run applies.
import type { ApplyContext } from '../../apply/context.js';
import { writeUnplannedFiles } from '../../apply/release-file.js';
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import type { Host } from '../../model/cluster.js';
import type { DeploymentTier } from '../../model/component.js';
import {
  appliedInventoriesOf,
  appliedInventoriesPath,
  describeSuperseded,
  formatAppliedInventories,
  standingOf,
  type AppliedInventory,
} from '../../plan/applied-inventories.js';
import { inventoryDigestOf } from '../../plan/inventory-digest.js';
import { baseDirOf } from '../../service-files/paths.js';
import type { ClusterObservation } from '../observe.js';
import type { Run } from '../run.js';
import type { Stage } from '../../model/plan/action.js';
import type { FactsByHost } from '../../model/facts.js';

interface InventoryPlan {
  readonly appliesTier?: DeploymentTier;
  readonly observation: ClusterObservation;
  readonly stages: readonly Stage[];
}

/** Says who has applied a newer inventory; undefined if nobody has. */
export function supersededWarningOf(tier: DeploymentTier | undefined, { resolved, facts }: ClusterObservation): string | undefined {
  if (tier === undefined) return undefined;
  const standing = standingOf({ tier, digest: inventoryDigestOf(tier, resolved) }, appliedInventoriesOf(resolved.cluster, facts));
  return standing.kind === 'superseded' ? describeSuperseded(standing.by) : undefined;
}

/** A run that has waited at a prompt may find that its inventory, although new, lacks what a colleague has applied meanwhile. */
export function overtakenWarningOf(first: InventoryPlan, { observation: { resolved, facts } }: InventoryPlan): string | undefined {
  const { appliesTier: tier, observation } = first;
  if (tier === undefined) return undefined;
  const latestIn = (some: FactsByHost): AppliedInventory | undefined =>
    appliedInventoriesOf(resolved.cluster, some).findLast((entry) => entry.tier === tier);
  const latest = latestIn(facts);
  if (latest === undefined || [latestIn(observation.facts)?.digest, inventoryDigestOf(tier, resolved)].includes(latest.digest))
    return undefined;
  return `${latest.by} has applied another inventory since this run made its first plan, and this run would undo that.`;
}

/**
 * A new inventory is recorded before `work`, because a killed run has applied a part of it. An old one becomes the current one only once
 * it is applied whole: until then, the rest of it must still be recognised.
 */
export async function withInventoryRecorded<T>(
  { appliesTier: tier, observation, stages }: InventoryPlan,
  run: Run,
  context: ApplyContext,
  work: () => Promise<T>,
): Promise<T> {
  // `replace` leaves out parts of an inventory.
  if (tier === undefined || run.command === 'replace') return work();
  const { resolved, facts } = observation;
  const { cluster } = resolved;
  const applied = appliedInventoriesOf(cluster, facts);
  const digest = inventoryDigestOf(tier, resolved);
  const { kind } = standingOf({ tier, digest }, applied);
  const { user, machine } = await run.dependencies.holder(run.command);
  const entry = { tier, digest, at: new Date(medianHostTime(facts)).toISOString(), by: `${user}@${machine}` };
  const text = formatAppliedInventories(applied, kind === 'current' ? (applied.findLast((one) => one.tier === tier) ?? entry) : entry);
  const write = (hosts: readonly Host[]): Promise<void> =>
    writeUnplannedFiles(hosts, (host) => ({ path: appliedInventoriesPath(cluster, host), text }), context);
  const isInstalled = (host: Host): boolean => facts.get(host.name)?.dirs[`${baseDirOf(cluster, host)}/conf`]?.kind === 'dir';
  const { limit } = run.options;
  const changed = new Set(stages.flatMap(({ actions }) => actions.map(({ host }) => host)));
  const hosts = cluster.hosts.filter(
    (host) => (limit.length === 0 || limit.includes(host.name)) && (isInstalled(host) || changed.has(host.name)),
  );
  const lacksRecord = (host: Host): boolean => facts.get(host.name)?.files[appliedInventoriesPath(cluster, host)]?.kind !== 'file';
  if (kind === 'new') await write(hosts.filter(isInstalled));
  const result = await work();
  if (kind === 'superseded') await write(limit.length === 0 ? hosts : []);
  else await write(hosts.filter((host) => (kind === 'new' ? !isInstalled(host) : lacksRecord(host))));
  return result;
}

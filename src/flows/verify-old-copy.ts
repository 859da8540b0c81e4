// If this copy of the inventory or of an application's code is old, the checks get the cluster as the hosts describe it.
import { stat } from 'node:fs/promises';
import { readableFacts } from '../model/checks/check.js';
import type { AppliedInventory } from '../plan/applied-inventories.js';
import { FEATURES } from '../registry/flows.js';
import { declaredSoftwareVersions } from '../run/assumed.js';
import { checkoutIdOf } from '../run/checkout.js';
import { resolveAgain } from '../run/observe.js';
import { addedBrokersOf, newerInventoriesOf, reachingThrough, withDeployedHosts } from '../verify/old-inventory.js';
import type { ClusterReadCache } from '../verify/reads.js';

export interface OldCopyOptions {
  /** Set by a command that has just applied this inventory, and must be judged by it. */
  readonly hasAppliedInventory?: boolean;
  /** Takes the installed code of the applications as the right one, for a machine that never launches any. */
  readonly ignoresLocalCode?: boolean;
}

const describeNewer = ({ by, tier, at }: AppliedInventory): string =>
  `${by} ${tier === 'storage' ? 'provisioned' : 'launched'} a newer inventory on ${at.slice(0, 10)} at ${at.slice(11, 19)} UTC`;

/** Reads no host again. */
export async function adjustToOldCopy(reads: ClusterReadCache, options: OldCopyOptions): Promise<ClusterReadCache> {
  if (options.hasAppliedInventory === true) return reads;
  const { resolved } = reads;
  const { file } = resolved.cluster;
  const [facts, id, stats] = await Promise.all([readableFacts(reads), checkoutIdOf(file), stat(file).catch(() => null)]);
  const newer = newerInventoriesOf(resolved, facts, { id, modifiedAt: stats?.mtimeMs ?? Infinity });
  const tiers = newer.map(({ tier }) => tier);
  const code = FEATURES.flatMap((feature) => feature.otherCodeOf?.(resolved, facts, id) ?? []).filter(
    ({ reason }) => reason !== null || newer.length > 0 || options.ignoresLocalCode === true,
  );
  if (newer.length + code.length === 0) return reads;
  let cluster = withDeployedHosts(resolved, facts, tiers);
  if (newer.length > 0) for (const feature of FEATURES) cluster = (await feature.asDeployed?.(cluster, tiers, reads)) ?? cluster;
  const deployedCode = Object.fromEntries(code.flatMap(({ bundles }) => Object.entries(bundles)));
  const adjusted = await resolveAgain(reads, cluster, { ...declaredSoftwareVersions(cluster), ...resolved.bundles, ...deployedCode });
  const reasons = [...newer.map(describeNewer), ...code.map(({ reason }) => reason).filter((reason) => reason !== null)];
  const parts = new Set(newer.flatMap(({ origin }) => origin?.git?.parts?.split(' ') ?? []));
  const addedBrokers = tiers.includes('storage') ? addedBrokersOf(adjusted.resolved, facts) : [];
  const oldInventory = { tiers, addedBrokers, parts, reasons: reasons.length > 0 ? reasons : ['the hosts have other application code'] };
  return adjusted.withResolved({ ...adjusted.resolved, oldInventory }, reachingThrough(adjusted.reachable[0], addedBrokers, reads.live));
}

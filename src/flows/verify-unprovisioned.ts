// If the inventory has additions that no run has applied, the checks get the cluster that was provisioned.
import { metadata } from '../kafka/live.js';
import { readableFacts } from '../model/checks/check.js';
import { unprovisionedOf, withoutRoles } from '../plan/declarations.js';
import { declaredSoftwareVersions } from '../run/assumed.js';
import { resolveAgain } from '../run/observe.js';
import type { ClusterReadCache } from '../verify/reads.js';
import type { OldCopyOptions } from './verify-old-copy.js';

/** Reads no host again. */
export async function adjustToUnprovisioned(reads: ClusterReadCache, options: OldCopyOptions): Promise<ClusterReadCache> {
  const { resolved } = reads;
  if (options.hasAppliedInventory === true || resolved.oldInventory?.tiers.includes('storage') === true) return reads;
  const readTopics = (): Promise<readonly string[]> =>
    reads.once(metadata).then(
      ({ topics }) => topics.map(({ name }) => name),
      () => [],
    );
  const unprovisioned = await unprovisionedOf(resolved, await readableFacts(reads), readTopics);
  if (unprovisioned === undefined) return reads;
  const cluster = withoutRoles(resolved.cluster, unprovisioned.roles);
  const adjusted =
    unprovisioned.roles.length === 0
      ? reads
      : await resolveAgain(reads, cluster, { ...declaredSoftwareVersions(cluster), ...resolved.bundles });
  const { oldInventory } = resolved;
  return adjusted.withResolved({ ...adjusted.resolved, ...(oldInventory !== undefined && { oldInventory }), unprovisioned });
}

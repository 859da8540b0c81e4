// Resolves the cluster from the inventory alone, before any host is contacted.
import { softwareSourcesOf } from '../registry/software.js';
import type { Cluster } from '../model/cluster.js';
import type { SoftwareArchiveIdentity } from '../model/component.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { resolveClusterOffline } from '../plan/resolve/resolve.js';

export type SoftwareBundleIds = Readonly<Record<string, SoftwareArchiveIdentity>>;

/** Software names and versions from the inventory, which determine the install paths. Digests are left empty. */
export const declaredSoftwareVersions = (cluster: Cluster): SoftwareBundleIds =>
  Object.fromEntries(softwareSourcesOf(cluster).map(({ release }) => [release.name, { ...release, digest: '' }]));

const cache = new WeakMap<Cluster, ResolvedCluster>();

/** The result is cached per cluster, because it is needed again for each host whose facts are gathered. */
export function resolveClusterFromInventory(cluster: Cluster): ResolvedCluster {
  const resolved = cache.get(cluster) ?? resolveClusterOffline(cluster, declaredSoftwareVersions(cluster));
  cache.set(cluster, resolved);
  return resolved;
}

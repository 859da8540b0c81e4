// The applications' part in checking a cluster from an old copy of the inventory or of their code.
import { dirname } from 'node:path';
import type { OtherCode } from '../../../feature.js';
import type { Cluster } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { usersAndAclsSource } from '../../../kafka/live.js';
import type { ClusterReadCache } from '../../../verify/reads.js';
import { deployedCodeOf } from '../model/code-record.js';
import { applicationOfPrincipal } from '../model/principals.js';
import { applicationsOf } from '../model/settings.js';
import { deployedApplicationsOf } from '../plan/deployed.js';
import { digestOf, hashOf, ownBundlesOf } from './stale-checkout.js';

const ancestorsOf = (path: string): readonly string[] => (dirname(path) === path ? [path] : [path, ...ancestorsOf(dirname(path))]);

/** One entry for each application whose installed code differs from the local one. */
export function otherCodeOf(resolved: ResolvedCluster, facts: FactsByHost, checkoutId: string): readonly OtherCode[] {
  const recorded = deployedCodeOf(resolved.cluster, facts);
  return deployedApplicationsOf(resolved, facts).flatMap((one) => {
    const bundles = ownBundlesOf(one).flatMap(({ dir, bundle }) => {
      const installed = one.host?.bundles[dir];
      return installed?.kind === 'ours' && installed.digest !== bundle.digest
        ? [[bundle.name, { ...bundle, digest: installed.digest }] as const]
        : [];
    });
    if (bundles.length === 0) return [];
    const { name, program } = one.application;
    const last = recorded.get(name);
    // Trying each directory as the repository's root spares a call to git.
    const isOwn = ['', ...ancestorsOf(program.main.path)].some((top) => hashOf(checkoutId, top) === last?.checkout);
    // After a failed update, the code that it was to replace runs.
    const older = (last?.superseded ?? []).slice(0, one.rejection === null ? undefined : -1);
    const isOld = !isOwn && last !== undefined && older.includes(digestOf(one));
    return [{ bundles: Object.fromEntries(bundles), reason: isOld ? `${last.by} launched newer code of ${name}` : null }];
  });
}

/** Only the ACLs tell which groups wait for the next run of a scheduled application. Without such a one, nothing is read. */
export async function withDeployedAccess(cluster: Cluster, reads: ClusterReadCache): Promise<Cluster> {
  if (reads.resolved.trust === null || applicationsOf(cluster).every(({ everyMs }) => everyMs === null)) return cluster;
  const state = await reads.read(usersAndAclsSource);
  if (!state.ok || state.value === null) return cluster;
  const { acls } = state.value;
  const applications = applicationsOf(cluster).map((application) => {
    const { name } = application;
    const granted = (on: string, operation: string): readonly string[] =>
      acls
        .filter((acl) => applicationOfPrincipal(acl.user) === name && acl.on === on && acl.operation === operation)
        .map((acl) => (acl.pattern === 'exactly' || acl.name === '*' ? acl.name : `${acl.name}*`));
    const topics = { read: granted('topic', 'read'), write: granted('topic', 'write') };
    return {
      ...application,
      deployedAccess: { name, ...topics, groups: granted('group', 'read'), transactions: granted('transactions', 'write') },
    };
  });
  return { ...cluster, applications };
}

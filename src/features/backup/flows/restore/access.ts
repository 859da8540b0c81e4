// The ACLs and quotas in a backup that the target lacks and that its inventory does not manage. Removed users stay removed.
import type { Manifest } from '../../model/manifest.js';
import { componentUsers, isComponentUser, userPrincipalOf, isIssuedByFamsOps } from '../../../../model/queries/users.js';
import { isRetired, removedPrincipalsOf } from '../../../../model/queries/issued-certificates.js';
import { quotaEntityName } from '../../../../model/queries/quotas.js';
import { indexByName } from '../../../../model/queries/topics.js';
import type { Acl, ClientQuota } from '../../../../model/acls.js';
import type { RestoreTarget } from './target.js';
import { departedPrincipals, formatAcl } from '../../../../model/queries/acls.js';

export interface UnmanagedAccess {
  readonly acls: readonly Acl[];
  readonly quotas: readonly ClientQuota[];
}

export async function findUnmanagedAccess(
  { acls, quotas }: Manifest,
  { admin, resolved: { cluster, specs } }: RestoreTarget,
): Promise<{ readonly access: UnmanagedAccess; readonly notes: readonly string[] }> {
  if (admin.users === null || acls.length + quotas.length === 0) return { access: { acls: [], quotas: [] }, notes: [] };
  const identify = (acl: Acl): string => `${acl.patternType} ${formatAcl(acl)}`;
  const presentAcls = new Set((await admin.users.listAcls()).map(identify));
  const security = await admin.users.read();
  const presentQuotas = new Set(security.quotas?.map(quotaEntityName));
  const users = new Map(cluster.users.map((user) => [userPrincipalOf(user), user]));
  const derived = indexByName(componentUsers({ cluster, specs }));
  // Deny and per-host ACLs are never managed, even for a user in the inventory.
  const isManaged = ({ principal, permission, host }: Acl): boolean => {
    const name = principal.replace(/^User:/, '');
    // An issued certificate is of no use in another cluster, and in the same one it may have been shut out since.
    return (
      (users.has(name) || isIssuedByFamsOps(name) || isComponentUser(name, specs) || derived.has(name)) &&
      permission === 'Allow' &&
      host === '*'
    );
  };
  const hasManagedQuota = ({ entity }: ClientQuota): boolean =>
    Object.keys(entity).length === 1 && users.get(entity['user'] ?? '')?.quota !== undefined;
  const missing = acls.filter((acl) => !isManaged(acl) && !presentAcls.has(identify(acl)));
  const retired = [
    ...removedPrincipalsOf(security).filter((principal) => isRetired(principal, security)),
    ...departedPrincipals(cluster.users, security),
  ];
  const restoresAccess = ({ principal, permission }: Acl): boolean =>
    permission === 'Allow' && retired.includes(principal.replace(/^User:/, ''));
  const omitted = [...new Set(missing.filter(restoresAccess).map(({ principal }) => principal))];
  const access = {
    acls: missing.filter((acl) => !restoresAccess(acl)),
    quotas: quotas.filter(
      (quota) => !hasManagedQuota(quota) && !presentQuotas.has(quotaEntityName(quota)) && !retired.includes(quota.entity['user'] ?? ''),
    ),
  };
  return {
    access,
    notes: omitted.map((principal) => `the ACLs of ${principal} are not restored, because that user was removed`),
  };
}

/** The Deny ACLs without which a user could read restored records that it could not read in the source cluster. */
export const readDenialsOf = (acls: readonly Acl[], topics: readonly string[]): readonly Acl[] =>
  acls.filter(
    ({ permission, operation, resourceType, resourceName, patternType }) =>
      permission === 'Deny' &&
      resourceType === 'Topic' &&
      ['Read', 'All'].includes(operation) &&
      topics.some((topic) => (patternType === 'Prefixed' ? topic.startsWith(resourceName) : [topic, '*'].includes(resourceName))),
  );

export async function restoreAccess({ acls, quotas }: UnmanagedAccess, { admin }: RestoreTarget): Promise<void> {
  if (acls.length > 0) await admin.users?.createAcls(acls);
  await admin.users?.alterQuotas(quotas);
}

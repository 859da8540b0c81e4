// The ACLs and SCRAM credentials that fams-ops did not create, by principal.
import { formatList } from '../../util/text.js';
import { groupBy } from '../../util/collections.js';
import type { ResolvedCluster } from '../resolved.js';
import {
  ACL_OPERATIONS,
  ACL_RESOURCE_TYPES,
  type Acl,
  type ManagedAcl,
  type AclResourceType,
  type ScramCredential,
  type CredentialsAndAcls,
} from '../acls.js';
import { hasOurScramSettings, isComponentUser, componentUsers, SUBJECT_PREFIX, userPrincipalOf, isPasswordPrincipal } from './users.js';
import { requiredAclsOf, subtractAcls } from './acls.js';
import { featureResourcesOf } from '../feature-resources.js';

/** ACLs that differ only in their operation. One kafka-acls.sh command removes exactly these. */
export interface AclWithOperations extends Omit<Acl, 'operation'> {
  readonly operations: readonly string[];
}

export interface UnmanagedPrincipal {
  /** `User:legacy` */
  readonly principal: string;
  readonly credentials: readonly ScramCredential[];
  readonly acls: readonly AclWithOperations[];
  /** How the principal undermines the inventory's access rules; null if it is harmless, like a manually managed user. */
  readonly risk: { readonly status: 'crit' | 'warn'; readonly reason: string } | null;
}

type Target = Pick<ResolvedCluster, 'cluster' | 'trust'>;

const USER = 'User:';
const WILDCARD = 'User:*';

/** Critical risks first, then warnings, then by principal. */
export function findUnmanagedPrincipals(
  target: Target & Pick<ResolvedCluster, 'specs' | 'featureResources'>,
  observed: CredentialsAndAcls,
): readonly UnmanagedPrincipal[] {
  const state = featureResourcesOf(target).withoutOwnAccess(observed);
  const declared = [...target.cluster.users, ...componentUsers(target)];
  const managedUsers = new Set(state.managedUsers);
  const managed = new Set([...managedUsers, ...declared.map(userPrincipalOf)]);
  const superUsers = superUsersOf(target);
  // Extra ACLs of a managed user are not reported here, because the next run deletes them.
  const manualAcls = subtractAcls(
    state.acls.filter(({ user }) => !managedUsers.has(user)),
    declared.flatMap(requiredAclsOf),
  );
  const isManaged = (credential: ScramCredential): boolean =>
    managed.has(credential.user) && !isSubjectPrincipal(credential.user) && hasOurScramSettings(credential);
  const acls = groupBy([...state.otherAcls, ...manualAcls.map(namedAclOf)], ({ principal }) => principal);
  const credentials = groupBy(
    state.credentials.filter((credential) => superUsers.includes(credential.user) || !isManaged(credential)),
    ({ user }) => `${USER}${user}`,
  );
  const context = { superUsers, managed, ...target, special: new Set(state.otherAcls.map(({ principal }) => principal)) };
  return [...new Set([...acls.keys(), ...credentials.keys()])]
    .toSorted()
    .map((principal) => ({ principal, credentials: credentials.get(principal) ?? [], acls: aclGroups(acls.get(principal) ?? []) }))
    .map((found) => ({ ...found, risk: riskOf(found, context) }))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}

const isSubjectPrincipal = (name: string): boolean => name.startsWith(SUBJECT_PREFIX) || !isPasswordPrincipal(name);

const rankOf = ({ risk }: UnmanagedPrincipal): number => (risk === null ? 2 : ['crit', 'warn'].indexOf(risk.status));

/** The names in `super.users`. ANONYMOUS is among them until the last plaintext listener has closed. */
export const superUsersOf = ({ cluster, trust }: Target): readonly string[] => [
  'CN=node',
  'CN=fams-ops',
  ...(cluster.access !== 'closed' || trust?.open === true ? ['ANONYMOUS'] : []),
];

interface RiskContext extends Pick<ResolvedCluster, 'cluster' | 'specs' | 'featureResources'> {
  readonly superUsers: readonly string[];
  /** SCRAM users that the inventory defines or once defined, and the components' principals. */
  readonly managed: ReadonlySet<string>;
  /** Principals with an ACL of a kind that the inventory cannot express. */
  readonly special: ReadonlySet<string>;
}

const isOurCertificate = (name: string, { specs, managed, ...resolved }: RiskContext): boolean =>
  isComponentUser(name, specs) ||
  (isSubjectPrincipal(name) && managed.has(name)) ||
  featureResourcesOf(resolved).principals.includes(`${USER}${name}`);

function riskOf({ principal, credentials, acls }: Omit<UnmanagedPrincipal, 'risk'>, context: RiskContext): UnmanagedPrincipal['risk'] {
  const name = principal.startsWith(USER) ? principal.slice(USER.length) : '';
  // A SCRAM user named like a certificate's subject gets the same Kafka principal, and so the same permissions.
  if (credentials.length > 0 && context.superUsers.includes(name))
    return { status: 'crit', reason: 'this is the name of a super user, so its password bypasses all ACLs' };
  if (credentials.length > 0 && isOurCertificate(name, context))
    return { status: 'warn', reason: "this is the name of a certificate, so its password has that certificate's permissions" };
  // With only a plaintext listener, every client is already a super user, so an Allow ACL grants nothing extra.
  if (context.cluster.access === 'open' && acls.every(({ permission }) => permission === 'Allow')) return null;
  if (principal === WILDCARD && acls.length > 0) return { status: 'warn', reason: 'a wildcard ACL applies to every user' };
  if (context.managed.has(name) && context.special.has(principal))
    return { status: 'warn', reason: 'the permissions of this user differ from the inventory' };
  return null;
}

const RESOURCE_TYPES: Readonly<Record<AclResourceType, string>> = {
  topic: 'Topic',
  group: 'Group',
  cluster: 'Cluster',
  transactions: 'TransactionalId',
};

const operationNameOf = (operation: string): string => `${operation.charAt(0).toUpperCase()}${operation.slice(1)}`;

export const namedAclOf = ({ user, operation, on, name, pattern }: ManagedAcl): Acl => ({
  principal: `${USER}${user}`,
  host: '*',
  permission: 'Allow',
  operation: operationNameOf(operation),
  resourceType: RESOURCE_TYPES[on],
  resourceName: name,
  patternType: pattern === 'prefix' ? 'Prefixed' : 'Literal',
});

/** The inverse of `namedAclOf`, whatever the host; null for a kind of ACL that fams-ops never creates. */
export function managedAclOf(acl: Acl): ManagedAcl | null {
  const user = acl.principal.slice(USER.length);
  const allowsOneUser = acl.permission === 'Allow' && acl.principal.startsWith(USER) && acl.principal !== WILDCARD;
  const operation = ACL_OPERATIONS.find((one) => operationNameOf(one) === acl.operation);
  const on = ACL_RESOURCE_TYPES.find((one) => RESOURCE_TYPES[one] === acl.resourceType);
  const pattern = acl.patternType === 'Literal' ? 'exactly' : acl.patternType === 'Prefixed' ? 'prefix' : undefined;
  return allowsOneUser && operation && on && pattern ? { user, operation, on, name: acl.resourceName, pattern } : null;
}

/** Sorted, because a broker returns ACLs in a different order on each request. */
function aclGroups(acls: readonly Acl[]): readonly AclWithOperations[] {
  const groups = groupBy(acls, (acl) => JSON.stringify([acl.resourceType, acl.resourceName, acl.patternType, acl.permission, acl.host]));
  return [...groups]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([, [{ operation, ...common }, ...others]]) => ({
      ...common,
      operations: [operation, ...others.map((acl) => acl.operation)].toSorted(),
    }));
}

/** Maximum number of ACLs listed per principal. Once those are removed, the next report lists the rest. */
export const MAX_LISTED_ACLS = 20;

export function describeUnmanagedPrincipal({ principal, credentials, acls, risk }: UnmanagedPrincipal): string {
  const parts = [
    ...credentials.map(({ mechanism }) => `a ${mechanism} credential`),
    ...(acls.length === 0 ? [] : [`ACLs that ${formatList(acls.map(describeAcl), MAX_LISTED_ACLS)}`]),
  ];
  return `${principal} has ${parts.join(' and ')}, created outside the inventory${risk === null ? '' : `: ${risk.reason}`}`;
}

function describeAcl({ permission, operations, resourceType, resourceName, patternType, host }: AclWithOperations): string {
  const pattern = patternType === 'Literal' ? '' : ` (${patternType.toLowerCase()})`;
  const from = host === '*' ? '' : ` from host ${host}`;
  return `${permission.toLowerCase()} ${operations.join('/')} on ${resourceType} "${resourceName}"${pattern}${from}`;
}

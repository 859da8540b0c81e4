// Derives the ACLs that inventory users need, compares them with the cluster's, and formats them.
import type { KafkaUser } from '../cluster.js';
import { SUBJECT_PREFIX, userPrincipalOf } from './users.js';
import type { Acl, AclOperation, ManagedAcl, AclResourceType, CredentialsAndAcls } from '../acls.js';

export const EMPTY_SECURITY_STATE: CredentialsAndAcls = { credentials: [], acls: [], otherAcls: [], managedUsers: [] };

const MANAGE_OPERATIONS = ['describe', 'read', 'write', 'create', 'delete', 'alter', 'describeConfigs', 'alterConfigs'] as const;

const DESCRIBE_OPERATIONS = ['describe', 'describeConfigs'] as const;

/** Kafka's fixed name for the cluster resource. */
const CLUSTER_RESOURCE = { on: 'cluster', name: 'kafka-cluster', pattern: 'exactly' } as const;

/** ACL operations per inventory key. Delete also covers purging records. Idempotent writes need no extra ACL. */
const REQUIRED_OPERATIONS = [
  // MirrorMaker 2 and backups read the configs of the topics that they copy.
  { key: 'read', on: 'topic', operations: ['describe', 'read', 'describeConfigs'] },
  { key: 'write', on: 'topic', operations: ['describe', 'write'] },
  { key: 'manage', on: 'topic', operations: MANAGE_OPERATIONS },
  { key: 'groups', on: 'group', operations: ['read'] },
  { key: 'ownedGroups', on: 'group', operations: ['read', 'delete'] },
  { key: 'configuredGroups', on: 'group', operations: ['alterConfigs'] },
  { key: 'transactions', on: 'transactions', operations: ['describe', 'write'] },
  { key: 'describedTopics', on: 'topic', operations: DESCRIBE_OPERATIONS },
  { key: 'describedGroups', on: 'group', operations: DESCRIBE_OPERATIONS },
] as const satisfies readonly {
  readonly key: keyof KafkaUser;
  readonly on: AclResourceType;
  readonly operations: readonly AclOperation[];
}[];

export function requiredAclsOf(user: KafkaUser): readonly ManagedAcl[] {
  const principal = userPrincipalOf(user);
  const named = REQUIRED_OPERATIONS.flatMap(({ key, on, operations }) =>
    (user[key] ?? []).flatMap((name) => operations.map((operation) => ({ user: principal, operation, on, ...patternOf(name) }))),
  );
  const onCluster = user.describesCluster === true ? DESCRIBE_OPERATIONS : [];
  const all: readonly ManagedAcl[] = [...named, ...onCluster.map((operation) => ({ user: principal, operation, ...CLUSTER_RESOURCE }))];
  const needed = user.readsNoConfigs === true ? all.filter(({ operation }) => operation !== 'describeConfigs') : all;
  return [...new Map(needed.map((acl) => [keyOf(acl), acl])).values()];
}

/** `orders-*` becomes a prefixed ACL. A lone `*` is Kafka's own wildcard. */
const patternOf = (name: string): Pick<ManagedAcl, 'name' | 'pattern'> =>
  name.endsWith('*') && name !== '*' ? { name: name.slice(0, -1), pattern: 'prefix' } : { name, pattern: 'exactly' };

const keyOf = ({ user, operation, on, name, pattern }: ManagedAcl): string => JSON.stringify([user, operation, on, name, pattern]);

export const sameAcl = (a: ManagedAcl, b: ManagedAcl): boolean => keyOf(a) === keyOf(b);

export function subtractAcls(acls: readonly ManagedAcl[], others: readonly ManagedAcl[]): readonly ManagedAcl[] {
  const excluded = new Set(others.map(keyOf));
  return acls.filter((acl) => !excluded.has(keyOf(acl)));
}

/** Kafka's authorizer also allows the key to whoever may do one of its values. */
const IMPLIED_BY: Readonly<Partial<Record<AclOperation, readonly AclOperation[]>>> = {
  describe: ['read', 'write', 'delete', 'alter'],
  describeConfigs: ['alterConfigs'],
};

/** Whether `wider` allows everything that `acl` allows. Both are of one principal. */
export function coversAcl(wider: ManagedAcl, acl: ManagedAcl): boolean {
  const operations = [acl.operation, 'all', ...(IMPLIED_BY[acl.operation] ?? [])];
  if (wider.on !== acl.on || !operations.includes(wider.operation)) return false;
  if (wider.pattern === 'prefix') return acl.name.startsWith(wider.name);
  return wider.name === '*' || (acl.pattern === 'exactly' && acl.name === wider.name);
}

/** The ACLs that allow something which `others` do not. */
export const aclsBeyond = (acls: readonly ManagedAcl[], others: readonly ManagedAcl[]): readonly ManagedAcl[] =>
  acls.filter((acl) => !others.some((other) => coversAcl(other, acl)));

export interface UserAclDiff {
  readonly missing: readonly ManagedAcl[];
  /** ACLs that the inventory does not grant. */
  readonly extra: readonly ManagedAcl[];
  /** Whether fams-ops manages this user's ACLs. If not, someone else may have created some of them. */
  readonly isManaged: boolean;
}

export function diffUserAcls(user: KafkaUser, { acls, managedUsers }: CredentialsAndAcls): UserAclDiff {
  const [wanted, principal] = [requiredAclsOf(user), userPrincipalOf(user)];
  const actual = acls.filter((acl) => acl.user === principal);
  return { missing: subtractAcls(wanted, actual), extra: subtractAcls(actual, wanted), isManaged: managedUsers.includes(principal) };
}

/** Whether only `read` requires this ACL and consumers work without it. Earlier releases of fams-ops did not create it. */
export const isOptionalAcl = (acl: ManagedAcl, user: KafkaUser): boolean =>
  acl.operation === 'describeConfigs' && !requiredAclsOf({ ...user, read: [] }).some((other) => sameAcl(acl, other));

export interface UndeclaredPrincipal {
  readonly principal: string;
  /** The user that it belonged to. */
  readonly name: string;
  /** Whether that user is still in the inventory, with another credential. */
  readonly isSuperseded: boolean;
  /** Empty once `provision` has revoked them. */
  readonly acls: readonly ManagedAcl[];
}

/** The principals whose ACLs fams-ops manages, but which the inventory no longer declares. */
export const undeclaredPrincipals = (
  users: readonly KafkaUser[],
  { acls, managedUsers, owners }: CredentialsAndAcls,
): readonly UndeclaredPrincipal[] =>
  managedUsers
    .filter((principal) => !users.some((user) => userPrincipalOf(user) === principal) && !principal.startsWith(SUBJECT_PREFIX))
    .toSorted()
    .map((principal) => {
      const name = (owners !== undefined && Object.hasOwn(owners, principal) ? owners[principal] : undefined) ?? principal;
      const isSuperseded = users.some((user) => user.name === name);
      return { principal, name, isSuperseded, acls: acls.filter(({ user }) => user === principal) };
    });

/** Whether it is the previous credential of a declared user, which works until --remove-user names that user. */
export const isPreviousCredential = ({ isSuperseded, acls }: UndeclaredPrincipal): boolean => isSuperseded && acls.length > 0;

/** The principals of the users that have left the inventory. */
export const departedPrincipals = (users: readonly KafkaUser[], security: CredentialsAndAcls): readonly string[] =>
  undeclaredPrincipals(users, security).flatMap((one) => (isPreviousCredential(one) ? [] : one.principal));

/** One phrase per resource: `read and write topic orders-*`. Describe is omitted next to any other operation, DescribeConfigs next to Read. */
export function describeAcls(acls: readonly ManagedAcl[]): readonly string[] {
  const operations = new Map<string, AclOperation[]>();
  for (const { operation, on, name, pattern } of acls) {
    const resource = on === 'cluster' ? 'the cluster' : `${on} ${name}${pattern === 'prefix' ? '*' : ''}`;
    operations.set(resource, [...(operations.get(resource) ?? []), operation]);
  }
  return [...operations].map(([resource, allowed]) => describeOperations(allowed, resource));
}

function describeOperations(allowed: readonly AclOperation[], resource: string): string {
  if (MANAGE_OPERATIONS.every((operation) => allowed.includes(operation))) return `manage ${resource}`;
  const others = allowed.filter((operation) => operation !== 'describe' && operation !== 'describeConfigs');
  const namesConfigs = allowed.includes('describeConfigs') && !allowed.includes('read');
  if (others.length > 0) return `${others.join(' and ')} ${resource}${namesConfigs ? ' and describe its configs' : ''}`;
  if (!allowed.includes('describe')) return `describe the configs of ${resource}`;
  return `describe ${resource}${namesConfigs ? ' and its configs' : ''}`;
}

/** Whether an application may create this topic itself, so that it need not be in the inventory. */
export const isManagedByUser = (topic: string, users: readonly KafkaUser[]): boolean =>
  users.some(({ manage = [] }) => manage.some((name) => (name.endsWith('*') ? topic.startsWith(name.slice(0, -1)) : topic === name)));

export const formatAcl = ({ permission, principal, operation, resourceType, resourceName, patternType, host }: Acl): string =>
  `${permission} ${principal} ${operation} on ${resourceType} ${resourceName}${patternType === 'Prefixed' ? '*' : ''}${host === '*' ? '' : ` from ${host}`}`;

// The ACLs of the mirror's two principals, and the write block.
import { belongsToMirror, isMirrorAcl, isWriteDenial, MIRROR_READER, MIRROR_WRITER } from './claims.js';
import { formatList } from '../../../util/text.js';
import type { Acl } from '../../../model/acls.js';
import type { MirrorRecord } from './state.js';
import { CONNECT_TOPICS, WORKER_GROUP } from '../../connect/model/names.js';
import { MIRROR_NAME, MIRROR_TOPICS } from './names.js';
import type { MemberState } from './member.js';
import { CERTIFICATE_PRINCIPAL_PREFIX, isIssuedByFamsOps } from '../../../model/queries/users.js';

export const WILDCARD = 'User:*';

export const allow = (principal: string, operations: readonly string[], resourceType: string, names: readonly string[]): readonly Acl[] =>
  names.flatMap((resourceName) =>
    operations.map((operation) => ({
      principal,
      host: '*',
      permission: 'Allow',
      operation,
      resourceType,
      resourceName,
      patternType: 'Literal',
    })),
  );

/** The ACLs of both the primary and the standby. None allows a change to a mirrored topic or a group. */
export const standingAcls = (topics: readonly string[]): readonly Acl[] => [
  ...allow(MIRROR_READER, ['Read', 'DescribeConfigs'], 'Topic', topics),
  ...allow(MIRROR_READER, ['Describe'], 'Group', ['*']),
  ...allow(MIRROR_WRITER, ['Read', 'Write'], 'Topic', [CONNECT_TOPICS.offsets, ...MIRROR_TOPICS]),
  ...allow(MIRROR_WRITER, ['Write'], 'TransactionalId', [`${WORKER_GROUP}-${MIRROR_NAME}-`]).map((acl) => ({
    ...acl,
    patternType: 'Prefixed',
  })),
];

/** The ACLs of the standby only. Committing a group's offsets requires Read on the group and on the topic. */
export const copyingAcls = (topics: readonly string[]): readonly Acl[] =>
  topics.length === 0
    ? []
    : [...allow(MIRROR_WRITER, ['Read', 'Write', 'DescribeConfigs'], 'Topic', topics), ...allow(MIRROR_WRITER, ['Read'], 'Group', ['*'])];

const aclKey = (acl: Acl): string =>
  JSON.stringify([acl.principal, acl.host, acl.permission, acl.operation, acl.resourceType, acl.resourceName, acl.patternType]);

export function aclsWithout(acls: readonly Acl[], others: readonly Acl[]): readonly Acl[] {
  const excluded = new Set(others.map(aclKey));
  return acls.filter((acl) => !excluded.has(aclKey(acl)));
}

export const copyingAclsIn = (acls: readonly Acl[]): readonly Acl[] =>
  aclsWithout(
    acls.filter(({ principal }) => principal === MIRROR_WRITER),
    standingAcls([]),
  );

const covers = (acl: Acl, operation: string, resourceType: string, name: string): boolean =>
  acl.resourceType === resourceType &&
  (acl.operation === operation || acl.operation === 'All') &&
  (acl.patternType === 'Prefixed' ? name.startsWith(acl.resourceName) : acl.resourceName === name || acl.resourceName === '*');

const principalsWith = (permission: string, acls: readonly Acl[], ...request: readonly [string, string, string]): readonly string[] => [
  ...new Set(acls.filter((acl) => acl.permission === permission && covers(acl, ...request)).map(({ principal }) => principal)),
];

/** The principals of applications that may do this, from at least one host. */
function allowedTo(acls: readonly Acl[], ...request: readonly [operation: string, resourceType: string, name: string]): readonly string[] {
  const denied = principalsWith(
    'Deny',
    acls.filter(({ host }) => host === '*'),
    ...request,
  );
  const allowed = principalsWith('Allow', acls, ...request);
  return denied.includes(WILDCARD) ? [] : allowed.filter((one) => ![...denied, MIRROR_READER, MIRROR_WRITER].includes(one));
}

/** The topics that some application can write to. */
export const writableTopics = ({ acls }: Pick<MemberState, 'acls'>, topics: readonly string[]): readonly string[] =>
  topics.filter((topic) => allowedTo(acls, 'Write', 'Topic', topic).length > 0);

/** A DENY for `User:*` would stop the mirror too. */
export function unblockableWriters({ acls, bypasses }: MemberState, topics: readonly string[]): readonly string[] {
  const open = topics.filter((topic) => principalsWith('Allow', acls, 'Write', 'Topic', topic).includes(WILDCARD));
  return [...bypasses, ...(open.length === 0 ? [] : [`an ACL lets ${WILDCARD} write to ${formatList(open)}`])];
}

const denial = (topic: string, principal: string): Acl => ({
  principal,
  host: '*',
  permission: 'Deny',
  operation: 'Write',
  resourceType: 'Topic',
  resourceName: topic,
  patternType: 'Literal',
});

export const denialsOf = (denied: MirrorRecord['denied']): readonly Acl[] =>
  denied.flatMap(({ topic, principals }) => principals.map((principal) => denial(topic, principal)));

/**
 * Also denies the writers that the inventory is about to get. A DENY that someone else has created is not recorded, so it is never deleted.
 * @returns the new value of `denied`, and the ACLs that are missing
 */
export function planWriteBlock(
  { acls, declaredAcls }: Pick<MemberState, 'acls' | 'declaredAcls'>,
  recorded: MirrorRecord['denied'],
  topics: readonly string[],
): { readonly denied: MirrorRecord['denied']; readonly create: readonly Acl[] } {
  const grants = [...acls, ...declaredAcls].filter((acl) => acl.permission === 'Allow' && !isMirrorAcl(acl) && acl.principal !== WILDCARD);
  const wanted = topics.flatMap((topic) => principalsWith('Allow', grants, 'Write', 'Topic', topic).map((one) => denial(topic, one)));
  const create = aclsWithout(wanted, acls.filter(isWriteDenial));
  const denied = new Map([
    ...topics.map((topic) => [topic, new Set<string>()] as const),
    ...recorded.map(({ topic, principals }) => [topic, new Set(principals)] as const),
  ]);
  for (const { resourceName, principal } of create) denied.get(resourceName)?.add(principal);
  return {
    denied: [...denied]
      .map(([topic, principals]) => ({ topic, principals: [...principals].toSorted() }))
      .toSorted((a, b) => (a.topic < b.topic ? -1 : 1)),
    create,
  };
}

type Access = Pick<MemberState, 'acls' | 'passwords' | 'certificates' | 'clientCas'> & {
  readonly member: { record(): MirrorRecord | null };
};

function missingCredentials(principal: string, primary: Access, standby: Access): readonly string[] {
  const lacks = (kind: 'passwords' | 'certificates'): boolean => primary[kind].includes(principal) && !standby[kind].includes(principal);
  const hasOwnCertificate = principal.startsWith(`User:${CERTIFICATE_PRINCIPAL_PREFIX}`) && !isIssuedByFamsOps(principal);
  const sharesCa = primary.clientCas.length === 0 || primary.clientCas.some((ca) => standby.clientCas.includes(ca));
  return [
    ...(lacks('passwords') ? ['a password'] : []),
    ...(lacks('certificates') ? ['a certificate'] : []),
    ...(hasOwnCertificate && !sharesCa ? ['its CA in tls.clientCa'] : []),
  ];
}

/** By principal, the access to the mirrored topics that applications have on the primary and would lack on the standby. */
export function missingAccess(
  primary: Access,
  standby: Access,
  topics: readonly string[],
  groups: readonly string[],
): readonly { readonly principal: string; readonly lacks: readonly string[]; readonly isDenied: boolean }[] {
  const unblocked = ({ acls, member }: Access): readonly Acl[] => acls.filter((acl) => !belongsToMirror(acl, member.record()));
  const [source, target] = [unblocked(primary), unblocked(standby)];
  const uses = (operation: string, type: string, names: readonly string[]) =>
    names.flatMap((name) => {
      const there = allowedTo(target, operation, type, name);
      const denied = principalsWith('Deny', target, operation, type, name);
      const what = `${operation} on ${type.toLowerCase()} ${name}`;
      return allowedTo(source, operation, type, name).map((principal) => ({
        principal,
        what,
        has: there.includes(principal) || (there.includes(WILDCARD) && !denied.includes(principal)),
        isDenied: denied.includes(principal) || denied.includes(WILDCARD),
      }));
    });
  const onTopics = [...uses('Read', 'Topic', topics), ...uses('Write', 'Topic', topics)];
  const all = [...onTopics, ...uses('Read', 'Group', groups)];
  const isTransactional = (acls: readonly Acl[], principal: string): boolean =>
    acls.some(
      (acl) => [principal, WILDCARD].includes(acl.principal) && acl.resourceType === 'TransactionalId' && acl.permission === 'Allow',
    );
  // A principal that is a bare subject belongs to a connector or a component, which runs on one cluster only.
  const principals = [...new Set(onTopics.map(({ principal }) => principal))].filter((one) => !one.startsWith('User:CN=')).toSorted();
  return principals.flatMap((principal) => {
    const missing = all.filter((use) => use.principal === principal && !use.has);
    const lacks = [
      ...missing.map(({ what }) => what),
      ...(isTransactional(source, principal) && !isTransactional(target, principal) ? ['a transactional id'] : []),
      ...missingCredentials(principal, primary, standby),
    ];
    return lacks.length === 0 ? [] : [{ principal, lacks, isDenied: missing.some(({ isDenied }) => isDenied) }];
  });
}

type Passwords = Pick<MemberState, 'suppliedPasswords'>;

export const usersWithOtherPassword = (primary: Passwords, standby: Passwords): readonly string[] =>
  [...(primary.suppliedPasswords ?? [])].flatMap(([user, hash]) =>
    hash === null || (standby.suppliedPasswords?.get(user) ?? hash) === hash ? [] : [user],
  );

export const usersWithUncheckedPassword = ({ suppliedPasswords = new Map() }: Passwords): readonly string[] =>
  [...suppliedPasswords].flatMap(([user, hash]) => (hash === null ? [user] : []));

export interface StaleCredential {
  readonly principal: string;
  /** A clause that ends before "on the standby". */
  readonly problem: string;
  readonly needsRemoval: boolean;
}

type Credentials = Pick<MemberState, 'acls' | 'revoked'>;

/** Credentials that were changed on the primary only, so that a failover would bring the previous ones back. */
export function staleCredentials(
  primary: Credentials,
  standby: Credentials,
  rejectedPasswords: readonly string[],
): readonly StaleCredential[] {
  const hasAccess = ({ acls }: Credentials, principal: string): boolean =>
    acls.some((acl) => acl.principal === principal && acl.permission === 'Allow');
  const outdated = rejectedPasswords.map((user) => `User:${user}`).filter((one) => hasAccess(primary, one));
  const shutOut = (primary.revoked ?? []).filter((one) => !hasAccess(primary, one) && hasAccess(standby, one));
  return [
    ...outdated.map((principal) => ({ principal, problem: 'does not have its supplied password', needsRemoval: false })),
    ...shutOut.map((principal) => ({ principal, problem: 'was shut out on the primary, but has access', needsRemoval: true })),
  ];
}

// The consequences of a change of passwords, ACLs or quotas for the clients of a user.
import type { AclChange, CredentialsAndAcls, SuppliedPasswordState } from '../model/acls.js';
import type { UserQuota } from '../model/cluster.js';
import type { Action } from '../model/plan/action.js';
import type { Consequence, ConsequenceKind } from '../model/plan/consequence.js';
import { aclsBeyond, coversAcl, describeAcls, formatAcl, subtractAcls, type UndeclaredPrincipal } from '../model/queries/acls.js';
import { isRetired } from '../model/queries/issued-certificates.js';
import { describeQuota } from '../model/queries/quotas.js';
import type { SecretScope } from '../model/queries/secrets.js';
import { describeCredential, hasPassword, isPasswordPrincipal } from '../model/queries/users.js';
import { formatList } from '../util/text.js';

/** The text is the key, so that a stage that is planned again does not repeat the question. */
export const consequence = (kind: ConsequenceKind, text: string): Consequence => ({ kind, text, key: text });

const consequenceIf = (applies: boolean, kind: ConsequenceKind, text: string): readonly Consequence[] =>
  applies ? [consequence(kind, text)] : [];

export const withConsequences = (consequences: readonly Consequence[]): Pick<Action, 'consequences'> =>
  consequences.length === 0 ? {} : { consequences };

export const hasConsequence = ({ consequences = [] }: Action, kind: ConsequenceKind): boolean =>
  consequences.some((one) => one.kind === kind);

/** The environment counts without the envFile, as in CI. But in a fresh clone, it may still have the values of another cluster. */
export const secretReplacementConsequences = (secret: string, { envFile }: SecretScope): readonly Consequence[] =>
  envFile?.variables === null
    ? [consequence('replaces-secret', `${secret} will be replaced from the environment, because ${envFile.path} does not exist`)]
    : [];

export function passwordConsequences(name: string, source: string, state: SuppliedPasswordState, exists: boolean): readonly Consequence[] {
  if (state.kind !== 'differs' && state.kind !== 'unknown') return [];
  return [
    ...consequenceIf(
      state.recorded === 'retired',
      'restores-access',
      `user ${name}: ${source} has an earlier password that was replaced or removed, and it will work again`,
    ),
    ...consequenceIf(
      exists && state.recorded !== 'current',
      'removes-access',
      `user ${name}: clients with the current password can no longer connect${state.kind === 'unknown' ? `, unless ${source} has the same` : ''}`,
    ).map((one): Consequence => ({ ...one, terminalQuestion: `replaces the password of user ${name} with ${source}` })),
    ...consequenceIf(
      state.endsWithWhiteSpace === true,
      'affects-clients',
      `user ${name}: ${source} ends with white space or a blank line, which becomes part of the password`,
    ),
  ];
}

export function aclConsequences(
  { user, owner, toCreate, toDelete, transition }: AclChange,
  security: CredentialsAndAcls,
): readonly Consequence[] {
  const current = toDelete.length === 0 ? [] : security.acls.filter((acl) => acl.user === user);
  const kept = [...subtractAcls(current, toDelete), ...toCreate];
  const lost = aclsBeyond(toDelete, kept);
  const remaining = describeAcls(kept.filter((acl) => acl.operation !== 'describe' && lost.some((wider) => coversAcl(wider, acl))));
  const exception = remaining.length === 0 ? '' : `; it can still ${formatList(remaining, 5)}`;
  const returns =
    owner === undefined
      ? `user ${user} was removed with --remove-user, and gets access again`
      : `the ${describeCredential(user)} was removed with --remove-user, and gets access again as user ${owner}`;
  return [
    ...consequenceIf(isRetired(user, security), 'restores-access', returns),
    ...consequenceIf(
      transition === 'returns' && (!isPasswordPrincipal(user) || hasPassword(user, security)),
      'affects-clients',
      `user ${owner ?? user} had no ACLs, and whoever has its existing ${describeCredential(user)} gets access`,
    ),
    ...consequenceIf(
      lost.length > 0,
      'removes-access',
      `user ${owner ?? user}${transition === 'leaves' ? ' is not in the inventory, and' : ''} can no longer ${formatList(describeAcls(lost), 5)}${exception}`,
    ),
  ];
}

export const removalConsequences = ({ principal, name, isSuperseded }: Omit<UndeclaredPrincipal, 'acls'>): readonly Consequence[] => [
  consequence(
    'removes-access',
    `user ${name}: ${isSuperseded ? `clients with the ${describeCredential(principal)}` : 'its clients'} lose all access`,
  ),
];

/** Warns of a rate that is new, or at most half of the current one. */
export function quotaConsequences(name: string, current: UserQuota, wanted: UserQuota): readonly Consequence[] {
  const isMuchLower = (key: keyof UserQuota): boolean => wanted[key] !== undefined && wanted[key] <= (current[key] ?? Infinity) / 2;
  return consequenceIf(
    isMuchLower('produce') || isMuchLower('consume'),
    'affects-clients',
    `user ${name}: its clients are throttled to ${describeQuota(wanted)} on each broker (now: ${describeQuota(current)})`,
  );
}

/** A Deny ACL names one principal, and a user's new credential is another one. @param security without the ACLs that features own */
export function escapedDenialConsequences(
  { user, owner = user, toCreate }: AclChange,
  security: CredentialsAndAcls,
): readonly Consequence[] {
  if (toCreate.length === 0 || security.acls.some((acl) => acl.user === user)) return [];
  const former = [owner, ...Object.entries(security.owners ?? {}).flatMap(([principal, name]) => (name === owner ? principal : []))];
  const denials = security.otherAcls.filter(({ permission }) => permission === 'Deny');
  const existing = new Set(denials.map(formatAcl));
  const escaped = denials.filter(
    (acl) =>
      former.some((principal) => acl.principal === `User:${principal}`) && !existing.has(formatAcl({ ...acl, principal: `User:${user}` })),
  );
  return consequenceIf(
    escaped.length > 0,
    'restores-access',
    `user ${owner}: its ${describeCredential(user)} is not bound by "${formatList(escaped.map(formatAcl), 3)}". First create the same for User:${user} with kafka-acls.sh`,
  );
}

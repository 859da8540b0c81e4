// Plan notes on users and credentials that only --remove-user removes.
import type { CredentialsAndAcls } from '../model/acls.js';
import type { KafkaUser } from '../model/cluster.js';
import type { UndeclaredPrincipal } from '../model/queries/acls.js';
import { replacedCredentialOf } from '../model/queries/issued-certificates.js';
import { credentialOf, describeCredential } from '../model/queries/users.js';
import { formatList } from '../util/text.js';

export function supersededCredentialNote(
  undeclared: UndeclaredPrincipal,
  users: readonly KafkaUser[],
  security: CredentialsAndAcls,
): string {
  const { principal, name } = undeclared;
  const replaced = replacedCredentialOf(undeclared, users, security);
  return replaced === null
    ? `user ${name} can still use its previous ${describeCredential(principal)}: once its applications have the new credential, run "fams-ops provision --remove-user ${name}" to remove only the previous one`
    : `user ${name} can still use its ${describeCredential(principal)}, which has replaced the ${describeCredential(replaced)} in the inventory: check that the inventory is up to date`;
}

export function departedUserNotes(names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  const [who, they, them] =
    names.length === 1
      ? [`user ${names.join()} is`, 'keeps its credential', 'it']
      : [`${names.length} users (${formatList(names, 5)}) are`, 'keep their credentials', 'them'];
  return [
    `${who} no longer in the inventory, and ${they} without ACLs: run "fams-ops provision --remove-user ${names.join(',')}" to remove ${them}`,
  ];
}

/** Explains why a user named with --remove-user is not removed. */
export function notRemovedNote(name: string, users: readonly KafkaUser[], { credentials, acls, otherAcls }: CredentialsAndAcls): string {
  const user = users.find((one) => one.name === name);
  if (user !== undefined) return `user ${name} is not removed: delete it from the inventory first${shutOutHint(user)}`;
  const exists =
    [...credentials, ...acls].some((one) => one.user === name) || otherAcls.some(({ principal }) => principal === `User:${name}`);
  return exists ? `user ${name} is not removed: fams-ops did not create it` : `user ${name} does not exist`;
}

function shutOutHint(user: KafkaUser): string {
  const credential = credentialOf(user);
  const hint = (edit: string): string => `. Its certificate stays valid: to shut it out, ${edit} and run the same command again`;
  if (credential.kind === 'issued-certificate') return hint(`set "certificateRevision: ${credential.revision + 1}"`);
  return credential.kind === 'own-certificate' ? hint('put the subject of a new certificate in the inventory') : '';
}

// A job that is submitted with --user cannot log in as that user, because fams-ops keeps no passwords. It gets a certificate for a second
// principal with the same ACLs and quota. The first such job creates the principal, and from then on `provision` keeps it up to date.
import { sha256 } from '../../util/sha256.js';
import type { CredentialsAndAcls } from '../acls.js';
import type { KafkaUser } from '../cluster.js';
import { SUBJECT_PREFIX } from './users.js';

const PREFIX = 'submit.';

/** A common name has at most 64 characters, and Kafka would escape some in the principal. */
export const submitCertificateNameOf = (user: string): string =>
  `${PREFIX}${user.replaceAll(/[^\w-]/g, '_').slice(0, 40)}.${sha256(user).slice(0, 12)}`;

export function submitPrincipalOf(user: KafkaUser): KafkaUser {
  // With this kind of credential, the name is the principal.
  return { ...user, credential: { kind: 'generated-password' }, name: `${SUBJECT_PREFIX}${submitCertificateNameOf(user.name)}` };
}

/** Those that exist in the cluster, as they should be: without any access if their user has left the inventory. */
export function existingSubmitPrincipals(users: readonly KafkaUser[], { managedUsers }: CredentialsAndAcls): readonly KafkaUser[] {
  const existing = managedUsers.filter((name) => name.startsWith(`${SUBJECT_PREFIX}${PREFIX}`));
  const declared = existing.length === 0 ? [] : users.map(submitPrincipalOf);
  return existing.map(
    (name) => declared.find((one) => one.name === name) ?? { name, read: [], write: [], manage: [], groups: [], transactions: [] },
  );
}

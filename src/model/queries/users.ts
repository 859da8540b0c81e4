// The credential and the principal of a user. ACLs and quotas name the principal; the inventory and the command line name the user.
import type { KafkaUser, UserCredential, Cluster, PasswordSource } from '../cluster.js';

type User = Pick<KafkaUser, 'name' | 'credential'>;

/** The certificate listener puts this before every subject. No super user, component or user name starts with it. */
export const CERTIFICATE_PRINCIPAL_PREFIX = 'cert:';

export const credentialOf = ({ credential }: User): UserCredential => credential ?? { kind: 'generated-password' };

/** In the order of RFC 2253. Each revision is another principal, because Kafka cannot revoke a certificate, only its ACLs. */
export const issuedSubjectOf = (name: string, revision: number): string => `CN=${name},OU=revision-${revision},O=fams-ops`;

/** Without `User:`. */
export function userPrincipalOf(user: User): string {
  const credential = credentialOf(user);
  switch (credential.kind) {
    case 'generated-password':
    case 'supplied-password':
      return user.name;
    case 'issued-certificate':
      return CERTIFICATE_PRINCIPAL_PREFIX + issuedSubjectOf(user.name, credential.revision);
    case 'own-certificate':
      return CERTIFICATE_PRINCIPAL_PREFIX + credential.subject;
  }
}

export const suppliedPasswordsOf = ({
  users,
}: Pick<Cluster, 'users'>): readonly { readonly name: string; readonly source: PasswordSource }[] =>
  users.flatMap(({ name, credential }) => (credential?.kind === 'supplied-password' ? [{ name, source: credential.source }] : []));

export const describePasswordSource = (source: PasswordSource): string =>
  'path' in source ? source.path : `the variable ${source.variable}`;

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

export const hasCertificate = (user: User): boolean => ['issued-certificate', 'own-certificate'].includes(credentialOf(user).kind);

export const hasCertificateUsers = ({ users }: Pick<Cluster, 'users'>): boolean => users.some(hasCertificate);

/** Whether only the client CA of fams-ops should issue certificates for this principal or subject. */
export const isIssuedByFamsOps = (principal: string): boolean => /,OU=revision-\d+,O=fams-ops$/.test(principal);

/** Such as `password` or `certificate CN=erp`. */
export const describeCredential = (principal: string): string =>
  principal.startsWith(CERTIFICATE_PRINCIPAL_PREFIX) ? `certificate ${principal.slice(CERTIFICATE_PRINCIPAL_PREFIX.length)}` : 'password';

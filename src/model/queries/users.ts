// The credential and the principal of a user. ACLs and quotas name the principal; the inventory and the command line name the user.
import type { KafkaUser, UserCredential, Cluster, PasswordSource } from '../cluster.js';
import type { CredentialsAndAcls, ScramCredential } from '../acls.js';
import type { ComponentSpec } from '../component.js';
import type { ResolvedCluster } from '../resolved.js';
import { assignedSpecs } from './instances.js';
import { secretsPlaceOf, type SecretScope } from './secrets.js';

type User = Pick<KafkaUser, 'name' | 'credential'>;

/** The certificate listener puts this before every subject. No super user, component or user name starts with it. */
export const CERTIFICATE_PRINCIPAL_PREFIX = 'cert:';

/** The brokers put this before the subject of every token; see TokenValidator in jobs/oauth. */
export const TOKEN_PRINCIPAL_PREFIX = 'oauth:';

export const isPasswordPrincipal = (principal: string): boolean =>
  ![CERTIFICATE_PRINCIPAL_PREFIX, TOKEN_PRINCIPAL_PREFIX].some((prefix) => principal.startsWith(prefix));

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
    case 'token':
      return TOKEN_PRINCIPAL_PREFIX + credential.subject;
  }
}

export const suppliedPasswordsOf = ({
  users,
}: Pick<Cluster, 'users'>): readonly { readonly name: string; readonly source: PasswordSource }[] =>
  users.flatMap(({ name, credential }) => (credential?.kind === 'supplied-password' ? [{ name, source: credential.source }] : []));

export const describePasswordSource = (source: PasswordSource, cluster: SecretScope): string =>
  'path' in source ? source.path : `the variable ${source.variable}${secretsPlaceOf(cluster)}`;

export const hasCertificate = (user: User): boolean => ['issued-certificate', 'own-certificate'].includes(credentialOf(user).kind);

export const hasCertificateUsers = ({ users }: Pick<Cluster, 'users'>): boolean => users.some(hasCertificate);

export const hasTokenUsers = ({ users }: Pick<Cluster, 'users'>): boolean => users.some((user) => credentialOf(user).kind === 'token');

/** Whether only the client CA of fams-ops should issue certificates for this principal or subject. */
export const isIssuedByFamsOps = (principal: string): boolean => /,OU=revision-\d+,O=fams-ops$/.test(principal);

/** Such as `password` or `certificate CN=erp`. */
export function describeCredential(principal: string): string {
  if (isPasswordPrincipal(principal)) return 'password';
  return `${principal.startsWith(TOKEN_PRINCIPAL_PREFIX) ? 'token subject' : 'certificate'} ${principal.slice(principal.indexOf(':') + 1)}`;
}

// The SCRAM credentials that fams-ops creates.

/** The only mechanism that the SASL listener enables. Kafka's own tools default to 4096 iterations. */
export const SCRAM_SETTINGS = { mechanism: 'SCRAM-SHA-512', iterations: 8192 } as const;

export const hasOurScramSettings = ({ mechanism, iterations }: ScramCredential): boolean =>
  mechanism === SCRAM_SETTINGS.mechanism && iterations === SCRAM_SETTINGS.iterations;

/** A credential for another mechanism does not count: no listener accepts it. */
export const hasPassword = (name: string, { credentials }: CredentialsAndAcls): boolean =>
  credentials.some(({ user, mechanism }) => user === name && mechanism === SCRAM_SETTINGS.mechanism);

// The Kafka 4 principals of the components that are clients of the brokers.

/** Kafka uses a certificate's subject as the principal name. No name in the inventory can start like this. */
export const SUBJECT_PREFIX = 'CN=';

export const isComponentUser = (user: string, specs: readonly ComponentSpec[]): boolean =>
  specs.some(({ name, acls }) => acls !== undefined && user === `${SUBJECT_PREFIX}${name}`);

export const componentUsers = ({ cluster, specs }: Pick<ResolvedCluster, 'cluster' | 'specs'>): readonly KafkaUser[] =>
  assignedSpecs({ cluster, specs }).flatMap(({ name, acls, principals }) => [
    ...(acls ? [{ name: `${SUBJECT_PREFIX}${name}`, ...acls(cluster) }] : []),
    ...(principals?.(cluster) ?? []),
  ]);

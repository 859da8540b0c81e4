// The record of the client certificates that fams-ops has issued, and of the principals that it has removed. Each entry is a quota for a
// client id that no client uses.
import type { ClientQuota, CredentialsAndAcls } from '../acls.js';
import type { KafkaUser } from '../cluster.js';
import type { UndeclaredPrincipal } from './acls.js';
import { CERTIFICATE_PRINCIPAL_PREFIX, isIssuedByFamsOps, userPrincipalOf } from './users.js';

const VALUE = 'consumer_byte_rate';
const REVOKED = 'fams-ops-revoked:';
const REMOVED = 'fams-ops-removed:';
const ISSUED = /^fams-ops-issued:(\d+):([^:]+):(.+)$/;

export interface IssuedClientCertificate {
  readonly principal: string;
  /** The name of the CA. */
  readonly issuer: string;
  /** Epoch ms. */
  readonly issuedAt: number;
  readonly notAfter: number;
}

const entry = (name: string, value: number | null): ClientQuota => ({ entity: { 'client-id': name }, values: { [VALUE]: value } });

const nameOf = ({ principal, issuer, notAfter }: IssuedClientCertificate): string => `fams-ops-issued:${notAfter}:${issuer}:${principal}`;

/** The last to expire comes last. */
export const issuedCertificatesOf = (principal: string, { quotas = [] }: CredentialsAndAcls): readonly IssuedClientCertificate[] =>
  quotas
    .flatMap(({ entity, values }) => {
      const [, notAfter, issuer = '', owner] = ISSUED.exec(entity['client-id'] ?? '') ?? [];
      return owner === principal ? [{ principal, issuer, issuedAt: values[VALUE] ?? 0, notAfter: Number(notAfter) }] : [];
    })
    .toSorted((a, b) => a.notAfter - b.notAfter);

/** Also forgets the principal's expired certificates. */
export const recordIssuedCertificate = (issued: IssuedClientCertificate, security: CredentialsAndAcls): readonly ClientQuota[] => [
  entry(nameOf(issued), issued.issuedAt),
  ...issuedCertificatesOf(issued.principal, security)
    .filter(({ notAfter }) => notAfter < issued.issuedAt)
    .map((expired) => entry(nameOf(expired), null)),
];

/** A password, and a revision for which fams-ops has issued no certificate, count as removed but not as revoked. */
export function recordRevocation(principal: string, security: CredentialsAndAcls): readonly ClientQuota[] {
  const issued = issuedCertificatesOf(principal, security);
  const isOwn = principal.startsWith(CERTIFICATE_PRINCIPAL_PREFIX) && !isIssuedByFamsOps(principal);
  if (issued.length === 0 && !isOwn) return [entry(REMOVED + principal, 1)];
  return [entry(REVOKED + principal, 1), ...issued.map((one) => entry(nameOf(one), null))];
}

const principalsAfter = (prefix: string, { quotas = [] }: CredentialsAndAcls): readonly string[] =>
  quotas.flatMap(({ entity }) => (entity['client-id']?.startsWith(prefix) === true ? [entity['client-id'].slice(prefix.length)] : []));

/** If so, new ACLs for the principal would let its old certificates back in. */
export const isRevoked = (principal: string, security: CredentialsAndAcls): boolean =>
  principalsAfter(REVOKED, security).includes(principal);

/** Every principal that --remove-user has removed, even if it has been declared again since. */
export const removedPrincipalsOf = (security: CredentialsAndAcls): readonly string[] => [
  ...new Set([REVOKED, REMOVED].flatMap((prefix) => principalsAfter(prefix, security))),
];

/** Whether the principal was removed, and has not come back. */
export const isRetired = (principal: string, security: CredentialsAndAcls): boolean =>
  !security.managedUsers.includes(principal) && removedPrincipalsOf(security).includes(principal);

const revisionOf = (principal: string): number => Number(/,OU=revision-(\d+),O=fams-ops$/.exec(principal)?.[1]);

/** The principal that the inventory declares for this user, if the undeclared one is its successor, which must not be removed. */
export function replacedCredentialOf(
  { name, principal }: UndeclaredPrincipal,
  users: readonly KafkaUser[],
  security: CredentialsAndAcls,
): string | null {
  const [declared] = users.filter((user) => user.name === name).map(userPrincipalOf);
  if (declared === undefined) return null;
  return revisionOf(principal) > revisionOf(declared) || removedPrincipalsOf(security).includes(declared) ? declared : null;
}

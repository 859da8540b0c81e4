// The record of the client certificates that fams-ops has issued or shut out. Each entry is a quota for a client id that no client uses.
import type { ClientQuota, CredentialsAndAcls } from '../acls.js';
import { CERTIFICATE_PRINCIPAL_PREFIX, isIssuedByFamsOps } from './users.js';

const VALUE = 'consumer_byte_rate';
const REVOKED = 'fams-ops-revoked:';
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

/** Empty for a password, and for a revision for which fams-ops has issued no certificate. */
export function recordRevocation(principal: string, security: CredentialsAndAcls): readonly ClientQuota[] {
  const issued = issuedCertificatesOf(principal, security);
  const isOwn = principal.startsWith(CERTIFICATE_PRINCIPAL_PREFIX) && !isIssuedByFamsOps(principal);
  return issued.length === 0 && !isOwn ? [] : [entry(REVOKED + principal, 1), ...issued.map((one) => entry(nameOf(one), null))];
}

export const revokedPrincipalsOf = ({ quotas = [] }: CredentialsAndAcls): readonly string[] =>
  quotas.flatMap(({ entity }) => (entity['client-id']?.startsWith(REVOKED) === true ? [entity['client-id'].slice(REVOKED.length)] : []));

/** If so, new ACLs for the principal would let its old certificates back in. */
export const isRevoked = (principal: string, security: CredentialsAndAcls): boolean => revokedPrincipalsOf(security).includes(principal);

// Pure: what a certificate says.
import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';

export interface Certificate {
  /** Common name of its owner. */
  readonly name: string;
  /** Common name of who signed it. */
  readonly issuer: string;
  /** ms since 1970 */
  readonly begins: number;
  /** ms since 1970 */
  readonly ends: number;
}

const BLOCK = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n?/g;

/** Each certificate of a PEM file, in order. */
export const certificatesIn = (pem: string): readonly string[] => pem.match(BLOCK) ?? [];

/** Common name of the owner of each certificate of a PEM file. */
export const namesIn = (pem: string): readonly string[] => certificatesIn(pem).map((one) => contentOf(one)?.name ?? '');

/** The private key of a PEM file; null where it has none. */
export const keyIn = (pem: string): string | null => /-----BEGIN PRIVATE KEY-----[^-]+-----END PRIVATE KEY-----\n?/.exec(pem)?.[0] ?? null;

/**
 * Name of the authority whose key lies in a file with this SHA-256. So a certificate and a key that lie apart find each other, and two
 * authorities never have the same name.
 */
export const authorityName = (sha256: string): string => `fams-ops authority ${sha256.slice(0, 16)}`;

/** The first certificate of a text, without a check of its signature; null where there is none. */
export const contentOf = (pem: string): Certificate | null => {
  const certificate = parsed(pem);
  return certificate === null ? null : read(certificate);
};

/**
 * @param authority that must have signed it
 * @param address at which its owner must be reached by it; null: any
 * @returns null for one that is not so, or that cannot be read
 */
export function readCertificate(pem: string, authority: string, address: string | null): Certificate | null {
  const [certificate, signer] = [parsed(pem), parsed(authority)];
  if (certificate === null || signer === null || !certificate.checkIssued(signer) || !certificate.verify(signer.publicKey)) return null;
  const reached = address === null || (isIP(address) === 0 ? certificate.checkHost(address) : certificate.checkIP(address)) !== undefined;
  return reached ? read(certificate) : null;
}

const known = new Map<string, X509Certificate | null>();

/** Each look at a cluster asks for the same few, and reading them takes longer than to decide by them. */
function parsed(pem: string): X509Certificate | null {
  const certificate = known.get(pem) ?? parse(pem);
  known.set(pem, certificate);
  return certificate;
}

function parse(pem: string): X509Certificate | null {
  try {
    return new X509Certificate(pem);
  } catch {
    return null;
  }
}

const read = ({ subject, issuer, validFrom, validTo }: X509Certificate): Certificate => ({
  name: commonName(subject),
  issuer: commonName(issuer),
  begins: Date.parse(validFrom),
  ends: Date.parse(validTo),
});

const commonName = (names: string): string => /^CN=(.*)$/m.exec(names)?.[1] ?? '';

/** `2026-12-24` */
export const dayOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

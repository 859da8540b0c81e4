import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { sha256 } from '../util/sha256.js';

export interface CertificateInfo {
  /** Common name of the subject. */
  readonly name: string;
  /** Common name of the issuer. */
  readonly issuer: string;
  /** Epoch ms. */
  readonly notBefore: number;
  /** Epoch ms. */
  readonly notAfter: number;
}

const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n?/g;

export const certificatesIn = (pem: string): readonly string[] => pem.match(PEM_CERTIFICATE) ?? [];

export const commonNamesIn = (pem: string): readonly string[] => certificatesIn(pem).map((one) => parseCertificate(one)?.name ?? '');

export interface CaIdentity {
  /** A hash of the subject and the key, both of which a renewed CA keeps. */
  readonly id: string;
  /** The common name, or the subject if it has none. */
  readonly name: string;
}

export const casIn = (pem: string): readonly CaIdentity[] =>
  certificatesIn(pem).map((one) => {
    const { subject = '', publicKey } = parseCached(one) ?? {};
    const id = sha256(JSON.stringify([subject, publicKey?.export({ type: 'spki', format: 'pem' })]));
    return { id, name: commonName(subject) || subject.replaceAll('\n', ', ') };
  });

/** The names of the CAs in `pem` that are not in `others`. */
export function casMissingFrom(pem: string, others: string): readonly string[] {
  const known = casIn(others).map(({ id }) => id);
  return casIn(pem).flatMap(({ id, name }) => (known.includes(id) ? [] : [name]));
}

export const privateKeyIn = (pem: string): string | null =>
  /-----BEGIN PRIVATE KEY-----[^-]+-----END PRIVATE KEY-----\n?/.exec(pem)?.[0] ?? null;

/** Derives a unique CA name from the SHA-256 of its key file. This links a certificate to a key that is stored elsewhere. */
export const caName = (sha256: string): string => `fams-ops authority ${sha256.slice(0, 16)}`;

export const clientCaName = (sha256: string): string => `fams-ops client authority ${sha256.slice(0, 16)}`;

/** Parses the first certificate in a PEM text without verifying its signature; null if there is none. */
export const parseCertificate = (pem: string): CertificateInfo | null => {
  const certificate = parseCached(pem);
  return certificate === null ? null : infoOf(certificate);
};

/** Returns null if the certificate is malformed, was not issued by `ca` or is not valid for `address` (not checked if null). */
export function verifyCertificate(pem: string, ca: string, address: string | null): CertificateInfo | null {
  const [certificate, signer] = [parseCached(pem), parseCached(ca)];
  if (certificate === null || signer === null || !certificate.checkIssued(signer) || !certificate.verify(signer.publicKey)) return null;
  const matchesAddress =
    address === null || (isIP(address) === 0 ? certificate.checkHost(address) : certificate.checkIP(address)) !== undefined;
  return matchesAddress ? infoOf(certificate) : null;
}

const cache = new Map<string, X509Certificate | null>();

/** Cached, because each read of the cluster state parses the same few certificates, and X.509 parsing is slow. */
function parseCached(pem: string): X509Certificate | null {
  const certificate = cache.get(pem) ?? parse(pem);
  cache.set(pem, certificate);
  return certificate;
}

function parse(pem: string): X509Certificate | null {
  try {
    const certificate = new X509Certificate(pem);
    return isIntact(certificate) ? certificate : null;
  } catch {
    return null;
  }
}

/** OpenSSL decodes the dates and the public key only when they are used, so it accepts a certificate in which they are damaged. */
export function isIntact(certificate: X509Certificate): boolean {
  try {
    const { validFrom, validTo, publicKey } = certificate;
    return publicKey.type === 'public' && !Number.isNaN(Date.parse(validFrom) + Date.parse(validTo));
  } catch {
    return false;
  }
}

const infoOf = ({ subject, issuer, validFrom, validTo }: X509Certificate): CertificateInfo => ({
  name: commonName(subject),
  issuer: commonName(issuer),
  notBefore: Date.parse(validFrom),
  notAfter: Date.parse(validTo),
});

const commonName = (names: string): string => /^CN=(.*)$/m.exec(names)?.[1] ?? '';

export const isoDate = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

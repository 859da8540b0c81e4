// Finds what Java cannot serve, or current TLS clients reject, in a single certificate. A handshake with Node.js alone would miss several.
import 'reflect-metadata';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { KeyUsageFlags, KeyUsagesExtension, X509Certificate as DecodedCertificate } from '@peculiar/x509';
import type { CertificateDefect } from '../model/pki.js';
import { issuerOf, subjectOf } from './listener.js';
import { certificatesIn, parseCertificate } from './parse.js';

export type CertificateRole = 'server' | 'intermediate' | 'root';

const MIN_RSA_BITS = 2048;
/** The curves that Java supports, with the size in bytes of a public key that names its curve and has an uncompressed point. */
const SPKI_BYTES: Readonly<Record<string, number>> = { prime256v1: 91, secp384r1: 120, secp521r1: 158 };
const STRONG_HASHES: readonly string[] = ['SHA-256', 'SHA-384', 'SHA-512'];
/** Ed25519 and Ed448, which have no separate hash. */
const EDDSA = /^(?:Ed25519|Ed448|1\.3\.101\.11[23])$/;
const SERVER_AUTH = '1.3.6.1.5.5.7.3.1';
const CLIENT_AUTH = '1.3.6.1.5.5.7.3.2';

export const isValidAt = ({ validFrom, validTo }: X509Certificate, now: number): boolean =>
  Date.parse(validFrom) <= now && now < Date.parse(validTo);

/** Clients trust a root as it is, so its signature and usages do not matter. @param now epoch ms */
export function defectOf(certificate: X509Certificate, role: CertificateRole, now: number): CertificateDefect | null {
  const defect =
    validityDefect(certificate, now) ?? keyDefect(certificate, role) ?? (role === 'root' ? null : issuanceDefect(certificate, role));
  return defect && { ...defect, reason: `the ${role} certificate ${subjectOf(certificate)} ${defect.reason}` };
}

/** Why a broker rejects this client certificate; its TLS alert gives no reason. All but `now` are PEM. */
export function clientDefectOf(key: string, chain: string, trusted: string, now: number): CertificateDefect | null {
  const parse = (pem: string): readonly X509Certificate[] =>
    certificatesIn(pem).flatMap((one) => (parseCertificate(one) === null ? [] : [new X509Certificate(one)]));
  const [leaf, sent, cas] = [new X509Certificate(chain), parse(chain), parse(trusted)];
  const defect = validityDefect(leaf, now);
  if (defect !== null) return defect;
  if (!matchesKey(leaf, key)) return { reason: 'does not match the key', remedy: 'Use the key that the certificate was requested for.' };
  if (!allows(leaf.keyUsage, CLIENT_AUTH))
    return { reason: 'lacks clientAuth in its extended key usage', remedy: 'Request a TLS client certificate.' };
  if (((decode(leaf)?.usages ?? KeyUsageFlags.digitalSignature) & KeyUsageFlags.digitalSignature) === 0)
    return { reason: 'lacks digitalSignature in its key usage', remedy: 'Request a TLS client certificate.' };
  if (cas.length === 0 || sent.some((one) => cas.some((ca) => one.issuer === ca.subject))) return null;
  return {
    reason: `leads to ${issuerOf(sent.at(-1) ?? leaf)}, which the brokers do not trust`,
    remedy: 'Append the intermediate certificates to the file, or add that CA to tls.clientCa and run "fams-ops provision".',
  };
}

function matchesKey(certificate: X509Certificate, key: string): boolean {
  try {
    return certificate.checkPrivateKey(createPrivateKey(key));
  } catch {
    return false;
  }
}

function validityDefect(certificate: X509Certificate, now: number): CertificateDefect | null {
  if (isValidAt(certificate, now)) return null;
  const [from, until] = [new Date(certificate.validFrom), new Date(certificate.validTo)];
  return {
    reason: now < from.getTime() ? `is not valid before ${from.toISOString()}` : `expired at ${until.toISOString()}`,
    remedy: 'Use a certificate that is valid now, and check the clock of this machine.',
  };
}

function keyDefect({ publicKey }: X509Certificate, role: CertificateRole): CertificateDefect | null {
  const { asymmetricKeyType: type = 'unknown', asymmetricKeyDetails: { modulusLength, namedCurve = 'unknown' } = {} } = publicKey;
  const keys = `an RSA key of at least ${MIN_RSA_BITS} bits, or an EC key on P-256 or P-384`;
  const remedy = `Request a certificate ${role === 'server' ? 'for' : 'from a CA that has'} ${keys}.`;
  if (role === 'server' && type !== 'rsa' && type !== 'ec')
    return { reason: `has a key of type ${type}, which Kafka cannot load from PEM`, remedy };
  if (modulusLength !== undefined && modulusLength < MIN_RSA_BITS)
    return { reason: `has a key of only ${modulusLength} bits, which current clients reject`, remedy };
  if (type !== 'ec') return null;
  const bytes = SPKI_BYTES[namedCurve];
  if (bytes === undefined) return { reason: `has a key on the curve ${namedCurve}, which Java does not support`, remedy };
  if (publicKey.export({ type: 'spki', format: 'der' }).length === bytes) return null;
  return {
    reason: 'has an EC key with explicit curve parameters or a compressed point, which Java does not support',
    remedy: 'Request a certificate for a key from "openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256".',
  };
}

function issuanceDefect(certificate: X509Certificate, role: CertificateRole): CertificateDefect | null {
  const remedy = 'Request a TLS server certificate.';
  if (!allows(certificate.keyUsage, SERVER_AUTH)) return { reason: 'lacks serverAuth in its extended key usage', remedy };
  const decoded = decode(certificate);
  if (decoded === null) return { reason: 'is damaged', remedy: 'Copy the file again from your CA.' };
  const { signature, usages } = decoded;
  if (role === 'server' && usages !== undefined && (usages & KeyUsageFlags.digitalSignature) === 0)
    return { reason: 'lacks digitalSignature in its key usage, which Java clients require', remedy };
  if (STRONG_HASHES.includes(signature) || EDDSA.test(signature) || certificate.subject === certificate.issuer) return null;
  return {
    reason: `is signed with ${signature.endsWith('.113549.1.1.4') ? 'MD5' : signature}, which current clients reject`,
    remedy: 'Request a certificate whose chain is signed with SHA-256, SHA-384 or SHA-512.',
  };
}

/** A certificate without the extension allows every use. */
const allows = (usages: readonly string[] | undefined, usage: string): boolean => usages?.includes(usage) ?? true;

/** The library's own type depends on the DOM's, and has a hash even for algorithms that have none. */
interface Algorithm {
  readonly name?: string;
  readonly hash?: { readonly name: string };
}

/** The fields that Node.js does not expose. `signature` is the hash, or else the name or OID of the algorithm. */
function decode({ raw }: X509Certificate): { readonly signature: string; readonly usages: number | undefined } | null {
  try {
    const decoded = new DecodedCertificate(raw);
    const algorithm: Algorithm = decoded.signatureAlgorithm;
    return {
      signature: algorithm.hash?.name ?? algorithm.name ?? 'an unknown algorithm',
      usages: decoded.getExtension(KeyUsagesExtension)?.usages,
    };
  } catch {
    return null;
  }
}

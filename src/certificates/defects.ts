// Finds what Java cannot serve, or current TLS clients reject, in a single certificate. A handshake with Node.js alone would miss several.
import 'reflect-metadata';
import type { X509Certificate } from 'node:crypto';
import { KeyUsageFlags, KeyUsagesExtension, X509Certificate as DecodedCertificate } from '@peculiar/x509';
import type { CertificateDefect } from '../model/pki.js';
import { subjectOf } from './listener.js';

export type CertificateRole = 'server' | 'intermediate' | 'root';

const MIN_RSA_BITS = 2048;
/** The curves that Java supports, with the size in bytes of a public key that names its curve and has an uncompressed point. */
const SPKI_BYTES: Readonly<Record<string, number>> = { prime256v1: 91, secp384r1: 120, secp521r1: 158 };
const STRONG_HASHES: readonly string[] = ['SHA-256', 'SHA-384', 'SHA-512'];
/** Ed25519 and Ed448, which have no separate hash. */
const EDDSA = /^(?:Ed25519|Ed448|1\.3\.101\.11[23])$/;
const SERVER_AUTH = '1.3.6.1.5.5.7.3.1';

export const isValidAt = ({ validFrom, validTo }: X509Certificate, now: number): boolean =>
  Date.parse(validFrom) <= now && now < Date.parse(validTo);

/** Clients trust a root as it is, so its signature and usages do not matter. @param now epoch ms */
export function defectOf(certificate: X509Certificate, role: CertificateRole, now: number): CertificateDefect | null {
  const defect =
    validityDefect(certificate, now) ?? keyDefect(certificate, role) ?? (role === 'root' ? null : issuanceDefect(certificate, role));
  return defect && { ...defect, reason: `the ${role} certificate ${subjectOf(certificate)} ${defect.reason}` };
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
  if (!allowsServerAuth(certificate.keyUsage)) return { reason: 'lacks serverAuth in its extended key usage', remedy };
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
const allowsServerAuth = (usages: readonly string[] | undefined): boolean => usages?.includes(SERVER_AUTH) ?? true;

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

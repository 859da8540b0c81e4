// Parses and validates a server certificate with its key and CA, in the forms that CAs and openssl write them.
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { isIP } from 'node:net';
import type { ListenerCertificate } from '../model/pki.js';
import { certificatesIn, isIntact } from './parse.js';

export class CertificateError extends Error {
  readonly remedy: string;

  constructor(message: string, remedy: string) {
    super(message);
    this.remedy = remedy;
  }
}

export interface PemFile {
  readonly path: string;
  readonly bytes: Buffer;
}

/** Windows tools write UTF-16, or UTF-8 with a byte order mark. */
const textOf = ({ bytes }: PemFile): string =>
  bytes.toString(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf16le' : 'utf8').replace(/^\uFEFF/, '');

const JKS_MAGIC = 0xfeedfeed;

function conversionFor(file: PemFile, wanted: 'certificate' | 'key'): string {
  const { path, bytes } = file;
  if (bytes.length >= 4 && bytes.readUInt32BE(0) === JKS_MAGIC)
    return `Convert it with "keytool -importkeystore -srckeystore ${path} -destkeystore kafka.p12 -deststoretype PKCS12", then "openssl pkcs12 -in kafka.p12 -nodes -out kafka.pem".`;
  if (/\.(?:p12|pfx)$/i.test(path)) return `Convert it with "openssl pkcs12 -in ${path} -nodes -out kafka.pem".`;
  const isDer = bytes[0] === 0x30;
  if (textOf(file).includes('BEGIN PKCS7') || /\.p7[bc]$/i.test(path))
    return `Convert it with "openssl pkcs7 ${isDer ? '-inform der ' : ''}-print_certs -in ${path} -out kafka.crt".`;
  if (isDer) return `Convert it with "openssl ${wanted === 'key' ? 'pkey' : 'x509'} -inform der -in ${path} -out ${wanted}.pem".`;
  return `Use a PEM file with a "BEGIN ${wanted === 'key' ? 'PRIVATE KEY' : 'CERTIFICATE'}" block.`;
}

function readCertificates(file: PemFile): readonly X509Certificate[] {
  const blocks = certificatesIn(textOf(file));
  if (blocks.length === 0) throw new CertificateError(`${file.path} contains no PEM certificate`, conversionFor(file, 'certificate'));
  try {
    return blocks.map((block) => new X509Certificate(block.replace(/^[ \t]+/gm, '')));
  } catch {
    throw damagedCertificateError(file);
  }
}

const damagedCertificateError = ({ path }: PemFile): CertificateError =>
  new CertificateError(`${path} contains a damaged certificate`, 'Copy the file again from your CA.');

/** Null if the key is encrypted and there is no passphrase. @throws CertificateError */
export function readPrivateKey(file: PemFile, passphrase: string | undefined): KeyObject | null {
  const key = /-----BEGIN ((?:RSA |EC |ENCRYPTED )?PRIVATE KEY)-----[^]*?-----END \1-----/.exec(textOf(file))?.[0].replace(/^[ \t]+/gm, '');
  if (key === undefined) throw new CertificateError(`${file.path} contains no PEM private key`, conversionFor(file, 'key'));
  const isEncrypted = key.includes('ENCRYPTED');
  if (isEncrypted && passphrase === undefined) return null;
  try {
    return createPrivateKey({ key, ...(passphrase !== undefined && { passphrase }) });
  } catch {
    if (isEncrypted)
      throw new CertificateError(`the passphrase does not decrypt ${file.path}`, 'Correct the variable that tls.passphraseEnv names.');
    throw new CertificateError(
      `${file.path} contains a damaged private key`,
      'Restore the key file, or request a certificate for a new key.',
    );
  }
}

const subjectOf = ({ subject }: X509Certificate): string => `"${oneLine(subject)}"`;

/** Node.js reports an empty subject as undefined. */
const oneLine = (name: string | undefined): string => (name ?? '').replaceAll('\n', ', ');
const isIssuedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
const isSelfSigned = (certificate: X509Certificate): boolean =>
  certificate.subject === certificate.issuer && certificate.verify(certificate.publicKey);
const isValidAt = ({ validFrom, validTo }: X509Certificate, now: number): boolean =>
  Date.parse(validFrom) <= now && now < Date.parse(validTo);

/** Orders the chain from the server certificate up to a root in `ca`. Intermediate certificates may be in either file. @throws CertificateError */
export function buildChain(certificateFile: PemFile, caFile: PemFile, now: number): ListenerCertificate {
  const [own, trusted] = [readCertificates(certificateFile), readCertificates(caFile)];
  const issuesNone = own.filter((one) => !own.some((other) => !other.raw.equals(one.raw) && isIssuedBy(other, one)));
  const leaf = issuesNone.find(({ ca }) => !ca) ?? issuesNone[0];
  if (leaf === undefined)
    throw new CertificateError(`${certificateFile.path} contains no server certificate`, 'Use the certificate that your CA issued.');
  // A CA may ship both a current and an expired or cross-signed version of a certificate.
  const candidates = [...trusted, ...own].toSorted((a, b) => Number(isValidAt(b, now)) - Number(isValidAt(a, now)));
  // Only the chain must be intact: a CA bundle may also have certificates with key types that Node.js does not know.
  const intact = (one: X509Certificate): X509Certificate => {
    if (!isIntact(one)) throw damagedCertificateError(own.includes(one) ? certificateFile : caFile);
    return one;
  };
  const path = [intact(leaf)];
  for (let last = leaf; !isSelfSigned(last);) {
    const child = last;
    const issuer = candidates.find((one) => one.ca && !path.includes(one) && isIssuedBy(child, one));
    if (issuer === undefined)
      throw new CertificateError(
        `the certificate of "${oneLine(child.issuer)}", which issued ${subjectOf(child)}, is in neither ${certificateFile.path} nor ${caFile.path}`,
        'Append the missing intermediate certificate to tls.certificate, or put the missing root certificate in tls.ca.',
      );
    path.push((last = intact(issuer)));
  }
  const root = path.at(-1) ?? leaf;
  if (!trusted.some(({ raw }) => raw.equals(root.raw)))
    throw new CertificateError(
      `the chain ends at ${subjectOf(root)}, which is not in ${caFile.path}`,
      'Set tls.ca to the root certificate of the CA that issued the certificate.',
    );
  return { chain: (path.length === 1 ? path : path.slice(0, -1)).join(''), ca: root.toString() };
}

const SERVER_AUTH = '1.3.6.1.5.5.7.3.1';

/** @throws CertificateError unless a broker can present this chain under the given name, with this key if there is one */
export function requireUsableCertificate(chain: string, name: string, key: KeyObject | null): void {
  const leaf = new X509Certificate(chain);
  if (key !== null && !leaf.checkPrivateKey(key))
    throw new CertificateError(
      `the private key does not match the certificate ${subjectOf(leaf)}`,
      'Set tls.key to the key that the certificate was requested for.',
    );
  if ((isIP(name) === 0 ? leaf.checkHost(name, { partialWildcards: false }) : leaf.checkIP(name)) === undefined)
    throw new CertificateError(
      `the certificate is not valid for ${name}, only for ${leaf.subjectAltName ?? subjectOf(leaf)}`,
      "Set the host's advertise to a name in the certificate, or request a certificate that includes this name.",
    );
  if (!['rsa', 'ec'].includes(leaf.publicKey.asymmetricKeyType ?? ''))
    throw new CertificateError(
      `Kafka cannot load a key of type ${leaf.publicKey.asymmetricKeyType ?? 'unknown'} from PEM`,
      'Request a certificate for an RSA or EC key.',
    );
  if (!allowsServerAuth(leaf.keyUsage))
    throw new CertificateError('the extended key usage of the certificate lacks serverAuth', 'Request a TLS server certificate.');
}

/** A certificate without the extension allows every use. */
const allowsServerAuth = (usages: readonly string[] | undefined): boolean => usages?.includes(SERVER_AUTH) ?? true;

/** Null if every certificate is valid at `now`. */
export function validityProblem({ chain, ca }: ListenerCertificate, now: number): string | null {
  const invalid = certificatesIn(chain + ca)
    .map((pem) => new X509Certificate(pem))
    .find((one) => !isValidAt(one, now));
  if (invalid === undefined) return null;
  const [from, until] = [new Date(invalid.validFrom), new Date(invalid.validTo)];
  return `the certificate ${subjectOf(invalid)} ${now < from.getTime() ? `is not valid before ${from.toISOString()}` : `expired at ${until.toISOString()}`}`;
}

// Parses a server certificate with its key and CA, in the forms that CAs and openssl write them.
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { isIP } from 'node:net';
import { certificatesIn, parseCertificate } from './parse.js';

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

/** Null unless the file has certificates in OpenSSL's own format with trust settings, which are not read. */
export const skippedBlocksRemedy = (file: PemFile): string | null =>
  !textOf(file).includes('BEGIN TRUSTED CERTIFICATE')
    ? null
    : `Convert its TRUSTED CERTIFICATE blocks with "while openssl x509 -clrtrust -clrreject 2>/dev/null; do :; done <${file.path} >converted.crt".`;

function conversionFor(file: PemFile, wanted: 'certificate' | 'key'): string {
  const { path, bytes } = file;
  if (bytes.length >= 4 && bytes.readUInt32BE(0) === JKS_MAGIC)
    return `Convert it with "keytool -importkeystore -srckeystore ${path} -destkeystore kafka.p12 -deststoretype PKCS12", then "openssl pkcs12 -in kafka.p12 -nodes -out kafka.pem".`;
  if (/\.(?:p12|pfx)$/i.test(path)) return `Convert it with "openssl pkcs12 -in ${path} -nodes -out kafka.pem".`;
  const isDer = bytes[0] === 0x30;
  if (textOf(file).includes('BEGIN PKCS7') || /\.p7[bc]$/i.test(path))
    return `Convert it with "openssl pkcs7 ${isDer ? '-inform der ' : ''}-print_certs -in ${path} -out certificates.pem".`;
  if (isDer) return `Convert it with "openssl ${wanted === 'key' ? 'pkey' : 'x509'} -inform der -in ${path} -out ${wanted}.pem".`;
  return `Use a PEM file with a "BEGIN ${wanted === 'key' ? 'PRIVATE KEY' : 'CERTIFICATE'}" block.`;
}

/** The certificates of the file in a form that does not depend on their order, line ends or comments. */
export const caCertificatesOf = (file: PemFile): string =>
  [...new Set(certificatesIn(textOf(file)).map((block) => block.replace(/\s/g, '')))].toSorted().join('');

/** @throws CertificateError */
export function readCertificates(file: PemFile): readonly X509Certificate[] {
  const blocks = certificatesIn(textOf(file));
  if (blocks.length === 0)
    throw new CertificateError(`${file.path} contains no PEM certificate`, skippedBlocksRemedy(file) ?? conversionFor(file, 'certificate'));
  try {
    return blocks.map((block) => new X509Certificate(block.replace(/^[ \t]+/gm, '')));
  } catch {
    throw damagedCertificateError(file);
  }
}

export const damagedCertificateError = ({ path }: PemFile): CertificateError =>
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

/** Node.js reports an empty name as undefined. */
const quoted = (name: string | undefined): string => `"${(name ?? '').replaceAll('\n', ', ')}"`;

export const subjectOf = ({ subject }: X509Certificate): string => quoted(subject);
export const issuerOf = ({ issuer }: X509Certificate): string => quoted(issuer);

export const coversName = (certificate: X509Certificate, name: string): boolean =>
  (isIP(name) === 0 ? certificate.checkHost(name, { partialWildcards: false }) : certificate.checkIP(name)) !== undefined;

/** False if there is no certificate in `chain`. */
export const chainCoversName = (chain: string, name: string): boolean =>
  parseCertificate(chain) !== null && coversName(new X509Certificate(chain), name);

/** The content of a broker's keystore file. Kafka reads only PKCS #8. */
export const keystoreOf = (key: KeyObject, chain: string): string => key.export({ type: 'pkcs8', format: 'pem' }) + chain;

/** @throws CertificateError unless a broker can present this chain under the given name, with this key if there is one */
export function requireUsableCertificate(chain: string, name: string, key: KeyObject | null): void {
  const leaf = new X509Certificate(chain);
  if (key !== null && !leaf.checkPrivateKey(key))
    throw new CertificateError(
      `the private key does not match the certificate ${subjectOf(leaf)}`,
      'Set tls.key to the key that the certificate was requested for.',
    );
  if (coversName(leaf, name)) return;
  if (isIP(name) !== 0 && leaf.checkHost(name) !== undefined)
    throw new CertificateError(
      `the certificate has ${name} as a DNS name, but clients match an IP address only against subject alternative names of type IP`,
      `Request a certificate with "subjectAltName=IP:${name}", or set the host's advertise to a host name in the certificate.`,
    );
  throw new CertificateError(
    `the certificate is not valid for ${name}, only for ${leaf.subjectAltName ?? subjectOf(leaf)}`,
    "Set the host's advertise to a name in the certificate, or request a certificate that includes this name.",
  );
}

// Creates the cluster's CA and issues certificates for the nodes and for fams-ops. Node.js can parse X.509 but cannot generate it.
import 'reflect-metadata';
import { createECDH, createPrivateKey, createPublicKey, hkdfSync, randomBytes, webcrypto } from 'node:crypto';
import { isIP } from 'node:net';
import {
  AuthorityKeyIdentifierExtension,
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  PemConverter,
  SubjectAlternativeNameExtension,
  SubjectKeyIdentifierExtension,
  X509Certificate,
  X509CertificateGenerator,
  type Extension,
} from '@peculiar/x509';
import { caName } from './parse.js';
import { sha256 } from '../util/sha256.js';

/** Certificate and private key in PEM format. The key is PKCS #8, the only format that Kafka reads. */
export interface IssuedCertificate {
  readonly certificate: string;
  readonly key: string;
}

export interface CertificateRequest {
  /** The common name (CN), which Kafka uses as the principal. */
  readonly name: string;
  /** For an application: the whole subject in the order of RFC 2253, without escapes. The certificate is then no server certificate. */
  readonly clientSubject?: string;
  /** IP address or host name for the subject alternative name; null for a client certificate. */
  readonly address: string | null;
  readonly advertised?: string | undefined;
  readonly formerName?: string | undefined;
  readonly from: Date;
  readonly until: Date;
}

const KEY_ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256' } as const;
const SIGNING_ALGORITHM = { name: 'ECDSA', hash: 'SHA-256' } as const;

/** Creates a self-signed CA whose name is derived from its key. */
export async function createCa(from: Date, until: Date, nameOf = caName): Promise<IssuedCertificate> {
  const keys = await generateKeys();
  const key = await privateKeyPem(keys.privateKey);
  return { certificate: await selfSigned(nameOf(sha256(key)), keys, from, until), key };
}

/**
 * A root CA that shares no trust with `parent`, but whose key is derived from the parent's. It therefore needs no storage, and is rotated
 * with the parent. Each call returns another certificate for the same name and key, and any of them validates what the others have issued.
 */
export async function deriveCa(parent: IssuedCertificate, purpose: string): Promise<IssuedCertificate> {
  const { d = '' } = createPrivateKey(parent.key).export({ format: 'jwk' });
  const secret = Buffer.from(hkdfSync('sha256', Buffer.from(d, 'base64url'), '', `fams-ops ${purpose} CA`, 32));
  // Keeps the value below the order of the curve.
  secret[0] = (secret[0] ?? 0) & 0x7f;
  const curve = createECDH('prime256v1');
  curve.setPrivateKey(secret);
  const point = curve.getPublicKey();
  const [x, y] = [point.toString('base64url', 1, 33), point.toString('base64url', 33)];
  const privateKey = createPrivateKey({ format: 'jwk', key: { kty: 'EC', crv: 'P-256', d: secret.toString('base64url'), x, y } });
  const key = privateKey.export({ type: 'pkcs8', format: 'pem' });
  const spki = createPublicKey(privateKey).export({ type: 'spki', format: 'der' });
  const keys = {
    privateKey: await signingKeyOf({ key }),
    publicKey: await webcrypto.subtle.importKey('spki', spki, KEY_ALGORITHM, true, ['verify']),
  };
  const { notBefore, notAfter } = new X509Certificate(parent.certificate);
  const name = `fams-ops ${purpose} CA ${sha256(spki).slice(0, 16)}`;
  return { certificate: await selfSigned(name, keys, notBefore, notAfter), key };
}

async function selfSigned(name: string, keys: webcrypto.CryptoKeyPair, from: Date, until: Date): Promise<string> {
  const certificate = await X509CertificateGenerator.createSelfSigned(
    {
      serialNumber: serialNumber(),
      name: `CN=${name}`,
      notBefore: from,
      notAfter: until,
      keys,
      signingAlgorithm: SIGNING_ALGORITHM,
      extensions: await caExtensions(keys.publicKey),
    },
    webcrypto,
  );
  return certificatePem(certificate);
}

/** Cross-signs the new CA with the previous one, so that clients that trust only the previous CA accept the new one. */
export async function crossSign(ca: IssuedCertificate, previousCa: IssuedCertificate): Promise<string> {
  const [original, signer] = [new X509Certificate(ca.certificate), new X509Certificate(previousCa.certificate)];
  const publicKey = await webcrypto.subtle.importKey('spki', original.publicKey.rawData, KEY_ALGORITHM, true, ['verify']);
  const certificate = await X509CertificateGenerator.create(
    {
      serialNumber: serialNumber(),
      subject: original.subject,
      issuer: signer.subject,
      notBefore: original.notBefore,
      notAfter: signer.notAfter,
      signingKey: await signingKeyOf(previousCa),
      publicKey,
      signingAlgorithm: SIGNING_ALGORITHM,
      extensions: [...(await caExtensions(publicKey)), await AuthorityKeyIdentifierExtension.create(signer, false, webcrypto)],
    },
    webcrypto,
  );
  return certificatePem(certificate);
}

const caExtensions = async (publicKey: webcrypto.CryptoKey): Promise<Extension[]> => [
  new BasicConstraintsExtension(true, undefined, true),
  new KeyUsagesExtension(KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign, true),
  await SubjectKeyIdentifierExtension.create(publicKey, false, webcrypto),
];

/** Issues a certificate that is valid for both server and client authentication, unless it has a `clientSubject`. */
export async function issueCertificate(ca: IssuedCertificate, request: CertificateRequest): Promise<IssuedCertificate> {
  const { name, clientSubject, address, advertised, formerName, from, until } = request;
  const signer = new X509Certificate(ca.certificate);
  const keys = await generateKeys();
  const extensions: Extension[] = [
    new BasicConstraintsExtension(false, undefined, true),
    new KeyUsagesExtension(KeyUsageFlags.digitalSignature, true),
    new ExtendedKeyUsageExtension([...(clientSubject === undefined ? [ExtendedKeyUsage.serverAuth] : []), ExtendedKeyUsage.clientAuth]),
    await SubjectKeyIdentifierExtension.create(keys.publicKey, false, webcrypto),
    await AuthorityKeyIdentifierExtension.create(signer, false, webcrypto),
  ];
  const names = [...new Set([address ?? [], advertised ?? [], formerName ?? []].flat())].map(
    (value) => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value }) as const,
  );
  if (names.length > 0) extensions.push(new SubjectAlternativeNameExtension(names));
  const certificate = await X509CertificateGenerator.create(
    {
      serialNumber: serialNumber(),
      subject: clientSubject?.split(',').toReversed().join() ?? `CN=${name}`,
      issuer: signer.subject,
      notBefore: from,
      notAfter: until,
      signingKey: await signingKeyOf(ca),
      publicKey: keys.publicKey,
      signingAlgorithm: SIGNING_ALGORITHM,
      extensions,
    },
    webcrypto,
  );
  return { certificate: certificatePem(certificate), key: await privateKeyPem(keys.privateKey) };
}

const generateKeys = (): Promise<webcrypto.CryptoKeyPair> => webcrypto.subtle.generateKey(KEY_ALGORITHM, true, ['sign', 'verify']);

const signingKeyOf = ({ key }: Pick<IssuedCertificate, 'key'>): Promise<webcrypto.CryptoKey> =>
  webcrypto.subtle.importKey('pkcs8', createPrivateKey(key).export({ type: 'pkcs8', format: 'der' }), KEY_ALGORITHM, false, ['sign']);

const certificatePem = (certificate: X509Certificate): string => `${certificate.toString('pem')}\n`;

const privateKeyPem = async (key: webcrypto.CryptoKey): Promise<string> =>
  `${PemConverter.encode(await webcrypto.subtle.exportKey('pkcs8', key), 'PRIVATE KEY')}\n`;

/** Random, so that it is unique per CA. The leading 01 keeps it positive. */
const serialNumber = (): string => `01${randomBytes(15).toString('hex')}`;

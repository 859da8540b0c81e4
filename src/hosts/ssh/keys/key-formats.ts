// Converts private key formats that ssh2 cannot read, and extracts the public key from an encrypted private key.
import { createPrivateKey, type KeyObject } from 'node:crypto';
import { errorMessageOf } from '../../../errors/app-error.js';

/** PKCS#8, as written by openssl and cloud consoles. */
const PKCS8 = /^-----BEGIN (ENCRYPTED )?PRIVATE KEY-----/;

export type PrivateKeyConversion =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'locked' | 'wrong-passphrase' }
  | { readonly kind: 'unusable'; readonly why: string };

export function convertPrivateKey(text: string, file: string, passphrase: string | undefined): PrivateKeyConversion {
  const head = text.trimStart();
  const pkcs8 = PKCS8.exec(head);
  if (pkcs8 !== null) return fromPkcs8(text, pkcs8[1] !== undefined, passphrase);
  if (head.startsWith('PuTTY-User-Key-File-'))
    return {
      kind: 'unusable',
      why: `it is a PuTTY key, which OpenSSH cannot read either; convert it: puttygen ${file} -O private-openssh -o ${file.replace(/\.ppk$/, '')}.key`,
    };
  const publicKey = extractPublicKey(text);
  const type = publicKey === null ? '' : typeOf(publicKey);
  if (!type.startsWith('sk-')) return { kind: 'text', text };
  const why = `it is a FIDO security key (${type}), which needs connection: openssh`;
  return { kind: 'unusable', why };
}

function fromPkcs8(text: string, encrypted: boolean, passphrase: string | undefined): PrivateKeyConversion {
  if (encrypted && passphrase === undefined) return { kind: 'locked' };
  try {
    const key = createPrivateKey({ key: text, format: 'pem', ...(encrypted && { passphrase }) });
    switch (key.asymmetricKeyType) {
      case 'rsa':
        return { kind: 'text', text: key.export({ type: 'pkcs1', format: 'pem' }) };
      case 'ec':
        return { kind: 'text', text: key.export({ type: 'sec1', format: 'pem' }) };
      case 'ed25519':
        return { kind: 'text', text: ed25519AsOpenSsh(key) };
      default:
        return {
          kind: 'unusable',
          why: `SSH does not support key type ${String(key.asymmetricKeyType)}; generate another key: ssh-keygen -t ed25519`,
        };
    }
  } catch (error) {
    return encrypted ? { kind: 'wrong-passphrase' } : { kind: 'unusable', why: errorMessageOf(error) };
  }
}

const MAGIC = Buffer.from('openssh-key-v1\0');

const sshString = (bytes: Buffer | string): Buffer => {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(Buffer.byteLength(bytes));
  return Buffer.concat([length, Buffer.from(bytes)]);
};

/** Encodes the key as described in OpenSSH's PROTOCOL.key; Ed25519 has no traditional PEM format. */
function ed25519AsOpenSsh(key: KeyObject): string {
  const { x = '', d = '' } = key.export({ format: 'jwk' });
  const publicBytes = Buffer.from(x, 'base64url');
  const blob = Buffer.concat([sshString('ssh-ed25519'), sshString(publicBytes)]);
  const secret = sshString(Buffer.concat([Buffer.from(d, 'base64url'), publicBytes]));
  // The private key section starts with two equal integers, used to verify decryption, and is padded to a multiple of 8 bytes.
  const body = Buffer.concat([Buffer.alloc(8), sshString('ssh-ed25519'), sshString(publicBytes), secret, sshString('')]);
  const padded = Buffer.concat([body, Buffer.from([1, 2, 3, 4, 5, 6, 7].slice(0, (8 - (body.length % 8)) % 8))]);
  const keyCount = Buffer.from([0, 0, 0, 1]);
  const encoded = Buffer.concat([MAGIC, sshString('none'), sshString('none'), sshString(''), keyCount, sshString(blob), sshString(padded)]);
  return `-----BEGIN OPENSSH PRIVATE KEY-----\n${encoded.toString('base64').replace(/.{70}/g, '$&\n').trimEnd()}\n-----END OPENSSH PRIVATE KEY-----\n`;
}

/** Extracts the public key, which the OpenSSH format stores unencrypted even in an encrypted file. Null for other formats. */
export function extractPublicKey(text: string): Buffer | null {
  const base64 = /^\s*-----BEGIN OPENSSH PRIVATE KEY-----([\sA-Za-z0-9+/=]+)-----END/.exec(text)?.[1];
  const bytes = Buffer.from(base64?.replace(/\s/g, '') ?? '', 'base64');
  if (!bytes.subarray(0, MAGIC.length).equals(MAGIC)) return null;
  let at = MAGIC.length;
  const next = (): Buffer => {
    if (at + 4 > bytes.length) return Buffer.alloc(0);
    const start = at + 4;
    at = start + bytes.readUInt32BE(at);
    return bytes.subarray(start, at);
  };
  // Skip the cipher name, KDF name, KDF options and key count to reach the first public key.
  next();
  next();
  next();
  at += 4;
  const blob = next();
  return blob.length > 4 ? blob : null;
}

const typeOf = (blob: Buffer): string => blob.subarray(4, 4 + blob.readUInt32BE(0)).toString('latin1');

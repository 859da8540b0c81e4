// Loads each private key once per run, because decrypting a key blocks the process for a third of a second or more.
import { readFile, stat } from 'node:fs/promises';
import ssh2, { type ParsedKey } from 'ssh2';
import { errorMessageOf, hasErrorCode } from '../../../errors/app-error.js';
import { extractPublicKey, convertPrivateKey } from './key-formats.js';
import { sshKeyFingerprint } from '../host-keys/known-hosts.js';

export type PrivateKeyLoadResult =
  | { readonly kind: 'open'; readonly key: ParsedKey; readonly fingerprint: string }
  /** The private key is encrypted, and no passphrase was given. */
  | { readonly kind: 'locked' }
  | { readonly kind: 'wrong-passphrase' }
  /** The file contains only the public key; the private key is expected in ssh-agent. */
  | { readonly kind: 'public' }
  | { readonly kind: 'absent' }
  | { readonly kind: 'unusable'; readonly why: string };

export class PrivateKeyCache {
  private readonly opened = new Map<string, Promise<PrivateKeyLoadResult>>();
  private readonly publicKeys = new Map<string, Promise<Buffer | null>>();

  open(file: string): Promise<PrivateKeyLoadResult> {
    return memoize(this.opened, file, () => loadKey(file, undefined));
  }

  /** @param source identifies the passphrase's origin (a variable or a prompt); each is tried only once per key file and run */
  unlock(file: string, source: string, passphrase: () => Promise<string | undefined>): Promise<PrivateKeyLoadResult> {
    return memoize(this.opened, `${file}\0${source}`, async () => {
      const given = await passphrase();
      return given === undefined ? { kind: 'locked' } : loadKey(file, given);
    });
  }

  /** Returns the public key from the identity file itself or from its `.pub` file, or null if neither has one. */
  publicKey(file: string): Promise<Buffer | null> {
    return memoize(this.publicKeys, file, async () => {
      const [keyText, pubText] = await Promise.all([readOrEmpty(file), readOrEmpty(`${file}.pub`)]);
      return parsePublicKey(keyText) ?? extractPublicKey(keyText) ?? parsePublicKey(pubText);
    });
  }
}

function memoize<T>(cache: Map<string, Promise<T>>, key: string, make: () => Promise<T>): Promise<T> {
  const pending = cache.get(key) ?? make();
  cache.set(key, pending);
  return pending;
}

const readOrEmpty = (file: string): Promise<string> => readFile(file, 'utf8').catch(() => '');

function parsePublicKey(text: string): Buffer | null {
  const keys = parseKeys(text, undefined);
  return keys instanceof Error ? null : (keys[0]?.getPublicSSH() ?? null);
}

/** For a corrupt key, ssh2 may return an error, throw, or return an array with a missing element. */
function parseKeys(text: string, passphrase: string | undefined): readonly ParsedKey[] | Error {
  try {
    const parsed = ssh2.utils.parseKey(text, passphrase);
    if (parsed instanceof Error) return parsed;
    const keys = [parsed].flat().filter((key) => typeof key === 'object');
    return keys.length === 0 ? new Error('the file contains no key') : keys;
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error));
  }
}

async function loadKey(file: string, passphrase: string | undefined): Promise<PrivateKeyLoadResult> {
  let text: string;
  try {
    const { mode, uid } = await stat(file);
    text = await readFile(file, 'utf8');
    const isSecret = /^\s*-----BEGIN|^PuTTY-User/.test(text);
    // Like OpenSSH, reject a private key that other users can access: it may be compromised.
    if (isSecret && (mode & 0o077) !== 0 && uid === process.getuid?.())
      return { kind: 'unusable', why: `permissions ${(mode & 0o777).toString(8)} are too open; chmod 600 ${file}` };
  } catch (error) {
    if (hasErrorCode(error, 'ENOENT')) return { kind: 'absent' };
    return { kind: 'unusable', why: errorMessageOf(error) };
  }
  const converted = convertPrivateKey(text, file, passphrase);
  return converted.kind === 'text' ? parse(converted.text, file, passphrase) : converted;
}

function parse(text: string, file: string, passphrase: string | undefined): PrivateKeyLoadResult {
  const keys = parseKeys(text, passphrase);
  if (keys instanceof Error) return classifyParseError(keys, file, passphrase !== undefined);
  // The OpenSSH format allows several keys per file, but in practice there is only one.
  const key = keys.find((each) => each.isPrivateKey());
  if (key === undefined) return { kind: 'public' };
  return { kind: 'open', key, fingerprint: sshKeyFingerprint(key.getPublicSSH()) };
}

/** ssh2 reports a missing passphrase as `Encrypted ... detected, but no passphrase given`; a wrong one causes an arbitrary error. */
function classifyParseError({ message }: Error, file: string, hadPassphrase: boolean): PrivateKeyLoadResult {
  if (/no passphrase given/i.test(message)) return { kind: 'locked' };
  if (hadPassphrase) return { kind: 'wrong-passphrase' };
  return { kind: 'unusable', why: `${message}; if ssh accepts this key, convert it to a supported format with "ssh-keygen -p -f ${file}"` };
}

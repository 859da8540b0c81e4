// The secrets of a soak run, and the search for them in files that must not contain any.
import { createPrivateKey, randomBytes } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gunzipSync } from 'node:zlib';

const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----[^-]+-----END [A-Z ]*PRIVATE KEY-----/g;
/** Line breaks split the base64 of a PEM file, also where JSON or a properties file has escaped them. */
const LINE_BREAKS = /\\+n|\\\n|\s/g;

export class Canaries {
  /** From each spelling of a secret to its name. */
  private readonly spellings = new Map<string, string>();

  /** @returns a new random password */
  create(name: string): string {
    const password = randomBytes(12).toString('hex');
    this.add(name, Buffer.from(password));
    return password;
  }

  add(name: string, secret: Buffer): void {
    // Inside longer data, base64 spells a secret in one of three ways, depending on its position. The last characters depend on what follows.
    const base64 = [0, 1, 2].map((skipped) => secret.subarray(skipped).toString('base64').slice(0, -4));
    for (const spelling of [secret.toString('latin1').replace(LINE_BREAKS, ''), secret.toString('hex'), ...base64]) {
      this.spellings.set(spelling, name);
    }
  }

  /** Adds only the private part of each key, because the rest of a key file also appears in its certificate. */
  addPrivateKeys(name: string, pem: string): void {
    const keys = pem.match(PRIVATE_KEY);
    if (keys === null) throw new Error(`${name}: found no private key`);
    for (const key of keys) {
      // SEC 1 has the private scalar after a short header. PKCS #1 ends with a CRT coefficient.
      const parsed = createPrivateKey(key);
      const secret =
        parsed.asymmetricKeyType === 'ec'
          ? parsed.export({ type: 'sec1', format: 'der' }).subarray(8, 39)
          : parsed.export({ type: 'pkcs1', format: 'der' }).subarray(-48, -8);
      this.add(name, secret);
    }
  }

  /** @returns the names of the secrets in `content` */
  foundIn(content: Buffer): readonly string[] {
    const text = content.toString('latin1').replace(LINE_BREAKS, '');
    return [...new Set([...this.spellings].filter(([spelling]) => text.includes(spelling)).map(([, name]) => name))];
  }

  /** Searches every file below `dir`, and inside gzip archives. */
  search(dir: string): { readonly files: number; readonly leaks: readonly string[] } {
    const paths = readdirSync(dir, { recursive: true, encoding: 'utf8' }).map((name) => join(dir, name));
    const files = paths.filter((path) => statSync(path).isFile());
    const leaks = files.flatMap((file) => {
      const content = file.endsWith('.gz') ? gunzipSync(readFileSync(file)) : readFileSync(file);
      return this.foundIn(content).map((name) => `${name} in ${relative(dir, file)}`);
    });
    return { files: files.length, leaks };
  }
}

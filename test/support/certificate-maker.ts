// Makes certificates with openssl, with any key, signature, extensions and validity, for tests of what brokers and clients accept.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const CA_EXTENSIONS = 'basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign';

export const ecKey = (curve: string): readonly string[] => ['-algorithm', 'EC', '-pkeyopt', `ec_paramgen_curve:${curve}`];
export const rsaKey = (bits: number): readonly string[] => ['-algorithm', 'RSA', '-pkeyopt', `rsa_keygen_bits:${bits}`];

export interface CertificateOptions {
  /** The common name and the name of the key file; set it to cross-sign or reissue an existing certificate. */
  readonly subject?: string;
  /** Arguments of `openssl genpkey`. */
  readonly key?: readonly string[];
  /** More arguments of `openssl ca`. */
  readonly signing?: readonly string[];
  /** Days from now. */
  readonly validity?: readonly [from: number, until: number];
}

const CONFIG = `[ca]
default_ca = own
[own]
database = index
new_certs_dir = .
rand_serial = yes
default_md = sha256
unique_subject = no
policy = any
[any]
commonName = supplied
`;

const asn1Time = (days: number): string => new Date(Date.now() + days * 86_400_000).toISOString().replace(/[-:T]|\.\d+/g, '');

export class CertificateMaker {
  readonly dir: string;

  constructor(dir: string) {
    this.dir = dir;
    mkdirSync(dir, { recursive: true });
    this.write('openssl.cnf', CONFIG);
    this.write('index', '');
  }

  /** Writes NAME.crt, and SUBJECT.key unless it exists. @param issuer null for a self-signed certificate */
  issue(name: string, issuer: string | null, extensions: string, options: CertificateOptions = {}): void {
    const { subject = name, key = ecKey('P-256'), signing = [], validity: [from, until] = [-1, 90] } = options;
    if (!existsSync(join(this.dir, `${subject}.key`))) this.openssl('genpkey', ...key, '-out', `${subject}.key`);
    this.openssl('req', '-new', '-key', `${subject}.key`, '-subj', `/CN=${subject}`, '-out', 'request');
    this.write('extensions', extensions);
    const by = issuer === null ? ['-selfsign', '-keyfile', `${subject}.key`] : ['-cert', `${issuer}.crt`, '-keyfile', `${issuer}.key`];
    const dates = ['-startdate', asn1Time(from), '-enddate', asn1Time(until)];
    const files = ['-config', 'openssl.cnf', '-in', 'request', '-extfile', 'extensions', '-out', `${name}.crt`];
    this.openssl('ca', '-batch', '-notext', ...files, ...by, ...dates, ...signing);
  }

  /** The named certificates, concatenated. */
  pem = (...names: readonly string[]): string => names.map((name) => this.read(`${name}.crt`)).join('');

  read = (file: string): string => readFileSync(join(this.dir, file), 'utf8');

  write(file: string, content: string): void {
    writeFileSync(join(this.dir, file), content);
  }

  /** Writes tls.crt, tls.key and tls-ca.crt. @param key the subject whose key to use */
  use(chain: readonly string[], roots: readonly string[], key = chain[0] ?? ''): void {
    this.write('tls.crt', this.pem(...chain));
    this.write('tls.key', this.read(`${key}.key`));
    this.write('tls-ca.crt', this.pem(...roots));
  }

  get files(): { readonly certificate: string; readonly key: string; readonly ca: string; readonly passphraseEnv: null } {
    return {
      certificate: join(this.dir, 'tls.crt'),
      key: join(this.dir, 'tls.key'),
      ca: join(this.dir, 'tls-ca.crt'),
      passphraseEnv: null,
    };
  }

  openssl(...args: readonly string[]): void {
    execFileSync('openssl', args, { cwd: this.dir, stdio: 'pipe' });
  }
}

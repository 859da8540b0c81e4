// A company's PKI, made with openssl: a root CA, an intermediate CA, and server certificates.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const NEW_KEY = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];

export class CompanyCa {
  readonly dir: string;

  /** Writes root.crt and intermediate.crt. */
  constructor(dir: string) {
    this.dir = dir;
    mkdirSync(dir, { recursive: true });
    this.openssl('req', '-x509', ...NEW_KEY, '-subj', '/CN=Root', '-days', '3650', '-keyout', 'root.key', '-out', 'root.crt');
    this.sign('intermediate', 'root', 'basicConstraints=critical,CA:TRUE', 1000, NEW_KEY);
  }

  /** Writes NAME.key, and NAME.crt with the intermediate certificate. Negative days give an expired certificate. @param names such as `DNS:a,IP:127.0.0.1` */
  issue(name: string, names: string, days = 90, type: 'ec' | 'rsa' = 'ec'): void {
    this.sign(name, 'intermediate', `subjectAltName=${names}`, days, type === 'ec' ? NEW_KEY : ['-newkey', 'rsa:2048', '-nodes']);
    this.write(`${name}-alone.crt`, this.read(`${name}.crt`));
    this.write(`${name}.crt`, this.read(`${name}.crt`) + this.read('intermediate.crt'));
  }

  read = (file: string): string => readFileSync(join(this.dir, file), 'utf8');

  write(file: string, content: string | Buffer): void {
    writeFileSync(join(this.dir, file), content);
  }

  openssl(...args: readonly string[]): void {
    execFileSync('openssl', args, { cwd: this.dir, stdio: 'pipe' });
  }

  private sign(name: string, issuer: string, extension: string, days: number, key: readonly string[]): void {
    this.write('extension', extension);
    this.openssl('req', ...key, '-subj', `/CN=${name}`, '-keyout', `${name}.key`, '-out', 'request');
    const by = ['-CA', `${issuer}.crt`, '-CAkey', `${issuer}.key`, '-CAcreateserial'];
    this.openssl('x509', '-req', '-in', 'request', ...by, '-days', String(days), '-extfile', 'extension', '-out', `${name}.crt`);
  }
}

// The certificate files that the inventory's `tls` names, and what a new client connection sees of them.
import { X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import type { Bed } from '../support/bed/bed.js';
import { CompanyCa } from '../support/fixtures/company-ca.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { ALL_HOSTS } from './inventory.js';
import type { Canaries } from './canaries.js';

const CLIENT_PORT = 9093;
const HANDSHAKE_DEADLINE_MS = 60_000;

const P256 = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256'];

interface Defect {
  readonly name: string;
  readonly key?: readonly string[];
  readonly days?: number;
  readonly extension?: string;
  readonly names?: string;
  readonly chain?: readonly string[];
}

/** Renewals after which Java or its clients could not complete a handshake. */
export const DEFECTS: readonly [Defect, ...Defect[]] = [
  { name: 'a brainpool key', key: ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:brainpoolP256r1'] },
  { name: 'a 768-bit RSA key', key: ['-newkey', 'rsa:768'] },
  { name: 'an expired certificate', days: -1 },
  { name: 'a client certificate', extension: 'extendedKeyUsage=clientAuth' },
  { name: 'the wrong name', names: 'DNS:other.example.com' },
  { name: 'no intermediate certificate', chain: [] },
];

export class ListenerCertificates {
  private readonly bed: Bed;
  private readonly ca: CompanyCa;
  private readonly canaries: Canaries;
  private readonly passphrase: string;
  private renewals = 0;

  constructor(bed: Bed, canaries: Canaries, passphrase: string) {
    this.bed = bed;
    this.ca = new CompanyCa(join(bed.home, 'pki'));
    this.canaries = canaries;
    this.passphrase = passphrase;
  }

  /** Replaces the files with a new, valid certificate. */
  renew(): void {
    this.renewals += 1;
    this.ca.issue(this.valid, this.names());
    this.install(this.valid);
  }

  /** Writes USER.pem beside the client configs. */
  issueClient(user: string, subject: string): void {
    this.ca.issueClient(user, subject);
    this.ca.write(`../${user}.pem`, this.ca.read(`${user}.pem`));
    this.canaries.addPrivateKeys(`key of ${user}`, this.ca.read(`${user}.key`));
  }

  /** Puts back the files from before the last `renew`. */
  undoRenewal(): void {
    this.renewals -= 1;
    this.install(this.valid);
  }

  /** Replaces the files with ones that no broker may load. */
  renewBadly({ key = P256, days = 90, extension = '', names = this.names(), chain = ['intermediate.crt'] }: Defect): void {
    const { ca } = this;
    ca.write('bad.ext', `subjectAltName=${names}\n${extension}\n`);
    ca.openssl('req', ...key, '-nodes', '-subj', '/CN=bad', '-keyout', 'bad.key', '-out', 'bad.csr');
    const issuer = ['-CA', 'intermediate.crt', '-CAkey', 'intermediate.key'];
    ca.openssl('x509', '-req', '-in', 'bad.csr', ...issuer, '-days', String(days), '-extfile', 'bad.ext', '-out', 'bad.crt');
    ca.write('bad.crt', ['bad.crt', ...chain].map(ca.read).join(''));
    this.install('bad');
  }

  /** @throws unless a new connection to each broker validates against the root CA, and gets the latest valid certificate */
  async expectServedBy(hosts: readonly number[]): Promise<void> {
    const expected = new X509Certificate(this.ca.read(`${this.valid}.crt`)).serialNumber;
    for (const address of hosts.map((host) => this.bed.address(host))) {
      const trust = ['-CAfile', join(this.ca.dir, 'root.crt'), '-verify_ip', address, '-verify_return_error'];
      await waitUntil(`a TLS handshake with ${address}`, HANDSHAKE_DEADLINE_MS, async () => {
        const argv = ['openssl', 's_client', '-connect', `${address}:${CLIENT_PORT}`, ...trust];
        const { code, stdout, stderr } = await this.bed.operator(argv, { timeoutMs: HANDSHAKE_DEADLINE_MS });
        if (code !== 0) return stderr;
        const served = new X509Certificate(stdout).serialNumber;
        return served === expected || `serial number ${served} instead of ${expected}`;
      });
    }
  }

  private get valid(): string {
    return `valid-${this.renewals}`;
  }

  private names(): string {
    return ALL_HOSTS.map((host) => `IP:${this.bed.address(host)}`).join();
  }

  private install(name: string): void {
    this.canaries.addPrivateKeys('TLS key', this.ca.read(`${name}.key`));
    this.ca.write('kafka.crt', this.ca.read(`${name}.crt`));
    this.ca.openssl('pkey', '-in', `${name}.key`, '-aes256', '-passout', `pass:${this.passphrase}`, '-out', 'kafka.key');
  }
}

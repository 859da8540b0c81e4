// The certificate files that the inventory's `tls` names, and what a new client connection sees of them.
import { X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import type { Bed } from '../support/bed.js';
import { CompanyCa } from '../support/company-ca.js';
import { waitUntil } from '../support/wait-until.js';
import { ALL_HOSTS } from './inventory.js';
import type { Canaries } from './canaries.js';

const CLIENT_PORT = 9093;
const HANDSHAKE_DEADLINE_MS = 60_000;

export class ListenerCertificates {
  private readonly bed: Bed;
  private readonly ca: CompanyCa;
  private readonly canaries: Canaries;
  private readonly passphrase: string;

  constructor(bed: Bed, canaries: Canaries, passphrase: string) {
    this.bed = bed;
    this.ca = new CompanyCa(join(bed.home, 'pki'));
    this.canaries = canaries;
    this.passphrase = passphrase;
  }

  /** Replaces the files with a new, valid certificate. */
  renew(): void {
    this.ca.issue('valid', ALL_HOSTS.map((host) => `IP:${this.bed.address(host)}`).join());
    this.install('valid');
  }

  /** @throws unless a new connection to each broker validates against the root CA, and gets the latest valid certificate */
  async expectServedBy(hosts: readonly number[]): Promise<void> {
    const expected = new X509Certificate(this.ca.read('valid.crt')).serialNumber;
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

  private install(name: string): void {
    this.canaries.addPrivateKeys('TLS key', this.ca.read(`${name}.key`));
    this.ca.write('kafka.crt', this.ca.read(`${name}.crt`));
    this.ca.openssl('pkey', '-in', `${name}.key`, '-aes256', '-passout', `pass:${this.passphrase}`, '-out', 'kafka.key');
  }
}

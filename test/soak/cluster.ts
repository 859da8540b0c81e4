// The cluster of a soak without a standby: four hosts, listener certificates from a company CA, and a backup.
import { join } from 'node:path';
import { writeScript } from './application/application.js';
import { writeSoakService } from './application/service.js';
import { ALL_HOSTS, inventoryText, KEY_PASSPHRASE_ENV, type DesiredState } from './inventory.js';
import { ListenerCertificates } from './listener-certificates.js';
import { Pipeline } from './pipeline/pipeline.js';
import { bootSoakBed, Site, type SoakBed } from './site.js';

export class SoakCluster extends Site {
  readonly certificates: ListenerCertificates;
  readonly backupDir: string;
  /** Runs only with --connect. */
  readonly pipeline = new Pipeline(this);

  /** Boots the hosts, with nothing installed. */
  static async boot(reportDir: string): Promise<SoakCluster> {
    const shared = await bootSoakBed(ALL_HOSTS.length, reportDir);
    const cluster = new SoakCluster(shared, shared.canaries.create('TLS key passphrase'));
    await cluster.prepareHosts();
    cluster.certificates.renew();
    return cluster;
  }

  private constructor(shared: SoakBed, passphrase: string) {
    super(shared, 'fams', ALL_HOSTS, { [KEY_PASSPHRASE_ENV]: passphrase });
    this.certificates = new ListenerCertificates(this.bed, this.canaries, passphrase);
    this.backupDir = join(this.reportDir, 'backup');
  }

  writeInventory(state: DesiredState): Promise<void> {
    if (state.application !== null) for (const write of [writeScript, writeSoakService]) write(this, state.application);
    return this.writeInventoryText(inventoryText(state, this.bed.address));
  }
}

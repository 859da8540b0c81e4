// The soak's cluster: four hosts of the test bed, their inventory, and the files that a run leaves for the checker and for debugging.
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startBed, type Bed } from '../support/bed.js';
import { Fams } from '../support/fams.js';
import { BASE, Faults } from '../support/faults.js';
import { downloadSoftware } from '../support/connect-example.js';
import { KAFKA_4_SOFTWARE, kafkaBundle } from '../support/kafka-jars.js';
import { waitUntil } from '../support/wait-until.js';
import { Canaries } from './canaries.js';
import { Cli } from './cli.js';
import { ALL_HOSTS, inventoryText, KEY_PASSPHRASE_ENV, RELEASES, SSH_PASSWORD_ENV, type DesiredState } from './inventory.js';
import { ListenerCertificates } from './listener-certificates.js';

/** systemd starts the services of these hosts at boot, and cron those of the others. */
const LINGERING_HOSTS: readonly number[] = [1, 2];

export class SoakCluster {
  readonly bed: Bed;
  readonly hosts: Faults;
  readonly cli: Cli;
  readonly canaries: Canaries;
  readonly certificates: ListenerCertificates;
  /** No file in this directory may contain a secret. */
  readonly reportDir: string;
  readonly backupDir: string;
  private readonly fams: Fams;
  private savedLogs = 0;

  /** Boots the hosts, with nothing installed. */
  static async boot(reportDir: string): Promise<SoakCluster> {
    rmSync(reportDir, { recursive: true, force: true });
    mkdirSync(reportDir, { recursive: true });
    // The test bed cannot reach a Maven repository.
    for (const version of RELEASES) await kafkaBundle({ ...KAFKA_4_SOFTWARE, version });
    const canaries = new Canaries();
    const env = { PASSWORD: canaries.create('SSH password') };
    const bed = await startBed({ hosts: ALL_HOSTS.length, rootfs: 'systemd', disk: 'loop:2500m', env });
    const cluster = new SoakCluster(bed, canaries, reportDir);
    for (const host of ALL_HOSTS) await cluster.prepareHost(host);
    cluster.certificates.renew();
    return cluster;
  }

  private constructor(bed: Bed, canaries: Canaries, reportDir: string) {
    const passphrase = canaries.create('TLS key passphrase');
    this.bed = bed;
    this.hosts = new Faults(bed);
    this.fams = new Fams(bed);
    this.fams.env = { [SSH_PASSWORD_ENV]: bed.password, [KEY_PASSPHRASE_ENV]: passphrase };
    this.cli = new Cli(this.fams, join(reportDir, 'commands.log'));
    this.canaries = canaries;
    this.certificates = new ListenerCertificates(bed, canaries, passphrase);
    this.reportDir = reportDir;
    this.backupDir = join(reportDir, 'backup');
  }

  writeInventory(state: DesiredState): Promise<void> {
    return this.fams.writeText(inventoryText(state, (host) => this.bed.address(host)));
  }

  /** For Connect and its plugin, which only the inventory names. */
  downloadSoftware(): Promise<void> {
    return downloadSoftware(this.fams);
  }

  clientProperties(user: string): string {
    return join(this.bed.home, `${user}.properties`);
  }

  /** Adds the password in the user's client config to the canaries. */
  learnPassword(user: string): void {
    const password = /password="([^"]+)"/.exec(readFileSync(this.clientProperties(user), 'utf8'))?.[1];
    if (password === undefined) throw new Error(`the client config of ${user} has no password`);
    this.canaries.add(`SCRAM password of ${user}`, Buffer.from(password));
  }

  /** Adds the current keys of the cluster CA and the nodes to the canaries. */
  async learnKeys(hosts: readonly number[]): Promise<void> {
    for (const host of hosts) {
      const pem = await this.hosts.run(host, ['sh', '-c', 'cat "$1"/conf/*.pem', 'sh', BASE]);
      this.canaries.addPrivateKeys('key of the cluster CA or a node', pem);
    }
  }

  /** Swaps the host for an empty one with the same address. */
  async loseHost(host: number): Promise<void> {
    await this.saveLogs(host);
    await this.bed.kill(host);
    await this.bed.wipe(host);
    await this.bed.boot(host);
    await this.prepareHost(host);
  }

  /** Copies the host's service logs and the arguments of its processes to the report. */
  async saveLogs(host: number): Promise<void> {
    const logs = await this.hosts.root(host, [
      'sh',
      '-c',
      '[ ! -d "$1" ] || find "$1" -type f -exec tail -v -n +1 {} +',
      'sh',
      `${BASE}/log`,
    ]);
    const processes = await this.hosts.commands(host);
    this.savedLogs += 1;
    writeFileSync(join(this.reportDir, `host-${host}.${this.savedLogs}.log`), `${processes.join('\n')}\n${logs}`);
  }

  /** Copies the logs of all hosts, and the journals of fams-ops, to the report. */
  async saveAllLogs(): Promise<void> {
    for (const host of ALL_HOSTS) await this.saveLogs(host);
    const state = join(this.bed.home, '.local', 'state');
    if (existsSync(state)) cpSync(state, join(this.reportDir, 'state'), { recursive: true });
  }

  private async prepareHost(host: number): Promise<void> {
    if (!LINGERING_HOSTS.includes(host)) return;
    await waitUntil(`logind on host ${host}`, 60_000, async () => {
      await this.hosts.root(host, ['loginctl', 'enable-linger', 'fams']);
      return true;
    });
  }
}

// One cluster on the soak's test bed: its hosts, its inventory file, and the files that a run leaves for the checker and for debugging.
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startBed, type Bed } from '../support/bed/bed.js';
import { downloadSoftware } from '../support/connect/connect-example.js';
import { Fams } from '../support/bed/fams.js';
import { Faults } from '../support/faults/faults.js';
import { KAFKA_4_SOFTWARE, kafkaBundle } from '../support/clients/kafka-jars.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { Canaries } from './canaries.js';
import { Cli } from './cli.js';
import { RELEASES, SSH_PASSWORD_ENV } from './inventory.js';

/** systemd starts the services of these hosts at boot, and cron those of the others. */
const LINGERING_HOSTS: readonly number[] = [1, 2];

/** What the clusters of one run share. */
export interface SoakBed {
  readonly bed: Bed;
  readonly canaries: Canaries;
  /** No file in this directory may contain a secret. */
  readonly reportDir: string;
}

/** Boots the hosts, with nothing installed. */
export async function bootSoakBed(hosts: number, reportDir: string): Promise<SoakBed> {
  rmSync(reportDir, { recursive: true, force: true });
  mkdirSync(reportDir, { recursive: true });
  // The test bed cannot reach a Maven repository.
  for (const version of RELEASES) await kafkaBundle({ ...KAFKA_4_SOFTWARE, version });
  const canaries = new Canaries();
  const env = { PASSWORD: canaries.create('SSH password') };
  return { bed: await startBed({ hosts, rootfs: 'systemd', disk: 'loop:2500m', env }), canaries, reportDir };
}

export class Site implements SoakBed {
  readonly name: string;
  readonly hostNumbers: readonly number[];
  /** The directory of fams-ops on each host. */
  readonly base: string;
  readonly bed: Bed;
  readonly hosts: Faults;
  readonly cli: Cli;
  readonly canaries: Canaries;
  readonly reportDir: string;
  readonly fams: Fams;
  /** Appended to each inventory. */
  monitorSection = '';
  private savedLogs = 0;

  /** @param env secrets that the inventory names, besides the SSH password */
  constructor({ bed, canaries, reportDir }: SoakBed, name: string, hostNumbers: readonly number[], env: Fams['env'] = {}) {
    this.name = name;
    this.hostNumbers = hostNumbers;
    this.base = `/home/fams/.fams-ops/${name}`;
    this.bed = bed;
    this.hosts = new Faults(bed);
    this.fams = new Fams(bed, name);
    this.fams.env = { [SSH_PASSWORD_ENV]: bed.password, ...env };
    this.cli = new Cli(this.fams, join(reportDir, 'commands.log'));
    this.canaries = canaries;
    this.reportDir = reportDir;
  }

  writeInventoryText(text: string): Promise<void> {
    return this.fams.writeText(text + this.monitorSection);
  }

  /** Sets a variable for all later commands. */
  setSecret(variable: string, value: string): void {
    this.fams.env = { ...this.fams.env, [variable]: value };
  }

  /** For Connect, its plugin and Spark, which only the inventory names. */
  downloadSoftware(): Promise<void> {
    return downloadSoftware(this.fams);
  }

  clientProperties(user: string): string {
    return join(this.bed.home, `${this.name}-${user}.properties`);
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
      const pem = await this.hosts.run(host, ['sh', '-c', 'cat "$1"/conf/*.pem', 'sh', this.base]);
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
      `${this.base}/log`,
    ]);
    const processes = await this.hosts.commands(host);
    this.savedLogs += 1;
    writeFileSync(join(this.reportDir, `host-${host}.${this.savedLogs}.log`), `${processes.join('\n')}\n${logs}`);
  }

  /** Copies the logs of all hosts, and the journals of fams-ops, to the report. */
  async saveAllLogs(): Promise<void> {
    for (const host of this.hostNumbers) await this.saveLogs(host);
    const state = join(this.bed.home, '.local', 'state');
    if (existsSync(state)) cpSync(state, join(this.reportDir, 'state'), { recursive: true });
  }

  async prepareHosts(): Promise<void> {
    for (const host of this.hostNumbers) await this.prepareHost(host);
  }

  private async prepareHost(host: number): Promise<void> {
    if (!LINGERING_HOSTS.includes(host)) return;
    await waitUntil(`logind on host ${host}`, 60_000, async () => {
      await this.hosts.root(host, ['loginctl', 'enable-linger', 'fams']);
      return true;
    });
    // A power cut must not undo it.
    await this.hosts.root(host, ['sync', '-f', '/']);
  }
}

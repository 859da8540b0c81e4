// The machine of a new user: a test bed host with systemd and sudo, but without Java, Maven or a route to the internet.
import { existsSync } from 'node:fs';
import { mkdtemp, readdir, readFile, mkdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { z } from 'zod';
import type { Bed } from '../bed/bed.js';
import { manualBlocks } from './manual-page.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const TIMEOUT_MS = 900_000;

/** The packages of the manual are in the root file systems, so without sources apt succeeds only if their names are right. */
export const REMOVE_APT_SOURCES = 'rm -rf /etc/apt/sources.list /etc/apt/sources.list.d';

const alertsSchema = z.object({ data: z.object({ alerts: z.array(z.object({ labels: z.object({ alertname: z.string() }) })) }) });

const lockSchema = z.object({ packages: z.record(z.string(), z.object({ dev: z.boolean().optional() })) });

export class Workstation {
  private readonly bed: Bed;
  private readonly host: number;

  constructor(bed: Bed, host: number) {
    [this.bed, this.host] = [bed, host];
  }

  /** Boots the machine, and installs the archive as docs/install.md describes. It also gets Node, for the tutorial's application. */
  async install(inventory: string): Promise<void> {
    const [whileConnected = '', whileOffline = ''] = manualBlocks('install.md', 'sh', 'Install without internet access');
    const [dir] = await Promise.all([this.buildArchive(whileConnected, inventory), this.boot()]);
    await this.run('mkdir kafka inventory && cat >inventory/fams.yaml', '.', inventory);
    for (const name of (await readdir(dir)).filter((file) => file.startsWith('fams-ops-')))
      await this.run(`cat >${name}`, '.', await readFile(join(dir, name)));
    await this.run(whileOffline, '.');
    await this.run('sudo cp fams-ops-*/libexec/node /usr/local/bin/', '.');
  }

  /** Boots the machine with only Node and the build of this checkout, which is much quicker than an archive. */
  async installBuild(): Promise<void> {
    const { packages } = lockSchema.parse(JSON.parse(await readFile(join(ROOT, 'package-lock.json'), 'utf8')));
    const modules = Object.keys(packages).filter((path) => path !== '' && packages[path]?.dev !== true && existsSync(join(ROOT, path)));
    const own = ['package.json', 'oclif.manifest.json', 'bin', 'dist', 'protocol', 'templates'];
    const node = ['-C', dirname(process.execPath), basename(process.execPath)];
    const file = join(this.bed.dir, 'build.tar');
    await execa('tar', ['-cf', file, '--hard-dereference', '--mode=a+rX', '-C', ROOT, ...own, ...modules, ...node]);
    await this.boot();
    const install = 'sudo tar -xC /opt; sudo ln -s /opt/node /usr/local/bin/; sudo ln -s /opt/bin/run.js /usr/local/bin/fams-ops';
    await this.run(`${install}; mkdir -p kafka/inventory`, '.', await readFile(file));
  }

  /** Runs a script as the user, and rejects at the first command that fails. @returns its output */
  async run(script: string, dir = 'kafka', input: string | Uint8Array = ''): Promise<string> {
    const argv = ['bash', '-ec', `cd ${dir}\n${script}`];
    const { code, stdout, stderr } = await this.bed.user(this.host, argv, { input, timeoutMs: TIMEOUT_MS });
    if (code !== 0) throw new Error(`exit code ${code}:\n${script}\n${stdout}${stderr}`);
    return stdout;
  }

  /** The names of the pending and firing alerts of the machine's Prometheus. */
  async alerts(): Promise<readonly string[]> {
    const { stdout } = await this.bed.user(this.host, ['curl', '-sf', 'http://localhost:9090/api/v1/alerts']);
    return alertsSchema.parse(JSON.parse(stdout)).data.alerts.map(({ labels }) => labels.alertname);
  }

  private async boot(): Promise<void> {
    await this.bed.boot(this.host, { rootfs: 'workstation' });
    await this.bed.exec(this.host, ['sh', '-ec', `${REMOVE_APT_SOURCES}; echo 'fams ALL=NOPASSWD: ALL' >/etc/sudoers.d/fams`]);
  }

  /** @returns the directory with the archive and its checksum */
  private async buildArchive(script: string, inventory: string): Promise<string> {
    const cwd = await mkdtemp(join(this.bed.dir, 'connected-'));
    await mkdir(join(cwd, 'inventory'));
    await writeFile(join(cwd, 'inventory', 'fams.yaml'), inventory);
    await execa('bash', ['-ec', script.replace('npm run', 'npm --prefix "$1" run'), 'bash', ROOT], { cwd, timeout: TIMEOUT_MS });
    return cwd;
  }
}

// Fresh test bed hosts, and the benchmark contenders that both Kafka generations share.
import { execFileSync } from 'node:child_process';
import { appendFile, readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { parseDocument } from 'yaml';
import { startBed, type Bed } from '../test/support/bed/bed.js';
import { describeRun, Fams, type CliRun } from '../test/support/bed/fams.js';
import type { Contender } from './figures.js';

const PROGRAM = fileURLToPath(new URL('../bin/run.js', import.meta.url));
const FLOOR = fileURLToPath(new URL('floor.mjs', import.meta.url));

export function assertExitCode<Result extends object>(outcome: CliRun<Result>, code = 0): CliRun<Result> {
  if (outcome.code !== code) throw new Error(describeRun(outcome));
  return outcome;
}

/** The same cluster with `connection: openssh`. */
export async function withOpenSsh(bed: Bed, fams: Fams): Promise<Fams> {
  const inventory = parseDocument(await readFile(fams.inventory, 'utf8'));
  inventory.set('connection', 'openssh');
  inventory.setIn(['ssh', 'knownHostsFile'], bed.knownHostsFile);
  const other = new Fams(bed, 'openssh');
  other.usesLauncher = fams.usesLauncher;
  await other.writeText(inventory.toString());
  return other;
}

export class FreshHosts {
  readonly bed: Bed;
  readonly fams: Fams;
  readonly hosts: readonly number[];

  private constructor(bed: Bed, hosts: readonly number[]) {
    this.bed = bed;
    this.fams = new Fams(bed);
    this.fams.usesLauncher = true;
    this.hosts = hosts;
  }

  /** Starts the hosts and creates the default inventory. @param flags for `init` */
  static async start(hosts: readonly number[], ...flags: readonly string[]): Promise<FreshHosts> {
    const fresh = new FreshHosts(await startBed({ hosts: hosts.length, rootfs: 'java', jvm: 'untuned' }), hosts);
    assertExitCode(await fresh.fams.run('init', ...flags, ...fresh.addresses()));
    await appendFile(fresh.fams.inventory, `ssh: { identityFile: ${fresh.bed.keyFile} }\n`);
    return fresh;
  }

  addresses(): readonly string[] {
    return this.hosts.map((host) => this.bed.address(host));
  }

  /** Downloads the archive once, outside the test bed; fams-ops inside the test bed reads the same cache. */
  archive(): string {
    const outcome = execFileSync(process.execPath, [PROGRAM, 'bundle', '-i', this.fams.inventory, '--json'], { encoding: 'utf8' });
    return (JSON.parse(outcome) as { result: { bundles: { path: string }[] } }).result.bundles[0]?.path ?? '';
  }

  async succeeds(argv: readonly string[]): Promise<undefined> {
    const { code, stdout, stderr } = await this.bed.operator(argv, { timeoutMs: 600_000 });
    if (code !== 0) throw new Error(`${argv[0] ?? ''}: exit ${code}\n${stdout}${stderr}`);
    return undefined;
  }

  floor(asks: 'connect' | 'metadata'): Promise<undefined> {
    return this.succeeds([process.execPath, FLOOR, this.bed.keyFile, asks, ...this.addresses()]);
  }

  /** Compares a first provision with a minimal script. Both clean up the hosts afterwards. */
  firstProvision(byHand: string, archive: string): readonly Contender[] {
    const script = async (): Promise<number> => {
      const began = performance.now();
      await this.succeeds([byHand, this.bed.keyFile, this.bed.knownHostsFile, archive, ...this.addresses()]);
      const taken = performance.now() - began;
      for (const host of this.hosts) await this.bed.ssh(host, ['kill -9 $(cat by-hand/*.pid); rm -rf by-hand']);
      return taken;
    };
    const provision = async (): Promise<number> => {
      const began = performance.now();
      assertExitCode(await this.fams.run('provision'));
      const taken = performance.now() - began;
      assertExitCode(await this.fams.run('destroy', '--confirm', 'fams', '--data'));
      return taken;
    };
    return [
      { name: 'baseline: a minimal script', run: script },
      { name: 'fams-ops provision, with all checks', run: provision },
    ];
  }

  /** Contenders for a cluster that already matches the inventory. */
  nothingToChange(): readonly Contender[] {
    const again = async (): Promise<undefined> => {
      const { result } = assertExitCode(await this.fams.run('provision'));
      if (result.changes !== 0) throw new Error(`${result.changes} changes`);
      return undefined;
    };
    return [
      { name: 'baseline: connect, one command', run: () => this.floor('connect') },
      { name: 'fams-ops provision, with the fast checks', run: again },
    ];
  }
}

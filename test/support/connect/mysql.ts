// A MySQL server in the operator's network of a test bed. Debian has only MariaDB, so it comes from conda-forge.
import { existsSync, mkdtempSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { findInPath } from '../../../scripts/tools.mjs';
import type { Availability, Bed } from '../bed/bed.js';

const PREFIX = process.env['FAMS_OPS_MYSQL'] ?? join(homedir(), '.cache', 'fams-ops-test', 'mysql');
const ADDRESS = '192.168.1.250';

const isInstalled = (): boolean => existsSync(join(PREFIX, 'bin', 'mysqld'));

export const mysqlAvailable = (): Availability =>
  isInstalled() || findInPath('micromamba') !== undefined
    ? { ok: true }
    : { ok: false, reason: 'MySQL needs micromamba, or FAMS_OPS_MYSQL with the directory of an installation' };

export class Mysql {
  private readonly bed: Bed;
  private dir = '';

  constructor(bed: Bed) {
    this.bed = bed;
  }

  /** The CA that the server has generated for its own certificate. */
  get caFile(): string {
    return join(this.dir, 'data', 'ca.pem');
  }

  async create(): Promise<void> {
    if (!isInstalled())
      await execa('micromamba', ['create', '-y', '-q', '-p', PREFIX, '-c', 'conda-forge', 'mysql-server', 'mysql-client']);
    this.dir = mkdtempSync(join(tmpdir(), 'fams-ops-mysql-'));
    const common = ['--user=root', `--datadir=${this.dir}/data`, `--log-error=${this.dir}/log`];
    await this.run('mysqld', [...common, '--initialize-insecure']);
    const listeners = [`--socket=${this.dir}/socket`, `--bind-address=${ADDRESS}`, '--mysqlx=OFF', '--skip-name-resolve'];
    await this.run('mysqld', [...common, ...listeners, '--performance-schema=OFF', '--daemonize']);
  }

  async remove(): Promise<void> {
    await this.run('mysqladmin', ['-uroot', `--socket=${this.dir}/socket`, 'shutdown']).catch(() => undefined);
    await this.bed.operator(['rm', '-rf', this.dir]);
  }

  /** @returns one line per row */
  async sql(statements: string): Promise<readonly string[]> {
    const output = await this.run('mysql', ['-uroot', `--socket=${this.dir}/socket`, '--batch', '--skip-column-names'], statements);
    return output.split('\n').filter((line) => line !== '');
  }

  private async run(program: string, args: readonly string[], input = ''): Promise<string> {
    const argv = [join(PREFIX, 'bin', program), '--no-defaults', ...args];
    const { code, stdout, stderr } = await this.bed.operator(argv, { input, timeoutMs: 300_000 });
    if (code !== 0) throw new Error(`${program}: exit ${code}: ${stderr}`);
    return stdout;
  }
}

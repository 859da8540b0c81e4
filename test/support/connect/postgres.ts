// A PostgreSQL server in the operator's network of a test bed, from Debian's package.
import { chmodSync, mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findInPath } from '../../../scripts/tools.mjs';
import type { Availability, Bed } from '../bed/bed.js';

const RELEASES = '/usr/lib/postgresql';
const ADDRESS = '192.168.1.250';
/** PostgreSQL refuses to run as root. */
const AS_NOBODY = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'];

export const postgresAvailable = (): Availability =>
  findInPath('pg_createcluster') === undefined ? { ok: false, reason: 'PostgreSQL is not installed' } : { ok: true };

export class Postgres {
  private readonly bed: Bed;
  private readonly port: string;
  private dir = '';

  constructor(bed: Bed, port = 5432) {
    this.bed = bed;
    this.port = String(port);
  }

  async create(database: string): Promise<void> {
    this.dir = mkdtempSync(join(tmpdir(), 'fams-ops-postgres-'));
    chmodSync(this.dir, 0o777);
    await this.run('initdb', ['-D', 'data', '-U', 'postgres', '--auth-local=trust', '--no-sync']);
    await this.bed.operator(['tee', '-a', join(this.dir, 'data/pg_hba.conf')], { input: 'host all all samenet scram-sha-256\n' });
    await this.start();
    await this.sql('postgres', `CREATE DATABASE ${database}`);
  }

  async start(): Promise<void> {
    const settings = `-p ${this.port} -c fsync=off -c listen_addresses=${ADDRESS} -c unix_socket_directories=${this.dir} -c wal_level=logical -c wal_sender_timeout=15s`;
    await this.run('pg_ctl', ['-D', 'data', '-l', 'log', '-o', settings, 'start']);
  }

  async stop(): Promise<void> {
    await this.run('pg_ctl', ['-D', 'data', '-m', 'fast', 'stop']);
  }

  async remove(): Promise<void> {
    await this.run('pg_ctl', ['-D', 'data', '-m', 'immediate', 'stop']).catch(() => undefined);
    await this.bed.operator(['rm', '-rf', this.dir]);
  }

  /** Stops the server processes of the sessions that match, which leaves their connections open. @returns what continues them */
  async freezeSessions(condition: string): Promise<() => Promise<unknown>> {
    const pids = await this.sql('postgres', `SELECT pid FROM pg_stat_activity WHERE ${condition}`);
    const signal = (name: string): Promise<unknown> => this.bed.operator(['sh', '-c', `kill -${name} "$@"`, 'sh', ...pids]);
    if (pids.length === 0) throw new Error(`no session has ${condition}`);
    await signal('STOP');
    return () => signal('CONT');
  }

  /** @returns one line per row */
  async sql(database: string, statements: string): Promise<readonly string[]> {
    const output = await this.run(
      'psql',
      ['-h', this.dir, '-p', this.port, '-U', 'postgres', '-d', database, '-qAt', '-v', 'ON_ERROR_STOP=1'],
      statements,
    );
    return output.split('\n').filter((line) => line !== '');
  }

  private async run(program: string, args: readonly string[], input = ''): Promise<string> {
    const release = Math.max(...readdirSync(RELEASES).map(Number));
    const argv = [...AS_NOBODY, 'env', '-C', this.dir, `${RELEASES}/${release}/bin/${program}`, ...args];
    const { code, stdout, stderr } = await this.bed.operator(argv, { input, timeoutMs: 120_000 });
    if (code !== 0) throw new Error(`${program}: exit ${code}: ${stderr}`);
    return stdout;
  }
}

// The two PostgreSQL servers of the pipeline, the writes to the first, and the observation of both and of `fams-ops connectors`.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { adminKcatFlags } from '../../support/clients/kafka-4-client.js';
import { Kcat } from '../../support/clients/kcat.js';
import { Postgres } from '../../support/connect/postgres.js';
import { waitUntil } from '../../support/runner/wait-until.js';
import type { Log } from '../converge.js';
import type { Site } from '../site.js';
import { DATABASE_PASSWORD_ENV, DEAD_LETTER_TOPIC, ORDERS_TOPIC, PORTS, type End } from './inventory.js';
import { compareRows, judgeReports, type Report } from './judge.js';

const ENDS = ['source', 'sink'] as const;
const PACE_MS = { write: 2000, sample: 4000, report: 15_000 };
const CATCH_UP_MS = 300_000;

const TABLES = `CREATE ROLE pipeline LOGIN REPLICATION;
  CREATE TABLE orders (id serial PRIMARY KEY, item text NOT NULL);
  CREATE TABLE heartbeat AS SELECT 1 AS id, now() AS at;
  ALTER TABLE heartbeat ADD PRIMARY KEY (id);
  GRANT ALL ON orders, heartbeat TO pipeline;`;

/** Leaves the large rows alone, whose unchanged content PostgreSQL would not send. */
const CHANGES = `INSERT INTO orders (item) SELECT md5(random()::text) FROM generate_series(1, 3);
  UPDATE orders SET item = md5(item) WHERE id = (SELECT max(id) - 7 FROM orders) AND length(item) = 32;
  DELETE FROM orders WHERE id = (SELECT max(id) - 20 FROM orders) AND length(item) = 32;`;

const POSITION = { source: 'SELECT confirmed_flush_lsn FROM pg_replication_slots', sink: 'SELECT max(id) FROM orders' };

const connectorsSchema = z.object({
  connectors: z.array(z.object({ name: z.string(), status: z.string(), message: z.string(), dropped: z.number().nullable() })),
});

export class Pipeline {
  readonly servers: Readonly<Record<End, Postgres>>;
  private readonly site: Site;
  private readonly began = performance.now();
  private readonly deliveries: Record<End, number[]> = { source: [], sink: [] };
  private readonly reports: Report[] = [];
  private readonly failures = new Set<string>();
  private readonly over = new AbortController();
  private loops: readonly Promise<void>[] = [];
  private log: Log = () => undefined;
  private malformed = 0;
  private exists = false;

  constructor(site: Site) {
    this.site = site;
    this.servers = { source: new Postgres(site.bed, PORTS.source), sink: new Postgres(site.bed, PORTS.sink) };
  }

  sql(end: End, statements: string): Promise<readonly string[]> {
    return this.servers[end].sql('shop', statements);
  }

  async createDatabases(): Promise<void> {
    this.exists = true;
    for (const end of ENDS) {
      await this.servers[end].create('shop');
      await this.sql(end, TABLES);
    }
    await this.sql('source', `CREATE PUBLICATION dbz_publication FOR TABLE orders, heartbeat; ${CHANGES}`);
    await this.changePassword();
  }

  /** Changes it in both databases, and in the environment of fams-ops. */
  async changePassword(): Promise<void> {
    const password = this.site.canaries.create('database password');
    for (const end of ENDS) await this.sql(end, `ALTER ROLE pipeline PASSWORD '${password}'`);
    this.site.setSecret(DATABASE_PASSWORD_ENV, password);
  }

  async start(log: Log): Promise<void> {
    this.log = log;
    this.loops = [
      // Statements fail while their server is down.
      this.every(PACE_MS.write, () => this.sql('source', CHANGES).catch(() => undefined)),
      ...ENDS.map((end) => this.every(PACE_MS.sample, this.samplerOf(end))),
      this.every(PACE_MS.report, () => this.report()),
    ];
    await this.expectProgress();
  }

  /** @returns false if the cluster does not accept the record at this moment */
  async writeMalformedRecord(): Promise<boolean> {
    const file = join(this.site.bed.home, 'malformed.txt');
    writeFileSync(file, 'not JSON\n');
    const isWritten = (await this.site.cli.run('topics', 'produce', ORDERS_TOPIC, file)).code === 0;
    if (isWritten) this.malformed += 1;
    return isWritten;
  }

  async expectProgress(): Promise<void> {
    const [newest = ''] = await this.sql('source', POSITION.sink);
    await waitUntil(`row ${newest} to reach the second database`, CATCH_UP_MS, async () => {
      const [copied = ''] = await this.sql('sink', POSITION.sink);
      return Number(copied) >= Number(newest) || `its newest row is ${copied}`;
    });
  }

  /** Stops the writes. @returns the problems of the whole run */
  async check(): Promise<readonly string[]> {
    await this.stop();
    const rowsOf = (end: End): Promise<readonly string[]> => this.sql(end, 'SELECT id, md5(item) FROM orders');
    const rows = await rowsOf('source');
    await waitUntil(
      'the two tables to be equal',
      CATCH_UP_MS,
      async () => compareRows(rows, await rowsOf('sink')).join('; ') || true,
    ).catch((error: unknown) => this.failures.add(String(error)));
    const { connectors } = connectorsSchema.parse(await this.site.cli.succeed('connectors'));
    for (const { name, dropped } of connectors) if (dropped !== 0) this.failures.add(`the ${name} has skipped ${String(dropped)} records`);
    const deadLetters = await this.countDeadLetters();
    if (deadLetters < this.malformed) this.failures.add(`${this.malformed} malformed records, but ${deadLetters} dead letters`);
    this.log(`pipeline: ${rows.length} rows, ${deadLetters} dead letters, ${this.reports.length} reports of the connectors`);
    return [...this.failures, ...judgeReports(this.deliveries, this.reports)];
  }

  async remove(): Promise<void> {
    await this.stop();
    if (this.exists) for (const end of ENDS) await this.servers[end].remove();
  }

  private async countDeadLetters(): Promise<number> {
    const kcat = new Kcat(this.site.bed, [1], 9094, await adminKcatFlags(this.site.bed));
    return (await kcat.consume(DEAD_LETTER_TOPIC)).length;
  }

  private async stop(): Promise<void> {
    this.over.abort();
    await Promise.all(this.loops);
  }

  private now(): number {
    return performance.now() - this.began;
  }

  private async every(pauseMs: number, work: () => Promise<unknown>): Promise<void> {
    const { signal } = this.over;
    while (!signal.aborted) {
      await work().catch((error: unknown) => this.failures.add(String(error)));
      await sleep(pauseMs, undefined, { signal }).catch(() => undefined);
    }
  }

  private samplerOf(end: End): () => Promise<void> {
    let last = '';
    return async () => {
      const [position = last] = await this.sql(end, POSITION[end]).catch(() => []);
      if (position !== last) this.deliveries[end].push(this.now());
      last = position;
    };
  }

  private async report(): Promise<void> {
    const from = this.now();
    const { result } = await this.site.cli.run('connectors');
    const connectors = connectorsSchema.safeParse(result).data?.connectors ?? [];
    const before = this.reports.at(-1)?.statuses ?? {};
    for (const { name, status, message } of connectors)
      if (status !== (before[name]?.status ?? 'ok')) this.log(`${name} is ${status}: ${message}`);
    this.reports.push({ from, to: this.now(), statuses: Object.fromEntries(connectors.map((one) => [one.name, one])) });
  }
}

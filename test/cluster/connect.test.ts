// docs/connect.md against a real PostgreSQL. Rows are inserted during every fault; kcat and psql judge the result.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import {
  CONNECT_EXAMPLE,
  CONNECT_INVENTORY,
  CONNECT_PAGE,
  createExampleDatabases,
  downloadSoftware,
  FIRST_PASSWORD,
  hostOfSourceTask,
  killWorker,
  ORDERS_TOPIC,
} from '../support/connect/connect-example.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { fromManual } from '../support/manual/manual-page.js';
import { Postgres, postgresAvailable } from '../support/connect/postgres.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const SECOND_PASSWORD = 'second $pa"ss\\word';
/** The checks that may warn until restarted tasks have caught up. */
const RECOVERING = ['connect.tasks', 'kafka.lag'];
const FLOW_MS = 300_000;
const INSERT_PACE_MS = 300;

const changeSchema = z.object({ payload: z.object({ after: z.object({ id: z.number() }) }) });
const { connectors } = CONNECT_EXAMPLE.connect;

const options = { hosts: 3, generation: KAFKA_4, inventory: CONNECT_INVENTORY, needs: postgresAvailable(), timeout: 900_000 };

describeCluster('Kafka Connect', { ...options, deploy: 'nothing' }, ({ bed, fams, kcatOn }) => {
  const postgres = new Postgres(bed);
  const kcat = kcatOn(1);
  const idsIn = async (database: string, table: string): Promise<readonly number[]> =>
    (await postgres.sql(database, `SELECT id FROM ${table} ORDER BY id`)).map(Number);
  const idsInTopic = async (): Promise<readonly number[]> =>
    (await kcat.consume(ORDERS_TOPIC)).map((line) => changeSchema.parse(JSON.parse(line)).payload.after.id).toSorted((a, b) => a - b);
  const insert = (): Promise<unknown> => postgres.sql('shop', "INSERT INTO orders (item) SELECT 'book' FROM generate_series(1, 5)");
  const withConnectors = (changed: typeof connectors): TestInventory => ({ connect: { connectors: changed } });
  const findings = async (): Promise<string> => JSON.stringify((await fams.run('connectors')).result.connectors);

  async function awaitCopy(): Promise<readonly number[]> {
    await insert();
    const rows = await idsIn('shop', 'orders');
    await waitUntil(
      'the sink to copy every row',
      FLOW_MS,
      async () => (await idsIn('reports', 'db_public_orders')).length === rows.length || findings(),
    );
    return rows;
  }

  /** The invariant: every row reaches the topic exactly once and the sink's table, without a manual restart. */
  async function expectExactlyOnceDuring(fault: () => Promise<unknown>): Promise<void> {
    const over = new AbortController();
    const inserting = (async (): Promise<void> => {
      // An insert fails while the database is down.
      while (!over.signal.aborted) await Promise.allSettled([insert(), sleep(INSERT_PACE_MS)]);
    })();
    try {
      await fault();
    } finally {
      over.abort();
      await inserting;
    }
    const rows = await awaitCopy();
    expect(await idsInTopic()).toEqual(rows);
    await fams.healthy(FLOW_MS);
  }

  beforeAll(async () => {
    await downloadSoftware(fams);
    await createExampleDatabases(postgres);
  }, 900_000);
  afterAll(() => postgres.remove());

  it('is added to a running cluster without a broker restart, and copies a table', async () => {
    await fams.writeInventory({ hosts: CONNECT_EXAMPLE.hosts.slice(0, 1), connect: undefined });
    await fams.succeed('provision');
    await clientCertificate(bed);
    const before = await fams.processes();
    await fams.writeInventory();
    expect(JSON.stringify((await fams.run('provision')).error)).toContain('ORDERS_DB_PASSWORD is not set');
    await insert();
    fams.env = { ORDERS_DB_PASSWORD: FIRST_PASSWORD };
    await fams.succeed(...fromManual(CONNECT_PAGE, 'provision'));
    fams.env = {};
    expect(await fams.processes()).toEqual(expect.arrayContaining([...before]));
    await expectExactlyOnceDuring(() => fams.succeed(...fromManual(CONNECT_PAGE, 'connectors restart orders-db')));
    const listed = await fams.succeed(...fromManual(CONNECT_PAGE, 'connectors'));
    expect(listed.result.connectors.map(({ name, status }) => `${name} ${status}`)).toEqual(['orders-copy ok', 'orders-db ok']);
    await fams.succeed(...fromManual(CONNECT_PAGE, 'connectors show orders-db'));
    await fams.succeed(...fromManual(CONNECT_PAGE, 'logs connect'));
    expect((await fams.succeed('provision')).result.changes).toBe(0);
  });

  it('refuses bad input before any restart', async () => {
    const before = await fams.processes();
    const changed = (config: Record<string, string>): TestInventory =>
      withConnectors(connectors.map((one, i) => (i === 0 ? { ...one, config: { ...one.config, ...config } } : one)));
    const cases: readonly (readonly [TestInventory, string])[] = [
      [changed({ 'connector.class': 'io.debezium.connector.postgresql.PostgressConnector' }), 'Did you mean'],
      [changed({ 'database.dbname': 'shp' }), 'does not exist'],
      [{ connect: { plugins: CONNECT_EXAMPLE.connect.plugins.slice(1) } }, 'Keep its plugin'],
    ];
    for (const [inventory, message] of cases) {
      await fams.writeInventory(inventory);
      expect(JSON.stringify((await fams.run('provision')).error)).toContain(message);
    }
    await fams.writeInventory();
    expect(await fams.processes()).toEqual(before);
    expect((await fams.succeed('plan')).result.changes).toBe(0);
  });

  it('reports an open REST API and a missing secret, and provision repairs both', async () => {
    const script = 'cd ~/.fams-ops/fams/conf && sed -i s/auth=required/auth=none/ connect.properties && rm connect-secrets/orders-copy@*';
    await bed.user(2, ['sh', '-c', script]);
    await killWorker(bed, 2);
    await waitUntil('both findings', FLOW_MS, async () => {
      const { stdout } = await fams.run('verify', '--only', 'connect.access', '--only', 'connect.connectors');
      return (stdout.includes('accepts clients without a certificate') && stdout.includes('connection.password is missing')) || stdout;
    });
    await expectExactlyOnceDuring(() => fams.succeedDespite(RECOVERING, 'provision', '--yes'));
    const anonymous = await bed.operator(['curl', '-sk', `https://${bed.address(2)}:8083/connectors`]);
    expect([anonymous.code === 0, anonymous.stdout]).toEqual([false, '']);
  });

  it('survives the power-off of a host, and the kill of a worker', () =>
    expectExactlyOnceDuring(async () => {
      const host = await hostOfSourceTask(fams);
      await bed.kill(host);
      await waitUntil('the other worker to take over', FLOW_MS, async () => (await hostOfSourceTask(fams)) === 5 - host || findings());
      await bed.boot(host);
      await fams.run('start');
      await killWorker(bed, await hostOfSourceTask(fams));
    }));

  it('reports the root cause while the database is down, and recovers by itself', () =>
    expectExactlyOnceDuring(async () => {
      await postgres.stop();
      await waitUntil('a finding with the cause', FLOW_MS, async () => (await findings()).includes('Connection refused') || findings());
      await postgres.start();
    }));

  it('keeps the old secret until a new one is valid, and leaks neither', async () => {
    await expectExactlyOnceDuring(async () => {
      fams.env = { ORDERS_DB_PASSWORD: SECOND_PASSWORD };
      expect(JSON.stringify(await fams.fail(1, 'COMMAND_FAILED', 'provision'))).toContain('password authentication failed');
      await postgres.sql('shop', `ALTER ROLE debezium PASSWORD '${SECOND_PASSWORD}'`);
      await fams.succeed('provision');
      fams.env = {};
    });
    const texts = await Promise.all([
      ...['configs', 'offsets', 'status'].map(async (topic) => (await kcat.dump(`fams-ops-connect-${topic}`)).join()),
      ...[2, 3].map(async (host) => (await bed.user(host, ['sh', '-c', 'cat ~/.fams-ops/fams/log/connect.*'])).stdout),
      fams.succeed('connectors', 'show', 'orders-db').then(({ stdout }) => stdout),
    ]);
    expect(texts.map((text) => [text.includes('orders-db'), /change-me|second \$pa/.test(text)])).toEqual(texts.map(() => [true, false]));
  });

  it('replaces a plugin, also if provision is killed between the workers', () =>
    expectExactlyOnceDuring(async () => {
      const plugins = ['io.debezium:debezium-connector-postgres:3.6.0.Final', ...CONNECT_EXAMPLE.connect.plugins.slice(1)];
      fams.baseInventory = [...fams.baseInventory, { connect: { plugins } }];
      await fams.writeInventory();
      await downloadSoftware(fams);
      await fams.killAt(/changed +restart connect/, 'provision', '--yes');
      await fams.succeedDespite(RECOVERING, 'provision', '--yes');
      expect((await fams.succeed('plan')).result.changes).toBe(0);
    }));

  it('continues from the offsets of a backup in a rebuilt cluster', async () => {
    const backup = join(bed.home, 'backup');
    await fams.writeInventory(withConnectors(connectors.map((one) => ({ ...one, state: 'stopped' }))));
    await fams.succeed('provision');
    await fams.succeed('backup', backup);
    await fams.succeed('destroy', '--confirm', 'fams', '--data');
    await insert();
    fams.env = { ORDERS_DB_PASSWORD: SECOND_PASSWORD };
    await fams.succeed('provision');
    await clientCertificate(bed);
    const { result } = await fams.succeed('restore', backup, '--yes');
    expect(result.topics.map(({ name }) => name)).toEqual([ORDERS_TOPIC]);
    expect([result.connectors, result.groups.map(({ name }) => name)]).toEqual([['orders-db'], ['connect-orders-copy']]);
    expect(result.notes.join()).toContain('may no longer be able to replay');
    await fams.writeInventory();
    await expectExactlyOnceDuring(() => fams.succeedDespite(RECOVERING, 'provision'));
  });

  it('takes a new snapshot after a reset, and removes a connector only on request', async () => {
    const rows = await idsIn('shop', 'orders');
    await fams.succeed(...fromManual(CONNECT_PAGE, 'connectors reset orders-db'), '--yes');
    await waitUntil('a second snapshot', FLOW_MS, async () => (await idsInTopic()).length >= 2 * rows.length || findings());
    expect(await idsInTopic()).toEqual(rows.flatMap((id) => [id, id]));
    await fams.writeInventory(withConnectors(connectors.slice(1)));
    const kept = await fams.exitWith(3, 'provision');
    expect(kept.result.notes.join()).toContain('--remove-connector orders-db');
    const removed = await fams.succeed(...fromManual(CONNECT_PAGE, 'provision --remove-connector orders-db'), '--yes');
    await postgres.sql('shop', /SELECT pg_drop_replication_slot\('\w+'\)/.exec(removed.result.notes.join())?.[0] ?? 'no statement');
    expect((await fams.succeed('connectors')).result.connectors.map(({ name }) => name)).toEqual(['orders-copy']);
    expect((await bed.user(2, ['sh', '-c', 'ls -R ~/.fams-ops/fams/conf'])).stdout).not.toContain('orders-db');
  });
});

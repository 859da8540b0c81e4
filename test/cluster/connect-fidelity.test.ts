// With the first example of docs/connect.md, the copy of a table equals its source, or a connector says why not. psql judges.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import {
  CONNECT_EXAMPLE,
  CONNECT_INVENTORY,
  createExampleDatabases,
  downloadSoftware,
  FIRST_PASSWORD,
  ORDERS_TOPIC,
} from '../support/connect/connect-example.js';
import { Postgres, postgresAvailable } from '../support/connect/postgres.js';
import { waitUntil } from '../support/runner/wait-until.js';

const FLOW_MS = 90_000;
/** The checks that may warn until restarted tasks have caught up, or that report an earlier test's TRUNCATE. */
const RECOVERING = ['connect.tasks', 'connect.records', 'kafka.lag'];

const inventory: TestInventory = { ...CONNECT_INVENTORY, hosts: hostsWith([], [['controller', 'kafka', 'connect']]) };
const options = { hosts: 1, generation: KAFKA_4, inventory, needs: postgresAvailable(), timeout: 600_000 };

describeCluster('the copy of a table', { ...options, deploy: 'nothing' }, ({ bed, fams }) => {
  const postgres = new Postgres(bed);
  const findings = async (): Promise<string> => JSON.stringify((await fams.run('connectors')).result.connectors);
  const rowsIn = (database: string, table: string): Promise<string> =>
    postgres
      .sql(database, `SELECT id, left(item, 40), length(item), quote_nullable(note), price::float8 FROM ${table} ORDER BY id`)
      .then(String, String);

  async function expectCopyAfter(statements: string): Promise<void> {
    await postgres.sql('shop', statements);
    const rows = await rowsIn('shop', 'orders');
    await waitUntil(`the rows ${rows}`, FLOW_MS, async () => {
      const copied = await rowsIn('reports', 'db_public_orders');
      return copied === rows || `${copied}; ${await findings()}`;
    });
  }

  const awaitFinding = (text: string): Promise<unknown> =>
    waitUntil(text, FLOW_MS, async () => {
      const { stdout } = await fams.run('verify', '--only', 'connect.tasks', '--only', 'connect.records');
      return stdout.includes(text) || stdout;
    });

  async function provision(config: Readonly<Record<string, string>>, more: TestInventory = {}): Promise<void> {
    const connectors = CONNECT_EXAMPLE.connect.connectors.map((one, i) =>
      i === 0 ? { ...one, config: { ...one.config, ...config } } : one,
    );
    await fams.writeInventory({ connect: { connectors } }, more);
    await fams.succeedDespite(RECOVERING, 'provision', '--yes');
  }

  beforeAll(async () => {
    await downloadSoftware(fams);
    await createExampleDatabases(postgres);
    await postgres.sql('shop', "ALTER TABLE orders ADD note text DEFAULT 'none', ADD price numeric(10, 2)");
    await postgres.sql('shop', "INSERT INTO orders (item) VALUES ('first')");
    fams.env = { ORDERS_DB_PASSWORD: FIRST_PASSWORD };
    await provision({});
    await expectCopyAfter("INSERT INTO orders (item) VALUES ('second')");
  }, 900_000);
  afterAll(() => postgres.remove());

  it('loses the rows before a TRUNCATE, and keeps those after it', () =>
    expectCopyAfter("TRUNCATE orders; INSERT INTO orders (item) SELECT 'book' FROM generate_series(1, 5)"));

  it('has null in a column with a default', () => expectCopyAfter("INSERT INTO orders (item, note) VALUES ('ink', NULL)"));

  it('keeps a large value that an UPDATE leaves unchanged', async () => {
    await expectCopyAfter("INSERT INTO orders (item) SELECT string_agg(md5(n::text), '') FROM generate_series(1, 1000) n");
    await expectCopyAfter('UPDATE orders SET price = 5');
    await fams.succeed('connectors');
  });

  it('is reported after a migration has replaced the table, and is equal after the remedy', async () => {
    const swap = 'CREATE TABLE copy (LIKE orders INCLUDING ALL); INSERT INTO copy SELECT * FROM orders; ALTER TABLE orders RENAME TO old';
    await postgres.sql('shop', `${swap}; ALTER TABLE copy RENAME TO orders; GRANT SELECT ON orders TO debezium`);
    await postgres.sql('shop', "INSERT INTO orders (item) VALUES ('unseen')");
    await awaitFinding('copies no change of public.orders');
    await postgres.sql('shop', 'ALTER PUBLICATION orders ADD TABLE orders');
    await postgres.sql('reports', 'TRUNCATE db_public_orders');
    await fams.succeed('connectors', 'reset', 'orders-db', '--yes');
    await expectCopyAfter("INSERT INTO orders (item) VALUES ('seen')");
    await fams.succeed('connectors');
  });

  it('stops before a value that cannot be converted, and continues with the remedy', async () => {
    await postgres.sql('shop', "INSERT INTO orders (item, price) VALUES ('pen', 'NaN')");
    await awaitFinding('decimal.handling.mode: double');
    expect(await rowsIn('reports', 'db_public_orders')).not.toContain('pen');
    await provision({ 'decimal.handling.mode': 'double' });
    await expectCopyAfter("INSERT INTO orders (item) VALUES ('cap')");
  });

  it.each([
    ['is compacted', { partitions: 1, config: { 'cleanup.policy': 'compact' } }],
    ['has 2 partitions', { partitions: 2, config: { 'cleanup.policy': 'compact' } }],
  ])('is reported after a TRUNCATE if the topic %s, and is equal after the remedy', async (reason, topic) => {
    await provision({ 'decimal.handling.mode': 'double' }, { topics: [{ name: ORDERS_TOPIC, ...topic }] });
    await postgres.sql('shop', "TRUNCATE orders; INSERT INTO orders (item) VALUES ('later')");
    await awaitFinding(`was not applied, because the topic ${reason}`);
    await postgres.sql('reports', 'TRUNCATE db_public_orders');
    // The skipped event is reported for a day.
    await fams.exitWith(3, 'connectors', 'reset', 'orders-db', '--yes');
    await expectCopyAfter("INSERT INTO orders (item) VALUES ('last')");
  });
});

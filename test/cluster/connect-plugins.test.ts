// Both examples of docs/connect.md, each copied for a second table, against real PostgreSQL and MySQL servers. kcat and the databases'
// own clients judge the result.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import {
  CONNECT_INVENTORY,
  CONNECT_PAGE,
  createExampleDatabases,
  downloadSoftware,
  exampleIn,
  FIRST_PASSWORD,
} from '../support/connect/connect-example.js';
import type { ConnectorEntry } from '../support/connect/connect-inventory.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { fromManual, manualBlocks } from '../support/manual/manual-page.js';
import { Mysql, mysqlAvailable } from '../support/connect/mysql.js';
import { Postgres, postgresAvailable } from '../support/connect/postgres.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const FLOW_MS = 300_000;
/** The checks that may warn until restarted tasks have caught up. */
const RECOVERING = ['connect.tasks', 'kafka.lag'];
const PASSWORDS = { ORDERS_DB_PASSWORD: FIRST_PASSWORD, SHOP_DB_PASSWORD: FIRST_PASSWORD };
const PRODUCTS_TOPIC = 'mysql.shop.products';

const [postgresYaml = '', mysqlYaml = ''] = manualBlocks(CONNECT_PAGE, 'yaml');
const [postgresSql = ''] = manualBlocks(CONNECT_PAGE, 'sql', 'From a PostgreSQL table to another database');
const [mysqlSql = ''] = manualBlocks(CONNECT_PAGE, 'sql', 'From a MySQL table to a topic');
const [dropSlotSql = ''] = manualBlocks(CONNECT_PAGE, 'sql', 'Recover from a lost replication slot');
const examples = [postgresYaml, mysqlYaml].map(exampleIn);
const copies = [postgresYaml.replaceAll('orders', 'customers'), mysqlYaml.replaceAll('products', 'brands')].map(exampleIn);
const connectorsIn = (inventories: typeof examples): readonly ConnectorEntry[] => inventories.flatMap(({ connect }) => connect.connectors);
/** The statements after the empty line are those of the table. */
const statementsFor = (sql: string, table: string, copy: string): string => sql.slice(sql.indexOf('\n\n')).replaceAll(table, copy);

const inventory: TestInventory = {
  ...CONNECT_INVENTORY,
  hosts: hostsWith([], [['controller', 'kafka'], ['connect']]),
  users: [
    { name: 'cdc', manage: examples.flatMap(({ users }) => users.flatMap(({ manage = [] }) => manage)) },
    { name: 'reporting', read: ['db.*'] },
  ],
  connect: { heap: '512m', plugins: examples.flatMap(({ connect }) => connect.plugins) },
};

const changeSchema = z.object({ payload: z.object({ after: z.looseObject({ id: z.number() }) }) });
const needs = postgresAvailable().ok ? mysqlAvailable() : postgresAvailable();

describeCluster(
  'Connect plugins',
  { hosts: 3, generation: KAFKA_4, inventory, needs, deploy: 'nothing', timeout: 1_200_000 },
  ({ bed, fams, faults, kcatOn }) => {
    const [postgres, mysql, kcat] = [new Postgres(bed), new Mysql(bed), kcatOn(1)];
    const truststore = join(bed.home, 'mysql.p12');
    let connectors = connectorsIn(examples);

    const write = (...more: readonly TestInventory[]): Promise<void> =>
      fams.writeInventory({ connect: { connectors: [...connectors] } }, ...more);
    const change = (name: string, config: ConnectorEntry['config'], more: Partial<ConnectorEntry> = {}): void => {
      connectors = connectors.map((one) => (one.name === name ? { ...one, ...more, config: { ...one.config, ...config } } : one));
    };
    async function provision(...flags: readonly string[]): Promise<readonly string[]> {
      await write();
      const { result } = await fams.succeedDespite(RECOVERING, 'provision', '--yes', ...flags);
      await clientCertificate(bed);
      return result.notes;
    }
    const findings = async (): Promise<string> => JSON.stringify((await fams.run('connectors')).result.connectors);
    const recordsIn = async (topic: string): Promise<readonly string[]> =>
      (await kcat.metadata()).topics.some((one) => one.topic === topic) ? kcat.consume(topic) : [];
    const rowsIn = async (topic: string): Promise<readonly z.output<typeof changeSchema>['payload']['after'][]> =>
      (await recordsIn(topic)).map((line) => changeSchema.parse(JSON.parse(line)).payload.after);

    /** Adds a row, and expects every row of the table in the topic once. */
    async function expectMysqlCopy(table: string): Promise<void> {
      const ids = (await mysql.sql(`INSERT INTO shop.${table} (name) VALUES ('pen'); SELECT id FROM shop.${table} ORDER BY id`)).map(
        Number,
      );
      const copied = async (): Promise<readonly number[]> => (await rowsIn(`mysql.shop.${table}`)).map(({ id }) => id);
      await waitUntil(`the last row of ${table}`, FLOW_MS, async () => (await copied()).includes(Math.max(...ids)) || findings());
      expect((await copied()).toSorted((a, b) => a - b)).toEqual(ids);
    }

    async function expectPostgresCopy(table: string): Promise<void> {
      const rows = await postgres.sql('shop', `INSERT INTO ${table} (item) VALUES ('book'); SELECT id, item FROM ${table} ORDER BY id`);
      await waitUntil(`the copy of ${table}`, FLOW_MS, async () => {
        const copied = await postgres.sql('reports', `SELECT id, item FROM db_public_${table} ORDER BY id`).catch(String);
        return String(copied) === String(rows) || String(copied);
      });
    }

    beforeAll(async () => {
      await downloadSoftware(fams);
      await createExampleDatabases(postgres);
      await postgres.sql('shop', statementsFor(postgresSql, 'orders', 'customers'));
      await mysql.create();
      await mysql.sql(`${mysqlSql}${statementsFor(mysqlSql, 'products', 'brands')} INSERT INTO shop.products (name) VALUES ('ink');`);
      fams.env = PASSWORDS;
    }, 900_000);
    afterAll(async () => {
      await postgres.remove();
      await mysql.remove();
    });

    it('runs both examples', async () => {
      await provision();
      await expectPostgresCopy('orders');
      await expectMysqlCopy('products');
      expect((await fams.succeed('plan')).result.changes).toBe(0);
    });

    it("refuses a copy on the first source's replication slot, and runs the copies that the manual describes", async () => {
      connectors = connectorsIn([...examples, ...copies]);
      change('customers-db', { 'slot.name': 'orders' });
      await write();
      expect(JSON.stringify(await fams.fail(2, 'INVENTORY_INVALID', 'provision'))).toContain('also uses the replication slot orders');
      change('customers-db', { 'slot.name': 'customers' });
      // As in Debezium's own examples, this names a broker and no TLS settings.
      change('brands-db', { 'schema.history.internal.kafka.bootstrap.servers': `${bed.address(1)}:9093` });
      expect((await provision()).join()).toContain('is ignored');
      for (const table of ['orders', 'customers']) await expectPostgresCopy(table);
      for (const table of ['products', 'brands']) await expectMysqlCopy(table);
      expect((await bed.user(2, ['sh', '-c', 'cat ~/.fams-ops/fams/log/connect.*'])).stdout).not.toMatch(
        /OutOfMemoryError|Unable to register metrics/,
      );
    });

    it('connects signals and notifications, reads a binary secret file, and keeps a large dead letter', async () => {
      await execa('keytool', ['-importcert', '-noprompt', '-file', mysql.caFile, '-keystore', truststore, '-storepass', FIRST_PASSWORD]);
      change('brands-db', { 'signal.enabled.channels': 'kafka', 'notification.enabled.channels': 'sink' });
      change(
        'products-db',
        { 'database.ssl.mode': 'verify_ca' },
        {
          secretFiles: { 'database.ssl.truststore': 'mysql.p12' },
          secretsEnv: { 'database.password': 'SHOP_DB_PASSWORD', 'database.ssl.truststore.password': 'SHOP_DB_PASSWORD' },
        },
      );
      change('customers-copy', { 'errors.tolerance': 'all', 'errors.deadletterqueue.topic.name': 'bad-customers' });
      await provision();
      await expectMysqlCopy('products');

      const signal = { type: 'execute-snapshot', data: { type: 'blocking', 'data-collections': ['shop.brands'] } };
      await kcat.produceKeyed('mysql-signal', [`mysql:${JSON.stringify(signal)}`]);
      await waitUntil('a second snapshot', FLOW_MS, async () => (await rowsIn('mysql.shop.brands')).length === 2 || findings());
      await waitUntil(
        'its notification',
        FLOW_MS,
        async () => (await recordsIn('notifications.brands-db')).join().includes('COMPLETED') || findings(),
      );

      // Compression lets it into a topic with the default limit of 1 MB.
      const large = join(bed.home, 'large');
      await writeFile(large, 'not JSON '.repeat(300_000));
      await kcat.produceFile('db.public.customers', 'bad', large, '-z', 'zstd', '-X', 'message.max.bytes=5000000');
      await waitUntil('the dead letter', FLOW_MS, async () => (await kcat.consume('bad-customers')).length > 0 || findings());
      expect((await kcat.consume('bad-customers')).map(({ length }) => length)).toEqual([2_700_000]);
      await expectPostgresCopy('customers');

      const copied = connectorsIn(copies).map(({ name }) => name);
      connectors = connectors.filter(({ name }) => !copied.includes(name));
      const notes = await provision(...copied.flatMap((name) => ['--remove-connector', name]));
      expect(notes.join()).toContain("pg_drop_replication_slot('customers')");
      await postgres.sql('shop', dropSlotSql.replaceAll('orders', 'customers'));
    });

    it('recovers from a lost replication slot as the manual says', async () => {
      change('orders-db', {}, { state: 'stopped' });
      await provision();
      const switches = "INSERT INTO orders (item) VALUES ('missed'); SELECT pg_switch_wal();".repeat(4);
      await postgres.sql('shop', `ALTER SYSTEM SET max_slot_wal_keep_size = '1MB'; SELECT pg_reload_conf(); ${switches} CHECKPOINT;`);
      expect(await postgres.sql('shop', 'SELECT wal_status FROM pg_replication_slots')).toEqual(['lost']);
      await postgres.sql('shop', `ALTER SYSTEM RESET max_slot_wal_keep_size; SELECT pg_reload_conf(); ${dropSlotSql}`);
      change('orders-db', {}, { state: 'running' });
      await write();
      await fams.succeedDespite(RECOVERING, ...fromManual(CONNECT_PAGE, 'connectors reset orders-db'), '--yes');
      await expectPostgresCopy('orders');
    });

    it('saves the schema history with its source, names the slots at destroy, and continues in a cluster with another CA', async () => {
      const backup = join(bed.home, 'backup');
      await fams.succeed('backup', backup, '--topics', PRODUCTS_TOPIC);
      const destroyed = await fams.succeed('destroy', '--confirm', 'fams', '--data');
      expect(destroyed.result.notes.join()).toContain("pg_drop_replication_slot('orders')");
      await mysql.sql("ALTER TABLE shop.products ADD price int DEFAULT 7; INSERT INTO shop.products (name) VALUES ('while lost')");
      connectors = connectors.filter(({ name }) => name === 'products-db');
      change('products-db', {}, { state: 'stopped' });
      await provision();
      const { result } = await fams.succeed('restore', backup, '--yes');
      expect(result.topics.map(({ name }) => name).toSorted()).toEqual(['mysql', PRODUCTS_TOPIC, 'schema-history.products-db']);
      expect(result.connectors).toEqual(['products-db']);
      change('products-db', {}, { state: 'running' });
      await provision();
      await expectMysqlCopy('products');
      expect(await rowsIn(PRODUCTS_TOPIC)).toContainEqual(expect.objectContaining({ price: 7 }));
    });

    it('refuses to replace a deleted schema history with an empty one, and continues after its restore', async () => {
      const [backup, history] = [join(bed.home, 'history'), 'schema-history.products-db'];
      await fams.succeed('backup', backup, '--topics', PRODUCTS_TOPIC);
      await faults.adminTool(1, 'kafka-topics.sh', '--delete', '--topic', history);
      expect(JSON.stringify(await fams.fail(2, 'INVENTORY_INVALID', 'provision'))).toContain(`restore DIR --topics ${history}`);
      await fams.succeed('restore', backup, '--topics', history, '--yes');
      await provision();
      await fams.run('connectors', 'restart', 'products-db');
      await expectMysqlCopy('products');
    });

    it('reports a purged schema history, and continues after its restore', async () => {
      const [backup, history] = [join(bed.home, 'history'), 'schema-history.products-db'];
      const all = JSON.stringify({ version: 1, partitions: [{ topic: history, partition: 0, offset: -1 }] });
      await faults.run(1, ['sh', '-c', 'echo "$1" >/tmp/all.json', 'sh', all]);
      await faults.adminTool(1, 'kafka-delete-records.sh', '--offset-json-file', '/tmp/all.json');
      await waitUntil('the warning', FLOW_MS, async () => (await findings()).includes('has lost its records') || findings());
      await fams.succeed('restore', backup, '--topics', history, '--yes');
      expect(await findings()).not.toContain('has lost its records');
      await fams.run('connectors', 'restart', 'products-db');
      await expectMysqlCopy('products');
    });

    it('counts the rows that Debezium drops by itself', async () => {
      await mysql.sql('CREATE TABLE shop.hidden (id int PRIMARY KEY)');
      const config = { 'table.include.list': 'shop.products,shop.hidden', 'inconsistent.schema.handling.mode': 'warn' };
      const model = connectors[0] ?? expect.unreachable();
      const others = connectors;
      // Its user may not read the second table, so the snapshot does not record its schema.
      connectors = [...others, { ...model, name: 'lossy', config: { ...model.config, ...config, 'topic.prefix': 'mysql.lossy' } }];
      await provision();
      await waitUntil('the snapshot', FLOW_MS, async () => (await recordsIn('mysql.lossy.shop.products')).length > 0 || findings());
      await mysql.sql('INSERT INTO shop.hidden VALUES (1)');
      await waitUntil('the count', FLOW_MS, async () => (await fams.run('connectors', 'show', 'lossy')).result.dropped === 1 || findings());
      connectors = others;
      await provision('--remove-connector', 'lossy');
    });

    it('follows a CA rotation', async () => {
      await provision('--new-certificates', '--allow', 'downtime');
      await mysql.sql('ALTER TABLE shop.products ADD weight int DEFAULT 3');
      await expectMysqlCopy('products');
      expect(await rowsIn(PRODUCTS_TOPIC)).toContainEqual(expect.objectContaining({ weight: 3 }));
    });

    it('follows a new broker, moves to another worker without the local secrets, and leaves none on the old host', async () => {
      await rm(truststore);
      fams.env = {};
      fams.baseInventory = [...fams.baseInventory, { hosts: hostsWith([], [['controller', 'kafka'], ['kafka'], ['connect']]) }];
      await write();
      // The topics that the sources have created keep their one replica.
      await fams.succeedDespite([...RECOVERING, 'kafka.replication'], 'provision', '--yes', '--allow', 'downtime');
      await mysql.sql('ALTER TABLE shop.products ADD height int');
      await expectMysqlCopy('products');
      expect((await bed.user(2, ['sh', '-c', 'ls -R ~/.fams-ops/fams/conf'])).stdout).not.toContain('products-db');
    });
  },
);

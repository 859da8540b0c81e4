// The connectors and every kind of credential of a cluster that was built by fams-ops 0.7.0 keep working, and its worker gets the fixes.
// @module-tag mvn
// @module-tag openssl
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { Fams } from '../support/bed/fams.js';
import { hostsWith } from '../support/bed/inventory.js';
import { buildRelease, releaseAvailable } from '../support/bed/previous-release.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { sendWith } from '../support/clients/application-clients.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import {
  CONNECT_EXAMPLE,
  CONNECT_INVENTORY,
  createExampleDatabases,
  downloadSoftware,
  FIRST_PASSWORD,
  ORDERS_TOPIC,
} from '../support/connect/connect-example.js';
import { installLibrdkafka } from '../support/connect/mirror-pair.js';
import { Postgres, postgresAvailable } from '../support/connect/postgres.js';
import { BASE } from '../support/faults/faults.js';
import { CompanyCa } from '../support/fixtures/company-ca.js';
import { waitUntil } from '../support/runner/wait-until.js';

const RELEASE = 'b7c945c0';
const FLOW_MS = 300_000;
/** The cluster has one controller and one worker, and restarted tasks have to catch up. */
const MAY_WARN = ['host.spare', 'connect.tasks', 'kafka.lag'];
const SECRETS = { ORDERS_DB_PASSWORD: FIRST_PASSWORD, SHOP_PASSWORD: 'a-password-from-a-variable' };
const APPLICATIONS = [
  { name: 'report' },
  { name: 'shop', passwordEnv: 'SHOP_PASSWORD' },
  { name: 'stock', passwordFile: 'pki/password' },
  { name: 'billing', certificate: true },
  { name: 'erp', certificate: 'CN=erp,O=Example' },
] as const;

const changeSchema = z.object({ payload: z.object({ after: z.object({ id: z.number() }) }) });
const hasRelease = releaseAvailable(RELEASE);

const options: ClusterOptions = {
  // With fewer brokers, no partition would be available without the broker that stopped last.
  hosts: 3,
  generation: KAFKA_4,
  inventory: {
    ...CONNECT_INVENTORY,
    hosts: hostsWith(['kafka'], [['controller'], ['connect'], []]),
    kafka: { config: { 'offsets.topic.num.partitions': 3, 'transaction.state.log.num.partitions': 3 } },
    tls: { clientCa: 'pki/root.crt' },
    topics: [{ name: 'events' }],
    users: [...CONNECT_EXAMPLE.users, ...APPLICATIONS.map((user) => ({ ...user, write: ['events'] }))],
  },
  deploy: 'nothing',
  needs: hasRelease.ok ? postgresAvailable() : hasRelease,
  timeout: 900_000,
};

describeCluster('upgrade of connectors and credentials from 0.7.0', options, ({ bed, fams, faults, kcatOn }) => {
  const postgres = new Postgres(bed);
  const kcat = kcatOn(1, 2);
  const configOf = (user: string): string => join(bed.home, 'pki', `${user}.kcat`);
  const writeConfig = (cli: Fams, user: string): Promise<unknown> =>
    cli.succeed('client-config', '--user', user, '--format', 'kcat', '--output', configOf(user));
  const idsIn = async (database: string, table: string): Promise<readonly number[]> =>
    (await postgres.sql(database, `SELECT id FROM ${table} ORDER BY id`)).map(Number);

  async function expectAccess(user: string): Promise<void> {
    const { code, stderr } = await sendWith(bed, 'kcat', configOf(user), 'events', user);
    expect(code, `${user}: ${stderr}`).toBe(0);
  }

  /** Inserts a row. A source that had lost its offsets would take a second snapshot, and double the earlier rows in the topic. */
  async function expectEachRowOnce(price = '1'): Promise<void> {
    await postgres.sql('shop', `INSERT INTO orders (price) VALUES ('${price}')`);
    const rows = await idsIn('shop', 'orders');
    await waitUntil('the sink to copy every row', FLOW_MS, async () => {
      const { length } = await idsIn('reports', 'db_public_orders');
      return length === rows.length || `${length} of ${rows.length} rows`;
    });
    const ids = (await kcat.consume(ORDERS_TOPIC)).map((line) => changeSchema.parse(JSON.parse(line)).payload.after.id);
    expect(ids.toSorted((a, b) => a - b)).toEqual(rows);
  }

  beforeAll(async () => {
    const pki = new CompanyCa(join(bed.home, 'pki'));
    pki.issueClient('erp', '/O=Example/CN=erp');
    pki.write('password', 'a-password-from-a-file\n');
    const release = new Fams(bed, 'fams', buildRelease(RELEASE, join(bed.dir, 'release')));
    release.env = SECRETS;
    await Promise.all([installLibrdkafka(bed), createExampleDatabases(postgres), downloadSoftware(release)]);
    await downloadSoftware(fams);
    await postgres.sql('shop', 'ALTER TABLE orders ADD price numeric(8, 2); INSERT INTO orders (price) VALUES (1)');
    await release.succeedDespite(MAY_WARN, 'provision');
    for (const { name } of APPLICATIONS) await writeConfig(release, name);
    await clientCertificate(bed);
    await expectEachRowOnce();
  }, 1_800_000);
  afterAll(() => postgres.remove());

  it('restarts the brokers and the worker, needs no variable, and continues from the offsets of the connectors', async () => {
    const before = await fams.processes();
    await fams.succeedDespite(MAY_WARN, 'provision');
    const restarted = (await fams.processes()).filter((line) => !before.includes(line));
    expect(restarted.map((line) => line.split(' ')[1]).toSorted()).toEqual(['connect', 'kafka', 'kafka', 'kafka']);
    await expectEachRowOnce();
    fams.env = SECRETS;
    expect((await fams.succeed('plan')).result.actions).toEqual([]);
  });

  it.each(APPLICATIONS)('accepts the client config that 0.7.0 wrote for $name', ({ name }) => expectAccess(name));

  it('renews a certificate with the client CA of 0.7.0', async () => {
    await writeConfig(fams, 'billing');
    await expectAccess('billing');
  });

  it('reports a value that the source could not convert, if its config lets it go on', async () => {
    const lenient = { 'event.converting.failure.handling.mode': 'warn' };
    const connectors = CONNECT_EXAMPLE.connect.connectors.map((one, i) =>
      i === 0 ? { ...one, config: { ...one.config, ...lenient } } : one,
    );
    await fams.writeInventory({ connect: { connectors } });
    await fams.succeedDespite(MAY_WARN, 'provision');
    await expectEachRowOnce('NaN');
    const { checks } = (await fams.exitWith(3, 'verify', '--only', 'connect.records')).result;
    expect(checks.find(({ target }) => target === 'connector orders-db')?.message).toContain('has skipped 1 record in whole or in part');
  });

  it('finds the brokers again if the last one to stop does not return', async () => {
    const worker = await faults.run(2, ['cat', `${BASE}/run/connect.child`]);
    for (const host of [1, 2, 3]) await faults.service(host, 'stop', 'kafka', '120');
    for (const host of [1, 2]) await faults.service(host, 'start', 'kafka');
    await expectEachRowOnce();
    await waitUntil('a healthy worker', FLOW_MS, () => fams.succeed('verify', '--only', 'connect.workers').then(() => true));
    expect(await faults.run(2, ['cat', `${BASE}/run/connect.child`])).toBe(worker);
  });
});

// Connectors that Connect reports as running although they deliver nothing, and connectors and changes that take workers down.
// PostgreSQL and kcat judge what has arrived.
// @module-tag javac
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { connectRestApi } from '../../src/features/connect/live/admin.js';
import type { HttpResponse } from '../../src/wire/http-json.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { CONNECT_CONTRACT, CONTRACT_CONNECTOR, type ConnectContractContext } from '../support/contracts/connect-contract.js';
import { downloadSoftware, killWorker, sendWithCurl, type RestRequest } from '../support/connect/connect-example.js';
import { faulty, sink, source } from '../support/connect/health-connectors.js';
import type { ConnectorEntry } from '../support/connect/connect-inventory.js';
import { buildFaultyPlugin } from '../support/connect/faulty-plugin.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { Postgres, postgresAvailable } from '../support/connect/postgres.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';
import type { ConnectorSummary } from '../../src/features/connect/checks/health/summary.js';

const DEADLINE_MS = 300_000;
const PASSWORD = 'change-me';
const PLUGINS = ['io.debezium:debezium-connector-postgres:3.7.1.Final', 'io.debezium:debezium-connector-jdbc:3.6.0.Final'];

const TOPICS = ['in.a', 'in.b', 'in.c', 'in.d', 'dlq'].map((name) => ({ name, partitions: 1 }));

const INVENTORY: TestInventory = {
  hosts: [
    { address: 1, roles: ['controller', 'kafka', 'connect'] },
    { address: 2, roles: ['connect'] },
  ],
  access: 'closed',
  streaming: false,
  users: [
    { name: 'cdc', manage: ['db*', '__debezium-heartbeat.*'] },
    { name: 'loader', read: ['in.*'], write: ['dlq'] },
  ],
  topics: TOPICS,
  connect: { heap: '300m', plugins: PLUGINS },
  verify: { 'host.service': { warnRestarts: 1000, steadySeconds: 5 }, 'connect.tasks': { stalledSeconds: 30 } },
};

const SCHEMA = { type: 'struct', fields: [{ type: 'int32', field: 'id' }] };
const records = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, id) => JSON.stringify({ schema: SCHEMA, payload: { id } }));
const withoutSchemas = (count: number): readonly string[] => Array.from({ length: count }, (_, id) => JSON.stringify({ id }));

const options = { hosts: 2, generation: KAFKA_4, inventory: INVENTORY, needs: postgresAvailable(), timeout: 900_000 };

describeCluster('the health of connectors', { ...options, deploy: 'nothing' }, ({ bed, fams, faults, kcatOn }) => {
  const postgres = new Postgres(bed);
  const kcat = kcatOn(1);
  const declared = new Map<string, ConnectorEntry>();
  const sql = (statements: string): Promise<readonly string[]> => postgres.sql('shop', statements);
  const count = async (query: string): Promise<number> => Number((await sql(`SELECT ${query}`))[0]);

  async function declare(connectors: readonly ConnectorEntry[], more: TestInventory = {}): Promise<void> {
    for (const connector of connectors) declared.set(connector.name, connector);
    await fams.writeInventory({ connect: { connectors: [...declared.values()] } }, more);
  }

  /** Its exit code judges the connectors, many of which are broken on purpose. */
  async function deploy(...connectors: readonly ConnectorEntry[]): Promise<void> {
    await declare(connectors);
    expect((await fams.run('provision', '--yes')).error).toBeUndefined();
  }

  async function remove(...names: readonly string[]): Promise<void> {
    for (const name of names) declared.delete(name);
    await declare([]);
    expect((await fams.run('provision', '--yes', ...names.flatMap((name) => ['--remove-connector', name]))).error).toBeUndefined();
  }

  /** @param expected matches `STATUS: MESSAGE` */
  async function awaitHealth(name: string, expected: RegExp): Promise<ConnectorSummary> {
    const matching: ConnectorSummary[] = [];
    await waitUntil(`connector ${name} to match ${String(expected)}`, DEADLINE_MS, async () => {
      const summary = (await fams.run('connectors')).result.connectors.find((one) => one.name === name);
      const text = `${summary?.status ?? 'missing'}: ${summary?.message ?? ''}`;
      if (summary !== undefined && expected.test(text)) matching.push(summary);
      return matching.length > 0 || text;
    });
    return matching[0] ?? expect.unreachable();
  }

  const awaitCount = (query: string, expected: number): Promise<void> =>
    waitUntil(`${query} to be ${expected}`, DEADLINE_MS, async () => (await count(query)) === expected || String(await count(query)));

  beforeAll(async () => {
    fams.baseInventory = [...fams.baseInventory, { connect: { plugins: [...PLUGINS, await buildFaultyPlugin(fams, bed.home)] } }];
    fams.env = { DB_PASSWORD: PASSWORD };
    await postgres.create('shop');
    await sql(`CREATE ROLE cdc SUPERUSER LOGIN PASSWORD '${PASSWORD}'`);
    await declare([faulty(CONTRACT_CONNECTOR, 'none')]);
    await downloadSoftware(fams);
    await fams.succeed('provision');
    await clientCertificate(bed);
  }, 1_200_000);
  afterAll(() => postgres.remove());

  describe('the contract of the simulated Connect', () => {
    const pem = (): string => join(bed.home, 'rest.pem');
    const send = (request: RestRequest): Promise<HttpResponse> => sendWithCurl(bed, pem(), request);
    const admin = connectRestApi([{ host: 'worker', send }], new AbortController().signal);
    const tasksSchema = z.array(z.object({ config: z.record(z.string(), z.string()) }));
    let context: ConnectContractContext;

    beforeAll(async () => {
      await writeFile(pem(), (await bed.user(1, ['sh', '-c', 'cat ~/.fams-ops/fams/run/connect-rest.pem'])).stdout, { mode: 0o600 });
      context = {
        admin,
        config: (await admin.config(CONTRACT_CONNECTOR)) ?? {},
        taskConfigs: async (name) =>
          tasksSchema
            .parse(JSON.parse((await send({ method: 'GET', path: `/connectors/${name}/tasks` })).text))
            .map(({ config }) => config),
        until: (holds) => waitUntil('the contract', DEADLINE_MS, holds),
      };
      await admin.delete(CONTRACT_CONNECTOR);
      declared.delete(CONTRACT_CONNECTOR);
    }, DEADLINE_MS);

    it.each(CONNECT_CONTRACT)('$name', ({ ask }) => ask(context));
  });

  it('reports skipped records, also after the workers were killed, and an unread topic; and counts dead letters', async () => {
    const tolerant = { 'errors.tolerance': 'all' };
    const keeping = { ...tolerant, 'errors.deadletterqueue.topic.name': 'dlq', 'errors.deadletterqueue.topic.replication.factor': 1 };
    await kcat.produce('in.a', withoutSchemas(700));
    await kcat.produce('in.b', [...withoutSchemas(2), ...records(5)]);
    await deploy(
      sink('skips', { topics: 'in.a', ...tolerant }),
      sink('keeps', { 'topics.regex': 'in\\.b|other\\.a', 'consumer.override.group.protocol': 'consumer', ...keeping }),
    );
    await awaitCount('count(*) FROM keeps', 5);
    await declare([], { topics: [...TOPICS, { name: 'other.a', partitions: 1 }] });
    await fams.run('provision');
    const keeps = await awaitHealth('keeps', /^warn: does not read other\.a/);
    expect([keeps.dropped, keeps.deadLettered, keeps.version]).toEqual([0, (await kcat.consume('dlq')).length, '3.6.0.Final']);
    await awaitHealth('skips', /^warn: has skipped 700 records/);
    await waitUntil(
      'the commit',
      DEADLINE_MS,
      async () => (await fams.run('connectors', 'show', 'skips')).result.lag === 0 || 'there is lag',
    );
    for (const host of [1, 2]) await killWorker(bed, host);
    await awaitHealth('skips', /^warn: has skipped 700 records/);
    await fams.exitWith(3, 'verify', '--only', 'connect.records');
    await remove('skips', 'keeps');
  });

  it('expects no commit of bad records at the end, and reports those that Kafka deleted before a sink read them', async () => {
    const config = { topics: 'in.d', 'errors.tolerance': 'all', 'errors.deadletterqueue.topic.name': 'dlq' };
    await kcat.produce('in.d', [...records(5), ...withoutSchemas(2)]);
    await deploy(sink('tail', config));
    await waitUntil('more than stalledSeconds without a commit', DEADLINE_MS, async () => {
      const { lag, tasks, message } = (await fams.run('connectors', 'show', 'tail')).result;
      return (lag === 2 && (tasks[0]?.idleMs ?? 0) > 45_000) || `${message}, lag ${String(lag)}`;
    });
    expect(await fams.run('connectors', 'show', 'tail')).toMatchObject({ result: { status: 'ok', deadLettered: 2 } });

    await deploy({ ...sink('tail', config), state: 'stopped' });
    await kcat.produce('in.d', records(10));
    const until = JSON.stringify({ version: 1, partitions: [{ topic: 'in.d', partition: 0, offset: 15 }] });
    await faults.run(1, ['sh', '-c', 'echo "$1" >/tmp/until.json', 'sh', until]);
    await faults.adminTool(1, 'kafka-delete-records.sh', '--offset-json-file', '/tmp/until.json');
    await deploy(sink('tail', config));
    expect((await awaitHealth('tail', /^warn: .*Kafka deleted up to 10 records/)).dropped).toBe(10);
    await remove('tail');
  });

  it('reports a sink that writes one batch for ever, and applies the remedy to it before its next record, while it is paused', async () => {
    await sql(`CREATE TABLE slow (id int);
      CREATE FUNCTION nap() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.03); RETURN NEW; END';
      CREATE TRIGGER nap BEFORE INSERT ON slow FOR EACH ROW EXECUTE FUNCTION nap()`);
    await kcat.produce('in.c', records(600));
    const config = { topics: 'in.c', 'consumer.override.max.poll.interval.ms': 10_000 };
    await deploy(sink('slow', config));
    expect((await awaitHealth('slow', /^warn: .*again and again/)).fix).toContain('max.poll.records');
    const smaller = { ...config, 'consumer.override.max.poll.records': 50 };
    await deploy(sink('slow', smaller));
    await awaitCount('count(DISTINCT id) FROM slow', 600);
    await awaitHealth('slow', /^ok/);

    await deploy({ ...sink('slow', smaller), state: 'paused' });
    const before = await count('count(*) FROM slow');
    await kcat.produce('in.c', records(100));
    await deploy(sink('slow', { ...smaller, 'collection.name.format': 'corrected' }));
    await awaitCount('count(*) FROM corrected', 100);
    expect(await count('count(*) FROM slow')).toBe(before);
  });

  it('leaves a task failed whose snapshot starts over at every restart, until the cause is gone', async () => {
    await sql(`CREATE TABLE big (id serial PRIMARY KEY, body text);
      INSERT INTO big (body) SELECT 'x' FROM generate_series(1, 6000);
      INSERT INTO big (body) SELECT string_agg(md5(i::text), '') FROM generate_series(1, 50000) i`);
    await deploy(source('snapshot', 'big'));
    await awaitHealth('snapshot', /^crit: task 0 is left failed.*RecordTooLargeException/);
    expect((await kcat.records('db-snapshot.public.big')).length).toBeLessThanOrEqual(3 * 6000);
    await sql('DELETE FROM big WHERE id > 10');
    await fams.run('connectors', 'restart', 'snapshot');
    await awaitHealth('snapshot', /^ok/);
  });

  it('gets an oversized record through with the remedy, and changes the topic prefix only with --allow data-loss', async () => {
    const hasRecords = (topic: string) => async () => (await kcat.consume(topic)).join().includes('yyy') || 'not yet';
    await sql("INSERT INTO big (body) VALUES (repeat('y', 1500000))");
    expect((await awaitHealth('snapshot', /RecordTooLargeException/)).fix).toMatch(/max\.request\.size.*max\.message\.bytes/);
    const larger = { 'producer.override.max.request.size': 2_000_000 };
    const topics = [...TOPICS, { name: 'db-snapshot.public.big', partitions: 1, config: { 'max.message.bytes': 2_000_000 } }];
    await declare([source('snapshot', 'big', larger)], { topics });
    expect((await fams.run('provision', '--yes')).error).toBeUndefined();
    await waitUntil('the record', DEADLINE_MS, hasRecords('db-snapshot.public.big'));

    await sql("UPDATE big SET body = 'yyy'");
    await declare([source('snapshot', 'big', { ...larger, 'topic.prefix': 'db-other' })], { topics });
    await fams.fail(5, 'RISK_REFUSED', 'provision', '--yes');
    await fams.run('provision', '--yes', '--allow', 'data-loss');
    await waitUntil('a new snapshot', DEADLINE_MS, hasRecords('db-other.public.big'));
    await remove('snapshot');
    await sql("SELECT pg_drop_replication_slot('snapshot')");
  });

  it('reports a frozen replication session, and gives advice that helps after a lost slot', async () => {
    await sql('CREATE TABLE orders (id serial PRIMARY KEY); CREATE TABLE beats (id serial PRIMARY KEY); INSERT INTO orders DEFAULT VALUES');
    const orders = source('orders', 'orders', {
      'heartbeat.interval.ms': 2000,
      'heartbeat.action.query': 'INSERT INTO beats DEFAULT VALUES',
    });
    await deploy(orders);
    await waitUntil('a heartbeat', DEADLINE_MS, async () => (await count('count(*) FROM beats')) > 1 || 'none');
    const thaw = await postgres.freezeSessions("backend_type = 'walsender'");
    await awaitHealth('orders', /^warn: the offsets of task 0 have not advanced/).finally(thaw);
    await awaitHealth('orders', /^ok/);

    await deploy({ ...orders, state: 'stopped' });
    await sql(`ALTER SYSTEM SET max_slot_wal_keep_size = '1MB'; SELECT pg_reload_conf();
      ${'INSERT INTO orders DEFAULT VALUES; SELECT pg_switch_wal();'.repeat(3)} CHECKPOINT;
      ALTER SYSTEM RESET max_slot_wal_keep_size; SELECT pg_reload_conf()`);
    await declare([orders]);
    await fams.killAt(/waiting for connector orders/, 'provision', '--yes');
    const { fix } = await awaitHealth('orders', /^warn: .*Cannot obtain valid replication slot/);
    await sql(/SELECT pg_drop_replication_slot\('\w+'\)/.exec(fix)?.[0] ?? 'no statement');
    await fams.run('connectors', 'reset', 'orders', '--yes');
    await waitUntil(
      'a new snapshot',
      DEADLINE_MS,
      async () => (await kcat.records('db-orders.public.orders')).length === 5 || 'too few records',
    );
    await remove('orders');
  });

  it('holds back a connector that runs the workers out of memory, and removes it', async () => {
    await declare([faulty('hog', 'memory')]);
    await fams.run('provision', '--yes');
    await awaitHealth('hog', /^crit: .*hog is not started.*out of memory/);
    await kcat.produce('in.c', records(10));
    await waitUntil('the other connector', DEADLINE_MS, async () => (await count('count(*) FROM corrected')) >= 110 || 'too few rows');
    await remove('hog');
    expect((await fams.succeed('connectors')).result.connectors.map(({ name }) => name)).toEqual(['slow']);
  });

  it('does not restart the last working worker into a fault, whatever is allowed', async () => {
    await declare([], { connect: { config: { 'session.timeout.ms': 1 } } });
    await fams.killAt(/changed +restart connect/, 'provision', '--yes');
    expect(JSON.stringify((await fams.run('provision', '--yes', '--allow', 'downtime')).error)).toContain('cannot start');
    await awaitHealth('slow', /^ok/);
  });

  it('recovers from that with the oldest release that the inventory accepts', async () => {
    await declare([], { connect: { version: '4.2.0' } });
    await downloadSoftware(fams);
    await fams.succeedDespite(['connect.tasks'], 'provision', '--yes');
    await awaitHealth('slow', /^ok/);
  });
});

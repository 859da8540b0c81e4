// How long no record flows after a worker has died for good: with Connect's own defaults, and with those of fams-ops.
import { afterAll, beforeAll, describe, it } from 'vitest';
import { bedAvailable, startBed, type Bed } from '../test/support/bed/bed.js';
import {
  CONNECT_EXAMPLE,
  CONNECT_INVENTORY,
  createExampleDatabases,
  downloadSoftware,
  FIRST_PASSWORD,
  hostOfSourceTask,
  killWorker,
  ORDERS_TOPIC,
} from '../test/support/connect/connect-example.js';
import { Fams } from '../test/support/bed/fams.js';
import { adminFlags, clientCertificate } from '../test/support/clients/kafka-4-client.js';
import { Kcat } from '../test/support/clients/kcat.js';
import { Postgres, postgresAvailable } from '../test/support/connect/postgres.js';
import { KAFKA_4 } from '../test/support/bed/streaming-generations.js';
import { waitUntil } from '../test/support/runner/wait-until.js';
import { printFigures, runInterleaved, type Contender } from './figures.js';

/** One is enough: both times are set by timers, and the baseline's is five minutes. */
const ROUNDS = 1;
const DEADLINE_MS = 600_000;

const available = [bedAvailable(), postgresAvailable()].find(({ ok }) => !ok) ?? { ok: true };
if (!available.ok) console.log(`skipped: ${available.reason}`);

describe.skipIf(!available.ok)('Kafka Connect on two workers', () => {
  let bed: Bed;
  let fams: Fams;
  let postgres: Postgres;

  beforeAll(async () => {
    bed = await startBed({ hosts: 3, rootfs: 'java', jvm: 'untuned' });
    [fams, postgres] = [new Fams(bed), new Postgres(bed)];
    fams.env = { ORDERS_DB_PASSWORD: FIRST_PASSWORD };
    fams.baseInventory = [KAFKA_4.settings, CONNECT_INVENTORY, { connect: { connectors: CONNECT_EXAMPLE.connect.connectors.slice(0, 1) } }];
    await fams.writeInventory();
    await downloadSoftware(fams);
    await createExampleDatabases(postgres);
    await postgres.sql('shop', "INSERT INTO orders (item) VALUES ('first')");
    await fams.succeed('provision');
    await clientCertificate(bed);
  });

  afterAll(async () => {
    await postgres.remove();
    await bed.stop();
  });

  async function copyRow(): Promise<void> {
    const item = `item-${Date.now()}`;
    const kcat = new Kcat(bed, [1], 9094, adminFlags(bed));
    await postgres.sql('shop', `INSERT INTO orders (item) VALUES ('${item}')`);
    await waitUntil('the row in the topic', DEADLINE_MS, async () => (await kcat.consume(ORDERS_TOPIC)).join().includes(item) || 'not yet');
  }

  const contender = (name: string, delayMs: number): Contender => ({
    name,
    run: async () => {
      await fams.writeInventory({ connect: { config: { 'scheduled.rebalance.max.delay.ms': delayMs } } });
      // A rolling restart would itself start the delay.
      await fams.succeed('stop', 'connect');
      await fams.succeedDespite(['connect.tasks', 'host.service'], 'provision', '--yes');
      await copyRow();
      await killWorker(bed, await hostOfSourceTask(fams), 'supervisor');
      const began = performance.now();
      await copyRow();
      return performance.now() - began;
    },
  });

  it('resumes after kill -9 of a worker', async () => {
    const contenders = [contender("baseline: Connect's default rebalance delay", 300_000), contender('fams-ops', 0)];
    printFigures('Until a new row is in the topic', await runInterleaved(contenders, ROUNDS));
  });
});

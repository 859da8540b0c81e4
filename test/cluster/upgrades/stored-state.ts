// A cluster of an earlier release keeps its records, its published hot list and its backup, and on Kafka 4 the state of a running application.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { EXPIRE_ORDERS, Orders } from '../../support/applications/orders.js';
import { TOTALS, TOTALS_SCRIPT, writeBesideInventory } from '../../support/applications/totals.js';
import type { ClusterOptions } from '../../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../../support/bed/fams.js';
import { hostsWith, STREAMING_ROLES } from '../../support/bed/inventory.js';
import { KAFKA_4, TOPIC, type StreamingGeneration } from '../../support/bed/streaming-generations.js';
import { clientCertificate } from '../../support/clients/kafka-4-client.js';
import { midnightIn } from '../../support/runner/midnight.js';
import { BEFORE_LAUNCH, DEPLOY_MS, type Scenario } from './suite.js';

const PATIENCE = { timeout: 300_000, interval: 2000 };
const listSchema = z.object({ top: z.array(z.object({ page: z.string(), clicks: z.number() })) });

const options = (generation: StreamingGeneration): ClusterOptions => ({
  hosts: 1,
  rootfs: 'python',
  inventory: {
    hosts: hostsWith([generation.voter, 'kafka'], [STREAMING_ROLES]),
    topics: [TOPIC, 'orders', 'totals'].map((name) => ({ name, partitions: name === 'totals' ? 1 : 3 })),
    streaming: {
      producer: { samples: false },
      calculator: {
        formats: ['access-log'],
        pages: { include: ['/posts/*'] },
        publish: { port: 8091 },
        cores: 1,
        zone: midnightIn(12 * 3600).zone,
      },
    },
    ...(generation === KAFKA_4 && {
      access: 'closed',
      users: [{ name: 'etl', read: ['orders'], write: ['totals'] }],
      applications: [{ ...TOTALS, cores: 1 }],
    }),
  },
  timeout: 900_000,
});

const tests: Scenario['tests'] = ({ bed, generation, fams, faults, kcat }, upgrade) => {
  const hasApplication = generation === KAFKA_4;
  const backup = join(bed.home, 'backup');
  const orders = new Orders();
  let views = 0;

  async function expectPublishedViews(): Promise<void> {
    const [, day, month, year, clock = ''] = new Date().toUTCString().split(' ');
    const line = `192.0.2.1 - - [${[day, month, year].join('/')}:${clock} +0000] "GET /posts/1 HTTP/1.1" 200 512 "-" "Mozilla/5.0 (X11)"`;
    await kcat.produce(TOPIC, Array<string>(20).fill(line));
    views += 20;
    const published = async (): Promise<unknown> => {
      const { code, stdout } = await bed.operator(['curl', '-sf', '-m', '30', `http://${bed.address(1)}:8091/hot.json`]);
      return code === 0 ? listSchema.parse(JSON.parse(stdout)).top : 'no list';
    };
    await expect.poll(published, PATIENCE).toEqual([{ page: '/posts/1', clicks: views }]);
  }

  async function expectExactTotals(): Promise<void> {
    await kcat.produceKeyed('orders', orders.next(30));
    if (hasApplication)
      await orders.expectTotals(async () => (await kcat.records('totals')).map(({ key, payload }) => `${key ?? ''}=${payload ?? ''}`));
  }

  it('the earlier release publishes a hot list, runs the application and makes a backup', { timeout: DEPLOY_MS }, async () => {
    writeBesideInventory(fams, TOTALS.file, TOTALS_SCRIPT);
    const release = await upgrade.deploy();
    await fams.bundle();
    if (hasApplication) await clientCertificate(bed);
    await Promise.all([expectPublishedViews(), expectExactTotals()]);
    await release.succeed('backup', backup);
    if (!hasApplication) return;
    // Without its old input, the application cannot hide a lost state by counting again.
    await expect.poll(async () => (await release.succeed('applications')).result.applications[0]?.lag, PATIENCE).toBe(0);
    await bed.user(1, ['tee', '/tmp/expire.json'], { input: EXPIRE_ORDERS });
    await faults.adminTool(1, 'kafka-delete-records.sh', '--offset-json-file', '/tmp/expire.json');
  });

  it('provision names the cost of flushing, and restarts only what the table lists', async () => {
    expect(JSON.stringify((await fams.run('plan')).result.warnings)).toContain('kafka.durability: replicate');
    await upgrade.provision(BEFORE_LAUNCH, 'downtime');
  });

  it("launch keeps the hot list's totals and the application's state", async () => {
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    await Promise.all([expectPublishedViews(), expectExactTotals()]);
  });

  it('the backup goes on, and restores the records of both releases', async () => {
    expect((await fams.succeed('backup', backup)).result.applications).toHaveLength(hasApplication ? 1 : 0);
    await fams.succeed('restore', backup, '--topics', 'orders', '--as', 'restored', '--yes');
    expect((await kcat.consume('restored')).map(Number).toSorted((a, b) => a - b)).toEqual([...Array(orders.count).keys()]);
  });
};

export const STORED_STATE: Scenario = { options, tests };

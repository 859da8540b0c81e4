// A cluster of an earlier release keeps its records, its published hot list, its backup, and the state of its applications and monitor.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { EXPIRE_ORDERS, Orders } from '../../support/applications/orders.js';
import { TOTALS, TOTALS_SCRIPT, writeBesideInventory } from '../../support/applications/totals.js';
import type { ClusterOptions, TestCluster } from '../../support/bed/cluster-fixture.js';
import { LATE_BATCHES, type Fams } from '../../support/bed/fams.js';
import { hostsWith, STREAMING_ROLES } from '../../support/bed/inventory.js';
import { KAFKA_4, TOPIC, type StreamingGeneration } from '../../support/bed/streaming-generations.js';
import { clientCertificate } from '../../support/clients/kafka-4-client.js';
import { midnightIn } from '../../support/runner/midnight.js';
import { ForegroundMonitor, MONITOR } from './foreground-monitor.js';
import { Ledger, LEDGER } from './ledger.js';
import { BEFORE_LAUNCH, DEPLOY_MS, type Scenario, type Upgrade } from './suite.js';

const PATIENCE = { timeout: 300_000, interval: 2000 };
const listSchema = z.object({ top: z.array(z.object({ page: z.string(), clicks: z.number() })) });

const options = (generation: StreamingGeneration, isExtended: boolean): ClusterOptions => ({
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
    }),
    applications: [
      ...(generation === KAFKA_4 ? [{ ...TOTALS, cores: 1 }] : []),
      ...(isExtended ? [{ ...LEDGER, ...(generation === KAFKA_4 && { user: 'etl' }) }] : []),
    ],
    ...(isExtended && { monitor: MONITOR }),
  },
  timeout: 900_000,
});

function tests({ bed, generation, fams, faults, kcat }: TestCluster, upgrade: Upgrade, isExtended: boolean): void {
  const hasApplication = generation === KAFKA_4;
  const backup = join(bed.home, 'backup');
  const orders = new Orders();
  const ledger = new Ledger(bed, fams);
  const monitor = new ForegroundMonitor(bed, fams);
  let release: Fams;
  let incidents: readonly string[] = [];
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
    if (isExtended) ledger.write('first');
    release = await upgrade.deploy();
    await fams.bundle();
    if (hasApplication) await clientCertificate(bed);
    await Promise.all([expectPublishedViews(), expectExactTotals()]);
    if (hasApplication)
      await expect.poll(async () => (await release.succeed('applications')).result.applications[0]?.lag, PATIENCE).toBe(0);
    await release.succeed('backup', backup);
    if (!hasApplication) return;
    // Without its old input, the application cannot hide a lost state by counting again.
    await bed.user(1, ['tee', '/tmp/expire.json'], { input: EXPIRE_ORDERS });
    await faults.adminTool(1, 'kafka-delete-records.sh', '--offset-json-file', '/tmp/expire.json');
  });

  if (isExtended)
    it("the earlier release's monitor reports a stopped program", async () => {
      await ledger.expectStarts('first');
      await release.succeed('stop', LEDGER.name);
      const posts = await monitor.run(release, () => monitor.observer.waitForAlert(PATIENCE.timeout));
      incidents = posts.flatMap((post) => post.incidents.map(({ id }) => id));
      expect(posts.map(({ title }) => title)).toEqual([expect.stringContaining(LEDGER.name)]);
      await release.succeedDespite(LATE_BATCHES, 'start', LEDGER.name);
      await ledger.expectStarts('first', 'first');
    });

  it('provision names the cost of flushing, and restarts only what the table lists', async () => {
    expect(JSON.stringify((await fams.run('plan')).result.warnings)).toContain('kafka.durability: replicate');
    await upgrade.provision(BEFORE_LAUNCH, 'downtime');
  });

  it("launch keeps the hot list's totals and the application's state", async () => {
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    await Promise.all([expectPublishedViews(), expectExactTotals()]);
  });

  if (isExtended)
    it('the program has restarted once with its files, which also survive an update', async () => {
      await ledger.expectStarts('first', 'first', 'first');
      ledger.write('second');
      await fams.succeedDespite(LATE_BATCHES, 'launch', LEDGER.name);
      await ledger.expectStarts('first', 'first', 'first', 'second');
    });

  if (isExtended)
    it('the monitor resolves the incident of the earlier release, and reports nothing else', async () => {
      const posts = await monitor.run(fams, () => monitor.observer.waitForQuiet());
      expect(posts.flatMap((post) => post.incidents)).toEqual(incidents.map((id) => ({ id, event: 'resolved' })));
    });

  if (isExtended && hasApplication)
    it("the application continues from the checkpoint in the earlier release's backup", async () => {
      await fams.succeed('stop', TOTALS.name);
      await fams.succeed('restore', backup, '--applications', TOTALS.name, '--yes');
      await fams.succeedDespite(LATE_BATCHES, 'launch', TOTALS.name);
      await expectExactTotals();
    });

  it('the backup goes on, and restores the records of both releases', async () => {
    // The backup is partial, because it lacks the file that the program writes beside its code.
    const exitCode = isExtended ? 3 : 0;
    const { applications, missing } = (await fams.exitWith(exitCode, 'backup', backup)).result;
    expect(missing).toEqual(isExtended ? [expect.stringContaining('starts')] : []);
    expect(applications).toHaveLength(Number(hasApplication) + Number(isExtended));
    await fams.exitWith(exitCode, 'restore', backup, '--topics', 'orders', '--as', 'restored', '--yes');
    expect((await kcat.consume('restored')).map(Number).toSorted((a, b) => a - b)).toEqual([...Array(orders.count).keys()]);
  });
}

const scenario = (isExtended: boolean): Scenario => ({
  options: (generation) => options(generation, isExtended),
  tests: (cluster, upgrade) => tests(cluster, upgrade, isExtended),
});

export const STORED_STATE = scenario(false);
/** Also a plain program with state, and the monitor. */
export const PROGRAM_STATE = scenario(true);

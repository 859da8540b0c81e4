// A stateful application through restores, a lost host and resets. Its old input has expired; kcat and pyarrow judge its output.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { EXPIRE_ORDERS, expectInLake, installPyarrow, LAKE_SCRIPT, Orders, readLake } from '../support/applications/orders.js';
import { TOTALS, TOTALS_INVENTORY, writeBesideInventory } from '../support/applications/totals.js';
import { addressOf } from '../support/bed/bed.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';

const WORK = '/home/fams/.fams-ops/fams/spark/applications/totals';
const APPLICATION = { ...TOTALS, cores: 1 };
const SLOWLY = { timeout: 300_000, interval: 5000 };

const inventory: TestInventory = {
  ...TOTALS_INVENTORY,
  hosts: hostsWith([], [['controller', 'kafka'], []]),
  topics: [{ name: 'orders', partitions: 3 }, ...['totals', 'returns'].map((name) => ({ name, partitions: 1 }))],
  users: [{ name: 'etl', read: ['orders', 'returns'], write: ['totals'] }],
  applications: [{ ...APPLICATION, host: addressOf(2) }],
};

describeCluster(
  'the state of an application',
  { hosts: 2, rootfs: 'python', generation: KAFKA_4, inventory, timeout: 900_000 },
  ({ bed, fams, kcatOn, faults }) => {
    const kcat = kcatOn(1);
    const orders = new Orders();
    const backup = join(bed.home, 'backup');
    /** The application's host, and the first order that its Parquet files must have. */
    let lake = { host: 2, first: 0 };
    const declare = (keys: object = {}): Promise<void> =>
      fams.writeInventory({ hosts: hostsWith([], [['controller', 'kafka']]), applications: [{ ...APPLICATION, ...keys }] });
    const launch = (): Promise<unknown> => fams.succeedDespite(['host.service'], 'launch', '--yes');
    /** Transaction markers take offsets that a restore does not keep. */
    const send = (): Promise<void> => kcat.produceKeyed('orders', orders.next(30), '-X', 'transactional.id=shop');
    const finding = async (id: string): Promise<string> =>
      (await fams.run('verify', '--only', id)).result.checks.map(({ status, message, fix }) => `${status}: ${message} ${fix}`).join();

    async function expectExactOutput(): Promise<void> {
      await send();
      await orders.expectTotals(async () => (await kcat.records('totals')).map(({ key, payload }) => `${key ?? ''}=${payload ?? ''}`));
      await expectInLake(orders, lake.first, () => readLake(bed, lake.host, `${WORK}/lake`));
    }

    it('is saved while it runs, and only its new files the next time', async () => {
      writeBesideInventory(fams, TOTALS.file, LAKE_SCRIPT);
      await Promise.all([fams.bundle(), installPyarrow(bed)]);
      await fams.succeed('launch');
      await expectExactOutput();
      await expect.poll(async () => (await fams.succeed('applications')).result.applications[0]?.lag, SLOWLY).toBe(0);
      await bed.user(1, ['tee', '/tmp/expire.json'], { input: EXPIRE_ORDERS });
      await faults.adminTool(1, 'kafka-delete-records.sh', '--offset-json-file', '/tmp/expire.json');
      const [first] = (await fams.succeed('backup', backup)).result.applications;
      await expectExactOutput();
      const [second] = (await fams.succeed('backup', backup)).result.applications;
      expect([second?.checkpoints, second?.bytes]).toEqual([2, Number(first?.bytes) + Number(second?.newBytes)]);
    });

    it('goes back to the backup, although its file sink is ahead', async () => {
      await expectExactOutput();
      await expectExactOutput();
      await fams.fail(5, 'RISK_REFUSED', 'restore', backup, '--applications', 'totals', '--yes');
      await fams.succeed('stop', 'totals');
      await send();
      const { applications } = (await fams.succeed('restore', backup, '--applications', 'totals', '--yes')).result;
      expect(applications[0]?.warnings.join()).toContain(`output repeats in Kafka, the files in ${WORK}/lake`);
      await launch();
      await expectExactOutput();
    });

    it('comes back on another host after its own is lost', async () => {
      await fams.succeed('backup', backup);
      const first = orders.count;
      await expectExactOutput();
      await fams.succeed('stop', 'totals');
      await fams.succeed('groups', 'reset', 'totals', '--to', '+0', '--yes');
      await bed.kill(2);
      expect((await fams.exitWith(3, 'backup', backup)).result.missing.join()).toContain('the checkpoint of application totals');
      await fams.writeInventory({ hosts: hostsWith([], [['controller', 'kafka']]), applications: [] });
      expect((await fams.exitWith(3, 'backup', backup)).result.missing.join()).toContain('a host that this inventory lacks');
      lake = { host: 1, first };
      await declare();
      await fams.succeed('restore', backup, '--applications', 'totals', '--yes');
      await launch();
      await expectExactOutput();
    });

    it('a backup with the old inventory does not take the checkpoint of the returned host', async () => {
      await bed.boot(2);
      await fams.writeInventory();
      await fams.succeed('backup', backup);
      await declare();
      const dir = join(backup, 'applications/totals');
      const newest =
        readdirSync(dir)
          .filter((name) => name.endsWith('.json'))
          .toSorted()
          .at(-1) ?? '';
      expect(JSON.parse(readFileSync(join(dir, newest), 'utf8'))).toMatchObject({ description: { record: { host: bed.address(1) } } });
    });

    it('is translated if only its input topic is restored', async () => {
      await fams.succeed('stop', 'totals');
      await send();
      await fams.succeed('backup', backup);
      await faults.adminTool(1, 'kafka-topics.sh', '--delete', '--topic', 'orders');
      const restore = ['restore', backup, '--topics', 'orders', '--yes'] as const;
      expect((await fams.succeed(...restore)).result.applications).toMatchObject([{ checkpoint: 'translated', warnings: [] }]);
      await fams.succeed(...restore);
      await launch();
      await expectExactOutput();
    });

    it('is rebuilt with the cluster, also if the restore is killed', async () => {
      await fams.succeed('stop', 'totals');
      lake = { host: 1, first: orders.count };
      await send();
      await fams.succeed('backup', backup);
      await fams.succeed('destroy', '--data', '--confirm', 'fams');
      await declare();
      await fams.succeed('provision');
      await clientCertificate(bed);
      await fams.killAt(/All records are written/, 'restore', backup, '--yes');
      expect((await fams.succeed('restore', backup, '--yes')).result.applications).toMatchObject([{ checkpoint: 'restored' }]);
      expect(await finding('application.state')).toMatch(/^warn: .*fams-ops launch/);
      await launch();
      await expectExactOutput();
    });

    it('survives a failed update that subscribes to another topic', async () => {
      await kcat.produceKeyed('returns', ['key0:bad']);
      const own = 'spark.readStream.format("kafka").options(**kafka).option("subscribe", "orders,returns").load().where';
      writeBesideInventory(fams, TOTALS.file, LAKE_SCRIPT.replace('orders.where', own));
      expect((await fams.fail(1, 'SERVICE_FAILED', 'launch')).what).toContain('runs its previous version again');
      await expectExactOutput();
      writeBesideInventory(fams, TOTALS.file, LAKE_SCRIPT);
    });

    it('skips a bad record as verify says', async () => {
      await kcat.produceKeyed('orders', ['key0:bad']);
      await expect.poll(() => finding('application.state'), SLOWLY).toMatch(/^crit: keeps crashing.*groups reset/);
      const flags = /groups reset totals ([^"]+)"/.exec(await finding('application.state'))?.[1]?.split(' ') ?? [];
      await fams.fail(5, 'RISK_REFUSED', 'groups', 'reset', 'totals', ...flags, '--yes');
      await fams.succeed('stop', 'totals');
      const replay = await fams.succeed('groups', 'reset', 'totals', '--to', 'earliest', '--plan');
      expect(replay.stdout).toContain('count twice');
      await fams.succeed('groups', 'reset', 'totals', ...flags, '--yes');
      await launch();
      await expectExactOutput();
    });

    it('a reset keeps the output beside the checkpoint, and its file sink swallows nothing', async () => {
      await fams.succeed('stop', 'totals');
      await faults.adminTool(1, 'kafka-delete-records.sh', '--offset-json-file', '/tmp/expire.json');
      await declare({ env: { LAKE_CHECKPOINT: '/home/fams/lake' } });
      expect((await fams.succeed('applications', 'reset', 'totals', '--yes')).result.notes.join()).toContain(
        `${WORK}/lake/_spark_metadata`,
      );
      expect((await fams.fail(1, 'NOT_READY', 'launch')).what).toContain('Spark would drop their records');
      expect(await faults.run(1, ['ls', `${WORK}/lake`])).not.toMatch(/commits|offsets/);
      await expectInLake(orders, lake.first, () => readLake(bed, 1, `${WORK}/lake`));
      await faults.run(1, ['mv', `${WORK}/lake`, `${WORK}/old-lake`]);
      await fams.succeed('restart', 'totals');
      orders.count = 0;
      lake = { host: 1, first: 0 };
      await expectExactOutput();
    });

    it('the loss of a checkpoint at an absolute path holds the application', async () => {
      await fams.succeed('stop', 'totals');
      expect((await fams.succeed('applications')).result.applications[0]?.queryCheckpoints).toContainEqual({
        location: '/home/fams/lake',
        isTemporary: false,
      });
      await fams.succeed('backup', `${backup}-2`);
      await faults.run(1, ['rm', '-r', '/home/fams/lake']);
      expect((await fams.fail(1, 'NOT_READY', 'start', 'totals')).what).toContain('/home/fams/lake has lost the files');
    });

    it('a query does not start over because its checkpoint was restored at its earlier path', async () => {
      await declare({ env: { LAKE_CHECKPOINT: 'moved', LAKE: 'other-lake' } });
      await fams.succeed('restore', `${backup}-2`, '--applications', 'totals', '--yes');
      expect((await fams.fail(1, 'NOT_READY', 'launch')).what).toContain('no query uses /home/fams/lake');
      await faults.run(1, ['sh', '-c', 'rm -r "$0" && mv /home/fams/lake "$0"', `${WORK}/moved`]);
      await declare({ env: { LAKE_CHECKPOINT: 'moved' } });
      await launch();
      await expectExactOutput();
      expect(await readLake(bed, 1, `${WORK}/lake`)).toHaveLength(orders.count);
    });

    it('a checkpoint that is moved while a change of its offsets waits is held, until it gets a position', async () => {
      await fams.succeed('stop', 'totals');
      await fams.succeed('backup', `${backup}-2`);
      await faults.adminTool(1, 'kafka-delete-records.sh', '--offset-json-file', '/tmp/expire.json');
      await fams.succeed('restore', `${backup}-2`, '--topics', 'orders', '--yes');
      await faults.run(1, ['mv', `${WORK}/moved`, `${WORK}/moved-again`]);
      await declare({ env: { LAKE_CHECKPOINT: 'moved-again' } });
      expect((await fams.fail(1, 'NOT_READY', 'launch')).what).toContain('has missed the change of its offsets in orders');
      await fams.succeed('groups', 'reset', 'totals', '--to', 'latest', '--yes');
      await launch();
      await expectExactOutput();
      expect(await readLake(bed, 1, `${WORK}/lake`)).toHaveLength(orders.count);
    });
  },
);

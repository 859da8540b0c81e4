// A Python application on the standalone cluster, with its checkpoint in a shared directory or in S3.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CARELESS_TOTALS_FILES, LEAKS } from '../support/applications/careless.js';
import { crawlSparkUis, expectMasked, expectOnlyExecutorLogs, SECRET, SECRET_WORD } from '../support/applications/spark-uis.js';
import { expectExactTotals, sendOrders, TOTALS, TOTALS_INVENTORY, writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { Fams } from '../support/bed/fams.js';
import { hostsWith } from '../support/bed/inventory.js';
import { addressOf } from '../support/bed/bed.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { isMinioAvailable, S3, startMinio } from '../support/clients/minio.js';

const STORAGES = {
  'a shared directory': '/mnt/shared',
  S3: { url: 's3a://spark/state', endpoint: S3.url, accessKeyEnv: 'S3_ACCESS_KEY', secretKeyEnv: 'S3_SECRET_KEY' },
};

for (const [title, storage] of Object.entries(STORAGES)) {
  const isS3 = typeof storage !== 'string';
  const options: ClusterOptions = {
    hosts: 2,
    rootfs: 'python',
    env: { SHARED: '1' },
    generation: KAFKA_4,
    timeout: 900_000,
    needs: isS3 && !isMinioAvailable() ? { ok: false, reason: 'MinIO needs micromamba' } : { ok: true },
    inventory: {
      ...TOTALS_INVENTORY,
      streaming: {},
      hosts: hostsWith(['spark-worker'], [['controller', 'kafka', 'spark-master'], []]),
      spark: { workerCores: 1, storage },
      applications: [{ ...TOTALS, host: addressOf(2), cores: 1, secretsEnv: { API_KEY: 'SHOP_KEY' } }],
    },
  };

  describeCluster(`an application with ${title}`, options, ({ bed, fams, kcatOn, faults }) => {
    const kcat = kcatOn(1);
    const states = async () => (await fams.run('status')).result.applications.map(({ host, state }) => `${host} ${state}`);

    it('runs its functions on the executors', async () => {
      if (isS3) mkdirSync(join(await startMinio(bed), 'spark'), { recursive: true });
      fams.env = { S3_ACCESS_KEY: S3.accessKey, S3_SECRET_KEY: S3.secretKey, SHOP_KEY: SECRET };
      for (const [path, text] of Object.entries(CARELESS_TOTALS_FILES)) writeBesideInventory(fams, path, text);
      await fams.bundle();
      await sendOrders(kcat);
      await fams.succeed('launch');
      await expectExactTotals(kcat);
      expect((await faults.commands(1)).concat(await faults.commands(2)).filter((command) => command.includes(S3.secretKey))).toEqual([]);
    });

    it('keeps its checkpoint through a restore drill with the same name and storage', async () => {
      const backup = join(bed.home, 'drill-backup');
      const drill = new Fams(bed, 'drill');
      const hosts = [{ address: 3, roles: ['controller', 'kafka', 'spark-master', 'spark-worker'] }];
      drill.baseInventory = [...fams.baseInventory, { hosts, applications: [{ ...TOTALS, cores: 1 }] }];
      drill.env = fams.env;
      await Promise.all([bed.boot(3), drill.writeInventory(), fams.succeed('backup', backup)]);
      await drill.succeed('provision');
      // Only the launcher reaches S3.
      if (isS3) await drill.succeed('restore', backup, '--yes');
      else expect((await drill.fail(5, 'RISK_REFUSED', 'restore', backup, '--yes')).what).toContain('of another cluster is using');
      if (!isS3) await drill.succeed('applications', 'reset', 'totals', '--yes');
      expect((await drill.fail(1, 'NOT_READY', 'launch')).what).toContain('is in use by another Kafka cluster');
      await bed.kill(3);
      await expectExactTotals(kcat);
    });

    it('shows its secrets on no web page and in no served log', async () => {
      const driver = (await fams.run('status')).result.applications[0]?.webUrl ?? '';
      const workers = [1, 2].map((host) => `http://${bed.address(host)}:8081`);
      const pages = await crawlSparkUis(bed, [`http://${bed.address(1)}:8080`, ...workers, driver]);
      expectMasked(pages, [SECRET_WORD, S3.accessKey, S3.secretKey], LEAKS);
      for (const worker of workers) await expectOnlyExecutorLogs(bed, worker);
    });

    it('keeps its checkpoint, with translated offsets, if its input topic is restored', async () => {
      const backup = join(bed.home, 'backup');
      await kcat.produceKeyed('orders', ['key0:0'], '-X', 'transactional.id=shop');
      await expectExactTotals(kcat);
      await fams.succeed('stop', 'totals');
      await sendOrders(kcat);
      await fams.succeed('backup', backup);
      await faults.adminTool(1, 'kafka-topics.sh', '--delete', '--topic', 'orders');
      const { applications } = (await fams.succeed('restore', backup, '--topics', 'orders', '--yes')).result;
      expect(applications).toMatchObject([{ checkpoint: 'translated' }]);
      await fams.succeed('launch');
      await expectExactTotals(kcat);
    });

    it.skipIf(isS3)('needs no --allow for a restart of Spark', async () => {
      await fams.succeed('restart', 'spark-master', 'spark-worker');
      await expectExactTotals(kcat);
    });

    it('moves away from a host that is cut off, whose copy then does not work', async () => {
      await bed.cut(2);
      await sendOrders(kcat);
      const { result } = await fams.run('launch', '--without', bed.address(2));
      expect(result.actions.filter(({ outcome }) => outcome === 'failed')).toEqual([]);
      await expectExactTotals(kcat);
      expect(await states()).toEqual([`${bed.address(1)} running`]);
      await bed.heal(2);
      await expect.poll(states, { timeout: 180_000, interval: 3000 }).toEqual([`${bed.address(2)} held`]);
      await expectExactTotals(kcat);
    });

    it.skipIf(isS3)('moves back with the next launch', async () => {
      await fams.succeedDespite(['host.service'], 'launch');
      await expectExactTotals(kcat);
      expect((await faults.commands(1)).filter((command) => command.includes('fams.application.Launcher'))).toEqual([]);
    });
  });
}

// A Python application on the standalone cluster, with its checkpoint in a shared directory or in S3.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { crawlSparkUis, expectMasked, expectOnlyExecutorLogs, SECRET, SECRET_WORD } from '../support/applications/spark-uis.js';
import {
  expectExactTotals,
  sendOrders,
  TOTALS,
  TOTALS_INVENTORY,
  TOTALS_SCRIPT,
  writeBesideInventory,
} from '../support/applications/totals.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith } from '../support/bed/inventory.js';
import { addressOf } from '../support/bed/bed.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { isMinioAvailable, S3, startMinio } from '../support/clients/minio.js';

/** Puts its secrets into the executors' command, a job description, a plan, a thread's name, a task's output and its exception. */
const CARELESS = `
import contextlib, os, sys
from pyspark.sql import SparkSession, functions as F

def leak():
    key = os.environ["API_KEY"]
    keys = " ".join([key] + [value for name, value in os.environ.items() if name.startswith("FAMS_OPS_S3_")])
    option = "-Dlaunched=" + key.replace('"', '\\\\"')
    spark = SparkSession.builder.config("spark.executor.extraJavaOptions", f'"{option}"').getOrCreate()
    spark.sparkContext.setJobDescription("described=" + keys)
    spark._jvm.Thread.currentThread().setName("named=" + keys)
    spark.range(1).select(F.lit("planned=" + keys)).collect()
    def task(_):
        print("printed=" + os.environ["API_KEY"], keys, file=sys.stderr, flush=True)
        raise ValueError("thrown=" + keys)
    with contextlib.suppress(Exception):
        spark.sparkContext.parallelize([1], 1).foreach(task)
`;

/** The function runs on an executor, and needs a module of the script. */
const SCRIPT = TOTALS_SCRIPT.replace('spark =', 'from keys import same\nfrom careless import leak\nleak()\nspark =').replace(
  'groupBy("key")',
  'groupBy(F.udf(same, "binary")("key").alias("key"))',
);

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
      writeBesideInventory(fams, 'jobs/careless.py', CARELESS);
      writeBesideInventory(fams, TOTALS.file, SCRIPT);
      writeBesideInventory(fams, 'jobs/keys.py', 'def same(key):\n    return key\n');
      await fams.bundle();
      await sendOrders(kcat);
      await fams.succeed('launch');
      await expectExactTotals(kcat);
      expect((await faults.commands(1)).concat(await faults.commands(2)).filter((command) => command.includes(S3.secretKey))).toEqual([]);
    });

    it('shows its secrets on no web page and in no served log', async () => {
      const driver = (await fams.run('status')).result.applications[0]?.webUrl ?? '';
      const workers = [1, 2].map((host) => `http://${bed.address(host)}:8081`);
      const pages = await crawlSparkUis(bed, [`http://${bed.address(1)}:8080`, ...workers, driver]);
      expectMasked(pages, [SECRET_WORD, S3.accessKey, S3.secretKey], {
        launched: '/logPage',
        printed: '/logPage',
        described: '/jobs/',
        planned: '/SQL/execution',
        thrown: '/api/v1/',
        named: '/threads',
      });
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

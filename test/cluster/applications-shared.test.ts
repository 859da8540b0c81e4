// A Python application on the standalone cluster, with its checkpoint in a shared directory or in S3.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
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

/** The function runs on an executor, and needs a module of the script. */
const SCRIPT = TOTALS_SCRIPT.replace('spark =', 'from keys import same\nspark =').replace(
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
      applications: [{ ...TOTALS, host: addressOf(2), cores: 1 }],
    },
  };

  describeCluster(`an application with ${title}`, options, ({ bed, fams, kcatOn, faults }) => {
    const kcat = kcatOn(1);
    const states = async () => (await fams.run('status')).result.applications.map(({ host, state }) => `${host} ${state}`);

    it('runs its functions on the executors', async () => {
      if (isS3) mkdirSync(join(await startMinio(bed), 'spark'), { recursive: true });
      fams.env = { S3_ACCESS_KEY: S3.accessKey, S3_SECRET_KEY: S3.secretKey };
      writeBesideInventory(fams, TOTALS.file, SCRIPT);
      writeBesideInventory(fams, 'jobs/keys.py', 'def same(key):\n    return key\n');
      await fams.bundle();
      await sendOrders(kcat);
      await fams.succeed('launch');
      await expectExactTotals(kcat);
      expect((await faults.commands(1)).concat(await faults.commands(2)).filter((command) => command.includes(S3.secretKey))).toEqual([]);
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

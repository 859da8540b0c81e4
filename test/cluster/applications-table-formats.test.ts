// The inventory and the script of docs/spark.md. delta-rs and PyIceberg read the tables.
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { TABLE_FORMATS } from '../../src/features/applications/model/package-fit.js';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { isMinioAvailable, S3, startMinio } from '../support/clients/minio.js';
import { waitUntil } from '../support/runner/wait-until.js';

const PAGE = readFileSync(new URL('../../docs/spark.md', import.meta.url), 'utf8');
const SECTION = PAGE.split(/^## /m).find((text) => text.startsWith('Write to Delta Lake and Iceberg')) ?? '';
const blockOf = (language: string): string => new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\`$`, 'ms').exec(SECTION)?.[1] ?? '';

const READER = fileURLToPath(new URL('../support/applications/read-tables.py', import.meta.url));
const READER_ENV = {
  AWS_ENDPOINT_URL: S3.url,
  AWS_ACCESS_KEY_ID: S3.accessKey,
  AWS_SECRET_ACCESS_KEY: S3.secretKey,
  AWS_REGION: 'us-east-1',
  AWS_ALLOW_HTTP: 'true',
  AWS_EC2_METADATA_DISABLED: 'true',
};
const tablesSchema = z.object({ delta: z.array(z.number()), iceberg: z.array(z.number()) });

const BATCH = 20;
const PLACES = [
  { title: 'a local directory', lake: '/mnt/shared/lake', storage: undefined },
  {
    title: 'S3',
    lake: 's3a://spark/lake',
    storage: { url: 's3a://spark/state', endpoint: S3.url, accessKeyEnv: 'S3_ACCESS_KEY', secretKeyEnv: 'S3_SECRET_KEY' },
  },
  { title: 'a shared directory', lake: '/mnt/shared/lake', storage: '/mnt/shared' },
];

let libraries = '';
beforeAll(async () => {
  libraries = mkdtempSync(join(tmpdir(), 'fams-ops-readers-'));
  const readers = ['deltalake==1.8.0', 'pyiceberg==0.12.0', 'pyarrow==27.0.0'];
  await execa('python3', ['-m', 'pip', 'install', '--quiet', '--no-compile', '--target', libraries, ...readers]);
}, 600_000);
afterAll(() => rmSync(libraries, { recursive: true, force: true }));

for (const { title, lake, storage } of PLACES) {
  const isS3 = typeof storage === 'object';
  const documented = z.custom<TestInventory>().parse(parse(blockOf('yaml').replaceAll('/data/lake', lake)));
  const roles = storage === undefined ? [['controller', 'kafka']] : [['controller', 'kafka', 'spark-master'], ['spark-worker']];
  const options: ClusterOptions = {
    hosts: roles.length,
    rootfs: 'python',
    env: { SHARED: '1' },
    generation: { ...KAFKA_4, spark: TABLE_FORMATS.spark },
    timeout: 900_000,
    needs: isS3 && !isMinioAvailable() ? { ok: false, reason: 'MinIO needs micromamba' } : { ok: true },
    inventory: {
      ...documented,
      access: 'closed',
      hosts: hostsWith([], roles),
      ...(storage !== undefined && { streaming: {}, spark: { ...documented.spark, workerCores: 2, storage } }),
    },
  };

  describeCluster(`Delta and Iceberg on ${title}`, options, ({ bed, fams, kcatOn, faults }) => {
    const backup = join(bed.home, 'backup');
    const sent: number[] = [];
    const repeated: number[] = [];

    async function send(): Promise<void> {
      const values = Array.from({ length: BATCH }, (_, i) => sent.length + i);
      await kcatOn(1).produceKeyed(
        'orders',
        values.map((value) => `key:${value}`),
      );
      sent.push(...values);
    }

    /** The last record comes last, so a table that has it is complete. */
    async function expectTables(): Promise<void> {
      let tables = {};
      await waitUntil('the last record in both tables', 300_000, async () => {
        const env = { ...READER_ENV, PYTHONPATH: libraries };
        const { code, stdout, stderr } = await bed.operator(['python3', READER, lake, join(bed.dir, 'shared')], { env });
        if (code !== 0) return stderr;
        const read = tablesSchema.parse(JSON.parse(stdout));
        tables = read;
        return Object.values(read).every((values) => values.at(-1) === sent.at(-1)) || stdout;
      });
      const expected = [...sent, ...repeated].toSorted((a, b) => a - b);
      expect(tables).toEqual({ delta: expected, iceberg: expected });
    }

    it('get the records of a topic', async () => {
      if (isS3) mkdirSync(join(await startMinio(bed), 'spark'), { recursive: true });
      fams.env = { S3_ACCESS_KEY: S3.accessKey, S3_SECRET_KEY: S3.secretKey };
      writeBesideInventory(fams, 'jobs/lake.py', blockOf('python'));
      await fams.bundle();
      await send();
      await fams.succeed('launch');
      await expectTables();
      await fams.succeed('backup', backup);
    });

    it('have each record once after kill -9', async () => {
      await send();
      await faults.signal(1, 'app-lake', 'KILL');
      await send();
      await expectTables();
    });

    // A checkpoint on S3 is in no backup.
    it.skipIf(isS3)('skip no batch after the restore of an older checkpoint', async () => {
      await fams.succeed('stop', 'lake');
      repeated.push(...sent.slice(BATCH));
      await send();
      await fams.succeed('restore', backup, '--applications', 'lake', '--yes');
      await fams.succeed('launch');
      await expectTables();
    });

    it('skip no batch after a reset', async () => {
      await fams.succeed('stop', 'lake');
      repeated.push(...sent);
      await send();
      await fams.succeed('applications', 'reset', 'lake', '--yes');
      await fams.succeed('launch');
      await expectTables();
    });
  });
}

// backup of an application with 1 GB of state, against tar over ssh. FAMS_OPS_BENCH_GB changes the volume.
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROCKSDB } from '../test/support/applications/orders.js';
import { TOTALS, TOTALS_INVENTORY, writeBesideInventory } from '../test/support/applications/totals.js';
import { describeCluster } from '../test/support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../test/support/bed/streaming-generations.js';
import { BASE } from '../test/support/faults/faults.js';
import { printFigures, runInterleaved } from './figures.js';

const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
const STATE_MB = 1000 * Number(process.env['FAMS_OPS_BENCH_GB'] ?? 1);
const CHECKPOINT = `${BASE}/checkpoints/totals`;
const DEADLINE_MS = 900_000;

/** Each record adds 1 MB that does not compress to the state, so the topic is no part of the figures. */
const SCRIPT = `import json, os
from pyspark.sql import SparkSession

(SparkSession.builder.getOrCreate().readStream.format("kafka").options(**json.load(open(os.environ["FAMS_OPS_KAFKA_OPTIONS"])))
    .option("subscribe", "orders").option("startingOffsets", "earliest").load()
    .selectExpr("concat(partition, '/', offset) AS id", "explode(sequence(1, 100)) AS part")
    .selectExpr("id", "part", "aes_encrypt(rpad(concat(id, part), 10000), repeat('k', 16)) AS noise")
    .groupBy("id", "part").agg({"noise": "first"})
    .writeStream.format("noop").outputMode("update").trigger(processingTime="2 seconds")
    .option("checkpointLocation", os.environ["FAMS_OPS_CHECKPOINT"]).start().awaitTermination())
`;

/** Has the CLI write its peak RSS in kB when it exits. */
const peakReporterOf = (file: string): string =>
  `import fs from 'node:fs'; process.on('exit', () => fs.appendFileSync(${JSON.stringify(file)}, process.resourceUsage().maxRSS + ' '));`;

const inventory = { ...TOTALS_INVENTORY, applications: [{ ...TOTALS, memory: '1g', config: ROCKSDB }] };

describeCluster(
  'backup of a checkpoint',
  { hosts: 1, rootfs: 'python', jvm: 'untuned', generation: KAFKA_4, inventory },
  ({ bed, fams, kcat, faults }) => {
    const dir = join(bed.home, 'backup');
    const peakFile = join(bed.home, 'peak');
    let records = 0;

    async function committedRecords(): Promise<number> {
      const offsets = await faults.run(1, ['sh', '-c', 'tail -n 1 "$0/offsets/$(ls "$0/commits" | sort -n | tail -n 1)"', CHECKPOINT]);
      return [...offsets.matchAll(/:(\d+)/g)].reduce((sum, [, offset]) => sum + Number(offset), 0);
    }

    async function growState(mb: number): Promise<void> {
      await kcat.produceKeyed(
        'orders',
        Array.from({ length: mb }, () => `${(records += 1)}:x`),
      );
      await expect.poll(committedRecords, { timeout: DEADLINE_MS, interval: 2000 }).toBe(records);
    }

    async function backUp(title: string): Promise<number> {
      await rm(peakFile, { force: true });
      const { bytes = NaN, newBytes = NaN } = (await fams.succeed('backup', dir)).result.applications[0] ?? {};
      const peakMb = (Math.max(...(await readFile(peakFile, 'utf8')).split(' ').map(Number)) * 1024) / 1e6;
      console.log(
        `  ${title}: transferred ${(newBytes / 1e6).toFixed(1)} of ${(bytes / 1e6).toFixed(1)} MB, peak memory ${peakMb.toFixed(0)} MB`,
      );
      expect(bytes / 1e6).toBeGreaterThanOrEqual(STATE_MB);
      expect(peakMb).toBeLessThan(400);
      return newBytes / 1e6;
    }

    async function tarOverSsh(): Promise<void> {
      const ssh = [
        'ssh',
        '-i',
        bed.keyFile,
        '-o',
        `UserKnownHostsFile=${bed.knownHostsFile}`,
        '-o',
        'StrictHostKeyChecking=accept-new',
        `fams@${bed.address(1)}`,
      ];
      const exit = await bed.operator(['sh', '-c', '"$@" >"$0" && sync "$0"', dir, ...ssh, `tar -C ${CHECKPOINT} -c .`], {
        timeoutMs: DEADLINE_MS,
      });
      expect(exit.code, exit.stderr).toBe(0);
    }

    const fromScratch = (copy: () => Promise<unknown>) => async (): Promise<number> => {
      await rm(dir, { recursive: true, force: true });
      await bed.operator(['sync']);
      const began = performance.now();
      await copy();
      return performance.now() - began;
    };

    it(`with ${STATE_MB} MB of state`, async () => {
      writeBesideInventory(fams, TOTALS.file, SCRIPT);
      await fams.bundle();
      await fams.succeed('launch');
      await growState(STATE_MB);
      fams.usesLauncher = true;
      fams.env = { ...fams.env, NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(peakReporterOf(peakFile))}` };
      const contenders = [
        { name: 'baseline: ssh tar', run: fromScratch(tarOverSsh) },
        { name: 'backup', run: fromScratch(() => backUp('First backup')) },
      ];
      printFigures(`Copying ${STATE_MB} MB of state`, await runInterleaved(contenders, ROUNDS));
      await faults.run(1, ['touch', '/home/fams/backed-up']);
      await growState(10);
      const transferredMb = await backUp('After 10 MB more');
      // RocksDB may have compacted its files, so the host says how much is new.
      const sizes = await faults.run(1, ['find', CHECKPOINT, '-type', 'f', '-newer', '/home/fams/backed-up', '-printf', '%s ']);
      expect(transferredMb).toBeLessThanOrEqual(sizes.split(' ').reduce((sum, size) => sum + Number(size), 0) / 1e6);
    });
  },
);

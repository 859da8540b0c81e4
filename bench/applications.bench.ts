// Compares an application with the same script started by hand, and "launch" with ten applications and with one.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'vitest';
import { sendOrders, TOTALS, TOTALS_INVENTORY, TOTALS_SCRIPT, writeBesideInventory } from '../test/support/applications/totals.js';
import { waitForCdsDumps } from '../test/support/bed/cds.js';
import { describeCluster } from '../test/support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../test/support/bed/streaming-generations.js';
import { BASE } from '../test/support/faults/faults.js';
import { printFigures, runInterleaved, SHORT_RUN_FACTOR } from './figures.js';

const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
const MILLIONS = 6;
const DEADLINE_MS = 300_000;
const OWN_CHECKPOINT = '/home/fams/by-hand';

/** Reads all records in batches of a million, and prints how long that took. */
const TIMED_SCRIPT = `import time\n${TOTALS_SCRIPT}print("took", time.time() - began)\n`
  .replace('.load())', '.option("maxOffsetsPerTrigger", 1000000).load())')
  .replace('(totals.writeStream', 'began = time.time()\n(totals.writeStream.trigger(availableNow=True)');

/** Spark's own launcher class, with the heap, cores and shuffle partitions of the application. */
const BY_HAND = `
export SPARK_HOME=$HOME/spark-4.3.0 FAMS_OPS_KAFKA_OPTIONS=${BASE}/conf/app-totals.kafka.json FAMS_OPS_CHECKPOINT=${OWN_CHECKPOINT}
export PYTHONPATH=${BASE}/bundles/pyspark/pyspark.zip:${BASE}/bundles/pyspark/py4j.zip SPARK_LOCAL_IP=127.0.0.1
echo $$ >$HOME/by-hand.pid
exec java -Xmx512m --add-opens=java.base/java.nio=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED -cp "$SPARK_HOME/jars/*" \\
  -Dlog4j2.configurationFile=${BASE}/conf/applications-log4j2.properties org.apache.spark.deploy.SparkSubmit --master 'local[2]' \\
  --conf spark.sql.shuffle.partitions=4 ${BASE}/bundles/app-totals.code/totals.py orders totals`;

const tookMs = (output: string): number => 1000 * Number([...output.matchAll(/took ([\d.]+)/g)].at(-1)?.[1]);

describeCluster(
  'applications',
  { hosts: 1, rootfs: 'python', jvm: 'untuned', generation: KAFKA_4, inventory: TOTALS_INVENTORY },
  ({ bed, fams, kcat, faults }) => {
    const lastBatchIn = async (checkpoint: string): Promise<number> =>
      Math.max(-1, ...((await bed.user(1, ['ls', `${checkpoint}/commits`])).stdout.match(/^\d+$/gm) ?? []).map(Number));

    /** Polls on the host, because starting a command there would take CPU time from the contender. */
    const waitForFile = (path: string) =>
      bed.user(1, ['sh', '-c', 'until [ -e "$0" ]; do sleep 0.2; done', path], { timeoutMs: DEADLINE_MS });

    async function timeNextBatch(checkpoint: string, begin: () => unknown): Promise<number> {
      const before = await lastBatchIn(checkpoint);
      const began = performance.now();
      await begin();
      await waitForFile(`${checkpoint}/commits/${before + 1}`);
      return performance.now() - began;
    }

    it('from kill -9 to the next committed batch', async () => {
      writeBesideInventory(fams, TOTALS.file, TOTALS_SCRIPT);
      await fams.bundle();
      await sendOrders(kcat);
      await fams.succeed('launch');
      await waitForCdsDumps(bed, [1]);
      const byHand = async (): Promise<number> => {
        await sendOrders(kcat);
        const ms = await timeNextBatch(OWN_CHECKPOINT, () => void bed.user(1, ['sh', '-c', BY_HAND], { timeoutMs: DEADLINE_MS }));
        await faults.run(1, ['sh', '-c', 'kill -KILL "$(cat "$HOME/by-hand.pid")"']);
        return ms;
      };
      const supervised = async (): Promise<number> => {
        await fams.succeed('start', 'totals');
        await faults.signal(1, 'app-totals', 'STOP');
        await sendOrders(kcat);
        const ms = await timeNextBatch(`${BASE}/checkpoints/totals`, () => faults.signal(1, 'app-totals', 'KILL'));
        await fams.succeed('stop', 'totals');
        return ms;
      };
      await fams.succeed('stop', 'totals');
      await byHand();
      const contenders = [
        { name: 'a start by hand', run: byHand },
        { name: 'kill -9', run: supervised },
      ];
      printFigures('Until the next committed batch', await runInterleaved(contenders, ROUNDS));
    });

    it('throughput', async () => {
      for (let i = 0; i < 10 * MILLIONS; i += 1) await sendOrders(kcat, 100_000);
      writeBesideInventory(fams, TOTALS.file, TIMED_SCRIPT);
      await fams.succeed('launch');
      const byHand = async (): Promise<number> =>
        tookMs((await bed.user(1, ['sh', '-c', `rm -rf ${OWN_CHECKPOINT}\n${BY_HAND}`], { timeoutMs: DEADLINE_MS })).stdout);
      const supervised = async (): Promise<number> => {
        await fams.succeed('applications', 'reset', 'totals', '--yes');
        await faults.service(1, 'start', 'app-totals');
        await waitForFile(`${BASE}/run/app-totals.finished`);
        return tookMs(await faults.run(1, ['cat', `${BASE}/log/app-totals.log`]));
      };
      await waitForFile(`${BASE}/run/app-totals.finished`);
      const contenders = [
        { name: 'by hand', run: byHand },
        { name: 'as an application', run: supervised },
      ];
      printFigures(`Count ${MILLIONS} million records`, await runInterleaved(contenders, ROUNDS));
    });

    it('launch without changes', async () => {
      writeFileSync(
        join(bed.home, 'Idle.java'),
        'public class Idle { public static void main(String[] a) throws Exception { Thread.sleep(Long.MAX_VALUE); } }',
      );
      execFileSync('javac', ['--release', '17', 'Idle.java'], { cwd: bed.home });
      execFileSync('jar', ['cfe', 'idle.jar', 'Idle', 'Idle.class'], { cwd: bed.home });
      const timeWith = async (count: number) => {
        const applications = Array.from({ length: count }, (_, i) => ({
          name: `idle${i}`,
          type: 'java' as const,
          file: 'idle.jar',
          user: 'etl',
          memory: '64m',
        }));
        await fams.writeInventory({ applications });
        await fams.bundle();
        await fams.succeed('launch', '--yes');
        const run = (): Promise<undefined> => fams.succeed('launch').then(() => undefined);
        return runInterleaved([{ name: `${count} running`, run }], ROUNDS * SHORT_RUN_FACTOR);
      };
      printFigures('launch without changes', [...(await timeWith(1)), ...(await timeWith(10))]);
    });
  },
);

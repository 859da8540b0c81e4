// Spark 1.3.1 on two workers: where the output of a submitted application goes, and the loss of the driver's host.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith } from '../support/bed/inventory.js';
import { compileApplication, unpackSpark } from '../support/clients/spark-applications.js';
import { waitUntil } from '../support/runner/wait-until.js';

const TIMEOUT_MS = 180_000;

/** Without retries, a task cannot move to the driver's host. */
const SAVE = `
public class Save {
  public static void main(String[] paths) throws Exception {
    org.apache.spark.api.java.JavaSparkContext spark =
        new org.apache.spark.api.java.JavaSparkContext(new org.apache.spark.SparkConf().set("spark.task.maxFailures", "1"));
    while (spark.sc().getExecutorMemoryStatus().size() < 3) Thread.sleep(200);
    for (String path : paths) spark.parallelize(java.util.Arrays.asList(1, 2, 3, 4), 4).saveAsTextFile(path);
    System.out.println("DONE");
    if (paths.length == 0) Thread.sleep(600000);
    spark.stop();
  }
}`;

const inventory = { hosts: hostsWith(['spark-worker'], [['zookeeper', 'kafka', 'spark-master'], []]), spark: { workerCores: 1 } };
const options: ClusterOptions = { hosts: 2, env: { SHARED: '1' }, inventory, deploy: 'streaming' };

describeCluster('the output of a submitted application on Spark 1.3.1', options, ({ bed, fams }) => {
  let jar: string;
  const argv = (...args: readonly string[]): readonly string[] => fams.textArgv('submit', jar, '--class', 'Save', ...args);

  beforeAll(async () => {
    const root = mkdtempSync(join(bed.dir, 'applications-'));
    jar = compileApplication(root, await unpackSpark(root), { Save: SAVE });
  });

  it("is refused on another host's disk", async () => {
    const { code, stderr } = await bed.operator(argv('--', 'file:///home/fams/report'), { timeoutMs: TIMEOUT_MS });
    expect(stderr).toMatch(/local disk.*spark\.storage/);
    expect(code).toBe(1);
  });

  it('is complete in spark.storage', async () => {
    const spark = { workerCores: 1, storage: '/mnt/shared' };
    await fams.writeInventory({ spark });
    const { code, stderr } = await bed.operator(argv('--', 'relative', 'file:///mnt/shared/absolute'), { timeoutMs: TIMEOUT_MS });
    expect(code, stderr).toBe(0);
    const { stdout } = await bed.exec(1, ['sh', '-c', 'cat /mnt/shared/relative/part-* /mnt/shared/absolute/part-*']);
    expect(stdout).toBe('1\n2\n3\n4\n'.repeat(2));
  });

  it("frees the cores within two minutes after the driver's host has lost power", async () => {
    const child = bed.spawnOperator(argv('--on', bed.address(2)));
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    try {
      await waitUntil('both executors to start', TIMEOUT_MS, () => Promise.resolve(output.includes('DONE') || output));
      await bed.kill(2);
      await waitUntil('the master to remove the application', 120_000, async () => {
        const { stdout } = await bed.operator(['curl', '-sS', '--noproxy', '*', `http://${bed.address(1)}:8080/json/`]);
        return /"activeapps" *: *\[ *\]/.test(stdout) || stdout;
      });
    } finally {
      child.kill('SIGKILL');
    }
  });
});

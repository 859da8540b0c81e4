// Submits applications to a cluster without Spark roles, on which `launch` has never run.
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { programOf } from '../../src/features/applications/flows/submit/job.js';
import { programSoftware } from '../../src/features/applications/live/software/sources.js';
import { loadInventory } from '../../src/inventory/load.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { cacheSoftware } from '../support/clients/kafka-jars.js';
import { compileApplication, unpackSpark } from '../support/clients/spark-applications.js';
import { waitUntil } from '../support/runner/wait-until.js';

const TIMEOUT_MS = 400_000;
const BASE = '/home/fams/.fams-ops/fams';
const AVRO = `org.apache.spark:spark-avro_2.13:${KAFKA_4.spark}`;

/** The directories of a jar on the Python path are namespace packages. */
const COUNT = `import json, os, socket, ssl, time, org.apache.spark.sql.avro
from pyspark.sql import SparkSession
spark = SparkSession.builder.master("local[1]").getOrCreate()
print("WORKER", spark.sparkContext.parallelize([1], 1).map(lambda _: __import__("org.apache.spark.sql.avro").__name__).first())
kafka = json.load(open(os.environ["FAMS_OPS_KAFKA_OPTIONS"]))
(spark.readStream.format("kafka").options(**kafka).option("subscribe", "orders").option("startingOffsets", "earliest").load()
  .writeStream.format("avro").option("checkpointLocation", os.environ["FAMS_OPS_CHECKPOINT"]).trigger(availableNow=True)
  .start("out").awaitTermination())
print("ROWS", spark.read.format("avro").load("out").count())
files = [os.environ[f"FAMS_OPS_KAFKA_{name}_FILE"] for name in ("CA", "CERT", "KEY")]
context = ssl.create_default_context(cafile=files[0])
context.load_cert_chain(*files[1:])
host, port = os.environ["FAMS_OPS_KAFKA_BROKERS"].split(":")
broker = context.wrap_socket(socket.create_connection((host, port)), server_hostname=host)
broker.sendall(bytes.fromhex("0000000a 0012 0000 00000007 ffff"))
print("API VERSIONS", broker.makefile("rb").read(10)[4:].hex())
config = json.load(open(os.environ["FAMS_OPS_KAFKA_CONFIG"]))
print("CONFIG", [config[f"ssl.{name}.location"] for name in ("ca", "certificate", "key")] == files)
print("JVM", os.getppid(), "READY")
time.sleep(600)
`;

const SAVE = `public class Save {
  public static void main(String[] args) {
    org.apache.spark.api.java.JavaSparkContext spark = new org.apache.spark.api.java.JavaSparkContext(new org.apache.spark.SparkConf());
    spark.parallelize(java.util.Arrays.asList(1, 2, 3), 2).map(n -> n * n).saveAsTextFile("squares");
    System.out.println(spark.master() + " " + spark.textFile("squares").count() + " " + System.getenv("FAMS_OPS_KAFKA_BROKERS"));
    spark.stop();
  }
}`;

const kafka4: ClusterOptions = {
  hosts: 1,
  rootfs: 'python',
  generation: KAFKA_4,
  timeout: TIMEOUT_MS,
  inventory: {
    streaming: false,
    access: 'closed',
    topics: [{ name: 'orders', partitions: 1 }],
    users: [{ name: 'etl', read: ['orders'] }],
  },
};

describeCluster('submit in local mode on Spark 4', kafka4, ({ bed, fams, kcat }) => {
  const file = join(bed.dir, 'scripts', 'count.py');

  beforeAll(async () => {
    mkdirSync(join(bed.dir, 'scripts'));
    writeFileSync(file, COUNT);
    const program = programOf({ file, mainClass: null, requirements: null, packages: [AVRO], files: [], python: null });
    await cacheSoftware(programSoftware('submit-count', program, (await loadInventory(fams.inventory)).cluster, bed.address(1)));
  }, TIMEOUT_MS);

  it("gives a script an application's variables and its packages, and guards it against destroy", async () => {
    await kcat.produce('orders', ['a', 'b', 'c']);
    const child = bed.spawnOperator(fams.textArgv('submit', file, '--user', 'etl', '--packages', AVRO));
    const closed = once(child, 'close');
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    try {
      await waitUntil('the script', TIMEOUT_MS, () => Promise.resolve(output.includes('READY') || child.exitCode !== null || output));
      for (const line of ['WORKER org', 'ROWS 3', 'API VERSIONS 000000070000', 'CONFIG True']) expect(output, output).toContain(line);
      expect((await bed.exec(1, ['grep', '-rlsI', 'BEGIN PRIVATE KEY', `${BASE}/submitted`])).stdout).toBe('');
      const pid = /JVM (\d+)/.exec(output)?.[1] ?? 'unknown';
      expect(JSON.stringify(await fams.fail(5, 'RISK_REFUSED', 'destroy', '--confirm', 'fams'))).toContain(`pid ${pid}`);
      await bed.exec(1, ['sh', '-c', `kill -9 ${pid}`]);
      await closed;
    } finally {
      child.kill('SIGKILL');
    }
  });

  it('leaves nothing to provision, and after destroy only the working directory', async () => {
    expect((await fams.succeed('provision')).result.changes).toBe(0);
    await fams.succeed('destroy', '--confirm', 'fams');
    const { stdout } = await bed.exec(1, ['sh', '-c', `cd ${BASE} && echo submitted/*/*/*`]);
    expect(stdout).toBe('submitted/home/count.py/checkpoint submitted/home/count.py/out\n');
  });
});

describeCluster(
  'submit in local mode on Spark 1.3.1',
  { hosts: 1, timeout: TIMEOUT_MS, inventory: { streaming: false } },
  ({ bed, fams }) => {
    it('runs a jar, restarts nothing, and leaves nothing after destroy --data', async () => {
      const root = mkdtempSync(join(bed.dir, 'applications-'));
      const jar = compileApplication(root, await unpackSpark(root), { Save: SAVE });
      const before = await fams.processes();
      const { result } = await fams.succeed('submit', jar, '--class', 'Save');
      expect(result).toMatchObject({ stdout: `local[2] 3 ${bed.address(1)}:9092\n`, cores: 2, application: null });
      expect(await fams.processes()).toEqual(before);
      await fams.succeed('verify');
      await fams.succeed('destroy', '--data', '--confirm', 'fams');
      expect(await bed.exec(1, ['find', '/home/fams', '-name', '*.jar', '-o', '-name', '*.tgz', '-o', '-name', 'squares'])).toMatchObject({
        code: 0,
        stdout: '',
      });
    });
  },
);

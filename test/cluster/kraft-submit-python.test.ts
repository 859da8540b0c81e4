// Submits PySpark scripts to two workers: their software, their Kafka login, where their output goes, and the loss of the driver's host.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const TIMEOUT_MS = 300_000;
const QUICK = ['driver', 'executor'].flatMap((jvm) => ['--conf', `spark.${jvm}.extraJavaOptions=-XX:TieredStopAtLevel=1`]);

/** Waits for both executors, so that each host gets tasks. */
const START = `import json, os, sys, time, urllib.request
from pyspark import SparkFiles
from pyspark.sql import SparkSession
spark = SparkSession.builder.config("spark.sql.shuffle.partitions", 2).getOrCreate()
while spark._jsc.sc().getExecutorMemoryStatus().size() < 3: time.sleep(0.2)
rows = spark.range(0, 800, 1, 4)
`;

const SCRIPTS = {
  'helper.py': 'def double(n): return 2 * n\n',
  'factor.txt': '3',
  'all.py': `${START}
import helper
from pyspark.sql.functions import udf
print("UDF", rows.select(udf(helper.double, "long")("id").alias("n")).groupBy().sum().first()[0])
print("FILE", rows.rdd.map(lambda _: int(open(SparkFiles.get("factor.txt")).read())).sum())
kafka = json.load(open(os.environ["FAMS_OPS_KAFKA_OPTIONS"]))
values = rows.selectExpr("string(id) AS value")
values.write.format("kafka").options(**kafka).option("topic", "orders").save()
query = (spark.readStream.format("kafka").options(**kafka).option("subscribe", "orders").option("startingOffsets", "earliest").load()
  .groupBy("topic").count().writeStream.outputMode("complete").format("memory").queryName("counts")
  .option("checkpointLocation", "checkpoint").trigger(availableNow=True).start())
query.awaitTermination()
print("KAFKA", spark.table("counts").first()[1])
try: values.limit(1).write.format("kafka").options(**kafka).option("topic", "private").save()
except Exception as error: print("DENIED", "TopicAuthorizationException" in str(error))
rows.write.parquet("report")
rows.write.saveAsTable("numbers")
rows.rdd.saveAsTextFile("text")
print("ROWS", spark.read.parquet("/mnt/shared/report").count(), spark.read.parquet("/mnt/shared/warehouse/numbers").count(), spark.read.text("/mnt/shared/text").count())
page = urllib.request.urlopen(f"{spark.sparkContext.uiWebUrl}/api/v1/applications/{spark.sparkContext.applicationId}/environment").read()
print("KEY IN UI", b"PRIVATE KEY" in page)
`,
  'parquet.py': `${START}rows.write.parquet("report")\n`,
  'state.py': `${START}
query = spark.readStream.format("rate-micro-batch").option("rowsPerBatch", 100).load().groupBy("value").count().writeStream
query.outputMode("update").format("noop").option("checkpointLocation", "checkpoint").start().awaitTermination(60)
`,
  'idle.py': `${START}print("READY")\ntime.sleep(600)\n`,
};

const inventory: TestInventory = {
  access: 'closed',
  spark: { workerCores: 1 },
  hosts: hostsWith(['spark-worker'], [['controller', 'kafka', 'spark-master'], []]),
  topics: ['orders', 'private'].map((name) => ({ name, partitions: 2, replicationFactor: 1 })),
  users: [{ name: 'etl', read: ['orders'], write: ['orders'] }],
};

const options: ClusterOptions = { hosts: 2, rootfs: 'python', env: { SHARED: '1' }, generation: KAFKA_4, inventory, deploy: 'streaming' };

describeCluster('PySpark scripts on two workers', options, ({ bed, fams }) => {
  const cwd = join(bed.dir, 'scripts');
  const submit = (...args: readonly string[]) => bed.operator(fams.textArgv('submit', ...args, ...QUICK), { cwd, timeoutMs: TIMEOUT_MS });

  beforeAll(() => {
    mkdirSync(cwd);
    for (const [name, text] of Object.entries(SCRIPTS)) writeFileSync(join(cwd, name), text);
  });

  it.each(['parquet.py', 'state.py'])("fails before %s leaves files on another host's disk", async (script) => {
    const { code, stdout, stderr } = await submit(script);
    expect(stderr, stdout).toMatch(/failed on .*local disk.*spark\.storage/);
    expect(code).toBe(1);
    expect((await bed.exec(2, ['find', '/home/fams', '-name', '*.parquet', '-o', '-name', '*.delta*'])).stdout).toBe('');
  });

  it("runs a script with its module, its file and its user's ACLs, and writes to spark.storage", async () => {
    const spark = { workerCores: 1, storage: '/mnt/shared' };
    await fams.writeInventory({ spark });
    const { code, stdout, stderr } = await submit('all.py', '--user', 'etl', '--files', 'factor.txt');
    for (const line of ['UDF 639200', 'FILE 2400', 'KAFKA 800', 'DENIED True', 'ROWS 800 800 800', 'KEY IN UI False'])
      expect(stdout, stdout.slice(-3000) + stderr.slice(-3000)).toContain(line);
    expect(code).toBe(0);
    const places = ['submitted', 'spark'].map((name) => `/home/fams/.fams-ops/fams/${name}`);
    for (const host of [1, 2]) expect((await bed.exec(host, ['grep', '-rlsI', 'BEGIN PRIVATE KEY', ...places])).stdout).toBe('');
  });

  it("frees the cores within two minutes after the driver's host has lost power", async () => {
    const child = bed.spawnOperator(fams.textArgv('submit', 'idle.py', '--on', '192.168.1.2', ...QUICK), { cwd });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    try {
      await waitUntil('both executors to start', TIMEOUT_MS, () => Promise.resolve(output.includes('READY') || output));
      await bed.kill(2);
      const read = 'import json, urllib.request as r; print(len(json.load(r.urlopen("http://192.168.1.1:8080/json/"))["activeapps"]))';
      await waitUntil('the master to remove the application', 120_000, async () => {
        const { stdout, stderr } = await bed.exec(1, ['python3', '-c', read]);
        return stdout.trim() === '0' || stdout + stderr;
      });
    } finally {
      child.kill('SIGKILL');
    }
  });
});

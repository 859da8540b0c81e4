// Submits PySpark scripts to two workers: their software, their Kafka login, where their output goes, and the loss of the driver's host.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { programOf } from '../../src/features/applications/flows/submit/job.js';
import { programSoftware } from '../../src/features/applications/live/software/sources.js';
import { loadInventory } from '../../src/inventory/load.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { cacheSoftware } from '../support/clients/kafka-jars.js';
import { isMinioAvailable, S3, startMinio } from '../support/clients/minio.js';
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
page = urllib.request.urlopen(f"{spark.sparkContext.uiWebUrl}/api/v1/applications/{spark.sparkContext.applicationId}/sql?length=100").read()
print("KEY IN UI", b"PRIVATE KEY" in page)
`,
  'parquet.py': `${START}rows.write.parquet("report")\n`,
  'state.py': `${START}
query = spark.readStream.format("rate-micro-batch").option("rowsPerBatch", 100).load().groupBy("value").count().writeStream
query.outputMode("update").format("noop").option("checkpointLocation", "checkpoint").start().awaitTermination(60)
`,
  'lake.py': `${START}
import tiny
print("WHEEL", rows.rdd.map(lambda _: __import__("tiny").ONE).sum())
from pyspark.sql.functions import udf
in_jar = lambda _: __import__("org.apache.spark.sql.avro").__name__
print("JAR ON PYTHON PATH", in_jar(0), rows.rdd.map(in_jar).first(), rows.select(udf(in_jar)("id")).first()[0])
rows.write.format("avro").save("report")
rows.write.saveAsTable("numbers")
rows.rdd.saveAsTextFile("text")
print("ROWS", spark.read.format("avro").load("s3a://lake/jobs/report").count(), spark.table("numbers").count(), spark.sparkContext.textFile("text").count())
query = spark.readStream.format("avro").schema("id long").load("report").groupBy().count().writeStream.outputMode("complete")
query.format("noop").option("checkpointLocation", "checkpoint").trigger(availableNow=True).start().awaitTermination()
print("SECRET IN ARGUMENTS", "${S3.secretKey}" in open(f"/proc/{os.getppid()}/cmdline").read())
`,
  'requirements.txt': './tiny-1-py3-none-any.whl\n',
  'idle.py': `${START}print("READY")\ntime.sleep(600)\n`,
};

const WRITE_WHEEL = `import zipfile
with zipfile.ZipFile("tiny-1-py3-none-any.whl", "w") as wheel:
  wheel.writestr("tiny.py", "ONE = 1")
  wheel.writestr("tiny-1.dist-info/METADATA", "Metadata-Version: 2.1\\nName: tiny\\nVersion: 1\\n")
  wheel.writestr("tiny-1.dist-info/WHEEL", "Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\nTag: py3-none-any\\n")
  wheel.writestr("tiny-1.dist-info/RECORD", "")
`;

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
  const submit = (...args: readonly string[]) =>
    bed.operator(fams.textArgv('submit', ...args, ...QUICK), {
      cwd,
      env: { S3_ID: S3.accessKey, S3_KEY: S3.secretKey },
      timeoutMs: TIMEOUT_MS,
    });
  /** No repository is reachable from inside the test bed. */
  const cacheSoftwareOf = async (name: string, packages: readonly string[]): Promise<void> => {
    const program = programOf({ file: join(cwd, `${name}.py`), mainClass: null, requirements: null, packages, files: [], python: null });
    const { cluster } = await loadInventory(fams.inventory);
    await cacheSoftware(programSoftware(`submit-${name}`, program, cluster, bed.address(1)));
  };

  beforeAll(async () => {
    mkdirSync(cwd);
    for (const [name, text] of Object.entries(SCRIPTS)) writeFileSync(join(cwd, name), text);
    await cacheSoftwareOf('idle', []);
  }, 3 * TIMEOUT_MS);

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

  it.skipIf(!isMinioAvailable())('runs a script with a wheel and a Maven package, and writes to S3', async () => {
    const objects = await startMinio(bed);
    mkdirSync(join(objects, 'lake'));
    execFileSync('python3', ['-c', WRITE_WHEEL], { cwd });
    const spark = { workerCores: 1, storage: { url: 's3a://lake/jobs', endpoint: S3.url, accessKeyEnv: 'S3_ID', secretKeyEnv: 'S3_KEY' } };
    await fams.writeInventory({ spark });
    const avro = 'org.apache.spark:spark-avro_2.13:4.3.0';
    await cacheSoftwareOf('lake', [avro]);
    const { code, stdout, stderr } = await submit('lake.py', '--requirements', 'requirements.txt', '--packages', avro);
    await fams.writeInventory();
    for (const line of ['WHEEL 800', 'JAR ON PYTHON PATH org org org', 'ROWS 800 800 800', 'SECRET IN ARGUMENTS False'])
      expect(stdout, stdout.slice(-3000) + stderr.slice(-3000)).toContain(line);
    expect(code).toBe(0);
    expect(readdirSync(join(objects, 'lake/jobs'))).toEqual(expect.arrayContaining(['checkpoint', 'report', 'text', 'warehouse']));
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

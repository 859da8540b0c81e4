// An application with two queries, of which one is busy and one idle.
import { expect, it } from 'vitest';
import { expectExactTotals, TOTALS, TOTALS_INVENTORY, TOTALS_SCRIPT, writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { BASE } from '../support/faults/faults.js';

const BUSY_QUERY = `
(spark.readStream.format("rate").load().writeStream.format("noop").trigger(processingTime="5 seconds")
    .option("checkpointLocation", os.environ["FAMS_OPS_CHECKPOINT"] + "/busy").start())
`;

const scriptWith = (directory: string): string =>
  TOTALS_SCRIPT.replace('["FAMS_OPS_CHECKPOINT"]', `$& + "/${directory}"`).replace('\n(totals.writeStream', `${BUSY_QUERY}$&`);

const TRIGGERS = `
import json, os
from pyspark.sql import SparkSession
kafka = json.load(open(os.environ["FAMS_OPS_KAFKA_OPTIONS"]))
spark = SparkSession.builder.getOrCreate()
def query(name, **options):
    rows = spark.readStream.format("kafka").options(**kafka, **options).option("subscribe", "in").load().select("value")
    return rows.writeStream.option("checkpointLocation", os.environ["FAMS_OPS_CHECKPOINT"] + "/" + name)
query("real-time").format("kafka").options(**kafka).option("topic", "out").outputMode("update").trigger(realTime="30 seconds").start()
query("continuous").format("noop").trigger(continuous="2 seconds").start()
query("waiting", minOffsetsPerTrigger=1000).format("noop").trigger(processingTime="2 seconds").start()
spark.streams.awaitAnyTermination()
`;

const options = { hosts: 1, rootfs: 'python', generation: KAFKA_4, inventory: TOTALS_INVENTORY, timeout: 600_000 } as const;

describeCluster('an application with two queries', options, ({ fams, kcat, faults }) => {
  const application = async () => (await fams.succeed('applications')).result.applications[0];

  it('goes back to the previous version if the idle query fails at its first record', async () => {
    writeBesideInventory(fams, TOTALS.file, scriptWith('totals'));
    await fams.bundle();
    await fams.succeed('launch');
    await expectExactTotals(kcat);
    const failing = 'def fail(rows, batch):\n    raise OSError("db down")\n';
    writeBesideInventory(fams, TOTALS.file, failing + scriptWith('totals').replace('.outputMode("update")', '$&.foreachBatch(fail)'));
    await fams.succeed('launch');
    await expect
      .poll(async () => (await application())?.queries.some(({ rowsPerSecond = 0 }) => rowsPerSecond > 0), { timeout: 120_000 })
      .toBe(true);
    await expectExactTotals(kcat);
    expect((await application())?.failedUpdate).toBe('OSError: db down');
  });

  it('warns of state that no query uses any more', async () => {
    writeBesideInventory(fams, TOTALS.file, scriptWith('totals-v2'));
    const { verify } = (await fams.exitWith(3, 'launch')).result;
    expect(verify?.checks.filter(({ status }) => status === 'warn').map(({ message }) => message)).toEqual([
      expect.stringMatching(/^no query uses the state in .*\/totals\/totals\//),
    ]);
  });

  it('is held while the state of the idle query is missing', async () => {
    const state = `${BASE}/checkpoints/totals/totals-v2/state`;
    await expectExactTotals(kcat);
    const record = (): Promise<string> => faults.run(1, ['cat', `${BASE}/checkpoints/totals/fams-ops.properties`]);
    await expect.poll(record, { timeout: 60_000 }).toMatch(/totals-v2.*hasState/);
    await faults.run(1, ['mv', state, '/tmp/state']);
    await expect.poll(async () => (await application())?.state, { timeout: 240_000 }).toBe('held');
    expect((await application())?.reason).toContain('lost the state');
    await faults.run(1, ['mv', '-T', '/tmp/state', state]);
    await fams.run('restart', 'totals');
    await expectExactTotals(kcat);
  });

  it('launches real-time, continuous and waiting queries, and a restart repeats no real-time batch', async () => {
    writeBesideInventory(fams, TOTALS.file, TRIGGERS);
    await fams.writeInventory({
      topics: [...(TOTALS_INVENTORY.topics ?? []), ...['in', 'out'].map((name) => ({ name, partitions: 1 }))],
      users: [{ name: 'etl', read: ['orders', 'in'], write: ['totals', 'out'] }],
      applications: [{ ...TOTALS, cores: 4 }],
    });
    await fams.run('provision');
    await fams.succeedDespite(['application.progress'], 'launch');
    expect((await application())?.queries.toSorted((a, b) => a.name.localeCompare(b.name))).toMatchObject([
      { name: 'continuous', intervalMs: 2000 },
      { name: 'real-time', intervalMs: 30_000 },
      { name: 'waiting', maxDelayMs: 900_000 },
    ]);
    await kcat.produce('in', ['before']);
    await expect.poll(() => kcat.consume('out'), { timeout: 120_000 }).toEqual(['before']);
    await fams.succeedDespite(['application.progress'], 'restart', 'totals');
    await kcat.produce('in', ['after']);
    await expect.poll(() => kcat.consume('out'), { timeout: 120_000 }).toEqual(['before', 'after']);
  });
});

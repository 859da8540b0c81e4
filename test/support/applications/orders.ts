// A stateful application with a Parquet sink beside its Kafka sink, and a count of the acknowledged orders that survives their expiry.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Bed } from '../bed/bed.js';
import { waitUntil } from '../runner/wait-until.js';
import { TOTALS_SCRIPT } from './totals.js';

const LAKE_QUERY = `
(orders.selectExpr("string(value) AS value").coalesce(1).writeStream.format("parquet").trigger(processingTime="1 second")
    .option("checkpointLocation", os.environ.get("LAKE_CHECKPOINT", "lake")).start(os.environ.get("LAKE", "lake")))
`;

/** The second query keeps its checkpoint in its output directory, at a relative path. The first one fails on the value `bad`. */
export const LAKE_SCRIPT = TOTALS_SCRIPT.replace('\n(totals.writeStream', `${LAKE_QUERY}$&`)
  .replace('orders.groupBy', `orders.where("assert_true(string(value) != 'bad') IS NULL").groupBy`)
  .replace('.outputMode', '.trigger(processingTime="1 second")$&');

export const ROCKSDB = {
  'spark.sql.streaming.stateStore.providerClass': 'org.apache.spark.sql.execution.streaming.state.RocksDBStateStoreProvider',
};

const KEYS = 7;

export class Orders {
  count = 0;

  /** `KEY:VALUE` lines, with a value of its own for each. */
  next(count: number): readonly string[] {
    this.count += count;
    return Array.from({ length: count }, (_, i) => this.count - count + i).map((id) => `key${id % KEYS}:${id}`);
  }

  /** @param read the topic `totals`, as `KEY=TOTAL` lines */
  expectTotals(read: () => Promise<readonly string[]>): Promise<void> {
    const expected = Array.from({ length: KEYS }, (_, key) => `key${key}=${Math.ceil((this.count - key) / KEYS)}`).join();
    return waitUntil(`the totals ${expected}`, 240_000, async () => {
      const last = [...new Map((await read()).map((line) => [line.split('=')[0], line])).values()].toSorted().join();
      return last === expected || last;
    });
  }
}

/** Reads only the files that the sink's log lists, as Spark does. */
const READ_LAKE = `
import json, pathlib, sys, pyarrow.parquet
lake = pathlib.Path(sys.argv[1])
logs = {int(log.stem): log for log in (lake / "_spark_metadata").glob("[0-9]*")}
first = max([batch for batch, log in logs.items() if log.suffix], default=0)
for batch in range(first, max(logs) + 1):
    for entry in logs[batch].read_text().splitlines()[1:]:
        for value in pyarrow.parquet.ParquetFile(lake / json.loads(entry)["path"].split("/")[-1]).read()["value"]: print(value)
`;

export async function installPyarrow(bed: Bed): Promise<void> {
  await execa('python3', ['-m', 'pip', 'install', '--quiet', '--target', join(bed.home, 'pyarrow'), 'pyarrow==27.0.0']);
}

/** The values in a Parquet sink's directory, by pyarrow. */
export async function readLake(bed: Bed, host: number, dir: string): Promise<readonly string[]> {
  const copy = mkdtempSync(join(bed.home, 'lake-'));
  const { stdout } = await bed.user(host, ['sh', '-c', 'tar -C "$0" -c . | gzip | base64', dir]);
  await execa('tar', ['-xz', '-C', copy], { input: Buffer.from(stdout, 'base64') });
  return (await execa('python3', ['-c', READ_LAKE, copy], { env: { PYTHONPATH: join(bed.home, 'pyarrow') }, lines: true })).stdout;
}

/** Waits until the lake has each order from `first` on. */
export const expectInLake = (orders: Orders, first: number, read: () => Promise<readonly string[]>): Promise<void> =>
  waitUntil(`the orders from ${first} on in the Parquet files`, 120_000, async () => {
    const values = new Set(await read());
    const missing = Array.from({ length: orders.count - first }, (_, i) => String(first + i)).filter((id) => !values.has(id));
    return missing.length === 0 || `missing: ${missing.join()}`;
  });

/** For kafka-delete-records.sh: deletes all records of `orders`, so that no recount can hide a lost state. */
export const EXPIRE_ORDERS = JSON.stringify({
  version: 1,
  partitions: [0, 1, 2].map((partition) => ({ topic: 'orders', partition, offset: -1 })),
});

// Obtaining the software bundles that a run needs.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { obtainSoftware } from '../../../src/run/software.js';
import { loadInventory } from '../../../src/inventory/load.js';
import type { FlowOptions } from '../../../src/run/options.js';
import { archiveOf, scratch } from '../bundle/archives.js';
import { failure } from '../bundle/obtain-helpers.js';

const OFFICIAL = 'spark-1.3.1-bin-hadoop2.6';

function officialSpark(): string {
  const scripts = ['compute-classpath.sh', 'spark-class'].map((name) => ({ path: `${OFFICIAL}/bin/${name}`, mode: 0o755 }));
  return archiveOf([...scripts, { path: `${OFFICIAL}/lib/spark-assembly-1.3.1-hadoop2.6.0.jar` }]);
}

async function clusterWith(roles: string, spark: string) {
  const file = join(scratch(), 'fams.yaml');
  const host = `{ name: a, address: 192.168.1.1, roles: [${roles}] }`;
  writeFileSync(file, `cluster: fams\nhosts: [${host}]\nspark: { bundle: ${spark} }\n`);
  return (await loadInventory(file)).cluster;
}

const options = (): FlowOptions => ({
  inventory: '',
  limit: [],
  offline: true,
  acceptNewHostKeys: false,
  questions: { ask: () => Promise.resolve(false) } as unknown as FlowOptions['questions'],
  sink: () => undefined,
  signal: new AbortController().signal,
  env: { XDG_CACHE_HOME: scratch() },
});

it('accepts the official Spark archive, unless the calculator needs the Kafka connector', { tags: ['mvn', 'javac'] }, async () => {
  const archive = officialSpark();
  const withoutCalculator = await clusterWith('zookeeper, kafka, spark-master, spark-worker', archive);
  expect(await obtainSoftware(withoutCalculator, 'streaming', options())).toMatchObject({
    spark: expect.objectContaining({ name: 'spark', directory: OFFICIAL, archive, scala: '2.10.4', connector: false }) as unknown,
  });
  const withCalculator = await clusterWith('zookeeper, kafka, spark-master, spark-worker, calculator', archive);
  const { code, message, todo } = await failure(obtainSoftware(withCalculator, 'streaming', options()));
  expect({ code, message }).toEqual({
    code: 'BUNDLE_REFUSED',
    message: 'The archive was rejected: it lacks the Kafka connector (spark-streaming-kafka) that the calculator on a needs',
  });
  expect(todo[0]).toContain('Set spark.bundle: auto');
});

it("obtains software only for the cluster's components in the requested tier", async () => {
  const storage = await clusterWith('zookeeper, kafka', 'auto');
  expect(await obtainSoftware(storage, 'streaming', options())).toEqual({});
  expect((await failure(obtainSoftware(storage, 'storage', options()))).message).toContain('kafka_2.10-0.8.2.1 is not in the cache');
  const spark = await clusterWith('zookeeper, kafka, spark-master, spark-worker', 'auto');
  expect((await failure(obtainSoftware(spark, 'streaming', options()))).message).toContain('spark-1.3.1 is not in the cache');
});

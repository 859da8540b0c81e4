import { expect, it } from 'vitest';
import { readPysparkLock } from '../../../src/features/applications/live/software/pyspark.js';
import { s3JarsOf } from '../../../src/features/applications/live/software/s3.js';
import { TABLE_FORMATS } from '../../../src/features/applications/model/package-fit.js';
import { sparkReleaseWarnings } from '../../../src/features/applications/plan/spark-release.js';
import { readBundleLockFile } from '../../../src/bundle/lock.js';
import { sparkProduct } from '../../../src/bundle/products/spark.js';
import { AppError } from '../../../src/errors/app-error.js';
import type { FactsByHost } from '../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { planLaunch } from '../../../src/plan/plan.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { spark4Generation } from '../../../src/features/streaming/spark/4/generation.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { fileOf, freshHost, provisioned, runningService } from '../../support/fixtures/facts.js';

const on = (spark: string, keys: object = {}): ResolvedCluster =>
  resolveClusterFromInventory(clusterWith(keys, { spark, storage: '/mnt/shared' }));

function afterRunning(resolved: ResolvedCluster, hasCheckpoint = true): FactsByHost {
  const facts = provisioned(resolved);
  const { paths, host } = totalsOf(resolved, facts);
  const version = host?.files[paths.version];
  if (host === undefined || version === undefined) throw new Error('the application is not installed');
  const files = { ...host.files, [paths.lastRunVersion]: version, ...(hasCheckpoint && { [paths.stamp]: fileOf('/mnt/ck\n', 0o600) }) };
  return new Map(facts).set(host.host, { ...host, files });
}

const warningsOf = (resolved: ResolvedCluster, facts: FactsByHost, ranOnLostHost = false): readonly string[] =>
  sparkReleaseWarnings(totalsOf(resolved, facts), resolved.cluster, facts, ranOnLostHost);

it.each(spark4Generation.releases)('Spark %s has lock files that fit each other', async (version) => {
  const jars = [...((await readBundleLockFile(sparkProduct, { version, sha256: null }))?.jars ?? []), ...(await s3JarsOf(version))];
  const versionsOf = (group: string): readonly string[] => [...new Set(jars.flatMap((jar) => (jar.group === group ? jar.version : [])))];
  expect(versionsOf('org.apache.spark')).toEqual([version]);
  expect(versionsOf('org.apache.hadoop')).toHaveLength(1);
  expect(jars.filter(({ license }) => license === undefined)).toEqual([]);
  expect((await readPysparkLock(version)).files[0]?.from).toBe(`pyspark-${version}/lib/py4j-${versionsOf('net.sf.py4j').join()}-src.zip`);
});

it.each([
  ['4.1.1', 'Use 4.1.4,'],
  [4.2, 'Use 4.2.1,'],
  ['3.5.1', 'Use one of these'],
  ['1.3.1', 'Use 4.1.4 or 4.2.1 or 4.3.0'],
])('spark.version: %s gets the hint "%s"', async (spark, hint) => {
  const error = await Promise.resolve()
    .then(() => clusterWith({}, { spark }))
    .catch((cause: unknown) => cause);
  expect(error instanceof AppError && error.problems.map((problem) => problem.hint)).toEqual([expect.stringContaining(hint)]);
});

it.each([
  ['4.3.0', '4.1.4', true, 1],
  ['4.2.1', '4.1.4', true, 1],
  ['4.3.0', '4.1.4', false, 0],
  ['4.1.4', '4.1.4', true, 0],
  ['4.1.4', '4.3.0', true, 0],
])('from %s to %s, with a checkpoint: %s, launch asks %i times', (from, to, hasCheckpoint, count) => {
  for (const host of HOSTS) expect(warningsOf(on(to, { host }), afterRunning(on(from), hasCheckpoint))).toHaveLength(count);
});

it('asks before a downgrade if the host of the application is lost', () => {
  const dir = '/home/fams/spark-4.3.0';
  const facts = new Map([[HOSTS[0], freshHost(HOSTS[0], { previousSoftware: [{ dir, real: dir, record: '' }] })]]);
  expect(warningsOf(on('4.1.4'), facts, true)).toEqual([expect.stringContaining('may have a checkpoint of Spark 4.3.0')]);
});

it('asks about a package for another Spark, unless the host already has both', () => {
  const keys = { packages: [TABLE_FORMATS.delta] };
  const before = [on('4.3.0'), on('4.1.4', keys), on('4.3.0', keys)];
  expect(before.map((resolved) => warningsOf(on('4.3.0', keys), afterRunning(resolved)).length)).toEqual([1, 1, 0]);
});

it('restarts all workers at once for another release', () => {
  const worker = { 'spark-worker': runningService('old', { version: '4.3.0' }) };
  const facts = new Map(
    [...provisioned(on('4.3.0'))].map(([name, host]) => [name, { ...host, services: { ...host.services, ...worker } }]),
  );
  const widthsOn = (version: string) =>
    planLaunch(on(version), facts).stages.flatMap(({ id, width }) => (id.endsWith(':spark-worker') ? width : []));
  expect([widthsOn('4.1.4'), widthsOn('4.3.0')]).toEqual([['all'], ['one']]);
});

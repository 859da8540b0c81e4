// The jars for test clusters: the bundle that fams-ops assembles, unpacked once per machine.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, rename, rm } from 'node:fs/promises';
import { homedir, tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { obtainJobsJar, sparkJobsSource } from '../../../src/bundle/jobs-jar.js';
import { readBundleLockFile } from '../../../src/bundle/lock.js';
import { fetchJars } from '../../../src/bundle/maven/maven.js';
import { obtainBundle } from '../../../src/bundle/obtain.js';
import type { SoftwareSource } from '../../../src/bundle/obtain.js';
import { JMX_EXPORTER_RELEASE, jmxExporterProduct } from '../../../src/bundle/products/jmx-exporter.js';
import { kafkaProduct } from '../../../src/bundle/products/kafka.js';
import { sparkProduct } from '../../../src/bundle/products/spark.js';
import { DEFAULT_GENERATION } from '../bed/streaming-generations.js';

export const KAFKA_4_SOFTWARE = { version: '4.4.0', scala: '2.13' };

const options = () => ({
  offline: false,
  cacheDir: join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'fams-ops'),
  progress: () => undefined,
});

/** Caches Kafka, Spark and the jobs, because no repository is reachable from inside a test bed. */
export async function fillCache(generation = DEFAULT_GENERATION): Promise<void> {
  await softwareJars(generation.kafka);
  await obtainBundle(sparkProduct, { version: generation.spark, bundle: 'auto', sha256: null }, options());
  await sparkJobsSource(generation.jobs).obtain(options());
  await obtainJobsJar(options(), 'broker');
}

export async function cacheSoftware(sources: readonly SoftwareSource[]): Promise<void> {
  for (const source of sources) await source.obtain(options());
}

export async function cacheJmxExporter(): Promise<void> {
  await obtainBundle(jmxExporterProduct, JMX_EXPORTER_RELEASE, options());
}

export const kafkaBundle = (software = DEFAULT_GENERATION.kafka): ReturnType<typeof obtainBundle> =>
  obtainBundle(kafkaProduct, { ...software, bundle: 'auto', sha256: null }, options());

/** @returns the directory that contains the jars */
export async function softwareJars(software = DEFAULT_GENERATION.kafka): Promise<string> {
  const bundle = await kafkaBundle(software);
  // Only the user who unpacked a copy can read it.
  const unpacked = join(tmpdir(), `fams-ops-software-${userInfo().uid}-${bundle.digest.slice(0, 16)}`);
  if (!existsSync(unpacked)) {
    const dir = await mkdtemp(join(tmpdir(), 'fams-ops-unpacking-'));
    await promisify(execFile)('tar', ['-xzf', bundle.archive, '-C', dir]);
    // Another suite may have unpacked it first; its copy is equivalent.
    await rename(dir, unpacked).catch(() => rm(dir, { recursive: true }));
  }
  return join(unpacked, bundle.directory, 'libs');
}

/** Kafka Streams is not in the bundle. Maven keeps it in its local repository. @returns the path of the jar, copied into `dir` */
export async function streamsJar(dir: string): Promise<string> {
  const lock = await readBundleLockFile(kafkaProduct, { ...KAFKA_4_SOFTWARE, sha256: null });
  if (lock === undefined) throw new Error(`no lock file for Kafka ${KAFKA_4_SOFTWARE.version}`);
  const jar = {
    group: 'org.apache.kafka',
    artifact: 'kafka-streams',
    version: KAFKA_4_SOFTWARE.version,
    file: `kafka-streams-${KAFKA_4_SOFTWARE.version}.jar`,
    sha256: '6e06548a119adf213121ad2e4fefff6ab4263875b4f761425ace8ea4f5ba04a6',
    bytes: 2_446_342,
  };
  const otherwise = 'After a change of the Kafka release, update the checksum in test/support/clients/kafka-jars.ts.';
  await fetchJars({ ...lock, jars: [jar] }, dir, { ...options(), purpose: 'fetch Kafka Streams', workaround: otherwise });
  return join(dir, jar.file);
}

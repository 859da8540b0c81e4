// Obtaining the Spark bundle from the official archive or by assembling it with Maven.
import { readFileSync, utimesSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { extract, list } from 'tar';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { inspectArchive } from '../../../src/bundle/archive/inspection.js';
import { assembledBundleIdentity } from '../../../src/bundle/assembly.js';
import { cacheDirectory } from '../../../src/bundle/cache.js';
import { readBundleLockFile } from '../../../src/bundle/lock.js';
import { obtainBundle, type Bundle, type BundleRequest } from '../../../src/bundle/obtain.js';
import { kafkaProduct } from '../../../src/bundle/products/kafka.js';
import { sparkProduct } from '../../../src/bundle/products/spark.js';
import { archiveOf, GOOD, scratch, type RawEntry } from './archives.js';
import { failure, fakeMaven } from './obtain-helpers.js';

const WANTED = { version: '1.3.1', sha256: null };
const OFFICIAL_TOP = 'spark-1.3.1-bin-hadoop2.6';

/** The parts of the official Spark archive that identify its content. */
const OFFICIAL: readonly RawEntry[] = [
  { path: `${OFFICIAL_TOP}/`, type: '5', mode: 0o755 },
  { path: `${OFFICIAL_TOP}/RELEASE`, content: 'Spark 1.3.1 built for Hadoop 2.4.0\n' },
  ...['bin/compute-classpath.sh', 'bin/spark-class', 'bin/spark-submit', 'sbin/start-all.sh'].map((script) => ({
    path: `${OFFICIAL_TOP}/${script}`,
    mode: 0o775,
    content: '#!/usr/bin/env bash\n',
  })),
  { path: `${OFFICIAL_TOP}/conf/spark-env.sh.template`, content: '#!/usr/bin/env bash\n' },
  ...['datanucleus-core-3.2.10', 'spark-1.3.1-yarn-shuffle', 'spark-examples-1.3.1-hadoop2.6.0', 'spark-assembly-1.3.1-hadoop2.6.0'].map(
    (jar) => ({ path: `${OFFICIAL_TOP}/lib/${jar}.jar`, content: jar }),
  ),
];
const changed = (from: string | RegExp, to: string): readonly RawEntry[] =>
  OFFICIAL.map((entry) => ({ ...entry, path: entry.path.replace(from, to) }));

const options = (cacheDir: string, offline = false) => ({ offline, cacheDir, progress: () => undefined });
const obtain = (chosen: Partial<BundleRequest>, cacheDir = scratch(), offline = false): Promise<Bundle> =>
  obtainBundle(sparkProduct, { ...WANTED, bundle: 'auto', ...chosen }, options(cacheDir, offline));

describe('the official Spark archive', () => {
  it('is accepted unchanged, and reported as having the old Scala and no Kafka connector', async () => {
    const archive = archiveOf(OFFICIAL);
    const sha256 = createHash('sha256').update(readFileSync(archive)).digest('hex');
    expect(await obtain({ bundle: archive, sha256 })).toMatchObject({
      name: 'spark',
      version: '1.3.1',
      directory: OFFICIAL_TOP,
      scala: '2.10.4',
      connector: false,
      archive,
      source: archive,
    });
    expect((await failure(obtain({ bundle: archive, sha256: '0'.repeat(64) }))).todo.join()).toContain('spark.sha256');
  });

  it.each<[string, readonly RawEntry[], string]>([
    ['Kafka', GOOD, 'its top-level directory is "kafka_2.10-0.8.2.1", not spark-<version> or spark-<version>-bin-<name>'],
    ['sources', changed(OFFICIAL_TOP, 'spark-1.3.1.src'), 'its top-level directory is "spark-1.3.1.src"'],
    [
      'a top-level directory with the wrong version',
      changed(/^spark-1\.3\.1-bin/, 'spark-1.3.0-bin'),
      'spark-assembly-1.3.1-hadoop2.6.0.jar does not match version',
    ],
    [
      'a longer version',
      changed('assembly-1.3.1-', 'assembly-1.3.10-'),
      'spark-assembly-1.3.10-hadoop2.6.0.jar does not match version 1.3.1',
    ],
    ['no assembly jar', changed('spark-assembly', 'assembly'), 'lib contains no spark-assembly or spark-core jar'],
    [
      'an assembly jar in a subdirectory',
      changed('lib/spark-assembly', 'lib/old/spark-assembly'),
      'lib contains no spark-assembly or spark-core jar',
    ],
    ['no class path for executors', changed('compute-classpath', 'x'), `${OFFICIAL_TOP}/bin/compute-classpath.sh is missing`],
    [
      'scripts that are not executable',
      OFFICIAL.map((entry) => ({ ...entry, mode: entry.type === '5' ? 0o755 : 0o644 })),
      'bin/compute-classpath.sh is not executable',
    ],
    ['a path with ..', [...OFFICIAL, { path: `${OFFICIAL_TOP}/../x` }], 'its path contains ".."'],
    ['an absolute symlink', [...OFFICIAL, { path: `${OFFICIAL_TOP}/conf/x`, type: '2', link: '/etc/passwd' }], 'the absolute path'],
  ])('is rejected: %s', async (_what, entries, why) => {
    const { code, message } = await failure(inspectArchive(sparkProduct, archiveOf(entries), WANTED));
    expect(code).toBe('BUNDLE_REFUSED');
    expect(message).toContain(why);
  });

  it('is rejected for a different version, with the key to set', async () => {
    const other = archiveOf(OFFICIAL.map((entry) => ({ ...entry, path: entry.path.replaceAll('1.3.1', '1.6.3') })));
    const { message, todo } = await failure(obtain({ bundle: other }));
    expect(message).toContain('it contains spark-1.6.3-bin-hadoop2.6, but the inventory requires spark-1.3.1');
    expect(todo.join()).toContain('set spark.version: 1.6.3');
  });

  it('is rejected if truncated', async () => {
    const intact = readFileSync(archiveOf(OFFICIAL));
    const { message } = await failure(obtain({ bundle: archiveOf(intact.subarray(0, intact.length - 30)) }));
    expect(message).toContain('its gzip data is corrupt');
  });

  it('is not confused with a cached inspection of the same file as a Kafka archive', async () => {
    const [cache, archive] = [scratch(), archiveOf(GOOD)];
    utimesSync(archive, 1, 1);
    await new Promise((resolve) => setTimeout(resolve, 2_100));
    const version = '0.8.2.1';
    await obtainBundle(kafkaProduct, { version, scala: '2.10', sha256: null, bundle: archive }, options(cache));
    expect((await failure(obtain({ bundle: archive, version }, cache))).message).toContain('not spark-<version>');
  });

  it.each([
    [{ bundle: '/nowhere/spark.tgz' }, 'spark.bundle to the path or URL of the official archive (spark-1.3.1-bin-hadoop2.6.tgz)'],
    [{ bundle: 'ftp://127.0.0.1/spark.tgz' }, 'set spark.bundle to its path'],
    [{ version: '1.6.3' }, 'the official archive spark-1.6.3-bin-hadoop2.6.tgz'],
  ])('is requested through spark.bundle if %o is unavailable', async (chosen, advice) => {
    const { code, message, todo } = await failure(obtain(chosen));
    expect(code).toBe('BUNDLE_MISSING');
    expect(todo.join('\n')).toContain(advice);
    expect(message + todo.join()).not.toContain('kafka');
  });
});

describe('auto', () => {
  it('locks a Scala that runs on newer Java, the connector and the Kafka jars, with no library twice', async () => {
    const lock = await readBundleLockFile(sparkProduct, WANTED);
    const jars = lock?.jars ?? [];
    const versions = (artifact: string): readonly string[] => jars.filter((jar) => jar.artifact === artifact).map(({ version }) => version);
    for (const name of ['scala-library', 'scala-reflect', 'scala-compiler', 'scalap']) expect(versions(name)).toEqual(['2.10.7']);
    for (const name of ['kafka_2.10', 'kafka-clients']) expect(versions(name)).toEqual(['0.8.2.1']);
    for (const name of ['spark-core_2.10', 'spark-streaming_2.10', 'spark-streaming-kafka_2.10']) expect(versions(name)).toEqual(['1.3.1']);
    expect(new Set(jars.map(({ file }) => file)).size).toBe(jars.length);
    expect(new Set(jars.map(({ group, artifact, classifier }) => [group, artifact, classifier].join(':'))).size).toBe(jars.length);
    for (const { sha256 } of jars) expect(sha256).toMatch(/^[0-9a-f]{64}$/);
  });

  it('matches the lock file and the bundled scripts, and comes from the cache the second time', async () => {
    const cache = cacheDirectory(process.env);
    const bundle = await obtain({}, cache);
    const lock = await readBundleLockFile(sparkProduct, WANTED);
    if (lock === undefined) throw new Error('no lock file');
    expect(bundle).toMatchObject({ ...assembledBundleIdentity(sparkProduct, lock), source: 'maven', scala: '2.10.7', connector: true });
    const modes = new Map<string, number | undefined>();
    await list({ file: bundle.archive, onEntry: ({ path, mode }) => modes.set(path, mode) });
    for (const script of ['compute-classpath.sh', 'spark-class', 'spark-submit'])
      expect(modes.get(`spark-1.3.1/bin/${script}`)).toBe(0o755);
    expect(modes.get('spark-1.3.1/conf/log4j.properties')).toBe(0o644);
    fakeMaven(undefined);
    expect(await obtain({}, cache, true)).toEqual(bundle);
    expect((await failure(obtain({}, scratch(), true))).message).toContain(
      'spark-1.3.1 is not in the cache, and --offline prevents downloading it',
    );
  }, 900_000);

  it('rejects a jar that does not match the lock file', async () => {
    const { archive } = await obtain({}, cacheDirectory(process.env));
    const dir = scratch();
    await extract({ file: archive, cwd: dir });
    fakeMaven(`cp '${join(dir, 'spark-1.3.1/lib')}'/*.jar . && echo evil > scala-library-2.10.7.jar`);
    const { code, message } = await failure(obtain({}));
    expect(code).toBe('BUNDLE_REFUSED');
    expect(message).toMatch(/scala-library-2\.10\.7\.jar has SHA-256 [0-9a-f]{64}, expected [0-9a-f]{64}$/);
  }, 900_000);
});

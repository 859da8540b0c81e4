// Building and caching the jobs jar, with a fake Maven.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { extract } from 'tar';
import { expect, it } from 'vitest';
import { obtainJobsJar, sparkJobsSource, type SparkJobsModule } from '../../../src/bundle/jobs-jar.js';
import type { Bundle, ObtainBundleOptions } from '../../../src/bundle/obtain.js';
import { scratch } from './archives.js';
import { failure, fakeMaven } from './obtain-helpers.js';

/** A fake Maven that concatenates the sources into a "jar" and logs each build. */
const MAVEN = (log: string) =>
  `echo "$PWD" >> '${log}'; mkdir target && cat pom.xml ../common/src/main/java/Shared.java src/main/java/Job.java > target/fams-jobs.jar`;

/** A folder laid out like jobs/, with both modules. */
interface Jobs {
  readonly dir: string;
  readonly cacheDir: string;
  readonly said: string[];
  /** The module of each build so far. */
  builtOf(): readonly string[];
  /** Writes the source of the Spark 1.3 job. */
  write(source: string): void;
  options(offline?: boolean): ObtainBundleOptions;
}

const obtainSparkJobsBundle = (options: ObtainBundleOptions, module: SparkJobsModule, dir: string): Promise<Bundle> =>
  sparkJobsSource(module, dir).obtain(options);

function folder(script?: string): Jobs {
  const dir = join(scratch(), 'jobs');
  for (const part of ['common', 'spark-1.3', 'spark-4']) mkdirSync(join(dir, part, 'src/main/java'), { recursive: true });
  writeFileSync(join(dir, 'common/src/main/java/Shared.java'), 'class Shared {}\n');
  for (const module of ['spark-1.3', 'spark-4']) writeFileSync(join(dir, module, 'pom.xml'), '<project/>\n');
  writeFileSync(join(dir, 'spark-4/src/main/java/Job.java'), 'class Job4 {}\n');
  const [log, cacheDir] = [join(dir, '../builds'), scratch()];
  const messages: string[] = [];
  const write = (source: string): void => writeFileSync(join(dir, 'spark-1.3/src/main/java/Job.java'), source);
  write('class Job {}\n');
  fakeMaven(script ?? MAVEN(log));
  return {
    dir,
    cacheDir,
    said: messages,
    write,
    builtOf: () =>
      readFileSync(log, 'utf8')
        .trim()
        .split('\n')
        .map((dir) => basename(dir)),
    options: (offline = false) => ({ offline, cacheDir, progress: (text) => messages.push(text) }),
  };
}

it('builds the jar once, and again if a source or the jar has changed', async () => {
  const jobs = folder();
  const first = await obtainJobsJar(jobs.options(), 'spark-1.3', jobs.dir);
  const sha256 = createHash('sha256').update('<project/>\nclass Shared {}\nclass Job {}\n').digest('hex');
  expect(first).toEqual({ path: join(jobs.dir, 'spark-1.3/target/fams-jobs.jar'), sha256, bytes: 40 });
  expect(readFileSync(first.path, 'utf8')).toBe('<project/>\nclass Shared {}\nclass Job {}\n');
  expect(await obtainJobsJar(jobs.options(true), 'spark-1.3', jobs.dir)).toEqual(first);
  expect([jobs.builtOf().length, jobs.said]).toEqual([1, ['Building the jar of jobs/spark-1.3']]);

  jobs.write('class Job { int a; }\n');
  expect((await obtainJobsJar(jobs.options(), 'spark-1.3', jobs.dir)).sha256).not.toBe(sha256);
  writeFileSync(join(jobs.dir, 'spark-1.3/pom.xml'), '<project><!-- --></project>\n');
  await obtainJobsJar(jobs.options(), 'spark-1.3', jobs.dir);
  writeFileSync(first.path, 'made by hand from something else');
  await obtainJobsJar(jobs.options(), 'spark-1.3', jobs.dir);
  expect(readFileSync(first.path, 'utf8')).toBe('<project><!-- --></project>\nclass Shared {}\nclass Job { int a; }\n');
  expect(jobs.builtOf()).toHaveLength(4);
  // Only the jar and the record of its sources remain.
  expect(readdirSync(join(jobs.dir, 'spark-1.3/target')).sort()).toEqual(['fams-jobs.jar', 'fams-jobs.jar.built-from']);
  expect(readdirSync(jobs.cacheDir)).toEqual([]);
});

it('packs the jar into an archive with the digest that it has without a build, and recreates a corrupt archive', async () => {
  const jobs = folder();
  const identity = await sparkJobsSource('spark-1.3', jobs.dir).identify?.(jobs.options(true));
  const bundle = await obtainSparkJobsBundle(jobs.options(), 'spark-1.3', jobs.dir);
  const jar = await obtainJobsJar(jobs.options(), 'spark-1.3', jobs.dir);
  expect(bundle).toEqual({
    name: 'jobs',
    version: '1',
    directory: 'fams-jobs',
    digest: identity?.digest,
    archive: bundle.archive,
    sha256: createHash('sha256').update(readFileSync(bundle.archive)).digest('hex'),
    bytes: readFileSync(bundle.archive).length,
    official: false,
    oldLibraries: [],
    source: jar.path,
  });
  const dir = scratch();
  await extract({ file: bundle.archive, cwd: dir });
  expect(readFileSync(join(dir, 'fams-jobs/fams-jobs.jar')).equals(readFileSync(jar.path))).toBe(true);
  writeFileSync(bundle.archive, 'damaged');
  expect(await obtainSparkJobsBundle(jobs.options(true), 'spark-1.3', jobs.dir)).toEqual(bundle);
  expect(createHash('sha256').update(readFileSync(bundle.archive)).digest('hex')).toBe(bundle.sha256);
});

it.each(['spark-1.3', 'spark-4'] as const)('gives %s the same digest with another JDK and in another checkout', async (module) => {
  const mine = folder();
  const bundle = await obtainSparkJobsBundle(mine.options(), module, mine.dir);
  const theirs = folder('mkdir target && echo built by another JDK > target/fams-jobs.jar');
  const shared = join(theirs.dir, 'common/src/main/java/Shared.java');
  writeFileSync(shared, 'class Shared {}\r\n');
  utimesSync(shared, 0, 0);
  for (const stray of ['.DS_Store', 'Job.java~']) writeFileSync(join(theirs.dir, module, 'src/main/java', stray), 'stray');
  const other = await obtainSparkJobsBundle(theirs.options(), module, theirs.dir);
  expect([other.digest === bundle.digest, other.sha256 === bundle.sha256]).toEqual([true, false]);

  writeFileSync(shared, 'class Shared { int a; }\n');
  expect((await obtainSparkJobsBundle(theirs.options(), module, theirs.dir)).digest).not.toBe(bundle.digest);
});

it('does not overwrite the archive of a run whose zlib compresses differently', async () => {
  const jobs = folder();
  const first = await obtainSparkJobsBundle(jobs.options(), 'spark-1.3', jobs.dir);
  // The archive's name depends on its bytes alone, so another compiler stands in for another zlib.
  rmSync(first.source);
  fakeMaven('mkdir target && echo other bytes > target/fams-jobs.jar');
  const second = await obtainSparkJobsBundle(jobs.options(), 'spark-1.3', jobs.dir);
  expect([second.digest, basename(second.archive)]).toEqual([first.digest, `fams-jobs-${second.sha256.slice(0, 32)}.tgz`]);
  expect(createHash('sha256').update(readFileSync(first.archive)).digest('hex')).toBe(first.sha256);
});

it('builds the Spark 4 jar on demand and stores it in the cache directory', async () => {
  const jobs = folder();
  await obtainJobsJar(jobs.options(), 'spark-1.3', jobs.dir);
  expect(jobs.builtOf()).toEqual(['spark-1.3']);
  const jar = await obtainJobsJar(jobs.options(), 'spark-4', jobs.dir);
  expect(readFileSync(jar.path, 'utf8')).toBe('<project/>\nclass Shared {}\nclass Job4 {}\n');
  expect([dirname(jar.path), readdirSync(join(jobs.dir, 'spark-4'))]).toEqual([jobs.cacheDir, ['pom.xml', 'src']]);
  expect(await obtainJobsJar(jobs.options(true), 'spark-4', jobs.dir)).toEqual(jar);
  expect(jobs.builtOf()).toEqual(['spark-1.3', 'spark-4']);

  // A change to the shared sources rebuilds both jars.
  writeFileSync(join(jobs.dir, 'common/src/main/java/Shared.java'), 'class Shared { int a; }\n');
  for (const module of ['spark-1.3', 'spark-4'] as const) await obtainJobsJar(jobs.options(), module, jobs.dir);
  expect(jobs.builtOf()).toEqual(['spark-1.3', 'spark-4', 'spark-1.3', 'spark-4']);
});

it('supports two concurrent builds', async () => {
  const jobs = folder();
  const [one, two] = await Promise.all([
    obtainSparkJobsBundle(jobs.options(), 'spark-1.3', jobs.dir),
    obtainSparkJobsBundle(jobs.options(), 'spark-1.3', jobs.dir),
  ]);
  expect(one).toEqual(two);
  expect(await obtainSparkJobsBundle(jobs.options(true), 'spark-1.3', jobs.dir)).toEqual(one);
});

it.each([
  [
    'exec 2>&1; echo "[ERROR] COMPILATION ERROR :"; echo "[ERROR] $PWD/src/Job.java:[3,5] missing"; exit 1',
    'build the jobs jar (exit code 1): COMPILATION ERROR : src/Job.java:[3,5]',
  ],
  ['echo "[ERROR] No compiler is provided in this environment. Perhaps you are running on a JRE?"; exit 1', 'needs a JDK'],
  ['exit 0', 'fams-jobs.jar'],
])('reports why the build failed: %s', async (script, why) => {
  const jobs = folder(script);
  const { code, message, todo } = await failure(obtainSparkJobsBundle(jobs.options(), 'spark-1.3', jobs.dir));
  expect({ code, message }).toEqual({ code: 'BUNDLE_MISSING', message: expect.stringContaining(why) as string });
  expect(todo.length).toBeGreaterThan(0);
  expect(existsSync(join(jobs.dir, 'spark-1.3/target'))).toBe(false);
});

it('reports a JDK that is too old for the Spark version, without retrying', async () => {
  const calls = join(scratch(), 'calls');
  const jobs = folder(`echo call >> '${calls}'; echo "[ERROR] Fatal error compiling: error: release version 17 not supported"; exit 1`);
  const { message, todo } = await failure(obtainSparkJobsBundle(jobs.options(), 'spark-4', jobs.dir));
  expect(message).toBe('Building the jobs jar requires JDK 17 or later, but Maven uses an older JDK');
  expect([todo.join(), readFileSync(calls, 'utf8')]).toEqual([
    expect.stringContaining('JDK 17 or later (apt-get install default-jdk-headless'),
    'call\n',
  ]);
});

it('fails offline, without Maven or without sources instead of using an outdated jar', async () => {
  const jobs = folder();
  const { path } = await obtainJobsJar(jobs.options(), 'spark-1.3', jobs.dir);
  jobs.write('class Job { int a; }\n');
  expect((await failure(obtainSparkJobsBundle(jobs.options(true), 'spark-1.3', jobs.dir))).message).toContain(
    `The jobs jar (${path}) is missing or out of date`,
  );
  fakeMaven(undefined);
  const { message, todo } = await failure(obtainSparkJobsBundle(jobs.options(), 'spark-1.3', jobs.dir));
  expect(message).toBe('Maven (mvn) is required to build the jobs jar but is not installed');
  expect(todo.join()).toContain('npm run build');
  expect((await failure(obtainSparkJobsBundle(jobs.options(), 'spark-1.3', join(scratch(), 'jobs')))).message).toContain(
    'Could not read the job sources',
  );
});

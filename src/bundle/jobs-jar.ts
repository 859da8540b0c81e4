// Builds the jar of a module in jobs/ with Maven when its sources change, and packages it as a bundle.
import { readFileSync, statSync } from 'node:fs';
import { cp, mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { AppError, errorMessageOf } from '../errors/app-error.js';
import { writeFileAtomically } from '../util/atomic-write.js';
import type { SoftwareArchiveIdentity } from '../model/component.js';
import { packageFileUrl } from '../util/package-files.js';
import { withTempDirectory } from './cache.js';
import { bundleDigestOf } from './identity.js';
import { runMaven } from './maven/maven.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from './obtain.js';
import { bundleMissingError, installJdkRemedy, NotCachedError } from './errors.js';
import { shippedFilesIn } from './shipped-files.js';
import { sha256 } from '../util/sha256.js';

/** Folder in jobs/ for one Spark generation. Shared sources are in jobs/common. */
export type SparkJobsModule = 'spark-1.3' | 'spark-4';

const JAVA_MODULES = ['spark-1.3', 'spark-4', 'connect', 'oauth', 'broker'] as const;
export type JavaModule = (typeof JAVA_MODULES)[number];

/** @public used by scripts/jobs-jar.mjs */
export const MODULES_OF_BUILD: readonly JavaModule[] = ['spark-1.3', 'broker'];

const JOBS_DIR = fileURLToPath(packageFileUrl('jobs/'));
const SOURCES = join('src', 'main');
const JAR = 'fams-jobs.jar';
const MODE = 0o644;

const SPARK_JOBS_BUNDLE = { name: 'jobs', version: '1', directory: 'fams-jobs' } as const;

export interface JobsJar {
  readonly path: string;
  readonly sha256: string;
  readonly bytes: number;
}

export const sparkJobsSource = (module: SparkJobsModule, jobsDir = JOBS_DIR): SoftwareSource =>
  moduleSource(module, SPARK_JOBS_BUNDLE, jobsDir);

/**
 * The digest is that of the sources. Another JDK builds other bytes from them, which must not restart the services. A host detects a
 * modified jar by the listing that it recorded when it unpacked the archive. `obtain` throws like obtainJobsJar.
 */
export function moduleSource(module: JavaModule, release: SoftwareSource['release'], jobsDir = JOBS_DIR): SoftwareSource {
  let digest: string | undefined;
  // A run asks each time that it observes the hosts.
  const identity = (): SoftwareArchiveIdentity => ({ ...release, digest: (digest ??= digestOfSources(module, jobsDir)) });
  const obtainJar = (options: ObtainBundleOptions): Promise<JobsJar> => jarOfSources(identity().digest, options, module, jobsDir);
  return {
    release,
    obtain: async (options) => packJar(await obtainJar(options), identity(), options),
    requireAvailable: obtainJar,
    identify: () => Promise.resolve(identity()),
  };
}

async function packJar({ path }: JobsJar, identity: SoftwareArchiveIdentity, options: ObtainBundleOptions): Promise<Bundle> {
  const { directory } = identity;
  const { packTarball } = await import('./archive/tarball.js');
  const packed = await packTarball(directory, [{ path: JAR, mode: MODE, content: await readFile(path) }]);
  const checksum = sha256(packed);
  // Named for its bytes, which depend on the JDK and on Node's zlib, so that no run replaces an archive that another is uploading.
  const archive = join(options.cacheDir, `${directory}-${checksum.slice(0, 32)}.tgz`);
  const existing = await readFile(archive).catch(() => null);
  // withTempDirectory creates the cache, or explains why it is not writable.
  if (existing?.equals(packed) !== true) await withTempDirectory(options.cacheDir, () => writeFileAtomically(archive, packed));
  return {
    ...identity,
    archive,
    sha256: checksum,
    bytes: packed.length,
    source: path,
    official: false,
    oldLibraries: [],
  };
}

/** @throws AppError BUNDLE_MISSING if the jar is missing or stale and cannot be built */
export const obtainJobsJar = async (options: ObtainBundleOptions, module: JavaModule = 'spark-1.3', jobsDir = JOBS_DIR): Promise<JobsJar> =>
  jarOfSources(digestOfSources(module, jobsDir), options, module, jobsDir);

async function jarOfSources(sources: string, options: ObtainBundleOptions, module: JavaModule, jobsDir: string): Promise<JobsJar> {
  const path = jarPathOf(module, jobsDir, sources, options.cacheDir);
  const existing = (await findJar(packagedJarPath(module, jobsDir), sources)) ?? (await findJar(path, sources));
  if (existing !== null) return existing;
  if (options.offline)
    throw new NotCachedError(`The jobs jar (${path}) is missing or out of date, and --offline prevents the downloads needed to build it`, {
      needsMaven: true,
    });
  return saveJar(path, sources, await build(module, jobsDir, options));
}

/**
 * Puts the jar of every module where the npm package has it, so that an installed fams-ops never compiles. Throws like obtainJobsJar.
 * @public used by scripts/jobs-jar.mjs
 */
export async function packageJars(options: ObtainBundleOptions): Promise<void> {
  for (const module of JAVA_MODULES) {
    const { path } = await obtainJobsJar(options, module);
    const packaged = packagedJarPath(module, JOBS_DIR);
    if (path !== packaged) await saveJar(packaged, digestOfSources(module, JOBS_DIR), await readFile(path));
  }
}

/** Null unless the jar is intact and was built from these sources. */
async function findJar(path: string, sources: string): Promise<JobsJar | null> {
  const stamp = await readFile(stampPathOf(path), 'utf8').catch(() => '');
  const jar = await readFile(path).catch(() => null);
  return jar !== null && stamp === stampText(sources, sha256(jar)) ? { path, sha256: sha256(jar), bytes: jar.length } : null;
}

async function saveJar(path: string, sources: string, built: Buffer): Promise<JobsJar> {
  try {
    await mkdir(join(path, '..'), { recursive: true });
    await writeFileAtomically(path, built);
    await writeFileAtomically(stampPathOf(path), stampText(sources, sha256(built)));
  } catch (error) {
    const todo = ['Run the command once as the owner of that directory.'];
    throw bundleMissingError(`Could not save the jobs jar: ${errorMessageOf(error)}`, { file: path }, todo, error);
  }
  return { path, sha256: sha256(built), bytes: built.length };
}

const packagedJarPath = (module: JavaModule, jobsDir: string): string => join(jobsDir, module, 'target', JAR);

/** In a clone, the build makes the jars of MODULES_OF_BUILD. Each other one is built by the first command that needs it, and is cached. */
const jarPathOf = (module: JavaModule, jobsDir: string, sources: string, cacheDir: string): string =>
  MODULES_OF_BUILD.includes(module)
    ? packagedJarPath(module, jobsDir)
    : join(cacheDir, `${SPARK_JOBS_BUNDLE.directory}-${module}-${sources.slice(0, 32)}.jar`);

/** Builds in a temporary directory so that concurrent builds do not conflict. */
async function build(module: JavaModule, jobsDir: string, options: ObtainBundleOptions): Promise<Buffer> {
  options.progress(`Building the jar of jobs/${module}`);
  return withTempDirectory(options.cacheDir, async (dir) => {
    for (const part of buildInputsOf(module)) await cp(join(jobsDir, part), join(dir, part), { recursive: true });
    await runMaven(['-B', '-Dmaven.test.skip=true', 'package'], join(dir, module), {
      ...options,
      purpose: 'build the jobs jar',
      workaround: MODULES_OF_BUILD.includes(module)
        ? `Or run "npm run build" on another machine and copy jobs/${module}/target from there.`
        : `Or run "fams-ops bundle" on another machine and copy ${options.cacheDir} from there.`,
    }).catch((error: unknown) => {
      throw explainOldJdk(error);
    });
    return readFile(join(dir, module, 'target', JAR)).catch((error: unknown) => {
      const todo = ['Rerun the command with --debug and report the output.'];
      throw bundleMissingError(`Maven succeeded but did not build ${JAR}`, { file: join(jobsDir, module) }, todo, error);
    });
  });
}

/** javac's error when it is older than the target release. Java 8's javac does not have the --release option at all. */
const OLD_JDK = /release version (?<wanted>\d+) not supported|invalid flag: --release/;

function explainOldJdk(error: unknown): unknown {
  const match = error instanceof AppError ? OLD_JDK.exec(error.message) : null;
  if (match === null) return error;
  const wanted = match.groups?.['wanted'] ?? '17';
  return bundleMissingError(`Building the jobs jar requires JDK ${wanted} or later, but Maven uses an older JDK`, { command: 'mvn' }, [
    installJdkRemedy(wanted),
  ]);
}

/** The files that affect the jar. Test sources are excluded, and do not ship with fams-ops. */
const buildInputsOf = (module: JavaModule): readonly string[] => [
  ...(module.startsWith('spark') ? [join('common', SOURCES)] : []),
  join(module, 'pom.xml'),
  join(module, SOURCES),
];

/** Reads synchronously: every run hashes these small files, and asynchronous reads would be much slower. */
function digestOfSources(module: JavaModule, jobsDir: string): string {
  try {
    const paths = buildInputsOf(module).flatMap((part) => filesOf(jobsDir, part));
    return bundleDigestOf(paths.map((path) => ({ path, mode: MODE, content: hashOfSource(join(jobsDir, path)) })));
  } catch (error) {
    throw bundleMissingError(`Could not read the job sources: ${errorMessageOf(error)}`, { file: jobsDir }, ['Reinstall fams-ops.'], error);
  }
}

/** Ignores line endings, as the compiler does. */
const hashOfSource = (file: string): string => sha256(Buffer.from(readFileSync(file, 'latin1').replaceAll('\r\n', '\n'), 'latin1'));

/** Lists files recursively. Both `part` (a file or folder) and the results are relative to `jobsDir`. */
function filesOf(jobsDir: string, part: string): readonly string[] {
  const path = join(jobsDir, part);
  return statSync(path).isDirectory() ? shippedFilesIn(path).map((file) => join(part, file)) : [part];
}

const stampPathOf = (jar: string): string => `${jar}.built-from`;
const stampText = (sources: string, jar: string): string => `sources ${sources}\njar ${jar}\n`;

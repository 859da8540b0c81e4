// The Maven packages of a program. They are resolved together, so that each library has one version.
import { z } from 'zod';
import { withTempDirectory } from '../../../../bundle/cache.js';
import { bundleMissingError, NotCachedError } from '../../../../bundle/errors.js';
import { readBundleLockFile, type PinnedJar } from '../../../../bundle/lock.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from '../../../../bundle/obtain.js';
import { storePacked } from '../../../../bundle/packed.js';
import { sparkProduct } from '../../../../bundle/products/spark.js';
import { saveLockFile } from '../../../../bundle/project-lock.js';
import { AppError, errorMessageOf } from '../../../../errors/app-error.js';
import { isApplication } from '../../../../model/queries/applications.js';
import { pluralize } from '../../../../util/text.js';
import { declaredMismatchesOf, parseCoordinates, transitiveMismatchesOf } from '../../model/package-fit.js';
import { readLockFile, requireSameChecksums } from './lock-files.js';
import { jarSchema, jarsIdentityOf, mavenOptionsFor, mavenPlugin, obtainJars, readJars } from './locked-jars.js';

export interface PackagesRequest {
  readonly release: SoftwareSource['release'];
  readonly lockFile: string;
  /** In the inventory's order, which decides between two versions of a dependency. */
  readonly packages: readonly string[];
  /** The version whose jars are left out; null for a program without Spark. */
  readonly spark: string | null;
}

const lockSchema = z.object({ packages: z.array(z.string()), spark: z.string().nullable(), jars: z.array(jarSchema) });

const isCurrent = (lock: z.output<typeof lockSchema>, { packages, spark }: Omit<PackagesRequest, 'release'>): boolean =>
  lock.spark === spark && lock.packages.join(' ') === packages.join(' ');

/** Undefined unless the lock file is for these packages. @throws AppError BUNDLE_REFUSED if it is invalid */
export async function findLockedJars(request: Omit<PackagesRequest, 'release'>): Promise<readonly PinnedJar[] | undefined> {
  const lock = await readLockFile(request.lockFile, lockSchema);
  return lock !== undefined && isCurrent(lock, request) ? lock.jars : undefined;
}

/** @throws AppError BUNDLE_MISSING, or BUNDLE_REFUSED for an invalid lock file or a wrong checksum */
export async function obtainPackages(request: PackagesRequest, options: ObtainBundleOptions): Promise<Bundle> {
  const { release, lockFile, packages, spark } = request;
  const old = await readLockFile(lockFile, lockSchema);
  if (old !== undefined && isCurrent(old, request)) {
    reportMismatches(request, old.jars, options);
    return obtainJars(old.jars, release, options);
  }
  if (options.offline) {
    const problem = `The packages of ${release.name} ${old === undefined ? 'have no lock file' : 'differ from its lock file'}`;
    throw new NotCachedError(`${problem}, and --offline prevents resolving them`, { needsMaven: true, where: { file: lockFile } });
  }
  const change = old?.spark === spark ? 'The packages have' : 'The version of Spark has';
  options.progress(
    `${old === undefined ? '' : `${change} changed since ${lockFile} was written. `}Resolving ${packages.join(', ')} with Maven`,
  );
  return withTempDirectory(options.cacheDir, async (dir) => {
    const jars = await resolveJars(request, dir, options);
    reportMismatches(request, jars, options);
    requireSameChecksums(old?.jars ?? [], jars, lockFile);
    await saveLockFile(lockFile, { packages, spark, jars });
    options.progress(`Wrote ${lockFile} with the checksums of ${pluralize(jars.length, 'jar')}: commit it with the inventory.`);
    const packed = { release, digest: jarsIdentityOf(jars, release).digest, source: 'maven' };
    return storePacked(packed, await readJars(jars, dir), options.cacheDir);
  });
}

async function resolveJars({ packages, spark }: PackagesRequest, dir: string, options: ObtainBundleOptions): Promise<readonly PinnedJar[]> {
  const { resolveArtifacts } = await import('../../../../bundle/maven/resolve-artifacts.js');
  const provided = new Map((await jarsOfSpark(spark)).map(({ group, artifact, version }) => [`${group}:${artifact}`, version]));
  const artifacts = packages.flatMap((text) => {
    const { group, artifact, version } = parseCoordinates(text);
    const own = provided.get(`${group}:${artifact}`);
    if (own !== undefined) options.progress(`Leaving out ${text}, because Spark provides version ${own}.`);
    return own === undefined ? [{ group, artifact, version }] : [];
  });
  if (artifacts.length === 0) return [];
  const request = { artifacts, excluded: [...provided.keys()], plugin: await mavenPlugin(), prependsGroup: true };
  const files = await resolveArtifacts(request, dir, mavenOptionsFor('resolve the packages', options)).catch((cause: unknown) => {
    const missing = /Could not find artifact (\S+)|(\S+) was not found/.exec(errorMessageOf(cause));
    if (!(cause instanceof AppError) || missing === null) throw cause;
    const todo = ['Correct the coordinates in "packages". If a package is in another repository, add that to your Maven settings.'];
    throw bundleMissingError(`${missing[1] ?? missing[2] ?? ''} is not in the Maven repository`, { command: 'mvn' }, todo, cause);
  });
  return files.filter(({ type }) => type === undefined).toSorted((a, b) => (a.file < b.file ? -1 : 1));
}

const jarsOfSpark = async (version: string | null): Promise<readonly PinnedJar[]> =>
  version === null ? [] : ((await readBundleLockFile(sparkProduct, { version, sha256: null }))?.jars ?? []);

/** The inventory has warned of the packages that an application declares. */
function reportMismatches(
  { release, packages, spark }: PackagesRequest,
  jars: readonly PinnedJar[],
  { progress }: ObtainBundleOptions,
): void {
  if (spark === null) return;
  const declared = isApplication(release.name) ? [] : declaredMismatchesOf(packages, spark);
  for (const { problem, fix } of [...declared, ...transitiveMismatchesOf(packages, jars, spark)]) progress(`Warning: ${problem}. ${fix}`);
}

// The Python packages of a program: resolved once for the hosts' Python, and from then on taken from the lock file.
import { withTempDirectory } from '../../../../bundle/cache.js';
import { bundleMissingError, NotCachedError } from '../../../../bundle/errors.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from '../../../../bundle/obtain.js';
import { obtainPacked, storePacked, type PackedBundle } from '../../../../bundle/packed.js';
import { saveLockFile } from '../../../../bundle/project-lock.js';
import { AppError } from '../../../../errors/app-error.js';
import type { HostName } from '../../../../model/cluster.js';
import type { SoftwareArchiveIdentity } from '../../../../model/component.js';
import type { LiveCluster } from '../../../../model/live.js';
import { sha256 } from '../../../../util/sha256.js';
import { pluralize } from '../../../../util/text.js';
import { compareVersions, describeTarget, installPythonRemedy, probePython, pythonProblemOf, type PythonTarget } from './host-python.js';
import { requireSameChecksums } from './lock-files.js';
import { readRequirements, type Requirements } from './requirements.js';
import { readWheelLock, type LockedWheel, type WheelLock } from './wheel-lock.js';

export interface WheelsRequest {
  readonly release: SoftwareSource['release'];
  readonly lockFile: string;
  /** The requirements file. */
  readonly file: string;
  readonly python: string;
  /** The driver's host first. */
  readonly hosts: readonly HostName[];
  /** Null for a program without Spark. */
  readonly spark: string | null;
  /** See `pythonSearchPathOf`. */
  readonly searchPath: string | undefined;
}

/** Increment this when the same wheels are unpacked to other files. */
const LAYOUT_VERSION = 1;

/** The digest comes from the checksums, so that a host that has the wheels is recognized without downloading them. */
const packedOf = (wheels: readonly LockedWheel[], { release }: WheelsRequest): PackedBundle => ({
  release,
  digest: sha256(JSON.stringify([LAYOUT_VERSION, wheels.map((wheel) => wheel.sha256)])),
  source: 'pip',
});

/** Undefined unless the lock file is for these requirements. */
export async function wheelsIdentityOf(request: WheelsRequest): Promise<SoftwareArchiveIdentity | undefined> {
  const lock = await readWheelLock(request.lockFile);
  if (lock?.requirements !== readRequirements(request.file, request.spark !== null).fingerprint) return undefined;
  return { ...request.release, digest: packedOf(lock.wheels, request).digest };
}

/** @throws AppError BUNDLE_MISSING, BUNDLE_REFUSED, or for the first resolution HOST_UNFIT and connection errors */
export async function obtainWheels(request: WheelsRequest, options: ObtainBundleOptions): Promise<Bundle> {
  const { release, file, spark, lockFile } = request;
  const requirements = readRequirements(file, spark !== null);
  const lock = await readWheelLock(lockFile);
  if (lock?.requirements !== requirements.fingerprint) return resolveAndLock(request, requirements, lock, options);
  return obtainPacked(packedOf(lock.wheels, request), release.name, options, async (dir) => {
    const [{ fetchWheels }, { unpackWheels }] = await Promise.all([import('./wheel-download.js'), import('./wheel-unpack.js')]);
    options.progress(`Downloading the wheels of ${lockFile} with pip`);
    await fetchWheels({ file, requirements, target: lock.target, spark, dir, options }, lock.wheels);
    return unpackWheels(lock.wheels, dir, options.signal);
  });
}

async function resolveAndLock(
  request: WheelsRequest,
  requirements: Requirements,
  old: WheelLock | undefined,
  options: ObtainBundleOptions,
): Promise<Bundle> {
  const { file, spark, lockFile, hosts } = request;
  const state = old === undefined ? `${file} has no lock file` : `${file} has changed since its lock file was written`;
  if (options.offline)
    throw new NotCachedError(`${state}, and --offline prevents resolving it`, { needsMaven: false, where: { file: lockFile } });
  const target = old?.target ?? (await options.withHosts?.(hosts, (live) => targetOf(request, live)));
  if (target === undefined)
    throw bundleMissingError(`${state}, and the hosts' Python is unknown`, { file: lockFile }, ['Run "fams-ops bundle".']);
  options.progress(`${state}. Resolving it with pip for ${describeTarget(target)}`);
  const [{ resolveWheels }, { unpackWheels }] = await Promise.all([import('./wheel-download.js'), import('./wheel-unpack.js')]);
  return withTempDirectory(options.cacheDir, async (dir) => {
    // The user replaces a wheel that is listed by its path at will.
    const locked = (old?.wheels ?? []).filter((wheel) => !requirements.direct.has(wheel.file));
    const wheels = await resolveWheels({ file, requirements, target, spark, dir, options }, locked);
    requireSameChecksums(locked, wheels, lockFile);
    options.detail?.('creating the archive');
    const bundle = await storePacked(packedOf(wheels, request), await unpackWheels(wheels, dir, options.signal), options.cacheDir);
    await saveLockFile(lockFile, { requirements: requirements.fingerprint, target, wheels });
    options.progress(`Wrote ${lockFile} with the checksums of ${pluralize(wheels.length, 'wheel')}: commit it with the inventory.`);
    return bundle;
  });
}

/** The Python of the driver's host, with the oldest C library among the workers that have the same one. */
async function targetOf({ hosts, python, spark, searchPath }: WheelsRequest, live: LiveCluster): Promise<PythonTarget> {
  const [driver = '', ...workers] = hosts;
  const found = await probePython(live, driver, python, searchPath);
  const problem = pythonProblemOf(found, spark);
  if ('problem' in found || problem !== null || found.target.implementation !== 'CPython') {
    const message = `${driver}: ${python} ${problem ?? 'is not CPython, which "requirements" needs'}`;
    throw new AppError('HOST_UNFIT', message, { where: { host: driver }, todo: [installPythonRemedy(driver, spark)] });
  }
  const { target } = found;
  const others = await Promise.all(workers.filter((host) => live.isReachable(host)).map((host) => probePython(live, host, python)));
  const versions = others.flatMap((one) => ('target' in one && one.target.libc === target.libc ? [one.target.libcVersion] : []));
  const [libcVersion = target.libcVersion] = [target.libcVersion, ...versions].toSorted(compareVersions);
  return { ...target, libcVersion };
}

// Lock files next to the inventory, for releases that fams-ops ships none for. The first run writes one, and later runs verify against it.
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { AppError, errorMessageOf } from '../errors/app-error.js';
import { writeFileAtomically } from '../util/atomic-write.js';
import type { BundleCacheOptions } from './from-cache.js';
import { readBundleLockFile, type BundleLockFile } from './lock.js';
import type { RequiredRelease, SoftwareProduct } from './product.js';
import { isObject } from '../util/json.js';

const lockPathOf = (product: SoftwareProduct, wanted: RequiredRelease, dir: string): string =>
  join(dir, `${product.directoryOf(wanted)}.lock.json`);

/** Returns the shipped lock file, or else the one in `dir`. @throws AppError BUNDLE_REFUSED if the one in `dir` is invalid */
export async function findLockFile(
  product: SoftwareProduct,
  wanted: RequiredRelease,
  dir: string | undefined,
): Promise<BundleLockFile | undefined> {
  const shipped = await readBundleLockFile(product, wanted);
  if (shipped !== undefined || dir === undefined || product.isResolvable?.(wanted) !== true) return shipped;
  const lock = await readProjectLock(lockPathOf(product, wanted, dir), wanted.version);
  return lock && { ...lock, scala: wanted.scala ?? '' };
}

/** Undefined if the file does not exist. @throws AppError BUNDLE_REFUSED if it is invalid */
export async function readProjectLock(file: string, version: string): Promise<BundleLockFile | undefined> {
  if (!existsSync(file)) return undefined;
  try {
    const lock: unknown = JSON.parse((await readFile(file, 'utf8')).replace(/^\uFEFF/, ''));
    if (!isLockFile(lock)) throw new Error('an entry is missing or malformed');
    if (lock.version !== version) throw new Error(`it is for version ${lock.version}`);
    const { newestKafkaLock } = await import('./maven/resolve-kafka.js');
    // Maven executes the plugin, so its name is never taken from a file that others can edit.
    const { plugin, own = '' } = await newestKafkaLock();
    return { ...lock, plugin, own };
  } catch (cause) {
    throw invalidLockError(file, cause, 'the jars');
  }
}

export function invalidLockError(file: string, cause: unknown, what: string): AppError {
  const todo = [`Restore the file from version control, or delete it to resolve ${what} again.`];
  return new AppError('BUNDLE_REFUSED', `The lock file is invalid: ${errorMessageOf(cause)}`, { where: { file }, todo, cause });
}

/** A product other than Kafka whose releases can be resolved. */
export interface ResolvableProduct extends SoftwareProduct {
  readonly title: string;
  readonly resolveLockFile: (version: string, options: BundleCacheOptions) => Promise<BundleLockFile>;
}

/** Resolves the release with Maven and saves its lock file in `dir`. @throws AppError BUNDLE_MISSING or OUTPUT_FAILED */
export async function createLockFile(
  product: SoftwareProduct | ResolvableProduct,
  wanted: RequiredRelease,
  dir: string,
  options: BundleCacheOptions,
): Promise<BundleLockFile> {
  const [title, lock] =
    'resolveLockFile' in product
      ? [product.title, await product.resolveLockFile(wanted.version, options)]
      : ['Kafka', await (await import('./maven/resolve-kafka.js')).resolveKafkaLockFile(wanted, options)];
  await writeProjectLock(lockPathOf(product, wanted, dir), lock, `${title} ${wanted.version}`, options);
  return lock;
}

/** @throws AppError OUTPUT_FAILED */
export async function saveLockFile(file: string, lock: object): Promise<void> {
  try {
    await writeFileAtomically(file, `${JSON.stringify(lock, null, 2)}\n`);
  } catch (cause) {
    const todo = ["Make the inventory's directory writable, then run the same command again."];
    throw new AppError('OUTPUT_FAILED', `Could not write the lock file: ${errorMessageOf(cause)}`, { where: { file }, todo, cause });
  }
}

/** @param what the software's name and version @throws AppError OUTPUT_FAILED */
export async function writeProjectLock(file: string, lock: BundleLockFile, what: string, { progress }: BundleCacheOptions): Promise<void> {
  await saveLockFile(file, lock);
  const trusted = lock.jars.length === 1 ? 'it is' : `its ${lock.jars.length} jars are`;
  progress(
    `fams-ops ships no checksums for ${what}, so ${trusted} trusted on first use. Wrote ${file}: commit it with the inventory. From now on every jar is verified against it.`,
  );
}

/** Names end up in a POM, in file names and in shell scripts. */
const isName = (value: unknown): boolean => typeof value === 'string' && /^\w[\w.-]{0,200}$/.test(value);

const isPinnedJar = (jar: unknown): boolean =>
  isObject(jar) &&
  [jar['group'], jar['artifact'], jar['version'], jar['file'], jar['classifier'] ?? 'none', jar['type'] ?? 'jar'].every(isName) &&
  typeof jar['sha256'] === 'string' &&
  /^[0-9a-f]{64}$/.test(jar['sha256']) &&
  typeof jar['bytes'] === 'number' &&
  typeof (jar['license'] ?? '') === 'string';

function isLockFile(lock: unknown): lock is BundleLockFile {
  if (!isObject(lock)) return false;
  const { version, jars, mainClasses = {} } = lock;
  const hasJars = Array.isArray(jars) && jars.length > 0 && jars.every(isPinnedJar);
  return isName(version) && hasJars && isObject(mainClasses) && Object.entries(mainClasses).flat().every(isName);
}

// Resolves kafka.bundle or spark.bundle to a validated local archive.
import { rename } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { AppError } from '../errors/app-error.js';
import { pluralize } from '../util/text.js';
import type { SoftwareArchiveIdentity } from '../model/component.js';
import type { HostName } from '../model/cluster.js';
import type { LiveCluster } from '../model/live.js';
import { officialChecksumOf } from '../model/official-archives.js';
import { requireMatchingRelease, inspectArchive, type ArchiveInspection } from './archive/inspection.js';
import { assembleBundle, assembledBundleIdentity } from './assembly.js';
import { withTempDirectory, shortHash } from './cache.js';
import { download, parseFileUrl, redactUrl, parseDownloadUrl } from './download.js';
import { findCachedArchive, inspectArchiveCached, type BundleCacheOptions } from './from-cache.js';
import { listPinnedReleases, pinnedBytesOf, type BundleLockFile } from './lock.js';
import { fetchJars } from './maven/maven.js';
import type { SoftwareProduct, RequiredRelease } from './product.js';
import { bundleMissingError, notCachedError } from './errors.js';
import type { Library } from './sbom.js';
import { createLockFile, findLockFile } from './project-lock.js';

export interface Bundle extends Omit<ArchiveInspection, 'sha512'> {
  /** Local path. */
  readonly archive: string;
  /** `maven`, or the original path or URL. */
  readonly source: string;
  /** True if the SHA-256 matches an official Apache release archive. */
  readonly official: boolean;
  /** The bundle's files, relative to its top-level directory, if known without reading the archive. */
  readonly files?: readonly string[];
  readonly unpackedBytes?: number;
  /** For a Connect plugin: the classes that a connector's config may name. */
  readonly classes?: readonly string[];
}

export interface BundleRequest extends RequiredRelease {
  /** `auto`, a path, or a URL. */
  readonly bundle: string;
}

export interface ObtainBundleOptions extends BundleCacheOptions {
  /** Use only local and cached archives. */
  readonly offline: boolean;
  /** The directory for the lock files of releases that fams-ops ships none for. */
  readonly lockDir?: string;
  /** Environment variables to hide from child processes. */
  readonly secretVariables?: readonly string[] | undefined;
  /** Connects to these hosts for the duration of `work`, for software that is resolved for their platform. */
  readonly withHosts?: <T>(hosts: readonly HostName[], work: (live: LiveCluster) => Promise<T>) => Promise<T>;
}

/** One bundle that a cluster may need. */
export interface SoftwareSource {
  readonly release: Pick<SoftwareArchiveIdentity, 'name' | 'version' | 'directory'>;
  readonly obtain: (options: ObtainBundleOptions) => Promise<Bundle>;
  /** Built from files that the user edits at any time, so read-only commands treat an invalid one as missing. */
  readonly isUserDefined?: boolean;
  /** The component whose code it is. Hosts get that file by file, so an inventory needs no archive of it. */
  readonly codeOf?: string;
  /** The size of the jars in the release's lock file, if it has one. Needs no download. */
  readonly pinnedBytes?: (lockDir: string) => Promise<number | undefined>;
  /** What its lock file lists, for the SBOM. */
  readonly libraries?: () => Promise<readonly Library[] | undefined>;
  /** Finds the digest without building the archive. If absent, read-only commands use `obtain` offline. */
  readonly identify?: (options: ObtainBundleOptions) => Promise<SoftwareArchiveIdentity>;
  /** Throws like `obtain`, but does not pack the archive. */
  readonly requireAvailable?: (options: ObtainBundleOptions) => Promise<unknown>;
  /** The identity of the archive, computed from the lock file. Undefined if that requires the archive itself. */
  readonly pinnedIdentity?: (options: ObtainBundleOptions) => Promise<SoftwareArchiveIdentity | undefined>;
}

export const productSource = (product: SoftwareProduct, request: BundleRequest): SoftwareSource => ({
  release: { name: product.name, version: request.version, directory: product.directoryOf(request) },
  obtain: (options) => obtainBundle(product, request, options),
  pinnedBytes: (lockDir) => findLockFile(product, request, lockDir).then((lock) => lock && pinnedBytesOf(lock)),
  pinnedIdentity: ({ lockDir }) => pinnedIdentityOf(product, request, lockDir),
});

async function pinnedIdentityOf(
  product: SoftwareProduct,
  request: BundleRequest,
  lockDir: string | undefined,
): Promise<SoftwareArchiveIdentity | undefined> {
  // A checksum in the inventory can be verified only on the archive.
  if (request.bundle !== 'auto' || request.sha256 !== null || request.sha512 !== undefined) return undefined;
  const lock = await findLockFile(product, request, lockDir);
  return lock && { ...assembledBundleIdentity(product, lock), unpackedBytes: pinnedBytesOf(lock) };
}

/** @throws AppError BUNDLE_MISSING if no archive can be obtained, BUNDLE_REFUSED if it is corrupt, unsafe or not the required release */
export async function obtainBundle(product: SoftwareProduct, request: BundleRequest, options: ObtainBundleOptions): Promise<Bundle> {
  const { bundle } = request;
  const key = inventoryKeyOf(product);
  if (bundle === 'auto') return obtainAssembled(product, request, options);
  if (bundle.startsWith('file:')) return useLocalArchive(product, parseFileUrl(bundle, key), request, options);
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(bundle)) return downloadBundle(product, parseDownloadUrl(bundle, key), request, options);
  return useLocalArchive(product, resolve(bundle), request, options);
}

async function useLocalArchive(
  product: SoftwareProduct,
  archive: string,
  wanted: RequiredRelease,
  options: ObtainBundleOptions,
): Promise<Bundle> {
  const result = await inspectArchiveCached(product, archive, wanted, options);
  return { ...result, archive, source: archive, official: isOfficial(product, result) };
}

async function downloadBundle(product: SoftwareProduct, url: URL, request: RequiredRelease, options: ObtainBundleOptions): Promise<Bundle> {
  const { cacheDir, signal } = options;
  const source = redactUrl(url);
  const wanted = { ...request, sha256: request.sha256 ?? officialChecksumOf(product.officialChecksums, url.href) };
  const archive = join(cacheDir, `download-${shortHash(`${url.href} ${wanted.sha256 ?? wanted.sha512 ?? ''}`)}.tgz`);
  const cached = await findCachedArchive(product, archive, wanted, options);
  if (cached !== undefined) return { ...cached, archive, source, official: isOfficial(product, cached) };
  if (options.offline) throw offlineError(product, source, { needsMaven: false });
  const result = await withTempDirectory(cacheDir, async (dir) => {
    const file = join(dir, 'archive.tgz');
    await download(url, file, { ...options, key: inventoryKeyOf(product) });
    const inspection = await inspectArchive(product, file, wanted, { signal, name: source });
    await rename(file, archive);
    return inspection;
  });
  return { ...result, archive, source, official: isOfficial(product, result) };
}

async function obtainAssembled(product: SoftwareProduct, wanted: RequiredRelease, options: ObtainBundleOptions): Promise<Bundle> {
  const lock = (await findLockFile(product, wanted, options.lockDir)) ?? (await resolveLockFile(product, wanted, options));
  const identity = assembledBundleIdentity(product, lock);
  const archive = join(options.cacheDir, `${identity.directory}-${identity.digest.slice(0, 32)}.tgz`);
  const cached = await findCachedArchive(product, archive, { ...wanted, sha256: null, sha512: undefined }, options, identity.digest);
  if (cached === undefined && options.offline) throw offlineError(product, identity.directory);
  const result = cached ?? (await buildArchive(product, lock, { identity, archive }, options));
  requireMatchingRelease(product, archive, result, wanted);
  return { ...result, files: identity.files ?? [], unpackedBytes: pinnedBytesOf(lock), archive, source: 'maven', official: false };
}

async function resolveLockFile(product: SoftwareProduct, wanted: RequiredRelease, options: ObtainBundleOptions): Promise<BundleLockFile> {
  if (product.isResolvable?.(wanted) !== true || options.lockDir === undefined) throw await noLockFileError(product, wanted);
  if (options.offline) throw offlineError(product, product.directoryOf(wanted));
  return createLockFile(product, wanted, options.lockDir, options);
}

async function buildArchive(
  product: SoftwareProduct,
  lock: BundleLockFile,
  { identity, archive }: { readonly identity: SoftwareArchiveIdentity; readonly archive: string },
  options: ObtainBundleOptions,
): Promise<ArchiveInspection> {
  const { signal } = options;
  return withTempDirectory(options.cacheDir, async (dir) => {
    options.progress(`Assembling ${identity.directory} from ${pluralize(lock.jars.length, 'Maven Central jar')}`);
    const workaround = product.downloadWorkaround ?? `Or set ${inventoryKeyOf(product)} to the path or URL of the official archive.`;
    await fetchJars(lock, dir, { ...options, purpose: "fetch the bundle's jars", workaround });
    options.detail?.('creating the archive');
    const file = join(dir, 'assembled.tgz');
    await assembleBundle(product, lock, dir, file);
    const result = await inspectArchive(product, file, { ...lock, sha256: null }, { signal });
    if (result.digest !== identity.digest) throw new Error(`the assembled bundle has digest ${result.digest}, expected ${identity.digest}`);
    await rename(file, archive);
    return result;
  });
}

const isOfficial = ({ officialChecksums }: SoftwareProduct, { sha256 }: ArchiveInspection): boolean =>
  Object.values(officialChecksums).includes(sha256);

const inventoryKeyOf = ({ name }: SoftwareProduct): string => `${name}.bundle`;

const offlineError = (product: SoftwareProduct, source: string, { needsMaven = true } = {}): AppError =>
  notCachedError(source, {
    needsMaven,
    todo: [
      'Run "fams-ops bundle" once with network access, or copy the cache from a machine where you ran it.',
      product.downloadWorkaround ?? `Or set ${inventoryKeyOf(product)} to the path of the official archive.`,
    ],
  });

async function noLockFileError(product: SoftwareProduct, wanted: RequiredRelease): Promise<AppError> {
  const supported = (await listPinnedReleases(product)).join(', ');
  const key = inventoryKeyOf(product);
  const todo = [`Set ${key} to the path or URL of the official archive ${product.officialArchiveName(wanted)}.`];
  return bundleMissingError(`${key}: auto cannot assemble ${product.directoryOf(wanted)}; it supports only ${supported}`, {}, todo);
}

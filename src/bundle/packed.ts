// Archives that fams-ops packs from the user's files or dependencies. A description next to each spares later runs from reading it.
import { readFile, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../util/atomic-write.js';
import { sumOf } from '../util/collections.js';
import type { StreamedTarFile, TarFile } from './archive/tarball.js';
import { withTempDirectory } from './cache.js';
import { notCachedError } from './errors.js';
import { hashFile, readStatFingerprint } from './file-hash.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from './obtain.js';

/** `stamp` shows that the archive is still the one that was described. */
export const packedSchema = z.object({ stamp: z.string(), digest: z.string(), sha256: z.string(), bytes: z.number() });

type Description = z.output<typeof packedSchema>;

/** Null if the archive or its description is missing or damaged. */
export async function readDescription<T extends Description>(archive: string, schema: z.ZodType<T>): Promise<T | null> {
  try {
    const described = schema.parse(JSON.parse(await readFile(`${archive}.json`, 'utf8')));
    if (described.stamp === (await readStatFingerprint(archive, [])).text) return described;
    // A cache that was copied from another machine has other stamps.
    if (described.sha256 !== (await hashFile(archive, { todo: [] })).sha256) return null;
    return await describeArchive(archive, described).catch(() => described);
  } catch {
    return null;
  }
}

export async function describeArchive<T extends object>(archive: string, description: T): Promise<T & Pick<Description, 'stamp'>> {
  const stamped = { ...description, stamp: (await readStatFingerprint(archive, [])).text };
  await writeFileAtomically(`${archive}.json`, JSON.stringify(stamped));
  return stamped;
}

export interface PackedBundle {
  readonly release: SoftwareSource['release'];
  /** Changes whenever the content does, and is the same on every machine. */
  readonly digest: string;
  /** Where the content comes from: a path, `maven` or `pip`. */
  readonly source: string;
  /** The start of the archive's file name. Default: the release's directory. */
  readonly cacheName?: string;
}

const bundleSchema = packedSchema.extend({ unpackedBytes: z.number() });

const archiveOf = ({ release, digest, cacheName = release.directory }: PackedBundle, cacheDir: string): string =>
  join(cacheDir, `${cacheName}-${digest.slice(0, 32)}.tgz`);

function toBundle({ release, source }: PackedBundle, archive: string, described: z.output<typeof bundleSchema>): Bundle {
  const { digest, sha256, bytes, unpackedBytes } = described;
  return { ...release, digest, sha256, bytes, unpackedBytes, archive, source, official: false, oldLibraries: [] };
}

export async function findPacked(packed: PackedBundle, cacheDir: string): Promise<Bundle | undefined> {
  const archive = archiveOf(packed, cacheDir);
  const described = await readDescription(archive, bundleSchema);
  return described?.digest === packed.digest ? toBundle(packed, archive, described) : undefined;
}

/** @throws AppError BUNDLE_MISSING if the cache is not writable */
export function storePacked(packed: PackedBundle, files: readonly (TarFile | StreamedTarFile)[], cacheDir: string): Promise<Bundle> {
  const archive = archiveOf(packed, cacheDir);
  return withTempDirectory(cacheDir, async (dir) => {
    const { writeTarball } = await import('./archive/tarball.js');
    const file = join(dir, 'archive.tgz');
    await writeTarball(file, packed.release.directory, files);
    const { sha256, bytes } = await hashFile(file, { todo: [] });
    await rename(file, archive);
    const unpackedBytes = sumOf(files, ({ content }) => content.length);
    return toBundle(packed, archive, await describeArchive(archive, { digest: packed.digest, sha256, bytes, unpackedBytes }));
  });
}

/**
 * @param what names the content in the error for `offline`
 * @param download is called only if the archive is not cached, with a temporary directory
 */
export async function obtainPacked(
  packed: PackedBundle,
  what: string,
  { cacheDir, offline, detail }: ObtainBundleOptions,
  download: (dir: string) => Promise<readonly TarFile[]>,
): Promise<Bundle> {
  const cached = await findPacked(packed, cacheDir);
  if (cached !== undefined) return cached;
  if (offline) throw notCachedError(what, { needsMaven: packed.source === 'maven' });
  const files = await withTempDirectory(cacheDir, download);
  detail?.('creating the archive');
  return storePacked(packed, files, cacheDir);
}

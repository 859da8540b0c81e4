// Packs files of a program's code: all of them for `submit`, and those that a host lacks for `launch`.
import { createHash } from 'node:crypto';
import { readdir, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { StreamedTarFile } from '../../../../bundle/archive/tarball.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from '../../../../bundle/obtain.js';
import { findPacked, storePacked } from '../../../../bundle/packed.js';
import type { Cluster } from '../../../../model/cluster.js';
import type { SoftwareArchiveIdentity } from '../../../../model/component.js';
import { sumOf } from '../../../../util/collections.js';
import { DAY_MS } from '../../../../util/units.js';
import type { Program } from '../../model/settings.js';
import { changedWhileReadError, chunksOf, indexCode, sizeOf, type IndexedFile } from './code-index.js';

type Release = SoftwareSource['release'];

/** @throws AppError as `indexCode` does */
export async function identifyCode(
  program: Program,
  release: Release,
  cluster: Cluster,
  options: ObtainBundleOptions,
): Promise<SoftwareArchiveIdentity> {
  const { digest, files } = await indexCode(program, release.directory, cluster, options);
  return { ...release, digest, unpackedBytes: sumOf(files, sizeOf) };
}

/** @throws AppError as `indexCode` does */
export async function obtainCode(program: Program, release: Release, cluster: Cluster, options: ObtainBundleOptions): Promise<Bundle> {
  const { digest, files, cachePrefix } = await indexCode(program, release.directory, cluster, options);
  const packed = { release, source: program.main.path, cacheName: basename(cachePrefix), digest };
  const known = await findPacked(packed, options.cacheDir);
  if (known !== undefined) return known;
  await removeOldEntries(cachePrefix);
  return storePacked(packed, files.map(tarFileOf), options.cacheDir);
}

/** Its content fails with AppError BUNDLE_REFUSED unless it is still what was indexed. */
export function tarFileOf(file: IndexedFile): StreamedTarFile {
  const { path, mode, link } = file;
  function* chunks(): Generator<Buffer> {
    const hash = createHash('sha256');
    for (const chunk of chunksOf(file)) {
      hash.update(chunk);
      yield chunk;
    }
    if (hash.digest('hex') !== file.content) throw changedWhileReadError(file.localPath);
  }
  return {
    path,
    mode,
    ...(link !== undefined && { link }),
    content: { length: sizeOf(file), chunks: link === undefined ? chunks : () => [] },
  };
}

/** Each version leaves an entry in the cache. A recent one may be in use by another run. */
export async function removeOldEntries(cachePrefix: string): Promise<void> {
  const dir = dirname(cachePrefix);
  try {
    for (const name of (await readdir(dir)).filter((one) => one.startsWith(`${basename(cachePrefix)}-`)))
      if (Date.now() - (await stat(join(dir, name))).mtimeMs > DAY_MS) await rm(join(dir, name), { force: true });
  } catch {
    // Another run has removed them.
  }
}

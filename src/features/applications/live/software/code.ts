// Packs the code of a program. While the stat stamps of its files are unchanged, a run neither hashes nor packs them.
import { readFileSync } from 'node:fs';
import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { TarFile } from '../../../../bundle/archive/tarball.js';
import { MIN_FILE_AGE_MS, shortHash } from '../../../../bundle/cache.js';
import { statFingerprintOf } from '../../../../bundle/file-hash.js';
import { bundleDigestOf } from '../../../../bundle/identity.js';
import type { Bundle, ObtainBundleOptions, SoftwareSource } from '../../../../bundle/obtain.js';
import { findPacked, storePacked } from '../../../../bundle/packed.js';
import type { Cluster } from '../../../../model/cluster.js';
import { writeFileAtomically } from '../../../../util/atomic-write.js';
import { sha256 } from '../../../../util/sha256.js';
import { DAY_MS } from '../../../../util/units.js';
import type { Program } from '../../model/settings.js';
import { codeFilesOf } from './code-files.js';
import { reading, rejectedError, type CodeFile } from './code-tree.js';
import { requireModule } from './entry-point.js';

/** @throws AppError BUNDLE_MISSING for an unreadable file, BUNDLE_REFUSED if the files cannot be installed or the jar cannot run */
export async function obtainCode(
  program: Program,
  release: SoftwareSource['release'],
  cluster: Cluster,
  options: ObtainBundleOptions,
): Promise<Bundle> {
  const { cacheDir } = options;
  const list = (classPath: readonly string[]): readonly CodeFile[] => codeFilesOf(program, { cluster, cacheDir, classPath });
  const packed = { release, source: program.main.path, cacheName: `${release.directory}-${shortHash(program.main.path).slice(0, 8)}` };
  const indexFile = join(cacheDir, `${packed.cacheName}.stamp`);
  // The stamp covers the jars, so the class path that was read from them holds for as long as it does.
  const [knownStamp, knownDigest = '', ...knownClassPath] = (await readFile(indexFile, 'utf8').catch(() => '')).split('\n');
  const listed = list(knownClassPath);
  requireModule(program, listed);
  const known = knownStamp === stampOf(program, listed) ? await findPacked({ ...packed, digest: knownDigest }, cacheDir) : undefined;
  if (known !== undefined) return known;

  const classPath = program.kind === 'java' ? await (await import('./jar.js')).classPathOf(program, list([])) : [];
  const files = classPath.length + knownClassPath.length === 0 ? listed : list(classPath);
  const stamp = stampOf(program, files);
  const isSettled = files.every(({ stats }) => Date.now() - Number(stats.ctimeMs) >= MIN_FILE_AGE_MS);
  if (program.kind === 'java' || program.kind === 'spark-jar') await (await import('./jar.js')).requireMainClass(program, files, classPath);
  const contents = files.map(readCodeFile);
  if (stampOf(program, list(classPath)) !== stamp)
    throw rejectedError("The application's files changed while they were being read.", program.main.path, 'Retry when they are written.');
  const digest = bundleDigestOf(
    contents.map((file) => ({ ...file, content: file.link === undefined ? sha256(file.content) : `-> ${file.link}` })),
  );
  let bundle = await findPacked({ ...packed, digest }, cacheDir);
  if (bundle === undefined) {
    await removeOldArchives(cacheDir, packed.cacheName).catch(() => undefined);
    bundle = await storePacked({ ...packed, digest }, contents, cacheDir);
  }
  // Without the stamp, the next run only hashes the files again.
  if (isSettled) await writeFileAtomically(indexFile, [stamp, digest, ...classPath].join('\n')).catch(() => undefined);
  return bundle;
}

/** Includes the main class, because a stamp also stands for the check of the jar. */
const stampOf = ({ kind, mainClass }: Program, files: readonly CodeFile[]): string =>
  shortHash(JSON.stringify([kind, mainClass, files.map(({ path, stats, link }) => [path, link ?? statFingerprintOf(stats).text])]));

/** The content decides the mode, because the modes of two checkouts may differ. */
function readCodeFile({ path, localPath, link }: CodeFile): TarFile {
  if (link !== undefined) return { path, link, content: Buffer.alloc(0), mode: 0o777 };
  const content = reading(localPath, () => readFileSync(localPath));
  const head = content.toString('latin1', 0, 4);
  return { path, content, mode: head.startsWith('#!') || head === '\x7fELF' ? 0o755 : 0o644 };
}

/** Each edit leaves an archive. A recent one may be in use by another run. */
async function removeOldArchives(cacheDir: string, cacheName: string): Promise<void> {
  for (const name of (await readdir(cacheDir)).filter((one) => one.startsWith(`${cacheName}-`))) {
    const path = join(cacheDir, name);
    if (Date.now() - (await stat(path)).mtimeMs > DAY_MS) await rm(path, { force: true });
  }
}

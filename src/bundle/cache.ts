// The local cache directory. Any file in it may be deleted, corrupted or written by two runs at once.
import { mkdir, mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { errorMessageOf } from '../errors/app-error.js';
import { writeFileAtomically } from '../util/atomic-write.js';
import type { ArchiveInspection } from './archive/inspection.js';
import type { FileStatFingerprint } from './file-hash.js';
import { bundleMissingError } from './errors.js';
import { sha256 } from '../util/sha256.js';

/** Increment this whenever inspection rejects or reports more than before, to invalidate cached results. */
const RULES_VERSION = 4;
/** A file modified more recently is not cached: a second change within the file system's timestamp resolution would go unnoticed. */
export const MIN_FILE_AGE_MS = 2_000;
const STALE_MS = 24 * 3_600_000;
const WORK_DIR_PREFIX = 'work-';

export const cacheDirectory = (env: NodeJS.ProcessEnv): string =>
  join(env['XDG_CACHE_HOME'] ?? join(env['HOME'] ?? homedir(), '.cache'), 'fams-ops');

/** Runs `task` in a new temporary directory in the cache, then deletes it. Throws BUNDLE_MISSING if it cannot be created. */
export async function withTempDirectory<T>(cacheDir: string, task: (dir: string) => Promise<T>): Promise<T> {
  let dir: string;
  try {
    await mkdir(cacheDir, { recursive: true });
    await removeStaleWorkDirs(cacheDir);
    dir = await mkdtemp(join(cacheDir, WORK_DIR_PREFIX));
  } catch (error) {
    const todo = ['Set XDG_CACHE_HOME to a writable directory.'];
    throw bundleMissingError(`Could not write to the cache: ${errorMessageOf(error)}`, { file: cacheDir }, todo, error);
  }
  try {
    return await task(dir);
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}

/** Deletes work directories left by killed runs, once they are too old to be in use. */
async function removeStaleWorkDirs(cacheDir: string): Promise<void> {
  for (const name of await readdir(cacheDir)) {
    if (!name.startsWith(WORK_DIR_PREFIX)) continue;
    const path = join(cacheDir, name);
    const stats = await stat(path).catch(() => undefined);
    if (stats !== undefined && Date.now() - stats.mtimeMs > STALE_MS) await rm(path, { recursive: true, force: true });
  }
}

/** Returns undefined unless the file is unchanged since it was inspected. */
export async function loadArchiveInspection(
  cacheDir: string,
  archive: string,
  stamp: FileStatFingerprint,
): Promise<ArchiveInspection | undefined> {
  try {
    const cached = JSON.parse(await readFile(inspectionPathOf(cacheDir, archive), 'utf8')) as Partial<CachedInspection>;
    return cached.rules === RULES_VERSION && cached.stamp === stamp.text ? cached.inspection : undefined;
  } catch {
    // The cache entry is missing or corrupt, so the archive is inspected again.
    return undefined;
  }
}

interface CachedInspection {
  readonly rules: number;
  readonly archive: string;
  readonly stamp: string;
  readonly inspection: ArchiveInspection;
}

/** Best effort: write errors are ignored. */
export async function saveArchiveInspection(
  cacheDir: string,
  archive: string,
  stamp: FileStatFingerprint,
  inspection: ArchiveInspection,
): Promise<void> {
  if (Date.now() - stamp.changedMs < MIN_FILE_AGE_MS) return;
  const path = inspectionPathOf(cacheDir, archive);
  const cached: CachedInspection = { rules: RULES_VERSION, archive: resolve(archive), stamp: stamp.text, inspection };
  try {
    await mkdir(join(path, '..'), { recursive: true });
    await writeFileAtomically(path, `${JSON.stringify(cached, null, 2)}\n`);
  } catch {
    // The next run inspects the archive again.
  }
}

const inspectionPathOf = (cacheDir: string, archive: string): string =>
  join(cacheDir, 'inspections', `${shortHash(resolve(archive))}.json`);

export const shortHash = (text: string): string => sha256(text).slice(0, 32);

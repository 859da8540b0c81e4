// Identifies the code of a program by the hashes of its files. A file is read only if its stat fingerprint has changed since the last run.
import { createHash } from 'node:crypto';
import { closeSync, openSync, readSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { MIN_FILE_AGE_MS, shortHash } from '../../../../bundle/cache.js';
import { statFingerprintOf } from '../../../../bundle/file-hash.js';
import { bundleDigestOf, type UnpackedFile } from '../../../../bundle/identity.js';
import type { ObtainBundleOptions } from '../../../../bundle/obtain.js';
import type { AppError } from '../../../../errors/app-error.js';
import type { Cluster } from '../../../../model/cluster.js';
import { writeFileAtomically } from '../../../../util/atomic-write.js';
import { sumOf } from '../../../../util/collections.js';
import { formatDecimalBytes } from '../../../../util/units.js';
import type { Program } from '../../model/settings.js';
import { codeFilesOf } from './code-files.js';
import { reading, rejectedError, type CodeFile } from './code-tree.js';
import { requireModule } from './entry-point.js';
import { hasPrivateContent } from './private-files.js';

export type IndexedFile = CodeFile & UnpackedFile;

export interface CodeIndex {
  readonly digest: string;
  readonly files: readonly IndexedFile[];
  readonly omittedTables: readonly string[];
  /** The start of the paths of this program's files in the cache. */
  readonly cachePrefix: string;
}

type IndexOptions = Pick<ObtainBundleOptions, 'cacheDir' | 'detail' | 'signal'>;

const CHUNK_BYTES = 1 << 20;
const PROGRESS_EVERY_MS = 200;

const latest = new WeakMap<Program, CodeIndex>();

/** The index that this run was planned with, so that the upload sends the same files without listing them again. */
export const latestIndexOf = (program: Program): CodeIndex | undefined => latest.get(program);

export const sizeOf = ({ link, stats }: CodeFile): number => (link === undefined ? Number(stats.size) : 0);

export const changedWhileReadError = (file: string): AppError =>
  rejectedError("The application's files changed while they were being read.", file, 'Retry when they are written.');

/** @throws AppError BUNDLE_REFUSED if the file has another size than when it was listed */
export function* chunksOf(file: CodeFile): Generator<Buffer> {
  const { localPath } = file;
  const descriptor = reading(localPath, () => openSync(localPath, 'r'));
  try {
    for (let left = sizeOf(file); left > 0;) {
      const buffer = Buffer.allocUnsafe(Math.min(left, CHUNK_BYTES));
      const count = reading(localPath, () => readSync(descriptor, buffer));
      if (count === 0) throw changedWhileReadError(localPath);
      left -= count;
      yield buffer.subarray(0, count);
    }
  } finally {
    closeSync(descriptor);
  }
}

/** `SHA256 MODE public|private`. The content decides the mode, because the modes of two checkouts may differ. */
type Summary = string;

async function summarize(file: CodeFile, onRead: (bytes: number) => Promise<void> | undefined): Promise<Summary> {
  const hash = createHash('sha256');
  let head = '';
  for (const chunk of chunksOf(file)) {
    head ||= chunk.toString('latin1', 0, 200);
    hash.update(chunk);
    await onRead(chunk.length);
  }
  const mode = head.startsWith('#!') || head.startsWith('\x7fELF') ? '755' : '644';
  return `${hash.digest('hex')} ${mode} ${hasPrivateContent(head) ? 'private' : 'public'}`;
}

/** By stat fingerprint. A damaged line only costs a read. */
async function readSummaries(file: string): Promise<Map<string, Summary>> {
  const text = await readFile(file, 'latin1').catch(() => '');
  const summaries = new Map<string, Summary>();
  for (const [, fingerprint = '', summary = ''] of text.matchAll(/^(\S+) ([\da-f]{64} (?:644|755) (?:public|private))$/gm))
    summaries.set(fingerprint, summary);
  return summaries;
}

/** @throws AppError BUNDLE_MISSING for an unreadable file, BUNDLE_REFUSED if the files cannot be installed or the jar cannot run */
export async function indexCode(program: Program, name: string, cluster: Cluster, options: IndexOptions): Promise<CodeIndex> {
  const { cacheDir } = options;
  const cachePrefix = join(cacheDir, `${name}-${shortHash(program.main.path).slice(0, 8)}`);
  const known = await readSummaries(`${cachePrefix}.hashes`);
  const omittedTables: string[] = [];
  const list = (classPath: readonly string[]): readonly CodeFile[] =>
    codeFilesOf(program, {
      cluster,
      cacheDir,
      classPath,
      onOmittedTable: (path) => omittedTables.push(path),
      isKnownPublic: ({ stats }) => known.get(statFingerprintOf(stats).text)?.endsWith(' public') === true,
    });
  const own = list([]);
  requireModule(program, own);
  const jar = program.kind === 'java' || program.kind === 'spark-jar' ? await import('./jar.js') : null;
  const classPath = program.kind === 'java' ? ((await jar?.classPathOf(program, own)) ?? []) : [];
  const listed = classPath.length === 0 ? own : list(classPath);
  await jar?.requireMainClass(program, listed, classPath);
  const { files, lines, hasNews } = await hashFiles(listed, known, options);
  // Without the cache, the next run only reads the files again.
  if (hasNews)
    await mkdir(cacheDir, { recursive: true, mode: 0o700 })
      .then(() => writeFileAtomically(`${cachePrefix}.hashes`, lines.join('')))
      .catch(() => undefined);
  const index = { digest: bundleDigestOf(files), files, omittedTables, cachePrefix };
  latest.set(program, index);
  return index;
}

interface HashedFiles {
  readonly files: readonly IndexedFile[];
  /** The lines of the hash cache. */
  readonly lines: readonly string[];
  readonly hasNews: boolean;
}

async function hashFiles(
  listed: readonly CodeFile[],
  known: ReadonlyMap<string, Summary>,
  { detail, signal }: IndexOptions,
): Promise<HashedFiles> {
  const began = Date.now();
  const entries = listed.map((file) => ({ file, fingerprint: statFingerprintOf(file.stats) }));
  const total = sumOf(entries, ({ file, fingerprint }) => (known.has(fingerprint.text) ? 0 : sizeOf(file)));
  const progress = { bytes: 0, shownAt: began };
  const onRead = (bytes: number): Promise<void> | undefined => {
    progress.bytes += bytes;
    if (Date.now() - progress.shownAt < PROGRESS_EVERY_MS) return undefined;
    progress.shownAt = Date.now();
    signal?.throwIfAborted();
    detail?.(`reading ${formatDecimalBytes(progress.bytes)} of ${formatDecimalBytes(total)}`);
    return setImmediate();
  };
  const [files, lines]: [IndexedFile[], string[]] = [[], []];
  let hasNews = false;
  for (const { file, fingerprint } of entries) {
    if (file.link !== undefined) {
      files.push({ ...file, mode: 0o777, content: `-> ${file.link}` });
      continue;
    }
    const cached = known.get(fingerprint.text);
    const summary = cached ?? (await summarize(file, onRead));
    files.push({ ...file, mode: Number.parseInt(summary.slice(65, 68), 8), content: summary.slice(0, 64) });
    // A file that has just changed can change again within the resolution of its times.
    if (began - fingerprint.changedMs < MIN_FILE_AGE_MS) continue;
    lines.push(`${fingerprint.text} ${summary}\n`);
    hasNews ||= cached === undefined;
  }
  return { files, lines, hasNews };
}

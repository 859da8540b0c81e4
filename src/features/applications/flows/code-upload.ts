// Installs the code of an application by sending only the files that its host lacks.
// Invariant: afterwards the host has exactly the indexed files, whatever had happened to those that it had before.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { dirname } from 'node:path/posix';
import { transfer, UNPACK_MS } from '../../../apply/executors/bundle.js';
import type { ExecutorContext, ExecutorResult } from '../../../apply/executors/executor.js';
import { runScriptStep } from '../../../apply/executors/script-results.js';
import { REPRODUCIBLE, writeTarball, type StreamedTarFile } from '../../../bundle/archive/tarball.js';
import { withTempDirectory } from '../../../bundle/cache.js';
import { hashFile } from '../../../bundle/file-hash.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import type { SoftwareInstallPaths } from '../../../model/component.js';
import { writeFileAtomically } from '../../../util/atomic-write.js';
import { sumOf } from '../../../util/collections.js';
import { sha256 } from '../../../util/sha256.js';
import { removeOldEntries, tarFileOf } from '../live/software/code.js';
import { sizeOf, type CodeIndex, type IndexedFile } from '../live/software/code-index.js';
import { codeDeltaOf, parseInspectedCode, type CodeDelta, type FileHashes, type InspectedCode } from '../model/code-delta.js';

/** Enough for the hashes of the largest code. */
const MAX_LISTING_BYTES = 256 << 20;
const PROGRESS_BYTES = 8 << 20;

export async function uploadCode(use: SoftwareInstallPaths, index: CodeIndex, context: ExecutorContext): Promise<ExecutorResult> {
  const { bundle, dir, record, digestFile } = use;
  const first = await inspect(dir, context);
  const remembered = first.digest === null ? null : await readHashes(index, first.digest);
  const host = remembered === null ? await inspect(dir, context, 'hashes') : first;
  const delta = codeDeltaOf(index.files, remembered ?? host.hashes, host, REPRODUCIBLE.mtime.getTime() / 1000);
  const remote = `${context.base}/bundles/${bundle.name}-${bundle.digest.slice(0, 12)}.tgz`;
  await withTempDirectory(dirname(index.cachePrefix), async (temporary) => {
    const archive = join(temporary, 'update.tgz');
    await pack(archive, delta, (done, total) => context.onBytes?.(`packing ${bundle.directory}`, done, total));
    await transfer(use, remote, { archive, ...(await hashFile(archive, { todo: [] })) }, context);
  });
  const [result] = await Promise.all([
    runScriptStep(context, `update ${dir}`, {
      scripts: ['code-update'],
      args: [dirname(dirname(context.base)), dir, record, digestFile, bundle.digest, remote],
      deadlineMs: UNPACK_MS,
    }),
    // Without them, the next update has the host hash its files.
    rememberHashes(index).catch(() => undefined),
  ]);
  return result;
}

async function inspect(dir: string, { session }: ExecutorContext, ...request: readonly string[]): Promise<InspectedCode> {
  const options = { deadlineMs: UNPACK_MS, maxOutput: MAX_LISTING_BYTES, stopWhenFull: true };
  const outcome = await session.run(loadRemoteScript('code-inspect'), [dir, ...request], options);
  return parseInspectedCode(requireScriptSuccess(session, outcome, `list the files in ${dir}`).stdout);
}

function pack(
  archive: string,
  { missing, stale }: CodeDelta<IndexedFile>,
  onProgress: (done: number, total: number) => void,
): Promise<void> {
  const total = sumOf(missing, sizeOf);
  const progress = { done: 0, shown: 0 };
  const counted = ({ path, content, ...rest }: StreamedTarFile): StreamedTarFile => ({
    ...rest,
    path: `files/${path}`,
    content: {
      length: content.length,
      *chunks() {
        for (const chunk of content.chunks()) {
          progress.done += chunk.length;
          if (progress.done - progress.shown >= PROGRESS_BYTES) onProgress((progress.shown = progress.done), total);
          yield chunk;
        }
      },
    },
  });
  const list = { path: 'stale', mode: 0o644, content: Buffer.from(stale.map((path) => `./${path}\n`).join('')) };
  return writeTarball(archive, 'update', [list, ...missing.map(tarFileOf).map(counted)], 'fast');
}

const hashesPathOf = ({ cachePrefix }: CodeIndex, digest: string): string => `${cachePrefix}-${digest.slice(0, 32)}.files`;

/** The first line is the checksum of the others. */
async function rememberHashes(index: CodeIndex): Promise<void> {
  const text = index.files.map(({ path, content, link }) => (link === undefined ? `${content} ${path}\n` : '')).join('');
  await removeOldEntries(index.cachePrefix);
  await writeFileAtomically(hashesPathOf(index, index.digest), `${sha256(text)}\n${text}`);
}

/** Null unless this machine has uploaded that code. */
async function readHashes(index: CodeIndex, digest: string): Promise<FileHashes | null> {
  const stored = await readFile(hashesPathOf(index, digest), 'utf8').catch(() => '');
  const text = stored.slice(65);
  if (!stored.startsWith(sha256(text))) return null;
  return new Map(
    text
      .split('\n')
      .slice(0, -1)
      .map((line) => [line.slice(65), line.slice(0, 64)]),
  );
}

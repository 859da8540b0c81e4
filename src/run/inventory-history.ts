// Reads the committed versions of an inventory, each with the files that it included at the time.
import { realpath } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { readFileHistory, type FileCommit, type FileHistory } from '../hosts/git-history.js';
import type { GitFailure } from '../hosts/git-process.js';
import { followIncludes, singleFile, type IncludeReader, type InventoryFiles } from '../inventory/include/files.js';
import { DISK_READER } from '../inventory/load.js';
import type { YamlSource } from '../inventory/text/source.js';
import type { Cluster } from '../model/cluster.js';
import { compileGlob, type FileSelection } from '../util/file-pattern.js';

/** Each round finds one more level of files that only earlier commits include. */
const MAX_ROUNDS = 4;

export interface CommittedInventory extends Pick<FileCommit, 'id' | 'committedAt'> {
  readonly files: () => InventoryFiles;
  /** The content of tls.clientCa; null if git does not track it. */
  readonly clientCas: string | null;
}

export interface InventoryHistory extends Omit<FileHistory, 'commits'> {
  readonly commits: readonly CommittedInventory[];
}

export async function readInventoryHistory({ file, clientCa, includes }: Cluster): Promise<InventoryHistory | GitFailure | null> {
  const clientCaPath = clientCa === undefined ? null : await realPathOf(clientCa);
  const cache = new Map<string, YamlSource>();
  const realFile = await realPathOf(file);
  let selection = await unionOf([{ files: clientCaPath === null ? [] : [clientCaPath], patterns: [] }, ...(includes ? [includes] : [])]);
  for (let round = 1; ; round++) {
    const history = await readFileHistory(file, selection);
    if (history === null || 'failure' in history) return history;
    const selections = [selection];
    const commits: CommittedInventory[] = [];
    for (const commit of history.commits) {
      const { id, committedAt, path, texts } = commit;
      const text = texts.get(path);
      if (text === undefined) continue;
      // If the file has been moved since, its paths were relative to its old place.
      const top = path === realFile ? file : path;
      // Most versions are never parsed, so those that cannot include anything wait until they are needed.
      const files = text.includes('include')
        ? await followIncludes(text, top, path, { reader: readerOf(commit), home: homedir(), cache })
        : null;
      if (files !== null) selections.push(files.selection);
      commits.push({ id, committedAt, files: () => files ?? singleFile(text, top), clientCas: texts.get(clientCaPath ?? '') ?? null });
    }
    const wanted = await unionOf(selections);
    if (round === MAX_ROUNDS || sizeOf(wanted) === sizeOf(selection)) return { ...history, commits };
    selection = wanted;
  }
}

const sizeOf = ({ files, patterns }: FileSelection): number => files.length + patterns.length;

/** Git knows files by their real paths. That of a file which no longer exists is found through its directory. */
async function realPathOf(path: string): Promise<string> {
  const parent = resolve(path, '..');
  return realpath(path).catch(async () => (parent === resolve(path) ? parent : join(await realPathOf(parent), relative(parent, path))));
}

async function unionOf(selections: readonly FileSelection[]): Promise<FileSelection> {
  const files = await Promise.all([...new Set(selections.flatMap((one) => one.files))].map(realPathOf));
  const patterns = await Promise.all(
    selections.flatMap((one) => one.patterns).map(async ({ directory, glob }) => ({ directory: await realPathOf(directory), glob })),
  );
  return { files: [...new Set(files)], patterns: [...new Map(patterns.map((one) => [JSON.stringify(one), one])).values()] };
}

/** A file that is not in the commit, such as an ignored one or one in another repository, is read from disk. */
const readerOf = ({ texts }: FileCommit): IncludeReader => ({
  async read(path) {
    const id = await realPathOf(path);
    const text = texts.get(id);
    return text === undefined ? DISK_READER.read(path).catch(() => Promise.reject(new Error('not committed'))) : { id, text };
  },
  async list(pattern) {
    const [directory, matcher] = await Promise.all([realPathOf(pattern.directory), compileGlob(pattern.glob)]);
    const names = [...texts.keys()].map((path) => relative(directory, path)).filter((name) => matcher.match(name));
    const onDisk = await DISK_READER.list(pattern);
    if (names.length === 0) return onDisk;
    // A commit has a link to a directory, but not the files behind it.
    const reals = await Promise.all(onDisk.map(realPathOf));
    const linked = onDisk.filter((path, i) => reals[i] !== join(directory, relative(pattern.directory, path)));
    return [...new Set([...names.map((name) => join(pattern.directory, name)), ...linked])];
  },
});

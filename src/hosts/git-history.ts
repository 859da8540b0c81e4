// Reads the committed versions of files from the local git.
import { realpath, stat } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { compileGlob, type FileSelection } from '../util/file-pattern.js';
import { failureOf, git, type GitFailure } from './git-process.js';

/** A checkout that is this many edits ahead of the cluster counts as not having its inventory. */
const MAX_COMMITS = 100;
const ID_LENGTH = 12;

export interface FileCommit {
  readonly id: string;
  /** Epoch milliseconds. */
  readonly committedAt: number;
  /** The real path that the file had then. */
  readonly path: string;
  /** By real path: the file and its companions, as far as the commit has them. */
  readonly texts: ReadonlyMap<string, string>;
}

export interface FileHistory {
  /** Identifies the git directory. */
  readonly clone: string;
  /** Null for a detached HEAD. */
  readonly branch: string | null;
  readonly isShallow: boolean;
  /** Newest first. */
  readonly commits: readonly FileCommit[];
  /** The ids of the file's commits that a remote branch has and HEAD lacks. */
  readonly behind: readonly string[];
}

/**
 * Follows renames of `path`. A commit that changes only one of `companions`, which have real paths, counts too.
 * @returns null if the file is in no repository with commits, or if git is missing
 */
export const readFileHistory = (path: string, companions: FileSelection): Promise<FileHistory | GitFailure | null> =>
  historyOf(path, companions).catch(failureOf);

async function historyOf(path: string, selection: FileSelection): Promise<FileHistory> {
  const file = await realpath(path);
  const query = ['rev-parse', '--show-toplevel', '--absolute-git-dir', '--is-shallow-repository', '--abbrev-ref', 'HEAD'];
  const [top = '', gitDir = '', shallow, branch = 'HEAD'] = String(await git(dirname(file), query)).split('\n');
  const name = relative(top, file);
  const companions = await namesOf(selection, top);
  const limit = `--max-count=${MAX_COMMITS}`;
  const followed = String(await git(top, ['log', '--follow', limit, '--name-only', '-z', '--format=', 'HEAD', '--', name]));
  const names = [...new Set([name, ...followed.split('\0').filter((one) => one !== '' && !one.includes('\n'))])];
  const paths = [...new Set([...names, ...companions])];
  const list = async (...revisions: readonly string[]): Promise<readonly Pick<FileCommit, 'id' | 'committedAt'>[]> => {
    const output = await git(top, ['rev-list', '--timestamp', '--full-history', '--date-order', limit, ...revisions, '--', ...paths]);
    return [...String(output).matchAll(/(\d+) (\w+)/g)].map(([, seconds, id = '']) => ({ id, committedAt: Number(seconds) * 1000 }));
  };
  const listed = await list('HEAD');
  const behind = (await list('--remotes', '^HEAD')).map(({ id }) => id.slice(0, ID_LENGTH));
  await fetchMissingVersions(top, [limit, 'HEAD', '--', ...paths]);
  const objects = listed.flatMap(({ id }) => paths.map((one) => `${id}:${one}\n`));
  const texts = parseBatchOutput(await git(top, ['cat-file', '--batch'], objects.join('')));
  const commits = listed.map(({ id, committedAt }, i): FileCommit => {
    const own = texts.slice(i * paths.length, (i + 1) * paths.length);
    const present = new Map(paths.flatMap((one, k) => (typeof own[k] === 'string' ? [[join(top, one), own[k]] as const] : [])));
    const then = names.map((one) => join(top, one)).find((one) => present.has(one));
    return { id: id.slice(0, ID_LENGTH), committedAt, path: then ?? file, texts: present };
  });
  const { ino, birthtimeMs } = await stat(gitDir);
  return {
    clone: `${ino}-${Math.round(birthtimeMs)}`,
    branch: branch === 'HEAD' ? null : branch,
    isShallow: shallow === 'true',
    commits,
    behind,
  };
}

/** A pattern also selects files that a commit has deleted, and those that only a remote branch has. */
async function namesOf({ files, patterns }: FileSelection, top: string): Promise<readonly string[]> {
  const names = files.map((path) => relative(top, path));
  for (const { directory, glob } of patterns) {
    const base = relative(top, directory);
    if (isOutside(base)) continue;
    const matcher = await compileGlob(glob);
    const pathspecs = matcher.globSet.map((one) => `:(glob)${join(base.replace(/[*?[\\]/g, '\\$&'), one)}`);
    const list = (...args: readonly string[]): Promise<Buffer> => git(top, ['--no-literal-pathspecs', ...args, '-z', '--', ...pathspecs]);
    const log = ['log', '--no-renames', '--full-history', `--max-count=${MAX_COMMITS}`, '--name-only', '--format='];
    const outputs = [await list('ls-files', '--with-tree=HEAD'), await list(...log, 'HEAD'), await list(...log, '--remotes', '^HEAD')];
    names.push(
      ...outputs.flatMap((output) => String(output).split('\0')).filter((name) => matcher.match(relative(`/${base}`, `/${name}`))),
    );
  }
  return names.filter((name) => name !== '' && !isOutside(name) && !name.includes('\n'));
}

const isOutside = (name: string): boolean => name.split('/')[0] === '..';

/** In a partial clone, git would fetch each version with a request of its own. */
async function fetchMissingVersions(top: string, revisions: readonly string[]): Promise<void> {
  const [, remote] = /^remote\.(.*)\.promisor=true$/m.exec(String(await git(top, ['config', '--local', '--list']))) ?? [];
  if (remote === undefined) return;
  const objects = await git(top, ['rev-list', '--objects', '--missing=print', '--full-history', '--date-order', ...revisions]);
  const missing = String(objects).match(/(?<=^\?)\w+$/gm) ?? [];
  if (missing.length === 0) return;
  const options = ['--no-tags', '--no-write-fetch-head', '--no-auto-gc', '--recurse-submodules=no', '--filter=blob:none', '--stdin'];
  await git(top, ['-c', 'fetch.negotiationAlgorithm=noop', 'fetch', ...options, '--', remote], `${missing.join('\n')}\n`);
}

/** Each object is a line `ID TYPE SIZE` followed by its content and a line break, or the line `NAME missing`. */
function parseBatchOutput(output: Buffer): readonly (string | null)[] {
  const texts: (string | null)[] = [];
  for (let at = 0; at < output.length;) {
    const end = output.indexOf('\n', at);
    if (end === -1) throw new Error('the output of git cat-file is incomplete');
    const [, type, size] = /^\w+ (\w+) (\d+)$/.exec(output.toString('latin1', at, end)) ?? [];
    texts.push(type === 'blob' ? output.toString('utf8', end + 1, end + 1 + Number(size)) : null);
    at = end + 1 + (size === undefined ? 0 : Number(size) + 1);
  }
  return texts;
}

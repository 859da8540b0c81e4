// Collects files and directories under their paths in a bundle.
import { existsSync, readdirSync, readFileSync, realpathSync, statSync, type BigIntStats } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { bundleMissingError } from '../../../../bundle/errors.js';
import { AppError, errorReasonOf } from '../../../../errors/app-error.js';

export const MAX_CODE_BYTES = 4 * 2 ** 30;
/** With directories, because links to them can multiply a small tree. */
const MAX_CODE_ENTRIES = 300_000;

const MAX_VISITS = 1000;

export interface CodeFile {
  /** Relative to the bundle's directory. */
  readonly path: string;
  readonly localPath: string;
  readonly stats: BigIntStats;
  /** The relative target, if it is installed as a symbolic link. */
  readonly link?: string;
}

/** Bytecode, dot files, and the backups of editors. */
export const IGNORED = /^\.|^__pycache__$|\.py[co]$|~$|^#.*#$/;
/** pnpm's own records have the time of the installation. */
const IGNORED_IN_NODE_MODULES = /^\.(git|env(\..*)?|npmrc|cache|DS_Store|modules\.yaml|pnpm-workspace-state.*)$|^__pycache__$/;
/** Hosts list the files line by line with basic shell tools. */
export const UNSUPPORTED_IN_NAME = /[\p{Cc}\\]/u;

export const isVirtualEnvironment = (dir: string): boolean => ['pyvenv.cfg', 'conda-meta'].some((name) => existsSync(join(dir, name)));

export const rejectedError = (problem: string, file: string, ...todo: readonly string[]): AppError =>
  new AppError('BUNDLE_REFUSED', problem, { where: { file }, todo });

/** @throws AppError BUNDLE_MISSING if `read` fails */
export function reading<T>(file: string, read: () => T, todo = 'Check that it exists and is readable.'): T {
  try {
    return read();
  } catch (cause) {
    throw bundleMissingError(`Cannot read a file of the application: ${errorReasonOf(cause)}.`, { file }, [todo], cause);
  }
}

/** A FIFO would block the read for ever. */
export const readRegularFile = (path: string, todo?: string): Buffer =>
  reading(
    path,
    () => {
      if (!statSync(path).isFile()) throw new Error('not a regular file');
      return readFileSync(path);
    },
    todo,
  );

export const statOf = (path: string, todo?: string): BigIntStats => reading(path, () => statSync(path, { bigint: true }), todo);

interface TreeRules {
  /** Takes node_modules with its dot files and symbolic links, on which Node's resolution depends. */
  readonly keepsNodeModules: boolean;
}

type FileTest = (file: CodeFile) => boolean;

export class CodeTree {
  readonly files = new Map<string, CodeFile>();
  /** Every added file and directory, by its path in the bundle. */
  private readonly origins = new Map<string, CodeFile>();
  private readonly rules: TreeRules;
  private readonly visits = new Map<string, number>();
  private bytes = 0;

  constructor(rules: TreeRules) {
    this.rules = rules;
  }

  has(path: string): boolean {
    return this.origins.has(path);
  }

  /** Follows symbolic links. @param path empty for the directory whose content is the root of the bundle */
  add(path: string, localPath: string, isPrivate?: FileTest): void {
    this.addEntry({ path, localPath, stats: statOf(localPath) }, [], isPrivate);
  }

  /** @param ancestors the directories that lead here, outermost first */
  private addEntry(entry: CodeFile, ancestors: readonly CodeFile[], isPrivate?: FileTest): void {
    if (!this.claim(entry)) return;
    const { localPath, stats, link } = entry;
    if (stats.isFile() || link !== undefined) {
      this.addFile(entry);
      return;
    }
    if (!stats.isDirectory()) throw rejectedError('It is neither a regular file nor a directory.', localPath, 'Move it elsewhere.');
    if (ancestors.some((other) => isSameFile(other.stats, stats)))
      throw rejectedError('A symbolic link leads to a directory that contains it.', localPath, 'Remove the link.');
    this.requireWithinLimits(entry);
    this.countVisit(entry);
    this.addContent(entry, [...ancestors, entry], isPrivate);
  }

  /** Two links to the next directory on each of thirty levels would be a billion directories. */
  private countVisit({ localPath, stats }: CodeFile): void {
    const id = `${stats.dev}:${stats.ino}`;
    const visits = (this.visits.get(id) ?? 0) + 1;
    this.visits.set(id, visits);
    if (visits > MAX_VISITS)
      throw rejectedError(`Symbolic links lead to this directory more than ${MAX_VISITS} times.`, localPath, 'Remove some of the links.');
  }

  private addContent(dir: CodeFile, ancestors: readonly CodeFile[], isPrivate?: FileTest): void {
    const isInModules = this.rules.keepsNodeModules && dir.path.split('/').includes('node_modules');
    for (const found of reading(dir.localPath, () => readdirSync(dir.localPath, { withFileTypes: true }))) {
      const localPath = join(dir.localPath, found.name);
      if ((isInModules ? IGNORED_IN_NODE_MODULES : IGNORED).test(found.name)) continue;
      if (!found.isFile() && isVirtualEnvironment(localPath)) continue;
      const keepsLink = isInModules && found.isSymbolicLink();
      // A pruned package can leave its link behind.
      if (keepsLink && !existsSync(localPath)) continue;
      const child = { path: join(dir.path, found.name), localPath, stats: statOf(localPath) };
      if (isPrivate?.(child) !== true) this.addEntry(keepsLink ? asLink(child, ancestors) : child, ancestors, isPrivate);
    }
  }

  /** @returns false if the same file was added before */
  private claim(entry: CodeFile): boolean {
    const { path, localPath, stats } = entry;
    if (UNSUPPORTED_IN_NAME.test(path)) throw rejectedError('The name has a backslash or a control character.', localPath, 'Rename it.');
    const same = this.origins.get(path);
    if (same !== undefined && isSameFile(same.stats, stats)) return false;
    const top = this.origins.get(path.split('/')[0] ?? '');
    const other = same ?? (top?.stats.isFile() === true ? top : undefined);
    if (other !== undefined) {
      const problem = `${other.localPath} and ${localPath} would both be installed as ${other.path}.`;
      throw rejectedError(problem, localPath, 'Rename one of them, or list its parent directory in "files" instead.');
    }
    this.origins.set(path, entry);
    return true;
  }

  private addFile(file: CodeFile): void {
    this.files.set(file.path, file);
    this.bytes += file.link === undefined ? Number(file.stats.size) : 0;
    this.requireWithinLimits(file);
  }

  private requireWithinLimits(file: CodeFile): void {
    if (this.bytes <= MAX_CODE_BYTES && this.origins.size <= MAX_CODE_ENTRIES) return;
    const limit = this.bytes > MAX_CODE_BYTES ? `${MAX_CODE_BYTES / 2 ** 30} GiB` : `${MAX_CODE_ENTRIES} files and directories`;
    const todo = 'Keep large data out of "file", "files" and imported packages, and list libraries in "requirements" or "packages".';
    throw rejectedError(`The application's code exceeds the limit of ${limit}.`, file.localPath, todo);
  }
}

export const isSameFile = (a: BigIntStats, b: BigIntStats): boolean => a.dev === b.dev && a.ino === b.ino;

/** A link that leaves the uploaded directories, such as that of a "file:" dependency, is followed instead. */
function asLink(entry: CodeFile, ancestors: readonly CodeFile[]): CodeFile {
  const target = realpathSync.native(entry.localPath);
  for (const { path, localPath } of ancestors) {
    const inside = relative(realpathSync.native(localPath), target);
    if (!inside.startsWith('.') || (path.endsWith('node_modules') && !inside.startsWith('..')))
      return { ...entry, link: relative(dirname(`/${entry.path}`), join('/', path, inside)) || '.' };
  }
  if (!target.includes('/node_modules/.pnpm/')) return entry;
  const todo = 'Set "file" to the root of the workspace, or to a directory that "pnpm deploy" has written.';
  throw rejectedError('The package is in a pnpm workspace outside the directory.', entry.localPath, todo);
}

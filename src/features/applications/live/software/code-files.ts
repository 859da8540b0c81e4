// Lists the files of a program: its `file`, `files` and `jars`, and the modules that a script imports. Synchronous, because every run does.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Cluster } from '../../../../model/cluster.js';
import { LOCAL_JARS_DIR, mainFileNameOf } from '../../model/bundles.js';
import { isPython, usesJvm, type Program } from '../../model/settings.js';
import { CodeTree, IGNORED, isVirtualEnvironment, reading, rejectedError, statOf, type CodeFile } from './code-tree.js';
import { localStateOf } from './local-state.js';
import { privateFileTest, refuseEnvFile } from './private-files.js';
import { importsIn } from './python-imports.js';

export interface CodeContext {
  /** Its inventory and secrets are left out of directories. */
  readonly cluster?: Cluster;
  readonly cacheDir?: string;
  /** What the manifests name, relative to the directory of the main jar. */
  readonly classPath?: readonly string[];
  /** Called with the path of each table that is left out of a directory. */
  readonly onOmittedTable?: (path: string) => void;
  /** Spares a file from being read to see whether it is a key or a client config. */
  readonly isKnownPublic?: (file: CodeFile) => boolean;
}

/** Sorted by path. @throws AppError BUNDLE_MISSING for an unreadable file, BUNDLE_REFUSED for a name clash or an exceeded limit */
export function codeFilesOf(
  program: Program,
  { cluster, cacheDir, classPath = [], onOmittedTable, isKnownPublic }: CodeContext = {},
): readonly CodeFile[] {
  const { kind, main, files, jars } = program;
  const isDirectory = isDirectoryProgram(program);
  const isPrivate = cluster && privateFileTest(cluster, cacheDir, isKnownPublic);
  const tree = new CodeTree({ keepsNodeModules: kind === 'command' });
  const staysLocal = (file: CodeFile): boolean => {
    const state = localStateOf(file);
    if (state === 'table' && !tree.has(file.path)) onOmittedTable?.(file.path);
    return state !== undefined || isPrivate?.(file) === true;
  };
  if (!isDirectory) tree.add(mainFileNameOf(program), main.path);
  for (const { path } of files) {
    if (statOf(path, 'Correct the path in "files".').isDirectory()) refuseVirtualEnvironment(path);
    tree.add(basename(path), path);
  }
  if (isDirectory) tree.add('', main.path, staysLocal);
  for (const { path } of jars) {
    if (!statOf(path, 'Correct the path in "jars".').isFile()) throw rejectedError('It is not a jar.', path, 'List each jar in "jars".');
    tree.add(libraryPathOf(path), path);
  }
  for (const entry of classPath) {
    const localPath = join(dirname(main.path), entry);
    const path = entry.startsWith('../') ? libraryPathOf(entry) : entry;
    if (!tree.has(path) && existsSync(localPath)) tree.add(path, localPath, isPrivate);
  }
  if (kind === 'java') for (const dir of quarkusDirsOf(main.path)) tree.add(basename(dir), dir);
  if (isPython(program) && !isDirectory) addImports(tree, dirname(main.path), mainFileNameOf(program));
  if (cluster !== undefined) refuseEnvFile(tree.files.values(), cluster);
  return [...tree.files.values()].toSorted((a, b) => (a.path < b.path ? -1 : 1));
}

/** The runner of Quarkus' default layout loads these, and its manifest names only some of the jars. */
const quarkusDirsOf = (jar: string): readonly string[] =>
  existsSync(join(dirname(jar), 'quarkus', 'quarkus-application.dat'))
    ? ['app', 'lib', 'quarkus'].map((name) => join(dirname(jar), name)).filter((dir) => existsSync(dir))
    : [];

const libraryPathOf = (path: string): string => `${LOCAL_JARS_DIR}/${mainFileNameOf({ kind: 'java', main: { path } })}`;

function refuseVirtualEnvironment(path: string): void {
  if (isVirtualEnvironment(path))
    throw rejectedError('A virtual environment cannot be copied to a host.', path, 'List its packages in a "requirements" file instead.');
}

/** @throws AppError if `file` is not what the other keys need */
export function isDirectoryProgram(program: Program): boolean {
  const { kind, main, module, command } = program;
  const stats = statOf(
    main.path,
    `Correct the path in "file"${isPython(program) ? '' : `, or build ${usesJvm(program) ? 'the jar' : 'it'} first`}.`,
  );
  if (!stats.isDirectory()) {
    if (!stats.isFile()) throw rejectedError('The script or jar is not a regular file.', main.path, 'Correct the path in "file".');
    if (module === null) return false;
    throw rejectedError('With "module", "file" must be a directory.', main.path, 'Name the directory of the project, or remove "module".');
  }
  refuseVirtualEnvironment(main.path);
  if (module !== null || command.length > 0) return true;
  const ofPython = 'Add "module" with the Python module to run, such as shop.jobs.lake, or set "file" to a script or jar.';
  const ofOthers = kind === 'java' ? 'Set "file" to the jar.' : 'Add "command", such as [node, index.js], or set "file" to a binary.';
  throw rejectedError(
    'It is a directory, and nothing in it is named to run.',
    main.path,
    kind === 'java' || kind === 'command' ? ofOthers : ofPython,
  );
}

/** Iterating a Map also visits the entries that are added meanwhile, which makes this transitive. */
function addImports(tree: CodeTree, root: string, script: string): void {
  const listings = new Map<string, ReadonlySet<string>>();
  // The listing gives exact names on a file system that ignores case.
  const has = (dir: string, name: string): boolean => {
    const names = listings.get(dir) ?? new Set(namesIn(join(root, dir)));
    listings.set(dir, names);
    return names.has(name);
  };
  for (const { path, localPath } of tree.files.values()) {
    if (!path.endsWith('.py') && path !== script) continue;
    const packageParts = path.split('/').slice(0, -1);
    for (const { level, parts } of importsIn(reading(localPath, () => readFileSync(localPath, 'utf8')))) {
      if (level > packageParts.length) continue;
      const parent = level === 0 ? [] : packageParts.slice(0, packageParts.length - level + 1);
      const found = findModule([...parent, ...parts], has);
      if (found !== undefined && !isVirtualEnvironment(join(root, found))) tree.add(found, join(root, found));
    }
  }
}

/**
 * Follows Python's order: a package, a module, then a directory without `__init__.py`. A package is taken whole, with its data files. Of
 * such a directory only the imported modules are, because it may just have the name of a library.
 */
function findModule(parts: readonly string[], has: (dir: string, name: string) => boolean): string | undefined {
  let dir = '';
  for (const part of parts) {
    const path = join(dir, part);
    if (has(dir, part) && has(path, '__init__.py')) return path;
    if (has(dir, `${part}.py`)) return `${path}.py`;
    if (!has(dir, part) || has(path, 'pyvenv.cfg') || IGNORED.test(part)) return undefined;
    dir = path;
  }
  return undefined;
}

function namesIn(dir: string): readonly string[] {
  return statSync(dir, { throwIfNoEntry: false })?.isDirectory() === true ? reading(dir, () => readdirSync(dir)) : [];
}

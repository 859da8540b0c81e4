// Reads the code of an application for what will not work as its author expects. The code is not run, so the operator can overrule all of it.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { readBundleLockFile } from '../../../../bundle/lock.js';
import { sparkProduct } from '../../../../bundle/products/spark.js';
import type { Cluster } from '../../../../model/cluster.js';
import { formatList } from '../../../../util/text.js';
import { mainFileNameOf } from '../../model/bundles.js';
import { isPython, usesSpark, type Application, type Program } from '../../model/settings.js';
import { builderWarningsOf } from './builder-settings.js';
import { latestIndexOf } from './code-index.js';
import { codeFilesOf } from './code-files.js';
import { reading, type CodeFile } from './code-tree.js';
import { findModuleFile, moduleNameOf, nodeModulesAdviceOf } from './entry-point.js';
import { requireMainClass } from './jar.js';
import { importsIn, withoutComments } from './python-imports.js';
import { mayBeRequired } from './requirements.js';

/** The code of each file, by its path. */
type Sources = ReadonlyMap<string, string>;

const MAX_PACKAGE_DEPTH = 6;

export interface CodeReview {
  /** Modules that it needs, and that the host would not have. */
  readonly faults: readonly string[];
  readonly warnings: readonly string[];
}

/** @throws AppError if the code cannot be packed */
export async function reviewCode(application: Application, cluster: Cluster): Promise<CodeReview> {
  const { program } = application;
  if (program.kind === 'java') return { faults: [], warnings: [] };
  const index = latestIndexOf(program);
  const omitted = [...(index?.omittedTables ?? [])];
  const files = index?.files ?? codeFilesOf(program, { cluster, onOmittedTable: (path) => omitted.push(path) });
  const { faults, warnings } = await reviewSources(application, files, cluster);
  return { faults, warnings: [...stateWarningsOf(files, omitted), ...dotenvWarningsOf(program, files), ...warnings] };
}

function dotenvWarningsOf({ main }: Program, files: readonly CodeFile[]): readonly string[] {
  const isLeftOut = existsSync(join(main.path, '.env')) && !files.some(({ path }) => path === '.env');
  return isLeftOut ? ['its .env is not uploaded. Give it those variables with "env" and "secretsEnv", or name that file in "files".'] : [];
}

/** `files` and imported packages are uploaded whole, so a checkpoint in them is too. */
function stateWarningsOf(files: readonly CodeFile[], omittedTables: readonly string[]): readonly string[] {
  const dirsOf = (pattern: RegExp): readonly string[] => files.flatMap(({ path }) => pattern.exec(path)?.[1] ?? []);
  const withOffsets = new Set(dirsOf(/^(.+)\/offsets\/\d+$/));
  const checkpoints = dirsOf(/^(.+)\/metadata$/).filter((dir) => withOffsets.has(dir));
  const tables = `${omittedTables.length === 1 ? 'table' : 'tables'} ${formatList(omittedTables)} ${omittedTables.length === 1 ? 'is' : 'are'}`;
  return [
    ...(omittedTables.length === 0
      ? []
      : [`the ${tables} not uploaded. To upload a table that the program only reads, name its top-level directory in "files".`]),
    ...checkpoints.map(
      (dir) => `${dir} is a checkpoint. It is uploaded with the code, and would replace that of a query on the host. Move it elsewhere.`,
    ),
  ];
}

async function reviewSources(application: Application, files: readonly CodeFile[], cluster: Cluster): Promise<CodeReview> {
  const { program } = application;
  if (program.kind === 'command') return { faults: [nodeModulesAdviceOf(files) ?? []].flat(), warnings: [] };
  const sources = isPython(program) ? importedSourcesOf(program, files) : await mainClassSourceOf(program, files);
  const layout = isPython(program) && program.module === null ? layoutWarningsOf(program, sources, files, cluster) : [];
  return {
    faults: layout,
    warnings: usesSpark(application) ? await sparkWarningsOf(application, sources, layout.length > 0, cluster) : [],
  };
}

async function sparkWarningsOf(
  application: Application,
  sources: Sources,
  lacksModules: boolean,
  cluster: Cluster,
): Promise<readonly string[]> {
  if (
    isPython(application.program) &&
    !lacksModules &&
    sources.size > 0 &&
    ![...sources.values()].some((code) => /spark|import_module|runpy/i.test(code))
  )
    return ['its code does not seem to use Spark. With "type: python", it starts faster, needs less memory and is stopped with SIGTERM.'];
  const lock = await readBundleLockFile(sparkProduct, { version: cluster.software.spark.version, sha256: null });
  const context = {
    application,
    hasStorage: cluster.sparkStorage !== undefined,
    provided: (lock?.jars ?? []).map(({ artifact }) => artifact),
  };
  return [
    ...sparkFilesWarningsOf(application, sources),
    ...[...sources].flatMap(([path, code]) => builderWarningsOf(code, context).map((text) => `${path} ${text}`)),
  ];
}

/** Unlike the --files of spark-submit, `files` does not register a file with Spark. */
function sparkFilesWarningsOf({ config }: Application, sources: Sources): readonly string[] {
  if ('spark.files' in config || [...sources.values()].some((code) => /\baddFile\(/.test(code))) return [];
  const [path] = [...sources].find(([, code]) => /\bSparkFiles\.get/.test(code)) ?? [];
  const remedy = 'Name the uploaded files that it expects in "config", as in "spark.files: configs/job.json".';
  return path === undefined ? [] : [`${path} reads SparkFiles, which lacks what spark-submit would get with --files. ${remedy}`];
}

/** Only what the entry point imports: the tests of a project rightly use a local master. */
function importedSourcesOf(program: Program, files: readonly CodeFile[]): Sources {
  const byPath = new Map(files.map((file) => [file.path, file]));
  const entry = program.module === null ? byPath.get(mainFileNameOf(program)) : findModuleFile(program.module, files);
  const reached = new Set(entry === undefined ? [] : [entry]);
  const sources = new Map<string, string>();
  for (const { path, localPath } of reached) {
    const code = withoutComments(reading(localPath, () => readFileSync(localPath, 'utf8')));
    sources.set(path, code);
    const names = importsIn(code).map(({ level, parts }) => [...path.split('/').slice(0, -level), ...parts]);
    const stems = names.flatMap((parts) => parts.map((_, i) => parts.slice(0, i + 1).join('/'))).flatMap((stem) => [stem, `src/${stem}`]);
    for (const file of stems.flatMap((stem) => byPath.get(`${stem}/__init__.py`) ?? byPath.get(`${stem}.py`) ?? [])) reached.add(file);
  }
  return sources;
}

/** Compilers store literals in the order of their first use, so a value usually follows its key. */
async function mainClassSourceOf(program: Program, files: readonly CodeFile[]): Promise<Sources> {
  const classes = await requireMainClass(program, files, []);
  const literals = classes.flatMap(({ strings }) => [...strings]);
  const setsMaster = literals.some((text) => ['master', 'setMaster'].includes(text));
  const code = literals.map((text) => (setsMaster && /^local(\[.*\])?$/.test(text) ? `.master("${text}")` : JSON.stringify(text)));
  return new Map([[mainFileNameOf(program), code.join(', ')]]);
}

/** A script gets only the modules of its own directory. */
function layoutWarningsOf(program: Program, sources: Sources, files: readonly CodeFile[], cluster: Cluster): readonly string[] {
  const script = resolve(program.main.path);
  const roots = Array.from({ length: MAX_PACKAGE_DEPTH }, (_, i) => resolve(dirname(script), '../'.repeat(i + 1)));
  const has = (root: string, stem: string): boolean => [`${stem}.py`, `${stem}/__init__.py`].some((path) => existsSync(join(root, path)));
  const isAvailable = (top: string): boolean =>
    top === 'pyspark' ||
    files.some(({ path }) => path === `${top}.py` || path.startsWith(`${top}/`)) ||
    mayBeRequired(top, program.requirements);
  for (const { level, parts } of importsIn(sources.get(mainFileNameOf(program)) ?? '')) {
    const root = level > 0 ? roots.slice(level - 1).find((dir) => !has(dir, '__init__')) : roots.find((dir) => has(dir, parts.join('/')));
    if (root === undefined || (level === 0 && isAvailable(parts[0] ?? ''))) continue;
    const keys = `"file: ${relative(dirname(cluster.file), root) || '.'}" and "module: ${moduleNameOf(relative(root, script))}"`;
    return [`the script imports ${'.'.repeat(level)}${parts.join('.')}, which needs the project around it. Set ${keys}.`];
  }
  return [];
}

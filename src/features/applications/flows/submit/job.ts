// What `submit` runs: checks the flags and the local files, and fetches the software.
import { statSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { hashFile } from '../../../../bundle/file-hash.js';
import { sparkJobsSource } from '../../../../bundle/jobs-jar.js';
import { productSource, type Bundle } from '../../../../bundle/obtain.js';
import { sparkProduct } from '../../../../bundle/products/spark.js';
import { AppError } from '../../../../errors/app-error.js';
import type { Cluster, HostName } from '../../../../model/cluster.js';
import type { FlowOptions } from '../../../../run/options.js';
import { obtainFromSource } from '../../../../run/software.js';
import { sparkGenerationOf } from '../../../streaming/index.js';
import { validateCoordinates } from '../../inventory/schema.js';
import { codeFilesOf } from '../../live/software/code-files.js';
import { programSoftware } from '../../live/software/sources.js';
import { inspectApplicationJar, type ApplicationJar } from '../../live/submit/application-jar.js';
import { mainFileNameOf, programBundlesOf, type ProgramBundles } from '../../model/bundles.js';
import type { Program } from '../../model/settings.js';
import { hasSparkCluster } from './placement.js';

export interface ProgramFlags {
  /** The jar, or a script that ends in `.py`. */
  readonly file: string;
  readonly mainClass: string | null;
  readonly requirements: string | null;
  /** Each is one Maven package, or several with commas; `files` likewise. */
  readonly packages: readonly string[];
  readonly files: readonly string[];
  readonly python: string | null;
}

export interface Job {
  readonly program: Program;
  /** The main class, or the file name of the script. */
  readonly name: string;
  /** Of the jar or the script. */
  readonly sha256: string;
  /** Null for Python. */
  readonly jar: ApplicationJar | null;
  /** The names of the regular files among `--files`. */
  readonly dataFiles: readonly string[];
}

type Part = keyof ProgramBundles | 'spark' | 'jobs';
export type JobBundles = ReadonlyMap<Part, Bundle>;

const PARTS = ['code', 'wheels', 'packages', 'pyspark', 's3'] as const;

const usageError = (problem: string, todo: string): AppError => new AppError('USAGE', problem, { todo: [todo] });
const splitLists = (lists: readonly string[]): readonly string[] => lists.flatMap((list) => list.split(',')).filter((one) => one !== '');

/** @throws AppError USAGE */
export function programOf({ file, mainClass, requirements, python, ...lists }: ProgramFlags): Program {
  const [packages, files] = [splitLists(lists.packages), splitLists(lists.files)];
  const isPython = file.endsWith('.py');
  if (isPython && mainClass !== null) throw usageError('--class does not apply to a Python script.', 'Omit --class.');
  if (!isPython && mainClass === null)
    throw usageError('A jar needs --class.', 'Name the main class, as in --class com.example.Main. A Python script must end in .py.');
  const pythonFlags = { '--requirements': requirements !== null, '--files': files.length > 0, '--python': python !== null };
  const [misplaced] = Object.entries(pythonFlags).find(([, isGiven]) => isGiven && !isPython) ?? [];
  if (misplaced !== undefined)
    throw usageError(
      `${misplaced} applies only to a Python script.`,
      'Omit it. Put files into the jar, and name libraries with --packages.',
    );
  for (const coordinates of packages) {
    const fault = validateCoordinates(coordinates);
    if (fault !== undefined) throw usageError(`--packages ${coordinates} ${fault.message}.`, fault.hint ?? 'Use group:artifact:version.');
  }
  return {
    kind: isPython ? 'pyspark' : 'spark-jar',
    main: { path: isPython ? resolve(file) : file },
    module: null,
    command: [],
    jars: [],
    mainClass,
    files: files.map((path) => ({ path: resolve(path) })),
    requirements: requirements === null ? null : { path: resolve(requirements) },
    packages,
    python: python ?? 'python3',
  };
}

/** @throws AppError USAGE, BUNDLE_MISSING or BUNDLE_REFUSED if it cannot run on this cluster */
export async function inspectJob(program: Program, cluster: Cluster, signal: AbortSignal): Promise<Job> {
  const { submitted, hasStructuredStreaming } = sparkGenerationOf(cluster);
  const { main, mainClass, files } = program;
  if (mainClass !== null) {
    const jar = await inspectApplicationJar(main.path, mainClass, submitted.scala, signal);
    return { program, name: mainClass, sha256: jar.sha256, jar, dataFiles: [] };
  }
  if (!hasStructuredStreaming)
    throw usageError(
      `Python scripts need Spark 4, but this cluster has Spark ${cluster.software.spark.version}.`,
      'Submit a jar, or use a Kafka 4 cluster.',
    );
  await Promise.resolve(program).then(codeFilesOf).catch(throwNamingFlags);
  const { sha256 } = await hashFile(main.path, { todo: ['Check that the script is readable.'], signal });
  const dataFiles = files.filter(({ path }) => statSync(path).isFile()).map(({ path }) => basename(path));
  return { program, name: mainFileNameOf(program), sha256, jar: null, dataFiles };
}

/** A jar is uploaded as it is, so it has no `code`. @throws AppError BUNDLE_MISSING or BUNDLE_REFUSED */
export async function obtainJobBundles(
  { program, name, jar }: Job,
  cluster: Cluster,
  host: HostName,
  options: FlowOptions,
): Promise<JobBundles> {
  // Also names the lock files, so it has no version, as the name of a jar would.
  const prefix = `submit-${(jar === null ? basename(name, extname(name)) : name).replaceAll(/[^\w-]/g, '_')}`;
  const names = programBundlesOf(prefix, program, cluster.sparkStorage);
  const bundles = new Map<Part, Bundle>();
  for (const source of programSoftware(prefix, program, cluster, host)) {
    const part = PARTS.find((one) => names[one] === source.release.name);
    if (part === undefined || (part === 'code' && jar !== null)) continue;
    bundles.set(part, await obtainFromSource(source, cluster, options).catch(throwNamingFlags));
  }
  if (hasSparkCluster(cluster)) return bundles;
  bundles.set(
    'spark',
    await obtainFromSource(productSource(sparkProduct, cluster.software.spark), cluster, options).catch(throwNamingFlags),
  );
  bundles.set('jobs', await obtainFromSource(sparkJobsSource(sparkGenerationOf(cluster).jobs), cluster, options).catch(throwNamingFlags));
  return bundles;
}

/** The software of declared applications names their inventory keys in its remedies. */
export const withFlagNames = (text: string): string =>
  text
    .replaceAll(/"(files|requirements|packages|python)"/g, '--$1')
    .replace(' in "file"', ' of the script')
    .replace('Run "fams-ops bundle" once', 'Submit it once');

function throwNamingFlags(error: unknown): never {
  if (!(error instanceof AppError)) throw error;
  throw new AppError(error.code, error.message, { where: error.where, todo: error.todo.map(withFlagNames), cause: error });
}

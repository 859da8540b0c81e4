// Downloads wheels for a host's Python with pip.
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { bundleMissingError } from '../../../../bundle/errors.js';
import { hashFile } from '../../../../bundle/file-hash.js';
import type { ObtainBundleOptions } from '../../../../bundle/obtain.js';
import { runPipDownload, type PipFailure } from '../../../../bundle/pip/pip.js';
import type { AppError } from '../../../../errors/app-error.js';
import { quoteShellArg } from '../../../../errors/shell-quote.js';
import { rejectedError } from './code-tree.js';
import { describeTarget, type PythonTarget } from './host-python.js';
import { canonicalNameOf, packageNameIn } from './package-names.js';
import { hasHash, PROVIDED_PACKAGES, type Requirements } from './requirements.js';
import type { LockedWheel } from './wheel-lock.js';
import { markersOf, pipOptionsFor } from './wheel-tags.js';

export interface WheelDownload {
  /** The user's requirements file. */
  readonly file: string;
  readonly requirements: Requirements;
  readonly target: PythonTarget;
  /** The version of PySpark; null if the program does not get it. */
  readonly spark: string | null;
  /** A temporary directory, which receives the wheels. */
  readonly dir: string;
  readonly options: ObtainBundleOptions;
}

interface PipInput {
  readonly packages: readonly string[];
  /** Null if `packages` is complete, so that pip follows no dependency. */
  readonly constraints: readonly string[] | null;
}

/** pip has no preferred versions, so the locked ones are constraints, and those that it blames for a conflict are dropped. */
export async function resolveWheels(download: WheelDownload, locked: readonly LockedWheel[]): Promise<readonly LockedWheel[]> {
  const { packages, constraints } = download.requirements;
  if (packages.length === 0) return [];
  // With hashes, pip requires every dependency to be listed and pinned.
  const isComplete = packages.some(hasHash);
  let kept = isComplete ? [] : locked;
  for (;;) {
    const pins = [...constraints, ...(download.spark === null ? [] : [`pyspark==${download.spark}`]), ...kept.map(pinOf)];
    const failure = await runPip(download, { packages, constraints: isComplete ? null : pins });
    if (failure === null) {
      const wheels = await describeWheels(download);
      if (!isComplete) await requirePrivateOrigins(download, wheels);
      return wheels;
    }
    if (kept.length === 0) throw explain(failure, download);
    const blamed = [...failure.output.matchAll(/\(constraint\) ([\w.-]+)/g)].map(([, name = '']) => canonicalNameOf(name));
    const rest = kept.filter(({ name }) => !blamed.includes(name));
    kept = rest.length < kept.length ? rest : [];
  }
}

/** Empty unless pip has several indexes to choose from. */
function privateIndexesOf({ options }: Requirements): readonly string[] {
  const urlsOf = (option: RegExp): readonly string[] => options.flatMap((line) => option.exec(line)?.[1] ?? []);
  const isPrivate = (url: string): boolean => !/^["']?https:\/\/pypi\.(python\.)?org\//.test(url);
  const extra = urlsOf(/(?:^|\s)--extra-index-url[\s=]+(\S+)/);
  return (extra.length === 0 || extra.some(isPrivate) ? extra : urlsOf(/^(?:-i|--index-url)[\s=]*(\S+)/)).filter(isPrivate);
}

/**
 * pip takes the highest version from any index, so anyone can replace a private package by publishing its name.
 * @throws AppError BUNDLE_REFUSED if a private index has a package, but not the wheel that pip chose; BUNDLE_MISSING if it does not answer
 */
async function requirePrivateOrigins(download: WheelDownload, wheels: readonly LockedWheel[]): Promise<void> {
  const { requirements, file, dir } = download;
  const options = privateIndexesOf(requirements).map((url, i) => `--${i === 0 ? '' : 'extra-'}index-url ${url}`);
  if (options.length === 0) return;
  const probe = { ...download, dir: join(dir, 'pip', 'private'), requirements: { ...requirements, options } };
  for (const wheel of wheels.filter((one) => !requirements.direct.has(one.file))) {
    const failure = await runPip(probe, { packages: [`${pinOf(wheel)} --hash=sha256:${wheel.sha256}`], constraints: null });
    if (failure === null) continue;
    if (/WARNING: (Retrying|401 Error)/.test(failure.output)) throw failure.error;
    const versions = /\(from versions: (.*)\)/.exec(failure.output)?.[1];
    const isPinned = [...requirements.packages, ...requirements.constraints].some(
      (line) => packageNameIn(line) === wheel.name && /==\s*([^\s,;]+)/.exec(line)?.[1] === wheel.version,
    );
    if (versions === 'none' || (versions !== undefined && isPinned)) continue;
    throw rejectedError(
      `Your index has the package ${wheel.name}, but pip took ${wheel.file} from elsewhere.`,
      file,
      versions === undefined
        ? 'Give each requirement the --hash of the wheel that you mean, or use only one index.'
        : `Pin the version that you mean, as in ${wheel.name}==VERSION. Your index has ${versions}.`,
    );
  }
}

/** @throws AppError BUNDLE_MISSING, or BUNDLE_REFUSED for a wrong checksum */
export async function fetchWheels(download: WheelDownload, wheels: readonly LockedWheel[]): Promise<void> {
  if (wheels.length === 0) return;
  const lineOf = (wheel: LockedWheel): string => download.requirements.direct.get(wheel.file)?.replace(/\s--hash.*/, '') ?? pinOf(wheel);
  const packages = wheels.map((wheel) => `${lineOf(wheel)} --hash=sha256:${wheel.sha256}`);
  const failure = await runPip(download, { packages, constraints: null });
  if (failure !== null) throw failure.error;
}

const pinOf = ({ name, version }: LockedWheel): string => `${name}==${version}`;

async function runPip(download: WheelDownload, { packages, constraints }: PipInput): Promise<PipFailure | null> {
  const { file, requirements, target, spark, dir, options } = download;
  const tempDir = join(dir, 'pip');
  await mkdir(tempDir, { recursive: true });
  await writeFile(join(tempDir, 'requirements.txt'), [...requirements.options, ...packages].join('\n'));
  await writeFile(join(tempDir, 'constraints.txt'), (constraints ?? []).join('\n'));
  const dependencies = constraints === null ? ['--no-deps'] : ['-c', join(tempDir, 'constraints.txt'), '--find-links', tempDir];
  const args = [...pipOptionsFor(target), '-d', dir, '-r', join(tempDir, 'requirements.txt'), ...dependencies];
  // PySpark has no wheel, so a package that depends on it needs a stand-in.
  const settings = {
    markers: markersOf(target),
    ...(spark !== null && { emptyWheel: join(tempDir, `pyspark-${spark}-py3-none-any.whl`) }),
  };
  return runPipDownload({ args, purpose: `download the packages of ${file}`, tempDir, cwd: dirname(file), settings }, options);
}

async function describeWheels({ dir, spark, options }: WheelDownload): Promise<readonly LockedWheel[]> {
  const wheels: LockedWheel[] = [];
  for (const file of (await readdir(dir)).filter((name) => name !== 'pip').toSorted()) {
    if (!file.endsWith('.whl')) throw rejectedError(`${file} is not a wheel.`, file, 'Require a version of the package that has a wheel.');
    const [distribution = '', version = ''] = file.split('-');
    const name = canonicalNameOf(distribution);
    const { sha256, bytes } = await hashFile(join(dir, file), { todo: ['Run the same command again.'], signal: options.signal });
    if (spark === null || !PROVIDED_PACKAGES.includes(name)) wheels.push({ name, version, file, sha256, bytes });
  }
  return wheels;
}

const NO_PYSPARK_REMEDY = 'Only Spark applications get PySpark. Remove "type: python", or use requirements that do not need pyspark.';

const buildRemedy = (requirement: string, file: string): string =>
  `If a package has only source code, run "python3 -m pip wheel --no-deps -w wheels ${quoteShellArg(requirement)}" in ${dirname(file)}` +
  `${file.endsWith('.toml') ? '' : ', and add "--find-links wheels" to the file'}. Native code needs a machine like the hosts.`;

function explain({ error, output }: PipFailure, { file, target, spark }: WheelDownload): AppError {
  if (output.includes('WARNING: Retrying')) return error;
  const conflict = /The conflict is caused by:\n([^]*?)\n(?:\n|To fix)/.exec(output)?.[1];
  if (conflict !== undefined) {
    const causes = conflict.replace(/The user requested \(constraint\) pyspark\S*/, `the cluster has PySpark ${spark ?? ''}`).split('\n');
    const problem = `The requirements conflict for ${describeTarget(target)}: ${[...new Set(causes)].slice(0, 6).join('; ')}`;
    const ofPyspark = spark === null ? NO_PYSPARK_REMEDY : 'Or set spark.version to a release that the package supports.';
    const todo = ['Change or remove the versions that conflict.', /\bpyspark\b/.test(conflict) ? ofPyspark : buildRemedy('NAME', file)];
    return bundleMissingError(problem, { file }, todo, error);
  }
  const missing = /No matching distribution found for (.+)/.exec(output)?.[1];
  if (missing === undefined) return error;
  const todo = [
    'Check the name, and choose a version or package that has a wheel, such as psycopg2-binary for psycopg2.',
    buildRemedy(missing.replace(/\s*;.*/, ''), file),
  ];
  return bundleMissingError(
    `pip found no wheel of ${missing} for ${describeTarget(target)}`,
    { file },
    packageNameIn(missing) === 'pyspark' ? [NO_PYSPARK_REMEDY] : todo,
    error,
  );
}

// Reads a pip requirements file or a pyproject.toml, together with the files that it includes.
import { existsSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { sha256 } from '../../../../util/sha256.js';
import type { LocalPath } from '../../model/settings.js';
import { readRegularFile, rejectedError } from './code-tree.js';
import { canonicalNameOf, extrasIn, packageNameIn } from './package-names.js';
import { EXPORT_REMEDY, pyprojectLinesOf, type PyprojectLines } from './pyproject.js';

export interface Requirements {
  /** Where and how pip looks for packages. They may contain credentials. */
  readonly options: readonly string[];
  /** Without the packages that fams-ops provides. */
  readonly packages: readonly string[];
  readonly constraints: readonly string[];
  /** The lines of `packages` that name a wheel by its path or URL, by the wheel's file name. */
  readonly direct: ReadonlyMap<string, string>;
  /** Changes with what is required, but not with comments, indexes or credentials. */
  readonly fingerprint: string;
}

/** The `pyspark` bundle has these. */
export const PROVIDED_PACKAGES: readonly string[] = ['pyspark', 'py4j'];

/** PySpark warns about pandas 3. */
const FOR_SQL = ['pandas>=2.2,<3', 'pyarrow>=18', 'numpy'];
const FOR_CONNECT = [...FOR_SQL, 'grpcio', 'grpcio-status', 'googleapis-common-protos', 'zstandard'];
const PYSPARK_EXTRAS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    sql: FOR_SQL,
    'pandas-on-spark': FOR_SQL,
    ml: ['numpy'],
    mllib: ['numpy'],
    connect: FOR_CONNECT,
    pipelines: [...FOR_CONNECT, 'pyyaml'],
  }),
);

interface Line {
  readonly text: string;
  readonly file: string;
  readonly isConstraint: boolean;
}

const MAX_LINE_CHARS = 4096;
const INCLUDE = /^(?:(-r|--requirement)|-c|--constraint)[\s=]*["']?(.+?)["']?$/;
const FIND_LINKS = /^(?:-f|--find-links)[\s=]*["']?(.+?)["']?$/;
const OWN_PROJECT = /^(?:(?:-e|--editable)[\s=]*)?(?:file:)?\.\/?(?:\[[^\]]*\])?$/;
const URL_START = /^[a-z][\w+]*:\/\//i;
const BUILD_REMEDY = 'Build a wheel with "python3 -m pip wheel --no-deps" on a machine like the hosts, and list the path of that file.';

/** @throws AppError BUNDLE_MISSING if a file is unreadable, BUNDLE_REFUSED for a line that cannot give a wheel */
export function readRequirements(file: string, hasPyspark: boolean): Requirements {
  const written = linesOf(file, false, []);
  // A file with hashes lists every dependency.
  const isComplete = written.some(({ text }) => hasHash(text));
  const expanded = written.flatMap((line) => (!OWN_PROJECT.test(line.text) ? [line] : isComplete ? [] : ownDependenciesOf(line)));
  const lines = hasPyspark ? withoutPyspark(expanded, isComplete) : expanded;
  const named = lines.filter(({ text }) => !text.startsWith('-'));
  const packages = named.filter(({ isConstraint }) => !isConstraint);
  const located = named.filter(({ isConstraint, text }) => !isConstraint || text.endsWith('.whl'));
  const locations = located.flatMap((line) => wheelLocationOf(line).map((location) => ({ ...line, location })));
  const localWheels = locations
    .filter(({ location, isConstraint }) => !isConstraint && !URL_START.test(location))
    .map(({ location }) => resolve(dirname(file), location))
    .map((path) => sha256(readRegularFile(path, `Correct its path in ${file}.`)));
  const options = lines.filter(({ text }) => text.startsWith('-')).map(optionOf);
  // The directory of a wheel differs between checkouts.
  const required = named
    .map(({ text, isConstraint }) => (isConstraint ? `-c ${text.replace(/file:\S*\//, '')}` : text))
    .map((text) => text.replaceAll(/(?<=\/\/)\S*@|\?\S*/g, ''));
  return {
    options,
    packages: packages.map(({ text }) => text),
    constraints: named.filter(({ isConstraint }) => isConstraint).map(({ text }) => text),
    direct: new Map(locations.map(({ location, text }) => [basename(location).replaceAll(/%2B/gi, '+'), text])),
    fingerprint: sha256(
      JSON.stringify([required.toSorted(), localWheels.toSorted(), options.includes('--pre'), ...(hasPyspark ? [] : ['no pyspark'])]),
    ),
  };
}

/** Whether a required package has the name of this top-level module in its own. */
export const mayBeRequired = (module: string, requirements: LocalPath | null): boolean =>
  requirements !== null &&
  readRequirements(requirements.path, true).packages.some((line) => canonicalNameOf(line).includes(canonicalNameOf(module)));

export const hasHash = (requirement: string): boolean => /\s--hash\b/.test(requirement);

/** Replaces PySpark with those packages of its extras for which the user has chosen no version. */
function withoutPyspark(lines: readonly Line[], isComplete: boolean): readonly Line[] {
  const listed = lines.filter(({ isConstraint }) => !isConstraint).map(({ text }) => packageNameIn(text));
  return lines.flatMap((line) => {
    if (!PROVIDED_PACKAGES.includes(packageNameIn(line.text))) return [line];
    const implied =
      isComplete || line.isConstraint ? [] : extrasIn(line.text).flatMap((extra) => PYSPARK_EXTRAS.get(canonicalNameOf(extra)) ?? []);
    const marker = /;.*/.exec(line.text)?.[0] ?? '';
    return [...new Set(implied)].filter((text) => !listed.includes(packageNameIn(text))).map((text) => ({ ...line, text: text + marker }));
  });
}

/** The project's own code is uploaded as it is, so "-e ." stands for its dependencies. */
function ownDependenciesOf({ text, file }: Line): readonly Line[] {
  // pip starts from its working directory, which for requirements/base.txt is the parent.
  const inDirs = ['.', '..'].map((dir) =>
    ['pyproject.toml', 'setup.cfg', 'setup.py'].map((name) => resolve(dirname(file), dir, name)).filter((path) => existsSync(path)),
  );
  for (const path of inDirs.find(({ length }) => length > 0) ?? []) {
    const declared = path.endsWith('.toml') ? pyprojectLinesOf(path, extrasIn(text)) : undefined;
    if (declared !== undefined) return withConstraints(declared, path, false, []).filter((line) => !OWN_PROJECT.test(line.text));
    const setup = readRegularFile(path).toString();
    if (/install_requires\s*=(?!\s*\[\s*\])/.test(setup) && !setup.includes(basename(file)))
      throw rejectedError(
        `"${text}" needs the install_requires of ${basename(path)}, which fams-ops does not read.`,
        file,
        'Replace that line with those packages.',
      );
  }
  return [];
}

function linesOf(file: string, isConstraint: boolean, parents: readonly string[]): readonly Line[] {
  if (parents.includes(file) || parents.length > 20)
    throw rejectedError('The requirements file includes itself.', file, 'Remove that line.');
  if (file.endsWith('.toml')) {
    const declared = pyprojectLinesOf(file, []);
    if (declared === undefined)
      throw rejectedError('It has neither project.dependencies nor tool.poetry.dependencies.', file, EXPORT_REMEDY);
    return withConstraints(declared, file, isConstraint, parents);
  }
  if (/^(Pipfile(\.lock)?|(poetry|uv|pdm)\.lock|setup\.(py|cfg)|environment\.ya?ml)$/.test(basename(file)))
    throw rejectedError('It is neither a requirements file nor a pyproject.toml.', file, EXPORT_REMEDY);
  const bytes = readRegularFile(file, `Correct its path in ${parents.at(-1) ?? '"requirements"'}.`);
  // PowerShell writes the output of pip freeze as UTF-16.
  const texts = bytes
    .toString(bytes[0] === 0xff ? 'utf16le' : 'utf8')
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/^[ \t]*#.*/gm, '')
    .replaceAll('\\\n', '')
    .split('\n')
    .map((line) => line.replace(/(^|\s)#.*/, '').trim())
    .filter((text) => text !== '');
  return withIncludes(texts, file, isConstraint, parents);
}

const withConstraints = (declared: PyprojectLines, file: string, isConstraint: boolean, parents: readonly string[]): readonly Line[] => [
  ...withIncludes(declared.requirements, file, isConstraint, parents),
  ...withIncludes(declared.constraints, file, true, parents),
];

function withIncludes(texts: readonly string[], file: string, isConstraint: boolean, parents: readonly string[]): readonly Line[] {
  return texts.flatMap((written) => {
    // Several patterns below would take quadratic time on a long run of spaces, or on a long line.
    const text = written.replaceAll(/\s{100,}/g, ' ');
    if (text.replaceAll(/\s+--hash=\S+/g, '').length > MAX_LINE_CHARS)
      throw rejectedError(`A requirement is longer than ${MAX_LINE_CHARS} characters.`, file, 'Correct that line.');
    const [, requirement, path] = INCLUDE.exec(text) ?? [];
    if (path === undefined) return [{ text, file, isConstraint }];
    if (URL_START.test(path))
      throw rejectedError('The requirements file includes a URL.', file, 'Download that file, and include its path.');
    return linesOf(resolve(dirname(file), path), requirement === undefined, [...parents, file]);
  });
}

/** pip is given a copy of the lines, so a directory of wheels needs its absolute path. */
function optionOf({ text, file }: Line): string {
  if (/^(-e|--editable|--no-binary)/.test(text))
    throw rejectedError(`${/^--[\w-]+|^-e/.exec(text)?.[0] ?? ''} is not supported, because hosts get only wheels.`, file, BUILD_REMEDY);
  const links = FIND_LINKS.exec(text)?.[1];
  const path = links === undefined ? undefined : resolve(dirname(file), links);
  return path !== undefined && existsSync(path) ? `--find-links ${JSON.stringify(path)}` : text;
}

/** Empty for a package from an index. */
function wheelLocationOf({ text, file }: Line): readonly string[] {
  const [target = ''] = text.replace(/^[\w.-]+\s*(\[[^\]]*\])?\s*@\s*/, '').split(/;|\s--/);
  const location = target.trim().replace(/[?#].*|\[[^\]]*\]$/, '');
  if (location.endsWith('.whl')) return [location];
  if (!/\/|^\.|\.(zip|tar\.gz|tgz)$/.test(location)) return [];
  const name = basename(location).replace(/^.*:.*@/, '');
  throw rejectedError(`The requirement ${name} is source code, but hosts get only wheels.`, file, BUILD_REMEDY);
}

// Translates the dependencies of a pyproject.toml, in the form of PEP 621 or of Poetry, into the lines of a requirements file.
// Invariant: a package that the project takes from anywhere but PyPI is never requested from PyPI, where anyone may have its name.
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse } from 'smol-toml';
import { z } from 'zod';
import { errorMessageOf } from '../../../../errors/app-error.js';
import { groupBy } from '../../../../util/collections.js';
import { reading, readRegularFile, rejectedError } from './code-tree.js';
import { canonicalNameOf, extrasIn, packageNameIn } from './package-names.js';
import { hasOwnSource, poetryDependencySchema, poetryRequirementsOf } from './poetry.js';

const text = z.string();
const texts = z.array(text);
const groups = z.record(text, texts);
const indexes = z.array(z.object({ url: text.optional() }));
const table = <T extends z.ZodRawShape>(shape: T) => z.object(shape).partial();

const indexKeys = { 'index-url': text, 'extra-index-url': texts, 'find-links': texts, 'no-index': z.boolean() };
const uvSchema = table({
  ...indexKeys,
  index: indexes,
  pip: table(indexKeys),
  sources: z.record(text, z.unknown()),
  workspace: z.unknown(),
  'constraint-dependencies': texts,
  'override-dependencies': texts,
});

const pyprojectSchema = table({
  project: table({ name: text, dependencies: texts, 'optional-dependencies': groups, dynamic: texts }),
  tool: table({
    poetry: table({ dependencies: z.record(text, poetryDependencySchema), extras: groups, source: indexes }),
    setuptools: table({ dynamic: table({ dependencies: z.object({ file: z.union([text, texts]) }) }) }),
    uv: uvSchema,
    pdm: table({ source: indexes }),
    rye: table({ sources: indexes }),
  }),
});

type Pyproject = z.output<typeof pyprojectSchema>;
type UvSettings = z.output<typeof uvSchema>;

export interface PyprojectLines {
  readonly requirements: readonly string[];
  readonly constraints: readonly string[];
}

export const EXPORT_REMEDY =
  'List the dependencies in a requirements file, as "uv export" or "poetry export" does, and name that in "requirements".';

/** Undefined if it declares its dependencies elsewhere. @throws AppError BUNDLE_MISSING or BUNDLE_REFUSED */
export function pyprojectLinesOf(file: string, extras: readonly string[]): PyprojectLines | undefined {
  const document = readToml(file, pyprojectSchema);
  const declared = dependenciesOf(document, extras);
  if (declared === undefined) return undefined;
  const uv = uvSettingsOf(file, document);
  const wheels = resolve(dirname(file), 'wheels');
  if (namesPrivateIndex(document, uv, (location) => resolve(dirname(file), location) === wheels))
    throw rejectedError(
      'The project names a package index, which pip does not read from there.',
      file,
      EXPORT_REMEDY,
      'Give that file an --index-url.',
    );
  const redirected = [
    ...Object.entries(document.tool?.poetry?.dependencies ?? {}).flatMap(([name, value]) => (hasOwnSource(value) ? [name] : [])),
    ...uv.flatMap(({ sources = {} }) => Object.keys(sources)),
    ...uv.flatMap((one) => one['override-dependencies'] ?? []).filter((line) => line.includes('@')),
  ].map(packageNameIn);
  const files = existsSync(wheels) ? reading(wheels, () => readdirSync(wheels)).filter((name) => name.endsWith('.whl')) : [];
  const built = groupBy(files, wheelNameOf);
  const lines = declared.map((line) => {
    const name = packageNameIn(line);
    if (line.includes('@') ? /\.whl\b/.test(line) : !redirected.includes(name)) return line;
    const [wheel, other] = built.get(name) ?? [];
    if (wheel !== undefined && other === undefined) return `./${join('wheels', wheel)}${/\[[^\]]*\]/.exec(line)?.[0] ?? ''}`;
    const todo = `Put one wheel of it into ${wheels}: run "python3 -m pip wheel --no-deps -w wheels SOURCE" on a machine like the hosts.`;
    throw rejectedError(`The requirement ${name} is source code, but hosts get only wheels.`, file, todo);
  });
  const direct = lines.flatMap((line) => /[^/\s]+\.whl\b/.exec(line)?.[0] ?? []).map(wheelNameOf);
  // Another package may depend on these.
  const indirect = [...new Set([...built.keys(), ...redirected])].filter((name) => !direct.includes(name));
  return {
    requirements: files.length > 0 ? ['--find-links wheels', ...lines] : lines,
    constraints: [
      ...uv.flatMap((one) => one['constraint-dependencies'] ?? []),
      ...indirect.map((name) => constraintToOwn(name, built.get(name) ?? [], wheels)),
    ],
  };
}

const wheelNameOf = (file: string): string => canonicalNameOf(file.split('-')[0] ?? '');

/** pip would take the highest version from either the directory or the index. Without a wheel, no version satisfies the constraint. */
function constraintToOwn(name: string, files: readonly string[], wheels: string): string {
  const [file, otherFile] = files;
  if (file === undefined) return `${name}<0`;
  if (otherFile === undefined) return `${name} @ ${pathToFileURL(join(wheels, file)).href}`;
  const [version = '', otherVersion] = new Set(files.map((one) => one.split('-')[1]));
  if (otherVersion === undefined) return `${name}==${version}`;
  throw rejectedError(`There are wheels of several versions of ${name}.`, wheels, 'Delete those of all versions but one.');
}

/** A member of a workspace also has the settings of its root. */
function uvSettingsOf(file: string, document: Pyproject): readonly UvSettings[] {
  const settingsIn = (dir: string, { tool }: Pyproject): readonly UvSettings[] => [
    tool?.uv ?? {},
    existsSync(join(dir, 'uv.toml')) ? readToml(join(dir, 'uv.toml'), uvSchema) : {},
  ];
  const own = settingsIn(dirname(file), document);
  for (let dir = resolve(dirname(file)); dir !== dirname(dir); dir = dirname(dir)) {
    const above = join(dirname(dir), 'pyproject.toml');
    if (!existsSync(above)) continue;
    const root = readToml(above, pyprojectSchema);
    return root.tool?.uv?.workspace === undefined ? own : [...own, ...settingsIn(dirname(dir), root)];
  }
  return own;
}

function namesPrivateIndex({ tool }: Pyproject, uv: readonly UvSettings[], isWheelsDir: (location: string) => boolean): boolean {
  const listed = [tool?.poetry?.source, tool?.pdm?.source, tool?.rye?.sources, ...uv.map(({ index }) => index)];
  const tables = uv.flatMap((one) => [one, one.pip ?? {}]);
  const locations = [
    ...listed.flatMap((list) => list ?? []).flatMap(({ url }) => url ?? []),
    ...tables.flatMap((one) => [one['index-url'] ?? [], one['extra-index-url'] ?? [], one['find-links'] ?? []].flat()),
  ];
  return (
    tables.some((one) => one['no-index'] === true) || locations.some((one) => !one.startsWith('https://pypi.org/') && !isWheelsDir(one))
  );
}

function dependenciesOf(document: Pyproject, extras: readonly string[]): readonly string[] | undefined {
  const { project, tool } = document;
  const { poetry, setuptools } = tool ?? {};
  const listed = project?.dependencies;
  const optional = withoutOwnName(optionalOf(document, extras), document, extras);
  if (listed !== undefined && listed.length > 0) return [...withoutOwnName(listed, document, extras), ...optional];
  const chosen = extras.flatMap((extra) => poetry?.extras?.[extra] ?? []);
  if (poetry?.dependencies !== undefined) return [...poetryRequirementsOf(poetry.dependencies, chosen), ...optional];
  const files = setuptools?.dynamic?.dependencies?.file;
  if (files !== undefined) return [...[files].flat().map((path) => `-r ${path}`), ...optional];
  return project === undefined || project.dynamic?.includes('dependencies') === true ? undefined : optional;
}

const optionalOf = ({ project }: Pyproject, extras: readonly string[]): readonly string[] =>
  Object.entries(project?.['optional-dependencies'] ?? {}).flatMap(([extra, lines]) =>
    extras.map(canonicalNameOf).includes(canonicalNameOf(extra)) ? lines : [],
  );

/** Replaces each requirement of the project itself with the packages of its extras. @param included the extras that lead here */
function withoutOwnName(lines: readonly string[], document: Pyproject, included: readonly string[]): readonly string[] {
  const { name } = document.project ?? {};
  return lines.flatMap((line) => {
    if (name === undefined || packageNameIn(line) !== canonicalNameOf(name)) return [line];
    const extras = extrasIn(line).filter((extra) => !included.includes(extra));
    const marker = /;(.*)/.exec(line)?.[1]?.trim();
    return withoutOwnName(optionalOf(document, extras), document, [...included, ...extras]).map((one) => {
      const [requirement = '', own] = one.split(';').map((part) => part.trim());
      return marker === undefined ? one : `${requirement} ; ${own === undefined ? marker : `(${own}) and (${marker})`}`;
    });
  });
}

function readToml<T>(file: string, schema: z.ZodType<T>): T {
  const content = readRegularFile(file, 'Correct its path in "requirements".').toString();
  try {
    return schema.parse(parse(content.replace(/^\uFEFF/, '')));
  } catch (error) {
    // The further lines quote the file, which may have credentials.
    const [syntax = ''] = errorMessageOf(error).split('\n');
    const reason = error instanceof z.ZodError ? `${error.issues[0]?.path.join('.') ?? ''} has the wrong type` : syntax;
    throw rejectedError(`Cannot read the dependencies: ${reason}.`, file, 'Correct the file.');
  }
}

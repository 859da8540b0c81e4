// Translates the dependencies of a pyproject.toml, in the form of PEP 621 or of Poetry, into the lines of a requirements file.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parse } from 'smol-toml';
import { z } from 'zod';
import { errorMessageOf } from '../../../../errors/app-error.js';
import { reading, rejectedError } from './code-tree.js';
import { canonicalNameOf, packageNameIn } from './package-names.js';
import { poetryDependencySchema, poetryRequirementsOf } from './poetry.js';

const texts = z.array(z.string());
const groups = z.record(z.string(), texts);
const indexes = z.array(z.object({ url: z.string().optional() }));
const table = <T extends z.ZodRawShape>(shape: T) => z.object(shape).partial();

const pyprojectSchema = table({
  project: table({ dependencies: texts, 'optional-dependencies': groups, dynamic: texts }),
  tool: table({
    poetry: table({ dependencies: z.record(z.string(), poetryDependencySchema), extras: groups, source: indexes }),
    setuptools: table({ dynamic: table({ dependencies: z.object({ file: z.union([z.string(), texts]) }) }) }),
    uv: table({ sources: z.record(z.string(), z.unknown()), index: indexes }),
  }),
});

type Pyproject = z.output<typeof pyprojectSchema>;

export const EXPORT_REMEDY =
  'List the dependencies in a requirements file, as "uv export" or "poetry export" does, and name that in "requirements".';

/** Undefined if it declares its dependencies elsewhere. @throws AppError BUNDLE_MISSING or BUNDLE_REFUSED */
export function pyprojectLinesOf(file: string, extras: readonly string[]): readonly string[] | undefined {
  const document = readPyproject(file);
  const { poetry, uv } = document.tool ?? {};
  const declared = dependenciesOf(document, extras);
  if (declared === undefined) return undefined;
  // Otherwise a public package could be installed in the place of a private one of the same name.
  if ([...(poetry?.source ?? []), ...(uv?.index ?? [])].some(({ url }) => url?.startsWith('https://pypi.org/') === false))
    throw rejectedError(
      'It names a package index, which pip does not read from there.',
      file,
      EXPORT_REMEDY,
      'Give that file an --index-url.',
    );
  const redirected = Object.keys(uv?.sources ?? {}).map(canonicalNameOf);
  const wheels = resolve(dirname(file), 'wheels');
  const built = existsSync(wheels) ? reading(wheels, () => readdirSync(wheels)).filter((name) => name.endsWith('.whl')) : [];
  const lines = declared.map((line) => {
    const name = packageNameIn(line);
    if (!redirected.includes(name) && (!line.includes('@') || /\.whl\b/.test(line))) return line;
    const [wheel, other] = built.filter((one) => canonicalNameOf(one.split('-')[0] ?? '') === name);
    if (wheel !== undefined && other === undefined) return `./${join('wheels', wheel)}${/\[[^\]]*\]/.exec(line)?.[0] ?? ''}`;
    const todo = `Put one wheel of it into ${wheels}: run "python3 -m pip wheel --no-deps -w wheels SOURCE" on a machine like the hosts.`;
    throw rejectedError(`The requirement ${name} is source code, but hosts get only wheels.`, file, todo);
  });
  return built.length > 0 ? ['--find-links wheels', ...lines] : lines;
}

function dependenciesOf({ project, tool }: Pyproject, extras: readonly string[]): readonly string[] | undefined {
  const optional = extras.flatMap((extra) => project?.['optional-dependencies']?.[extra] ?? []);
  if (project?.dependencies !== undefined) return [...project.dependencies, ...optional];
  const { poetry, setuptools } = tool ?? {};
  const chosen = extras.flatMap((extra) => poetry?.extras?.[extra] ?? []);
  if (poetry?.dependencies !== undefined) return [...poetryRequirementsOf(poetry.dependencies, chosen), ...optional];
  const files = setuptools?.dynamic?.dependencies?.file;
  if (files !== undefined) return [...[files].flat().map((path) => `-r ${path}`), ...optional];
  return project === undefined || project.dynamic?.includes('dependencies') === true ? undefined : optional;
}

function readPyproject(file: string): Pyproject {
  const text = reading(file, () => readFileSync(file, 'utf8'), 'Correct its path in "requirements".');
  try {
    return pyprojectSchema.parse(parse(text.replace(/^\uFEFF/, '')));
  } catch (error) {
    // The further lines quote the file, which may have credentials.
    const [syntax = ''] = errorMessageOf(error).split('\n');
    const reason = error instanceof z.ZodError ? `${error.issues[0]?.path.join('.') ?? ''} has the wrong type` : syntax;
    throw rejectedError(`Cannot read the dependencies: ${reason}.`, file, 'Correct the file.');
  }
}

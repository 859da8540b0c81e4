// Checks that a directory has what its program starts with, before anything is uploaded.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { nearestName } from '../../../../errors/nearest.js';
import { isObject } from '../../../../util/json.js';
import type { Program } from '../../model/settings.js';
import { reading, rejectedError, type CodeFile } from './code-tree.js';
import { mayBeRequired } from './requirements.js';
import { formatList } from '../../../../util/text.js';

export const moduleNameOf = (path: string): string => path.replace(/(\/__main__)?\.py$/, '').replaceAll('/', '.');

/** The file that `python -m` runs; templates/applications/driver.py searches the same directories. */
export function findModuleFile(module: string, files: readonly CodeFile[]): CodeFile | undefined {
  const stem = module.replaceAll('.', '/');
  const candidates = [stem, `src/${stem}`].flatMap((one) => [`${one}/__main__.py`, `${one}.py`]);
  return candidates.flatMap((candidate) => files.filter(({ path }) => path === candidate))[0];
}

/** @throws AppError BUNDLE_REFUSED */
export function requireModule({ main, module, requirements }: Program, files: readonly CodeFile[]): void {
  if (module === null || findModuleFile(module, files) !== undefined) return;
  const paths = files.map(({ path }) => path).filter((path) => path.endsWith('.py') && !path.endsWith('__init__.py'));
  const names = paths.map((path) => moduleNameOf(path.replace(/^src\//, '')));
  const [top = ''] = module.split('.');
  // Such as "python -m faust".
  if (!names.some((name) => name.startsWith(`${top}.`)) && mayBeRequired(top, requirements)) return;
  const inside = names.filter((name) => name.startsWith(`${module}.`));
  const problem = inside.length > 0 ? `The package ${module} has no __main__.py.` : `Module ${module} was not found in the directory.`;
  if (names.length === 0) throw rejectedError(problem, main.path, 'Set "file" to the directory of the Python project.');
  if (main.path.replace(/\/$/, '').endsWith(`/${top}`) && names.includes(module.slice(top.length + 1) || '__main__'))
    throw rejectedError(problem, main.path, `Set "file" to the directory that contains the package: ${dirname(main.path)}`);
  const guess = names.find((name) => name.endsWith(`.${module}`)) ?? inside[0] ?? nearestName(module, names);
  throw rejectedError(
    problem,
    main.path,
    guess === undefined ? `Its modules are ${formatList(names)}.` : `Did you mean "module: ${guess}"?`,
  );
}

/** Null unless a package.json has dependencies that are not uploaded. A bundler may have inlined them, so this is only advice. */
export function nodeModulesAdviceOf(files: readonly CodeFile[]): string | null {
  const manifest = files.find(({ path }) => path === 'package.json');
  if (manifest === undefined) return null;
  const isUploaded = (name: string): boolean => files.some(({ path }) => `${path}/`.startsWith(`node_modules/${name}/`));
  const missing = dependenciesIn(manifest.localPath).filter((name) => !isUploaded(name));
  if (missing.length === 0) return null;
  const dir = dirname(manifest.localPath);
  return `${join(dir, 'node_modules')} lacks ${missing.slice(0, 3).join(', ')}, which package.json requires. Hosts install nothing: run "npm install --omit=dev" in ${dir}.`;
}

function dependenciesIn(file: string): readonly string[] {
  const manifest = reading(file, (): unknown => JSON.parse(readFileSync(file, 'utf8').trim()), 'Correct its JSON.');
  return isObject(manifest) && isObject(manifest['dependencies']) ? Object.keys(manifest['dependencies']) : [];
}

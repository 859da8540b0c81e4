// Translates the table tool.poetry.dependencies into requirements of PEP 508.
import { z } from 'zod';

const text = z.string();
const detailsSchema = z
  .object({ version: text, python: text, platform: text, markers: text, git: text, path: text, url: text })
  .extend({ extras: z.array(text), optional: z.boolean() })
  .partial();

export const poetryDependencySchema = z.union([text, detailsSchema, z.array(detailsSchema)]);

type Details = z.output<typeof detailsSchema>;
type Comparison = readonly [operator: string, version: string];

export const hasOwnSource = (dependency: z.output<typeof poetryDependencySchema>): boolean =>
  typeof dependency !== 'string' && [dependency].flat().some(({ git, path, url }) => (git ?? path ?? url) !== undefined);

/** @param chosen the optional dependencies to include */
export const poetryRequirementsOf = (
  dependencies: Readonly<Record<string, z.output<typeof poetryDependencySchema>>>,
  chosen: readonly string[],
): readonly string[] =>
  Object.entries(dependencies).flatMap(([name, value]) => {
    const variants: readonly Details[] = typeof value === 'string' ? [{ version: value }] : [value].flat();
    return variants
      .filter(({ optional }) => name !== 'python' && (optional !== true || chosen.includes(name)))
      .map((one) => requirementOf(name, one));
  });

function requirementOf(name: string, { version = '*', extras = [], python, platform, markers, git, path, url }: Details): string {
  const conditions = [pythonMarkerOf(python ?? '*'), platform === undefined ? '' : `sys_platform == "${platform}"`, markers ?? ''];
  const marker = conditions.flatMap((one) => (one === '' ? [] : [`(${one})`])).join(' and ');
  const brackets = extras.length > 0 ? `[${extras.join(',')}]` : '';
  // pip has no alternatives, and the last one is usually the newest.
  const range = (alternativesOf(version).at(-1) ?? []).map((comparison) => comparison.join('')).join(',');
  const source = git ?? path ?? url;
  const target =
    path?.endsWith('.whl') === true ? `${path}${brackets}` : `${name}${brackets}${source === undefined ? range : ` @ ${source}`}`;
  return marker === '' ? target : `${target} ; ${marker}`;
}

const pythonMarkerOf = (constraint: string): string =>
  alternativesOf(constraint)
    .map((all) =>
      all.map(([operator, version]) => `python${version.split('.').length > 2 ? '_full' : ''}_version ${operator} "${version}"`),
    )
    .map((all) => all.join(' and '))
    .join(' or ');

const alternativesOf = (constraint: string): readonly (readonly Comparison[])[] =>
  constraint
    .split(/\|+/)
    .map((one) =>
      [...one.matchAll(/([<>=!~^]*)\s*v?(\d[^\s,]*)/g)].flatMap(([, operator = '', version = '']) => comparisonsOf(operator, version)),
    );

function comparisonsOf(operator: string, version: string): readonly Comparison[] {
  if (operator !== '^' && operator !== '~') return [[['', '='].includes(operator) ? '==' : operator, version]];
  const numbers = (/^\d+(\.\d+)*/.exec(version)?.[0] ?? '').split('.').map(Number);
  const raised = numbers.findIndex((number, i) => i === numbers.length - 1 || (operator === '^' ? number > 0 : i === 1));
  return [
    ['>=', version],
    ['<', [...numbers.slice(0, raised), (numbers[raised] ?? 0) + 1].join('.')],
  ];
}

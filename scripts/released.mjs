// `released.mjs COMMIT`: adds the commands, flags, keys, check ids, error codes and metrics of a release to released.json.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { format, resolveConfig } from 'prettier';

const FILE = fileURLToPath(new URL('../test/unit/inventory/released.json', import.meta.url));
const [commit] = process.argv.slice(2);
if (commit === undefined) {
  process.stderr.write('Name the commit of the release.\n');
  process.exit(2);
}

/** @type {(...args: string[]) => string} */
const git = (...args) => execFileSync('git', args, { cwd: new URL('..', import.meta.url), encoding: 'utf8', maxBuffer: 64 << 20 });
/** @type {(path: string) => string} */
const read = (path) => git('show', `${commit}:${path}`);
/** @type {(text: string, pattern: RegExp) => string[]} */
const matches = (text, pattern) => text.match(pattern) ?? [];
/** @type {(known: readonly string[] | undefined, added: readonly string[]) => string[]} */
const union = (known, added) => [...new Set([...(known ?? []), ...added])];

/**
 * The third-level headings of a generated page, each with what `pattern` finds below it.
 * @type {(known: Record<string, string[]>, page: string, pattern: RegExp) => Record<string, string[]>}
 */
function withSections(known, page, pattern) {
  const sections = read(page)
    .split(/^(?=##)/m)
    .flatMap((text) => matches(text, /(?<=^### ).*/).map((name) => [name, union(known[name], matches(text, pattern))]));
  return { ...known, ...Object.fromEntries(sections) };
}

/** @type {(schema: Record<string, unknown>, path: string[]) => string[]} */
function keysOf({ properties = {}, items, anyOf = [], oneOf = [] }, path) {
  // Kafka's configs and the limits of checks have lists of their own.
  const own = ['config', 'verify'].includes(path.at(-1)) ? [] : Object.entries(properties);
  return [
    ...own.flatMap(([key, schema]) => [[...path, key].join('.'), ...keysOf(schema, [...path, key])]),
    ...[...anyOf, ...oneOf, ...(items === undefined ? [] : [items])].flatMap((schema) => keysOf(schema, path)),
  ];
}

// A commit from before docs/reference has these pages in docs.
const reference = git('ls-tree', '--name-only', commit, 'docs/reference').trim() || 'docs';
const known = JSON.parse(readFileSync(FILE, 'utf8'));
const limits = withSections(known.limits, `${reference}/checks.md`, /(?<=Limits: .*`)\w+(?=: )/g);
const hostChecks = matches(git('grep', '-hE', "^  id: 'host[.]", commit, '--', 'src'), /host\.[\w-]+/g).filter((id) => !(id in limits));
const released = {
  ...known,
  release: JSON.parse(read('package.json')).version,
  commands: withSections(known.commands, `${reference}/commands.md`, /(?<=^\| `(?:-\w, )?)--[\w-]+/gm),
  inventory: union(known.inventory, keysOf(JSON.parse(read('inventory/schema.json')), [])).toSorted(),
  limits,
  hostChecks: union(known.hostChecks, hostChecks).toSorted(),
  metrics: union(known.metrics, matches(git('grep', '-h', 'fams_ops_', commit, '--', 'src'), /(?<=')fams_ops_\w+(?=')/g)).toSorted(),
  errors: union(known.errors, matches(read(`${reference}/errors.md`), /(?<=^\| `)[A-Z_]+(?=` +\| \d)/gm)).toSorted(),
};
writeFileSync(FILE, await format(JSON.stringify(released), { ...(await resolveConfig(FILE)), parser: 'json' }));

// `released.mjs COMMIT`: writes the commands, flags, keys, check ids, error codes and metrics of a release to released.json.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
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
const matches = (text, pattern) => [...new Set(text.match(pattern))];

// A commit from before docs/reference has these pages in docs.
const reference = git('ls-tree', '--name-only', commit, 'docs/reference').trim() || 'docs';

/**
 * What `item` finds in each section of a generated page, by what `heading` finds at its start.
 * @type {(page: string, heading: RegExp, item: RegExp) => Record<string, string[]>}
 */
function sectionsOf(page, heading, item) {
  const sections = read(`${reference}/${page}`).split(/^(?=##)/m);
  return Object.fromEntries(sections.flatMap((text) => matches(text, heading).map((name) => [name, matches(text, item)])));
}

const inventorySchema = JSON.parse(read('inventory/schema.json'));

/** @type {(schema: Record<string, unknown>, path: string[]) => string[]} */
function keysOf({ $ref, properties = {}, items, anyOf = [], oneOf = [], allOf = [] }, path) {
  // Kafka's configs and the limits of checks have lists of their own.
  if (['config', 'verify'].includes(path.at(-1))) return [];
  const referenced = $ref
    ?.split('/')
    .slice(1)
    .reduce((parent, key) => parent[key], inventorySchema);
  return [
    ...Object.entries(properties).flatMap(([key, schema]) => [[...path, key].join('.'), ...keysOf(schema, [...path, key])]),
    ...[anyOf, oneOf, allOf, items ?? [], referenced ?? []].flat().flatMap((schema) => keysOf(schema, path)),
  ];
}

/** The tables of Kafka 4 and Spark 4 follow those projects' releases. */
const CONFIG_TABLES = { zookeeper: 'ZooKeeper', kafka: 'Kafka 0.8 broker', spark: 'Spark 1.3.1', topics: 'Kafka 0.8 topic' };

const configs = sectionsOf('kafka-configs.md', /(?<=^## ).*(?= configs\n)/g, /(?<=^\| `)[\w.]+(?=`)/gm);
const limits = sectionsOf('checks.md', /(?<=^### ).*/g, /(?<=Limits: .*`)\w+(?=: )/g);
const hostChecks = matches(git('grep', '-hE', "^  id: 'host[.]", commit, '--', 'src'), /host\.[\w-]+/g).filter((id) => !(id in limits));
const released = {
  release: JSON.parse(read('package.json')).version,
  commands: sectionsOf('commands.md', /(?<=^### ).*|(?<=^## )Every command/g, /(?<=^\| `(?:-\w, )?)--[\w-]+/gm),
  inventory: [...new Set(keysOf(inventorySchema, []))].toSorted(),
  config: Object.fromEntries(Object.entries(CONFIG_TABLES).map(([section, title]) => [section, configs[title]])),
  limits,
  hostChecks: hostChecks.toSorted(),
  metrics: matches(git('grep', '-h', 'fams_ops_', commit, '--', 'src'), /(?<=')fams_ops_\w+(?=')/g).toSorted(),
  errors: matches(read(`${reference}/errors.md`), /(?<=^\| `)[A-Z_]+(?=` +\| \d)/gm).toSorted(),
};
const empty = Object.entries({ ...released, ...released.config }).filter(([, names = []]) => Object.keys(names).length === 0);
if (empty.length > 0) {
  process.stderr.write(`Found no names for ${empty.map(([kind]) => kind).join(', ')}. Adapt this script to the pages of ${commit}.\n`);
  process.exit(1);
}
writeFileSync(FILE, await format(JSON.stringify(released), { ...(await resolveConfig(FILE)), parser: 'json' }));

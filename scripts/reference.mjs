// Renders docs/reference/inventory.md from the inventory's JSON Schema, and docs/reference/kafka-configs.md from the key tables of each Kafka generation.
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { format, resolveConfig } from 'prettier';

const RELEASES = JSON.parse(await readFile(new URL('../src/kafka/kraft/releases/releases.json', import.meta.url), 'utf8'));
const NEWEST_MINOR = RELEASES.at(-1).version.replace(/\.\d+$/, '');

/** Kafka 4's ConfigDef entries. The key tables lack the defaults of some keys. */
const CONFIG_DEFS = JSON.parse(await readFile(new URL(`../templates/kafka/4/configs/${NEWEST_MINOR}.json`, import.meta.url), 'utf8'));

const INVENTORY_INTRO = `# Inventory reference

The inventory is a YAML file that describes the desired state of a cluster. \`fams-ops init\` generates one. Only \`cluster\` and \`hosts\` are required:

\`\`\`yaml
cluster: fams
hosts: [192.168.1.1, 192.168.1.2, 192.168.1.3]
kafka: { version: 4.4.0 } # omit for Kafka 0.8.2.1 with ZooKeeper
\`\`\`

- Quote a version that looks like a number: YAML reads \`2.10\` as 2.1. A number may be quoted too, or written as \`1_000\`.
- Anchors, aliases and merge keys (\`<<: *defaults\`) work, up to 10,000 aliased values. A top-level key that starts with \`x-\` only holds anchors. A merge is shallow: a topic's own \`config\` replaces the whole merged one, unless it has a \`<<\` itself.
- The inventory holds no secrets. Keys such as \`passwordEnv\` and \`passphraseEnv\` name environment variables, whose values may be in an [\`envFile\`](../configuration.md#keep-secrets-in-an-envfile).
- [\`include\`](../configuration.md#share-files-among-clusters) merges several files. A required key may be in any of them, and a relative path belongs to the file that has it.
- \`<home>\` stands for the host's \`paths.home\`.
- For completion and validation in an editor, \`init\` copies [schema.json](../../inventory/schema.json) beside the inventory and adds the line \`# yaml-language-server: $schema=fams-ops.schema.json\`. Copy it again after you update fams-ops.

Examples: [Kafka 4](../../inventory/kafka-4.yaml), [production](../../inventory/production.yaml), [Kafka Connect](../../inventory/connect.yaml), a [primary](../../inventory/east.yaml) and its [standby](../../inventory/west.yaml), [Kafka 0.8](../../inventory/article.yaml), [three nodes on one machine](../../inventory/local.yaml).`;

const CONFIGS_INTRO = `# Kafka, ZooKeeper and Spark configs

These are the keys that the [inventory](inventory.md) accepts under \`config:\`. The documentation of each project explains what they do.

- An unknown key is an error. To use one anyway, add it to \`allowUnknown\` in the same section. Topics have no \`allowUnknown\`.
- Managed keys are derived from other settings, and cannot be set under \`config:\`.
- Values are written as typed, except that booleans become lowercase, lists are joined with commas, and [units](../configuration.md#durations-and-sizes) become plain numbers.
- fams-ops overrides some upstream defaults: see [defaults.md](defaults.md). \`fams-ops render\` shows the resulting files.`;

const CONNECT_NOTE =
  'Set these under `connect.config`. Keys that start with `producer.`, `consumer.`, `admin.`, `key.converter.`, `value.converter.` or `header.converter.` are accepted too, except for TLS and SASL settings.';

/** Returns the text of each page by its path in the repository. */
export async function referencePages({ schema, generations, specsFor }) {
  const newestFirst = generations.toReversed().map(({ name, versions, supported, releaseOf }) => {
    const release = releaseOf(versions.at(-1));
    return { title: `Kafka ${name}`, supported, release, topicKeys: release.topicKeys, specs: specsFor({ kafka: release }) };
  });
  const options = { ...(await resolveConfig(fileURLToPath(import.meta.url))), parser: 'markdown' };
  return {
    // Listed in .prettierignore: with its long descriptions, aligned columns would be unreadable in an editor.
    'docs/reference/inventory.md': inventoryPage(schema, newestFirst),
    'docs/reference/kafka-configs.md': await format(configsPage(newestFirst), options),
  };
}

function inventoryPage(schema, generations) {
  const { hosts, topics, users, applications, streaming, ...rest } = schema.properties;
  const sections = [...new Set(['kafka', 'controller', 'zookeeper', ...generations.flatMap(sectionKeys)])];
  const general = Object.entries(rest).filter(([key]) => !sections.includes(key));
  const host = hosts.items.anyOf.find(({ type }) => type === 'object');
  const overridable = Object.keys(host.properties).filter((key) => key in rest);
  const topLevelKeys = flatten(Object.entries(rest)).map(({ key }) => key);
  const hostKeys = flatten(Object.entries(host.properties), host.required).filter(({ key }) => !topLevelKeys.includes(key));
  const listSection = (name, { description, items }) => [
    `## ${name}`,
    description,
    keyTable(flatten(Object.entries(items.properties), items.required)),
  ];
  return paragraphs([
    INVENTORY_INTRO,
    '## Top-level keys',
    keyTable(flatten(general, schema.required)),
    '## hosts',
    hosts.description,
    keyTable(hostKeys),
    `A host can also override ${overridable.map(code).join(', ')}. In a component section, it can override \`heap\`, \`jvmOptions\`, \`ports\`, \`config\`, \`allowUnknown\` and \`dataDir\`. It inherits every key that it does not set.`,
    ...listSection('topics', topics),
    ...listSection('users', users),
    'In each list, a trailing `*` matches a prefix. See [access.md](../access.md).',
    ...listSection('applications', applications).map((text) => text.replace(/Config properties\. See \S+/, 'Spark properties.')),
    'See [applications.md](../applications.md).',
    ...sections.flatMap((name) => componentSection(name, rest[name], generations)),
    '## streaming',
    'Settings for the producer and the calculator; see [hot-list.md](../hot-list.md). `streaming: false` runs Kafka alone, without Spark roles and the example topics.',
    keyTable(flatten(Object.entries(streaming.anyOf.at(-1).properties))),
  ]);
}

const sectionKeys = ({ specs }) => specs.map(({ section }) => section.key);
const specsIn = (name, { specs }) => specs.filter(({ section }) => section.key === name);

function componentSection(name, section, generations) {
  const supporting = generations.filter((generation) => specsIn(name, generation).length > 0);
  const roles = specsIn(name, supporting[0]).map((spec) => spec.name);
  const only = supporting.length < generations.length ? ` ${supporting.map(({ title }) => title).join(' and ')} only.` : '';
  const keys = flatten(Object.entries(section.properties)).map((row) => {
    const path = `${name}.${row.key}`;
    const values = supporting.map((generation) => [generation.title, generationDefault(path, generation)]);
    const versions = generations.map(({ supported }) => supported);
    return {
      ...row,
      ...(new Set(values.map(([, value]) => value)).size > 1 && {
        fallback: values.flatMap(([title, value]) => (value === undefined ? [] : [`${title}: ${code(value)}`])).join('; '),
      }),
      ...(path === 'kafka.version' && { type: versions.join(', ') }),
    };
  });
  const dirs = Object.entries(section.properties.config.properties).flatMap(([key, { default: fallback }]) =>
    specsIn(name, supporting[0])[0].section.configDirs.includes(key)
      ? [`Data directories are set with ${code(key)} under \`config\`. Default: ${code(fallback)}.`]
      : [],
  );
  return [`## ${name}`, `Settings for hosts with the ${roles.map(code).join(' or ')} role.${only}`, keyTable(keys), ...dirs];
}

/** The default of a key that can depend on the Kafka generation; undefined for other keys, and for a port that it lacks. */
function generationDefault(path, generation) {
  if (path === 'kafka.scala') return generation.release.scalaVersions[0];
  if (path === 'spark.version') return generation.release.sparkVersion;
  const [name, key, port] = path.split('.');
  const sections = specsIn(name, generation).map(({ section }) => section);
  if (key === 'heap') return sections[0].heap;
  return key === 'ports' ? sections.find(({ ports }) => port in ports)?.ports[port] : undefined;
}

/** Returns one row per leaf key. `config` counts as a leaf, because its keys have their own page. */
function flatten(entries, required = [], prefix = '') {
  return entries.flatMap(([name, schema]) => {
    const key = `${prefix}${name}`;
    if (name === 'config')
      return [{ key, type: 'mapping', fallback: '', description: 'Config properties. See [kafka-configs.md](kafka-configs.md).' }];
    const mapping = schema.anyOf?.find(({ properties }) => properties !== undefined);
    if (mapping !== undefined)
      return [
        { key, type: schemaType(schema), fallback: defaultText(schema.default), description: schema.description },
        ...flatten(Object.entries(mapping.properties), [], `${key}.`),
      ];
    if (schema.properties !== undefined) return flatten(Object.entries(schema.properties), schema.required, `${key}.`);
    const fallback = required.includes(name) ? 'required' : defaultText(schema.default);
    return [{ key, type: schemaType(schema), fallback, description: descriptionOf(schema) }];
  });
}

const keyTable = (rows) =>
  table([
    ['Key', 'Type', 'Default', 'Description'],
    ...rows.map(({ key, type, fallback, description }) => [code(key), type, fallback, description]),
  ]);

/** Escapes `<`, which Markdown would read as the start of an HTML tag. */
const descriptionOf = (schema) =>
  ([schema, ...(schema.anyOf ?? [])].find(({ description }) => description)?.description ?? '').replaceAll('<', '\\<');

const TYPE_NAMES = { array: 'list', object: 'mapping' };

function schemaType(schema) {
  if (schema.anyOf !== undefined) return [...new Set(schema.anyOf.map(schemaType))].join(' or ');
  if (schema.enum !== undefined) return schema.enum.map(code).join(', ');
  if (schema.minimum === 1 && schema.maximum === 65_535) return 'port';
  return [TYPE_NAMES[schema.type] ?? schema.type, range(schema.minimum, schema.maximum)].filter(Boolean).join(' ');
}

/** Omits bounds that are only the limits of an integer type. */
function range(...bounds) {
  const [min, max] = bounds.map((bound) => (Math.abs(bound) === Number.MAX_SAFE_INTEGER || bound === 2 ** 31 - 1 ? undefined : bound));
  if (min === undefined) return max === undefined ? '' : `≤ ${max}`;
  return max === undefined ? `≥ ${min}` : `${min} to ${max}`;
}

function configsPage(generations) {
  const sections = generations.flatMap((generation) => {
    const { title, release, topicKeys } = generation;
    const [broker, controller, zookeeper, connect, spark] = ['kafka', 'controller', 'zookeeper', 'connect', 'spark'].map(
      (name) => specsIn(name, generation)[0]?.keys,
    );
    // Only KRaft releases come with ConfigDef entries.
    const defs = controller === undefined ? {} : CONFIG_DEFS;
    return [
      controller === undefined
        ? configSection(`${title} broker configs`, 'Set these under `kafka.config`.', broker)
        : configSection(`${title} broker and controller configs`, kraftNote(broker, controller), broker, defs.server),
      configSection(`${title} topic configs`, 'Set these under `config` in an entry of `topics`.', topicKeys, defs.topic),
      ...(zookeeper === undefined ? [] : [configSection('ZooKeeper configs', 'Set these under `zookeeper.config`.', zookeeper)]),
      ...(connect === undefined ? [] : [configSection('Kafka Connect worker configs', CONNECT_NOTE, connect)]),
      configSection(
        `Spark ${release.sparkVersion} configs`,
        `For the masters and workers of a ${title} cluster, with any \`spark.version\`. Set these under \`spark.config\`.`,
        spark,
      ),
    ];
  });
  const contents = sections.map(({ title }) => `- [${title}](#${title.toLowerCase().replaceAll('.', '').replaceAll(' ', '-')})`);
  return paragraphs([CONFIGS_INTRO, 'Contents:', contents.join('\n'), ...sections.flatMap(({ title, body }) => [`## ${title}`, ...body])]);
}

function kraftNote(broker, controller) {
  const brokerOnly = Object.keys(controller.owned).filter((key) => !(key in broker.owned));
  return `Set these under \`kafka.config\` or \`controller.config\`. A controller takes \`controller.dataDir\` instead of ${brokerOnly.map(code).join(', ')}.`;
}

/** @param defs upstream definitions by key, which add a column of defaults */
function configSection(title, note, { known, owned, patterns }, defs) {
  const managedReason = (key) => owned[key] ?? patterns.find(({ regex }) => regex.test(key))?.owned ?? undefined;
  const keys = [...new Set([...Object.keys(known), ...Object.keys(owned)])].toSorted();
  const rows = keys
    .filter((key) => managedReason(key) === undefined)
    .map((key) => [code(key), configType(known[key]), ...(defs === undefined ? [] : [defaultText(defs[key]?.default)])]);
  const reasons = [...new Set(keys.map(managedReason))].filter((reason) => reason !== undefined);
  const managed = reasons.map((reason) => {
    const names = withWildcards(
      keys.filter((key) => managedReason(key) === reason),
      keys,
    );
    return `- ${names.map(code).join(', ')}: ${reason.replace(/^it is /, '')}.`;
  });
  const head = ['Key', 'Type', ...(defs === undefined ? [] : ["Kafka's default"])];
  return { title, body: [note, table([head, ...rows]), ...(managed.length === 0 ? [] : ['Managed keys:', managed.join('\n')])] };
}

/** Shortens a long list to `ssl.*` if it has all keys with that prefix. */
function withWildcards(keys, allKeys) {
  const shortened = keys.map((key) => {
    const prefix = `${key.split('.')[0]}.`;
    const family = allKeys.filter((other) => other.startsWith(prefix));
    return family.length > 5 && family.every((other) => keys.includes(other)) ? `${prefix}*` : key;
  });
  return [...new Set(shortened)];
}

function configType({ type, min, max, except = [], values, each, unused }) {
  if (type === 'enum') return values.join(', ');
  if (each !== undefined) return `list of ${each.form}`;
  const notes = [...except.map((value) => `not ${value}`), ...(unused === undefined ? [] : ['has no effect'])];
  return [[type, range(min, max)].filter(Boolean).join(' '), ...notes].join(', ');
}

function defaultText(value) {
  if (value === undefined) return '';
  return value === '' ? 'empty' : code(typeof value === 'string' ? value : JSON.stringify(value));
}

function table([head, ...body]) {
  const line = (cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...body.map(line)].join('\n');
}

const code = (text) => `\`${text}\``;
const paragraphs = (parts) => `${parts.join('\n\n')}\n`;

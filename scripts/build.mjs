// Bundles src/ into dist/: one file per command, plus shared chunks. Libraries are not bundled; they are imported from node_modules.
// Types are checked by `tsc`, not here.
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Modules that scripts and tests of this repository import from dist/. */
const SCRIPT_ENTRIES = [
  'bundle/cache',
  'bundle/jobs-jar',
  'bundle/maven/maven',
  'bundle/maven/resolve-artifacts',
  'bundle/maven/resolve-kafka',
  'bundle/messages',
  'bundle/pip/pip',
  'registry/specs',
  'inventory/schema/json-schema',
  'kafka/generations',
  'wire/kafka-4/names',
  'cli/command-help',
  'cli/help-groups',
  'wire/zookeeper/client',
  'hosts/tcp',
];

const commands = readdirSync(`${root}src/commands`, { recursive: true })
  .filter((name) => name.endsWith('.ts'))
  .map((name) => `commands/${name.slice(0, -'.ts'.length)}`);
const entries = ['main', 'cli/help', 'cli/command-not-found', 'kafka/live/conversion-worker', ...commands, ...SCRIPT_ENTRIES];

/**
 * Each group is one chunk with all that its modules import. Node takes longer to resolve a hundred small chunks than to load code that a
 * command does not need. The groups before `core` keep it out of the help, the monitor's loop, the conversion thread and
 * `render`.
 */
const groups = [
  { name: 'base', test: /src\/(?:errors\/app-error|util\/(?:collections|signals))\.ts$/, priority: 4 },
  { name: 'cli', test: /src\/cli\/(?:base-command|help|command-not-found)\.ts$/, priority: 3 },
  { name: 'monitor', test: /src\/(?:features\/monitor\/model\/settings|util\/(?:atomic-write|clock|sha256|units))\.ts$/, priority: 2 },
  { name: 'conversion', test: /src\/kafka\/live\/message-batches\.ts$/, priority: 2 },
  { name: 'render', test: /src\/flows\/render\.ts$/, priority: 1 },
  { name: 'core', test: /src\/(?:flows\/provision|views\/quiet-findings)\.ts$/ },
];

await build({
  cwd: root,
  input: Object.fromEntries(entries.map((name) => [name, `${root}src/${name}.ts`])),
  platform: 'node',
  // Matches every package import.
  external: /^[^./]/,
  output: {
    dir: `${root}dist`,
    cleanDir: true,
    format: 'esm',
    codeSplitting: { groups },
    chunkFileNames: 'chunks/[name]-[hash].js',
    // Lets --debug stack traces point to files and lines in src/.
    sourcemap: true,
    sourcemapExcludeSources: true,
  },
});

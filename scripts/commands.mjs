// Generates docs/reference/commands.md from oclif.manifest.json, and docs/reference/json.md from results.mjs. With --check, only tests that they are up to date.
import { readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { format, resolveConfig } from 'prettier';
import { commandUsageLines } from '../dist/cli/command-help.js';
import { COMMANDS_WITH_LIMIT, HELP_COMMAND_GROUPS } from '../dist/cli/help-groups.js';
import { CHECK_LIST, RESULTS } from './results.mjs';

const MANIFEST = new URL('../oclif.manifest.json', import.meta.url);

const commandsIntro = (globals) => `# Command reference

\`fams-ops COMMAND --help\` prints the same information. See [errors.md](errors.md) for exit codes and [json.md](json.md) for JSON output.

## Every command

${flagTable(globals)}

- The inventory is taken from \`-i\`, then \`$FAMS_OPS_INVENTORY\`, then \`inventory/fams.yaml\`.
- \`--limit\` applies to ${COMMANDS_WITH_LIMIT.map((name) => `\`${name}\``).join(', ')}.
- Write a list as \`--limit a,b\` or \`--limit a --limit b\`.
- Results go to stdout. Progress, prompts and errors go to stderr. With \`--quiet\`, a command that changes the cluster prints only errors and
  the findings that determined its exit code.
- Without a terminal, progress is a log that counts similar additions, such as directories or new users, in one line. \`--json\` logs every
  action and the status of starting services, and so does \`--all\` for \`provision\`, \`launch\` and \`replace\`.
- Colours and live progress need a terminal. \`NO_COLOR\` turns off colours, and \`TERM=dumb\` both.
- Without a terminal, a prompt that \`--yes\` does not answer exits with 2. \`--yes\` replaces neither the name that \`destroy\` asks for nor
  [\`--allow\`](errors.md#accept-a-risk).
- The first Ctrl-C finishes the current step, releases the lock and exits with 130. The second exits immediately. A closed terminal counts as
  one Ctrl-C, except under \`nohup\`. Run the same command again to resume.
`;

const jsonIntro = () => `# JSON output

With \`--json\`, a command prints exactly one document on stdout. Streaming commands, such as \`logs -f\` and \`verify --watch\`, print one per line.

\`\`\`json
{ "schemaVersion": 1, "command": "render", "cluster": "fams", "ok": true, "result": {} }
\`\`\`

- \`ok\` is true if the [exit code](errors.md) is 0 or 10.
- \`cluster\` is null if it is unknown, as in most errors.
- \`schemaVersion\` changes when a field is removed or changes its meaning. New fields can be added at any time.
- Times are ISO 8601 in UTC.

The sections below show the \`result\` of each command. A failed command has \`error\` instead:

\`\`\`json
${json({
  schemaVersion: 1,
  command: 'plan',
  cluster: null,
  ok: false,
  error: {
    code: 'INVENTORY_INVALID',
    what: 'The inventory has 1 problem. Nothing was changed.',
    where: { file: 'inventory/fams.yaml', line: 4, column: 12 },
    todo: ['Fix the problems above, then run the command again.'],
    exitCode: 2,
    problems: [
      {
        file: 'inventory/fams.yaml',
        line: 4,
        column: 12,
        path: 'kafka.version',
        severity: 'error',
        message: 'must be a string, but YAML reads it as a number',
        hint: 'Quote the value: "0.8".',
      },
    ],
  },
})}
\`\`\`

\`where\` has whichever of \`host\`, \`file\`, \`line\`, \`column\` and \`command\` are known. \`problems\` is present for inventory errors. \`causes\` lists the
individual errors, in the same form, if several hosts or actions failed or there are several refusals. \`warnings\` is present for a change that was not confirmed, as in the result of \`provision\`.
`;

async function commandsPage({ commands }) {
  const grouped = HELP_COMMAND_GROUPS.flatMap(({ commands: names }) => names);
  const ungrouped = Object.keys(commands).filter((name) => !grouped.includes(name.split(':')[0]));
  const missing = grouped.filter((name) => commands[name] === undefined);
  if (ungrouped.length + missing.length > 0)
    throw new Error(`src/cli/help-groups.ts is out of date: ${[...ungrouped, ...missing].join(', ')}`);
  const [any] = Object.values(commands);
  const globals = Object.values(any.flags).filter((flag) => flag.helpGroup === 'GLOBAL');
  const sections = HELP_COMMAND_GROUPS.flatMap(({ title, commands: names }) => [
    `## ${title}\n`,
    ...names.flatMap((name) => [name, ...subcommandsOf(name, commands)]).map((name) => section(commands[name])),
  ]);
  return formatted([commandsIntro(globals), ...sections].join('\n'));
}

/** Returns ids such as `topics:show` for `topics`. */
const subcommandsOf = (name, commands) => Object.keys(commands).filter((id) => id.startsWith(`${name}:`));
const commandName = (id) => id.replaceAll(':', ' ');

/** Lists the commands in the same order as docs/reference/commands.md. */
function jsonPage({ commands: all }) {
  const names = HELP_COMMAND_GROUPS.flatMap(({ commands }) => commands).flatMap((name) => [name, ...subcommandsOf(name, all)]);
  return formatted([jsonIntro(), ...names.map(resultOf)].join('\n'));
}

const formatted = async (text) => format(text, { ...(await resolveConfig(fileURLToPath(import.meta.url))), parser: 'markdown' });

function section(command) {
  const { id, summary, description, examples = [] } = command;
  const commandFlags = Object.values(command.flags).filter((flag) => flag.helpGroup !== 'GLOBAL' && flag.hidden !== true);
  const args = Object.values(command.args).filter((arg) => arg.description !== undefined);
  return [
    `### ${commandName(id)}`,
    `${summary}.${description === undefined ? '' : ` ${description}`}`,
    fenced(
      'sh',
      commandUsageLines(command)
        .map((usage) => `fams-ops ${commandName(id)} ${usage}`)
        .join('\n'),
    ),
    args.map((arg) => `\`${arg.name.toUpperCase()}\`: ${arg.description}`).join('\n'),
    commandFlags.length === 0 ? '' : flagTable(commandFlags),
    examples.length === 0 ? '' : fenced('sh', exampleLines(examples)),
  ]
    .filter((part) => part !== '')
    .join('\n\n')
    .concat('\n');
}

function resultOf(id) {
  const result = RESULTS[commandName(id)];
  if (result === undefined) throw new Error(`scripts/results.mjs has no example for ${commandName(id)}`);
  return [
    `## ${commandName(id)}`,
    result.notesOnly ? '' : fenced('json', json(result.example)),
    [result.notes]
      .flat()
      .map((note, _, all) => (all.length > 1 ? `- ${note}` : note))
      .join('\n'),
    id === 'verify' ? `\`--list\` and \`--explain\` return check descriptions instead:\n\n${fenced('json', json(CHECK_LIST))}` : '',
  ]
    .filter((part) => part !== '')
    .join('\n\n')
    .concat('\n');
}

/** `--limit HOST,...` */
function flagUsage({ name, type, allowNo, helpValue, options, multiple }) {
  if (type === 'boolean') return allowNo ? `--[no-]${name}` : `--${name}`;
  const value = helpValue ?? (options === undefined ? name.toUpperCase() : options.join('|'));
  return `--${name} ${multiple ? value.replace(/,(\.\.\.)?$/, ',...') : value}`;
}

function flagTable(flags) {
  const rows = flags.map((flag) => {
    const short = flag.char === undefined ? '' : `-${flag.char}, `;
    const text = flag.name === 'json' ? 'Print one JSON document instead of text.' : (flag.summary ?? flag.description);
    const fallback = flag.default === undefined || flag.default === false ? '' : ` Default: \`${String(flag.default)}\`.`;
    return `| ${cell(`\`${short}${flagUsage(flag)}\``)} | ${cell(text + fallback)} |`;
  });
  return ['| Flag | Description |', '| --- | --- |', ...rows].join('\n');
}

const cell = (text) => text.replaceAll('|', '\\|');
const fenced = (language, text) => `\`\`\`${language}\n${text}\n\`\`\``;
/** Prettier wraps the line if it is too long. */
const json = (value) => JSON.stringify(value);

function exampleLines(examples) {
  const typed = examples.map(({ command }) => command.replace('<%= config.bin %>', 'fams-ops'));
  const width = Math.max(...typed.map((line) => line.length));
  return typed.map((line, i) => `${line.padEnd(width)}  # ${examples[i].description}`).join('\n');
}

/** Replaces the command id placeholder in each example. */
function withIds({ commands }) {
  const named = ([id, command]) => [
    id,
    {
      ...command,
      examples: command.examples?.map((one) => ({ ...one, command: one.command.replace('<%= command.id %>', commandName(id)) })),
    },
  ];
  return { commands: Object.fromEntries(Object.entries(commands).map(named)) };
}

const manifest = withIds(JSON.parse(await readFile(MANIFEST, 'utf8')));
for (const [name, wanted] of [
  ['commands.md', await commandsPage(manifest)],
  ['json.md', await jsonPage(manifest)],
]) {
  const page = new URL(`../docs/reference/${name}`, import.meta.url);
  if (!process.argv.includes('--check')) await writeFile(page, wanted);
  else if ((await readFile(page, 'utf8').catch(() => '')) !== wanted) {
    process.stderr.write(`docs/reference/${name} is out of date: run "node scripts/commands.mjs".\n`);
    process.exitCode = 1;
  }
}

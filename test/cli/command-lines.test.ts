// Runs every command line in the docs and the help against unreachable hosts, to check that the CLI accepts it.
// @module-tag linux
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { CliSandbox, type CliResult } from './cli-process.js';
import { ResidentCli } from './resident-cli.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** The host names used in the docs, mapped to a closed local port. */
const HOSTS = ['192.168.1.1', '192.168.1.2', '192.168.1.3'].map(
  (name, i) => `  - { name: ${name}, address: 127.0.0.${i + 1}, ssh: { port: 1 } }`,
);
const INVENTORY = ['cluster: fams', 'hosts:', ...HOSTS, ''].join('\n');

/** Matches usage errors and internal errors. */
const USAGE_ERROR =
  /Nonexistent flag|Unknown (?:command|check|host check)|Unexpected argument|Missing \d+ required|Missing required|Expected|Flag .* expects a value|cannot also be provided|error: Internal error/;

/** These commands would create a local cluster or download software. */
const NOT_RUN = /^fams-ops (?:demo|bundle(?:$| --sbom))/;

const pages = [
  'README.md',
  'README.zh.md',
  ...readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' }).map((name) => `docs/${name}`),
];

/** Extracts the fams-ops commands from the `sh` blocks of a Markdown page. */
function commandsOf(text: string): readonly string[] {
  const blocks = [...text.matchAll(/^ *```sh\n([^]*?)^ *```/gm)].map(([, block = '']) => block);
  return blocks
    .flatMap((block) => block.split('\n'))
    .flatMap((line) => line.replace(/\s#\s.*$/, '').split(/\s(?:&&|\|\|?|>)(?:\s|$)/))
    .map((command) => command.trim())
    .filter((command) => command.startsWith('fams-ops '));
}

interface Manifest {
  readonly commands: Readonly<Record<string, { readonly id: string; readonly examples?: readonly { readonly command: string }[] }>>;
}
const manifest = JSON.parse(readFileSync(join(ROOT, 'oclif.manifest.json'), 'utf8')) as Manifest;
const examples = Object.values(manifest.commands).flatMap(({ id, examples: own = [] }) =>
  own.map(({ command }) => command.replace('<%= config.bin %>', 'fams-ops').replace('<%= command.id %>', id)),
);
const documented = pages.filter((name) => name.endsWith('.md')).flatMap((name) => commandsOf(readFileSync(join(ROOT, name), 'utf8')));
/** Excludes usage synopses such as `[-- ARGUMENT...]`. */
const isRunnable = (command: string): boolean => !/\[|\.\.\.|<|[A-Z]{3,}/.test(command) && !NOT_RUN.test(command);
const runnable = [...new Set([...examples, ...documented])].filter(isRunnable);

const seenFlags = new Set<string>();
/** Whether the line is the first to use its command, or one of its flags with that command. */
function usesNewFlag(line: string): boolean {
  const command = /^fams-ops(?: [a-z-]+){1,2}/.exec(line.replace(/ -.*/, ''))?.[0] ?? line;
  const before = seenFlags.size;
  for (const flag of ['', ...(line.match(/ --?[a-z-]+/g) ?? [])]) seenFlags.add(`${command}${flag}`);
  return seenFlags.size > before;
}
const lines = IS_FULL_RUN ? runnable : runnable.filter(usesNewFlag);

/** Lines that run until Ctrl-C, read stdin or need a shell for more than splitting the arguments. */
const NEEDS_OWN_PROCESS = /^fams-ops (?:hot|web|topics[ :]produce)\b| (?:-|-f|--follow|--watch|--debug)(?: |=|$)|[|&;>]/;

let sandbox: CliSandbox;
let cli: ResidentCli;
beforeAll(() => {
  sandbox = new CliSandbox();
  cli = new ResidentCli(sandbox);
  mkdirSync(join(sandbox.dir, 'inventory'));
  // With next.yaml in place, `init` cannot create it with the docs' addresses for the later lines to connect to.
  for (const name of ['inventory/fams.yaml', 'inventory/article.yaml', 'next.yaml']) sandbox.write(name, INVENTORY);
  sandbox.write('events.txt', 'page1|1|0.5|1\n');
});
afterAll(() => {
  cli.stop();
  sandbox.remove();
});

/** Replaces the addresses that a line would connect to, and moves its absolute paths into the sandbox. */
const confined = (line: string): string =>
  line
    .replace(/(--bootstrap-server|--zookeeper) \S+/g, '$1 127.0.0.1:1')
    .replace(/--with \S+/, '--with 127.0.0.9')
    .replaceAll(' /', ` ${sandbox.dir}/`);

function expectAccepted({ code, stdout, stderr }: CliResult): void {
  expect(`${stdout}${stderr}`).not.toMatch(USAGE_ERROR);
  expect(code).not.toBe(70);
}

describe('the command lines in the docs and the help are valid', () => {
  it('finds the command lines', () => {
    expect(lines.length).toBeGreaterThan(60);
  });

  it.each(lines.filter((line) => !NEEDS_OWN_PROCESS.test(line)))('%s', async (line) => {
    const { stdout } = await sandbox.shell(`printf '%s\\0' ${confined(line)}`);
    expectAccepted(await cli.run(...stdout.split('\0').slice(1, -1)));
  });

  it.concurrent.each(lines.filter((line) => NEEDS_OWN_PROCESS.test(line)))('%s', async (line) => {
    // Interrupt commands that run until Ctrl-C, such as `hot`. A usage error would have been printed by then.
    const program = 'fams-ops() { timeout -s INT 6 "$node" "$run" "$@"; }; node=$1 run=$2';
    expectAccepted(await sandbox.shell(`${program}; ${confined(line)} </dev/null`));
  });
});

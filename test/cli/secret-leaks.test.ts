// Runs commands with canary secrets, and searches for them in process arguments, output and written files.
// @module-tag linux
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { newKey, startSshServer, type ServerOptions } from '../support/fakes/ssh-server.js';
import { CliSandbox, type CliResult } from './cli-process.js';

const PASSWORD = 'canary-password-41c7';
const PASSPHRASE = 'canary-passphrase-9e02';
const SPARK_SECRET = 'ca9a7e'.padEnd(64, '5ec2e7');
const SECRET_FILE = '.fams-ops/fams/conf/spark.secret';

/** The arguments of each command. Null skips a command that would create a local cluster or run until Ctrl-C. */
const COMMAND_ARGS: Readonly<Record<string, readonly string[] | null>> = {
  backup: ['backup'],
  bundle: [],
  check: [],
  'client-config': [],
  applications: [],
  'applications:reset': ['totals'],
  connectors: [],
  'connectors:reset': ['orders-db'],
  'connectors:restart': ['orders-db'],
  'connectors:show': ['orders-db'],
  demo: null,
  diag: ['--output', 'diagnosis.tgz'],
  doctor: [],
  drain: ['second'],
  exec: ['--', 'true'],
  failover: [],
  feed: ['events.txt'],
  'hot:reset': [],
  firewall: [],
  groups: [],
  'groups:delete': ['billing'],
  'groups:reset': ['billing', '--topic', 'orders', '--to', 'latest'],
  'groups:show': ['billing'],
  history: [],
  hot: ['--once'],
  init: ['127.0.0.1'],
  launch: [],
  logs: ['kafka'],
  monitor: ['--output', 'monitoring'],
  'monitor:install': [],
  'monitor:run': null,
  'monitor:silence': ['1h'],
  'monitor:status': [],
  'monitor:uninstall': [],
  plan: [],
  provision: [],
  rebalance: [],
  render: ['--output', 'rendered'],
  replace: ['second'],
  restart: [],
  restore: ['backup'],
  start: [],
  status: [],
  stop: [],
  submit: ['events.txt', '--class', 'A'],
  topics: [],
  'topics:delete': ['orders', '--confirm', 'orders'],
  'topics:purge': ['orders', '--confirm', 'orders'],
  'topics:produce': ['orders', 'events.txt'],
  'topics:show': ['orders'],
  'topics:tail': ['orders'],
  'topics:trim': ['orders'],
  unlock: [],
  verify: [],
  web: null,
  whatif: [],
  // Runs last, because it removes what the other commands read.
  destroy: ['--confirm', 'fams', '--data'],
};
/** The commands with the most detailed errors on failing hosts. The others fail in the same code paths. */
const COMMANDS_FOR_FAILING_HOSTS = ['check', 'diag', 'exec', 'launch', 'logs', 'provision', 'start', 'verify'];
/** Commands that handle the secrets, write files or print what a host returns. `npm run test:full` runs every command. */
const REPRESENTATIVE_COMMANDS = ['client-config', 'diag', 'exec', 'launch', 'plan', 'provision', 'render', 'destroy'];
const COMMANDS_FOR_WORKING_HOSTS = IS_FULL_RUN ? Object.keys(COMMAND_ARGS) : REPRESENTATIVE_COMMANDS;
const CONCURRENCY = 4;

const HOSTS: Readonly<Record<string, readonly [ServerOptions, ServerOptions]>> = {
  work: [{ passphrase: PASSPHRASE }, { methods: ['password'], password: PASSWORD }],
  // The first host rejects the password. The second accepts it, but has none of the tools that the scripts need.
  fail: [
    { methods: ['password', 'keyboard-interactive'], password: 'another' },
    { methods: ['password'], password: PASSWORD, profile: 'PATH=/nowhere' },
  ],
};

interface LeakFixture {
  readonly desk: CliSandbox;
  readonly canaries: readonly string[];
}

/** Creates two hosts that each store a Spark secret, and a user who logs in with an encrypted key or a password. */
async function setUp(options: readonly ServerOptions[]): Promise<LeakFixture> {
  const sandbox = new CliSandbox();
  onTestFinished(() => sandbox.remove());
  mkdirSync(join(sandbox.dir, '.ssh'), { mode: 0o700 });
  let key = newKey('ed25519').private;
  const hosts: string[] = [];
  const knownHosts: string[] = [];
  for (const [i, option] of options.entries()) {
    const server = await startSshServer(option);
    onTestFinished(() => server.stop());
    knownHosts.push(server.hostKeyLine);
    if (option.passphrase !== undefined) key = server.clientKey;
    const name = i === 0 ? 'first' : 'second';
    const home = join(sandbox.dir, name);
    mkdirSync(join(home, SECRET_FILE, '..'), { recursive: true });
    writeFileSync(join(home, SECRET_FILE), `${SPARK_SECRET}\n`, { mode: 0o600 });
    const login = option.passphrase === undefined ? 'passwordEnv: THE_PASSWORD' : 'identityFile: ~/.ssh/key, passphraseEnv: THE_PASSPHRASE';
    const ssh = `{ host: 127.0.0.1, port: ${server.port}, ${login} }`;
    hosts.push(`  - { name: ${name}, address: 127.0.0.${i + 1}, paths: { home: ${home} }, ssh: ${ssh} }\n`);
  }
  sandbox.write('.ssh/known_hosts', knownHosts.map((line) => `${line}\n`).join(''));
  writeFileSync(join(sandbox.dir, '.ssh/key'), key, { mode: 0o600 });
  sandbox.write('cluster.yaml', `cluster: fams\nhosts:\n${hosts.join('')}`);
  sandbox.write('events.txt', 'page1|1|0.5|1\n');
  const canaries = [PASSWORD, PASSPHRASE, SPARK_SECRET, key.split('\n')[2] ?? ''];
  expect(canaries.every((text) => text.length > 15)).toBe(true);
  sandbox.write('canaries', canaries.map((text) => `${text}\n`).join(''));
  return { desk: sandbox, canaries };
}

/** Watches the arguments of all local processes, which covers the hosts too. Runs as a child process so as not to block the servers. */
function watchArguments(sandbox: CliSandbox): () => Promise<string> {
  const script = 'while [ ! -e "$1/stop" ]; do grep -haF -f "$1/canaries" /proc/[0-9]*/cmdline 2>/dev/null; sleep 0.1; done';
  const child = spawn('sh', ['-c', script, 'sh', sandbox.dir], { stdio: ['ignore', 'pipe', 'ignore'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  let matches = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (matches += text));
  const ended = new Promise((resolve) => child.once('close', resolve));
  return async () => {
    sandbox.write('stop', '');
    await ended;
    return matches;
  };
}

async function runAll(sandbox: CliSandbox, commands: readonly string[]): Promise<ReadonlyMap<string, CliResult>> {
  const results = new Map<string, CliResult>();
  const run = async (command: string, commandArgs: readonly string[]): Promise<void> => {
    const inventory = command === 'init' ? 'new.yaml' : 'cluster.yaml';
    const args = [...command.split(':'), '-i', inventory, '--debug', '--offline', '--yes', ...commandArgs];
    results.set(command, await sandbox.start(args, { THE_PASSWORD: PASSWORD, THE_PASSPHRASE: PASSPHRASE }).ended);
  };
  const { destroy, ...others } = COMMAND_ARGS;
  const queue = Object.entries(others)
    .filter(([command]) => commands.includes(command))
    .values();
  const work = async (): Promise<void> => {
    for (const [command, commandArgs] of queue) if (commandArgs !== null) await run(command, commandArgs);
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, work));
  await run('destroy', destroy ?? []);
  return results;
}

/** Lists the files in the working directory that contain a canary, including those in the `diag` archive. */
function filesWithCanaries({ desk: sandbox, canaries }: LeakFixture): readonly string[] {
  if (existsSync(join(sandbox.dir, 'diagnosis.tgz'))) execFileSync('tar', ['-xzf', 'diagnosis.tgz'], { cwd: sandbox.dir });
  return readdirSync(sandbox.dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => canaries.some((text) => readFileSync(path, 'latin1').includes(text)))
    .map((path) => relative(sandbox.dir, path));
}

it('covers every command', () => {
  const manifest = JSON.parse(readFileSync(fileURLToPath(new URL('../../oclif.manifest.json', import.meta.url)), 'utf8')) as {
    readonly commands: Readonly<Record<string, unknown>>;
  };
  expect(Object.keys(COMMAND_ARGS).toSorted()).toEqual(Object.keys(manifest.commands).toSorted());
});

it.each(Object.keys(HOSTS))('no command leaks a secret when the hosts %s', { timeout: 550_000 }, async (name) => {
  const fixture = await setUp(HOSTS[name] ?? []);
  const { desk: sandbox, canaries } = fixture;
  const before = filesWithCanaries(fixture);
  const stop = watchArguments(sandbox);
  const results = await runAll(sandbox, name === 'fail' ? COMMANDS_FOR_FAILING_HOSTS : COMMANDS_FOR_WORKING_HOSTS);
  const leaking = [...results].filter(([, { stdout, stderr }]) => canaries.some((text) => (stdout + stderr).includes(text)));
  expect(leaking.map(([command]) => command)).toEqual([]);
  expect(filesWithCanaries(fixture).filter((path) => !before.includes(path))).toEqual([]);
  // Plant a leak to prove that the watcher works. It must be the only one found.
  const planted = spawn('sleep', ['1'], { argv0: PASSWORD });
  await new Promise((resolve) => planted.once('close', resolve));
  expect(new Set((await stop()).split('\n').filter(Boolean))).toEqual(new Set([`${PASSWORD}\u00001\u0000`]));
});

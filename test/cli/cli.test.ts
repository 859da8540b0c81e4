// Conventions of all commands: one JSON document, consistent exit codes, errors with a remedy, and no stack traces.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { GOOD, tarOf } from '../unit/bundle/archives.js';
import { expectDocumented } from './documented.js';
import { CliSandbox, parseDocument, type CliResult } from './cli-process.js';
import { ResidentCli } from './resident-cli.js';

const ARTICLE = fileURLToPath(new URL('../../inventory/article.yaml', import.meta.url));
const STACK = /^\s+at .*[(/].*:\d+:\d+\)?$/m;

/** Nothing listens on port 1 of the loopback interface. */
const CLOSED = 'cluster: shut\nssh: { port: 1 }\nhosts: [127.0.0.1]\nkafka: { bundle: kafka.tgz }\n';

const BROKEN = `cluster: Fams
hosts: [10.0.0.1, 10.0.0.1]
kafka:
  heap: big
  config: { zookeeper.contact: "10.0.0.1:2181" }
`;

let sandbox: CliSandbox;
let cli: ResidentCli;
beforeAll(() => {
  sandbox = new CliSandbox();
  cli = new ResidentCli(sandbox);
  sandbox.write('kafka.tgz', gzipSync(tarOf(GOOD)));
  sandbox.write('closed.yaml', CLOSED);
  sandbox.write('broken.yaml', BROKEN);
});
afterAll(() => {
  cli.stop();
  sandbox.remove();
});

/** Runs a command with and without --json, and asserts what must hold for both. */
async function runTextAndJson(...args: readonly string[]): Promise<{ plain: CliResult; said: ReturnType<typeof parseDocument> }> {
  const end = args.indexOf('--');
  const json = end === -1 ? [...args, '--json'] : args.toSpliced(end, 0, '--json');
  const [plain, jsonRun] = [await cli.run(...args), await cli.run(...json)];
  const doc = parseDocument(jsonRun);
  expect(jsonRun.code, jsonRun.stderr).toBe(plain.code);
  expect(doc).toMatchObject({ schemaVersion: 1, ok: plain.code === 0 });
  expect(Object.keys(doc).toSorted()).toEqual(['cluster', 'command', 'ok', doc.error ? 'error' : 'result', 'schemaVersion'].toSorted());
  if (doc.error) expect(doc.error.exitCode).toBe(plain.code);
  expect(plain.stdout + plain.stderr + jsonRun.stderr).not.toMatch(STACK);
  return { plain, said: doc };
}

/** Formats an error as it appears on stderr: cause, location and remedy. */
const errorText = (what: string, where: string, todo: string): string => `error: ${what}\n  at: ${where}\n  do: ${todo}\n`;

it.each([
  [0, ['client-config', '-i', ARTICLE]],
  [2, ['verfy']],
  [2, ['plan', '-i', 'broken.yaml', '--json']],
  [4, ['plan', '-i', 'closed.yaml', '--offline']],
])('a process exits with %d after %j, with the same output as the resident CLI of the other tests', async (code, args) => {
  const ended = await sandbox.run(...args);
  expect(ended.code).toBe(code);
  expect(await cli.run(...args)).toEqual(ended);
});

describe('a successful command', () => {
  it('render writes only the files that it lists', async () => {
    const { plain, said: doc } = await runTextAndJson('render', '-i', ARTICLE, '--output', 'files');
    expect([plain.code, plain.stderr]).toEqual([0, '']);
    expect(doc).toMatchObject({ command: 'render', cluster: 'fams' });
    // Components without ids must not be reported with an assumed id.
    expect(JSON.stringify(doc)).not.toMatch(/(?:spark-master|spark-worker|producer|calculator) \d/);
    const files = doc.result?.['files'] as { host: string; path: string; sha256: string }[];
    expect(new Set(files.map((file) => file.host))).toEqual(new Set(['192.168.1.1', '192.168.1.2', '192.168.1.3']));
    expect(files.every((file) => existsSync(join(sandbox.dir, 'files', file.host, file.path)))).toBe(true);
    const limited = parseDocument(await sandbox.run('render', '-i', ARTICLE, '-o', 'one', '--limit', '192.168.1.2', '--json'));
    expect(new Set((limited.result?.['files'] as { host: string }[]).map((file) => file.host))).toEqual(new Set(['192.168.1.2']));
    expect(existsSync(join(sandbox.dir, 'one', '192.168.1.1'))).toBe(false);
  });

  it('client-config prints the configs for both the old and the new 0.8 clients', async () => {
    const { plain, said: doc } = await runTextAndJson('client-config', '-i', ARTICLE);
    const brokers = '192.168.1.1:9092,192.168.1.2:9092,192.168.1.3:9092';
    expect(plain.stdout).toContain(`\nmetadata.broker.list=${brokers}\n`);
    expect(plain.stdout).toContain(`\nbootstrap.servers=${brokers}\n`);
    expect(doc.result).toMatchObject({ brokers, topics: [{ name: 'user-behavior-topic', partitions: 3, replicationFactor: 3 }] });
  });

  it('init writes a valid inventory and never overwrites one', async () => {
    const created = await sandbox.run(
      'init',
      '10.0.0.1',
      'kafka@10.0.0.2:2222',
      '10.0.0.3',
      '-i',
      'inventory/new.yaml',
      '--name',
      'mine',
      '--json',
    );
    expect([created.code, parseDocument(created)]).toMatchObject([
      0,
      { command: 'init', cluster: 'mine', result: { path: 'inventory/new.yaml' } },
    ]);
    const text = readFileSync(join(sandbox.dir, 'inventory', 'new.yaml'), 'utf8');
    const schema = /^# yaml-language-server: \$schema=(\S+)$/m.exec(text)?.[1] ?? '';
    expect(JSON.parse(readFileSync(join(sandbox.dir, 'inventory', schema), 'utf8'))).toMatchObject({ type: 'object' });
    expect(text.match(/(?:file:|[ =]\/)\S+/g)).toEqual([' /home/fams']);
    const read = parseDocument(await sandbox.run('client-config', '-i', 'inventory/new.yaml', '--json'));
    expect(read).toMatchObject({ cluster: 'mine', result: { brokers: '10.0.0.1:9092,10.0.0.2:9092,10.0.0.3:9092' } });
    const { plain, said: doc } = await runTextAndJson('init', '10.9.9.9', '-i', 'inventory/new.yaml');
    expect([plain.code, doc.error?.code]).toEqual([2, 'USAGE']);
    expect(plain.stderr).toContain('at: inventory/new.yaml');
    expect(readFileSync(join(sandbox.dir, 'inventory', 'new.yaml'), 'utf8')).toBe(text);
  });

  it('takes the inventory from -i, then from $FAMS_OPS_INVENTORY, then from inventory/fams.yaml', async () => {
    mkdirSync(join(sandbox.dir, 'inventory'), { recursive: true });
    for (const name of ['fams', 'env', 'flag']) sandbox.write(`inventory/${name}.yaml`, `cluster: ${name}\nhosts: [10.0.0.1]\n`);
    const env = { FAMS_OPS_INVENTORY: 'inventory/env.yaml' };
    const runs = [
      sandbox.start(['client-config', '--json']),
      sandbox.start(['client-config', '--json'], env),
      sandbox.start(['client-config', '--json', '-i', 'inventory/flag.yaml'], env),
    ];
    expect((await Promise.all(runs.map((run) => run.ended))).map((ended) => parseDocument(ended).cluster)).toEqual(['fams', 'env', 'flag']);
  });

  it('prints nothing with --quiet', async () => {
    expect(await sandbox.run('render', '-i', ARTICLE, '-o', 'quiet', '--quiet')).toEqual({ code: 0, stdout: '', stderr: '' });
  });
});

describe('an inventory error', () => {
  it('reports a missing file', async () => {
    const { plain, said: doc } = await runTextAndJson('plan', '-i', 'absent.yaml');
    expect([plain.code, plain.stdout, doc.error?.code]).toEqual([2, '', 'INVENTORY_MISSING']);
    const todo = 'Specify an inventory with -i FILE, or create one with "fams-ops init ADDRESS...".';
    expect(plain.stderr).toBe(errorText('Cannot read the inventory: no such file.', 'absent.yaml', todo));
  });

  it('lists all problems with their line and column', async () => {
    const { plain, said: doc } = await runTextAndJson('plan', '-i', 'broken.yaml');
    expect([plain.code, doc.error?.code]).toEqual([2, 'INVENTORY_INVALID']);
    const expected = [
      { line: 1, column: 10, path: 'cluster' },
      { line: 2, column: 19, path: 'hosts[1]' },
      { line: 4, column: 9, path: 'kafka.heap' },
      { line: 5, column: 13, path: 'kafka.config.zookeeper.contact' },
    ];
    expect(doc.error).toMatchObject({ where: { file: 'broken.yaml', line: 1, column: 10 }, problems: expected });
    const locations = plain.stderr
      .split('\n')
      .flatMap((line) => /^ {2}broken\.yaml:(\d+):(\d+) {2}(\S+) {2}/.exec(line)?.slice(1).join(' ') ?? []);
    expect(locations).toEqual(expected.map(({ line, column, path }) => `${line} ${column} ${path}`));
    expect(plain.stderr).toContain('Did you mean "zookeeper.connect"?');
  });

  it('is printed even with --quiet', async () => {
    expect((await sandbox.run('plan', '-i', 'broken.yaml', '--quiet')).stderr).toContain('broken.yaml:4:9');
  });
});

describe('command-line parsing', () => {
  const cases: readonly (readonly [string, readonly string[], string])[] = [
    ['an unknown flag', ['verify', '--nonsense'], '--nonsense'],
    ['an unknown command', ['verfy'], 'Did you mean "fams-ops verify"?'],
    ['an unexpected argument', ['plan', 'kafka'], 'Unexpected argument "kafka" for "plan"'],
    ['a missing argument', ['logs'], 'component'],
    ['an invalid number', ['logs', 'kafka', '--lines', 'all'], 'Expected an integer but received: all'],
    ['an invalid choice', ['provision', '--allow', 'anything'], 'downtime, min-isr, quorum'],
    ['a host that is not in the inventory', ['plan', '-i', ARTICLE, '--limit', '192.168.1.1,192.168.1.9'], 'no host "192.168.1.9"'],
    ['an unknown component', ['logs', 'kafak', '-i', ARTICLE], 'Did you mean "kafka"?'],
    ['an unknown component (before connecting)', ['stop', 'kafak', '-i', 'closed.yaml'], 'Did you mean "kafka"?'],
    ['exec without a command', ['exec', '-i', ARTICLE], 'No command given'],
    ['submit without --class', ['submit', 'app.jar'], 'class'],
    ['an invalid jar', ['submit', 'kafka.tgz', '--class', 'a.B', '--', '--json'], 'kafka.tgz is not a valid jar: it is not a zip file'],
    ['a --conf that has its own flag', ['submit', '--conf', 'spark.cores.max=2', 'app.jar', '--class', 'a.B'], 'use --cores'],
    [
      'an invalid memory size',
      ['submit', 'app.jar', '--class', 'a.B', '--executor-memory', 'much'],
      '--executor-memory much is not a valid heap size',
    ],
    ['a missing events file', ['feed', 'nothing.txt'], 'Cannot read the events file'],
    ['init without an address', ['init'], 'No host addresses given'],
    ['an invalid address', ['init', '10.0.0.1;id', '-i', 'other.yaml'], '"10.0.0.1;id" contains multiple addresses'],
    ['an unwritable output directory', ['render', '-i', ARTICLE, '-o', 'closed.yaml'], 'Cannot write the rendered files'],
  ];
  it.each(cases)('rejects %s with exit code 2', async (_what, args, message) => {
    const { plain, said: doc } = await runTextAndJson(...args);
    expect([plain.code, plain.stdout, doc.error?.code]).toEqual([2, '', 'USAGE']);
    expect(plain.stderr).toContain(message);
  });

  it('does not let a repeatable flag consume the argument after its value', async () => {
    const ended = await sandbox.run('restart', '-i', 'closed.yaml', '--limit', '127.0.0.1', '--allow', 'downtime', 'kafka', '--json');
    expect([ended.code, parseDocument(ended).error?.code]).toEqual([4, 'HOST_UNREACHABLE']);
  });

  it('does not parse flags after --', async () => {
    const ended = await sandbox.run('exec', '-i', 'closed.yaml', '--', 'echo', '--json', '--nonsense');
    expect(ended.code).toBe(4);
    expect(ended.stdout).toMatch(/^127\.0\.0\.1 /);
  });
});

describe('without a terminal', () => {
  it('destroy requires --confirm, even with --yes', async () => {
    for (const more of [[], ['--yes']]) {
      const { plain, said: doc } = await runTextAndJson('destroy', '-i', ARTICLE, ...more);
      expect([plain.code, doc.error?.code]).toEqual([2, 'QUESTION_UNANSWERED']);
      expect(plain.stderr).toContain('--confirm fams');
    }
  });

  it('destroy rejects a --confirm that names another cluster', async () => {
    const { plain, said: doc } = await runTextAndJson('destroy', '-i', ARTICLE, '--confirm', 'prod');
    expect([plain.code, doc.error?.code]).toEqual([2, 'USAGE']);
  });
});

it('says that a suggested command needs -i, if the failed command had it', async () => {
  const { stderr } = await cli.run('connectors', '-i', 'closed.yaml');
  expect(stderr).toMatch(/"fams-ops .*\n {2}note: Commands for this cluster need -i closed\.yaml\.\n$/);
});

describe('an unreachable host', () => {
  it('makes plan exit with 4 and print a remedy', async () => {
    const { plain, said: doc } = await runTextAndJson('plan', '-i', 'closed.yaml', '--offline');
    expect([plain.code, doc.error?.code]).toEqual([4, 'HOST_UNREACHABLE']);
    expect(plain.stderr).toMatch(/^error: 127\.0\.0\.1 .*connection refused.*\n {2}at: 127\.0\.0\.1\n {2}do: .*ssh\.port/);
  });

  it('prints error causes and stack traces with --debug', async () => {
    const { stderr } = await sandbox.run('plan', '-i', 'closed.yaml', '--offline', '--debug');
    expect(stderr).toMatch(STACK);
    expect(stderr).toMatch(/^\s+at .*\/src\/hosts\/.*\.ts:\d+:\d+\)?$/m);
    expect(stderr).toMatch(/^error: .*\n[^]*^AppError: [^]*^Error: connect ECONNREFUSED 127\.0\.0\.1:1$/m);
  });

  it('is reported by status and verify as unknown, not as stopped or ok', async () => {
    const { plain, said: doc } = await runTextAndJson('status', '-i', 'closed.yaml');
    expect([plain.code, doc.cluster]).toEqual([4, 'shut']);
    const states = (doc.result?.['services'] as { state: string }[]).map((one) => one.state);
    expect(new Set(states)).toEqual(new Set(['unknown']));
    const verified = await runTextAndJson('verify', '--fast', '-i', 'closed.yaml');
    expect(verified.plain.code).toBe(4);
    const found = verified.said.result?.['checks'] as { target: string; status: string }[];
    expect(found.filter(({ target, status }) => target.startsWith('127.0.0.1') && status === 'ok')).toEqual([]);
  });
});

it('docs/reference/commands.md and docs/reference/json.md are up to date (run "node scripts/commands.mjs")', async () => {
  const script = fileURLToPath(new URL('../../scripts/commands.mjs', import.meta.url));
  expect(await sandbox.command([process.execPath, script, '--check']).ended).toEqual({ code: 0, stdout: '', stderr: '' });
});

it('command results match the examples in docs/reference/json.md', async () => {
  const show = async (...args: readonly string[]): Promise<unknown> => parseDocument(await cli.run(...args, '--json')).result;
  expectDocumented('render', await show('render', '-i', ARTICLE, '-o', 'shown'));
  expectDocumented('client-config', await show('client-config', '-i', ARTICLE));
  expectDocumented('init', await show('init', '10.0.0.1', '-i', 'shown.yaml'));
  expectDocumented('status', await show('status', '-i', 'closed.yaml'));
  expectDocumented('verify', await show('verify', '--fast', '-i', 'closed.yaml'));
  expectDocumented('check', await show('check', '-i', 'closed.yaml'));
  expectDocumented('exec', await show('exec', '-i', 'closed.yaml', 'true'));
});

describe('start-up', () => {
  const HEAVY = ['@peculiar/x509', 'csv-parse', 'diff', 'execa', 'kafkajs', 'node-ssh', 'ssh2', 'tar', 'yaml', 'yauzl', 'zod'];

  /** V8's coverage report lists every script that a process has loaded, whether by `import` or by `require`. */
  async function heavyLibrariesLoaded(...args: readonly string[]): Promise<readonly string[]> {
    const reports = mkdtempSync(join(sandbox.dir, 'coverage-'));
    await sandbox.start(args, { NODE_V8_COVERAGE: reports }).ended;
    const scripts = readdirSync(reports)
      .map((name) => readFileSync(join(reports, name), 'utf8'))
      .join();
    expect(scripts.includes('/dist/main.js')).toBe(true);
    return HEAVY.filter((name) => scripts.includes(`/node_modules/${name}/`));
  }

  it.each(['--help', 'plan --help', '--version'])('%s loads no heavy library', async (line) => {
    expect(await heavyLibrariesLoaded(...line.split(' '))).toEqual([]);
  });

  it('render loads only the libraries that read the inventory', async () => {
    expect(await heavyLibrariesLoaded('render', '-i', ARTICLE, '-o', 'start-up')).toEqual(['yaml', 'zod']);
  });

  it('plan also loads the libraries for diffs and SSH', async () => {
    expect(await heavyLibrariesLoaded('plan', '-i', 'closed.yaml', '--offline')).toEqual(['diff', 'node-ssh', 'ssh2', 'yaml', 'zod']);
  });
});

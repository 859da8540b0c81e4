// The output formats of verify: text, JSON, Nagios, Prometheus and --watch.
import { readFileSync, statSync, readdirSync } from 'node:fs';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { renderDemoInventory } from '../../src/inventory/local.js';
import { allChecks } from '../../src/verify/select-checks.js';
import { violations, type Schema } from '../unit/views/json-schema.js';
import { parseExposition } from '../unit/views/parse-exposition.js';
import { CliSandbox, parseDocument, CLI_PATH, type CliResult } from './cli-process.js';
import { ResidentCli } from './resident-cli.js';

const schema = JSON.parse(readFileSync(new URL('../../docs/reference/verify.schema.json', import.meta.url), 'utf8')) as Schema;

let sandbox: CliSandbox;
let cli: ResidentCli;
beforeAll(() => {
  sandbox = new CliSandbox();
  cli = new ResidentCli(sandbox);
  // A local cluster with no running services: the hosts are reachable, but the checks fail.
  const bare = renderDemoInventory({ name: 'bare', root: sandbox.dir, addresses: ['127.0.0.1'] });
  sandbox.write('bare.yaml', bare);
  sandbox.write('slip.yaml', `${bare}verify: { host.disk: { warnPercnt: 20 }, host.disc: { warnPercent: 20 } }\n`);
  // Nothing listens on port 1.
  sandbox.write('shut.yaml', 'cluster: shut\nssh: { port: 1 }\nhosts: [127.0.0.1]\n');
});
afterAll(() => {
  cli.stop();
  sandbox.remove();
});

const verify = (...args: readonly string[]): Promise<CliResult> => cli.run('verify', ...args);

it.each(['0.8.2.1', '4.4.0'])('no check passes if no host of a Kafka %s cluster is reachable', async (version) => {
  const inventory = `cluster: shut\nssh: { port: 1 }\nhosts: [127.0.0.1, 127.0.0.2, 127.0.0.3]\nkafka: { version: ${version} }\n`;
  const ended = await verify('-i', sandbox.write(`shut-${version}.yaml`, inventory), '--json');
  const { checks } = parseDocument(ended).result as { readonly checks: readonly { readonly status: string }[] };
  expect([ended.code, checks.filter(({ status }) => status === 'ok')]).toEqual([4, []]);
});

describe('the list of checks', () => {
  it('includes every check and needs no inventory', async () => {
    const { code, stdout, stderr } = await verify('--list');
    expect([code, stderr]).toEqual([0, '']);
    for (const { id, limits } of allChecks) {
      const line = stdout.split('\n').find((one) => one.startsWith(`${id} `));
      expect(line, id).toBeDefined();
      for (const [name, value] of Object.entries(limits)) expect(line).toContain(`${name} ${value}`);
    }
  });

  it('is available as JSON', async () => {
    const { result } = parseDocument(await verify('--list', '--json'));
    expect((result?.['checks'] as { id: string }[]).map(({ id }) => id)).toEqual(allChecks.map(({ id }) => id));
  });

  it('explains one check, or all checks of a component', async () => {
    const one = await verify('--explain', 'host.disk');
    expect(one.stdout).toMatch(/^host\.disk: [^]+ warnPercent 10[^]+verify --skip host\.disk$/m);
    const several = await verify('--explain', 'zookeeper');
    expect(several.stdout.match(/^zookeeper\.[a-z-]+: /gm)).toHaveLength(allChecks.filter(({ id }) => id.startsWith('zookeeper.')).length);
    const none = await verify('--explain', 'host.disc');
    expect([none.code, none.stdout]).toEqual([2, '']);
    expect(none.stderr).toContain('Did you mean "host.disk"?');
  });
});

describe('verify rejects', () => {
  it.each([
    ['an unknown check in --only', ['--only', 'kafka.irs', '-i', 'bare.yaml'], 'Did you mean "kafka.isr"?'],
    ['an unknown check in --skip', ['--skip', 'zookeper', '-i', 'bare.yaml'], 'Did you mean "zookeeper"?'],
    ['an unknown host', ['--limit', 'n9', '-i', 'bare.yaml'], 'There is no host "n9"'],
    ['--output without --format', ['--output', 'x.prom', '-i', 'bare.yaml'], '--format'],
    ['--format with --json', ['--format', 'prometheus', '--json', '-i', 'bare.yaml'], '--json'],
    ['--format with --watch', ['--watch', '--format', 'prometheus', '-i', 'bare.yaml'], '--watch'],
    ['a watch interval of zero', ['--watch', '0', '-i', 'bare.yaml'], 'greater than or equal to 1'],
    ['a non-numeric watch interval', ['--watch', 'often', '-i', 'bare.yaml'], 'often'],
  ])('%s', async (_, args, message) => {
    const { code, stdout, stderr } = await verify(...args);
    expect(code, stderr).toBe(2);
    expect(stdout + stderr).toContain(message);
  });

  it('unknown checks and limits in the inventory, with their locations', async () => {
    const { code, stderr } = await verify('-i', 'slip.yaml');
    expect(code).toBe(2);
    expect(stderr).toMatch(/slip\.yaml:\d+:\d+ .*warnPercnt.*Did you mean "warnPercent"\?/);
    expect(stderr).toMatch(/slip\.yaml:\d+:\d+ .*host\.disc.*Did you mean "host\.disk"\?/);
  });
});

describe('the JSON document', () => {
  it('matches the schema for a stopped cluster', async () => {
    const ended = await verify('--fast', '-i', 'bare.yaml', '--json');
    expect(ended.code).toBe(1);
    expect(violations(schema, parseDocument(ended))).toEqual([]);
  });

  it('matches the schema for an error', async () => {
    const ended = await verify('-i', 'slip.yaml', '--json');
    expect(parseDocument(ended).error?.code).toBe('INVENTORY_INVALID');
    // Only streaming modes print a document on a single line.
    expect(ended.stdout).toMatch(/^\{\n/);
    expect(violations(schema, parseDocument(ended))).toEqual([]);
  });
});

describe('--format nagios', () => {
  it.each([
    ['a stopped cluster', ['--fast', '-i', 'bare.yaml'], 2, 'CRITICAL'],
    ['an unreachable host', ['--fast', '-i', 'shut.yaml'], 2, 'CRITICAL'],
    ['a missing inventory', ['-i', 'absent.yaml'], 3, 'UNKNOWN'],
    ['an unknown limit', ['-i', 'slip.yaml'], 3, 'UNKNOWN'],
    ['an unknown check', ['--only', 'kafka.irs'], 3, 'UNKNOWN'],
    ['an unknown flag', ['--fats', '-i', 'bare.yaml'], 3, 'UNKNOWN'],
  ])('prints a status line for %s', async (_, args, exit, word) => {
    // Nagios acts on the exit status, so this uses a process of its own.
    const { code, stdout, stderr } = await sandbox.run('verify', '--format', 'nagios', ...args);
    expect(stdout).toMatch(new RegExp(`^FAMS-OPS ${word}: \\S.*\\n`));
    expect([code, stderr]).toEqual([exit, '']);
  });
});

describe('--format prometheus', () => {
  const value = (text: string, name: string): number | undefined =>
    parseExposition(text).find((family) => family.name === name)?.series[0]?.value;

  it('writes only to stdout and exits with 0 regardless of the findings', async () => {
    const { code, stdout, stderr } = await verify('--fast', '--format', 'prometheus', '-i', 'bare.yaml');
    expect([code, stderr]).toEqual([0, '']);
    expect(value(stdout, 'fams_ops_up')).toBe(1);
    expect(value(stdout, 'fams_ops_verify_status')).toBe(2);
  });

  it('replaces the output file with a world-readable one and leaves no temporary file', async () => {
    sandbox.write('fams.prom', 'stale metrics\n');
    const began = Math.floor(Date.now() / 1000);
    const { code, stdout } = await verify('--fast', '--format=prometheus', '--output', 'fams.prom', '-i', 'bare.yaml');
    expect([code, stdout]).toEqual([0, '']);
    const path = join(sandbox.dir, 'fams.prom');
    const lastRun = value(readFileSync(path, 'utf8'), 'fams_ops_verify_last_run_timestamp_seconds');
    expect(lastRun).toBeGreaterThanOrEqual(began);
    expect(lastRun).toBeLessThanOrEqual(Math.ceil(Date.now() / 1000));
    expect(statSync(path).mode & 0o777).toBe(0o644);
    expect(readdirSync(sandbox.dir).filter((name) => name.includes('fams.prom'))).toEqual(['fams.prom']);
  });

  it('reports fams_ops_up 0 when the checks cannot run, so that stale metrics do not look current', async () => {
    sandbox.write('down.prom', 'stale metrics\n');
    const { code, stderr } = await verify('--format', 'prometheus', '--output', 'down.prom', '-i', 'slip.yaml');
    expect(code).toBe(2);
    expect(stderr).toContain('warnPercnt');
    expect(value(readFileSync(join(sandbox.dir, 'down.prom'), 'utf8'), 'fams_ops_up')).toBe(0);
    const unreached = await verify('--fast', '--format', 'prometheus', '-i', 'shut.yaml');
    expect([unreached.code, value(unreached.stdout, 'fams_ops_up')]).toEqual([0, 0]);
  });

  it('fails with the path if the output file cannot be written', async () => {
    const { code, stderr } = await verify('--fast', '--format', 'prometheus', '--output', 'absent/fams.prom', '-i', 'bare.yaml');
    expect(code).toBe(1);
    expect(stderr).toContain('at: absent/fams.prom');
  });
});

describe('--watch', () => {
  it.each([[['--watch=1']], [['--watch', '1']]])('prints one document per line when stdout is not a terminal: %s', async (flag) => {
    const { child, ended } = sandbox.start(['verify', ...flag, '-i', 'bare.yaml', '--only', 'host.ssh,host.service']);
    const lines = createInterface({ input: child.stdout });
    const documents: Record<string, unknown>[] = [];
    for await (const line of lines) {
      documents.push(JSON.parse(line) as Record<string, unknown>);
      if (documents.length === 3) child.kill('SIGINT');
    }
    // Ctrl-C is not an error here. The exit code is that of the last poll, which has warnings.
    expect((await ended).code).toBe(3);
    for (const one of documents) expect(violations(schema, one)).toEqual([]);
    const polls = documents.map(({ result }) => result as { look: number; startedAt: string; changes: unknown[] });
    expect(polls.slice(0, 3).map(({ look }) => look)).toEqual([1, 2, 3]);
    expect(polls.flatMap(({ changes }) => changes)).toEqual([]);
    const [first, second] = polls.map(({ startedAt }) => Date.parse(startedAt));
    expect((second ?? 0) - (first ?? 0)).toBeGreaterThan(900);
  });

  it('exits when stdout is closed', async () => {
    const { code, stdout, stderr } = await sandbox.shell(
      '"$@" | head -1',
      'verify',
      '-i',
      'bare.yaml',
      '--watch',
      '1',
      '--only',
      'host.ssh',
    );
    expect([code, stderr]).toEqual([0, '']);
    expect(JSON.parse(stdout)).toMatchObject({ schemaVersion: 1, result: { look: 1 } });
  });

  it('exits with 130 when interrupted before the first poll', async () => {
    const { child, ended } = sandbox.start(['verify', '--watch', '--json', '-i', 'bare.yaml']);
    await once(child, 'spawn');
    child.kill('SIGINT');
    const { code } = await ended;
    // If the handler is not installed yet, the signal itself kills the process.
    expect(code).toBe(130);
  });

  it('prints a startup error as a single-line document', async () => {
    const { code, stdout } = await verify('--watch', '--json', '-i', 'absent.yaml');
    expect(code).toBe(2);
    expect(stdout.trimEnd()).not.toContain('\n');
    expect(violations(schema, JSON.parse(stdout))).toEqual([]);
  });

  it('redraws the screen for each poll on a terminal', async () => {
    const commandLine = `'${process.execPath}' '${CLI_PATH}' verify --watch 1 --only host.ssh -i bare.yaml`;
    const script = `exec timeout -s INT 50 script -qec "stty cols 80 rows 24; exec ${commandLine}" /dev/null`;
    const { child, ended } = sandbox.command(['/bin/sh', '-c', script], { TERM: 'xterm', SHELL: '/bin/sh' });
    let seen = '';
    child.stdout.on('data', (text: string) => {
      if (!child.killed && (seen += text).includes('poll 3,')) child.kill('SIGINT');
    });
    const { stdout } = await ended;
    const frames = stdout.split('\u001b[H').slice(1);
    expect(frames.length).toBeGreaterThan(1);
    expect(frames[0]).toContain('poll 1,');
    expect(frames[1]).toContain('poll 2,');
    expect(frames[1]).toContain('The cluster is healthy.');
  });
});

// The local demo: interrupted and resumed, run twice, inspected by every command and in a browser, and removed completely.
// @module-tag mvn
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { expectDocumented } from '../cli/documented.js';
import { CliSandbox, parseDocument, type CliResult, type CliProcess } from '../cli/cli-process.js';
import { browse, findInPath } from '../support/clients/browser.js';
import { freePort } from '../support/runner/ports.js';
import { waitUntil } from '../support/runner/wait-until.js';

interface Service {
  readonly host: string;
  readonly component: string;
  readonly state: string;
  readonly pid: number | null;
}

interface Result {
  readonly inventory: string;
  readonly changes: number;
  readonly actions: readonly { readonly kind: string; readonly host: string; readonly outcome: string }[];
  readonly verify: { readonly sentence: string } | null;
  readonly services: readonly Service[];
}

const CHROMIUM = findInPath('chromium');
const KCAT = findInPath('kcat');
const missing = [...(CHROMIUM === undefined ? ['chromium'] : []), ...(KCAT === undefined ? ['kcat'] : [])];
/** Output directory for the dashboard screenshots. */
const REPORTS = fileURLToPath(new URL('../../reports/', import.meta.url));
const INTERVAL_MS = 2000;

describe.skipIf(process.platform !== 'linux')('the demo', () => {
  let sandbox: CliSandbox;
  let data: string;
  let env: NodeJS.ProcessEnv;
  let inventory = '';
  let lastSeen = Buffer.alloc(0);
  const lastSeenFile = (): string => join(sandbox.dir, 'state/fams-ops/demo/last-seen.json');

  beforeAll(() => {
    sandbox = new CliSandbox();
    // Not under the temp directory, because storing cluster data there causes a warning.
    data = mkdtempSync(join(homedir(), '.fams-demo-'));
    env = {
      HOME: homedir(),
      XDG_DATA_HOME: data,
      XDG_STATE_HOME: join(sandbox.dir, 'state'),
      XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'),
    };
  });
  afterAll(async () => {
    await demo('--down').ended;
    rmSync(data, { recursive: true, force: true });
    sandbox.remove();
  });

  const demo = (...args: readonly string[]): CliProcess => sandbox.start(['demo', '--json', ...args], env);
  const runCommand = (...args: readonly string[]): Promise<CliResult> => sandbox.start([...args, '-i', inventory, '--json'], env).ended;
  const resultOf = (ended: CliResult): Result => parseDocument(ended).result as unknown as Result;
  const services = async (): Promise<readonly Service[]> => resultOf(await runCommand('status')).services;
  const running = (found: readonly Service[]): number => found.filter((one) => one.state === 'running').length;

  it('resumes after Ctrl-C', async () => {
    const first = demo();
    await first.says('== Start ');
    first.child.kill('SIGINT');
    const interrupted = await first.ended;
    expect([interrupted.code, parseDocument(interrupted).error?.code], interrupted.stderr).toEqual([130, 'INTERRUPTED']);
    const second = await demo().ended;
    expect(second.code, second.stdout + second.stderr).toBe(0);
    inventory = resultOf(second).inventory;
    expect(resultOf(second).changes).toBeGreaterThan(0);
    expectDocumented('demo', parseDocument(second).result);
  });

  it('runs all services on three nodes', async () => {
    const found = await services();
    expect(found.map(({ host, component }) => `${host} ${component}`).toSorted()).toEqual([
      ...['n1 calculator', 'n1 kafka', 'n1 spark-master', 'n1 spark-worker', 'n1 zookeeper'],
      ...['n2 kafka', 'n2 zookeeper'],
      ...['n3 kafka', 'n3 producer', 'n3 zookeeper'],
    ]);
    expect(running(found)).toBe(10);
  });

  it('changes nothing when it is run again', async () => {
    const before = await services();
    const again = await demo().ended;
    expect([again.code, resultOf(again).changes], again.stdout + again.stderr).toEqual([0, 0]);
    expect(await services()).toEqual(before);
  });

  it('supports every command, with the results that docs/reference/json.md describes', async () => {
    for (const [command = '', ...args] of [
      ['plan'],
      ['provision'],
      ['check'],
      ['verify', '--all'],
      ['status'],
      ['launch'],
      ['hot', '--once'],
      ['logs', 'kafka', '--lines', '2'],
      ['exec', 'true'],
      ['bundle', '--offline'],
      ['unlock'],
      ['start'],
      ['diag', '--output', 'diag.tar.gz'],
    ]) {
      const ended = await runCommand(command, ...args);
      expect(ended.code, `${command}: ${ended.stdout}${ended.stderr}`).toBe(0);
      expectDocumented(command, parseDocument(ended).result);
    }
  });

  const inBrowser = 'shows a burst on the dashboard within two batches, without a reload';
  it.skipIf(missing.length > 0)(missing.length === 0 ? inBrowser : `${inBrowser} (missing: ${missing.join(', ')})`, async () => {
    const url = `http://127.0.0.1:${await freePort('127.0.0.1')}/`;
    const server = sandbox.start(['hot', '--web', new URL(url).host, '-i', inventory], env);
    onTestFinished(() => void server.child.kill('SIGKILL'));
    await waitUntil('the dashboard', 30_000, async () => (await fetch(url)).ok || 'HTTP error');
    const browsing = await browse(url, CHROMIUM ?? '');
    onTestFinished(() => browsing.close());
    const { page, problems, requests } = browsing;
    const first = page.locator('#hot-rows tr:first-child th.name bdi');
    await first.waitFor({ timeout: 120_000 });
    // A reload would clear this variable.
    await page.evaluate('globalThis.untouched = true');
    expect(await page.title()).toContain('Hot list');

    // This name would be rendered as markup if the dashboard did not escape it.
    const name = '/news/<b>burst</b>?a=1&b=<img src=x>';
    expect(await first.textContent()).not.toBe(name);
    const lines = sandbox.write('burst.txt', `${name}|5|10|1\n`.repeat(120));
    const brokers = (parseDocument(await runCommand('client-config')).result as unknown as { readonly brokers: string }).brokers;
    const flags = ['api.version.request=false', 'broker.version.fallback=0.8.2.1', 'topic.request.required.acks=-1'].flatMap((x) => [
      '-X',
      x,
    ]);
    const startedAt = Date.now();
    const sent = await sandbox.command([KCAT ?? '', '-b', brokers, '-P', '-t', 'user-behavior-topic', ...flags, '-l', lines]).ended;
    const acknowledged = Date.now();
    expect(sent.code, sent.stderr).toBe(0);
    await waitUntil('the burst page to rank first', 120_000, async () => {
      const leader = await first.textContent();
      return leader === name || `${String(leader)} in the batch of ${String(await page.locator('#hot-batch').getAttribute('data-time'))}`;
    });
    const batch = Date.parse((await page.locator('#hot-batch').getAttribute('data-time')) ?? '');
    const after = (from: number): number => Math.max(0, Math.ceil((batch - from) / INTERVAL_MS));
    console.log(`first in batch ${after(startedAt)} after the burst began, ${after(acknowledged)} after it was acknowledged`);
    expect(after(acknowledged)).toBeLessThanOrEqual(2);
    expect(await page.evaluate('globalThis.untouched')).toBe(true);
    expect(await page.locator('main img, main b').count()).toBe(0);

    const verdict = page.locator('#state');
    await waitUntil('a healthy status', 120_000, async () => {
      const status = await verdict.getAttribute('data-status');
      return status === 'ok' || `${String(status)}: ${await verdict.innerText()}`;
    });
    await page.locator('#link[data-state="live"]').waitFor({ timeout: 60_000 });
    // The chart shows gains per minute, so its first point needs a minute of hot lists.
    await page.locator('#hot-chart canvas').waitFor({ timeout: 180_000 });
    mkdirSync(REPORTS, { recursive: true });
    // Skip the animations, so that the screenshots show the rows in their final positions.
    const animations = 'disabled';
    await page.screenshot({ path: join(REPORTS, 'hot-page.png'), animations });
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.screenshot({ path: join(REPORTS, 'hot-page-dark.png'), animations });
    await page.setViewportSize({ width: 390, height: 844 });
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBe(0);
    await page.screenshot({ path: join(REPORTS, 'hot-page-phone.png'), fullPage: true, animations });
    expect(problems).toEqual([]);
    expect(requests.filter((one) => !one.startsWith(url))).toEqual([]);

    server.child.kill('SIGINT');
    expect((await server.ended).code).toBe(0);
    await page.locator('#link[data-state="away"]').waitFor();
    expect(await verdict.getAttribute('data-status')).toBe('unknown');
  });

  it('stops, starts and restarts one broker', async () => {
    for (const [verb = '', count] of [
      ['stop', 9],
      ['start', 10],
      ['restart', 10],
    ] as const) {
      const ended = await runCommand(verb, 'kafka', '--limit', 'n2');
      expect(ended.code, ended.stdout + ended.stderr).toBe(0);
      // A restarted broker also gets a preferred leader election, which is not a service action.
      const serviceActions = resultOf(ended).actions.filter(({ kind }) => kind !== 'elect');
      expect(serviceActions).toMatchObject([{ kind: `service-${verb}`, host: 'n2', outcome: 'changed' }]);
      expectDocumented(verb, parseDocument(ended).result);
      expect(running(await services())).toBe(count);
    }
  });

  it('removes its processes and directories with --down', async () => {
    const pids = (await services()).flatMap(({ pid }) => (pid === null ? [] : [pid]));
    expect(pids).toHaveLength(10);
    lastSeen = readFileSync(lastSeenFile());
    const down = await demo('--down').ended;
    expect([down.code, parseDocument(down).result], down.stderr).toEqual([0, { inventory, removed: true }]);
    expect(pids.filter((pid) => existsSync(`/proc/${pid}`))).toEqual([]);
    expect(readdirSync(join(data, 'fams-ops'))).toEqual([]);
    expect((await demo('--down').ended).code).toBe(0);
  });

  it('starts again although this machine remembers a demo that was deleted by hand', async () => {
    writeFileSync(lastSeenFile(), lastSeen);
    const again = await demo().ended;
    expect(again.code, again.stdout + again.stderr).toBe(0);
  });
});

// The dashboard as served by `hot --web` and `web`, for a cluster with no running services.
import { once } from 'node:events';
import { chmodSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { withDefaultFlagValue } from '../../src/cli/flags.js';
import { renderDemoInventory } from '../../src/inventory/local.js';
import { freePort } from '../support/runner/ports.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { CliSandbox, parseDocument, type CliProcess } from './cli-process.js';

let sandbox: CliSandbox;
beforeAll(() => {
  sandbox = new CliSandbox();
  sandbox.write('bare.yaml', renderDemoInventory({ name: 'bare', root: sandbox.dir, addresses: ['127.0.0.1'] }));
  // Nothing listens on port 1.
  sandbox.write('shut.yaml', 'cluster: shut\nssh: { port: 1 }\nhosts: [127.0.0.1]\n');
});
afterEach(() => {
  sandbox.killChildren();
});
afterAll(() => {
  sandbox.remove();
});

const hot = (...args: readonly string[]): CliProcess => sandbox.start(['hot', ...args, '-i', 'bare.yaml']);

async function firstLine({ child, ended }: CliProcess): Promise<string> {
  for await (const line of createInterface({ input: child.stdout })) return line;
  throw new Error(`exited without output: ${(await ended).stderr}`);
}

/** Reconnects to the event stream until its first event satisfies the predicate, and returns that event. */
async function waitForInitialEvent(url: string, predicate: (initialEvent: string) => boolean): Promise<string> {
  let initialEvent = '';
  await waitUntil('the initial dashboard event', 60_000, async () => {
    const { body } = await fetch(`${url}events`);
    initialEvent = '';
    for await (const part of body ?? []) {
      initialEvent += Buffer.from(part as Uint8Array).toString();
      if (initialEvent.includes('\n\n')) break;
    }
    return predicate(initialEvent) || initialEvent;
  });
  return initialEvent;
}

describe('hot --web', () => {
  it('serves the dashboard with findings and errors, and exits with 0 on Ctrl-C', async () => {
    const port = await freePort('127.0.0.1');
    const running = hot('--web', `127.0.0.1:${port}`);
    const url = `http://127.0.0.1:${port}/`;
    expect(await firstLine(running)).toBe(`Today's hot topics: ${url}  (Ctrl-C to exit)`);
    expect(await (await fetch(url)).text()).toContain('<title>fams-ops</title>');
    const initialEvent = await waitForInitialEvent(
      url,
      (text) =>
        /"state":\{"seen":\{"status":"(crit|warn|unknown)"/.test(text) && text.includes('"hot":{"failure":"Could not read the hot list'),
    );
    expect(initialEvent).toContain('"home":"hot"');
    expect(initialEvent).toContain('"id":"zookeeper.quorum"');
    running.child.kill('SIGINT');
    const { code, stderr } = await running.ended;
    expect([code, stderr]).toEqual([0, expect.stringContaining('Could not read the hot list')]);
    await expect(fetch(url)).rejects.toThrow();
  });

  it('prints one document with the URL with --json', async () => {
    const running = hot('--web=127.0.0.1:0', '--json');
    const doc = JSON.parse(await firstLine(running)) as { readonly result: { readonly url: string } };
    expect(doc).toMatchObject({ schemaVersion: 1, command: 'hot', cluster: 'bare', ok: true });
    expect((await fetch(doc.result.url)).status).toBe(200);
    running.child.kill('SIGTERM');
    const { code, stdout } = await running.ended;
    expect([code, stdout.trim().split('\n').length]).toEqual([0, 1]);
  });

  it('warns when listening on all interfaces', async () => {
    const running = hot('--web', '0.0.0.0:0');
    await firstLine(running);
    running.child.kill('SIGINT');
    expect((await running.ended).stderr).toContain('warning: The dashboard is listening on all interfaces without authentication or TLS');
  });

  it.each([
    ['a port without an address', ['--web', '8090'], 'Invalid listen address "8090": expected ADDRESS:PORT.'],
    ['an empty address', ['--web='], 'Invalid listen address ""'],
    ['a non-local address', ['--web', '192.0.2.1:8090'], '"192.0.2.1" is not an address of this machine'],
    ['--once together with --web', ['--once', '--web'], '--once'],
  ])('rejects %s with exit code 2', async (_, args, what) => {
    const { code, stdout, stderr } = await hot(...args).ended;
    expect([code, stdout, stderr]).toEqual([2, '', expect.stringContaining(what)]);
    expect(stderr).toContain('  do: ');
  });

  it('exits with 1 and a remedy when the port is in use', async () => {
    const other = createServer().listen(0, '127.0.0.1');
    onTestFinished(() => void other.close());
    await once(other, 'listening');
    const { port } = other.address() as AddressInfo;
    const { code, stdout, stderr } = await hot(`--web=127.0.0.1:${port}`).ended;
    expect([code, stdout]).toEqual([1, '']);
    expect(stderr).toMatch(/^error: Port \d+ on 127\.0\.0\.1 is already in use\.\n {2}at: --web .*\n {2}do: Choose/);
  });

  it('exits with 4 when no host is reachable', async () => {
    const running = sandbox.start(['hot', '--web', '127.0.0.1:0', '--json', '-i', 'shut.yaml']);
    const { code, stdout } = await running.ended;
    const [, last = ''] = stdout.trim().split('\n');
    expect([code, JSON.parse(last)]).toMatchObject([4, { ok: false, error: { exitCode: 4 } }]);
    expect((await sandbox.run('hot', '--json', '-i', 'shut.yaml')).code).toBe(4);
    expect(parseDocument(await sandbox.run('hot', '--once', '--json', '-i', 'shut.yaml')).error?.exitCode).toBe(4);
  });
});

describe('web', () => {
  it('serves the dashboard, opens a browser with --open, and exits with 0 on Ctrl-C', async () => {
    const opened = join(sandbox.dir, 'opened');
    sandbox.write('xdg-open', `#!/bin/sh\necho "$1" >'${opened}'\n`);
    chmodSync(join(sandbox.dir, 'xdg-open'), 0o755);
    const env = { PATH: `${sandbox.dir}:${process.env['PATH'] ?? ''}` };
    const running = sandbox.start(['web', '127.0.0.1:0', '--open', '-i', 'bare.yaml'], env);
    const [, url = ''] = /^Cluster dashboard: (\S+) {2}\(Ctrl-C to exit\)$/.exec(await firstLine(running)) ?? [];
    const initialEvent = await waitForInitialEvent(url, (text) => text.includes('"hosts":{"seen"'));
    expect(initialEvent).not.toContain('"home"');
    await waitUntil('the browser', 5000, () => Promise.resolve(existsSync(opened) || 'not opened'));
    expect(readFileSync(opened, 'utf8').trim()).toBe(url);
    running.child.kill('SIGINT');
    expect((await running.ended).code).toBe(0);
  });

  it('follows the inventory, and keeps the last valid version while it is invalid', { tags: ['linux'] }, async () => {
    const write = (name: string, lastHost: string, more = ''): void => {
      const text = renderDemoInventory({ name, root: sandbox.dir, addresses: ['127.0.0.1'] });
      sandbox.write('edited.yaml', text.replace('name: n3', `name: ${lastHost}`) + more);
    };
    write('edited', 'n3');
    const running = sandbox.start(['web', '127.0.0.1:0', '--json', '-i', 'edited.yaml']);
    const [url = ''] = /http:[^"]+/.exec(await firstLine(running)) ?? [];
    // The hosts are polled only while there is a viewer.
    const viewer = await fetch(`${url}events`);
    const waitFor = (...parts: readonly string[]) => waitForInitialEvent(url, (text) => parts.every((part) => text.includes(part)));
    await waitFor('"n3":{');

    write('edited', 'n4', 'topcis: []\n');
    const invalid = await waitFor('"problems":["edited.yaml:', 'topcis');
    expect([invalid.includes('"n3":{'), invalid.includes('"n4":{')]).toEqual([true, false]);

    write('renamed', 'n4');
    expect(await waitFor('"cluster":"renamed"', '"n4":{')).not.toMatch(/"problems"|"n3":\{/);

    rmSync(join(sandbox.dir, 'edited.yaml'));
    await waitFor('Cannot read the inventory: no such file', '"n4":{');
    await viewer.body?.cancel();
    running.child.kill('SIGINT');
    const { code, stderr } = await running.ended;
    expect([code, stderr]).toEqual([0, expect.stringContaining('The dashboard keeps the last valid version.')]);
  });

  it('shows an example for an invalid address', async () => {
    const { code, stderr } = await sandbox.start(['web', '8090', '-i', 'bare.yaml']).ended;
    expect([code, stderr]).toEqual([2, expect.stringContaining('do: Use a value such as fams-ops web 127.0.0.1:8090')]);
  });
});

describe('a flag with an optional value', () => {
  it.each([
    [['--web'], ['--web=x']],
    [
      ['--web', '--json'],
      ['--web=x', '--json'],
    ],
    [
      ['-i', 'f', '--web', '-i'],
      ['-i', 'f', '--web=x', '-i'],
    ],
    [
      ['--web', '1:2'],
      ['--web', '1:2'],
    ],
    [['--web=1:2'], ['--web=1:2']],
  ])('gets its default only if the value is omitted: %j', (typed, expected) => {
    expect(withDefaultFlagValue(typed, '--web', 'x', /^[^-]/)).toEqual(expected);
  });
});

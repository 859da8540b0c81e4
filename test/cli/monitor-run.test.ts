// The monitor's loop as a process, with a host that refuses connections and receivers on loopback.
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { anyResult, runStep, type Step } from '../../src/features/monitor/live/steps.js';
import { MockReceiver } from '../support/monitor/receiver.js';
import { CLI_PATH, CliSandbox, type CliProcess } from './cli-process.js';

const POLL = { timeout: 180_000 };
const INVENTORY = `cluster: shop
hosts: [127.0.0.1]
ssh: { port: 1 }
monitor:
  notify: [{ type: webhook, urlEnv: STEADY }, { type: slack, urlEnv: FLAKY }]
  heartbeatEnv: HEARTBEAT
  every: 1s
  wait: { critical: 0s }
`;
const sandbox = new CliSandbox();
const server = new MockReceiver();
const env: NodeJS.ProcessEnv = {};

const start = (): CliProcess => sandbox.start(['monitor', 'run', '-i', 'fams.yaml'], env);
const titlesAt = (name: string): readonly string[] =>
  server.requests
    .filter(({ url }) => url === `/${name}-token`)
    .map(({ body }) => /\] (\w+) .*?\((\w+\.\w+)\)/.exec(body)?.slice(1).join(' ') ?? '');

beforeAll(async () => {
  const origin = await server.start();
  for (const name of ['STEADY', 'FLAKY', 'HEARTBEAT']) env[name] = `${origin}/${name}-token`;
  sandbox.write('fams.yaml', INVENTORY);
});
afterAll(() => {
  sandbox.remove();
  server.stop();
});

it('names the variables that it lacks', async () => {
  const { code, stderr } = await sandbox.run('monitor', 'run', '-i', 'fams.yaml');
  expect([code, stderr]).toEqual([2, expect.stringContaining('STEADY, FLAKY, HEARTBEAT')]);
});

it(
  'tells each receiver once, through an outage of one, kill -9 and an invalid inventory',
  { timeout: 600_000, tags: ['linux'] },
  async () => {
    server.answer = ({ url }) => (url.includes('FLAKY') ? [503, url] : [200, 'ok']);
    const first = start();
    await first.says('sent to webhook');
    await first.says('HTTP 503');
    expect((await start().ended).code).toBe(5);
    const status = await sandbox.run('monitor', 'status', '-i', 'fams.yaml');
    expect([status.code, status.stdout]).toEqual([3, expect.stringMatching(/failing: HTTP 503.*host\.ssh/s)]);
    // Its own memory. Another 55 MB are pages of the Node binary, which processes share.
    const memory = readFileSync(`/proc/${String(first.child.pid)}/status`, 'utf8');
    expect(Number(/^RssAnon:\s*(\d+)/m.exec(memory)?.[1]) * 1024).toBeLessThan(55e6);
    // A request that is still on its way would be accepted, and the killed monitor could not record that.
    await new Promise<void>((resolve) => {
      server.answer = () => {
        resolve();
        return null;
      };
    });
    first.child.kill('SIGKILL');
    expect((await first.ended).stderr + status.stdout).not.toContain('-token');

    server.answer = () => [200, 'ok'];
    sandbox.write('fams.yaml', `${INVENTORY}newerKey: 1\n`);
    const second = start();
    await expect.poll(() => titlesAt('STEADY'), POLL).toHaveLength(2);
    sandbox.write('fams.yaml', INVENTORY);
    const expected = ['CRITICAL host.ssh', 'CRITICAL monitor.check', 'RESOLVED monitor.check'];
    await expect.poll(() => ['STEADY', 'FLAKY', 'HEARTBEAT'].map(titlesAt), POLL).toEqual([expected, expected, []]);
    second.child.kill('SIGTERM');
    expect((await second.ended).code).toBe(0);
    expect((await sandbox.run('monitor', 'status', '-i', 'fams.yaml')).code).toBe(1);
  },
);

it('sends nothing from a child process whose loop was killed, because the next start would repeat it', async () => {
  const step: Step = {
    kind: 'message',
    receiver: { type: 'webhook', urlEnv: 'STEADY' },
    message: { cluster: 'shop', machine: 'orphan', notices: [], headlines: {}, remaining: [] },
  };
  const { signal } = await execa(process.execPath, [CLI_PATH, 'monitor', 'run', '--json', '-i', 'fams.yaml', '--step'], {
    cwd: sandbox.dir,
    env: { ...sandbox.env, ...env },
    extendEnv: false,
    input: `${JSON.stringify(step)}\n`,
    detached: true,
    reject: false,
  });
  expect([server.requests.filter(({ body }) => body.includes('orphan')).length, signal]).toEqual([0, 'SIGKILL']);
});

it.each([
  ['has vanished', 'lost+found'],
  ['has no backup of the old primary', 'cluster-west'],
])('copies no directory off site that %s', async (reason, subdirectory) => {
  const directory = join(sandbox.dir, reason);
  mkdirSync(join(directory, subdirectory), { recursive: true });
  const backup = { directory, everyMs: 1, keepMs: null, exclude: [], reserveBytes: null, restic: true };
  const { error } = await runStep(
    { kind: 'off-site', backup, cluster: 'shop', directories: [directory], creates: true, prunes: false },
    anyResult,
    { inventory: 'fams.yaml', deadlineMs: POLL.timeout },
    { node: process.execPath, script: CLI_PATH, env: { HOME: sandbox.dir }, cwd: sandbox.dir, signal: new AbortController().signal },
  );
  expect(error?.message).toContain(reason);
});

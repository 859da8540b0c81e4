// Commands with an inventory that has includes and an envFile, without a cluster.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { start } from '../support/fakes/ssh-fixtures.js';
import { MockReceiver } from '../support/monitor/receiver.js';
import { CliSandbox } from './cli-process.js';

const sandbox = new CliSandbox();
afterAll(() => sandbox.remove());

const HEAD = 'cluster: shop\nhosts: [127.0.0.1]\n';

it('render --merged prints one file, with numbers as written and the origin of each included part', async () => {
  sandbox.write('base.yaml', 'topics:\n  - name: orders\n    config: { retention.ms: 9223372036854775807 }\n  - name: stock\n');
  sandbox.write('top.yaml', `include: base.yaml\n${HEAD}topics: [{ name: orders, partitions: 12 }]\n`);
  expect((await sandbox.run('render', '--merged', '-i', 'top.yaml')).stdout).toBe(`topics:
  - name: orders
    # base.yaml:3
    config:
      retention.ms: 9223372036854775807
    partitions: 12
  # base.yaml:4
  - name: stock
cluster: shop
hosts:
  - 127.0.0.1
`);
});

it('client-config --format librdkafka needs no user on an open cluster, and replaces only its own file', async () => {
  const write = () => sandbox.run('client-config', '--format', 'librdkafka', '-i', sandbox.write('open.yaml', HEAD));
  await write();
  expect((await write()).stdout).toMatch(/export FAMS_OPS_KAFKA_CONFIG=.*shop\.librdkafka\.json[^]*call assign\(\)/);
  expect(JSON.parse(readFileSync(join(sandbox.dir, 'shop.librdkafka.json'), 'utf8'))).toEqual({
    'bootstrap.servers': '127.0.0.1:9092',
    'api.version.request': 'false',
    'broker.version.fallback': '0.8.2.1',
  });
  sandbox.write('shop.librdkafka.json', '{ "bootstrap.servers": "a", "group.id": "mine" }');
  expect((await write()).stderr).toContain('was not generated');
});

it("logs in with the envFile's SSH password, and never with that of the shell", { tags: ['linux'] }, async () => {
  const server = await start({ methods: ['password'], password: 'right-password' });
  sandbox.write('ssh.yaml', `${HEAD}envFile: ssh.env\nssh: { port: ${server.port}, user: fams, passwordEnv: PW, knownHosts: accept-new }`);
  const exec = (PW: string) => sandbox.start(['exec', '-i', 'ssh.yaml', '--', 'true'], { PW }).ended;
  sandbox.write('ssh.env', 'PW=right-password');
  expect(await exec('stale')).toMatchObject({ code: 0 });
  sandbox.write('ssh.env', '');
  const { code, stderr } = await exec('right-password');
  expect([code, stderr]).toEqual([4, expect.stringContaining('ssh.env lacks PW')]);
});

it("the monitor sends to the envFile's receiver, and keeps its URL out of its state", { timeout: 180_000 }, async () => {
  const receiver = new MockReceiver();
  const origin = await receiver.start();
  onTestFinished(() => receiver.stop());
  sandbox.write('alerts.yaml', 'monitor: { notify: [{ type: webhook, urlEnv: HOOK }], every: 1s, wait: { critical: 0s } }');
  sandbox.write('watched.yaml', `${HEAD}ssh: { port: 1 }\ninclude: alerts.yaml\nenvFile: watched.env`);
  const run = () => sandbox.start(['monitor', 'run', '-i', 'watched.yaml'], { HOOK: `${origin}/staging-token` });
  sandbox.write('watched.env', '');
  expect((await run().ended).stderr).toMatch(/Add them to\s.*watched\.env/);
  sandbox.write('watched.env', `HOOK=${origin}/production-token`);
  const monitor = run();
  await monitor.says('sent to webhook');
  monitor.child.kill('SIGTERM');
  await monitor.ended;
  expect([...new Set(receiver.requests.map(({ url }) => url))]).toEqual(['/production-token']);
  expect(await sandbox.shell('grep -rl production-token .local')).toMatchObject({ code: 1 });
});

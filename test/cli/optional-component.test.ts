// A component that src/ does not know, in the commands that need no host. test/cluster/optional-component.test.ts runs it.
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { buildCliWithHeartbeat } from '../support/heartbeat/build.js';
import { CLI_PATH, CliSandbox, parseDocument, type CliResult } from './cli-process.js';

const KAFKA_4 = 'cluster: fams\nkafka: { version: 4.4.0 }\nmetrics: true\nclients: [127.9.0.0/16]\n';
const WITH_ROLE = 'hosts: [127.0.0.1, { address: 127.0.0.2, roles: [heartbeat] }]\n';

let sandbox: CliSandbox;
let extended: string;
beforeAll(async () => {
  sandbox = new CliSandbox();
  mkdirSync(join(sandbox.dir, 'cli'));
  extended = await buildCliWithHeartbeat(join(sandbox.dir, 'cli'));
});
afterAll(() => {
  sandbox.remove();
});

const run = (program: string, inventory: string, ...args: readonly string[]): Promise<CliResult> =>
  sandbox.command([process.execPath, program, ...args, '-i', sandbox.write('fams.yaml', inventory)]).ended;

it('changes no file of a cluster that does not list its role', async () => {
  const render = async (program: string): Promise<unknown> =>
    parseDocument(await run(program, `${KAFKA_4}hosts: [127.0.0.1]\n`, 'render', '--output', 'out', '--json')).result?.['files'];
  const files = await render(CLI_PATH);
  expect(files).toContainEqual(expect.objectContaining({ host: '127.0.0.1' }));
  expect(await render(extended)).toEqual(files);
});

it('has its ports in the firewall rules, with only the metrics port open to clients', async () => {
  const { stdout } = await run(
    extended,
    `${KAFKA_4}${WITH_ROLE}heartbeat: { ports: { http: 8100 } }\n`,
    'firewall',
    '--limit',
    '127.0.0.2',
  );
  expect(stdout).toContain('ip saddr 127.9.0.0/16 tcp dport { 9499 } accept\n    tcp dport { 8100, 9499 } drop');
});

it('is a scrape target on the port from its own key', async () => {
  await run(extended, KAFKA_4.replace('true', '{ heartbeatPort: 9600 }') + WITH_ROLE, 'monitor', '-o', 'monitor');
  expect(readFileSync(join(sandbox.dir, 'monitor/prometheus-scrape.yaml'), 'utf8')).toContain('127.0.0.2:9600');
});

it('is refused on a Kafka release that it does not support', async () => {
  const { code, stderr } = await run(extended, `cluster: fams\n${WITH_ROLE}`, 'render', '--output', 'refused');
  expect([code, stderr]).toEqual([2, expect.stringContaining('not available with this Kafka release')]);
});

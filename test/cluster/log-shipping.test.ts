// The rsyslog config of docs/hot-list.md loses no line while Kafka is down. The broker is librdkafka's mock, on loopback.
// @module-tag kcat
// @module-tag rsyslogd
import { execFileSync, spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { findInPath } from '../../scripts/tools.mjs';
import { manualBlock } from '../support/clients/web-server.js';
import { freePort } from '../support/runner/ports.js';
import { waitUntil } from '../support/runner/wait-until.js';

const LOOPBACK = '127.0.0.1';
const TOPIC = 'user-behavior-topic';
/** More than rsyslog keeps in memory. */
const BACKLOG = 60_000;
/** rsyslog reports on its queues every second, and a full queue of an action discards a line every two. */
const REPORTS = 10;

function start(program: string, args: readonly string[]): { readonly output: string } {
  const child: ChildProcessWithoutNullStreams = spawn(program, args);
  const seen = { output: '' };
  child.stderr.on('data', (chunk: Buffer) => (seen.output += chunk.toString()));
  onTestFinished(async () => {
    if (child.kill('SIGKILL')) await once(child, 'exit');
  });
  return seen;
}

/** The mock chooses its own port, so `port` forwards to it. */
async function startBroker(port: number): Promise<string> {
  const mock = start('kcat', ['-P', '-t', TOPIC, '-b', `${LOOPBACK}:1`, '-X', 'test.mock.num.brokers=1']);
  const portOfMock = (): number => Number(/replaced with 127\.0\.0\.1:(\d+)/.exec(mock.output)?.[1] ?? 0);
  await waitUntil('the mock broker', 60_000, () => Promise.resolve(portOfMock() > 0 || mock.output));
  const server = createServer((client) => pipeline(client, connect(portOfMock(), LOOPBACK), client, () => client.destroy()));
  onTestFinished(() => void server.close());
  await once(server.listen(port, LOOPBACK), 'listening');
  return `${LOOPBACK}:${portOfMock()}`;
}

it('keeps a backlog while Kafka is down, and then delivers every line', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'fams-ops-rsyslog-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const port = await freePort(LOOPBACK);
  const config = manualBlock('omkafka')
    .replace(/broker=.*?pem"\]/s, `broker=["${LOOPBACK}:${port}"] confParam=["enable.idempotence=true"]`)
    .replace('/var/log/nginx', dir);
  const stats = join(dir, 'stats.log');
  const lines = [
    `global(workDirectory="${dir}" processInternalMessages="on")`,
    `module(load="impstats" interval="1" log.syslog="off" log.file="${stats}")`,
    config,
    `syslog.* ${dir}/rsyslog.log`,
  ];
  writeFileSync(join(dir, 'rsyslog.conf'), `${lines.join('\n')}\n`);
  let count = 0;
  const append = (length: number): void =>
    appendFileSync(join(dir, 'access.log'), Array.from({ length }, () => `line ${(count += 1)}\n`).join(''));
  // Ubuntu's AppArmor profile lets the program at its usual path read no config in a temporary directory.
  copyFileSync(findInPath('rsyslogd') ?? 'rsyslogd', join(dir, 'rsyslogd'));
  start(join(dir, 'rsyslogd'), ['-n', '-f', join(dir, 'rsyslog.conf'), '-i', join(dir, 'rsyslog.pid')]);
  // Until omkafka has noticed the outage, it hands every line to librdkafka's own queue.
  await waitUntil('rsyslog to notice the outage', 120_000, async () => {
    append(1);
    const messages = await readFile(join(dir, 'rsyslog.log'), 'utf8');
    return messages.includes('suspended') || messages;
  });
  append(BACKLOG);
  const reportsOfBacklog = (): number => readFileSync(stats, 'utf8').match(/(?:omkafka queue|hot-list): \S+ size=\d{3}/g)?.length ?? 0;
  await expect.poll(reportsOfBacklog, { timeout: 120_000 }).toBeGreaterThan(REPORTS);
  expect(/^.* full=[1-9].*$/m.exec(readFileSync(stats, 'utf8'))?.[0], 'a queue has overflowed').toBeUndefined();

  const broker = await startBroker(port);
  const delivered = (): number =>
    new Set(execFileSync('kcat', ['-C', '-b', broker, '-t', TOPIC, '-e', '-q'], { encoding: 'utf8' }).match(/^line \d+$/gm)).size;
  await expect.poll(delivered, { timeout: 150_000, interval: 3000 }).toBe(count);
});

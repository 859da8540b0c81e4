// The timeout for a calculator that is waiting for cores.
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { createCalculatorRuntime, SparkCoreWaitTimeout } from '../../../../src/features/streaming/calculator/live.js';
import { waitUntil } from '../../../../src/apply/wait.js';
import { querySparkMaster } from '../../../../src/features/streaming/spark/live/masters.js';
import { openTcp } from '../../../../src/hosts/tcp.js';
import type { LiveCluster } from '../../../../src/model/live.js';
import type { StreamingJobState } from '../../../../src/model/streaming.js';
import { STANDBY, streamingCluster } from '../../../support/fixtures/evidence-streaming.js';

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
});

const HEALTHY = readFileSync(new URL('../spark/fixtures/healthy.json', import.meta.url), 'utf8');

async function live(page = HEALTHY): Promise<LiveCluster> {
  const server = createServer((_request, response) => response.end(page));
  servers.push(server);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const signal = new AbortController().signal;
  return {
    signal,
    isReachable: () => true,
    session: () => {
      throw new Error('unexpected session');
    },
    dial: (_host, _port, deadlineMs) => openTcp('127.0.0.1', port, { deadlineMs, signal }),
  };
}

const replies = (...states: readonly string[]) => states.map((state, i) => ({ host: `n${i}`, state: { ...STANDBY, state }, reason: '' }));

it('expires after 45 s of waiting, and resets whenever a calculator is active', async () => {
  const net = await live();
  const timeout = new SparkCoreWaitTimeout(querySparkMaster);
  const poll = (at: number, ...states: readonly string[]): Promise<void> =>
    timeout.throwIfExpired(replies(...states), streamingCluster, net, at);
  await poll(0, 'waiting-for-cores', 'standby');
  await poll(44_000, 'waiting-for-cores', 'standby');
  await poll(44_500, 'waiting-for-cores', 'counting');
  await poll(45_000, 'waiting-for-cores', 'standby');
  await poll(89_000, 'waiting-for-cores', 'standby');
  await expect(poll(90_000, 'waiting-for-cores', 'standby')).rejects.toMatchObject({
    code: 'NOT_READY',
    message:
      'The calculator on n0 is waiting for cores: it requests 2 (with 512m of memory per executor); 2 of 2 cores are in use and no ' +
      'worker has more than 512 MiB free; applications: app-20261127134531-0000 (Web Page Popularity Value Calculator) RUNNING.',
  });
});

it('waits longer for a worker that the master has dropped, and then does not blame an application', async () => {
  const net = await live(HEALTHY.replaceAll(/("state"\s*:\s*)"ALIVE"/g, '$1"DEAD"'));
  const timeout = new SparkCoreWaitTimeout(querySparkMaster);
  const poll = (at: number): Promise<void> => timeout.throwIfExpired(replies('waiting-for-cores'), streamingCluster, net, at);
  await poll(0);
  await poll(149_000);
  await expect(poll(150_000)).rejects.toMatchObject({ todo: [expect.stringContaining('why the master has no worker'), expect.anything()] });
});

describe('a calculator that starts slowly', () => {
  const appId = 'app-20261127134531-0000';
  const registering = { ...STANDBY, state: 'starting', reason: 'registering with the master' };
  const awaitingExecutor = { ...STANDBY, state: 'waiting-for-cores', appId, reason: 'no executor yet' };
  const firstBatch = { ...STANDBY, state: 'starting', appId };
  const counting = { ...STANDBY, state: 'counting', appId, batchTime: '2026-11-23T10:00:08Z' };

  /** Each state lasts 150 s, and the last one for ever. */
  async function waitThrough(...states: readonly StreamingJobState[]): Promise<string> {
    const net = await live();
    let now = 0;
    const clock = { now: () => now, sleep: (ms: number) => Promise.resolve(void (now += ms)) };
    const stateNow = () => states[Math.min(Math.floor(now / 150_000), states.length - 1)] ?? null;
    const runtime = createCalculatorRuntime({
      job: ({ instance }) => Promise.resolve({ host: instance.host.name, state: stateNow(), reason: '' }),
      master: querySparkMaster,
    });
    const gate = runtime.ready(streamingCluster, ['a', 'b']);
    return waitUntil({ ...gate, clock, signal: net.signal, sink: () => undefined, todo: [], poll: () => gate.poll(net, now) });
  }

  it('is awaited while it advances, and is not said to lack the cores that it holds itself', async () => {
    await expect(waitThrough(registering, awaitingExecutor, firstBatch, counting)).resolves.toBe('a: counting; b: counting');
  });

  it('times out when its executor never comes', async () => {
    await expect(waitThrough(registering, awaitingExecutor)).rejects.toMatchObject({ code: 'GATE_TIMEOUT' });
  });
});

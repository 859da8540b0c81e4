// The `check` command: preflight checks on local hosts, and their output.
// @module-tag linux
import { once } from 'node:events';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { report as reportOf } from '../views/verify-outcomes.js';
import type { CheckStatus, RemedyOrText } from '../../../src/model/check.js';
import { reads, remedy } from '../../../src/model/checks/remedy.js';
import { check, explainChecks } from '../../../src/flows/check.js';
import { formatPreflightResult, formatPreflightExplanations } from '../../../src/views/check.js';
import { featurePreflightChecks } from '../../../src/registry/preflight.js';
import { preflightChecks } from '../../../src/verify/preflight/checks.js';
import { ADDRESSES, localCluster } from './local-cluster.js';

const TIMEOUT_MS = 60_000;

it(
  'runs every check on every host without changing anything, and finds a port in use and existing data',
  { timeout: TIMEOUT_MS },
  async () => {
    const { dir, broker, options } = await localCluster();
    const otherServer = createServer().listen(broker, '127.0.0.2');
    await once(otherServer, 'listening');
    onTestFinished(() => void otherServer.close());
    mkdirSync(join(dir, '127.0.0.1', 'kafka-logs', 'orders-0'), { recursive: true });
    const { ok, exitCode, result } = await check(options);
    expect([ok, exitCode, result.status]).toEqual([false, 1, 'crit']);
    expect(new Set(result.checks.map(({ id }) => id))).toEqual(
      new Set([
        'host.ssh',
        ...preflightChecks.filter((one) => !featurePreflightChecks.includes(one)).map(({ id }) => id),
        'host.fsync',
        'host.disk',
        'host.clock',
        'host.boot',
        'host.public',
      ]),
    );
    const crits = result.checks.filter(({ status }) => status === 'crit').map(({ id, target, message }) => `${id} ${target}: ${message}`);
    expect(crits).toEqual(
      expect.arrayContaining([
        expect.stringMatching(
          new RegExp(`^host\\.ports-free 127\\.0\\.0\\.2: port ${broker} \\(kafka broker\\) is in use by .*pid ${process.pid}\\)`),
        ),
        expect.stringMatching(/^host\.data 127\.0\.0\.1\/kafka: .*orders-0/),
      ]),
    );
    expect(result.checks.filter(({ id }) => id === 'host.reach').map(({ status, message }) => `${status} ${message}`)).toEqual([
      'ok can reach 127.0.0.2 on 4 ports (1 in use)',
      'ok can reach 127.0.0.1 on 4 ports (0 in use)',
    ]);
    // host.fsync passes with advice if this machine's disk is slow or busy.
    const steady = result.checks.filter(({ id, status }) => id !== 'host.fsync' || status !== 'ok');
    expect(steady.filter(({ status, fix }) => (status === 'ok') !== (fix === ''))).toEqual([]);
    expect(readdirSync(join(dir, '127.0.0.1'))).toEqual(['kafka-logs']);
    expect(readdirSync(join(dir, '127.0.0.2'))).toEqual([]);
  },
);

it('rejects an unknown host in --limit', async () => {
  const { options } = await localCluster();
  await expect(check({ ...options, limit: ['127.0.0.3'] })).rejects.toThrow(/There is no host "127\.0\.0\.3"/);
});

it('reports an unreachable host once, and suggests the next command', () => {
  const report = (id: string, target: string, status: CheckStatus, message: string, fix: RemedyOrText = '') =>
    reportOf(status, id, target, message, fix);
  const checks = [
    report('host.ssh', 'n1', 'unknown', 'no answer'),
    report('host.java-fits', 'n1', 'unknown', 'no answer'),
    report('host.java-fits', 'n2', 'unknown', 'the host facts are unavailable'),
    report('host.ssh', 'n2', 'ok', 'connected in 3 ms'),
  ];
  const text = formatPreflightResult({ status: 'unknown', checks, sentence: 'One host could not be checked.' }, false);
  expect(text.match(/no answer/g)).toHaveLength(1);
  expect(text).toMatch(/host\.java-fits +n2/);
  const next = (fix: RemedyOrText) =>
    formatPreflightResult({ status: 'crit', checks: [report('host.home', 'n1', 'crit', 'x', fix)], sentence: 'No.' }, false, 'my.yaml')
      .split('\n')
      .at(-1);
  expect(next('Create it.')).toBe('Next: fams-ops check --explain host.home -i my.yaml');
  expect(next(remedy`Type ${reads('fams-ops exec -- date')}.`)).toBe('Next: fams-ops exec -i my.yaml -- date');
});

it('explains every check, and rejects an unknown check id', () => {
  const explained = explainChecks('host').result.checks;
  expect(explained.map(({ id }) => id)).toEqual([
    'host.ssh',
    ...preflightChecks.map(({ id }) => id),
    'host.fsync',
    'host.disk',
    'host.clock',
    'host.boot',
    'host.public',
  ]);
  expect(new Set(explained.map(({ id }) => id)).size).toBe(explained.length);
  expect(formatPreflightExplanations(explainChecks('host.reach').result.checks, 60)).toMatch(
    /^host\.reach: Hosts can reach each other\n {2}\S.*firewall/s,
  );
  expect(() => explainChecks('host.jav')).toThrow(/Unknown host check "host\.jav"/);
});

it('fails when it is aborted or the inventory is invalid', async () => {
  const { options } = await localCluster();
  await expect(check({ ...options, signal: AbortSignal.abort() })).rejects.toThrow();
  expect(ADDRESSES).toHaveLength(2);
  writeFileSync(options.inventory, 'cluster: here\n');
  await expect(check(options)).rejects.toThrow(/inventory/i);
});

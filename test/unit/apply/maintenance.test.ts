// The executor of exec --rolling on two hosts, with real supervisors and stand-in processes for the JVMs.
// @module-tag linux
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { maintenanceExecutor, type MaintenanceResult } from '../../../src/apply/executors/maintenance.js';
import { createAdmin } from '../../../src/kafka/live/generations.js';
import type { LiveCluster } from '../../../src/model/live.js';
import type { ActionOfKind, RiskName } from '../../../src/model/plan/action.js';
import { clusterFor } from '../../support/fixtures/facts.js';
import { TestService } from '../../support/fakes/test-service.js';
import { waitUntil } from '../../support/runner/wait-until.js';
import { systemClock } from '../../../src/util/clock.js';

const LONG = 180_000;

async function twoHosts() {
  const [a, b] = [new TestService('dash'), new TestService('dash')];
  for (const service of [a, b]) {
    onTestFinished(() => service.remove());
    service.runs('exec sleep 1000');
    await service.call('start');
  }
  const offline = clusterFor({ hosts: [a, b].map(({ host }, i) => ({ address: `h${i + 1}`, home: host.home })) });
  const resolved = { ...offline, cluster: { ...offline.cluster, name: 'test' } };
  const [first, second] = [a.host.session('h1'), b.host.session('h2')];
  onTestFinished(() => [first, second].forEach((session) => session.close()));
  const interrupt = new AbortController();
  const { signal } = interrupt;
  const live: LiveCluster = {
    signal,
    isReachable: () => true,
    session: (host) => (host === 'h1' ? first : second),
    dial: () => Promise.reject(new Error('no ports')),
  };
  const cluster = { resolved, live, signal, admin: createAdmin(resolved, live), sink: () => undefined, clock: systemClock };
  const results: MaintenanceResult[] = [];

  async function exec(host: 'h1' | 'h2', script: string, reboot = false, allow: readonly RiskName[] = []) {
    const { base } = host === 'h1' ? a : b;
    const service = {
      component: 'kafka',
      base,
      run: '',
      watched: [],
      fingerprint: '',
      logs: [],
      stopMs: 60_000,
    } as const;
    const action: ActionOfKind<'exec'> = {
      ...{ id: 'exec', kind: 'exec', host, component: 'kafka', summary: 'run sh', risks: [] },
      ...{ services: [service], stopped: [], command: ['sh', '-c', script], deadlineMs: 1_800_000, reboot },
    };
    const executor = maintenanceExecutor((result) => results.push(result), allow);
    const [done] = await executor.run([action], { session: live.session(host), base, bundles: {}, cluster });
    return done?.result === 'failed' ? `${done.error.code}: ${done.error.message}` : done?.result;
  }
  return { a, b, exec, results, interrupt };
}

test('stops at a command that schedules a reboot, and refuses the next host until the risk is accepted', { timeout: LONG }, async () => {
  const { a, b, exec } = await twoHosts();
  const delayedReboot = `(while [ -e '${a.base}' ]; do sleep 1; done; echo reboot) &`;
  expect(await exec('h1', delayedReboot)).toMatch(/^NOT_READY: h1 has a reboot scheduled by the process \d+\. The run stops here/);
  expect(a.pid('child')).toBeDefined();
  const untouched = b.pid('child');
  expect(await exec('h2', 'true')).toMatch(/^RISK_REFUSED: .*h1 has a reboot scheduled/);
  expect(b.pid('child')).toBe(untouched);
  expect(await exec('h2', 'true', false, ['downtime'])).toBe('changed');
});

test('one interrupt ends the wait for a reboot and starts the services', { timeout: LONG }, async () => {
  const { a, exec, results, interrupt } = await twoHosts();
  const running = exec('h1', 'true', true);
  await waitUntil('the command', LONG, () => Promise.resolve(existsSync(join(a.base, 'run/maintenance/status')) || 'running'));
  interrupt.abort();
  expect(await running).toMatch(/^INTERRUPTED: Interrupted on h1, whose services were started again/);
  expect([a.pid('child') !== undefined, results]).toMatchObject([true, [{ exitCode: 0, rebooted: false }]]);
});

// The service executors, with a real supervisor and a stand-in process for the JVM.
// @module-tag linux
import { afterEach, expect, test } from 'vitest';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutorResult, ExecutorContext } from '../../../src/apply/executors/executor.js';
import { hostActionExecutors } from '../../../src/apply/executors/executors.js';
import type { AppError } from '../../../src/errors/app-error.js';
import type { ServiceDefinition } from '../../../src/model/component.js';
import { restart, start, stop } from '../../support/fixtures/actions.js';
import { signal, TestService } from '../../support/fakes/test-service.js';
import { waitUntil } from '../../support/runner/wait-until.js';

const LONG = 180_000;
const open: TestService[] = [];

afterEach(async () => {
  await Promise.all(open.splice(0).map((service) => service.remove()));
});

function setUp(script: string): { it: TestService; service: ServiceDefinition; context: ExecutorContext } {
  const it = new TestService('dash');
  open.push(it);
  it.runs(script);
  const run = join(it.base, 'bin', 'kafka.run');
  const service: ServiceDefinition = {
    component: 'kafka',
    base: it.base,
    run,
    watched: [],
    fingerprint: '',
    logs: [],
    stopMs: 2000,
  };
  return { it, service, context: { session: it.host.session(), base: it.base, bundles: {} } };
}

const CHANGED: readonly ExecutorResult[] = [{ result: 'changed' }];
const OK: readonly ExecutorResult[] = [{ result: 'ok' }];
const errorOf = ([done]: readonly ExecutorResult[]): Partial<AppError> => (done?.result === 'failed' ? done.error : {});

test('starts, restarts and stops a service; start and stop are idempotent', { timeout: LONG }, async () => {
  const { it, service, context } = setUp('exec sleep 1000');
  expect(await hostActionExecutors['service-start'].run([start(service)], context)).toEqual(CHANGED);
  const first = it.pid('child');
  expect(await hostActionExecutors['service-start'].run([start(service)], context)).toEqual(OK);
  expect(it.pid('child')).toBe(first);
  expect(await hostActionExecutors['service-restart'].run([restart(service)], context)).toEqual(CHANGED);
  expect(it.pid('child')).not.toBe(first);
  expect(it.pid('child')).toBeGreaterThan(0);
  expect(await hostActionExecutors['service-stop'].run([stop(service)], context)).toEqual(CHANGED);
  expect(it.pid('child')).toBeUndefined();
  expect(await hostActionExecutors['service-stop'].run([stop(service)], context)).toEqual(OK);
});

test('restarts a service whose watched files have changed since it started', { timeout: LONG }, async () => {
  const { it, service, context } = setUp('exec sleep 1000');
  const file = join(it.base, 'server.properties');
  writeFileSync(join(it.base, 'bin', 'kafka.watched'), `${file}\n`);
  writeFileSync(file, 'earlier');
  await hostActionExecutors['service-start'].run([start(service)], context);
  const first = it.pid('child');
  writeFileSync(file, 'later');
  expect(await hostActionExecutors['service-start'].run([start(service)], context)).toEqual(CHANGED);
  const second = it.pid('child');
  expect(second).not.toBe(first);
  // A different fingerprint in the inventory is no reason to restart, because a start writes no files.
  expect(await hostActionExecutors['service-start'].run([start({ ...service, fingerprint: 'of the inventory' })], context)).toEqual(OK);
  expect(it.pid('child')).toBe(second);
});

test('reports a service that exits at start-up with its last log lines', { timeout: LONG }, async () => {
  const { service, context } = setUp('echo "FATAL no zookeeper.connect"; sleep 0.5; exit 1');
  const error = errorOf(await hostActionExecutors['service-start'].run([start(service)], context));
  expect(error).toMatchObject({ code: 'SERVICE_FAILED', exitCode: 1, where: { host: 'h1' } });
  expect(error.message).toContain('Could not start kafka on h1');
  expect(error.message).toContain('FATAL no zookeeper.connect');
});

test('restarts an orphaned process under a supervisor', { timeout: LONG }, async () => {
  const { it, service, context } = setUp('exec sleep 1000');
  await hostActionExecutors['service-start'].run([start(service)], context);
  const orphan = it.pid('child');
  signal(it.pid('pid'), 'SIGKILL');
  await waitUntil('the supervisor to exit', LONG, () => Promise.resolve(it.pid('pid') === undefined || 'alive'));
  const error = errorOf(await hostActionExecutors['service-start'].run([start(service)], context));
  expect(error).toMatchObject({
    code: 'SERVICE_FAILED',
    todo: [expect.stringContaining('fams-ops restart kafka --limit h1')],
  });
  expect(await hostActionExecutors['service-restart'].run([restart(service)], context)).toEqual(CHANGED);
  expect(it.pid('child')).not.toBe(orphan);
  expect(it.pid('pid')).toBeGreaterThan(0);
});

test('reports a process that does not stop, and kills it only on request', { timeout: LONG }, async () => {
  const { it, service, context } = setUp(`trap '' TERM; echo ready; while :; do sleep 0.2; done`);
  await hostActionExecutors['service-start'].run([start(service)], context);
  const pid = it.pid('child');
  const error = errorOf(await hostActionExecutors['service-stop'].run([stop(service)], context));
  expect(error).toMatchObject({ code: 'SERVICE_FAILED' });
  expect(error.message).toContain(`still running after 2 s: process ${String(pid)}`);
  expect(errorOf(await hostActionExecutors['service-restart'].run([restart(service)], context))).toMatchObject({ code: 'SERVICE_FAILED' });
  expect(it.pid('child')).toBe(pid);
  expect(await hostActionExecutors['service-stop'].run([stop(service, true)], context)).toEqual(CHANGED);
  expect(it.pid('child')).toBeUndefined();
});

test('fails on a host where nothing is installed', { timeout: LONG }, async () => {
  const { it, service, context } = setUp('');
  const error = errorOf(await hostActionExecutors['service-start'].run([start({ ...service, base: join(it.base, 'none') })], context));
  expect(error).toMatchObject({ code: 'COMMAND_FAILED' });
});

// A broker that still serves is never left stopped by the repair of its disk.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { segmentsRestartExecutor } from '../../../src/apply/executors/disk-space.js';
import { actionHead } from '../../../src/model/plan/action.js';
import type { HostSession } from '../../../src/model/session.js';
import { TestService } from '../../support/fakes/test-service.js';
import { SHELLS } from '../../support/fakes/test-shells.js';
import { waitUntil } from '../../support/runner/wait-until.js';

const record = { schemaVersion: 1, cluster: 'test', component: 'kafka', id: 1 } as const;
const REPLICAS = ['a-0', 'b-0'];
const until = (what: string, isDone: () => boolean): Promise<unknown> =>
  waitUntil(what, 30_000, () => Promise.resolve(isDone() || 'not yet'));

describe.each(SHELLS)('in %s', (shell) => {
  let broker: TestService;
  let session: HostSession;
  let path: string;
  let before: number | undefined;
  const letExit = (): void => writeFileSync(join(broker.base, 'run/kafka.may-exit'), '');
  const wasRestarted = (): boolean => ![undefined, before].includes(broker.pid('child'));
  const untrimmed = (): readonly string[] => REPLICAS.filter((name) => existsSync(join(path, name, '0.log')));
  const restart = (keepFrom: string, signal = new AbortController().signal) => {
    const deletions = REPLICAS.map((name) => ({ dir: { path, record }, replicas: [{ name, keepFrom }] }));
    const action = { ...actionHead('h1', 'kafka', 'segments-restart'), summary: '', stopMs: 1000, unwritable: [], deletions };
    return segmentsRestartExecutor.run([action], { session, signal, base: broker.base, bundles: {} });
  };

  beforeEach(async () => {
    broker = new TestService(shell);
    session = broker.host.session();
    path = join(broker.host.home, 'kafka $logs');
    for (const name of REPLICAS) {
      mkdirSync(join(path, name), { recursive: true });
      for (const file of ['0.log', '1.log']) writeFileSync(join(path, name, file), '');
    }
    writeFileSync(join(path, 'fams-ops.json'), JSON.stringify(record));
    broker.runs(`cd ${broker.base}/run; trap 'term=1' TERM; : >kafka.up; until [ "$term" ] && [ -e kafka.may-exit ]; do sleep 0.1; done`);
    await broker.call('start');
    await until('the broker to start', () => broker.has('up'));
    before = broker.pid('child');
  });
  afterEach(async () => {
    session.close();
    await broker.remove();
  });

  it.each([
    ['1', 'changed', []],
    ['missing', 'failed', REPLICAS],
  ])('starts the broker after a deletion up to segment %s has %s', async (keepFrom, result, left) => {
    letExit();
    expect(await restart(keepFrom)).toMatchObject([{ result }]);
    expect([wasRestarted(), untrimmed()]).toEqual([true, left]);
  });

  it('finishes without the connection', async () => {
    const interrupt = new AbortController();
    const running = Promise.allSettled([restart('1', interrupt.signal)]);
    await until('the stop to begin', () => broker.has('down'));
    interrupt.abort();
    session.close();
    await running;
    expect(untrimmed()).toEqual(REPLICAS);
    letExit();
    await until('the broker to run again', wasRestarted);
    expect(untrimmed()).toEqual([]);
  });
});

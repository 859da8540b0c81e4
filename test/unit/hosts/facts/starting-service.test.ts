// The facts about a service that is starting, in each supported shell.
// @module-tag linux
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { gatherFacts } from '../../../../src/hosts/facts/gather.js';
import { loadRemoteScript } from '../../../../src/hosts/session/scripts.js';
import type { HostFacts } from '../../../../src/model/facts.js';
import { SHELLS } from '../../../support/fakes/test-shells.js';
import { TestService } from '../../../support/fakes/test-service.js';
import { waitUntil } from '../../../support/runner/wait-until.js';

const TIMEOUT_MS = 180_000;
const cleanups: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
});

describe.each(SHELLS)('%s', (shell) => {
  function gather({ host }: TestService): Promise<HostFacts> {
    const nothing = { files: [], dirs: [], dataDirs: [], bundles: [], names: [] };
    const request = { home: host.home, base: host.base, javaHome: null, ...nothing, services: ['kafka'] as const };
    return gatherFacts(host.session(), request, { deadlineMs: TIMEOUT_MS, signal: new AbortController().signal });
  }

  test('reports a service in restart backoff as starting, with its exit status and next start time', { timeout: TIMEOUT_MS }, async () => {
    const it = new TestService(shell);
    cleanups.push(() => it.remove());
    it.runs('exit 1');
    await it.call('start');
    await expect
      .poll(async () => (await gather(it)).services.kafka, { timeout: TIMEOUT_MS })
      .toMatchObject({
        state: 'starting',
        pid: null,
        supervisorPid: it.pid('pid'),
        fingerprint: null,
        processState: null,
        lastExit: expect.stringMatching(/^it exited with status 1 after \d s$/) as unknown,
        failure: expect.stringMatching(
          /^it exited with status 1 after \d s; next start at \d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.000Z$/,
        ) as unknown,
      });
  });

  test(
    'reports a failing service as starting, also during an attempt, and fails a gate between attempts',
    { timeout: TIMEOUT_MS },
    async () => {
      const it = new TestService(shell);
      cleanups.push(() => it.remove());
      const session = it.host.session();
      cleanups.push(() => session.close());
      const gateFailure = async (): Promise<string> =>
        (await session.run(loadRemoteScript('service-failure'), [it.base, 'kafka'], { deadlineMs: TIMEOUT_MS })).stdout;
      it.runs('exec sleep 1000');
      await it.call('start');
      writeFileSync(join(it.base, 'run', 'kafka.failing'), 'it keeps exiting\n');
      const failing = { state: 'starting', isRetrying: true, pid: null, fingerprint: null, failure: 'it keeps exiting' };
      expect([(await gather(it)).services.kafka, await gateFailure()]).toMatchObject([{ ...failing, attemptPid: it.pid('child') }, '']);
      await it.call('stop', '20');
      expect((await gather(it)).services.kafka).toMatchObject({ state: 'stopped', failure: null });
      writeFileSync(join(it.base, 'bin', 'kafka.needs'), 'dir /no/such/disk\n');
      await it.call('start');
      expect(await gateFailure()).toContain('/no/such/disk');
    },
  );

  test('reports a service whose start script is waiting as starting, with the reason', { timeout: TIMEOUT_MS }, async () => {
    const it = new TestService(shell);
    cleanups.push(() => it.remove());
    it.runs(`echo 'it waits for ZooKeeper' >'${it.base}/run/kafka.waits'; exec sleep 1000`);
    await it.call('start');
    await waitUntil('the reason', TIMEOUT_MS, () => Promise.resolve(it.has('waits') || it.out));
    const { services } = await gather(it);
    const fingerprint = createHash('sha256').update('').digest('hex');
    expect(services.kafka).toMatchObject({
      state: 'starting',
      pid: null,
      startedAt: null,
      fingerprint,
      failure: 'it waits for ZooKeeper',
    });
    await it.call('stop', '20');
    expect((await gather(it)).services.kafka).toMatchObject({ state: 'stopped', failure: null });
  });
});

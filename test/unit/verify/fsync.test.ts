// The check host.fsync, and its script in every supported shell.
// @module-tag linux
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { judgeFsyncTime, measureFsync } from '../../../src/verify/preflight/fsync.js';
import { SHELLS, TestHost } from '../../support/fakes/test-shells.js';

const { signal } = new AbortController();

describe.each(SHELLS)('%s', (shell) => {
  function hostWith(dd?: string): { readonly home: string; readonly measure: (dir: string) => Promise<number> } {
    const host = new TestHost(shell);
    const session = host.session();
    onTestFinished(() => {
      session.close();
      host.remove();
    });
    if (dd !== undefined) writeFileSync(join(host.fakes, 'dd'), `#!/bin/sh\n${dd}\n`, { mode: 0o755 });
    return { home: host.home, measure: (dir) => measureFsync(session, dir, signal) };
  }

  it('writes to the nearest existing parent, and leaves nothing there', async () => {
    const { home, measure } = hostWith();
    expect(await measure(join(home, "kafka's logs", 'one'))).toBeGreaterThanOrEqual(0);
    expect(readdirSync(home)).toEqual([]);
  });

  // The shell of BusyBox runs its own dd, whatever is in PATH.
  if (shell === 'busybox') return;

  it('divides the time of a round by its writes', async () => {
    const { home, measure } = hostWith('sleep 0.3');
    expect(await measure(home)).toBeGreaterThanOrEqual(14.5);
  });

  it('reports a failed write instead of a time', async () => {
    const { home, measure } = hostWith('echo "dd: No space left on device" >&2; exit 1');
    await expect(measure(home)).rejects.toThrow(/could not time a write to .*No space left on device/);
  });
});

it('names the cost and the key for a slow disk only while the brokers flush', () => {
  expect(judgeFsyncTime('h1', '/data', 20, {})).toMatchObject({
    message:
      'an fsync in /data takes 20 ms, so each replicated write waits at least 40 ms, and a partition takes at most 50 batches per second',
    fix: 'Put the log directory on an SSD. If the hosts cannot lose power together, set kafka.durability to replicate.',
  });
  expect(judgeFsyncTime('h1', '/data', 20, { durability: 'replicate' })).toMatchObject({
    message: 'an fsync in /data takes 20 ms',
    fix: '',
  });
  expect(judgeFsyncTime('h1', '/data', 0, {})).toMatchObject({ message: 'an fsync in /data takes less than 0.5 ms', fix: '' });
});

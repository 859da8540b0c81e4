// A run that holds the cluster lock.
// @module-tag linux
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { openJournal } from '../../../../src/apply/journal.js';
import { AppError } from '../../../../src/errors/app-error.js';
import { withClusterLock } from '../../../../src/run/reconcile/locked-run.js';
import { SKIP_UNREACHABLE } from '../../../../src/run/connections.js';
import { withCommandRun } from '../../../../src/run/run.js';
import { localCluster } from '../../flows/local-cluster.js';

it('reports a run aborted by a signal as interrupted, both to the user and in the journal', async () => {
  const { dir, options } = await localCluster();
  const interruption = new AbortController();
  const outcome = await withCommandRun(
    { command: 'restart', installs: null, hostPolicy: SKIP_UNREACHABLE },
    { ...options, env: { ...options.env, XDG_STATE_HOME: dir }, signal: interruption.signal },
    (run) =>
      withClusterLock(run, () => {
        interruption.abort(new Error('SIGTERM'));
        interruption.signal.throwIfAborted();
        return Promise.resolve();
      }),
  ).catch((error: unknown) => error);
  if (!(outcome instanceof AppError)) throw new Error('expected an AppError');
  expect(outcome.code).toBe('INTERRUPTED');
  const [, journal = ''] = /^Journal of this run: (.*)$/.exec(outcome.todo.at(-1) ?? '') ?? [];
  expect(readFileSync(journal, 'utf8').trim().split('\n').at(-1)).toContain('"exitCode":130');
});

it('has one line in the journal for an upload', async () => {
  const { dir } = await localCluster();
  const journal = openJournal('shop', 'provision', { XDG_STATE_HOME: dir }, () => undefined);
  for (const sent of [1, 2, 3]) journal.sink({ kind: 'bytes', host: 'a', what: 'kafka', sent, total: 3 });
  journal.close();
  expect(readFileSync(journal.path ?? '', 'utf8').match(/"sent":\d+/g)).toEqual(['"sent":3']);
});

// What backup says of the files that a Spark application writes beside its checkpoint.
// @module-tag linux
import { expect, it, onTestFinished } from 'vitest';
import { StateHost, write } from '../../support/applications/state-host.js';

it.each([
  [{}, []],
  [{ work: 'a.db', code: 'data/table' }, [expect.stringMatching(/totals has written on 10\.0\.0\.1 .*: a\.db, data\/table\.$/)]],
])('backup names the files of an application that it does not save: %j', async (written, expected) => {
  const application = new StateHost('dash', {});
  onTestFinished(() => application.host.remove());
  write(application.paths.state, JSON.stringify({ state: 'running', pid: 1, at: '', written }));
  expect((await application.backup()).notes.slice(1)).toEqual(expected);
});

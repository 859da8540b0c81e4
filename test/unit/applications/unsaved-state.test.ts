// Restores a plain program whose backup lacks part of its state, with the real host scripts.
// @module-tag linux
import { existsSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { StateHost, write } from '../../support/applications/state-host.js';

const WHOLE = { named: [], isWholeBackup: true };

function writeStore({ paths }: StateHost): void {
  for (const name of ['kafka-streams-process-metadata', '0_0/rocksdb/sums/CURRENT']) write(`${paths.localCheckpoint}/totals/${name}`, '');
}

const report =
  (written: object) =>
  ({ paths }: StateHost): void =>
    write(paths.state, JSON.stringify({ state: 'running', pid: 1, at: '', written }));

function started(addState: (program: StateHost) => void): StateHost {
  const program = new StateHost('dash', { type: 'java' });
  onTestFinished(() => program.host.remove());
  program.start();
  addState(program);
  program.offset = 5;
  return program;
}

const UNSAVED: readonly (readonly [string, (program: StateHost) => void])[] = [
  ['its store sums', writeStore],
  ['a.db from beside its code', report({ code: 'a.db' })],
  ['the files behind its link data', ({ host, paths }) => symlinkSync(host.tools, `${paths.localCheckpoint}/data`)],
];

describe('a restore', { timeout: 120_000 }, () => {
  it.each(UNSAVED)('holds a program without %s until the user accepts that', async (part, addState) => {
    const program = started(addState);
    const record = `${program.paths.localCheckpoint}/fams-ops.properties`;
    await program.backup();
    rmSync(program.host.home, { recursive: true });
    expect((await program.planRestore(WHOLE))[0]?.warnings).toEqual([expect.stringContaining(`lacks ${part}, so it is held`)]);
    await program.restore(WHOLE);
    // The launcher holds a program that has a stamp and no record.
    expect([existsSync(program.paths.stamp), existsSync(record)]).toEqual([true, false]);
    await expect(program.restore()).rejects.toThrow(`lacks ${part}. Nothing was changed.`);
    await program.restore({ allowDataLoss: true });
    expect(existsSync(record)).toBe(true);
  });

  it.each([...UNSAVED, ['a file elsewhere', report({ elsewhere: '/srv/a.db' })] as const])(
    'leaves a program alone that still has %s',
    async (_part, addState) => {
      const program = started(addState);
      await program.backup();
      program.offset = 9;
      await program.restore(WHOLE);
      expect([readFileSync(program.paths.stamp, 'utf8').split('\n')[1], program.offset]).toEqual(['s1', 9]);
    },
  );
});

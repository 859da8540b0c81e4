// Tests the file on a majority of hosts with real shells.
// @module-tag linux
import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { readMajorityFile, writeMajorityFile, type MajorityFile } from '../../../src/run/majority-file.js';
import { TestHost } from '../../support/fakes/test-shells.js';

/** Three quorum members and a spare, as directories of one machine. */
function fileWith(texts: readonly (string | null)[]): MajorityFile {
  const host = new TestHost('dash');
  onTestFinished(() => host.remove());
  const copies = texts.map((text, i) => {
    const base = `${host.home}/${i}`;
    mkdirSync(base);
    if (text !== null) writeFileSync(`${base}/file`, text);
    return { session: () => host.session(), base, path: `${base}/file`, votes: i < 3 };
  });
  return { copies, members: 3, maxBytes: 100 };
}

const read = (file: MajorityFile) => readMajorityFile(file, (text) => (text === 'damaged' ? null : text), new AbortController().signal);

it('counts a missing copy towards the majority, but not a damaged one or a spare', async () => {
  expect(await read(fileWith(['new', null, 'damaged']))).toEqual({ values: ['new'], hasMajority: true });
  expect(await read(fileWith(['old', 'damaged', 'damaged', 'old']))).toEqual({ values: ['old', 'old'], hasMajority: false });
});

it.each([
  [1, true],
  [2, false],
])('writes the other copies if %i of three hosts are lost', async (lost, hasMajority) => {
  const file = fileWith([null, null, null, null]);
  const session = (): never => {
    throw new Error('connection lost');
  };
  const degraded = { ...file, copies: file.copies.map((copy, i) => (i < lost ? { ...copy, session } : copy)) };
  expect(await writeMajorityFile(degraded, 'new')).toMatchObject({ hasMajority });
  expect((await read(file)).values).toEqual(Array(4 - lost).fill('new'));
});

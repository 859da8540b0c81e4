// Leader epochs from the checkpoint files, and their effect on an unclean election.
// @module-tag linux
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { lastRecordEpoch, parseLeaderEpochs } from '../../../../../src/kafka/kraft/admin/unclean-election.js';
import { createUncleanLeaderChooser, type ReplicaLogEnd } from '../../../../../src/kafka/live/unclean-election.js';
import type { LiveCluster } from '../../../../../src/model/live.js';
import { resolvedCluster } from '../../../../support/fixtures/evidence.js';

it('reads the checkpoints of live replicas from a log directory', () => {
  const dir = mkdtempSync(join(tmpdir(), 'fams log: '));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const files = { 'a-b-1': '0\n2\n3 0\n5 40\n', 'empty-0': '', 'gone-0.1f-delete': '0\n1\n9 0\n' };
  for (const [replica, text] of Object.entries(files)) {
    mkdirSync(join(dir, replica));
    writeFileSync(join(dir, replica, 'leader-epoch-checkpoint'), text);
  }
  const listing = execFileSync('sh', ['templates/scripts/leader-epochs.sh', dir, join(dir, 'missing')], { encoding: 'utf8' });
  expect([...parseLeaderEpochs(listing)]).toEqual([
    [
      'a-b/1',
      [
        { epoch: 3, startOffset: 0 },
        { epoch: 5, startOffset: 40 },
      ],
    ],
  ]);
});

it('parses any topic name and entries', async () => {
  const entries = fc.array(fc.record({ epoch: fc.nat(), startOffset: fc.maxSafeNat() }), { minLength: 1 });
  await fc.assert(
    fc.property(fc.stringMatching(/^[\w.-]{1,20}$/), fc.nat(), entries, (topic, partition, written) => {
      const lines = written.map(({ epoch, startOffset }) => `/d/${topic}-${partition}/leader-epoch-checkpoint:${epoch} ${startOffset}`);
      expect(parseLeaderEpochs(lines.join('\n')).get(`${topic}/${partition}`)).toEqual(written);
    }),
    { seed: 38 },
  );
});

it('ignores an epoch without records', () => {
  const entries = [
    { epoch: 3, startOffset: 10 },
    { epoch: 5, startOffset: 40 },
  ];
  expect([lastRecordEpoch(entries, 41), lastRecordEpoch(entries, 40), lastRecordEpoch(entries, 10), lastRecordEpoch([], 0)]).toEqual([
    5, 3, 3, -1,
  ]);
});

it('prefers the newest leader epoch, then the longest log, then the oldest segment', async () => {
  const ends: Readonly<Record<number, ReplicaLogEnd>> = {
    1: { end: 900, epoch: 3 },
    2: { end: 500, epoch: 4 },
    3: { end: 400, epoch: 4 },
    4: { start: 100, end: 500, epoch: 4 },
  };
  const choose = createUncleanLeaderChooser((id) => Promise.resolve(new Map([['t/0', ends[id] ?? { end: 0, epoch: -1 }]])));
  const unused = (): never => {
    throw new Error('no host is needed');
  };
  const live: LiveCluster = { signal: new AbortController().signal, isReachable: () => true, session: unused, dial: unused };
  const partition = { topic: 't', partition: 0, followers: [4, 1, 2, 3], down: [] };
  const candidates = [2, 4, 3, 1].map((broker) => ({ broker, ...ends[broker] }));
  expect(await choose([0], [partition], resolvedCluster(), live)).toEqual([
    { topic: 't', partition: 0, lost: [0], leader: 2, end: 500, candidates },
  ]);
});

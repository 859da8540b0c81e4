// The progress model and plain progress lines.
import { expect, it } from 'vitest';
import type { Action, Stage } from '../../../../src/model/plan/action.js';
import { ProgressModel } from '../../../../src/views/progress/model.js';
import { createPlainProgressDisplay } from '../../../../src/views/progress/plain.js';

const action = (host: string, what: string): Action => ({
  id: `${host}/${what}`,
  host,
  component: 'kafka',
  kind: 'remove',
  summary: what,
  risks: [],
  path: `/x/${what}`,
  real: `/x/${what}`,
  proof: { of: 'base', names: '' },
});
const a1 = action('a', 'one');
const a2 = action('a', 'two');
const b1 = action('b', 'one');
const stage: Stage = { id: 'prepare', title: 'Prepare', actions: [a1, a2, b1], width: 'all', after: [] };

const topics: Stage = { id: 'topics', title: 'Create the topics', actions: [], width: 'one', after: [], late: 'no broker is registered' };

it("shows the stages, each host's action and the pending wait, with elapsed times", () => {
  let now = 0;
  const model = new ProgressModel(() => now);
  expect(model.lines()).toEqual([]);
  model.apply({ kind: 'phase-begins', doing: 'Connecting to 2 hosts' });
  now = 3000;
  expect(model.lines()).toEqual(['now   Connecting to 2 hosts  3 s']);
  model.apply({ kind: 'phase-detail', detail: '1 connected' });
  expect(model.lines()).toEqual(['now   Connecting to 2 hosts  3 s', '        1 connected']);
  model.apply({ kind: 'phase-ends', doing: 'Connecting to 2 hosts' });
  model.apply({ kind: 'run-begins', command: 'provision', cluster: 'c', hosts: ['a', 'b'], stages: [stage, topics] });
  model.apply({ kind: 'stage-begins', stage });
  model.apply({ kind: 'action-begins', action: a1 });
  now = 5000;
  expect(model.lines()).toEqual(['now  Prepare            0 of 3, 2 s', '        a  one', '     Create the topics']);
  for (const action of [a1, a2, b1]) model.apply({ kind: 'action-ends', action, result: 'changed', ms: 1 });
  model.apply({ kind: 'waiting', waitsFor: 'a quorum', saw: 'one server', elapsedMs: 1000, deadlineMs: 9000 });
  expect(model.lines().slice(1, 3)).toEqual(['        waiting for a quorum, 1 s', '     Create the topics']);
  now = 68_000;
  // The elapsed time advances between polls.
  expect(model.lines().slice(1, 3)).toEqual(['        waiting for a quorum, 1 min 4 s', '        status: one server']);
  model.apply({ kind: 'reached', waitsFor: 'a quorum', saw: '', ms: 1 });
  model.apply({ kind: 'stage-ends', stage });
  expect(model.lines()).toEqual(['done  Prepare            1 min 5 s', '      Create the topics']);
});

it('shows the inner of two nested phases, then the outer one again', () => {
  const model = new ProgressModel(() => 0);
  model.apply({ kind: 'phase-begins', doing: 'Checking the cluster' });
  model.apply({ kind: 'phase-begins', doing: 'Connecting to 2 hosts' });
  expect(model.lines()).toEqual(['now   Connecting to 2 hosts  0 s']);
  model.apply({ kind: 'phase-ends', doing: 'Connecting to 2 hosts' });
  expect(model.lines()).toEqual(['now   Checking the cluster  0 s']);
});

it('marks the stage that failed', () => {
  const model = new ProgressModel(() => 0);
  model.apply({ kind: 'run-begins', command: 'provision', cluster: 'c', hosts: ['a', 'b'], stages: [stage] });
  model.apply({ kind: 'stage-begins', stage });
  model.apply({ kind: 'action-ends', action: b1, result: 'failed', ms: 1, error: 'no' });
  expect(model.lines()).toEqual(['FAILED  Prepare  1 of 3']);
});

it('prints plain progress lines, repeating a wait only every ten seconds', () => {
  const lines: string[] = [];
  const { sink } = createPlainProgressDisplay(false, (line) => lines.push(line.slice(9)));
  const waiting = { kind: 'waiting', waitsFor: 'a quorum', saw: 'nothing', deadlineMs: 90_000 } as const;
  sink({ kind: 'stage-begins', stage });
  sink({ kind: 'action-ends', action: a1, result: 'changed', ms: 1 });
  for (const elapsedMs of [0, 500, 9000, 11_000]) sink({ ...waiting, elapsedMs });
  sink({ kind: 'reached', waitsFor: 'a quorum', saw: 'one leader', ms: 12_000 });
  sink({ kind: 'not-reached', waitsFor: 'all replicas', saw: 'two of three', ms: 60_000 });
  expect(lines).toEqual([
    '== Prepare',
    'a  changed  one',
    'waiting for a quorum; status: nothing',
    'waiting for a quorum; status: nothing',
    'done waiting for a quorum (one leader)',
    'gave up waiting for all replicas (two of three)',
  ]);
});

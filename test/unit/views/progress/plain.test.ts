// The progress log without a terminal summarizes what is alike, and keeps what an operator must see.
import { expect, it } from 'vitest';
import type { RunEvent } from '../../../../src/model/event.js';
import type { Action, ActionResult } from '../../../../src/model/plan/action.js';
import { createPlainProgressDisplay } from '../../../../src/views/progress/plain.js';
import { dir, file } from '../../../support/fixtures/actions.js';

function linesOf(events: readonly RunEvent[], showAll = false): readonly string[] {
  const lines: string[] = [];
  const { sink, end } = createPlainProgressDisplay(showAll, (line) => lines.push(line.slice(9)));
  events.forEach(sink);
  end();
  return lines;
}

const begin = (actions: readonly Action[]): RunEvent => ({
  kind: 'stage-begins',
  stage: { id: 'prepare', title: 'Prepare', actions, width: 'all', after: [] },
});
const ended = (action: Action, result: ActionResult = 'changed'): RunEvent => ({
  kind: 'action-ends',
  action,
  result,
  ms: 1,
  ...(result === 'failed' && { error: 'the disk is full' }),
});
const applied = (actions: readonly Action[]): readonly RunEvent[] => [begin(actions), ...actions.map((action) => ended(action))];

const head = (summary: string) => ({ id: summary, host: 'h1', component: 'kafka', summary, risks: [] }) as const;
const acls = (user: string, isNew: boolean): Action => ({
  ...head(`ACLs of ${user}`),
  kind: 'user-rights',
  change: { user, toCreate: [], toDelete: [], isManaged: isNew },
});
const quota = (user: string): Action => ({ ...head(`quota of ${user}`), kind: 'user-quota', user, quota: null });
const DIRS = ['/a', '/b', '/c', '/d'].map((path) => dir(path));

it('prints one line for each kind of addition, and every action on request', () => {
  const events = applied([...DIRS, ...['/x', '/y', '/z'].map((path) => file(path, ''))]);
  expect(linesOf(events)).toEqual(['== Prepare', 'changed  directories: 4 (on h1)', 'changed  files: 3 (on h1)']);
  expect(linesOf(events, true)).toHaveLength(8);
});

it('lists changes to existing users and files, and actions with a risk or a consequence', () => {
  const added = ['a', 'b', 'c', 'd'];
  const existing = ['x', 'y', 'z'];
  const notable: readonly Action[] = [
    ...existing.flatMap((user) => [acls(user, false), quota(user)]),
    ...existing.map((name) => ({ ...file(`/${name}`, ''), diff: '+a=1' })),
    { ...dir('/risky'), risks: [{ name: 'downtime', detail: 'the only broker', lasting: true }] },
    { ...acls('returning', true), consequences: [{ kind: 'restores-access', text: 'The user works again.' }] },
  ];
  expect(linesOf(applied([...DIRS, ...added.map((user) => acls(user, true)), ...added.map(quota), ...notable]))).toEqual([
    '== Prepare',
    'changed  directories: 4 (on h1)',
    'changed  ACL sets of new users: 4 (a, b, c and 1 more)',
    'changed  quotas of new users: 4 (a, b, c and 1 more)',
    ...notable.map(({ summary }) => `h1  changed  ${summary}`),
  ]);
});

it('names a failed action, and counts only what was changed before the run ended', () => {
  expect(linesOf([begin(DIRS), ended(dir('/a')), ended(dir('/b'), 'failed'), { kind: 'run-ends', exitCode: 1 }])).toEqual([
    '== Prepare',
    'h1  failed  /b: the disk is full',
    'changed  directories: 1 (on h1)',
  ]);
});

it('shows the status of starting services only if the start takes unusually long', () => {
  const waiting = { kind: 'waiting', waitsFor: 'a quorum', saw: 'connection refused', deadlineMs: 90_000, isStartup: true } as const;
  const events = [0, 11_000, 30_000, 50_000].map((elapsedMs) => ({ ...waiting, elapsedMs }));
  expect(linesOf(events)).toEqual(['waiting for a quorum', 'waiting for a quorum; status: connection refused']);
  expect(linesOf(events, true)).toEqual(events.map(() => 'waiting for a quorum; status: connection refused'));
});

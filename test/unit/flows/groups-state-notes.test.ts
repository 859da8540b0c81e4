// What groups delete says of the state that depends on a group's offsets.
import { expect, it } from 'vitest';
import { stateNotesOf } from '../../../src/flows/groups/state-notes.js';
import { clusterFor } from '../../support/fixtures/facts.js';

const notesFor = (...names: readonly string[]): readonly string[] =>
  stateNotesOf(
    { name: 'counter', members: [], partitions: [] },
    { topics: names.map((name) => ({ name, partitions: [], config: {} })) },
    { resolved: clusterFor({ hosts: ['a'] }), facts: new Map() },
  );

it('names every changelog of the group, and no other topic', () => {
  expect(notesFor('counter-counts-changelog', 'counter-daily-changelog', 'counter-output', 'other-a-changelog')).toEqual([
    expect.stringContaining('counter-counts-changelog, counter-daily-changelog have its state'),
  ]);
  expect(notesFor('counter-output')).toEqual([]);
});

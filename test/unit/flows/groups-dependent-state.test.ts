// What groups delete says of the state that depends on a group's offsets.
import { expect, it } from 'vitest';
import { dependentStateOf } from '../../../src/flows/groups/dependent-state.js';
import { clusterFor } from '../../support/fixtures/facts.js';

const topicsOf = (...names: readonly string[]): readonly string[] =>
  dependentStateOf(
    { name: 'counter', members: [], partitions: [] },
    { topics: names.map((name) => ({ name, partitions: [], config: {} })) },
    { resolved: clusterFor({ hosts: ['a'] }), facts: new Map() },
  ).topics;

it('names every changelog of the group, and no other topic', () => {
  expect(topicsOf('counter-counts-changelog', 'counter-daily-changelog', 'counter-output', 'other-a-changelog')).toEqual([
    'counter-counts-changelog',
    'counter-daily-changelog',
  ]);
  expect(topicsOf('counter-output')).toEqual([]);
});

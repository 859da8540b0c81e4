// How `groups reset` moves the queries of an application.
import { expect, it } from 'vitest';
import { afterMoves } from '../../../src/features/applications/model/changes.js';
import type { StoredQuery } from '../../../src/features/applications/model/queries.js';
import { planPosition } from '../../../src/features/applications/plan/position.js';

const queryAt = (name: string, offset: number, isStateful: boolean): StoredQuery => ({
  name,
  place: `/${name}/`,
  location: `/c/${name}`,
  id: name,
  sink: 'kafka',
  readsCommitted: true,
  output: null,
  batchId: 3,
  planned: [],
  isStateful,
  topicIds: { orders: 'X' },
  positions: [{ orders: { 0: offset, 1: 7 } }],
});

const queries = [queryAt('stuck', 10, false), queryAt('ahead', 50, true)];

it.each([
  [11, [11, 50], /^Query stuck skips up to 1 record without processing them.$/],
  [10, [10, 50], /^$/],
  [60, [60, 60], /Query ahead skips up to 10 records/],
  [5, [5, 5], /Query ahead processes up to 45 records again.*count twice/],
])('a reset from 10 to %i moves the queries to %j', (offset, expected, warning) => {
  const { moves, warnings } = planPosition(queries, 'orders', 'X', [{ partition: 0, from: 10, offset }]);
  const moved = afterMoves({ queries, moves: moves.map((move) => ({ ...move, id: '' })) });
  expect(moved.map(({ positions }) => positions)).toEqual(expected.map((next) => [{ orders: { 0: next, 1: 7 } }]));
  expect(warnings.join()).toMatch(warning);
});

it('gives a position in a topic that was created again with fewer partitions', () => {
  const { moves } = planPosition(queries, 'orders', 'Y', [{ partition: 0, from: null, offset: 0 }]);
  for (const { positions, topicIds } of afterMoves({ queries, moves: moves.map((move) => ({ ...move, id: '' })) }))
    expect([positions, topicIds]).toEqual([[{ orders: { 0: 0 } }], { orders: 'Y' }]);
});

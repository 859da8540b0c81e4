import { describe, expect, it } from 'vitest';
import { positionCaseOf } from '../../../src/features/applications/flows/restore/position-case.js';

describe('the offsets of a query, when a copy of topic A is restored', () => {
  it.each([
    // the topic's id, its first restored offset, the id and offset of the query, what else holds, the case
    [undefined, 0, 'A', 150, {}, 'translate'],
    ['B', 0, 'A', 150, { isFinished: true }, 'translate'],
    ['B', 0, 'B', 50, { isTranslated: true }, 'keep'],
    ['B', 0, 'A', 150, { isTranslated: true }, 'unplaced'],
    ['B', 0, 'C', 70, {}, 'unplaced'],
    ['A', 200, 'A', 150, {}, 'translate'],
    ['A', 200, 'A', 200, {}, 'translate'],
    ['A', 200, 'A', 230, {}, 'keep'],
    ['A', 200, 'A', 200, { isTranslated: true }, 'keep'],
    ['A', 200, 'A', 150, { isFinished: true }, 'keep'],
    ['A', 200, 'A', 150, { isFinished: true, isSaved: true }, 'translate'],
  ] as const)('into %s from %i, for %s at %i with %o: %s', (currentId, base, topicId, offset, flags, expected) => {
    const { isFinished, ...checkpoint } = { isFinished: false, isSaved: false, isTranslated: false, ...flags };
    const position = { topicId, offsets: [{ topic: 'orders', partition: 0, offset }], ...checkpoint };
    expect(positionCaseOf(position, currentId, { copy: { topicId: 'A' }, isFinished, partitions: [{ base }] })).toBe(expected);
  });

  it('stay only in the topic that they come from, if nothing is restored', () => {
    const position = { topicId: 'A', offsets: [], isSaved: true, isTranslated: false };
    expect(['A', 'B', undefined].map((id) => positionCaseOf(position, id, null))).toEqual(['keep', 'unplaced', 'unplaced']);
  });
});

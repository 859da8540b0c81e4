// The shards of `npm run test:full -- --shard K/N`.
import { describe, expect, it } from 'vitest';
import { durationOf, DURATIONS, splitIntoShards } from '../../support/runner/durations.js';
import { TEST_FILES } from '../../support/runner/test-files.js';

describe('the shards', () => {
  it.each([1, 2, 3, 7, 40])('run every file exactly once, also one without a duration: %i shards', (count) => {
    const files = [...TEST_FILES, 'test/cluster/new.test.ts'];
    const shards = splitIntoShards(files, count);
    expect(shards).toHaveLength(count);
    expect(shards.flat().toSorted()).toEqual(files.toSorted());
  });

  it('do not depend on the order in which a machine finds the files', () => {
    expect(splitIntoShards(TEST_FILES.toReversed(), 5)).toEqual(splitIntoShards(TEST_FILES, 5));
  });

  it.each([2, 4, 8])('have similar durations: %i shards', (count) => {
    const seconds = splitIntoShards(TEST_FILES, count).map((files) => files.reduce((sum, file) => sum + durationOf(file), 0));
    expect(Math.min(...seconds) / Math.max(...seconds)).toBeGreaterThan(0.85);
  });

  it('have durations only of files that exist', () => {
    expect(Object.keys(DURATIONS).filter((name) => !TEST_FILES.includes(`test/${name}.test.ts`))).toEqual([]);
  });
});

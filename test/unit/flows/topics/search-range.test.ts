// A search that reads two halves at once gives what reading in order gives.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { searchRange } from '../../../../src/flows/topics/tail/search-range.js';
import type { FetchedRecords } from '../../../../src/model/kafka-admin.js';

interface Log {
  /** Ascending. Multiples of 7 are unreadable. */
  readonly matches: readonly number[];
  readonly offsetsPerFetch: number;
  /** Fetches stop here, and then fail or find the end of the log. */
  readonly stop: number;
  readonly fails: boolean;
}

function fetchFrom({ matches, offsetsPerFetch, stop, fails }: Log, from: number): FetchedRecords {
  if (from >= stop && fails) throw new Error('offline');
  const next = Math.max(from, Math.min(stop, from + offsetsPerFetch));
  const found = matches.filter((offset) => offset >= from && offset < next);
  return {
    records: found.filter((offset) => offset % 7 !== 0).map((offset) => ({ offset, key: null, value: null, time: null })),
    unreadable: found.filter((offset) => offset % 7 === 0).map((offset) => ({ offset, reason: 'CRC mismatch' })),
    next,
    end: stop,
  };
}

const logs = fc.record({
  matches: fc.uniqueArray(fc.nat(200), { maxLength: 60 }).map((all) => all.toSorted((a, b) => a - b)),
  offsetsPerFetch: fc.integer({ min: 1, max: 12 }),
  stop: fc.integer({ min: 20, max: 400 }),
  fails: fc.boolean(),
});

it('yields each match once and in order, up to an error or the end of the log, whichever response comes first', () =>
  fc.assert(
    fc.property(logs, fc.nat(19), fc.integer({ min: 20, max: 200 }), fc.scheduler(), async (log, from, to, scheduler) => {
      const fetch = async (at: number): Promise<FetchedRecords> => fetchFrom(log, await scheduler.schedule(Promise.resolve(at)));
      const seen: number[] = [];
      const read = async (): Promise<string> => {
        for await (const { records, unreadable } of searchRange({ name: 't/0', from, to, fetch, mayEndEarly: true }))
          seen.push(...[...records, ...unreadable].map(({ offset }) => offset).toSorted((a, b) => a - b));
        return 'done';
      };
      const result = await scheduler.waitFor(read().catch(String));
      expect(result).toBe(log.fails && log.stop < to ? 'Error: offline' : 'done');
      expect(seen).toEqual(log.matches.filter((offset) => offset >= from && offset < Math.min(to, log.stop)));
    }),
    { seed: 1, numRuns: 200 },
  ));

it.each([
  ['reads the second half early', [], 9],
  ['holds only a few fetches with matches', Array.from({ length: 1000 }, (_, offset) => offset), 3],
])('%s', async (_, matches, expected) => {
  const starts: number[] = [];
  const fetch = async (at: number): Promise<FetchedRecords> => {
    starts.push(at);
    await new Promise(setImmediate);
    return fetchFrom({ matches, offsetsPerFetch: 10, stop: 1000, fails: false }, at);
  };
  for await (const { next } of searchRange({ name: 't/0', from: 0, to: 1000, fetch })) if (next === 100) break;
  expect(starts.filter((at) => at > 500).slice(0, 9)).toHaveLength(expected);
});

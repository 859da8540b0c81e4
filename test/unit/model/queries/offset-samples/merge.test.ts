// Merging the offset samples of several hosts, with lagging replicas, stopped brokers and recreated topics.
import { describe, expect, it } from 'vitest';
import { parseOffsetSamples } from '../../../../../src/model/queries/offset-samples/ring-parser.js';
import { mergeOffsetSamples } from '../../../../../src/model/queries/offset-samples/merge.js';
import type { OffsetSamples } from '../../../../../src/model/offset-samples.js';

const pages = { topic: 'page-views', partition: 0 };
const MIN = 60;

/**
 * One host with a sample every minute, starting at `from`.
 * @param ends end offsets of page-views/0; null for a missing sample, `-` for a deleted replica
 */
function host(ends: readonly (number | '-' | null)[], from = 0): string {
  const changes = ends.map((end, i) => {
    const state = typeof end === 'number' ? `:${end}:${end}` : ':-';
    return end === null ? '' : `@${from + i * MIN} page-views-0${state} .\n`;
  });
  return `ring 60\nmarks 0 1\nother-0 7 1\n@0 .\n${changes.join('\n')}`;
}

const samplesOf = (texts: readonly string[], missing = new Map<string, string>()): OffsetSamples =>
  mergeOffsetSamples(
    texts.map((text, i) => parseOffsetSamples(`host${i}`, text)),
    missing,
  );

const at = (minutes: number): number => minutes * MIN * 1000;

describe('the end offset at a given time', () => {
  const samples = samplesOf([host([10, 20, 20, null, null, null, 70], MIN)]);
  it.each([
    ['before the first sample', 0.5, null],
    ['at a sample', 1, 10],
    ['between two samples', 2.5, 20],
    ['within a gap', 5, 20],
    ['after the newest sample', 99, 70],
  ])('%s', (_, minutes, end) => {
    expect(samples.endAt(pages, at(minutes))).toBe(end);
  });

  it('comes from the replica with the least lag', () => {
    expect(samplesOf([host([10, 20, 30]), host([10, 10, 10])]).endAt(pages, at(2))).toBe(30);
  });

  it('ignores a broker that has stopped sampling', () => {
    // Records that only the failed leader had are lost.
    expect(samplesOf([host([10, 99]), host([10, 20, 21, 22, 23])]).endAt(pages, at(4))).toBe(23);
  });

  it('is unknown for a deleted topic and for one without samples', () => {
    expect(samplesOf([host([10, '-'])]).endAt(pages, at(2))).toBeNull();
    expect(samples.endAt({ topic: 'page', partition: 0 }, at(2))).toBeNull();
  });
});

describe('the write time of an offset', () => {
  it.each<[string, readonly string[], number, readonly [number, number] | null]>([
    ['between two samples', [host([10, 20, 30])], 20, [1, 2]],
    ['just before the first sample that includes it, after an idle period', [host([10, 20, 20, 20, 30])], 20, [3, 4]],
    ['after the newest sample', [host([10, 20, 30])], 30, [2, Infinity]],
    ['before the first sample', [host([10, 20, 30])], 9, null],
    ['in the first minute of a new topic', [host([5, 9], 2 * MIN)], 4, [0, 2]],
    ['from the leader, which has the record first', [host([10, 10, 10, 30]), host([10, 20, 30, 30])], 15, [0, 1]],
    ["before the leader's first sample, although a follower replicated it later", [host([50, 60]), host([0, 60], MIN)], 40, null],
    ['before a reassignment', [host([50, 60, 70, '-', '-', '-']), host([70, 90], 3 * MIN)], 55, [0, 1]],
    ['after a reassignment', [host([50, 60, 70, '-', '-', '-']), host([70, 90], 3 * MIN)], 80, [3, 4]],
    ['after the topic was recreated', [host([100, 200, 5, 8])], 6, [2, 3]],
    ['in the interval in which the topic was recreated', [host([100, 200, 5, 8])], 3, [1, 2]],
    ['after the topic was deleted and later recreated', [host([2, 200, '-', 5, 8])], 3, [2, 3]],
  ])('%s', (_, texts, offset, expected) => {
    expect(samplesOf(texts).writtenAt(pages, offset)).toEqual(
      expected === null ? null : { after: at(expected[0]), before: at(expected[1]) }, //
    );
  });

  it('is unknown for a new replica while a host is missing, because it may have been reassigned from there', () => {
    const missing = new Map([['host1', 'timed out']]);
    expect(samplesOf([host([70, 90], 3 * MIN)], missing).writtenAt(pages, 10)).toBeNull();
  });
});

describe('a series', () => {
  it('has one point per minute and flags gaps', () => {
    const samples = samplesOf([host([10, 20, null, null, 50]), host([10, 20, null, null, 50], 7)]);
    expect(samples.series(pages, at(0), at(9))).toEqual([
      { at: at(0), end: 10, bytes: 10240, afterGap: false },
      { at: at(1), end: 20, bytes: 20480, afterGap: false },
      { at: at(4), end: 50, bytes: 51200, afterGap: true },
    ]);
    expect(samples.series(pages, at(1), at(3)).map(({ end }) => end)).toEqual([20]);
  });

  it('uses the samples of another broker while one is down', () => {
    const ends = samplesOf([host([10, 20, null, null, 50]), host([10, 20, 30, 40, 50], 7)]).series(pages, 0, at(9));
    expect(ends.map(({ end }) => end)).toEqual([10, 20, 30, 40, 50]);
    expect(ends.some(({ afterGap }) => afterGap)).toBe(false);
  });
});

it('reports the time range of the samples', () => {
  expect(samplesOf([host([1, 2], MIN), host([1])])).toMatchObject({ since: 0, until: at(2) });
  expect(samplesOf([''])).toMatchObject({ since: null, until: null });
});

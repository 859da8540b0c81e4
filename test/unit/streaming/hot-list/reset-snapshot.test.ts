import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { resetSnapshotOf, withCountedRanges, type Reset } from '../../../../src/features/streaming/hot-list/snapshot-text.js';

const NOW = Date.parse('2027-01-01T12:00:00Z');
const snapshotOf = (day = '2027-01-01'): Buffer =>
  gzipSync(`fams-popularity-3 4 1 2 ${day}\nO 0 10 30\nO 1 20 40\nP 3 3 0 0 /热\nS 5 static\nY {"top":"热"}\nEND\n`);
const bounds = [
  { partition: 0, first: 0, end: 35 },
  { partition: 1, first: 25, end: 40 },
  { partition: 2, first: 0, end: 7 },
];
const reset = (change: Partial<Reset>): Buffer =>
  resetSnapshotOf({ snapshot: snapshotOf(), epoch: 5, bounds, mode: 'recount', now: NOW, ...change });
const linesOf = (snapshot: Buffer | null): readonly string[] =>
  snapshot === null ? [] : gunzipSync(snapshot).toString().trim().split('\n');

it("recounts from the day's first records that the topic has, and keeps the previous day's list", () => {
  expect(linesOf(reset({}))).toEqual([
    `fams-popularity-3 5 ${NOW} 0 2027-01-01`,
    'O 0 10 10',
    'O 1 25 25',
    'O 2 0 0',
    'Y {"top":"热"}',
    'END',
  ]);
});

it('remembers that the site has outside visitors, so that its private pages stay out of the list', () => {
  const snapshot = gzipSync('fams-popularity-3 4 1 0 2027-01-01\nO 0 10 30\nP 3 3 0 0 /a\nA OUTSIDE\nX 1\nEND\n');
  expect(linesOf(reset({ snapshot })).filter((line) => /^[AX] /.test(line))).toEqual(['X 1']);
});

it('does not recount the samples that a reset has removed', () => {
  const recounted = linesOf(reset({ snapshot: reset({ mode: 'samples' }) }));
  expect(recounted.filter((line) => line.startsWith('O '))).toEqual(['O 0 35 35', 'O 1 40 40', 'O 2 7 7']);
});

it('resets to zero at the end of the topic, which a recount undoes', () => {
  const zero = reset({ mode: 'zero' });
  expect(linesOf(zero).filter((line) => line.startsWith('O '))).toEqual(['O 0 35 35', 'O 1 40 40', 'O 2 7 7']);
  expect(linesOf(reset({ snapshot: reset({ snapshot: zero, mode: 'zero' }) }))).toEqual(linesOf(reset({})));
});

it.each<[string, Partial<Reset>]>([
  ['is missing', { snapshot: null }],
  ['is corrupt', { snapshot: Buffer.from('no snapshot') }],
  ['is dated in the future', { snapshot: snapshotOf('2027-01-03') }],
  [
    'is from a clock that was a day ahead',
    { snapshot: gzipSync(`fams-popularity-3 4 ${NOW + 86_400_000} 0 2027-01-02\nO 0 10 30\nEND\n`) },
  ],
  ['is ahead of a recreated topic', { bounds: bounds.map((one) => ({ ...one, end: 26 })) }],
])('recounts the whole topic if the snapshot %s', (_what, change) => {
  const lines = linesOf(reset(change));
  expect(lines.filter((line) => line.startsWith('O '))).toEqual(['O 0 0 0', 'O 1 25 25', 'O 2 0 0']);
  expect(lines[0]).not.toContain('2027-01-03');
});

it("drops the day's first offsets in a restore, which changes all offsets", () => {
  const restored = withCountedRanges(reset({ mode: 'zero' }), [{ partition: 0, from: 3, next: 3 }]);
  expect(linesOf(restored).slice(1)).toEqual(['O 0 3 3', 'Y {"top":"热"}', 'END']);
});

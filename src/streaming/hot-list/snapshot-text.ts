// Reads and rewrites the input offsets in a calculator snapshot. See SnapshotCodec.java for the format.
import { gunzipSync, gzipSync } from 'node:zlib';
import { sumOf } from '../../util/collections.js';

const MAX_TEXT_BYTES = 256 << 20;
const RANGE_LINE = /^O (\d+) (\d+) (\d+)$/;

/** latin1 keeps the bytes of page names unchanged. */
const linesOf = (snapshot: Buffer): readonly string[] =>
  gunzipSync(snapshot, { maxOutputLength: MAX_TEXT_BYTES }).toString('latin1').split('\n');

export const snapshotEpochOf = (snapshot: Buffer): number => Number(linesOf(snapshot)[0]?.split(' ')[1]);

/** The offsets that the snapshot has counted in one partition: from `from` up to, but not including, `next`. */
export interface CountedRange {
  readonly partition: number;
  readonly from: number;
  readonly next: number;
}

export const countedRangesOf = (snapshot: Buffer): readonly CountedRange[] =>
  linesOf(snapshot).flatMap((line) => {
    const [, partition, from, next] = RANGE_LINE.exec(line) ?? [];
    return partition === undefined ? [] : [{ partition: Number(partition), from: Number(from), next: Number(next) }];
  });

/** Null if the ranges hold fewer records than the snapshot has counted; the calculator would reject it as corrupt. */
export function withCountedRanges(snapshot: Buffer, ranges: readonly CountedRange[]): Buffer | null {
  const [header = '', ...rest] = linesOf(snapshot).filter((line) => !RANGE_LINE.test(line));
  const counted = Number(header.split(' ')[3]) + sumOf(rest, (line) => (line.startsWith('P ') ? Number(line.split(' ', 2)[1]) : 0));
  if (counted > sumOf(ranges, ({ from, next }) => next - from)) return null;
  const lines = [header, ...ranges.map(({ partition, from, next }) => `O ${partition} ${from} ${next}`), ...rest];
  return gzipSync(Buffer.from(lines.join('\n'), 'latin1'));
}

// Reads and rewrites a calculator snapshot. See SnapshotCodec.java for the format.
import { gunzipSync, gzipSync } from 'node:zlib';
import { sumOf } from '../../../util/collections.js';

const MAGIC = 'fams-popularity-3';
const MAX_ZONE_OFFSET_MS = 18 * 3_600_000;
/** As in Recovery.checkClock. */
const CLOCK_TOLERANCE_MS = 3_600_000;
const MAX_TEXT_BYTES = 256 << 20;
const RANGE_LINE = /^O (\d+) (\d+) (\d+)$/;
const DAY_START_LINE = /^D (\d+) (\d+)$/;

/** latin1 keeps the bytes of page names unchanged. */
const linesOf = (snapshot: Buffer): readonly string[] =>
  gunzipSync(snapshot, { maxOutputLength: MAX_TEXT_BYTES }).toString('latin1').split('\n');

export const snapshotEpochOf = (snapshot: Buffer): number => Number(linesOf(snapshot)[0]?.split(' ')[1]);

export function withEpoch(snapshot: Buffer, epoch: number): Buffer {
  const [header = '', ...rest] = linesOf(snapshot);
  return gzipSync(Buffer.from([header.split(' ').with(1, String(epoch)).join(' '), ...rest].join('\n'), 'latin1'));
}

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
  const [header = '', ...rest] = linesOf(snapshot).filter((line) => !RANGE_LINE.test(line) && !DAY_START_LINE.test(line));
  const counted = Number(header.split(' ')[3]) + sumOf(rest, (line) => (line.startsWith('P ') ? Number(line.split(' ', 2)[1]) : 0));
  if (counted > sumOf(ranges, ({ from, next }) => next - from)) return null;
  const lines = [header, ...ranges.map(({ partition, from, next }) => `O ${partition} ${from} ${next}`), ...rest];
  return gzipSync(Buffer.from(lines.join('\n'), 'latin1'));
}

/** The offsets of the records that a partition of the input topic has now. */
export interface PartitionBounds {
  readonly partition: number;
  readonly first: number;
  readonly end: number;
}

/** `samples` is a reset to zero that a recount does not undo. */
export type ResetMode = 'zero' | 'samples' | 'recount';

export interface Reset {
  /** Null if there is none. It may be corrupt. */
  readonly snapshot: Buffer | null;
  readonly epoch: number;
  readonly bounds: readonly PartitionBounds[];
  readonly mode: ResetMode;
  readonly now: number;
}

/**
 * A snapshot without totals, at the end of the topic or at the day's first records. It keeps the previous day's list, the site's
 * titles, whether it has outside visitors, and the day's first offsets, so that a recount can undo a reset to zero.
 * If those offsets do not fit the topic, all its records count as the day's.
 */
export function resetSnapshotOf({ snapshot, epoch, bounds, mode, now }: Reset): Buffer {
  const { day, lines, ranges } = readableContentOf(snapshot, now);
  const dayStarts = new Map(
    lines.flatMap((line) => (DAY_START_LINE.test(line) ? [line.split(' ').map(Number)] : [])).map(([, at, offset]) => [at, offset]),
  );
  const fits = ranges.every(({ partition, next }) => next <= (bounds.find((one) => one.partition === partition)?.end ?? -1));
  const offsetLines = bounds.flatMap(({ partition, first, end }) => {
    const known = dayStarts.get(partition) ?? ranges.find((one) => one.partition === partition)?.from;
    const start = mode === 'samples' ? end : Math.max(first, fits ? (known ?? 0) : 0);
    return mode === 'recount' ? [`O ${partition} ${start} ${start}`] : [`O ${partition} ${end} ${end}`, `D ${partition} ${start}`];
  });
  const kept = lines.filter((line) => /^[YTX] /.test(line));
  return gzipSync(Buffer.from([`${MAGIC} ${epoch} ${now} 0 ${day}`, ...offsetLines, ...kept, 'END', ''].join('\n'), 'latin1'));
}

/** Empty for a snapshot that is corrupt, or that a wrong clock has dated in the future. */
function readableContentOf(snapshot: Buffer | null, now: number) {
  const nothing = { day: '', lines: [], ranges: [] };
  try {
    const lines = snapshot === null ? [] : linesOf(snapshot);
    const [magic, , batchMs, , day = ''] = lines[0]?.split(' ') ?? [];
    const isAhead = Number(batchMs) > now + CLOCK_TOLERANCE_MS || Date.parse(day) > now + MAX_ZONE_OFFSET_MS;
    const isUsable = magic === MAGIC && !isAhead;
    return snapshot !== null && isUsable ? { day, lines, ranges: countedRangesOf(snapshot) } : nothing;
  } catch {
    return nothing;
  }
}

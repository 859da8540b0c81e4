// Sets of line numbers, as `topics produce --lines` takes them and as its errors print them: `3,7-9,20-`.
import { readFile } from 'node:fs/promises';
import { AppError, errorMessageOf } from '../../../errors/app-error.js';

/** Inclusive bounds; `last` is Infinity for the rest of the input. */
export type LineRange = readonly [first: number, last: number];
/** Ascending, and neither overlapping nor adjacent. */
export type LineRanges = readonly LineRange[];

export const ALL_LINES: LineRanges = [[1, Infinity]];

export function mergeRanges(ranges: readonly LineRange[]): LineRanges {
  const merged: [number, number][] = [];
  for (const [first, last] of ranges.toSorted((a, b) => a[0] - b[0])) {
    const previous = merged.at(-1);
    if (previous !== undefined && first <= previous[1] + 1) previous[1] = Math.max(previous[1], last);
    else merged.push([first, last]);
  }
  return merged;
}

export const rangesOf = (lines: readonly number[]): LineRanges => mergeRanges(lines.map((line) => [line, line]));

export const rangesFrom = (ranges: LineRanges, line: number): LineRanges =>
  ranges.filter(([, last]) => last >= line).map(([first, last]) => [Math.max(first, line), last]);

export const formatRanges = (ranges: LineRanges): string =>
  ranges.map(([first, last]) => (first === last ? `${first}` : `${first}-${last === Infinity ? '' : last}`)).join(',');

/** @returns a test that must be called with ascending line numbers */
export function lineFilter(ranges: LineRanges): (line: number) => boolean {
  let index = 0;
  return (line) => {
    while ((ranges[index]?.[1] ?? Infinity) < line) index += 1;
    return (ranges[index]?.[0] ?? Infinity) <= line;
  };
}

/** @param flag ranges, or `@FILE` for a file that contains them @throws AppError USAGE */
export async function parseLinesFlag(flag: string): Promise<LineRanges> {
  const text = flag.startsWith('@') ? await readRangesFile(flag.slice(1)) : flag;
  return mergeRanges(text.split(',').map((part) => parseRange(part.trim())));
}

const readRangesFile = (file: string): Promise<string> =>
  readFile(file, 'utf8').catch((cause: unknown) => {
    throw new AppError('USAGE', `Could not read the file of --lines: ${errorMessageOf(cause)}`, {
      where: { file },
      todo: ['Check the path.'],
      cause,
    });
  });

function parseRange(text: string): LineRange {
  const [, first = '0', last = first] = /^(\d{1,15})(?:-(\d{0,15}))?$/.exec(text) ?? [];
  const range = [Number(first), last === '' ? Infinity : Number(last)] as const;
  if (range[0] >= 1 && range[0] <= range[1]) return range;
  throw new AppError('USAGE', `${JSON.stringify(text.slice(0, 40))} in --lines is not a line number or a range.`, {
    todo: ['Lines are numbered from 1. For example: --lines 3,7-9,20-'],
  });
}

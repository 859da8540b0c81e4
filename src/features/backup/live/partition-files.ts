// Compares the files of a partition with what the manifest promises.
import { rename, rm, stat } from 'node:fs/promises';
import { pluralize } from '../../../util/text.js';
import { hasErrorCode } from '../../../errors/app-error.js';
import { backupReadError, damagedBackupError, listDirectory } from './files.js';
import type { OffsetRange, PartitionCopy } from '../model/manifest.js';
import { listSegments, type Segment } from './segments.js';
import { sumOf } from '../../../util/collections.js';

export interface PartitionFiles {
  /** The files that are present and have the right size, in order and without overlap. */
  readonly segments: readonly Segment[];
  readonly wrongSize: readonly Segment[];
  /** The offsets that no file covers, including accepted gaps. */
  readonly holes: readonly OffsetRange[];
  /** An upper bound of the records that are missing, not counting accepted gaps. */
  readonly missingRecords: number;
  /** The records in files beyond the manifest. */
  readonly unlistedRecords: number;
  readonly isIntact: boolean;
}

const sizeOf = (path: string): Promise<number | null> =>
  stat(path).then(
    ({ size }) => size,
    (error: unknown) => {
      if (hasErrorCode(error, 'ENOENT')) return null;
      throw backupReadError(path, error);
    },
  );

/** Reads only names and sizes. */
export async function inspectPartition(dir: string, saved: PartitionCopy): Promise<PartitionFiles> {
  const all = await listSegments(dir);
  const listed = all.filter(({ from, next }) => from >= saved.first && next <= saved.next);
  const sizes = await Promise.all(listed.map(({ path }) => sizeOf(path)));
  const [segments, holes]: [Segment[], OffsetRange[]] = [[], []];
  let at = saved.first;
  for (const [i, segment] of listed.entries()) {
    if (sizes[i] !== segment.bytes || segment.from < at) continue;
    if (segment.from > at) holes.push({ from: at, next: segment.from });
    segments.push(segment);
    at = segment.next;
  }
  if (at < saved.next) holes.push({ from: at, next: saved.next });
  const missingRecords = Math.max(0, saved.records - sumOf(segments, ({ records }) => records));
  const wrongSize = listed.filter(({ bytes }, i) => sizes[i] !== null && sizes[i] !== bytes);
  // A file that was copied back into a gap could make up for the records of another that is gone.
  const isIntact = missingRecords === 0 && (saved.gaps === undefined || holes.every((hole) => isAccepted(hole, saved)));
  const unlistedRecords = sumOf(all, ({ from, records }) => (from >= saved.next ? records : 0));
  return { segments, wrongSize, holes, missingRecords, unlistedRecords, isIntact };
}

const isAccepted = (hole: OffsetRange, { gaps }: PartitionCopy): boolean =>
  gaps?.ranges.some(({ from, next }) => from <= hole.from && hole.next <= next) === true;

/** Makes the manifest agree with the files, and records what is missing as gaps. */
export function withGaps(saved: PartitionCopy, { segments, holes, missingRecords }: PartitionFiles): PartitionCopy {
  const records = sumOf(segments, (segment) => segment.records);
  // A lost file may have been copied back.
  const inGaps = Math.max(0, (saved.gaps?.records ?? 0) + saved.records - records);
  const gaps = holes.length > 0 || (missingRecords > 0 && inGaps > 0) ? { ranges: [...holes], records: inGaps } : undefined;
  return { ...saved, records, bytes: sumOf(segments, ({ bytes }) => bytes), gaps };
}

export const formatOffsetRanges = (ranges: readonly OffsetRange[]): string =>
  `offsets ${ranges
    .slice(0, 3)
    .map(({ from, next }) => `${from} to ${next - 1}`)
    .join(', ')}${ranges.length > 3 ? ' and more' : ''}`;

export const describeDamage = ({ holes, missingRecords }: PartitionFiles): string =>
  `files with up to ${pluralize(missingRecords, 'record')} are missing or damaged${holes.length === 0 ? '' : ` (${formatOffsetRanges(holes)})`}`;

/** The segments that the manifest promises. @throws AppError BACKUP_INVALID if one is missing or has the wrong size */
export async function segmentsOf(dir: string, saved: PartitionCopy): Promise<readonly Segment[]> {
  const files = await inspectPartition(dir, saved);
  if (!files.isIntact) throw damagedBackupError(files.wrongSize[0]?.path ?? dir, describeDamage(files));
  return files.segments;
}

const DAMAGED_SUFFIX = '.damaged';

/** A damaged file is kept until its records have been fetched again, because most of it may still be readable. */
export const setAside = ({ path }: Segment): Promise<void> => rename(path, `${path}${DAMAGED_SUFFIX}`);

export async function removeDamagedFiles(dir: string): Promise<void> {
  for (const name of await listDirectory(dir)) if (name.endsWith(`.log${DAMAGED_SUFFIX}`)) await rm(`${dir}/${name}`, { force: true });
}

/** Removes the files beyond `next`, which an interrupted run has left. */
export async function removeSegmentsAfter(dir: string, next: number): Promise<void> {
  for (const segment of (await listSegments(dir)).toReversed()) if (segment.from >= next) await rm(segment.path, { force: true });
}

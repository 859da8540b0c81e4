// Finds missing and damaged data files, and fetches their records again.
import { rm } from 'node:fs/promises';
import { isDamage } from '../../live/files.js';
import { batchesBefore } from '../../live/reuse.js';
import { sumOver, type OffsetRange, type PartitionCopy, type TopicCopy } from '../../model/manifest.js';
import { inspectPartition, removeDamagedFiles, setAside, withGaps, type PartitionFiles } from '../../live/partition-files.js';
import { partitionDirOf, readSegment, SEGMENT_BYTES, SegmentWriter, type Segment } from '../../live/segments.js';
import type { AppError } from '../../../../errors/app-error.js';
import { partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import type { SubstituteTimes } from '../../../../model/record-log.js';
import type { FlowOptions } from '../../../../run/options.js';
import { withProgressMessage } from '../../../../run/phase.js';
import { compareTail, knownEndOf } from './continuity.js';
import type { CopyContext } from './copy-partition.js';
import { PartitionLog } from './partition-log.js';
import { forEachInParallel, progressReporter } from '../../../../run/transfer.js';
import { sumOf } from '../../../../util/collections.js';
import { readRange } from '../../../../model/read-range.js';

export interface InspectedPartition extends PartitionId {
  readonly copy: TopicCopy;
  readonly dir: string;
  readonly saved: PartitionCopy;
  readonly files: PartitionFiles;
}

const PARALLEL_LISTINGS = 16;

/** Reads only names and sizes. */
export function inspectCopies(dir: string, copies: readonly TopicCopy[]): Promise<readonly InspectedPartition[]> {
  const partitions = copies.flatMap((copy) =>
    copy.partitions.map((saved, partition) => ({ topic: copy.topic, partition, copy, saved, dir: partitionDirOf(dir, copy, partition) })),
  );
  return forEachInParallel(partitions, async (one) => ({ ...one, files: await inspectPartition(one.dir, one.saved) }), PARALLEL_LISTINGS);
}

export interface ChecksumReport {
  readonly checkedFiles: number;
  readonly damaged: readonly { readonly segment: Segment; readonly error: AppError }[];
}

export async function verifyChecksums(
  partitions: readonly InspectedPartition[],
  { sink, signal }: Pick<FlowOptions, 'sink' | 'signal'>,
): Promise<ChecksumReport> {
  const segments = partitions.flatMap(({ files }) => files.segments);
  const progress = progressReporter(
    sink,
    sumOf([...new Set(partitions.map(({ copy }) => copy))], (copy) => sumOver(copy, 'bytes')),
  );
  const damaged: ChecksumReport['damaged'][number][] = [];
  await withProgressMessage(sink, 'Verifying the backup', () =>
    forEachInParallel(segments, async (segment) => {
      signal.throwIfAborted();
      await readSegment(segment).catch((error: unknown) => {
        if (!isDamage(error)) throw error;
        damaged.push({ segment, error });
      });
      progress(segment.bytes, segment.bytes);
    }),
  );
  return { checkedFiles: segments.length, damaged };
}

/** Renames the files with a wrong checksum, so that the repair treats them as missing. */
export async function setAsideDamagedFiles(dir: string, copies: readonly TopicCopy[], flow: FlowOptions): Promise<void> {
  for (const { segment } of (await verifyChecksums(await inspectCopies(dir, copies), flow)).damaged) await setAside(segment);
}

/**
 * Fetches what Kafka still has of the missing files. The partition must be known to continue the log.
 * @returns the partition, which still counts the records that are gone, and the number that were fetched
 */
export async function repairPartition(
  inspected: InspectedPartition,
  mayBeCompacted: boolean,
  context: CopyContext,
): Promise<{ readonly saved: PartitionCopy; readonly fetched: number }> {
  const { dir, saved, files } = inspected;
  for (const segment of files.wrongSize) await setAside(segment);
  const log = new PartitionLog(inspected, context);
  const [first, substituteTimes] = [await log.offset('first'), await context.substituteTimes(inspected)];
  const written: Segment[] = [];
  let isVerified = false;
  try {
    for (const hole of files.holes) {
      // --keep removes files from the start, so a new time would hold back the pruning of all later ones.
      const writtenAt = files.segments.find(({ from }) => from >= hole.next)?.writtenAt ?? context.now;
      const range = { from: Math.max(hole.from, first), next: hole.next };
      for await (const segment of fetchRange(log, dir, range, substituteTimes, writtenAt)) written.push(segment);
    }
    isVerified = written.length === 0 || (await compareTail(log, knownEndOf(saved), first)) !== 'changed';
    if (!isVerified) throw new Error('its log was truncated during the backup');
  } finally {
    if (!isVerified) for (const { path } of written) await rm(path, { force: true });
  }
  const after = await inspectPartition(dir, saved);
  const fetched = sumOf(written, ({ records }) => records);
  // Without compaction, files that cover all offsets have all records. The number in the manifest may be only an upper bound.
  if (after.missingRecords > 0 && (after.holes.length > 0 || mayBeCompacted)) return { saved, fetched };
  await removeDamagedFiles(dir);
  return { saved: withGaps(saved, { ...after, missingRecords: 0 }), fetched };
}

async function* fetchRange(
  log: PartitionLog,
  dir: string,
  range: OffsetRange,
  substituteTimes: SubstituteTimes,
  writtenAt: number,
): AsyncGenerator<Segment, void> {
  for (let position = range.from; position < range.next;) {
    const writer = new SegmentWriter(dir);
    let from: number | undefined;
    try {
      const fetch = (at: number) => log.fetch(at, substituteTimes);
      for await (const fetched of readRange({ name: partitionName(log.partition), from: position, to: range.next, fetch })) {
        // Retention has overtaken the repair. A file must not claim the offsets in between.
        if (from !== undefined && fetched.from > position) break;
        from ??= fetched.from;
        await writer.append(batchesBefore(fetched.batches, range.next));
        position = Math.min(fetched.next, range.next);
        if (writer.bytes >= SEGMENT_BYTES) break;
      }
      if (from !== undefined && from < position) yield await writer.commit({ from, next: position, writtenAt });
    } finally {
      await writer.discard();
    }
  }
}

// Chooses the segments to delete from a full disk. A cut takes only the oldest segments of a replica, so the log stays contiguous.
import type { Cluster } from '../../model/cluster.js';
import { roomBesideReserveKb, wantedReserveKb, warningLevelOf, type DataDisk } from '../../model/queries/disks.js';
import { replicaName } from '../../model/corruption.js';
import type { ReplicaFiles, Segment } from '../../model/segments.js';
import { groupBy, sumOf } from '../../util/collections.js';
import type { DropRules } from '../consequences/drop-rules.js';

export interface Cut {
  readonly replica: ReplicaFiles;
  /** How many segments go. All of them go only with the whole topic, or with `newBase`. */
  readonly count: number;
  /** The name of an empty segment that replaces the active one. */
  readonly newBase?: string;
}

/** Undefined if the whole replica goes. */
export const keptBaseOf = ({ replica, count, newBase }: Cut): string | undefined => replica.segments[count]?.base ?? newBase;

export const bytesOf = (segments: readonly Segment[]): number => sumOf(segments, ({ bytes }) => bytes);

export const bytesFreedBy = (cuts: readonly Cut[]): number =>
  sumOf(cuts, ({ replica, count }) => bytesOf(replica.segments.slice(0, count)));

/** Spares the active segment, whose name and content give the log end offset. */
export function closedSegmentsCut(replica: ReplicaFiles, wanted: number): readonly Cut[] {
  const count = Math.min(wanted, replica.segments.length - 1);
  return count > 0 ? [{ replica, count }] : [];
}

/** The number of segments that Kafka's next retention check is sure to delete, which may include the active one. */
export function countExpired({ segments }: ReplicaFiles, { ms, bytes }: Pick<DropRules, 'ms' | 'bytes'>, nowMs: number): number {
  const countWhile = (goes: (segment: Segment) => boolean): number => {
    const kept = segments.findIndex((segment) => !goes(segment));
    return kept === -1 ? segments.length : kept;
  };
  let excess = bytesOf(segments) - bytes;
  const count = Math.max(
    countWhile((segment) => (excess -= segment.bytes) >= 0),
    countWhile(({ newestMs }) => nowMs - newestMs > ms),
  );
  return segments.at(-1)?.bytes === 0 ? Math.min(count, segments.length - 1) : count;
}

/** Room for the writes until the user has lowered the retention, as a share of the file system. */
const MARGIN = 0.05;
/** Every segment has at least a log and an index. */
const FILES_PER_SEGMENT = 2;

/** The oldest closed segments of these replicas, until the disk has no warning and room for its reserve. */
export function oldestSegmentsCuts(cluster: Cluster, disk: DataDisk, replicas: readonly ReplicaFiles[]): readonly Cut[] {
  const level = warningLevelOf(cluster, disk);
  const targetKb = Math.max(level.kb, roomBesideReserveKb(cluster, disk) + wantedReserveKb(cluster, disk)) + disk.sizeKb * MARGIN;
  let lackingBytes = (targetKb - disk.freeKb - disk.reserveKb) * 1024;
  let lackingInodes = level.inodes + disk.inodes * MARGIN - disk.freeInodes;
  const turns = replicas.flatMap((replica) => replica.segments.slice(0, -1).map(({ newestMs }) => ({ replica, newestMs })));
  const counts = new Map<ReplicaFiles, number>();
  for (const { replica } of turns.toSorted((a, b) => a.newestMs - b.newestMs)) {
    if (lackingBytes <= 0 && lackingInodes <= 0) break;
    const count = counts.get(replica) ?? 0;
    counts.set(replica, count + 1);
    lackingBytes -= replica.segments[count]?.bytes ?? 0;
    lackingInodes -= FILES_PER_SEGMENT;
  }
  return [...counts].flatMap(([replica, count]) => closedSegmentsCut(replica, count));
}

export interface DeletedOffsets {
  readonly partition: number;
  readonly first: number;
  readonly last: number;
}

/** For the cuts of one topic. Any replica may become the leader, so the deepest cut of each partition counts. */
export const deletedOffsetsOf = (cuts: readonly Cut[]): readonly DeletedOffsets[] =>
  [...groupBy(cuts, ({ replica }) => replica.partition)]
    .map(([partition, own]) => ({
      partition,
      first: Math.min(...own.map(({ replica }) => Number(replica.segments[0]?.base))),
      last: Math.max(...own.map((cut) => Number(keptBaseOf(cut)))) - 1,
    }))
    .toSorted((a, b) => a.partition - b.partition);

export const describeOffsets = (topic: string, { partition, first, last }: DeletedOffsets): string =>
  `offsets ${first} to ${last} of ${replicaName({ topic, partition })}`;

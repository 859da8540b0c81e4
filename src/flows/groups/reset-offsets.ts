// Pure: computes the target offsets of a group reset, clamped to the range of the log.
import type { GroupPartitionOffsets, TopicPartitionOffset } from '../../model/observed.js';
import type { OffsetBounds } from '../../model/kafka-admin.js';
import type { OffsetSamples } from '../../model/offset-samples.js';
import type { PartitionId } from '../../model/plan/replicas.js';
import type { SeekPosition } from '../../model/seek-position.js';

export interface OffsetReset extends TopicPartitionOffset {
  /** The current committed offset; null if there is none. */
  readonly from: number | null;
  /** The requested offset if it was out of range, otherwise null. */
  readonly asked: number | null;
  /** Offset range that contains the first record at the requested time; null unless resetting to a time. */
  readonly bounds: OffsetBounds | null;
}

/** A partition whose log start and end offsets are known. */
interface PartitionLog extends GroupPartitionOffsets {
  readonly earliest: number;
  readonly latest: number;
}

/** `bounds` is the range of candidate offsets for a reset to a time. Returns null for a relative reset without a committed offset. */
export function planOffsetReset(log: PartitionLog, position: SeekPosition, bounds: OffsetBounds | null): OffsetReset | null {
  const { topic, partition, committed, earliest, latest } = log;
  const requested = targetOffset(log, position, bounds);
  if (requested === null) return null;
  const offset = Math.min(latest, Math.max(earliest, requested));
  return { topic, partition, from: committed, offset, asked: requested === offset ? null : requested, bounds };
}

function targetOffset({ committed, earliest, latest }: PartitionLog, position: SeekPosition, bounds: OffsetBounds | null): number | null {
  switch (position.kind) {
    case 'first':
      return earliest;
    case 'end':
      return latest;
    case 'offset':
      return position.offset;
    case 'step':
      return committed === null ? null : committed + position.by;
    case 'time':
      // Use the earliest offset that may match the time: reprocessing records is safer than skipping them.
      return bounds?.earliest ?? null;
  }
}

/** Narrows the offset range for the timestamp `at` using the offset samples. `at` and `now` are epoch ms by the hosts' clocks. */
export function narrowOffsetBounds(bounds: OffsetBounds, log: PartitionId, at: number, now: number, samples: OffsetSamples): OffsetBounds {
  // Keep an exact offset: the broker found it by record timestamp, whereas the samples only show when records were appended.
  if (bounds.earliest === bounds.latest) return bounds;
  const sampledEnd = samples.endAt(log, at);
  const later = samples.series(log, at, now);
  // The end offset went backwards, so the topic was recreated and all its records are newer.
  if (sampledEnd === null || later.some(({ end }) => end < sampledEnd)) return bounds;
  const earliest = Math.max(bounds.earliest, sampledEnd);
  return { earliest, latest: Math.max(earliest, Math.min(bounds.latest, later[0]?.end ?? bounds.latest)) };
}

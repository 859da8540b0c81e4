// Pure: resolves the position that the user typed to a start offset in one partition.
import type { OffsetBounds } from '../../../model/kafka-admin.js';
import type { SeekPosition } from '../../../model/seek-position.js';

export interface LogOffsetRange {
  readonly first: number;
  readonly end: number;
}

/** Returns the offset to start at, clamped to the log's range. `bounds` is the range of candidate offsets for a time position. */
export function startOffsetOf(position: SeekPosition, { first, end }: LogOffsetRange, bounds?: OffsetBounds): number {
  const clamp = (offset: number): number => Math.min(end, Math.max(first, offset));
  switch (position.kind) {
    case 'first':
      return first;
    case 'end':
      return end;
    case 'offset':
      return clamp(position.offset);
    case 'step':
      return clamp(position.by < 0 ? end + position.by : first + position.by);
    case 'time':
      // Start at the earliest candidate offset: printing extra records is better than missing some.
      return clamp(bounds?.earliest ?? first);
  }
}

// Finds the ranges of two logs that must have the same records, while the mirror keeps copying.
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { readPositions, type Position } from '../positions.js';
import { offsetOf, type MirrorSide, type Pair, type Pause } from '../side.js';

export interface LogRange {
  readonly side: MirrorSide;
  readonly first: number;
  readonly end: number;
}

/**
 * The standby's range ends with the copies of the primary's range, and then with those of any number of the records from `primary.end` to
 * `inFlightEnd`, which the mirror copied while the snapshot was taken.
 */
export interface PartitionSnapshot extends PartitionId {
  readonly primary: LogRange;
  readonly standby: LogRange;
  readonly inFlightEnd: number;
  /** The primary's last stable offset. */
  readonly stable: number;
  readonly position: Position | undefined;
}

const MARKER_POLLS = 12;

/** A position is committed before the markers of its transaction reach the partitions. */
async function settledEnds(side: MirrorSide, partitions: readonly PartitionId[], pause: Pause): ReturnType<MirrorSide['offsets']> {
  const ends = await side.offsets(partitions, 'end');
  for (let poll = 0; ; poll += 1) {
    const stable = await side.offsets(partitions, 'stable');
    if (poll === MARKER_POLLS || partitions.every((one) => offsetOf(stable, one) >= offsetOf(ends, one))) return stable;
    await pause(0.05 * (poll + 1));
  }
}

export async function takeSnapshots(
  { primary, standby }: Pair,
  partitions: readonly PartitionId[],
  pause: Pause,
): Promise<readonly PartitionSnapshot[]> {
  if (partitions.length === 0) return [];
  const before = await readPositions(standby.side);
  const ends = await settledEnds(standby.side, partitions, pause);
  const after = await readPositions(standby.side);
  const [stable, first, copyFirst] = await Promise.all([
    primary.side.offsets(partitions, 'stable'),
    primary.side.offsets(partitions, 'first'),
    standby.side.offsets(partitions, 'first'),
  ]);
  return partitions.map((one) => {
    const name = partitionName(one);
    const clamp = (position: Position | undefined): number =>
      Math.max(offsetOf(first, one), Math.min((position?.offset ?? -1) + 1, offsetOf(stable, one)));
    return {
      topic: one.topic,
      partition: one.partition,
      primary: { side: primary.side, first: offsetOf(first, one), end: clamp(before.get(name)) },
      standby: { side: standby.side, first: offsetOf(copyFirst, one), end: Math.max(offsetOf(copyFirst, one), offsetOf(ends, one)) },
      inFlightEnd: clamp(after.get(name)),
      stable: offsetOf(stable, one),
      position: after.get(name),
    };
  });
}

// Finds the ranges of two logs that must have the same records, while the mirror keeps copying.
import { isDeepStrictEqual } from 'node:util';
import { partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import { readPositions, type Position } from '../positions.js';
import { offsetOf, type PairMember, type Pair, type Pause } from '../member.js';

export interface LogRange {
  readonly member: PairMember;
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

export const haveSameStarts = (a: PartitionSnapshot, b: PartitionSnapshot): boolean =>
  a.primary.first === b.primary.first && a.standby.first === b.standby.first;

/** The position has the incidents, such as a truncation after which the log has grown to the same end. */
export function isUnchanged(a: PartitionSnapshot, b: PartitionSnapshot): boolean {
  const endsOf = (one: PartitionSnapshot): readonly unknown[] => [
    one.primary.end,
    one.standby.end,
    one.inFlightEnd,
    one.stable,
    one.position,
  ];
  return haveSameStarts(a, b) && isDeepStrictEqual(endsOf(a), endsOf(b));
}

const MARKER_POLLS = 12;

/** A position is committed before the markers of its transaction reach the partitions. */
async function settledEnds(member: PairMember, partitions: readonly PartitionId[], pause: Pause): ReturnType<PairMember['offsets']> {
  const ends = await member.offsets(partitions, 'end');
  for (let poll = 0; ; poll += 1) {
    const stable = await member.offsets(partitions, 'stable');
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
  const before = await readPositions(standby.member);
  const ends = await settledEnds(standby.member, partitions, pause);
  const after = await readPositions(standby.member);
  const [stable, first, copyFirst] = await Promise.all([
    primary.member.offsets(partitions, 'stable'),
    primary.member.offsets(partitions, 'first'),
    standby.member.offsets(partitions, 'first'),
  ]);
  return partitions.map((one) => {
    const name = partitionName(one);
    const clamp = (position: Position | undefined): number =>
      Math.max(offsetOf(first, one), Math.min((position?.offset ?? -1) + 1, offsetOf(stable, one)));
    return {
      topic: one.topic,
      partition: one.partition,
      primary: { member: primary.member, first: offsetOf(first, one), end: clamp(before.get(name)) },
      standby: { member: standby.member, first: offsetOf(copyFirst, one), end: Math.max(offsetOf(copyFirst, one), offsetOf(ends, one)) },
      inFlightEnd: clamp(after.get(name)),
      stable: offsetOf(stable, one),
      position: after.get(name),
    };
  });
}

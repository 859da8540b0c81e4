// Consumer lag, and which groups to report it for.
import type { ConsumerGroup, GroupPartitionOffsets } from '../observed.js';

/** Each run of the console consumer creates its own group, and leaves it behind when killed. */
export const CONSOLE_GROUP_PATTERN = /^console-consumer-\d+$/;

export const withoutConsoleGroups = (groups: readonly ConsumerGroup[]): readonly ConsumerGroup[] =>
  groups.filter(({ name }) => !CONSOLE_GROUP_PATTERN.test(name));

/** Number of unread records; null if unknown. Records that retention has deleted do not count. */
export const lagOf = ({ committed, earliest, latest, lag }: GroupPartitionOffsets): number | null =>
  latest === null || committed === null ? null : (lag ?? Math.max(0, latest - Math.max(committed, earliest ?? 0)));

/** The consumer lag, or 0 if it is only transaction markers and aborted records. Health checks use this; reports show `lagOf`. */
export const lagExcludingMarkers = (partition: GroupPartitionOffsets): number | null =>
  partition.onlyMarkersLeft === true ? 0 : lagOf(partition);

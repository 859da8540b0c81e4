// The notes that topics tail prints about where a partition's records are.
import type { OffsetBounds } from '../../../model/kafka-admin.js';

export const boundsText = ({ earliest, latest }: OffsetBounds): string =>
  earliest === latest
    ? `the first record since that time is at offset ${earliest}.`
    : `the first record since that time is between offsets ${earliest} and ${latest}. Starting at ${earliest}.`;

export const rangeText = ({ first, highWatermark: end }: { readonly first: number; readonly highWatermark: number }): string =>
  end > first ? `valid offsets are ${first} to ${end - 1}` : 'the partition is empty';

/** Message for when no records were found. `read` is the number of readable partitions; `whole` is true if all were readable. */
export function noRecordsMessage(topic: string, { read, whole }: { readonly read: number; readonly whole: boolean }): string {
  if (whole) return `Topic ${topic} is empty.`;
  return read === 0 ? `Could not determine whether ${topic} has records.` : `The other partitions of ${topic} are empty.`;
}

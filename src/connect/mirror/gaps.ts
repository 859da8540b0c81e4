// Finds records that retention has deleted before they were copied. MirrorMaker 2 then goes on at the log start offset without an error,
// and the only trace is a jump in its offset syncs.
import { groupBy } from '../../model/collections.js';
import { partitionName } from '../../model/plan/replicas.js';
import type { Offsets, OffsetSync } from './side.js';

/** The key is a string with its length, and an int32. The value is two int64. Anything else yields nothing. */
export function parseOffsetSync(key: Buffer | null, value: Buffer | null): readonly OffsetSync[] {
  if (key === null || key.length < 6 || key.length !== key.readUInt16BE(0) + 6 || value?.length !== 16) return [];
  const [upstream, downstream] = [Number(value.readBigInt64BE(0)), Number(value.readBigInt64BE(8))];
  return [{ topic: key.toString('utf8', 2, key.length - 4), partition: key.readInt32BE(key.length - 4), upstream, downstream }];
}

/**
 * Markers and aborted records cause jumps too. So a jump counts only if it ends at the log start offset and is far larger than the
 * partition's other ones. It can be seen until retention deletes the next segment.
 * @param first the primary's log start offsets @returns the size of the jump by partition name
 */
export function skippedOffsets(syncs: readonly OffsetSync[], first: Offsets): Offsets {
  return new Map(
    [...groupBy(syncs, partitionName)].flatMap(([name, all]) => {
      const jumps = all.slice(1).map(({ upstream, downstream }, i) => ({
        isAtStart: upstream === first.get(name),
        size: upstream - (all[i]?.upstream ?? upstream) - (downstream - (all[i]?.downstream ?? downstream)),
      }));
      const usual = jumps.reduce((most, { isAtStart, size }) => (isAtStart ? most : Math.max(most, size)), 1);
      const size = jumps.findLast(({ isAtStart }) => isAtStart)?.size ?? 0;
      return size > 2 * usual ? [[name, size] as const] : [];
    }),
  );
}

// Decides how many partitions a backup copies at once: few large ones, which need memory and bandwidth, but many small ones, whose
// time is that of a round trip.
import { isRepartitionTopic } from '../../../../model/queries/topics.js';
import { forEachInParallel } from '../../../../run/transfer.js';
import type { PartitionCopier } from './copy-partition.js';

const PARALLEL_PREFETCHES = 48;
/** More records than this rarely fit into one small fetch. */
const MAX_SMALL_OFFSETS = 5000;
/** A broker returns a whole batch however small the fetch is, so this bounds the memory of the parallel fetches. */
const MAX_SMALL_BATCH_BYTES = 2 << 20;

interface Copy {
  readonly copier: PartitionCopier;
}

const mayBeSmall = ({ copier: { offsetsLeft, job } }: Copy): boolean =>
  offsetsLeft !== null && offsetsLeft > 0 && offsetsLeft <= MAX_SMALL_OFFSETS && job.maxBatchBytes <= MAX_SMALL_BATCH_BYTES;

/** Calls `run` once for each partition. */
export async function copyPartitions<T extends Copy>(copies: readonly T[], run: (copy: T) => Promise<void>): Promise<void> {
  // Kafka Streams purges its repartition topics within seconds, so they wait for no other topic.
  const isUrgent = ({ copier }: T): boolean => isRepartitionTopic(copier.job.topic);
  for (const group of [copies.filter(isUrgent), copies.filter((copy) => !isUrgent(copy))]) {
    const done = await copySmallPartitions(group.filter(mayBeSmall), run);
    await forEachInParallel(
      group.filter((copy) => !done.has(copy)),
      run,
    );
  }
}

/** Ends at the first failed fetch, which may mean an overloaded link or broker. The ordinary fetches retry, and report the cause. */
async function copySmallPartitions<T extends Copy>(copies: readonly T[], run: (copy: T) => Promise<void>): Promise<ReadonlySet<T>> {
  const done = new Set<T>();
  let hasFailed = false;
  const giveUp = (): boolean => {
    hasFailed = true;
    return false;
  };
  const attempt = async (copy: T): Promise<void> => {
    if (hasFailed || !(await copy.copier.prefetch().catch(giveUp))) return;
    done.add(copy);
    await run(copy);
  };
  await forEachInParallel(copies, attempt, PARALLEL_PREFETCHES);
  return done;
}

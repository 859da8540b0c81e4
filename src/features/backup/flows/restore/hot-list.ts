// Restores the calculator's snapshot, which refers to source offsets.
import { HOT_LIST_SNAPSHOT_TOPIC } from '../../../../model/queries/internal-topics.js';
import { countedRangesOf, withCountedRanges, type CountedRange } from '../../../streaming/index.js';
import { hasOwnSnapshot, installSnapshot } from '../../../streaming/live.js';
import { translateOffsets, type TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

export interface HotListOutcome {
  /** `failed`: the calculator would count the restored records again. */
  readonly outcome: 'restored' | 'skipped' | 'failed';
  readonly note: string;
}

/** @returns null if no restored topic has a hot list, or it is restored under another name */
export async function restoreHotList(topics: readonly TopicRestore[], target: RestoreTarget): Promise<HotListOutcome | null> {
  const input = target.resolved.cluster.streaming.calculator.topic;
  const topic = topics.find(({ name, copy }) => copy.hotList !== null && (name === input || name === copy.topic));
  if (typeof topic?.copy.hotList !== 'string') return null;
  const skip = (reason: string, outcome: HotListOutcome['outcome'] = 'skipped'): HotListOutcome => ({
    outcome,
    note: `The hot list was not restored, because ${reason}.`,
  });
  if (!target.metadata.topics.some(({ name }) => name === HOT_LIST_SNAPSHOT_TOPIC)) return skip('this cluster has no calculator');
  if (await hasOwnSnapshot(target)) return skip("this cluster's calculator has its own totals");
  if (topic.name !== input)
    return skip(
      `it counts ${topic.name}, but streaming.calculator.topic is ${input}. Change the inventory and run the same command again`,
      'failed',
    );
  const snapshot = Buffer.from(topic.copy.hotList, 'base64');
  const ranges: CountedRange[] = [];
  for (const { partition, from, next } of countedRangesOf(snapshot)) {
    const restored = topic.partitions[partition];
    const offsets = restored && (await translateOffsets(restored, [from, next]));
    ranges.push({ partition, from: offsets?.get(from) ?? 0, next: offsets?.get(next) ?? 0 });
  }
  const translated = withCountedRanges(snapshot, ranges);
  if (translated === null)
    return skip('some of the records that it counted were not restored; the calculator will count the restored ones again', 'failed');
  await target.retrier.run(() => installSnapshot(target, translated));
  return { outcome: 'restored', note: 'The hot list was restored. "fams-ops launch" continues with its totals.' };
}

// Raises the retention of a restored topic. Kafka counts it from the original timestamps, and would delete old records at its next check.
// Invariant: when a restore ends, the topic's retention deletes none of the records that it has written.
import type { Topic } from '../../../../model/cluster.js';
import { retentionOf } from '../../../../model/queries/topic-settings.js';
import { isCompacted } from '../../../../model/queries/topics.js';
import { HOUR_MS } from '../../../../util/units.js';
import { compactionOf } from '../../model/copies.js';
import { finalSettingsOf } from './final-config.js';
import type { TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

export interface RestoredExtent {
  /** The earliest timestamp that a partition starts with; Infinity if there is none. Kafka deletes only from the start of a log. */
  readonly oldestTime: number;
  /** The size of the largest partition. */
  readonly bytes: number;
}

/** Leaves out the records that Kafka has deleted since an earlier run. */
export async function restoredExtentOf({ partitions }: TopicRestore): Promise<RestoredExtent> {
  let [oldestTime, bytes] = [Infinity, 0];
  for (const { reader, base, first, to } of partitions) {
    const index = Math.max(0, first - base);
    if (index >= to - base) continue;
    const { time = -1 } = (await (index === 0 ? reader.firstRecord() : reader.recordAt(index))) ?? {};
    if (time >= 0) oldestTime = Math.min(oldestTime, time);
    bytes = Math.max(bytes, reader.bytesBetween(index, to - base));
  }
  return { oldestTime, bytes };
}

/**
 * The limits that keep the restored records as long as new ones. They stay finite, so that producers cannot fill the disks.
 * @param now by the hosts' clocks
 */
export function raisedRetentionOf(topic: TopicRestore, extent: RestoredExtent, target: RestoreTarget, now: number): Topic['config'] {
  // A topic that is declared without a cleanup.policy would lose the latest values of its keys to the broker's retention.
  const policy = topic.copy.config['cleanup.policy'];
  const settings = finalSettingsOf(topic, target);
  const lacksCompaction =
    compactionOf(topic.copy) === true && !('cleanup.policy' in settings.config) && !isCompacted(settings.inherited ?? {});
  const kept = lacksCompaction && policy !== undefined ? { 'cleanup.policy': policy } : {};
  const { ms, bytes } = retentionOf({ ...settings, config: { ...settings.config, ...kept } });
  const age = now - extent.oldestTime;
  // Kafka 0.8 counts from the time of the write. Elsewhere, records that are about to expire count as expired.
  const expires = target.hasHeadersAndTimes && ms !== null && age > ms - Math.min(HOUR_MS, ms / 2);
  return {
    ...kept,
    ...(expires && { 'retention.ms': String(Math.ceil((age + Math.max(ms, HOUR_MS)) / HOUR_MS) * HOUR_MS) }),
    ...(bytes !== null && extent.bytes > bytes && { 'retention.bytes': String(extent.bytes + bytes) }),
  };
}

export const withConfigs = (topic: TopicRestore, config: Topic['config']): TopicRestore => ({
  ...topic,
  finalConfig: { ...topic.finalConfig, ...config },
});

// Tells the records that a replica's own retention has deleted from those that somebody else has.
import type { KafkaAdmin } from '../../../model/kafka-admin.js';
import type { NodeConfig } from '../../../model/kafka-config.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { cleanupPolicies, indexByName } from '../../../model/queries/topics.js';
import { groupBy } from '../../../util/collections.js';
import { partitionsOf, type LateStart, type RetentionJudge } from './compare.js';

/** Records that expire this soon count as expired, because the clocks of the brokers and of this machine differ. */
export const CLOCK_TOLERANCE_MS = 300_000;

export interface RetentionSources extends Pick<KafkaAdmin, 'offsetsForTime'> {
  /** The default topic configs of one running broker. */
  readonly topicDefaults: () => Promise<NodeConfig['topicDefaults']>;
  /** The size of a replica on disk. */
  readonly bytesOf: (replica: LateStart) => Promise<number>;
  readonly now: () => number;
}

export const retentionJudgeOf =
  (sources: RetentionSources): RetentionJudge =>
  async (replicas, { topics }) => {
    const defaults = await sources.topicDefaults();
    const byName = indexByName(topics);
    const verdicts = [...groupBy(replicas, ({ topic }) => topic)].map(async ([topic, own]) => {
      const setting = (key: string): string => byName.get(topic)?.config[key] ?? defaults.get(key)?.value ?? '';
      // With tiered storage, each broker deletes the local copies by itself.
      if (setting('remote.storage.enable') === 'true') return [];
      if (!cleanupPolicies(setting('cleanup.policy')).includes('delete')) return own;
      const unexpired = await withUnexpiredRecords(own, Number(setting('retention.ms')), sources);
      const maxBytes = Number(setting('retention.bytes'));
      // Kafka deletes a segment for its size only if the rest still reaches the limit.
      const sizes = await Promise.all(unexpired.map((replica) => (maxBytes < 0 ? Promise.resolve(-Infinity) : sources.bytesOf(replica))));
      return unexpired.filter((_, i) => (sizes[i] ?? 0) < maxBytes);
    });
    return (await Promise.all(verdicts)).flat();
  };

async function withUnexpiredRecords(
  replicas: readonly LateStart[],
  retentionMs: number,
  sources: RetentionSources,
): Promise<readonly LateStart[]> {
  if (retentionMs < 0) return replicas;
  const offsets = await sources.offsetsForTime(partitionsOf(replicas), Math.max(0, sources.now() - retentionMs + CLOCK_TOLERANCE_MS));
  return replicas.filter((replica) => {
    const unexpired = offsets.get(partitionName(replica));
    if (unexpired?.ok !== true) throw new Error(`${partitionName(replica)}: ${unexpired?.reason ?? 'no offset for its retention time'}`);
    return unexpired.value.latest < replica.to;
  });
}

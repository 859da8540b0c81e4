// Reads what `topics`, `topics show` and the dashboard report of topics: offsets, sizes, offset samples and the brokers' defaults.
import { readOffsetSamples } from '../../kafka/live.js';
import type { OffsetSamples } from '../../model/offset-samples.js';
import type { BrokerConfigs } from '../../model/queries/topic-settings.js';
import { readBrokerConfigs, type KafkaAdminContext } from '../../run/kafka-context.js';
import { readReplicaSizes, type BrokerLogDirUsage } from './sizes.js';
import type { PartitionData } from './summary.js';

export interface TopicData extends PartitionData {
  readonly sizes: readonly BrokerLogDirUsage[];
  readonly samples: OffsetSamples;
  readonly configs: BrokerConfigs;
}

/** Covers the topics in `metadata`. */
export async function readTopicData(
  { admin, resolved, metadata, facts, live }: Pick<KafkaAdminContext, 'admin' | 'resolved' | 'metadata' | 'facts' | 'live'>,
  sampling: Promise<OffsetSamples> = readOffsetSamples(resolved, live, '2 days'),
): Promise<TopicData> {
  const partitions = metadata.topics.flatMap((topic) => topic.partitions.map(({ partition }) => ({ topic: topic.name, partition })));
  const [first, end, sizes, samples, configs] = await Promise.all([
    admin.listOffsets(partitions, 'first'),
    admin.listOffsets(partitions, 'end'),
    readReplicaSizes(resolved, live),
    sampling,
    readBrokerConfigs(admin, resolved, facts, metadata),
  ]);
  return { metadata, first, end, sizes, samples, configs };
}

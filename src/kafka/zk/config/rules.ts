import type { Cluster } from '../../../model/cluster.js';
import {
  effectiveBrokerConfigs,
  brokerConfigError,
  checkCommonBrokerConfigs,
  BROKER_WILL_NOT_START_HINT,
  checkConfigNotAboveOther,
  type BrokerConfig,
} from '../../broker-rules.js';
import type { ConfigProblem, KafkaConfigRules } from '../../generation.js';
import { maxCompactedSegmentBytes, checkOffsetsTopicCompression, checkProducerTopicCompaction } from './compaction.js';
import { zkBrokerDefaults } from './keys.js';
import { validateZkSessionTimeouts } from './session-timeouts.js';
import { parseZkBrokerConfig } from './node-config.js';

export const kafka08ConfigRules: KafkaConfigRules = {
  clusterSettings: () => ({}),
  compactedTopicDefaults: (brokers) => ({ 'segment.bytes': String(maxCompactedSegmentBytes(brokers)) }),
  effectiveMinIsr: (configured) => configured,
  keylessRecordEffect: 'A single such record stops the log cleaner on every broker, for all topics.',
  parseNodeConfig: parseZkBrokerConfig,
  validate: (cluster) => {
    const brokers = effectiveBrokerConfigs(cluster.hosts, zkBrokerDefaults);
    return [
      ...validateZkSessionTimeouts(cluster.hosts, brokers),
      ...brokers.flatMap(brokerProblems),
      ...messageSizeProblems(cluster, brokers),
      ...checkProducerTopicCompaction(cluster, brokers),
      ...checkOffsetsTopicCompression(cluster, brokers),
    ];
  },
};

const FETCH_BYTES = 'replica.fetch.max.bytes';
const FLUSH_INTERVAL = 'log.flush.scheduler.interval.ms';
const FLUSH_HINT = `${BROKER_WILL_NOT_START_HINT} Remove the line to let the operating system decide when to flush.`;

const brokerProblems = (broker: BrokerConfig): readonly ConfigProblem[] => [
  ...checkConfigNotAboveOther(broker, 'message.max.bytes', FETCH_BYTES),
  ...checkConfigNotAboveOther(broker, 'offsets.commit.required.acks', 'offsets.topic.replication.factor'),
  ...(broker.read(FLUSH_INTERVAL) === 0 ? brokerConfigError(broker, [FLUSH_INTERVAL], 'must not be 0', FLUSH_HINT) : []),
  ...checkCommonBrokerConfigs(broker),
];

/** Finds replicated topics that accept records larger than a follower can fetch. */
function messageSizeProblems({ topics }: Cluster, brokers: readonly BrokerConfig[]): readonly ConfigProblem[] {
  const limit = Math.min(...brokers.map(({ read }) => read(FETCH_BYTES)));
  const message = `exceeds ${FETCH_BYTES} (${limit})`;
  const hint = `Followers could never replicate a record of that size. Increase ${FETCH_BYTES} under kafka: config: in the inventory.`;
  return topics.flatMap(({ replicationFactor, config }, i): readonly ConfigProblem[] =>
    replicationFactor > 1 && Number(config['max.message.bytes'] ?? 0) > limit
      ? [{ severity: 'error', paths: [['topics', i, 'config', 'max.message.bytes']], message, hint }]
      : [],
  );
}

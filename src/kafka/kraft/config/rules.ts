import { effectiveBrokerConfigs, checkCommonBrokerConfigs } from '../../broker-rules.js';
import type { KafkaConfigRules } from '../../generation.js';
import { clusterWideConfigs } from './cluster-settings.js';
import { numericBrokerDefaults } from './keys.js';
import { effectiveMinIsr } from './node-config.js';

export const kraftConfigRules: KafkaConfigRules = {
  clusterSettings: clusterWideConfigs,
  // Kafka 4 needs no segment size limit: its log cleaner handles segments that are larger than the dedupe buffer.
  compactedTopicDefaults: () => ({}),
  effectiveMinIsr,
  keylessRecordEffect: 'Brokers reject records without a key for a compacted topic.',
  validate: ({ hosts }) => effectiveBrokerConfigs(hosts, numericBrokerDefaults).flatMap(checkCommonBrokerConfigs),
};

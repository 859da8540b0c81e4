// Sizing rules for compaction. The Kafka 0.8.2.1 log cleaner loads all keys of a segment into its buffer, and dies if they do not fit.
import type { Cluster, ComponentSettings } from '../../../model/cluster.js';
import { heapSizeToKb } from '../../../service-files/jvm.js';
import type { ConfigProblem } from '../../generation.js';
import { maxBrokerMessageBytes } from '../../message-size.js';

const MIB = 1024 * 1024;
const MIN_BUFFER_BYTES = 32 * MIB;
const MAX_BUFFER_BYTES = 256 * MIB;

/** Broker configs for a cluster that has compacted topics. */
export const logCleanerConfig = (heap: string) => ({
  'log.cleaner.dedupe.buffer.size': String(
    Math.min(MAX_BUFFER_BYTES, Math.max(MIN_BUFFER_BYTES, Math.floor(heapSizeToKb(heap) / 4) * 1024)),
  ),
  // The cleaner loads another segment only while the buffer is below this load factor, so that segment gets at least half of it.
  'log.cleaner.io.buffer.load.factor': '0.5',
});

/**
 * The `segment.bytes` at which any segment of a compacted topic fits in the dedupe buffer. A key takes 24 bytes in the buffer and a record
 * at least 27 in the segment, so a segment no larger than the free part of the buffer cannot have too many keys.
 */
export const maxCompactedSegmentBytes = (brokers: readonly ComponentSettings[]): number => {
  const freeBytes = brokers.map(({ heap, config }) => {
    const read = (key: string): number => Number({ 'log.cleaner.threads': '1', ...logCleanerConfig(heap), ...config }[key]);
    return (read('log.cleaner.dedupe.buffer.size') / read('log.cleaner.threads')) * (1 - read('log.cleaner.io.buffer.load.factor'));
  });
  return Math.max(maxBrokerMessageBytes(brokers), Math.floor(Math.min(...freeBytes)));
};

const POLICY = 'log.cleanup.policy';
const CODEC = 'offsets.topic.compression.codec';

const brokerPaths = ({ hosts }: Cluster, key: string): ConfigProblem['paths'] => [
  ...hosts.map((_, host) => ['hosts', host, 'kafka', 'config', key]),
  ['kafka', 'config', key],
];

/** Warns if the producer's topic is compacted. */
export function checkProducerTopicCompaction(cluster: Cluster, brokers: readonly ComponentSettings[]): readonly ConfigProblem[] {
  const { topic } = cluster.streaming.producer;
  const i = cluster.topics.findIndex(({ name }) => name === topic);
  const topicPolicy = cluster.topics[i]?.config['cleanup.policy'];
  const compacted = topicPolicy === undefined ? brokers.some(({ config }) => config[POLICY] === 'compact') : topicPolicy === 'compact';
  if (i < 0 || !compacted || !cluster.hosts.some(({ roles }) => roles.includes('producer'))) return [];
  const paths = topicPolicy === undefined ? brokerPaths(cluster, POLICY) : [['topics', i, 'config', 'cleanup.policy']];
  const message = `enables compaction for ${topic}, but the producer and "fams-ops feed" send it records without keys`;
  const hint =
    'A single record without a key stops the log cleaner on every broker, for all topics. Set cleanup.policy: delete for this topic.';
  return [{ severity: 'warning', paths, message, hint }];
}

/** Warns if the offsets topic, which is compacted, is also compressed. */
export function checkOffsetsTopicCompression(cluster: Cluster, brokers: readonly ComponentSettings[]): readonly ConfigProblem[] {
  const codec = brokers.find(({ config }) => !['none', '0', undefined].includes(config[CODEC]))?.config[CODEC];
  if (codec === undefined) return [];
  const { version } = cluster.software.kafka;
  const message = `compresses __consumer_offsets (${codec}), but the log cleaner of Kafka ${version} loses compressed records`;
  const hint = 'Set it to none, or consumer groups will lose their committed offsets.';
  return [{ severity: 'warning', paths: brokerPaths(cluster, CODEC), message, hint }];
}

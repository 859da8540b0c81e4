import type { Topic } from '../cluster.js';
import type { TopicState } from '../observed.js';
import { pluralize } from '../../util/text.js';
import { PROBE_TOPIC } from './internal-topics.js';
import { isStaging, STAGING_CONFIGS } from './topics.js';
import { THROTTLED_REPLICAS_KEYS } from './throttle.js';

export const isReassigning = ({ partitions }: TopicState): boolean => partitions.some(({ target }) => target !== undefined);

/** Kafka 4 reports a value as it has parsed it: `1.0` for the ratio `1`, `7` for `007`, and a list without spaces. */
function canonicalValue(value: string): string {
  if (/^[-+]?\d+$/.test(value)) return String(BigInt(value));
  if (/^[-+]?\d*\.?\d+(?:e[-+]?\d+)?$/i.test(value)) return String(Number(value));
  return value.replaceAll(/\s*,\s*/g, ',');
}

const isSameValue = (a: string | undefined, b: string | undefined): boolean =>
  a === b || (a !== undefined && b !== undefined && canonicalValue(a) === canonicalValue(b));

export function driftedTopicConfigKeys(topic: Topic, state: TopicState): readonly string[] {
  const belongsToReassignment = (key: string): boolean =>
    THROTTLED_REPLICAS_KEYS.includes(key) && (!(key in topic.config) || isReassigning(state));
  const isLeftToOwner = (key: string): boolean =>
    topic.derived === true &&
    (!(key in topic.config) || (key === 'max.message.bytes' && Number(state.config[key]) > Number(topic.config[key])));
  return [...new Set([...Object.keys(topic.config), ...Object.keys(state.config)])]
    .filter(
      (key) =>
        !isSameValue(topic.config[key], state.config[key]) &&
        !belongsToReassignment(key) &&
        !isLeftToOwner(key) &&
        !(isStaging(state) && Object.hasOwn(STAGING_CONFIGS, key)),
    )
    .sort();
}

/** The value of a finding about a config that rejects records which the inventory's accepts. */
export const MAY_REJECT = 'may-reject';

/** Kafka's default of max.message.bytes is slightly higher on both generations. */
const DEFAULT_BATCH_BYTES = 1_000_000;

/** Whether the topic rejects records that it would accept as declared: larger ones, or those without a key. */
export function acceptsLess({ config: declared }: Topic, { config: actual }: TopicState): boolean {
  const isCompacted = (config: Topic['config']): boolean => config['cleanup.policy']?.includes('compact') === true;
  const maxBytes = Number(actual['max.message.bytes'] ?? Infinity);
  return maxBytes < Number(declared['max.message.bytes'] ?? DEFAULT_BATCH_BYTES) || (isCompacted(actual) && !isCompacted(declared));
}

/** Whether a topic has more partitions than declared. Exempts the `verify` topic, which keeps the partitions of removed brokers. */
export const hasExtraPartitions = (topic: Topic, { partitions }: TopicState): boolean =>
  partitions.length > topic.partitions && topic.name !== PROBE_TOPIC && topic.derived !== true;

/** Describes each difference between an existing topic and its declaration; empty if they match. */
export function describeTopicDrift(topic: Topic, state: TopicState): readonly string[] {
  const actualFactors = new Set(state.partitions.map(({ replicas, target }) => (target ?? replicas).length));
  const factors = [...actualFactors].filter((factor) => factor !== topic.replicationFactor);
  return [
    ...(state.partitions.length >= topic.partitions && !hasExtraPartitions(topic, state)
      ? []
      : [`${pluralize(state.partitions.length, 'partition')}, expected ${topic.partitions}`]),
    ...(factors.length === 0 ? [] : [`replication factor ${factors.join(' and ')}, expected ${topic.replicationFactor}`]),
    ...driftedTopicConfigKeys(topic, state).map(
      (key) => `${key} is ${state.config[key] ?? 'unset'}, expected ${topic.config[key] ?? 'unset'}`,
    ),
  ];
}

// Kafka's internal topics. A broker creates each on first use, with the replication factor in its config at that time.
import type { Cluster } from '../cluster.js';
import type { ClusterMetadata, TopicState } from '../observed.js';
import { MIN_ISR_KEY, defaultMinIsr, activeTopics } from './topics.js';

/** Whether a topic or group is one of fams-ops itself, such as the probe topic or the group of the Connect workers. */
export const isOwnName = (name: string): boolean => name.startsWith('fams-ops-');

/** The test topic that only fams-ops uses: for the round trip of `verify`, and to measure produce latency. */
export const PROBE_TOPIC = 'fams-ops-probe';

/** The topic for snapshots of the hot list job's totals, each with the offsets that it covers. */
export const HOT_LIST_SNAPSHOT_TOPIC = 'fams-ops-snapshots';

export const OFFSETS_TOPIC = '__consumer_offsets';

/** The broker config that sets the replication factor of __consumer_offsets. */
export const OFFSETS_FACTOR_KEY = 'offsets.topic.replication.factor';

interface InternalTopic {
  /** A phrase for messages. */
  readonly contents: string;
  /** The broker config that sets its replication factor. */
  readonly factorKey: string;
  /** The broker config that is copied to its min.insync.replicas; null if it inherits the cluster's default. */
  readonly minIsrKey: string | null;
}

export const KAFKA_INTERNAL_TOPICS: ReadonlyMap<string, InternalTopic> = new Map([
  [OFFSETS_TOPIC, { contents: 'consumer group offsets', factorKey: OFFSETS_FACTOR_KEY, minIsrKey: null }],
  [
    '__transaction_state',
    { contents: 'transaction state', factorKey: 'transaction.state.log.replication.factor', minIsrKey: 'transaction.state.log.min.isr' },
  ],
  [
    '__share_group_state',
    {
      contents: 'share group state',
      factorKey: 'share.coordinator.state.topic.replication.factor',
      minIsrKey: 'share.coordinator.state.topic.min.isr',
    },
  ],
]);

/** Three replicas, or one per broker in a smaller cluster. */
export const defaultReplicationFactor = (brokers: number): number => Math.min(3, brokers);

export interface InternalTopicTarget {
  readonly name: string;
  readonly state: TopicState;
  readonly replicationFactor: number;
  /** The new min.insync.replicas; null to leave it. */
  readonly minIsr: number | null;
}

/**
 * What the existing internal topics should have, given the inventory. A value from `kafka.config` replaces the default. A topic with more
 * replicas keeps them, unless the inventory has too few brokers for that.
 */
export function internalTopicTargets({ hosts, topics }: Cluster, metadata: ClusterMetadata): readonly InternalTopicTarget[] {
  const brokers = hosts.filter(({ roles }) => roles.includes('kafka'));
  const configured = (key: string): number | undefined =>
    brokers.flatMap(({ settings }) => settings.kafka?.config[key] ?? []).map(Number)[0];
  return activeTopics(metadata).flatMap((state) => {
    const { name, partitions, config } = state;
    const internal = KAFKA_INTERNAL_TOPICS.get(name);
    if (internal === undefined || brokers.length === 0 || topics.some((topic) => topic.name === name)) return [];
    const current = Math.max(...partitions.map(({ replicas, target }) => (target ?? replicas).length));
    const chosen = configured(internal.factorKey);
    const replicationFactor =
      chosen === undefined
        ? Math.min(Math.max(current, defaultReplicationFactor(brokers.length)), brokers.length)
        : Math.max(current, chosen);
    if (internal.minIsrKey === null || config[MIN_ISR_KEY] === undefined) return [{ name, state, replicationFactor, minIsr: null }];
    const [actual, wanted] = [Number(config[MIN_ISR_KEY]), configured(internal.minIsrKey) ?? defaultMinIsr(replicationFactor)];
    const needsChange = actual < wanted || (actual > wanted && replicationFactor < current);
    return [{ name, state, replicationFactor, minIsr: needsChange ? wanted : null }];
  });
}

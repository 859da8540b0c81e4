// Broker, partition and group metrics, named as in kafka_exporter and Kafka's controller metrics.
import { consumerGroupsSource, metadata } from '../kafka/live.js';
import { lagOf, withoutConsoleGroups } from '../model/queries/consumer-lag.js';
import { instancesOf } from '../model/queries/instances.js';
import { isPartitionOffline, isUnderReplicated, activeTopics, partitionStatesOf } from '../model/queries/topics.js';
import type { VerifyOutcome } from '../flows/verify.js';
import type { ConsumerGroup, GroupPartitionOffsets, PartitionState, ClusterMetadata } from '../model/observed.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { gauge, type MetricFamily, type MetricLabels } from './exposition.js';

export function kafkaMetricFamilies({ evidence, resolved }: VerifyOutcome): readonly MetricFamily[] {
  const [observed, consumers] = [evidence.cluster(metadata), evidence.cluster(consumerGroupsSource)];
  return [
    ...(observed.ok ? [...brokerFamilies(observed.value, resolved), ...partitionFamilies(observed.value)] : []),
    ...(consumers.ok ? groupFamilies(withoutConsoleGroups(consumers.value.groups)) : []),
  ];
}

function brokerFamilies(metadata: ClusterMetadata, resolved: ResolvedCluster): readonly MetricFamily[] {
  const { brokers, controller } = metadata;
  // Kafka 0.8 has no KRaft controllers; one of the brokers is elected controller.
  const kraftControllers = instancesOf(resolved, 'controller');
  const candidates: readonly { readonly id: number }[] = kraftControllers.length > 0 ? kraftControllers : brokers;
  const partitions = activeTopics(metadata).flatMap((topic) => topic.partitions);
  return [
    gauge('kafka_brokers', 'Number of registered brokers.', [{ labels: {}, value: brokers.length }]),
    gauge(
      'kafka_broker_info',
      'Advertised address of the broker; always 1.',
      brokers.map(({ id, host, port }) => ({ labels: { id: String(id), address: `${host}:${port}` }, value: 1 })),
    ),
    gauge(
      'kafka_controller_kafkacontroller_activecontrollercount',
      'Whether the node is the active controller.',
      candidates.map(({ id }) => ({ labels: { id: String(id) }, value: id === controller ? 1 : 0 })),
    ),
    gauge('kafka_controller_kafkacontroller_offlinepartitionscount', 'Number of partitions without a live leader.', [
      { labels: {}, value: partitions.filter((partition) => isPartitionOffline(metadata, partition)).length },
    ]),
  ];
}

function partitionFamilies(metadata: ClusterMetadata): readonly MetricFamily[] {
  const topics = activeTopics(metadata);
  const partitionGauge = (name: string, help: string, valueOf: (partition: PartitionState) => number): MetricFamily =>
    gauge(
      `kafka_topic_partition_${name}`,
      help,
      partitionStatesOf(topics).map((state) => ({
        labels: { topic: state.topic, partition: String(state.partition) },
        value: valueOf(state),
      })),
    );
  return [
    gauge(
      'kafka_topic_partitions',
      'Number of partitions in the topic.',
      topics.map(({ name, partitions }) => ({ labels: { topic: name }, value: partitions.length })),
    ),
    partitionGauge('leader', 'Broker id of the partition leader, or -1 if there is none.', ({ leader }) => leader),
    partitionGauge('leader_is_preferred', 'Whether the preferred replica is the leader.', ({ leader, replicas }) =>
      replicas[0] === leader ? 1 : 0,
    ),
    partitionGauge('replicas', 'Number of replicas of the partition.', ({ replicas }) => replicas.length),
    partitionGauge('in_sync_replica', 'Number of in-sync replicas of the partition.', ({ isr }) => isr.length),
    partitionGauge('under_replicated_partition', 'Whether the partition is under-replicated.', (partition) =>
      isUnderReplicated(partition) ? 1 : 0,
    ),
  ];
}

/** Consumer group metrics, and the start and end offsets of the partitions that the groups consume. */
function groupFamilies(groups: readonly ConsumerGroup[]): readonly MetricFamily[] {
  const all = groups.flatMap(({ name, partitions }) => partitions.map((partition) => ({ name, ...partition })));
  const ends = [...new Map(all.map((row) => [JSON.stringify([row.topic, row.partition]), row])).values()];
  const labelsOf = ({ topic, partition }: GroupPartitionOffsets): MetricLabels => ({ topic, partition: String(partition) });
  return [
    gauge(
      'kafka_topic_partition_current_offset',
      'End offset of the partition.',
      ends.flatMap((end) => sample(labelsOf(end), end.latest)),
    ),
    gauge(
      'kafka_topic_partition_oldest_offset',
      'Log start offset of the partition.',
      ends.flatMap((end) => sample(labelsOf(end), end.earliest)),
    ),
    gauge(
      'kafka_consumergroup_current_offset',
      'Committed offset of the consumer group.',
      all.flatMap((row) => sample({ consumergroup: row.name, ...labelsOf(row) }, row.committed)),
    ),
    gauge(
      'kafka_consumergroup_lag',
      'Consumer lag in records.',
      all.flatMap((row) => sample({ consumergroup: row.name, ...labelsOf(row) }, lagOf(row))),
    ),
  ];
}

const sample = (labels: MetricLabels, value: number | null): MetricFamily['samples'] => (value === null ? [] : [{ labels, value }]);

// kafka.isr: no partition is under-replicated or below min.insync.replicas.
import { attributeToHostOutage, CLUSTER_FINDING_TARGET, crit, ok, warn, check } from '../../model/checks/check.js';
import { changes, remedy, ops, conditional } from '../../model/checks/remedy.js';
import { pluralize, formatList } from '../../util/text.js';
import type { Finding, Remedy } from '../../model/check.js';
import type { HostName } from '../../model/cluster.js';
import type { ClusterMetadata, PartitionState, TopicState } from '../../model/observed.js';
import { minIsr, activeTopics } from '../../model/queries/topics.js';
import { brokerHosts } from '../../model/queries/instances.js';
import { metadata } from '../live/sources.js';
import { OFFLINE_LOG_DIR_HINT } from './leader.js';

export const kafkaIsr = check({
  id: 'kafka.isr',
  title: 'Replicas are in sync',
  needs: { metadata },
  of: 'kafka',
  transient: true,
  disturbedBy: ['restart', 'reassignment'],
  impact: { crit: 'data-at-risk', unknown: 'clients-unknown' },
  explain:
    'Every replica of every partition must be in the ISR. An out-of-sync replica is a warning. It is critical when only one of ' +
    'several replicas is left, or when the ISR is smaller than the effective min.insync.replicas: writes with acks=all are then ' +
    'rejected, and on Kafka 4 consumers get no new records. Kafka 4 caps min.insync.replicas at the replication factor. A replica ' +
    'rejoins the ISR when it has caught up. A broker needs a restart after a full disk has stopped its replica fetcher, or when a log ' +
    'directory is offline.',
  judge: ({ metadata }, _resolved, placed) => {
    const topics = activeTopics(metadata);
    const problems = topics.flatMap((topic) =>
      topic.partitions.flatMap((partition) => {
        const missing = partition.replicas.filter((id) => !partition.isr.includes(id));
        const hosts = brokerHosts(missing, placed);
        const allRegistered = missing.every((id) => metadata.brokers.some((broker) => broker.id === id));
        return judgePartition(topic, partition, allRegistered ? hosts : [], metadata).map((finding) =>
          attributeToHostOutage(hosts, finding),
        );
      }),
    );
    return problems.length > 0 ? problems : [ok(CLUSTER_FINDING_TARGET, 0, healthySummary(topics))];
  },
});

/** @param running hosts of the out-of-sync replicas; empty if any of those brokers is not registered */
function judgePartition(
  topic: TopicState,
  partition: PartitionState,
  running: readonly HostName[],
  { strictMinIsr, brokers }: ClusterMetadata,
): readonly Finding[] {
  const { replicas, isr } = partition;
  const target = `${topic.name}/${partition.partition}`;
  const missing = replicas.filter((id) => !isr.includes(id));
  const required = minIsr(topic, partition);
  const summary = `${isr.length} of ${pluralize(replicas.length, 'replica')} in sync`;
  const fix =
    missing.length === 0
      ? remedy`Set min.insync.replicas to ${replicas.length} for this topic under topics: in the inventory and run ${conditional(ops.provision)}, or increase its replication factor.`
      : partition.offline !== undefined
        ? OFFLINE_LOG_DIR_HINT
        : running.length > 0
          ? catchUpRemedy(partition, running)
          : remedy`Start broker ${formatList(missing.filter((id) => !brokers.some((broker) => broker.id === id)).map(String))} with ${ops.start('kafka')} and check ${ops.logs('kafka')}. Its replicas catch up automatically. If its host is lost, run ${conditional(changes('fams-ops replace HOST'))} instead.`;
  const effect = `writes with acks=-1 are rejected${strictMinIsr === true ? ', and consumers get no new records' : ''}`;
  if (isr.length < required) return [crit(target, isr.length, `${summary}, min.insync.replicas is ${required}: ${effect}`, fix)];
  if (missing.length === 0) return [];
  const message = `${summary}; the ISR is missing broker ${formatList(missing.map(String))}`;
  return [isr.length === 1 ? crit(target, 1, `${message}; no redundancy is left`, fix) : warn(target, isr.length, message, fix)];
}

const catchUpRemedy = ({ target }: PartitionState, running: readonly HostName[]): Remedy =>
  target === undefined
    ? remedy`The broker is running and should catch up. If it does not, look for a blocked port or dropped large packets (MTU) between the brokers first: see the host.peers check. After a full disk, run ${conditional(ops.restart('kafka', ...running))}.`
    : remedy`The partition is being reassigned, and its new replicas join the ISR once they have copied it. See the kafka.pending check.`;

function healthySummary(topics: readonly TopicState[]): string {
  const partitions = topics.flatMap((topic) => topic.partitions);
  const single = topics.filter((topic) => topic.partitions.some(({ replicas }) => replicas.length === 1));
  const note =
    single.length === 0 ? '' : `; topics with a single replica (lost if its broker is lost): ${formatList(single.map(({ name }) => name))}`;
  return `${pluralize(partitions.length, 'partition')}, all replicas in sync${note}`;
}

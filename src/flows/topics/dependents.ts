// Pure: identifies topics that Kafka, fams-ops, a feature or the streaming tier depends on.
import { KAFKA_INTERNAL_TOPICS, OFFSETS_TOPIC } from '../../model/queries/internal-topics.js';
import { PROBE_TOPIC } from '../../model/queries/probe-topic.js';
import { HOT_LIST_JOB, PRODUCER_JOB } from '../../model/queries/jobs.js';
import type { Cluster } from '../../model/cluster.js';
import { featureDeletionBlocker } from '../../registry/plan.js';
import type { TopicDeletionBlocker } from '../../model/topic-change.js';

/** Null if the topic can be deleted. */
export function findTopicDeletionBlocker(topic: string, cluster: Cluster): TopicDeletionBlocker | null {
  const { topics, hosts, streaming } = cluster;
  if (topic === OFFSETS_TOPIC)
    return { why: 'Kafka stores consumer group offsets in it', todo: 'To delete the offsets of a group, run "fams-ops groups delete".' };
  const contents = KAFKA_INTERNAL_TOPICS.get(topic)?.contents;
  if (contents !== undefined)
    return { why: `Kafka stores ${contents} in it`, todo: 'No action is needed: Kafka removes obsolete records from it automatically.' };
  if (topic === PROBE_TOPIC)
    return {
      why: '"fams-ops verify" uses it for its produce and consume test',
      todo: 'No action is needed: its records expire after ten minutes.',
    };
  const ofFeature = featureDeletionBlocker(topic, cluster);
  if (ofFeature !== null) return ofFeature;
  const hasRole = (role: string): boolean => hosts.some(({ roles }) => roles.some((name) => name === role));
  const { calculator, producer } = streaming;
  if (hasRole(HOT_LIST_JOB) && (topic === calculator.topic || topics.some(({ name, internal }) => internal && name === topic)))
    return {
      why: topic === calculator.topic ? 'the calculator consumes it' : 'the calculator writes its hot lists and totals to it',
      todo: 'First remove the calculator role from the hosts in the inventory and run "fams-ops launch".',
    };
  if (!hasRole(PRODUCER_JOB) || topic !== producer.topic) return null;
  const todo = 'First remove the producer role from the hosts in the inventory and run "fams-ops launch".';
  return { why: 'the producer writes to it', todo };
}

import { isRestoreUnfinished, isStaging } from '../../model/queries/topics.js';
import {
  asDrift,
  CLUSTER_FINDING_TARGET,
  crit,
  ok,
  okFindingWithAdvice,
  warn,
  remedy,
  ops,
  changes,
  conditional,
  check,
} from '../../model/checks/check.js';
import { pluralize } from '../../util/text.js';
import type { Finding, Remedy } from '../../model/check.js';
import type { Topic } from '../../model/cluster.js';
import type { ClusterMetadata, TopicState } from '../../model/observed.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { acceptsLess, describeTopicDrift, hasExtraPartitions, MAY_REJECT } from '../../model/queries/topic-drift.js';
import { metadata } from '../live/sources.js';
import { featureResourcesOf } from '../../model/feature-resources.js';

export const kafkaTopics = check({
  id: 'kafka.topics',
  title: 'Topics match the inventory',
  needs: { metadata },
  of: 'kafka',
  disturbedBy: ['provision', 'reassignment'],
  impact: ({ status, value }) => {
    if (value === MAY_REJECT) return 'writes-may-fail';
    return status === 'crit' && typeof value !== 'number' ? 'topic-missing' : null;
  },
  explain:
    'Every topic in the inventory must exist with the declared partition count, replication factor and configs. A missing topic or a ' +
    'different partition count is critical, because keys then map to different partitions. If no provision has applied that entry ' +
    'yet, it is only a warning. A different replication factor or config is a warning, and so is a topic whose restore has not finished, unless it ran with --staging.',
  judge: ({ metadata }, resolved) => {
    const { topics } = resolved.cluster;
    const problems = [
      ...topics.flatMap((topic) => judgeTopic(topic, metadata, resolved)),
      ...metadata.topics.filter(isStaging).map(judgeStaged),
    ];
    if (topics.length + problems.length === 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'no topics are declared')];
    return problems.length > 0 ? problems : [ok(CLUSTER_FINDING_TARGET, topics.length, `${pluralize(topics.length, 'topic')} as declared`)];
  },
});

const judgeStaged = (topic: TopicState): Finding =>
  isRestoreUnfinished(topic)
    ? warn(
        topic.name,
        null,
        'may lack records and group offsets, because its restore is running or was interrupted',
        remedy`Keep the backup. If the restore is not running, run the same ${conditional(changes('fams-ops restore DIR'))} command again.`,
      )
    : okFindingWithAdvice(
        topic.name,
        null,
        'is being restored, so retention and compaction are off',
        'Finish the restore: run the same "fams-ops restore" command without --staging.',
      );

const PROVISION_FIX = remedy`Preview the changes with ${ops.plan}, then apply them with ${ops.provision}.`;
const missingFix = (name: string): Remedy =>
  remedy`If it was deleted, stop its producers and restore it from a backup with ${conditional(changes('fams-ops restore DIR --topics', name))}. To create it empty, check ${ops.plan}, then run ${ops.provision}.`;

function judgeTopic(topic: Topic, { topics, deleting }: ClusterMetadata, resolved: ResolvedCluster): readonly Finding[] {
  const { name } = topic;
  const state = topics.find((candidate) => candidate.name === name);
  // Problems with the probe topic are only warnings, because no application uses it.
  const severe = topic.internal ? warn : crit;
  if (deleting.includes(name))
    return [
      asDrift(
        severe(
          name,
          'deleting',
          'is marked for deletion',
          remedy`Wait for the deletion to finish, then run ${conditional(ops.provision)}.`,
        ),
        { topics: topic },
      ),
    ];
  const { unprovisioned } = resolved;
  if (state === undefined && unprovisioned?.newTopics.has(name) === true)
    return [warn(name, null, 'is not provisioned yet', PROVISION_FIX)];
  if (state === undefined)
    return [asDrift(severe(name, null, 'does not exist', topic.internal ? PROVISION_FIX : missingFix(name)), { topics: topic })];
  const partitions = state.partitions.length;
  const mismatch = `has ${pluralize(partitions, 'partition')}, but the inventory declares ${topic.partitions}`;
  const severeSize = unprovisioned?.resizedTopics.has(name) === true ? warn : severe;
  if (hasExtraPartitions(topic, state)) {
    const fix =
      name === resolved.cluster.streaming.calculator.output
        ? remedy`The hot list needs one partition, and Kafka cannot reduce their number. Set streaming.calculator.output to a new topic, then run ${conditional(ops.provision)} and ${conditional(ops.launch)}.`
        : 'Kafka cannot reduce the number of partitions. Update the inventory.';
    return [asDrift(severeSize(name, partitions, mismatch, fix), { topics: topic })];
  }
  if (partitions < topic.partitions) return [asDrift(severeSize(name, partitions, mismatch, PROVISION_FIX), { topics: topic })];
  return judgeConfigs(topic, state, resolved);
}

function judgeConfigs(topic: Topic, state: TopicState, resolved: ResolvedCluster): readonly Finding[] {
  const { name } = topic;
  const expected = featureResourcesOf(resolved).withOwnConfigs(topic, state.config);
  const drift = describeTopicDrift(expected, state);
  const value = !topic.internal && acceptsLess(expected, state) ? MAY_REJECT : drift.length;
  return drift.length === 0
    ? []
    : [asDrift(warn(name, value, `differs from the inventory: ${drift.join('; ')}`, PROVISION_FIX), { topics: topic })];
}

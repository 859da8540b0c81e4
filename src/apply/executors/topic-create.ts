// Creates declared topics. An existing topic must already match its declaration; it is not altered here.
import { describeTopicDrift } from '../../model/queries/topic-drift.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import { createTopicExecutor } from './topic-executor.js';

export const topicCreateExecutor = createTopicExecutor<ActionOfKind<'topic-create'>>({
  isDone: ({ topic }, current) => current !== undefined && describeTopicDrift(topic, current).length === 0,
  refusal: ({ topic }, current, { brokers }) => {
    const differences = current === undefined ? [] : describeTopicDrift(topic, current);
    if (differences.length > 0) return `it already exists with differences: ${differences.join('; ')}`;
    if (current !== undefined || topic.replicationFactor <= brokers.length) return null;
    return `replication factor ${topic.replicationFactor} exceeds the number of registered brokers (${brokers.length})`;
  },
  write: (actions, admin, current) =>
    admin.createTopics(
      actions.map(({ topic }) => topic),
      current,
    ),
});

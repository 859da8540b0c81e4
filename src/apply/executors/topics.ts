// Creates and alters topics: applies all changes of a stage at once, then confirms them with every broker.
import { KAFKA_COMPONENT, desiredBrokerRegistration, sameBrokerRegistration, instancesOf } from '../../model/queries/instances.js';
import { pluralize, formatList } from '../../util/text.js';
import { indexByName, isPartitionOffline, registeredBrokerIds, topicCreationMs } from '../../model/queries/topics.js';
import { toAppError, AppError } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import type { BrokerMetadata, ClusterMetadata, TopicState } from '../../model/observed.js';
import type { GatePollResult } from '../../model/live.js';
import { pendingOnError, waitUntil } from '../wait.js';
import type { ClusterActionContext, ExecutorResult } from './executor.js';
import { sumOf, groupBy } from '../../util/collections.js';
import { describeTopicDrift } from '../../model/queries/topic-drift.js';

type TopicAction = ActionOfKind<'topic-create'> | ActionOfKind<'topic-alter'>;

/** Runs topic actions through the Kafka admin client, so it needs no SSH session. */
interface TopicExecutor<A extends TopicAction> {
  /** @returns one result per action, in order; a failure is returned and does not stop the other actions */
  run(actions: readonly A[], context: ClusterActionContext): Promise<readonly ExecutorResult[]>;
}

interface TopicOperation<A extends TopicAction> {
  isDone(action: A, current: TopicState | undefined): boolean;
  /** Reason why the action cannot be applied in the current state, or null. */
  refusal(action: A, current: TopicState | undefined, metadata: ClusterMetadata): string | null;
  /** @returns the error of each action, or null if it succeeded */
  write(actions: readonly A[], admin: KafkaAdmin, current: ClusterMetadata): Promise<readonly (Error | null)[]>;
}

/** The controller counts as stalled if no further partition or topic gets a leader for this long. */
const STALL_MS = 60_000;
const PROPAGATION_MS = 5000;
const FIX_AND_RERUN = 'Check "fams-ops plan" and "fams-ops verify --only kafka", fix the problem, then run the same command again.';
const WAIT_FOR_DELETION = 'Wait for the deletion to finish ("fams-ops verify --only kafka.topics"), then run the same command again.';

const createTopicExecutor = <A extends TopicAction>(operation: TopicOperation<A>): TopicExecutor<A> => ({
  run: async (actions, context) => {
    const [first] = actions;
    if (first === undefined) return [];
    try {
      const metadata = await context.admin.metadata();
      const failed = new Map(errorsByTopic(problemsOf(actions, operation, metadata), first.host));
      const topicsByName = indexByName(metadata.topics);
      const pending = actions.filter(
        (action) => !failed.has(action.topic.name) && !operation.isDone(action, topicsByName.get(action.topic.name)),
      );
      const errors = pending.length === 0 ? [] : await operation.write(pending, context.admin, metadata);
      for (const [i, { topic }] of pending.entries()) {
        const error = errors[i] ?? null;
        if (error !== null) failed.set(topic.name, toAppError(error));
      }
      const succeeded = actions.filter(({ topic }) => !failed.has(topic.name));
      const changed = new Set(pending);
      const altered = succeeded.filter((action) => action.kind === 'topic-alter' && changed.has(action));
      if (altered.length > 0) await waitUntilReported(altered, operation, context);
      const grown = succeeded.filter(addsPartitions);
      if (grown.length > 0) for (const [name, error] of await waitForLeaders(grown, first.host, context)) failed.set(name, error);
      return actions.map((action): ExecutorResult => {
        const error = failed.get(action.topic.name);
        return error === undefined ? { result: changed.has(action) ? 'changed' : 'ok' } : { result: 'failed', error };
      });
    } catch (error) {
      return actions.map((): ExecutorResult => ({ result: 'failed', error: toAppError(error) }));
    }
  },
});

const addsPartitions = (action: TopicAction): boolean => action.kind === 'topic-create' || action.change.partitions !== null;

/** A KRaft controller acknowledges a change before the brokers report it. What still differs afterwards is left to the final checks. */
async function waitUntilReported<A extends TopicAction>(
  actions: readonly A[],
  operation: TopicOperation<A>,
  context: ClusterActionContext,
): Promise<void> {
  const began = context.clock.now();
  const compare = pendingOnError(async () => {
    const topicsByName = indexByName((await context.admin.metadata()).topics);
    const names = actions.filter((action) => !operation.isDone(action, topicsByName.get(action.topic.name))).map(({ topic }) => topic.name);
    return { done: names.length === 0, detail: names.length === 0 ? 'applied' : `pending for ${formatList(names, 3)}` };
  });
  await waitUntil({
    ...context,
    waitsFor: 'the cluster to report the topic changes',
    deadlineMs: STALL_MS,
    todo: [FIX_AND_RERUN],
    poll: async () => ({ ...(await compare()), giveUp: context.clock.now() - began > PROPAGATION_MS }),
  });
}

function problemsOf<A extends TopicAction>(
  actions: readonly A[],
  operation: TopicOperation<A>,
  metadata: ClusterMetadata,
): readonly TopicProblem[] {
  const topicsByName = indexByName(metadata.topics);
  const deleting = new Set(metadata.deleting);
  return actions.flatMap((action) => {
    const topic = action.topic.name;
    if (deleting.has(topic)) return [{ topic, why: 'it is being deleted', todo: WAIT_FOR_DELETION }];
    const why = operation.refusal(action, topicsByName.get(topic), metadata);
    return why === null ? [] : [{ topic, why, todo: FIX_AND_RERUN }];
  });
}

/** Waits until every registered broker's Metadata response has a leader for each partition. Returns an error per topic that fails. */
async function waitForLeaders(
  actions: readonly TopicAction[],
  host: HostName,
  context: ClusterActionContext,
): Promise<ReadonlyMap<string, AppError>> {
  const names = actions.map(({ topic }) => topic.name);
  let left: readonly string[] = names;
  try {
    await waitUntil({
      ...context,
      waitsFor: `all brokers to report leaders for ${formatList(names, 3)}`,
      deadlineMs: STALL_MS + topicCreationMs(actions.map(({ topic }) => topic.partitions)),
      todo: [],
      poll: async () => {
        const { waiting, leaderless, ...poll } = await pollLeaders(left, context);
        left = waiting;
        return { ...poll, left: waiting.length + leaderless };
      },
    });
    return new Map();
  } catch (thrown) {
    const error = toAppError(thrown);
    if (error.code !== 'GATE_TIMEOUT') return new Map(left.map((name) => [name, error]));
    const problems = left.map((topic) => ({ topic, why: error.message.replace(/\.$/, ''), todo: FIX_AND_RERUN }));
    return errorsByTopic(problems, host);
  }
}

interface LeaderPoll extends GatePollResult {
  readonly waiting: readonly string[];
  /** Number of partitions with no leader yet. It shows progress earlier than the brokers, which are notified only at the end. */
  readonly leaderless: number;
}

/** @param names topics that still lacked a leader at the previous poll */
async function pollLeaders(names: readonly string[], { admin, resolved }: ClusterActionContext): Promise<LeaderPoll> {
  try {
    const metadata = await admin.metadata();
    const registered = instancesOf(resolved, KAFKA_COMPONENT).filter((broker) =>
      metadata.brokers.some((place) => sameBrokerRegistration(place, desiredBrokerRegistration(broker))),
    );
    if (registered.length === 0) return { done: false, detail: 'no broker is registered', waiting: names, leaderless: Infinity };
    const responses = await Promise.all(
      registered.map((broker) => admin.brokerMetadata(broker.host.name, desiredBrokerRegistration(broker).port)),
    );
    const waiting = topicsWithoutLeaders(names, responses, metadata);
    const wanted = new Set(waiting);
    const leaderless = sumOf(
      metadata.topics.filter(({ name }) => wanted.has(name)),
      ({ partitions }) => partitions.filter((state) => isPartitionOffline(metadata, state)).length,
    );
    const detail =
      waiting.length === 0
        ? `confirmed by ${pluralize(responses.length, 'broker')}`
        : leaderless > 0
          ? `no leader yet for ${pluralize(leaderless, 'partition')} of ${pluralize(waiting.length, 'topic')} (${formatList(waiting, 3)})`
          : `some brokers do not report leaders for ${pluralize(waiting.length, 'topic')} yet (${formatList(waiting, 3)})`;
    return { done: waiting.length === 0, detail, waiting, leaderless };
  } catch (error) {
    return { done: false, detail: toAppError(error).message, waiting: names, leaderless: Infinity };
  }
}

/** Topics for which some broker's Metadata response lacks a partition or names an unregistered leader. */
export function topicsWithoutLeaders(
  names: readonly string[],
  responses: readonly BrokerMetadata[],
  metadata: ClusterMetadata,
): readonly string[] {
  const registered = registeredBrokerIds(metadata);
  const topicsByName = indexByName(metadata.topics);
  const brokerViews = responses.map(({ topics }) => indexByName(topics));
  return names.filter((name) => {
    const state = topicsByName.get(name);
    if (state === undefined) return true;
    return brokerViews.some((topics) => {
      const leaders = new Map(topics.get(name)?.partitions.map(({ partition, leader }) => [partition, leader]));
      return state.partitions.some(({ partition }) => !registered.has(leaders.get(partition) ?? -1));
    });
  });
}

export interface TopicProblem {
  readonly topic: string;
  readonly why: string;
  readonly todo: string;
}

/** Combines topics that failed for the same reason into one error. */
export function errorsByTopic(problems: readonly TopicProblem[], host: HostName): ReadonlyMap<string, AppError> {
  const byReason = groupBy(problems, ({ why, todo }) => JSON.stringify([why, todo]));
  return new Map(
    [...byReason.values()].flatMap((group) => {
      const error = errorOf(group, host);
      return group.map(({ topic }) => [topic, error] as const);
    }),
  );
}

function errorOf(group: readonly TopicProblem[], host: HostName): AppError {
  const names = group.map(({ topic }) => topic);
  const [{ why, todo } = { why: '', todo: '' }] = group;
  const subject = names.length === 1 ? `Topic ${names.join()} does` : `${names.length} topics (${formatList(names, 3)}) do`;
  return new AppError('TOPIC_FAILED', `${subject} not match the inventory: ${why}.`, { where: { host }, todo: [todo] });
}

// Creates declared topics. An existing topic must already match its declaration; it is not altered here.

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

export const topicAlterExecutor = createTopicExecutor<ActionOfKind<'topic-alter'>>({
  isDone: ({ change: { partitions, set, unset } }, current) =>
    current !== undefined &&
    (partitions === null || current.partitions.length === partitions) &&
    Object.entries(set).every(([key, value]) => current.config[key] === value) &&
    unset.every((key) => !(key in current.config)),
  refusal: ({ topic, change: { partitions } }, current, { reassigning }) => {
    if (current === undefined) return 'it does not exist';
    const partitionCount = current.partitions.length;
    if (partitions === null || partitionCount === partitions) return null;
    if (partitionCount > partitions) return `it has ${partitionCount} partitions, and Kafka cannot reduce them to ${partitions}`;
    // During a reassignment the controller rewrites the topic's assignment from memory, which would drop the new partitions.
    const isReassigning = reassigning.some((name) => name.startsWith(`${topic.name}/`));
    return isReassigning ? 'partitions cannot be added while a reassignment is in progress' : null;
  },
  write: (actions, admin, current) => {
    const changes = actions.map(({ topic: { name }, change }) => ({ name, change }));
    return admin.alterTopics(changes, current);
  },
});

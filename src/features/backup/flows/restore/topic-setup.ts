// Creates the topics of a restore, and turns their retention and compaction off and on again.
import { waitUntil } from '../../../../apply/wait.js';
import {
  isRestoreUnfinished,
  isStaging,
  STAGING_CONFIGS,
  stagingConfigsOf,
  indexByName,
  isPartitionOffline,
  topicCreationMs,
} from '../../../../model/queries/topics.js';
import { AppError, errorMessageOf } from '../../../../errors/app-error.js';
import { formatList, pluralize } from '../../../../util/text.js';
import { kafkaReleaseOf } from '../../../../kafka/index.js';
import type { Topic } from '../../../../model/cluster.js';
import type { TopicAlteration } from '../../../../model/kafka-admin.js';
import type { GatePollResult } from '../../../../model/live.js';
import type { ClusterMetadata, TopicState } from '../../../../model/observed.js';
import { layoutOf } from './final-config.js';
import type { TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

const SETTLE_MS = 120_000;

/** Returns once the topics exist with the staging configs and every partition has a leader. */
export async function stageTopics(topics: readonly TopicRestore[], target: RestoreTarget, isLastRound: boolean): Promise<void> {
  const { admin, resolved } = target;
  const { known } = kafkaReleaseOf(resolved.cluster.software.kafka.version).topicKeys;
  const staging = Object.fromEntries(Object.entries(stagingConfigsOf(isLastRound)).filter(([key]) => Object.hasOwn(known, key)));
  const isStaged = (state: TopicState): boolean => isStaging(state) && isRestoreUnfinished(state) === isLastRound;
  const created = topics
    .filter(({ state }) => state === undefined)
    .map((topic): Topic => ({
      name: topic.name,
      ...layoutOf(topic, target),
      config: { ...topic.finalConfig, ...staging },
      internal: false,
    }));
  const changes = topics.flatMap(({ name, copy, state }): readonly TopicAlteration[] => {
    const partitions = state !== undefined && state.partitions.length < copy.partitions.length ? copy.partitions.length : null;
    return state === undefined || (partitions === null && isStaged(state))
      ? []
      : [{ name, change: { partitions, set: staging, unset: [] } }];
  });
  if (created.length > 0) throwFirst('create', created, await admin.createTopics(created, target.metadata));
  if (changes.length > 0) throwFirst('configure', changes, await admin.alterTopics(changes, target.metadata));
  await waitForTopics(
    topics,
    target,
    'the topics to be ready',
    (state, { copy }, metadata) =>
      isStaged(state) &&
      state.partitions.length >= copy.partitions.length &&
      !state.partitions.some((partition) => isPartitionOffline(metadata, partition)),
  );
}

export async function applyFinalConfigs(topics: readonly TopicRestore[], target: RestoreTarget): Promise<void> {
  const metadata = await target.retrier.run(() => target.admin.metadata());
  const states = indexByName(metadata.topics);
  const changes = topics.map(({ name, finalConfig }): TopicAlteration => {
    const staged = Object.keys(states.get(name)?.config ?? {}).filter((key) => Object.hasOwn(STAGING_CONFIGS, key));
    return { name, change: { partitions: null, set: finalConfig, unset: staged.filter((key) => !Object.hasOwn(finalConfig, key)) } };
  });
  if (changes.length > 0) throwFirst('configure', changes, await target.admin.alterTopics(changes, metadata));
  await waitForTopics(
    topics,
    target,
    'the topic configs to be applied',
    (state, { finalConfig }) => isStaging(state) === isStaging({ config: finalConfig }),
  );
}

function throwFirst(verb: string, topics: readonly { readonly name: string }[], errors: readonly (Error | null)[]): void {
  const index = errors.findIndex((error) => error !== null);
  if (index < 0) return;
  throw new AppError('TOPIC_FAILED', `Could not ${verb} topic ${topics[index]?.name ?? ''}: ${errorMessageOf(errors[index])}`, {
    todo: ['Run "fams-ops verify", fix what it reports, then run the same command again.'],
  });
}

async function waitForTopics(
  topics: readonly TopicRestore[],
  { admin, live, sink, clock, retrier }: RestoreTarget,
  waitsFor: string,
  isDone: (state: TopicState, topic: TopicRestore, metadata: ClusterMetadata) => boolean,
): Promise<void> {
  const poll = async (): Promise<GatePollResult> => {
    const metadata = await retrier.run(() => admin.metadata());
    const states = indexByName(metadata.topics);
    const pending = topics.filter((topic) => {
      const state = states.get(topic.name);
      return state === undefined || !isDone(state, topic, metadata);
    });
    return {
      done: pending.length === 0,
      left: pending.length,
      detail: pending.length === 0 ? pluralize(topics.length, 'topic') : formatList(pending.map(({ name }) => name)),
    };
  };
  await waitUntil({
    signal: live.signal,
    sink,
    clock,
    waitsFor,
    deadlineMs: SETTLE_MS + topicCreationMs(topics.map(({ copy }) => copy.partitions.length)),
    todo: ['Run "fams-ops verify" to find the cause.'],
    poll,
  });
}

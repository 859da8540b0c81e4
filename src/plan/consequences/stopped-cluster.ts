// Finds the losses of a plan while Kafka's metadata cannot be read. Nothing can be counted then, so every stricter rule is a loss.
import type { MetadataSnapshot } from '../../kafka/index.js';
import { featureResourcesOf } from '../../model/feature-resources.js';
import type { Consequence } from '../../model/plan/consequence.js';
import { PROBE_TOPIC } from '../../model/queries/internal-topics.js';
import { driftedTopicConfigKeys } from '../../model/queries/topic-drift.js';
import { indexByName } from '../../model/queries/topics.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { groupBy } from '../../util/collections.js';
import type { DefaultsChange } from './broker-defaults.js';
import { dropsMore } from './drop-rules.js';
import { lowerOffsetsRetention, offsetLosses } from './offset-loss.js';
import { unmeasuredLoss, type SettingsChange } from './record-loss.js';
import { topicTransitions } from './topic-settings.js';

/**
 * The topics stage is planned again once the brokers run, and asks then about a loss that the snapshot could not show.
 * @param snapshot the topics as the last run has left them; null if they are unknown, or if the plan alters no topic
 */
export function lossesWhileStopped(
  resolved: ResolvedCluster,
  snapshot: MetadataSnapshot | null,
  defaults: readonly DefaultsChange[],
  reason: string,
): readonly Consequence[] {
  const topics = (snapshot?.topics ?? []).map(({ name, config }) => ({ name, config, partitions: [] }));
  const known = indexByName(topics);
  const late = resolved.cluster.topics.flatMap((declared) => {
    const state = known.get(declared.name);
    if (state === undefined || declared.name === PROBE_TOPIC) return [];
    const topic = featureResourcesOf(resolved).withOwnConfigs(declared, state.config);
    const drifted = driftedTopicConfigKeys(topic, state);
    const set = Object.fromEntries(Object.entries(topic.config).filter(([key]) => drifted.includes(key)));
    return [{ name: topic.name, change: { partitions: null, set, unset: drifted.filter((key) => !Object.hasOwn(set, key)) } }];
  });
  const ofKnown = topicTransitions(topics, { early: [], late }, defaults);
  // Clients may have created topics since the snapshot, and only a compacted topic shows the effect of the cleaner's defaults.
  const ofOthers = defaults.flatMap(({ before, after }) =>
    [{}, { 'cleanup.policy': 'compact' }].map((own): SettingsChange => ({
      topic: 'any topic that inherits it',
      partitions: 0,
      before: { ...before, ...own },
      after: { ...after, ...own },
      origin: 'the broker default',
    })),
  );
  const stricter = [...ofKnown, ...ofOthers].filter(({ before, after }) => dropsMore(before, after));
  const offsetsRetention = lowerOffsetsRetention(defaults);
  return [
    ...[...groupBy(stricter, ({ topic }) => topic).values()].map(([change]) => unmeasuredLoss(change, reason)),
    ...(offsetsRetention === undefined ? [] : offsetLosses(offsetsRetention, { ok: false, reason }, 0)),
  ];
}

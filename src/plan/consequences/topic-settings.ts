// The settings that each topic passes through while a plan alters topics and restarts brokers.
import type { TopicAlteration, TopicChange } from '../../model/kafka-admin.js';
import type { TopicState } from '../../model/observed.js';
import { KAFKA_INTERNAL_TOPICS, PROBE_TOPIC } from '../../model/queries/internal-topics.js';
import { groupBy } from '../../util/collections.js';
import type { DefaultsChange } from './broker-defaults.js';
import { DROP_KEYS, dropsMore, type TopicSettings } from './drop-rules.js';
import type { SettingsChange } from './record-loss.js';

export interface PlannedAlterations {
  /** Those that precede the brokers' new config. */
  readonly early: readonly TopicAlteration[];
  readonly late: readonly TopicAlteration[];
}

export interface TopicTransition extends SettingsChange {
  readonly isFinal: boolean;
}

export const alteredConfig = (config: TopicSettings, alterations: readonly TopicAlteration[] = []): TopicSettings =>
  alterations.reduce(
    (current, { change: { set, unset } }) =>
      Object.fromEntries(Object.entries({ ...current, ...set }).filter(([key]) => !unset.includes(key))),
    config,
  );

/** Whether the change touches one of `keys`, other than to raise the topic's own limit. That is harmless, whatever the brokers' defaults are. */
export function mayTighten({ set, unset }: TopicChange, current: TopicState | undefined, keys: readonly string[]): boolean {
  const limitOf = (value: string | undefined): number => (Number(value) < 0 ? Infinity : Number(value));
  const isRaised = (key: string): boolean => limitOf(set[key]) >= limitOf(current?.config[key]);
  return [...Object.keys(set), ...unset].some((key) => keys.includes(key) && !isRaised(key));
}

/** Kafka applies a retention as soon as it holds, so a state between two steps can delete records that neither inventory would. */
export function topicTransitions(
  topics: readonly TopicState[],
  { early, late }: PlannedAlterations,
  brokers: readonly DefaultsChange[],
): readonly TopicTransition[] {
  const earlyByTopic = groupBy(early, ({ name }) => name);
  const lateByTopic = groupBy(late, ({ name }) => name);
  const alike = [...groupBy(brokers, ({ before, after }) => JSON.stringify([before, after])).values()];
  // Kafka's internal topics have their own cleanup policy, and no client needs their earlier values.
  return topics
    .filter(({ name }) => name !== PROBE_TOPIC && (!KAFKA_INTERNAL_TOPICS.has(name) || lateByTopic.has(name)))
    .flatMap(({ name, partitions, config }) => {
      const holders = new Set(partitions.flatMap(({ replicas }) => replicas));
      const holding = alike.filter((same) => same.some(({ broker }) => holders.has(broker)));
      const middle = alteredConfig(config, earlyByTopic.get(name));
      const final = alteredConfig(middle, lateByTopic.get(name));
      return (holding.length > 0 ? holding : alike).flatMap(([defaults]): readonly TopicTransition[] => {
        const head = { topic: name, partitions: partitions.length, before: { ...defaults.before, ...config } };
        const after = { ...defaults.after, ...final };
        const differ = (a: TopicSettings, b: TopicSettings): readonly string[] => DROP_KEYS.filter((key) => a[key] !== b[key]);
        const changed = differ(head.before, after);
        const inherited = changed.filter((key) => !Object.hasOwn(final, key));
        const origin = `${inherited.length < changed.length ? 'partly ' : ''}the broker default`;
        const losesOwnLimit = inherited.some(
          (key) => key.startsWith('retention.') && Object.hasOwn(config, key) && dropsMore({ ...after, [key]: config[key] ?? '' }, after),
        );
        const passed = [
          { ...defaults.before, ...middle },
          { ...defaults.after, ...middle },
        ].filter((between) => differ(between, after).length > 0);
        return [
          { ...head, after, isFinal: true, ...(losesOwnLimit && { losesOwnLimit }), ...(inherited.length > 0 && { origin }) },
          ...passed.map((between) => ({ ...head, after: between, isFinal: false, origin: 'until all changes of this run are applied' })),
        ];
      });
    });
}

// Pure: the settings that a restored topic gets.
import { effectiveConfigOf } from '../../model/copies.js';
import type { TopicCopy } from '../../model/manifest.js';
import { KAFKA_COMPONENT, instancesOf } from '../../../../model/queries/instances.js';
import { defaultMinIsr, MIN_ISR_KEY, isStaging, STAGING_CONFIGS } from '../../../../model/queries/topics.js';
import { INVENTORY_DEFAULTS } from '../../../../inventory/build/defaults.js';
import { validateConfigValue } from '../../../../inventory/rules/values.js';
import { kafkaReleaseOf } from '../../../../kafka/index.js';
import type { Topic } from '../../../../model/cluster.js';
import type { TopicState } from '../../../../model/observed.js';
import { DAY_MS } from '../../../../util/units.js';
import type { RestoreTarget } from './target.js';

export interface RestoredTopicName {
  readonly name: string;
  readonly copy: TopicCopy;
  /** Undefined if the topic must be created. */
  readonly state: TopicState | undefined;
}

/** A lower default of the target would delete or reject records that the source kept. -1 means no limit. */
const LIMIT_KEYS = ['retention.ms', 'retention.bytes', 'max.message.bytes'];
const asLimit = (value: string | undefined): number => (Number(value) < 0 ? Infinity : Number(value));

/** Kafka 0.8 has no value for an unlimited retention.ms. */
const CENTURY_MS = String(36_500 * DAY_MS);

/**
 * The inventory wins, then an existing topic's own configs, then those in the backup that the target supports. A topic that --as creates
 * is there for its old records, so it has no retention.
 * @param earlier what an unfinished restore has recorded
 */
export function finalConfigOf(topic: RestoredTopicName, earlier: Topic['config'] | undefined, target: RestoreTarget): Topic['config'] {
  const { name, copy, state } = topic;
  const { topics, software } = target.resolved.cluster;
  const declared = topics.find((one) => one.name === name);
  const own = state === undefined || isStaging(state) ? earlier : state.config;
  const { known } = kafkaReleaseOf(software.kafka.version).topicKeys;
  const higherLimits = Object.entries(effectiveConfigOf(copy)).filter(
    ([key, value]) => LIMIT_KEYS.includes(key) && asLimit(value) > asLimit(target.defaults[key]),
  );
  const portable = [...higherLimits, ...Object.entries(copy.config)].filter(([key, value]) => {
    const definition = Object.hasOwn(known, key) ? known[key] : undefined;
    // The minimum ISR and tiered storage depend on the cluster, not on the data.
    const isPortable = key !== MIN_ISR_KEY && !key.startsWith('remote.') && !(isStaging(copy) && Object.hasOwn(STAGING_CONFIGS, key));
    return isPortable && definition !== undefined && validateConfigValue(value, definition) === undefined;
  });
  const minIsr = defaultMinIsr(layoutOf(topic, target).replicationFactor);
  const noLimit = known['retention.ms'] && validateConfigValue('-1', known['retention.ms']) !== undefined ? CENTURY_MS : '-1';
  const unlimited = name !== copy.topic && { 'retention.ms': noLimit, 'retention.bytes': '-1' };
  const saved = { ...Object.fromEntries(portable), ...unlimited, [MIN_ISR_KEY]: String(minIsr) };
  return declared?.derived === true ? { ...saved, ...own, ...declared.config } : (declared?.config ?? own ?? saved);
}

/** A restored topic is at least as safe as a declared one would be by default. */
export function layoutOf(
  { name, copy, state }: RestoredTopicName,
  { resolved }: RestoreTarget,
): Pick<Topic, 'partitions' | 'replicationFactor'> {
  const declared = resolved.cluster.topics.find((topic) => topic.name === name);
  const wanted = Math.max(copy.replicationFactor, INVENTORY_DEFAULTS.topic.replicationFactor);
  return {
    partitions: Math.max(copy.partitions.length, state?.partitions.length ?? declared?.partitions ?? 0),
    replicationFactor:
      state?.partitions[0]?.replicas.length ??
      declared?.replicationFactor ??
      Math.min(instancesOf(resolved, KAFKA_COMPONENT).length, wanted),
  };
}

type Configured = RestoredTopicName & { readonly finalConfig: Topic['config'] };

/** An existing topic keeps the configs that the restore neither sets nor stages. */
export function finalSettingsOf({ finalConfig, state }: Configured, { defaults }: RestoreTarget): Pick<TopicState, 'config' | 'inherited'> {
  const kept = Object.entries(state?.config ?? {}).filter(([key]) => !Object.hasOwn(STAGING_CONFIGS, key));
  return { config: { ...Object.fromEntries(kept), ...finalConfig }, inherited: { ...defaults, ...state?.inherited } };
}

/** The max.message.bytes while the records are written. An existing topic gets its final configs only afterwards. */
export function maxBatchBytesOf({ finalConfig, state }: Configured, { defaults }: RestoreTarget): number {
  return Number({ ...defaults, ...(state === undefined ? finalConfig : { ...state.inherited, ...state.config }) }['max.message.bytes']);
}

// The configs of a mirrored topic. The standby's inventory comes first, then the primary. While a cluster is the standby, its limits on a
// record's size and timestamp are raised, because the mirror compresses differently and may copy late.
import { HEADROOM_KEYS, isPortableConfig } from '../../cluster/mirror.js';
import { retentionOf, type Retention } from '../../cluster/topic-settings.js';
import { isCompacted } from '../../cluster/topics.js';
import type { Topic } from '../../model/cluster.js';
import type { CopiedConfig, MirrorRecord } from '../../model/mirror.js';
import type { TopicAlteration } from '../../model/topic-change.js';
import { maxRecordBytesOf, newTopicLayout } from './connectors.js';
import type { MirrorSide, MirrorTopic, ObservedSide } from './side.js';

type Config = Topic['config'];

const NO_LIMIT = '9223372036854775807';

/** A new copy gets these even if the defaults are equal, so that a later change of the standby's defaults deletes nothing. */
const PINNED_KEYS = ['cleanup.policy', 'retention.ms', 'retention.bytes', 'max.message.bytes', 'message.timestamp.type'];

const pick = (config: Config, isKept: (key: string, value: string) => boolean): Config =>
  Object.fromEntries(Object.entries(config).filter(([key, value]) => isKept(key, value)));

export const declaredOn = ({ cluster }: MirrorSide, name: string): Topic | undefined => cluster.topics.find((topic) => topic.name === name);

const copiedConfigOn = (side: MirrorSide, name: string): CopiedConfig | undefined =>
  side.record()?.copiedConfigs?.find(({ topic }) => topic === name);

/** The limits that replace the headroom. */
const ownLimitsOf = (side: MirrorSide, name: string): Config =>
  pick({ ...copiedConfigOn(side, name)?.config, ...declaredOn(side, name)?.config }, (key) => HEADROOM_KEYS.includes(key));

export async function observeSide(side: MirrorSide, isSelected: (topic: string) => boolean): Promise<ObservedSide> {
  const state = await side.observe(isSelected);
  const withoutHeadroom = (topic: MirrorTopic): MirrorTopic => {
    if (copiedConfigOn(side, topic.name)?.hasHeadroom !== true) return topic;
    const others = (config: Config): Config => pick(config, (key) => !HEADROOM_KEYS.includes(key));
    const limits = ownLimitsOf(side, topic.name);
    return {
      ...topic,
      config: { ...others(topic.config), ...limits },
      effective: { ...state.topicDefaults, ...others(topic.effective), ...limits },
    };
  };
  const all = [...state.topics.values()];
  return {
    ...state,
    side,
    topics: new Map(all.map((topic) => [topic.name, withoutHeadroom(topic)])),
    actualConfigs: new Map(all.map(({ name, config }) => [name, config])),
  };
}

/** The configs that the standby takes from the primary. */
export function configToCopy(source: MirrorTopic, { side, topics, topicDefaults }: ObservedSide): CopiedConfig {
  const [declared, copy] = [declaredOn(side, source.name)?.config ?? {}, topics.get(source.name)];
  const isNeeded = (key: string, value: string): boolean =>
    Object.hasOwn(source.config, key) && (copy === undefined || !Object.hasOwn(topicDefaults, key))
      ? true
      : value !== (topicDefaults[key] ?? value) || (copy === undefined ? PINNED_KEYS.includes(key) : copy.config[key] === value);
  const config = pick(source.effective, (key, value) => isPortableConfig(key) && !Object.hasOwn(declared, key) && isNeeded(key, value));
  return { topic: source.name, config, hasHeadroom: true };
}

/** The configs that a topic has now, apart from those of its cluster's inventory. */
export function currentCopiedConfig({ name, config }: MirrorTopic, side: MirrorSide, hasHeadroom: boolean): CopiedConfig {
  const declared = declaredOn(side, name)?.config ?? {};
  return { topic: name, config: pick(config, (key) => isPortableConfig(key) && !Object.hasOwn(declared, key)), hasHeadroom };
}

export function withCopiedConfigs(record: MirrorRecord, changed: readonly CopiedConfig[]): MirrorRecord {
  const byTopic = new Map([...(record.copiedConfigs ?? []), ...changed].map((one) => [one.topic, one]));
  const kept = [...byTopic.values()].filter(({ config, hasHeadroom }) => hasHeadroom || Object.keys(config).length > 0);
  return { ...record, copiedConfigs: kept.toSorted((a, b) => (a.topic < b.topic ? -1 : 1)) };
}

/** A key that the primary's inventory declares is no longer a copied one, so that removing it there resets it. */
export function withPrimaryConfigs(record: MirrorRecord, { side, topics }: ObservedSide): MirrorRecord {
  if (record.copiedConfigs === undefined)
    return withCopiedConfigs(record, record.epoch > 1 ? [...topics.values()].map((topic) => currentCopiedConfig(topic, side, false)) : []);
  const undeclared = ({ topic, config }: CopiedConfig): Config => pick(config, (key) => declaredOn(side, topic)?.config[key] === undefined);
  return withCopiedConfigs(
    record,
    record.copiedConfigs.map((one) => ({ ...one, config: undeclared(one) })),
  );
}

/** The record once `resetHeadroom` has run for these topics. */
export const withoutHeadroom = (record: MirrorRecord, topics: readonly string[]): MirrorRecord =>
  record.copiedConfigs === undefined
    ? record
    : withCopiedConfigs(
        record,
        record.copiedConfigs.filter(({ topic }) => topics.includes(topic)).map((one) => ({ ...one, hasHeadroom: false })),
      );

export const topicsWithHeadroom = (record: MirrorRecord | null): readonly string[] =>
  (record?.copiedConfigs ?? []).filter(({ hasHeadroom }) => hasHeadroom).map(({ topic }) => topic);

const headroomFor = (source: MirrorTopic): Config => ({
  'max.message.bytes': String(maxRecordBytesOf(source)),
  'message.timestamp.before.max.ms': NO_LIMIT,
  'message.timestamp.after.max.ms': NO_LIMIT,
});

export function newCopyOf(source: MirrorTopic, standby: ObservedSide): Topic {
  const topic = declaredOn(standby.side, source.name) ?? { ...newTopicLayout(standby.brokers), name: source.name };
  return {
    ...topic,
    partitions: source.partitions,
    config: { ...configToCopy(source, standby).config, ...topic.config, ...headroomFor(source) },
  };
}

function alteration(
  name: string,
  actual: Config,
  wanted: Config,
  isOurs: (key: string) => boolean,
  partitions: number | null = null,
): readonly TopicAlteration[] {
  const set = pick(wanted, (key, value) => actual[key] !== value);
  const unset = Object.keys(actual).filter((key) => isOurs(key) && !Object.hasOwn(wanted, key));
  return Object.keys(set).length + unset.length === 0 && partitions === null ? [] : [{ name, change: { partitions, set, unset } }];
}

/** @param copy as the standby has it */
export function alterationOf(source: MirrorTopic, copy: MirrorTopic, standby: ObservedSide): readonly TopicAlteration[] {
  const declared = declaredOn(standby.side, copy.name)?.config ?? {};
  return alteration(
    copy.name,
    standby.actualConfigs.get(copy.name) ?? {},
    { ...configToCopy(source, standby).config, ...headroomFor(source) },
    (key) => isPortableConfig(key) && !Object.hasOwn(declared, key),
    source.partitions > copy.partitions ? source.partitions : null,
  );
}

/** Raises the limits of a cluster that is becoming the standby, and changes nothing else. */
export const headroomAlteration = (source: MirrorTopic): TopicAlteration => ({
  name: source.name,
  change: { partitions: null, set: headroomFor(source), unset: [] },
});

export async function resetHeadroom(side: MirrorSide, names: readonly string[]): Promise<void> {
  if (names.length === 0) return;
  const { topics } = await side.observe((name) => names.includes(name));
  const isHeadroom = (key: string): boolean => HEADROOM_KEYS.includes(key);
  await side.changeTopics(
    [],
    [],
    [...topics.values()].flatMap(({ name, config }) => alteration(name, config, ownLimitsOf(side, name), isHeadroom)),
  );
}

export const retentionOfTopic = ({ effective }: Pick<MirrorTopic, 'effective'>): Retention =>
  retentionOf({ config: { 'cleanup.policy': 'delete', 'retention.ms': '-1', 'retention.bytes': '-1', ...effective } });

/** The keys of the standby's inventory with which it keeps or accepts less than the primary, each as `KEY=VALUE instead of VALUE`. */
export function lowerSettingsOf(source: MirrorTopic, standby: MirrorSide): readonly string[] {
  const declared = declaredOn(standby, source.name)?.config ?? {};
  const effective = { ...source.effective, ...declared };
  const [theirs, ours] = [retentionOfTopic(source), retentionOfTopic({ effective })];
  const isLower = (key: string): boolean => Number(effective[key]) < Number(source.effective[key]);
  const keys = [
    ...((ours.ms ?? Infinity) < (theirs.ms ?? Infinity) ? ['cleanup.policy', 'retention.ms'] : []),
    ...((ours.bytes ?? Infinity) < (theirs.bytes ?? Infinity) ? ['cleanup.policy', 'retention.bytes'] : []),
    ...(isCompacted(effective) ? ['delete.retention.ms', 'min.compaction.lag.ms'] : []).filter(isLower),
    ...['max.message.bytes'].filter(isLower),
  ];
  return [...new Set(keys)]
    .filter((key) => effective[key] !== source.effective[key])
    .map((key) => `${key}=${effective[key] ?? ''} instead of ${source.effective[key] ?? ''}`);
}

// The configs of a mirrored topic. The standby's inventory comes first, then the primary. While a cluster is the standby, its limits on a
// record's size and timestamp are raised, because the mirror compresses differently and may copy late. Its copies of repartition
// topics also get a retention, because Kafka Streams purges them only on the primary.
import { HEADROOM_KEYS, isPortableConfig } from './claims.js';
import { retentionOf, type Retention } from '../../../model/queries/topic-settings.js';
import { FLUSH_MESSAGES_KEY, FLUSH_MS_KEY, isRepartitionTopic, isCompacted } from '../../../model/queries/topics.js';
import type { Topic } from '../../../model/cluster.js';
import type { CopiedConfig, MirrorRecord } from './state.js';
import type { TopicAlteration } from '../../../model/kafka-admin.js';
import { maxRecordBytesOf, newTopicLayout } from './connectors.js';
import type { PairMember, MirrorTopic, ObservedMember } from './member.js';
import { DAY_MS } from '../../../util/units.js';

type Config = Topic['config'];

const NO_LIMIT = '9223372036854775807';

/** A new copy gets these even if the defaults are equal, so that a later change of the standby's defaults deletes nothing. */
const PINNED_KEYS = ['cleanup.policy', 'retention.ms', 'retention.bytes', 'max.message.bytes', 'message.timestamp.type'];

const pick = (config: Config, isKept: (key: string, value: string) => boolean): Config =>
  Object.fromEntries(Object.entries(config).filter(([key, value]) => isKept(key, value)));

export const declaredOn = ({ cluster }: PairMember, name: string): Topic | undefined => cluster.topics.find((topic) => topic.name === name);

const copiedConfigOn = (member: PairMember, name: string): CopiedConfig | undefined =>
  member.record()?.copiedConfigs?.find(({ topic }) => topic === name);

/** The limits that replace the headroom. */
const ownLimitsOf = (member: PairMember, name: string): Config =>
  pick({ ...copiedConfigOn(member, name)?.config, ...declaredOn(member, name)?.config }, (key) => HEADROOM_KEYS.includes(key));

const RETENTION_KEY = 'retention.ms';
const UNLIMITED = '-1';

/** Kafka's default retention. It counts from the copy, because the mirror's transaction markers give each segment that timestamp. */
export const REPARTITION_RETENTION_DAYS = 7;
const REPARTITION_RETENTION = { [RETENTION_KEY]: String(REPARTITION_RETENTION_DAYS * DAY_MS) };

/** Whether the topic is as Kafka Streams creates its repartition topics: without retention, because it deletes processed records itself. */
export const isPurgedByStreams = (topic: MirrorTopic): boolean =>
  isRepartitionTopic(topic.name) &&
  topic.config[RETENTION_KEY] === UNLIMITED &&
  !isCompacted(topic.effective) &&
  retentionOfTopic(topic).bytes === null;

/** A retention in the standby's inventory is not in `copied`, and takes precedence. */
const needsRepartitionRetention = (source: MirrorTopic, copied: CopiedConfig | undefined): boolean =>
  isPurgedByStreams(source) && copied?.config[RETENTION_KEY] === UNLIMITED;

const hasRepartitionRetention = (actual: Config): boolean => actual[RETENTION_KEY] === REPARTITION_RETENTION[RETENTION_KEY];

/** The config that replaces the retention of a repartition topic's copy; empty for any other topic. */
const ownRetentionOf = (member: PairMember, { name, config }: MirrorTopic): Config =>
  isRepartitionTopic(name) && hasRepartitionRetention(config) && copiedConfigOn(member, name)?.config[RETENTION_KEY] === UNLIMITED
    ? { [RETENTION_KEY]: UNLIMITED }
    : {};

const retentionAlteration = ({ name }: MirrorTopic): TopicAlteration => ({
  name,
  change: { partitions: null, set: REPARTITION_RETENTION, unset: [] },
});

/** For existing copies. It may delete records, so it is apart from `alterationOf`, which a failover applies without a confirmation. */
export const missingRepartitionRetention = (sources: readonly MirrorTopic[], standby: ObservedMember): readonly TopicAlteration[] =>
  sources
    .filter((source) => {
      const actual = standby.actualConfigs.get(source.name);
      return actual !== undefined && !hasRepartitionRetention(actual) && needsRepartitionRetention(source, configToCopy(source, standby));
    })
    .map(retentionAlteration);

/** For the old primary, once a failover can no longer be aborted. */
export const repartitionRetentionAfterFailover = (member: PairMember, topics: readonly MirrorTopic[]): readonly TopicAlteration[] =>
  topics.filter((topic) => needsRepartitionRetention(topic, copiedConfigOn(member, topic.name))).map(retentionAlteration);

export async function observeMember(member: PairMember, isSelected: (topic: string) => boolean): Promise<ObservedMember> {
  const state = await member.observe(isSelected);
  const withoutHeadroom = (topic: MirrorTopic): MirrorTopic => {
    if (copiedConfigOn(member, topic.name)?.hasHeadroom !== true) return topic;
    const others = (config: Config): Config => pick(config, (key) => !HEADROOM_KEYS.includes(key));
    const limits = { ...ownLimitsOf(member, topic.name), ...ownRetentionOf(member, topic) };
    return {
      ...topic,
      config: { ...others(topic.config), ...limits },
      effective: { ...state.topicDefaults, ...others(topic.effective), ...limits },
    };
  };
  const all = [...state.topics.values()];
  return {
    ...state,
    member,
    topics: new Map(all.map((topic) => [topic.name, withoutHeadroom(topic)])),
    actualConfigs: new Map(all.map(({ name, config }) => [name, config])),
  };
}

/** The configs that the standby takes from the primary. */
export function configToCopy(source: MirrorTopic, { member, topics, topicDefaults }: ObservedMember): CopiedConfig {
  const declared = declaredOn(member, source.name)?.config ?? {};
  const copy = topics.get(source.name);
  const isNeeded = (key: string, value: string): boolean =>
    Object.hasOwn(source.config, key) &&
    (copy === undefined || !Object.hasOwn(topicDefaults, key) || (key === RETENTION_KEY && isPurgedByStreams(source)))
      ? true
      : value !== (topicDefaults[key] ?? value) || (copy === undefined ? PINNED_KEYS.includes(key) : copy.config[key] === value);
  // Whether brokers must flush depends on their own hosts, so the primary's kafka.durability does not reach the copies.
  const offered = pick(source.effective, (key) => Object.hasOwn(source.config, key) || ![FLUSH_MESSAGES_KEY, FLUSH_MS_KEY].includes(key));
  const config = pick(offered, (key, value) => isPortableConfig(key) && !Object.hasOwn(declared, key) && isNeeded(key, value));
  return { topic: source.name, config, hasHeadroom: true };
}

/** The configs that a topic has now, apart from those of its cluster's inventory. */
export function currentCopiedConfig({ name, config }: MirrorTopic, member: PairMember, hasHeadroom: boolean): CopiedConfig {
  const declared = declaredOn(member, name)?.config ?? {};
  return { topic: name, config: pick(config, (key) => isPortableConfig(key) && !Object.hasOwn(declared, key)), hasHeadroom };
}

export function withCopiedConfigs(record: MirrorRecord, changed: readonly CopiedConfig[]): MirrorRecord {
  const byTopic = new Map([...(record.copiedConfigs ?? []), ...changed].map((one) => [one.topic, one]));
  const kept = [...byTopic.values()].filter(({ config, hasHeadroom }) => hasHeadroom || Object.keys(config).length > 0);
  return { ...record, copiedConfigs: kept.toSorted((a, b) => (a.topic < b.topic ? -1 : 1)) };
}

/** A key that the primary's inventory declares is no longer a copied one, so that removing it there resets it. */
export function withPrimaryConfigs(record: MirrorRecord, { member, topics }: ObservedMember): MirrorRecord {
  if (record.copiedConfigs === undefined)
    return withCopiedConfigs(
      record,
      record.epoch > 1 ? [...topics.values()].map((topic) => currentCopiedConfig(topic, member, false)) : [],
    );
  const undeclared = ({ topic, config }: CopiedConfig): Config =>
    pick(config, (key) => declaredOn(member, topic)?.config[key] === undefined);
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

export function newCopyOf(source: MirrorTopic, standby: ObservedMember): Topic {
  const topic = declaredOn(standby.member, source.name) ?? { ...newTopicLayout(standby.brokers), name: source.name };
  const copied = configToCopy(source, standby);
  return {
    ...topic,
    partitions: source.partitions,
    config: {
      ...copied.config,
      ...topic.config,
      ...headroomFor(source),
      ...(needsRepartitionRetention(source, copied) && REPARTITION_RETENTION),
    },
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
export function alterationOf(source: MirrorTopic, copy: MirrorTopic, standby: ObservedMember): readonly TopicAlteration[] {
  const declared = declaredOn(standby.member, copy.name)?.config ?? {};
  const actual = standby.actualConfigs.get(copy.name) ?? {};
  const copied = configToCopy(source, standby);
  const keepsRetention = hasRepartitionRetention(actual) && needsRepartitionRetention(source, copied);
  return alteration(
    copy.name,
    actual,
    { ...copied.config, ...headroomFor(source), ...(keepsRetention && REPARTITION_RETENTION) },
    (key) => isPortableConfig(key) && !Object.hasOwn(declared, key),
    source.partitions > copy.partitions ? source.partitions : null,
  );
}

/** Raises the limits of a cluster that is becoming the standby, and changes nothing else. */
export const headroomAlteration = (source: MirrorTopic): TopicAlteration => ({
  name: source.name,
  change: { partitions: null, set: headroomFor(source), unset: [] },
});

export async function resetHeadroom(member: PairMember, names: readonly string[]): Promise<void> {
  if (names.length === 0) return;
  const { topics } = await member.observe((name) => names.includes(name));
  const isHeadroom = (key: string): boolean => HEADROOM_KEYS.includes(key);
  await member.changeTopics(
    [],
    [],
    [...topics.values()].flatMap((topic) =>
      alteration(topic.name, topic.config, { ...ownLimitsOf(member, topic.name), ...ownRetentionOf(member, topic) }, isHeadroom),
    ),
  );
}

export const retentionOfTopic = ({ effective }: Pick<MirrorTopic, 'effective'>): Retention =>
  retentionOf({ config: { 'cleanup.policy': 'delete', 'retention.ms': '-1', 'retention.bytes': '-1', ...effective } });

/** The keys of the standby's inventory with which it keeps or accepts less than the primary, each as `KEY=VALUE instead of VALUE`. */
export function lowerSettingsOf(source: MirrorTopic, standby: PairMember): readonly string[] {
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

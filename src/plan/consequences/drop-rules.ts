// The rules by which Kafka drops the records of a topic, reduced to four limits that can be compared.
import type { NodeConfig } from '../../model/kafka-config.js';
import { humanConfigValue } from '../../model/queries/config-units.js';
import { retentionOf } from '../../model/queries/topic-settings.js';
import { cleanupPolicies, isCompacted } from '../../model/queries/topics.js';
import { DAY_MS, HOUR_MS } from '../../util/units.js';

/** The configs in force for a topic: its own and the brokers' defaults. */
export type TopicSettings = Readonly<Record<string, string>>;

const CLEANER_KEY = 'log.cleaner.enable';
export const OFFSETS_RETENTION_KEY = 'offsets.retention.minutes';

/** The topic configs that decide which records Kafka drops. Segment sizes only decide how soon it does so. */
export const DROP_KEYS = ['cleanup.policy', 'retention.ms', 'retention.bytes', 'min.compaction.lag.ms', 'delete.retention.ms'];

/** The defaults that a topic inherits from a broker, with the two broker configs that no topic can override. */
export const inheritedSettingsOf = ({ settings, topicDefaults }: NodeConfig): TopicSettings =>
  Object.fromEntries([
    ...[...topicDefaults].map(([key, { value }]): [string, string] => [key, value ?? '']),
    ...[CLEANER_KEY, OFFSETS_RETENTION_KEY].map((key): [string, string] => [key, settings.get(key)?.value ?? '']),
  ]);

/** Infinity means never. */
export interface DropRules {
  readonly ms: number;
  /** Per partition. */
  readonly bytes: number;
  /** The age from which compaction drops a record that has a successor or no key. */
  readonly compactionMs: number;
  readonly tombstoneMs: number;
}

export function dropRulesOf(settings: TopicSettings): DropRules {
  const { ms, bytes } = retentionOf({ config: { 'cleanup.policy': 'delete', 'retention.ms': '-1', 'retention.bytes': '-1', ...settings } });
  const compacts = isCompacted(settings) && settings[CLEANER_KEY]?.toLowerCase() !== 'false';
  const compactionMs = compacts ? Number(settings['min.compaction.lag.ms'] ?? 0) : Infinity;
  return {
    ms: ms ?? Infinity,
    bytes: bytes ?? Infinity,
    compactionMs,
    tombstoneMs: compactionMs + Number(settings['delete.retention.ms'] ?? 0),
  };
}

export const compactsMore = (before: DropRules, after: DropRules): boolean =>
  after.compactionMs < before.compactionMs || after.tombstoneMs < before.tombstoneMs;

/** A retention below an hour, or one below a day that is at most a thousandth of the present one, as with seconds for milliseconds. */
export const suggestsWrongUnit = ({ ms: before }: DropRules, { ms: after }: DropRules): boolean =>
  after < before && (after < HOUR_MS || (after < DAY_MS && before !== Infinity && after * 1000 <= before));

/** Some write a century in place of -1. */
const FOR_EVER_MS = 100 * 365 * DAY_MS;

/** Whether records that no retention would have deleted are going to expire. */
export const endsUnlimitedRetention = (before: DropRules, after: DropRules): boolean =>
  before.ms >= FOR_EVER_MS && (after.ms < FOR_EVER_MS || (before.bytes === Infinity && after.bytes < Infinity));

export function dropsMore(before: TopicSettings, after: TopicSettings): boolean {
  const was = dropRulesOf(before);
  const is = dropRulesOf(after);
  return is.ms < was.ms || is.bytes < was.bytes || compactsMore(was, is);
}

export const readableSetting = (settings: TopicSettings, key: string): string =>
  humanConfigValue(key, settings[key] ?? '') ?? (settings[key] === undefined || settings[key] === '' ? '(none)' : settings[key]);

const MIN_PLAUSIBLE_BYTES = 1 << 20;

/** One phrase for each limit that is so low that its unit may be wrong. @param before limits that are not lower than these are left out */
export function describeTightLimits(settings: TopicSettings, before: TopicSettings = {}): readonly string[] {
  const was = dropRulesOf(before);
  const { ms, bytes } = dropRulesOf(settings);
  return [
    ...(ms < Math.min(DAY_MS, was.ms) ? [`each record will be kept for only ${readableSetting(settings, 'retention.ms')}`] : []),
    ...(bytes < Math.min(MIN_PLAUSIBLE_BYTES, was.bytes)
      ? [`each partition will keep only ${readableSetting(settings, 'retention.bytes')} beyond its active segment`]
      : []),
  ];
}

/** `retention 7 d`, `retention 7 d or 1 GiB` or `compacted`. */
export function describeRetention(settings: TopicSettings): string {
  const { ms, bytes } = dropRulesOf(settings);
  const limits = [...(ms < Infinity ? ['retention.ms'] : []), ...(bytes < Infinity ? ['retention.bytes'] : [])];
  const retention = `retention ${limits.map((key) => readableSetting(settings, key)).join(' or ') || 'unlimited'}`;
  if (!isCompacted(settings)) return retention;
  return limits.length === 0 ? 'compacted' : `compacted, ${retention}`;
}

/** The part of a change that drops more: `retention 30 d -> 43 min`, or `cleanup.policy compact -> delete with retention 7 d`. */
export function describeStricterRules(before: TopicSettings, after: TopicSettings): string {
  const was = dropRulesOf(before);
  const is = dropRulesOf(after);
  const changed = (key: string): boolean => before[key] !== after[key];
  const label = (key: string): string => (key === 'retention.ms' ? 'retention' : key);
  const transition = (key: string): string => `${label(key)} ${readableSetting(before, key)} -> ${readableSetting(after, key)}`;
  const limits = [...(is.ms < was.ms ? ['retention.ms'] : []), ...(is.bytes < was.bytes ? ['retention.bytes'] : [])];
  const compaction = compactsMore(was, is) ? [CLEANER_KEY, 'min.compaction.lag.ms', 'delete.retention.ms'] : [];
  const policiesBefore = cleanupPolicies(before['cleanup.policy'] ?? '');
  const gainsPolicy = cleanupPolicies(after['cleanup.policy'] ?? '').some((policy) => !policiesBefore.includes(policy));
  const transitions = [...(gainsPolicy ? ['cleanup.policy'] : []), ...limits, ...compaction].filter(changed).map(transition);
  const unchanged = limits.filter((key) => !changed(key)).map((key) => `${label(key)} ${readableSetting(after, key)}`);
  return `${transitions.join(' and ')}${unchanged.length === 0 ? '' : ` with ${unchanged.join(' and ')}`}`;
}

// Warns of topic settings that delete nothing, but make clients fail or leave records less protected.
import type { TopicState } from '../../model/observed.js';
import type { Consequence } from '../../model/plan/consequence.js';
import { KAFKA_INTERNAL_TOPICS } from '../../model/queries/internal-topics.js';
import { cleanupPolicies, FLUSH_MESSAGES_KEY, MIN_ISR_KEY } from '../../model/queries/topics.js';
import { groupBy } from '../../util/collections.js';
import { formatList, pluralize } from '../../util/text.js';
import type { DefaultsChange } from './broker-defaults.js';
import { readableSetting } from './drop-rules.js';
import type { SettingsChange } from './record-loss.js';

interface SettingRule {
  readonly kind: Consequence['kind'];
  readonly applies: (before: string, after: string) => boolean;
  readonly effect: string;
}

const UNCLEAN_KEY = 'unclean.leader.election.enable';

const isLower = (before: string, after: string): boolean => Number(after) < Number(before);
const isEnabled = (before: string, after: string): boolean => before.toLowerCase() !== 'true' && after.toLowerCase() === 'true';
const compacts = (policy: string): boolean => cleanupPolicies(policy).includes('compact');
const rejects = (records: string): SettingRule => ({ kind: 'affects-clients', applies: isLower, effect: `brokers reject ${records}` });

const RULES: Readonly<Record<string, SettingRule>> = {
  'max.message.bytes': rejects('a larger record or batch'),
  'message.timestamp.before.max.ms': rejects('a record with an older timestamp'),
  'message.timestamp.after.max.ms': rejects('a record whose timestamp is further ahead'),
  'message.timestamp.type': {
    kind: 'affects-clients',
    applies: (before, after) => before !== after,
    effect: 'consumers and retention see other timestamps on new records',
  },
  'cleanup.policy': {
    kind: 'affects-clients',
    applies: (before, after) => !compacts(before) && compacts(after),
    effect: 'every record needs a key',
  },
  [MIN_ISR_KEY]: { kind: 'weakens-durability', applies: isLower, effect: 'a write with acks=all is acknowledged with fewer replicas' },
  [FLUSH_MESSAGES_KEY]: {
    kind: 'weakens-durability',
    applies: (before, after) => before === '1' && after !== '1',
    effect: 'a power cut of all replicas loses acknowledged records',
  },
  [UNCLEAN_KEY]: {
    kind: 'weakens-durability',
    applies: isEnabled,
    effect: 'an out-of-sync replica can become the leader, which loses acknowledged records',
  },
};

export const WARNED_KEYS = Object.keys(RULES);

const appliesTo = ({ before, after }: SettingsChange, key: string, applies: SettingRule['applies']): boolean => {
  const was = before[key];
  const is = after[key];
  return was !== undefined && is !== undefined && applies(was, is);
};

/** Topics with the same change share one warning. */
export function settingWarnings(changes: readonly SettingsChange[], areNew = false): readonly Consequence[] {
  const found = changes
    .filter(({ topic }) => !KAFKA_INTERNAL_TOPICS.has(topic))
    .flatMap((change) =>
      Object.entries(RULES)
        .filter(([key, { applies }]) => appliesTo(change, key, applies))
        .map(([key, { kind, effect }]) => ({
          topic: change.topic,
          kind,
          text: `with ${key} ${areNew ? '' : `${readableSetting(change.before, key)} -> `}${readableSetting(change.after, key)}, ${effect}`,
        })),
    );
  return [...groupBy(found, ({ text }) => text)].map(([text, same]) => ({
    kind: same[0].kind,
    key: text,
    text: `${formatList([...new Set(same.map(({ topic }) => topic))])}: ${text}`,
  }));
}

/** One warning for the cluster, because the default also applies to internal and future topics. */
export function flushCostWarnings(brokers: readonly DefaultsChange[]): readonly Consequence[] {
  if (!brokers.some(({ before, after }) => before[FLUSH_MESSAGES_KEY] !== '1' && after[FLUSH_MESSAGES_KEY] === '1')) return [];
  const text =
    'the brokers will flush each batch to disk before they acknowledge it, so that a power cut loses no record. On an SSD, that ' +
    'halves the peak throughput and adds about 2 ms to a write; "fams-ops check" measures your disks. If the hosts cannot lose ' +
    'power together, "kafka.durability: replicate" turns it off';
  return [{ kind: 'affects-clients', key: FLUSH_MESSAGES_KEY, text }];
}

/** For a partition that has no leader now, the election is no longer a mere possibility. */
export function uncleanElectionLosses(changes: readonly SettingsChange[], topics: readonly TopicState[]): readonly Consequence[] {
  const enabled = new Set(changes.filter((change) => appliesTo(change, UNCLEAN_KEY, isEnabled)).map(({ topic }) => topic));
  return topics.flatMap(({ name, partitions }) => {
    const offline = enabled.has(name) ? partitions.filter(({ leader, replicas }) => leader < 0 && replicas.length > 1).length : 0;
    const text = `${name}: ${UNCLEAN_KEY} lets an out-of-sync replica lead ${pluralize(offline, 'offline partition')}, and deletes the records that it lacks`;
    return offline === 0 ? [] : [{ kind: 'deletes-data', key: `unclean election ${name}`, text }];
  });
}

// Chooses the topics of an existing cluster to declare, and their configs.
import { configDefsOf, kafkaReleaseOf } from '../../kafka/index.js';
import { isOwnName } from '../../model/queries/internal-topics.js';
import { defaultMinIsr, MIN_ISR_KEY } from '../../model/queries/topics.js';
import { mostFrequent } from '../../util/collections.js';
import { validateValue } from '../rules/config.js';
import { differenceIfAny, type ClusterSurvey, type Difference, type SurveyedTopic } from './survey.js';

type Config = SurveyedTopic['config'];

export interface AdoptedTopics {
  readonly topics: readonly Omit<SurveyedTopic, 'inherited'>[];
  /** The broker configs that give topics the defaults which they had. */
  readonly brokerConfig: Config;
  readonly differences: readonly Difference[];
}

const INTERNAL =
  /^__(?:consumer_offsets|transaction_state|share_group_state|cluster_metadata|remote_log_metadata|amazon_msk_|strimzi|CruiseControl|KafkaCruiseControl)|^_confluent/;
const OF_CONNECT = /(?:^|[._-])connect(?:[._-].*)?[._-](?:configs?|offsets?|status(?:es)?)$|^mm2-.*\.internal$|\.checkpoints\.internal$/;
const OF_STREAMS = /-(?:changelog|repartition|subscription-(?:registration|response)-topic)$/;

/** A Streams topic is APPLICATION-NAME-SUFFIX, and the application id is its consumer group. `price-changelog` is an ordinary topic. */
function isDerived({ name, config }: SurveyedTopic, groups: ReadonlySet<string>): boolean {
  if (OF_CONNECT.test(name)) return true;
  const words = name.replace(OF_STREAMS, '').split('-');
  if (!OF_STREAMS.test(name) || words.length < 2) return false;
  const isConfiguredByStreams = config['cleanup.policy']?.includes('compact') === true || config['retention.ms'] === '-1';
  return isConfiguredByStreams || /-K(?:STREAM|TABLE)-/.test(name) || words.some((_, i) => groups.has(words.slice(0, i).join('-')));
}

/** These decide which records a topic accepts and keeps. Each has its broker config, and the defaults of earlier Kafka releases. */
const CARRIED_DEFAULTS: readonly (readonly [topicKey: string, brokerKey: string, ...formerDefaults: string[]])[] = [
  ['retention.ms', 'log.retention.ms'],
  ['retention.bytes', 'log.retention.bytes'],
  ['cleanup.policy', 'log.cleanup.policy'],
  ['delete.retention.ms', 'log.cleaner.delete.retention.ms'],
  ['min.compaction.lag.ms', 'log.cleaner.min.compaction.lag.ms'],
  ['max.compaction.lag.ms', 'log.cleaner.max.compaction.lag.ms'],
  ['segment.ms', 'log.roll.ms'],
  ['segment.bytes', 'log.segment.bytes'],
  ['max.message.bytes', 'message.max.bytes', '1000012'],
  ['message.timestamp.type', 'log.message.timestamp.type'],
  ['compression.type', 'compression.type'],
];

/** Their values name the old brokers, or need a plugin. */
const NOT_PORTABLE = /^(?:leader|follower)\.replication\.throttled\.replicas$|^remote\.|^local\.retention\./;
const TIMESTAMP_DIFFERENCE = 'message.timestamp.difference.max.ms';

function isAccepted(key: string, value: string, version: string): boolean {
  const { known } = kafkaReleaseOf(version).topicKeys;
  return Object.hasOwn(known, key) && !NOT_PORTABLE.test(key) && validateValue(key, value, known[key]) === undefined;
}

function adoptDefaults(defaults: readonly Config[], version: string): { readonly config: Config; readonly refused: readonly string[] } {
  const changed = CARRIED_DEFAULTS.flatMap(([topicKey, brokerKey, ...formerDefaults]) => {
    const value = mostFrequent(defaults.flatMap((inherited) => inherited[topicKey] ?? []));
    const isDefault = value === null || [configDefsOf(version).topic[topicKey]?.default, ...formerDefaults].includes(value);
    return isDefault ? [] : [{ brokerKey, value, isAccepted: isAccepted(topicKey, value, version) }];
  });
  return {
    config: Object.fromEntries(changed.filter((one) => one.isAccepted).map(({ brokerKey, value }) => [brokerKey, value])),
    refused: changed.filter((one) => !one.isAccepted).map(({ brokerKey, value }) => `brokers: ${brokerKey}=${value}`),
  };
}

function adoptTopic({ name, partitions, config, inherited, ...old }: SurveyedTopic, brokers: number, version: string) {
  const replicationFactor = Math.min(old.replicationFactor, brokers);
  const { [TIMESTAMP_DIFFERENCE]: difference, ...own } = config;
  const inheritedMinIsr = Math.min(Number(inherited[MIN_ISR_KEY] ?? 1), replicationFactor);
  const entries = Object.entries({
    ...(difference !== undefined && { 'message.timestamp.before.max.ms': difference, 'message.timestamp.after.max.ms': difference }),
    ...(inheritedMinIsr > defaultMinIsr(replicationFactor) && { [MIN_ISR_KEY]: String(inheritedMinIsr) }),
    ...own,
  }).toSorted(([a], [b]) => (a < b ? -1 : 1));
  const fits = ([key, value]: readonly [string, string]): boolean =>
    isAccepted(key, value, version) && !(key === MIN_ISR_KEY && Number(value) > replicationFactor);
  return {
    topic: { name, partitions, replicationFactor, config: Object.fromEntries(entries.filter(fits)) },
    refused: entries.filter((entry) => !fits(entry)).map(([key, value]) => `${name}: ${key}=${value}`),
    reduced: replicationFactor < old.replicationFactor ? [`${name} had ${old.replicationFactor}`] : [],
  };
}

export function adoptTopics(survey: ClusterSurvey, brokers: number, version: string): AdoptedTopics {
  const groups = new Set(survey.groups);
  const external = survey.topics.filter(({ name }) => !INTERNAL.test(name) && !isOwnName(name));
  const derived = new Set(external.filter((topic) => isDerived(topic, groups)));
  const adopted = external.filter((topic) => !derived.has(topic)).map((topic) => adoptTopic(topic, brokers, version));
  const defaults = adoptDefaults(survey.defaults, version);
  return {
    topics: adopted.map(({ topic }) => topic),
    brokerConfig: defaults.config,
    differences: [
      ...differenceIfAny(
        'Topics of Kafka Streams and Connect are not declared, because their applications manage them',
        [...derived].map(({ name }) => name),
        '"fams-ops restore" creates them with their records. If one of them is an ordinary topic, add it to topics.',
      ),
      ...differenceIfAny(
        'These defaults of the old brokers are unknown, because no readable topic uses them',
        CARRIED_DEFAULTS.flatMap(([topicKey, brokerKey]) => (survey.defaults.some((inherited) => topicKey in inherited) ? [] : brokerKey)),
        "If the old brokers' config sets one, add it to kafka.config.",
      ),
      ...differenceIfAny(
        'Configs that the new cluster cannot take are left out',
        [...defaults.refused, ...adopted.flatMap(({ refused }) => refused)],
        `The defaults of Kafka ${version} apply instead.`,
      ),
      ...differenceIfAny(
        `The replication factor is lowered to ${brokers}, the number of new brokers`,
        adopted.flatMap(({ reduced }) => reduced),
        'To keep it, add hosts and raise it before the first provision.',
      ),
    ],
  };
}

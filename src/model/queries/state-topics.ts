// The changelog and repartition topics of stream processors, and the consumer groups that they belong to.
import type { GroupWithOffsets } from '../observed.js';
import { isQuixChangelog, isQuixChangelogOf } from './quix-streams.js';
import { isRepartitionTopic } from './topics.js';

const QUIX_REPARTITION_PREFIX = 'repartition__';

const isQuixTopic = (name: string): boolean => isQuixChangelog(name) || name.startsWith(QUIX_REPARTITION_PREFIX);

/** Kafka Streams and Faust use the same suffixes. */
export const isStateTopicName = (name: string): boolean => isQuixTopic(name) || name.endsWith('-changelog') || isRepartitionTopic(name);

const isNamedAfter = (topic: string, group: string): boolean =>
  isQuixTopic(topic)
    ? isQuixChangelogOf(topic, group) || topic.startsWith(`${QUIX_REPARTITION_PREFIX}${group}--`)
    : topic.startsWith(`${group}-`) && topic !== `${group}-changelog`;

export const inputsOf = ({ partitions, members }: GroupWithOffsets): readonly string[] => [
  ...new Set([...partitions.map(({ topic }) => topic), ...(members ?? []).flatMap(({ topics }) => topics ?? [])]),
];

/** Kafka Streams commits its stream time with each offset, which a plain consumer does not. */
const seemsKafkaStreams = ({ type, partitions }: GroupWithOffsets): boolean =>
  type === 'streams' || partitions.some(({ metadata }) => metadata !== undefined);

/** `job-eu-sums-changelog` may belong to `job` or to `job-eu`. Faust names a repartition topic after its agent, so its reader owns it. */
export function ownersOf(topic: string, groups: readonly GroupWithOffsets[]): readonly GroupWithOffsets[] {
  const named = groups
    .filter(({ name }) => isNamedAfter(topic, name))
    .toSorted((a, b) => Number(seemsKafkaStreams(b)) - Number(seemsKafkaStreams(a)) || b.name.length - a.name.length);
  const readers = isRepartitionTopic(topic) ? groups.filter((group) => inputsOf(group).includes(topic)) : [];
  return [...named.slice(0, 1), ...readers];
}

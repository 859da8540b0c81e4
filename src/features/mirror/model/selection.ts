// Which topics a pair mirrors: those of `mirror.topics`, and the state topics of the stream processors that read them.
// Invariant: a group's offsets never move to the other cluster in a planned failover without its changelogs and repartition topics.
import type { GroupWithOffsets } from '../../../model/observed.js';
import { inputsOf, isStateTopicName, ownersOf } from '../../../model/queries/state-topics.js';
import { observeMember } from './configs.js';
import { activeRecordOf, type MirrorTopic, type Pair, type PairMember } from './member.js';
import { isSelectedTopic } from './names.js';
import type { MirrorRecord, StateTopic } from './state.js';

export const patternsOf = (...pairMembers: readonly (Pick<PairMember, 'cluster'> | null)[]): readonly string[] =>
  pairMembers.flatMap((member) => member?.cluster.mirror?.topics ?? []);

/** Selects the topics that are mirrored, or were until now. */
export function topicFilterOf(...pairMembers: readonly (PairMember | null)[]): (topic: string) => boolean {
  const recorded = new Set(pairMembers.flatMap((member) => member?.record()?.topics.map(({ name }) => name) ?? []));
  const patterns = patternsOf(...pairMembers);
  const internal = new Set(
    pairMembers.flatMap((member) => member?.cluster.topics.flatMap((topic) => (topic.internal ? [topic.name] : [])) ?? []),
  );
  return (topic) => recorded.has(topic) || (isSelectedTopic(topic, patterns) && !internal.has(topic));
}

export const hasStateName = (name: string): boolean => isSelectedTopic(name, ['*']) && isStateTopicName(name);

/** Repeats until nothing is added, because a stream processor may read the changelog of another one. */
function withOwnedTopics(
  known: readonly StateTopic[],
  candidates: readonly string[],
  groups: readonly GroupWithOffsets[],
  patterns: readonly string[],
): readonly StateTopic[] {
  const origins = new Map(known.map(({ name, inputs }) => [name, inputs]));
  const selectedInputsOf = (group: GroupWithOffsets): readonly string[] =>
    inputsOf(group).flatMap((topic) => (isSelectedTopic(topic, patterns) ? [topic] : (origins.get(topic) ?? [])));
  const found = candidates.flatMap((name) => {
    const owner = origins.has(name) ? undefined : ownersOf(name, groups).find((group) => selectedInputsOf(group).length > 0);
    return owner === undefined ? [] : [{ name, group: owner.name, inputs: [...new Set(selectedInputsOf(owner))].toSorted() }];
  });
  return found.length === 0 ? known : withOwnedTopics([...known, ...found], candidates, groups, patterns);
}

export interface Selection extends Pair {
  /** As the primary has them. */
  readonly selected: readonly MirrorTopic[];
  readonly stateTopics: readonly StateTopic[];
  readonly isSelected: (topic: string) => boolean;
}

/** A recorded state topic stays while one of its inputs does, because its group may be reset, or have no offsets after a takeover. */
export async function selectTopics({ primary, standby }: Pair): Promise<Selection> {
  const patterns = patternsOf(primary.member, standby.member);
  const recorded = [standby, primary]
    .flatMap(({ member }) => activeRecordOf(member)?.stateTopics ?? [])
    .filter(({ inputs }) => inputs.some((topic) => isSelectedTopic(topic, patterns)));
  const known = new Map(recorded.map((one) => [one.name, one]));
  const candidates = primary.topicNames.filter((name) => hasStateName(name) && !known.has(name) && !isSelectedTopic(name, patterns));
  const groups = candidates.length === 0 ? [] : await primary.member.groups();
  const stateTopics = withOwnedTopics([...known.values()], candidates, groups, patterns);
  const names = new Set(stateTopics.map(({ name }) => name));
  const wasObserved = topicFilterOf(primary.member, standby.member);
  const isObserved = (name: string): boolean => wasObserved(name) || names.has(name);
  const [source, target] = [...names].every(wasObserved)
    ? [primary, standby]
    : await Promise.all([observeMember(primary.member, isObserved), observeMember(standby.member, isObserved)]);
  const isSelected = (name: string): boolean => isSelectedTopic(name, patterns) || names.has(name);
  const selected = [...source.topics.values()].filter(({ name }) => isSelected(name));
  return { primary: source, standby: target, selected, stateTopics, isSelected };
}

/** Omits an empty list, so that the record of a pair without stream processors stays as it is. */
export function withStateTopics(record: MirrorRecord, stateTopics: readonly StateTopic[]): MirrorRecord {
  if (stateTopics.length === 0 && record.stateTopics === undefined) return record;
  return { ...record, stateTopics: stateTopics.toSorted((a, b) => (a.name < b.name ? -1 : 1)) };
}

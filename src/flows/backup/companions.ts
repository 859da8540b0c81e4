// The topics that a source connector has besides its data, such as a schema history. Its offsets are of no use without them.
import type { SavedConnector } from '../../backup/manifest.js';
import { isSelected, type TopicSelection } from '../../backup/topic-patterns.js';
import type { BackupSource } from './source.js';

type Source = Pick<BackupSource, 'companions'>;

const companionsOf = ({ name }: SavedConnector, { companions }: Source, uses: readonly string[]): readonly string[] =>
  (companions?.get(name) ?? []).flatMap((topic) => (uses.includes(topic.use) ? [topic.name] : []));

/** Connect does not know what a plugin writes with a client of its own. An empty list already stands for every topic. */
export const withStateTopics = (connectors: readonly SavedConnector[], source: Source): readonly SavedConnector[] =>
  connectors.map((one) => (one.topics.length === 0 ? one : { ...one, topics: [...one.topics, ...companionsOf(one, source, ['state'])] }));

/** Selecting a topic of a source selects its companions too. */
export function withCompanions(
  { topics, exclude }: TopicSelection,
  connectors: readonly SavedConnector[],
  source: Source,
  existing: ReadonlyMap<string, unknown>,
): TopicSelection {
  const selected =
    topics.length === 0 ? [] : connectors.filter((one) => one.topics.some((topic) => isSelected(topic, { topics, exclude })));
  const companions = selected.flatMap((one) => companionsOf(one, source, ['state', 'write']));
  return { topics: [...topics, ...companions.filter((topic) => existing.has(topic))], exclude };
}

/** A connector needs the oldest records of these topics as much as the latest. */
export const stateTopicsOf = ({ companions }: Source): readonly string[] =>
  [...(companions?.values() ?? [])].flat().flatMap(({ name, use }) => (use === 'state' ? [name] : []));

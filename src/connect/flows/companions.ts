// The topics that a source connector has besides its data, such as a schema history. Its offsets are of no use without them.
import type { SavedConnector } from '../../backup/model/manifest.js';
import { isSelected, type TopicSelection } from '../../backup/model/topic-patterns.js';
import type { PluginTopic } from '../model/plugins/family.js';

/** By the name of the connector. */
type Companions = ReadonlyMap<string, readonly PluginTopic[]>;

const companionsOf = ({ name }: SavedConnector, byConnector: Companions, uses: readonly string[]): readonly string[] =>
  (byConnector.get(name) ?? []).flatMap((topic) => (uses.includes(topic.use) ? [topic.name] : []));

/** Connect does not know what a plugin writes with a client of its own. An empty list already stands for every topic. */
export const withStateTopics = (connectors: readonly SavedConnector[], byConnector: Companions): readonly SavedConnector[] =>
  connectors.map((one) =>
    one.topics.length === 0 ? one : { ...one, topics: [...one.topics, ...companionsOf(one, byConnector, ['state'])] },
  );

/** Selecting a topic of a source selects its companions too. */
export function withCompanions(
  { topics, exclude }: TopicSelection,
  connectors: readonly SavedConnector[],
  byConnector: Companions,
  existing: ReadonlyMap<string, unknown>,
): TopicSelection {
  const selected =
    topics.length === 0 ? [] : connectors.filter((one) => one.topics.some((topic) => isSelected(topic, { topics, exclude })));
  const companions = selected.flatMap((one) => companionsOf(one, byConnector, ['state', 'write']));
  return { topics: [...topics, ...companions.filter((topic) => existing.has(topic))], exclude };
}

export const stateTopicsOf = (byConnector: Companions): readonly string[] =>
  [...byConnector.values()].flat().flatMap(({ name, use }) => (use === 'state' ? [name] : []));

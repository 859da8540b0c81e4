// The offsets of source connectors in a backup. Those of a sink are the offsets of its consumer group.
//
// Invariant: every record that a connector wrote before its saved offsets is in the same backup. So the offsets are read before the
// topics, and replace the earlier ones only if this run has saved all topics of the connector.
import type { SavedConnector } from '../../backup/model/manifest.js';
import { formatList, escapeInvisibleChars } from '../../../util/text.js';
import { errorMessageOf } from '../../../errors/app-error.js';
import type { ConnectAdmin } from '../model/admin.js';
import { companionTopicsOf } from '../model/connector-topics.js';
import { NO_BACKUP_PARTICIPANT, type BackupParticipant, type ParticipantState, type RunTopics } from '../../backup/flows/participants.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { createConnectAdmin } from '../live/admin.js';
import { featureConnectorOf } from '../model/feature-connectors.js';
import { isSelected, type TopicSelection } from '../../../model/queries/topic-patterns.js';
import type { PluginTopic } from '../model/plugins/family.js';

interface ConnectorOffsets extends Pick<ParticipantState, 'unread'> {
  readonly connectors: readonly SavedConnector[];
}

export function connectBackupOf(resolved: ResolvedCluster, live: LiveCluster): BackupParticipant {
  const { connect } = resolved.cluster;
  if (connect === undefined) return NO_BACKUP_PARTICIPANT;
  const admin = createConnectAdmin(resolved, live);
  const companions = new Map(connect.connectors.map((one) => [one.name, companionTopicsOf(one)]));
  return {
    keptTopics: keptTopicsOf(companions),
    async read(now, signal) {
      const { connectors, unread } = await readConnectorOffsets(admin, now, signal);
      return {
        unread,
        select: (selection, existing) => withCompanions(selection, connectors, companions, existing),
        merge(previous, topics) {
          const merged = mergeConnectors(previous?.connectors ?? [], withStateTopics(connectors, companions), topics);
          return { fields: merged.connectors.length === 0 ? {} : { connectors: [...merged.connectors] }, notes: merged.notes };
        },
      };
    },
  };
}

async function readSourceConnector(name: string, connect: ConnectAdmin, at: number): Promise<ConnectorOffsets> {
  const offsets = await connect.exportOffsets(name);
  // A connector of a rebuilt cluster has no offsets until they are restored, and must not replace the saved ones.
  return { connectors: offsets === null ? [] : [{ name, at, offsets, topics: [...(await connect.topics(name))] }], unread: [] };
}

function readConnectorOffsets(connect: ConnectAdmin, now: number, signal: AbortSignal): Promise<ConnectorOffsets> {
  const failed =
    (what: string) =>
    (error: unknown): ConnectorOffsets => {
      signal.throwIfAborted();
      return { connectors: [], unread: [[`the offsets of ${what}`, errorMessageOf(error)]] };
    };
  const readAll = async (): Promise<ConnectorOffsets> => {
    const sources = (await connect.connectors()).filter(({ type, name }) => type !== 'sink' && featureConnectorOf(name) === undefined);
    const read = await Promise.all(
      sources.map(({ name }) => readSourceConnector(name, connect, now).catch(failed(`connector ${escapeInvisibleChars(name)}`))),
    );
    return { connectors: read.flatMap(({ connectors }) => connectors), unread: read.flatMap(({ unread }) => unread) };
  };
  return readAll().catch(failed('the connectors'));
}

/** A connector that was not read keeps its entry, as a deleted topic keeps its records. */
export function mergeConnectors(
  previous: readonly SavedConnector[],
  read: readonly SavedConnector[],
  { existing, saved, partial = new Set() }: RunTopics,
): { readonly connectors: readonly SavedConnector[]; readonly notes: readonly string[] } {
  const connectors = new Map(previous.map((one) => [one.name, one]));
  const notes: string[] = [];
  for (const connector of read) {
    const { name } = connector;
    const earlier = connectors.get(name);
    // Connect knows a topic only once the connector has written to it in this cluster. Without any, it may be each of them.
    const known = new Set([...(earlier?.topics ?? []), ...connector.topics]);
    const topics = existing.filter((topic) => known.size === 0 || known.has(topic));
    const unsaved = topics.filter((topic) => !saved.has(topic));
    if (unsaved.length === 0 && topics.length > 0) connectors.set(name, { ...connector, topics });
    else if (topics.some((topic) => saved.has(topic) || partial.has(topic)))
      notes.push(
        `The offsets of connector ${escapeInvisibleChars(name)} were not saved, because this run did not save ${formatList(unsaved)} completely.`,
      );
  }
  return { connectors: [...connectors.values()], notes };
}

// The topics that a source connector has besides its data, such as a schema history. Its offsets are of no use without them.

/** By the name of the connector. */
type Companions = ReadonlyMap<string, readonly PluginTopic[]>;

const companionsOf = ({ name }: SavedConnector, byConnector: Companions, uses: readonly string[]): readonly string[] =>
  (byConnector.get(name) ?? []).flatMap((topic) => (uses.includes(topic.use) ? [topic.name] : []));

/** Connect does not know what a plugin writes with a client of its own. An empty list already stands for every topic. */
const withStateTopics = (connectors: readonly SavedConnector[], byConnector: Companions): readonly SavedConnector[] =>
  connectors.map((one) =>
    one.topics.length === 0 ? one : { ...one, topics: [...one.topics, ...companionsOf(one, byConnector, ['state'])] },
  );

/** Selecting a topic of a source selects its companions too. */
function withCompanions(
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

export const keptTopicsOf = (byConnector: Companions): readonly string[] =>
  [...byConnector.values()].flat().flatMap(({ name, use }) => (use === 'state' ? [name] : []));

// The offsets of source connectors in a backup. Those of a sink are the offsets of its consumer group.
//
// Invariant: every record that a connector wrote before its saved offsets is in the same backup. So the offsets are read before the
// topics, and replace the earlier ones only if this run has saved all topics of the connector.
import { sumOver, type SavedConnector, type TopicCopy } from '../../backup/manifest.js';
import { isMirrorConnector } from '../../connect/index.js';
import { formatList } from '../../errors/format.js';
import { errorMessageOf } from '../../errors/reason.js';
import { escapeInvisibleChars } from '../../errors/visible-name.js';
import type { ConnectAdmin } from '../../model/connect.js';
import { couldNotRead, isBackedUp, type SourceState } from './cluster-state.js';
import type { BackupSource } from './source.js';

interface ConnectorOffsets {
  readonly connectors: readonly SavedConnector[];
  /** What could not be read. */
  readonly missing: readonly string[];
}

async function readSourceConnector(name: string, connect: ConnectAdmin, at: number): Promise<ConnectorOffsets> {
  const offsets = await connect.exportOffsets(name);
  // A connector of a rebuilt cluster has no offsets until they are restored, and must not replace the saved ones.
  return { connectors: offsets === null ? [] : [{ name, at, offsets, topics: [...(await connect.topics(name))] }], missing: [] };
}

export async function readConnectorOffsets({ connect }: BackupSource, now: number, signal: AbortSignal): Promise<ConnectorOffsets> {
  if (connect === undefined) return { connectors: [], missing: [] };
  const unread =
    (what: string) =>
    (error: unknown): ConnectorOffsets => {
      signal.throwIfAborted();
      return { connectors: [], missing: [couldNotRead(`the offsets of ${what}`, errorMessageOf(error))] };
    };
  const readAll = async (): Promise<ConnectorOffsets> => {
    const sources = (await connect.connectors()).filter((one) => one.type !== 'sink' && !isMirrorConnector(one));
    const read = await Promise.all(
      sources.map(({ name }) => readSourceConnector(name, connect, now).catch(unread(`connector ${escapeInvisibleChars(name)}`))),
    );
    return { connectors: read.flatMap(({ connectors }) => connectors), missing: read.flatMap(({ missing }) => missing) };
  };
  return readAll().catch(unread('the connectors'));
}

/** An open transaction also holds back the committed records of other producers behind it. */
const isSavedToItsEnd = (copy: TopicCopy, now: number): boolean =>
  copy.lastBackup === now && copy.failures.length === 0 && sumOver(copy, 'heldBack') === 0;

export const topicsOfRun = ({ existing }: SourceState, copies: readonly TopicCopy[], source: BackupSource, now: number): RunTopics => ({
  existing: [...existing.keys()].filter((topic) => isBackedUp(topic, source)),
  ...savedTopicsOf(copies, now),
});

export const savedTopicsOf = (copies: readonly TopicCopy[], now: number): Omit<RunTopics, 'existing'> => ({
  saved: new Set(copies.filter((copy) => isSavedToItsEnd(copy, now)).map(({ topic }) => topic)),
  partial: new Set(copies.filter((copy) => copy.lastBackup === now && !isSavedToItsEnd(copy, now)).map(({ topic }) => topic)),
});

interface RunTopics {
  /** The topics of the cluster that can be backed up. */
  readonly existing: readonly string[];
  /** Those that this run has saved up to their end. */
  readonly saved: ReadonlySet<string>;
  /** Those that it has saved only in part. */
  readonly partial?: ReadonlySet<string>;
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

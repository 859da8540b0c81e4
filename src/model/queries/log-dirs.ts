// What the log directories of a broker hold, and what they have room for.
import type { DirFacts } from '../facts.js';
import type { LogDirSpace } from '../log-dirs.js';
import type { PlacedInstance } from '../resolved.js';

/** A Kafka 4 broker keeps its copy of the cluster metadata in its first log directory. */
export const METADATA_LOG_DIR = '__cluster_metadata-0';

/** No move starts that would leave less of its target free. */
export const MIN_FREE_SHARE = 0.05;

export const hasRoomFor = (bytes: number, { freeBytes, sizeBytes }: Pick<LogDirSpace, 'freeBytes' | 'sizeBytes'>): boolean =>
  freeBytes - bytes >= sizeBytes * MIN_FREE_SHARE;

export const inventoryDirsOf = ({ layout }: Pick<PlacedInstance, 'layout'>): readonly string[] => layout.dataDirs.map(({ path }) => path);

/** The entries that are replicas, or unfinished copies of them. */
export const replicaEntriesIn = (dir: DirFacts | undefined): readonly string[] =>
  dir?.kind === 'dir'
    ? dir.entries.filter((name) => /.-\d+(\.\w+-future)?$/.test(name) && name !== METADATA_LOG_DIR && !name.includes('.fams-put.'))
    : [];

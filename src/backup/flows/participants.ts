// How a feature saves and restores state that belongs with the records of topics. src/registry/flows.ts names the participants.
import type { LiveCluster } from '../../model/live.js';
import type { ClusterIds } from '../../model/record-log.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { FlowOptions } from '../../run/options.js';
import { sumOver, type Manifest, type TopicCopy } from '../model/manifest.js';
import type { TopicSelection } from '../../model/queries/topic-patterns.js';

/** The contributions of the other features to `backup` and `restore`. */
export interface BackupFeatures {
  /** The topics that they create for themselves, outside `Cluster.topics`. */
  readonly internalTopics: readonly string[];
  readonly backupParticipantOf: (resolved: ResolvedCluster, live: LiveCluster) => BackupParticipant;
  readonly restoreParticipantOf: (
    resolved: ResolvedCluster,
    live: LiveCluster,
    ids: ClusterIds,
    options: FlowOptions,
  ) => RestoreParticipant;
}

export interface BackupParticipant {
  /** The topics whose oldest records the feature needs as much as the latest, so that --keep does not prune them. */
  readonly keptTopics: readonly string[];
  /** Runs before the topics are read, so that the state is never ahead of the saved records. */
  readonly read: (now: number, signal: AbortSignal) => Promise<ParticipantState>;
}

export interface ParticipantState {
  /** The state that could not be read, each with the reason. */
  readonly unread: readonly (readonly [what: string, reason: string])[];
  /** Adds the topics that belong with the selected ones. */
  readonly select: (selection: TopicSelection, existing: ReadonlyMap<string, unknown>) => TopicSelection;
  /** The fields of the manifest to replace. The others keep their previous values. */
  readonly merge: (
    previous: Manifest | null,
    topics: RunTopics,
  ) => { readonly fields: Partial<Manifest>; readonly notes: readonly string[] };
}

export const NO_BACKUP_PARTICIPANT: BackupParticipant = {
  keptTopics: [],
  read: () => Promise.resolve({ unread: [], select: (selection) => selection, merge: () => ({ fields: {}, notes: [] }) }),
};

/** An open transaction also holds back the committed records of other producers behind it. */
const isSavedToItsEnd = (copy: TopicCopy, now: number): boolean =>
  copy.lastBackup === now && copy.failures.length === 0 && sumOver(copy, 'heldBack') === 0;

export const savedTopicsOf = (copies: readonly TopicCopy[], now: number): Omit<RunTopics, 'existing'> => ({
  saved: new Set(copies.filter((copy) => isSavedToItsEnd(copy, now)).map(({ topic }) => topic)),
  partial: new Set(copies.filter((copy) => copy.lastBackup === now && !isSavedToItsEnd(copy, now)).map(({ topic }) => topic)),
});

export interface RunTopics {
  /** The topics of the cluster that can be backed up. */
  readonly existing: readonly string[];
  /** Those that this run has saved up to their end. */
  readonly saved: ReadonlySet<string>;
  /** Those that it has saved only in part. */
  readonly partial?: ReadonlySet<string>;
}

export interface RestoredCopy {
  /** The topic's name in the cluster. */
  readonly name: string;
  readonly copy: TopicCopy;
  readonly isFinished: boolean;
}

export interface RestoreScope {
  /** Epoch ms; null restores all records. */
  readonly until: number | null;
  readonly staging: boolean;
}

/** @throws AppError to refuse the restore */
export type RestoreParticipant = (manifest: Manifest, topics: readonly RestoredCopy[], scope: RestoreScope) => Promise<ParticipantRestore>;

export interface ParticipantRestore {
  /** The names of what `apply` restores. */
  readonly names: readonly string[];
  readonly notes: readonly string[];
  /** Runs once the records are written. */
  readonly apply: () => Promise<void>;
}

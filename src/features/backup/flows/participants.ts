// How a feature saves and restores state that belongs with the records of topics. src/registry/backup.ts names the participants.
import type { LiveCluster } from '../../../model/live.js';
import type { ClusterIds } from '../../../model/record-log.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { FlowOptions } from '../../../run/options.js';
import { sumOver, type Manifest, type SavedGroup, type TopicCopy } from '../model/manifest.js';
import type { TopicSelection } from '../../../model/queries/topic-patterns.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { PartitionId } from '../../../model/plan/replicas.js';
import type { CheckpointReader } from '../live/checkpoint-writer.js';
import type { Backup } from '../live/directory.js';
import type { BackupPartition } from '../live/partition-reader.js';
import type { KafkaAdmin, ReadOnlyCluster } from '../../../model/kafka-admin.js';
import type { GroupWithOffsets, OffsetToCommit } from '../../../model/observed.js';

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
  readonly checkpointSourcesOf: (hosts: ObservedHosts, kafka: GroupReader) => readonly CheckpointSource[];
  /** @returns a sentence for each checkpoint that an old inventory cannot reach */
  readonly findUnsavedCheckpoints: (resolved: ResolvedCluster, admin: KafkaAdmin) => Promise<readonly string[]>;
  readonly checkpointRestorerOf: (hosts: ObservedHosts) => CheckpointRestorer;
}

export type GroupReader = Pick<ReadOnlyCluster, 'groups'> & { readonly log: Pick<ReadOnlyCluster['log'], 'ids'> };

interface ObservedHosts {
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
  readonly live: LiveCluster;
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

/** An application of the cluster. */
export interface CheckpointSource {
  readonly application: string;
  /** @throws AppError if its checkpoint should be saved, and cannot */
  readonly plan: (selection: TopicSelection) => Promise<CheckpointBackup>;
}

export interface CheckpointBackup {
  /** Null if there is nothing to save. */
  readonly read: CheckpointReader | null;
  readonly notes: readonly string[];
  /** The state that the run leaves out, which makes it partial. */
  readonly missing?: readonly string[];
  /** A note if the checkpoint that was read is ahead of the saved records; otherwise null. */
  readonly uncoveredBy: (copies: readonly TopicCopy[]) => string | null;
}

/** The records of a copy in the topic of the same name. In each partition, they have the offsets from `base` up to `to`. */
export interface RestoredLog extends Omit<RestoredCopy, 'name'> {
  readonly partitions: readonly { readonly reader: BackupPartition; readonly base: number; readonly to: number }[];
}

export interface CheckpointRestoreContext extends Pick<RestoreScope, 'until'> {
  /** More than one after a failover. */
  readonly backups: readonly Backup[];
  /** By --applications. */
  readonly named: readonly string[];
  /** The hosts of --limit, whose instances alone are restored. */
  readonly limit?: readonly string[] | undefined;
  readonly isWholeBackup: boolean;
  readonly allowDataLoss: boolean;
  /** Those that this run restores under their own name. */
  readonly topics: readonly string[];
  /** Before this run. */
  readonly topicIds: ClusterIds['topics'];
  /** Null unless this run or an earlier one restores the topic from this backup. */
  readonly logOf: (topic: string) => Promise<RestoredLog | null>;
  /** In the same order; null for one that cannot be read. */
  readonly logStartsOf: (partitions: readonly PartitionId[]) => Promise<readonly (number | null)[]>;
  /** For an offset of a topic of which the cluster has a mirrored copy; null if it cannot be found. */
  readonly offsetInCopyOf: (saved: SavedOffset) => Promise<number | null>;
  readonly readIds: () => Promise<ClusterIds>;
  readonly readGroups: () => Promise<ReadonlyMap<string, GroupWithOffsets>>;
  /** @throws AppError if the group has members */
  readonly commit: (group: Pick<SavedGroup, 'name' | 'kind'>, offsets: readonly OffsetToCommit[]) => Promise<void>;
  readonly sleep: (ms: number) => Promise<void>;
}

export interface RestoredApplication {
  readonly name: string;
  /** `restored`: from the backup. `translated`: it keeps its own, with the new offsets. */
  readonly checkpoint: 'restored' | 'translated' | 'unchanged' | 'failed';
  /** When the backup of a restored one began, ISO 8601 UTC. */
  readonly savedAt: string | null;
  /** What it loses or repeats, and the way on. */
  readonly warnings: readonly string[];
}

export interface ApplicationRestore extends RestoredApplication {
  /** Runs once the records are written. */
  readonly apply: (() => Promise<void>) | null;
}

/** Leaves out the applications that the restore does not affect. */
export type CheckpointRestorer = (context: CheckpointRestoreContext) => Promise<readonly ApplicationRestore[]>;

export type SavedOffset = PartitionId & { readonly topicId: string; readonly offset: number };

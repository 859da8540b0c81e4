// The checkpoint of an application as backup, restore, failover and groups reset see it.
import { z } from 'zod';
import type { FileToSave, StreamedFile } from '../../backup/model/checkpoints.js';
import type { HostName } from '../../../model/cluster.js';
import { moveSchema, type CheckpointChange, type Install } from './changes.js';
import type { PlainProgram } from './program-state.js';
import { storedQuerySchema } from './queries.js';

/** A backup stores it beside the files. */
export const checkpointDescriptionSchema = z.object({
  /** The directory of the record. */
  location: z.string(),
  record: z.record(z.string(), z.string()),
  /** The queries whose files are there, as those files have them. */
  queries: z.array(storedQuerySchema).readonly(),
  /** What the next start applies to them. */
  moves: z.array(moveSchema).readonly(),
});

export type CheckpointDescription = Readonly<z.output<typeof checkpointDescriptionSchema>>;

/** What the next start will use. Without a checkpoint, it has no queries. */
export interface StoredCheckpoint extends CheckpointDescription {
  /** The request that will put it in place; null if it is there. */
  readonly install: Install | null;
  /** The locations of the queries that are in use, but have lost their files. */
  readonly lost: readonly string[];
  /** Whether the host has a record that the application has had state. */
  readonly hasRun: boolean;
  /** Whether the application has run with another copy since, or may have. */
  readonly isOutdated: boolean;
  /** Whether the application has last run under 0.9.0, whose launcher reports no queries and applies no changes. */
  readonly isOfEarlierLauncher: boolean;
}

export interface CheckpointCopy {
  /** Consume each file before the next. */
  readonly files: AsyncIterable<FileToSave>;
  /** The checkpoint at the batches that were copied. Valid once `files` has ended. */
  readonly description: () => CheckpointDescription;
}

export interface CheckpointActivity {
  readonly clusterId: string;
  /** Changes with each batch and each heartbeat. */
  readonly progress: string;
}

/** An application's checkpoint, and the requests for it, on one host. All methods throw AppError. */
export interface CheckpointSite {
  readonly host: HostName;
  /** FAMS_OPS_CHECKPOINT. */
  readonly location: string;
  /** The S3 endpoint of spark.storage; absent without one. */
  readonly endpoint?: string;
  /** Whether the location is in spark.storage. */
  readonly isShared: boolean;
  locationOf(place: string): string;
  /** Of the checkpoint in that directory, which may be another cluster's. Null if there is none, or if it is on S3. */
  activityAt(location: string): Promise<CheckpointActivity | null>;
  /** For a change that the operator requests now. */
  chosen(): Promise<Install['chosen']>;
  read(): Promise<StoredCheckpoint>;
  /** Copies the queries that are on a disk, also while they run. @param isKnown whether the content of that file can be left out */
  copy(checkpoint: CheckpointDescription, isKnown: (file: Omit<FileToSave, 'content'>) => boolean): CheckpointCopy;
  /** Uploads a copy beside the checkpoint, unless it is there already. @returns it as the host has it */
  stage(checkpoint: CheckpointDescription, files: () => AsyncIterable<StreamedFile>): Promise<CheckpointDescription>;
  /** Replaces the pending changes. An install also replaces a pending reset, and what other hosts know of the checkpoint. */
  request(clusterId: string, changes: readonly CheckpointChange[]): Promise<void>;
}

/** The state of one instance. */
export interface ApplicationCheckpoint {
  readonly name: string;
  /** Names it in a backup, and pairs it with an instance of another cluster. See `checkpointIdOf`. */
  readonly id: string;
  /** False for a plain JVM program, and on Kafka 0.8. */
  readonly mayHaveQueries: boolean;
  /** Null for a Spark application. */
  readonly program: PlainProgram | null;
  /** Whether it has `state: cache`. */
  readonly isCache: boolean;
  /** Whether a process may commit a batch: that of this instance, or without `hosts` one on any host. */
  readonly isWorking: boolean;
  /** Whether it has `every`. */
  readonly isScheduled: boolean;
  /** Whether its host in the inventory was observed. If not, `isWorking` says nothing about that host. */
  readonly isHostReachable: boolean;
  /** Where it has last run, or else `next`. */
  readonly current: CheckpointSite;
  /** Where `launch` starts it. */
  readonly next: CheckpointSite;
  /** Has the launcher refuse the checkpoint that any reachable host has, and discards the pending changes. @returns whether that was every host */
  markOutdated(): Promise<boolean>;
  /** Has the same effect on all hosts; see failovers.ts. */
  countFailover(): Promise<void>;
}

/** `api`, `api_2` and so on, in the order of `hosts`. No name of an application has an underscore. */
export const checkpointIdOf = (name: string, index: number): string => (index === 0 ? name : `${name}_${index + 1}`);

export const pendingChangesOf = ({ install, moves }: StoredCheckpoint): readonly CheckpointChange[] =>
  install === null ? moves : [install, ...moves];

export const installOf = (copy: CheckpointDescription, head: Pick<Install, 'id' | 'chosen' | 'origin' | 'keepsOthers'>): Install => ({
  kind: 'install',
  ...head,
  from: copy.location,
  queries: Object.fromEntries(copy.queries.map(({ place, location }) => [place, location])),
});

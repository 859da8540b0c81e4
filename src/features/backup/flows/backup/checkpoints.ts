// The part of a backup run that saves the checkpoints of applications. They come before the topics, so that the saved records cover them.
import { rename } from 'node:fs/promises';
import { AppError, errorMessageOf, hasErrorCode } from '../../../../errors/app-error.js';
import type { FlowOptions } from '../../../../run/options.js';
import { withProgressMessage } from '../../../../run/phase.js';
import { groupBy, sumOf } from '../../../../util/collections.js';
import { pluralize } from '../../../../util/text.js';
import {
  completeCheckpoints,
  indexPathOf,
  keepOnly,
  listCheckpoints,
  openCheckpoint,
  verifyCheckpoints,
  type SavedCheckpoint,
} from '../../live/checkpoint-files.js';
import { saveCheckpoint } from '../../live/checkpoint-writer.js';
import { backupWriteError, orIfDamaged } from '../../live/files.js';
import type { CheckpointEntry } from '../../model/checkpoints.js';
import type { Manifest, TopicCopy } from '../../model/manifest.js';
import type { CheckpointBackup, CheckpointSource } from '../participants.js';
import { couldNotRead } from './cluster-state.js';
import type { TopicSelection } from '../../../../model/queries/topic-patterns.js';

interface SaveOutcome extends Pick<CheckpointBackup, 'uncoveredBy'> {
  readonly newBytes: number;
}

export interface SavedApplications {
  /** By application; null if this run has not saved its checkpoint. */
  readonly outcomes: ReadonlyMap<string, SaveOutcome | null>;
  readonly missing: readonly string[];
  readonly notes: readonly string[];
}

/** A checkpoint that cannot be read makes the backup partial, and does not keep the topics from being saved. */
export async function saveApplications(
  sources: readonly CheckpointSource[],
  request: TopicSelection & { readonly dir: string; readonly isCheckDue: boolean },
  now: number,
  { sink, signal }: Pick<FlowOptions, 'sink' | 'signal'>,
): Promise<SavedApplications> {
  if (request.isCheckDue) await setAsideDamagedCheckpoints(request.dir, signal);
  const existing = await listCheckpoints(request.dir);
  const outcomes = new Map<string, SaveOutcome | null>();
  const missing: string[] = [];
  const notes: string[] = [];
  for (const { application, plan } of sources) {
    outcomes.set(application, null);
    try {
      const { read, uncoveredBy, ...planned } = await plan(request);
      notes.push(...planned.notes);
      missing.push(...(planned.missing ?? []));
      if (read === null) continue;
      const previous = existing.findLast((entry) => entry.application === application);
      const newBytes = await withProgressMessage(sink, `Saving the checkpoint of ${application}`, () =>
        saveCheckpoint(request.dir, { application, at: now }, previous, read),
      );
      outcomes.set(application, { newBytes, uncoveredBy });
    } catch (error) {
      if (signal.aborted || !(error instanceof AppError)) throw error;
      const reason = errorMessageOf(error);
      missing.push(
        error.code === 'OUTPUT_FAILED'
          ? `The checkpoint of application ${application} is not saved. ${reason}`
          : couldNotRead(`the checkpoint of application ${application}`, reason),
      );
    }
  }
  return { outcomes, missing, notes };
}

export interface CheckpointsAfterRun {
  readonly entries: readonly CheckpointEntry[];
  readonly notes: readonly string[];
  /** Runs once the manifest is committed. @returns the bytes freed */
  readonly prune: () => Promise<number>;
}

/**
 * Only a run that has saved an application's checkpoint and the records up to it drops earlier ones, so the last usable one stays. A
 * checkpoint expires like a record: counted from when the next one replaced it, or the application was removed. Example: with
 * checkpoints of the days 1, 5 and 9 and a cutoff on day 6, that of day 5 stays, because a restore to day 7 needs it.
 */
export async function concludeCheckpoints(
  dir: string,
  { outcomes }: SavedApplications,
  { copies, previous, endedAt }: { readonly copies: readonly TopicCopy[]; readonly previous: Manifest | null; readonly endedAt: number },
  cutoff: number,
): Promise<CheckpointsAfterRun> {
  const all = new Map([...(await listCheckpoints(dir)), ...(previous?.checkpoints ?? [])].map((entry) => [indexPathOf(dir, entry), entry]));
  const pruned = new Map<string, readonly SavedCheckpoint[]>();
  const [kept, notes]: [CheckpointEntry[], string[]] = [[], []];
  const byApplication = groupBy(
    [...all.values()].toSorted((a, b) => a.at - b.at),
    ({ application }) => application,
  );
  for (const [application, entries] of byApplication) {
    const outcome = outcomes.get(application);
    const uncovered = outcome?.uncoveredBy(copies) ?? null;
    if (uncovered !== null) notes.push(uncovered);
    const isRemoved = outcome === undefined;
    const removedAt = isRemoved ? (entries.at(-1)?.removedAt ?? endedAt) : undefined;
    const isKeptBefore = (next: CheckpointEntry | undefined): boolean => (next?.at ?? removedAt ?? Infinity) >= cutoff;
    const hasUsableNewCheckpoint = !isRemoved && outcome !== null && uncovered === null;
    const hasOldestExpired = !isKeptBefore(entries[1]);
    if (hasUsableNewCheckpoint || (isRemoved && hasOldestExpired)) {
      const complete = await completeCheckpoints(dir, entries);
      if (complete.length < entries.length)
        notes.push(
          `Dropped ${pluralize(entries.length - complete.length, 'earlier checkpoint')} of application ${application} with lost files.`,
        );
      pruned.set(
        application,
        complete.filter((_, i) => isKeptBefore(complete[i + 1]?.entry)),
      );
    }
    const left = pruned.get(application)?.map(({ entry }) => entry) ?? entries;
    kept.push(...left.map((entry) => ({ ...entry, removedAt: entry === left.at(-1) ? removedAt : undefined })));
  }
  return {
    entries: kept,
    notes,
    prune: async () => {
      let bytes = 0;
      for (const [application, saved] of pruned) bytes += await keepOnly(dir, application, saved);
      return bytes;
    },
  };
}

/** Renames the files with a wrong checksum, so that the run transfers their content again. */
async function setAsideDamagedCheckpoints(dir: string, signal: AbortSignal): Promise<void> {
  const { errors } = await verifyCheckpoints(dir, await listCheckpoints(dir), signal);
  for (const file of errors.flatMap(({ where }) => where.file ?? []))
    await rename(file, `${file}.damaged`).catch((error: unknown) => {
      if (!hasErrorCode(error, 'ENOENT')) throw backupWriteError(file, error);
    });
}

export interface BackedUpApplication {
  readonly name: string;
  /** Only with --check, for an entry in the backup of the other cluster of a pair. */
  readonly cluster?: string;
  /** How many of its checkpoints the backup has. */
  readonly checkpoints: number;
  /** When the run began that has saved the newest one, ISO 8601 UTC. */
  readonly savedAt: string;
  /** The size of the data files of the newest one, and how much of it this run has transferred. */
  readonly bytes: number;
  readonly newBytes: number;
}

export async function summarizeCheckpoints(
  dir: string,
  checkpoints: readonly CheckpointEntry[],
  saved?: SavedApplications,
): Promise<readonly BackedUpApplication[]> {
  const summaries: BackedUpApplication[] = [];
  for (const [name, entries] of groupBy(checkpoints, ({ application }) => application)) {
    const newest = entries.at(-1) ?? entries[0];
    const { packs } = await openCheckpoint(dir, newest).catch(orIfDamaged({ packs: [] }));
    const bytes = sumOf(packs, (pack) => pack.bytes);
    summaries.push({
      name,
      checkpoints: entries.length,
      savedAt: new Date(newest.at).toISOString(),
      bytes,
      newBytes: saved?.outcomes.get(name)?.newBytes ?? 0,
    });
  }
  return summaries;
}

// Finds, reads, verifies and prunes the saved checkpoints of applications.
import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { z } from 'zod';
import type { AppError } from '../../../errors/app-error.js';
import { groupBy } from '../../../util/collections.js';
import { tryParseJson } from '../../../util/json.js';
import {
  checkpointEntrySchema,
  checkpointIndexSchema,
  listingSchema,
  type CheckpointEntry,
  type CheckpointIndex,
  type DataFile,
  type ListedFile,
  type StreamedFile,
} from '../model/checkpoints.js';
import { damagedBackupError, isDamage, listDirectory, orIfDamaged, readVerifiedFile, VerifiedFile } from './files.js';
import type { Backup } from './directory.js';

const CHUNK_BYTES = 1 << 20;
const INDEX_FILE = /^checkpoint-(\d+)-([0-9a-f]{64})\.json$/;
const DATA_FILE = /^[0-9a-f]{64}\.data$/;

const REMEDY = [
  'Copy the file from another copy of the backup.',
  'Or move it out of the backup if it is still there, and run "fams-ops backup" on this directory, which saves the current checkpoint.',
  'To restore an earlier checkpoint, run "fams-ops restore DIR --applications NAME --until TIME".',
];

export const applicationDirOf = (dir: string, application: string): string => join(dir, 'applications', application);
export const dataFileNameOf = (sha256: string): string => `${sha256}.data`;
export const indexPathOf = (dir: string, { application, at, sha256 }: CheckpointEntry): string =>
  join(applicationDirOf(dir, application), `checkpoint-${at}-${sha256}.json`);

export interface SavedCheckpoint extends CheckpointIndex {
  readonly entry: CheckpointEntry;
  /** The directory of the application. */
  readonly dir: string;
}

const dataFilesOf = ({ listing, packs }: CheckpointIndex): readonly DataFile[] => [listing, ...packs];
const pathOf = ({ dir }: SavedCheckpoint, sha256: string): string => join(dir, dataFileNameOf(sha256));

/** Oldest first. Includes those that no manifest lists: of a killed run, or from before 0.9.0 wrote to the directory. */
export async function listCheckpoints(dir: string): Promise<readonly CheckpointEntry[]> {
  const entries: CheckpointEntry[] = [];
  for (const application of await listDirectory(join(dir, 'applications')))
    for (const name of await listDirectory(applicationDirOf(dir, application))) {
      const [, at, sha256] = INDEX_FILE.exec(name) ?? [];
      const { data } = checkpointEntrySchema.safeParse({ application, at: Number(at), sha256 });
      if (data !== undefined) entries.push(data);
    }
  return entries.toSorted((a, b) => a.at - b.at);
}

/** Oldest first. A manifest that 0.9.0 has written, or that was rebuilt, lists none. */
export const savedEntriesOf = async ({ dir, manifest }: Backup): Promise<readonly CheckpointEntry[]> =>
  manifest.checkpoints ?? (await listCheckpoints(dir)).filter(({ at }) => at <= manifest.at);

/** The entries of all these backups, oldest first, each with the directory of its backup. */
export async function locatedEntriesOf(backups: readonly Backup[]): Promise<readonly (CheckpointEntry & { readonly dir: string })[]> {
  const lists = await Promise.all(
    backups.map(async (backup) => (await savedEntriesOf(backup)).map((entry) => ({ ...entry, dir: backup.dir }))),
  );
  return lists.flat().toSorted((a, b) => a.at - b.at);
}

function parse<T>(path: string, bytes: Buffer, schema: z.ZodType<T>): T {
  const { data, error } = schema.safeParse(tryParseJson(bytes.toString()));
  if (data === undefined) throw damagedBackupError(path, 'a saved checkpoint has an unknown format', error, REMEDY);
  return data;
}

/** @throws AppError BACKUP_INVALID */
export async function openCheckpoint(dir: string, entry: CheckpointEntry): Promise<SavedCheckpoint> {
  const path = indexPathOf(dir, entry);
  return {
    ...parse(path, await readVerifiedFile(path, entry.sha256, REMEDY), checkpointIndexSchema),
    entry,
    dir: applicationDirOf(dir, entry.application),
  };
}

export async function readListing(saved: SavedCheckpoint): Promise<readonly ListedFile[]> {
  const path = pathOf(saved, saved.listing.sha256);
  return parse(path, gunzipSync(await readVerifiedFile(path, saved.listing.sha256, REMEDY)), listingSchema);
}

/** The checksums of the data files that are missing or have a wrong size. */
export async function lostDataFilesOf(saved: SavedCheckpoint): Promise<ReadonlySet<string>> {
  const lost = new Set<string>();
  for (const { sha256, bytes } of dataFilesOf(saved))
    if ((await stat(pathOf(saved, sha256)).catch(() => null))?.size !== bytes) lost.add(sha256);
  return lost;
}

/** @throws AppError BACKUP_INVALID before it yields a file of a damaged pack */
export async function* filesOf(saved: SavedCheckpoint): AsyncGenerator<StreamedFile> {
  for (const [sha256, files] of groupBy(await readListing(saved), ({ pack }) => pack)) {
    const pack = await VerifiedFile.open(pathOf(saved, sha256), sha256, CHUNK_BYTES, REMEDY);
    try {
      for (const file of files) yield { ...file, content: contentOf(file, pack) };
    } finally {
      await pack.close();
    }
  }
}

async function* contentOf({ offset, size }: ListedFile, pack: VerifiedFile): AsyncGenerator<Buffer> {
  for (let done = 0; done < size; done += CHUNK_BYTES) yield await pack.read(offset + done, Math.min(CHUNK_BYTES, size - done));
}

/** Reads each file once. */
export async function verifyCheckpoints(
  dir: string,
  entries: readonly CheckpointEntry[],
  signal: AbortSignal,
): Promise<{ readonly checkedFiles: number; readonly errors: readonly AppError[] }> {
  const errors: AppError[] = [];
  const checksums = new Map<string, string>();
  const collect = (error: unknown): null => {
    if (!isDamage(error)) throw error;
    errors.push(error);
    return null;
  };
  for (const entry of entries) {
    const saved = await openCheckpoint(dir, entry).catch(collect);
    if (saved !== null) for (const { sha256 } of dataFilesOf(saved)) checksums.set(pathOf(saved, sha256), sha256);
  }
  for (const [path, sha256] of checksums) {
    signal.throwIfAborted();
    await (await VerifiedFile.open(path, sha256, CHUNK_BYTES, REMEDY).catch(collect))?.close();
  }
  return { checkedFiles: entries.length + checksums.size, errors };
}

/** Those of one application whose index is intact and whose data files exist. */
export async function completeCheckpoints(
  dir: string,
  entries: readonly [CheckpointEntry, ...CheckpointEntry[]],
): Promise<readonly SavedCheckpoint[]> {
  const names = new Set(await listDirectory(applicationDirOf(dir, entries[0].application)));
  const complete: SavedCheckpoint[] = [];
  for (const entry of entries) {
    const saved = await openCheckpoint(dir, entry).catch(orIfDamaged(null));
    if (saved !== null && dataFilesOf(saved).every(({ sha256 }) => names.has(dataFileNameOf(sha256)))) complete.push(saved);
  }
  return complete;
}

/** Deletes the other checkpoints of the application, and then the data files that only they needed. @returns the bytes freed */
export async function keepOnly(dir: string, application: string, kept: readonly SavedCheckpoint[]): Promise<number> {
  const needed = new Set(
    kept.flatMap((saved) => [indexPathOf(dir, saved.entry), ...dataFilesOf(saved).map(({ sha256 }) => pathOf(saved, sha256))]),
  );
  const own = applicationDirOf(dir, application);
  const names = await listDirectory(own);
  let bytes = 0;
  for (const pattern of [INDEX_FILE, DATA_FILE])
    for (const name of names.filter((one) => pattern.test(one) && !needed.has(join(own, one)))) {
      bytes += (await stat(join(own, name))).size;
      await rm(join(own, name), { force: true });
    }
  return bytes;
}

// Opens a backup directory, and reads and replaces its manifest.
import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { AppError } from '../../../errors/app-error.js';
import { formatList } from '../../../util/text.js';
import {
  damagedBackupError,
  listDirectory,
  orIfDamaged,
  readBackupFile,
  readVerifiedFile,
  UnreadableFileError,
  writeImmutableFile,
} from './files.js';
import { BACKUP_FORMAT, backupIdentitySchema, manifestSchema, type BackupIdentity, type Manifest } from '../model/manifest.js';
import { sha256 } from '../../../util/sha256.js';

const IDENTITY_FILE = 'backup.json';
const MANIFEST_FILE = /^manifest-(\d{10})-([0-9a-f]{64})\.json$/;

export interface Backup {
  readonly dir: string;
  readonly identity: BackupIdentity;
  readonly manifest: Manifest;
}

const REBUILD_REMEDY = [
  'If the cluster still runs, run "fams-ops backup" on this directory, which rebuilds the file.',
  'Otherwise, copy the file from an up-to-date copy of the backup, or restore only the records with "fams-ops restore --allow data-loss".',
];

function parseJsonFile<T>(path: string, bytes: Buffer, schema: z.ZodType<T>, todo: string[]): T {
  let value: unknown;
  try {
    value = JSON.parse(bytes.toString());
  } catch (error) {
    throw damagedBackupError(path, 'a file is not valid JSON', error, todo);
  }
  const { data, error } = schema.safeParse(value);
  if (data === undefined) throw damagedBackupError(path, `${error?.issues[0]?.path.join('.') ?? ''} is invalid`, error, todo);
  return data;
}

const IDENTITY_REMEDY = ['Copy the file from another copy of the backup. If there is none, start a new backup in another directory.'];

async function requireKnownFormat(dir: string): Promise<void> {
  const path = join(dir, IDENTITY_FILE);
  const found = await readBackupFile(path, IDENTITY_REMEDY)
    .then((bytes) => parseJsonFile(path, bytes, z.object({ format: z.number() }), IDENTITY_REMEDY))
    .catch(orIfDamaged(null));
  if (found !== null && found.format > BACKUP_FORMAT)
    throw new AppError('BACKUP_INVALID', `The backup has format ${found.format}, but this fams-ops reads only format ${BACKUP_FORMAT}.`, {
      where: { file: path },
      todo: ['Update fams-ops.'],
      cause: new UnreadableFileError(),
    });
}

/** Null if the directory holds no backup. The manifest's copy of the identity wins, because it has a checksum. */
export async function readIdentity(dir: string, manifest: Manifest | null): Promise<BackupIdentity | null> {
  if (manifest?.identity !== undefined) return manifest.identity;
  const names = await listDirectory(dir);
  const path = join(dir, IDENTITY_FILE);
  if (names.includes(IDENTITY_FILE))
    return parseJsonFile(path, await readBackupFile(path, IDENTITY_REMEDY), backupIdentitySchema, IDENTITY_REMEDY);
  if (names.some((name) => MANIFEST_FILE.test(name)))
    throw damagedBackupError(path, `${IDENTITY_FILE} is missing`, undefined, IDENTITY_REMEDY);
  return null;
}

const manifestNames = async (dir: string): Promise<readonly string[]> =>
  (await listDirectory(dir)).filter((name) => MANIFEST_FILE.test(name)).toSorted();

/** Null until the first backup has finished. */
async function readManifest(dir: string): Promise<Manifest | null> {
  const newest = async (): Promise<string | undefined> => (await manifestNames(dir)).at(-1);
  const [name, , sha256 = ''] = MANIFEST_FILE.exec((await newest()) ?? '') ?? [];
  if (name === undefined) return null;
  const path = join(dir, name);
  try {
    return parseJsonFile(path, await readVerifiedFile(path, sha256, REBUILD_REMEDY), manifestSchema, REBUILD_REMEDY);
  } catch (error) {
    // A running backup may just have replaced it.
    if ((await newest()) !== name) return readManifest(dir);
    throw error;
  }
}

/** @throws AppError BACKUP_INVALID unless the directory holds a finished backup */
export async function openBackup(dir: string): Promise<Backup> {
  await requireKnownFormat(dir);
  const manifest = await readManifest(dir);
  const identity = await readIdentity(dir, manifest);
  if (identity !== null && manifest !== null) return { dir, identity, manifest };
  const problem =
    identity === null
      ? 'The directory holds no backup.'
      : 'The backup has no manifest: its first run has not finished, or the file is missing.';
  throw new AppError('BACKUP_INVALID', problem, {
    where: { file: dir },
    todo: identity === null ? ['Check the path, or create a backup there with "fams-ops backup DIR".'] : REBUILD_REMEDY,
  });
}

export interface ClaimedDirectory {
  readonly identity: BackupIdentity;
  /** Null if there is none yet, or it is lost or damaged. */
  readonly manifest: Manifest | null;
}

/** Opens the directory for a backup run. @throws AppError DATA_REFUSED if it holds other files or another cluster's backup */
export async function claimDirectory(dir: string, source: Omit<BackupIdentity, 'format' | 'id'>): Promise<ClaimedDirectory> {
  await requireKnownFormat(dir);
  const manifest = await readManifest(dir).catch(orIfDamaged(null));
  const existing = await readIdentity(dir, manifest);
  const refuse = (problem: string): AppError =>
    new AppError('DATA_REFUSED', `${problem} Nothing was changed.`, { where: { file: dir }, todo: ['Use a new directory.'] });
  if (existing === null) {
    const others = (await listDirectory(dir)).filter((name) => !name.startsWith('.') && name !== 'lost+found');
    if (others.length > 0) throw refuse(`The directory holds other files: ${formatList(others, 3)}.`);
  } else if (
    existing.clusterId !== null && source.clusterId !== null ? existing.clusterId !== source.clusterId : existing.source !== source.source
  ) {
    const other = existing.source === source.source ? `an earlier cluster named ${existing.source}` : existing.source;
    throw refuse(`The directory holds a backup of another cluster: ${other}.`);
  }
  const identity = existing ?? backupIdentitySchema.parse({ format: BACKUP_FORMAT, id: randomUUID(), ...source });
  if (!(await hasIntactIdentityFile(dir, identity)))
    await writeImmutableFile(join(dir, IDENTITY_FILE), [Buffer.from(`${JSON.stringify(identity, null, 2)}\n`)]);
  return { identity, manifest };
}

async function hasIntactIdentityFile(dir: string, identity: BackupIdentity): Promise<boolean> {
  return isDeepStrictEqual(await readIdentity(dir, null).catch(orIfDamaged(null)), identity);
}

/** @throws AppError BACKUP_INVALID */
export async function requireIntactIdentityFile({ dir, identity }: Backup): Promise<void> {
  if (!(await hasIntactIdentityFile(dir, identity)))
    throw damagedBackupError(
      join(dir, IDENTITY_FILE),
      `${IDENTITY_FILE} is missing or differs from the manifest`,
      undefined,
      REBUILD_REMEDY,
    );
}

/** Writes the next manifest, then deletes the earlier ones. */
export async function commitManifest(dir: string, manifest: Manifest): Promise<void> {
  const earlier = await manifestNames(dir);
  const sequence = Number(MANIFEST_FILE.exec(earlier.at(-1) ?? '')?.[1] ?? 0) + 1;
  const bytes = [Buffer.from(`${JSON.stringify(manifest)}\n`)];
  await writeImmutableFile(join(dir, `manifest-${String(sequence).padStart(10, '0')}-${sha256(bytes)}.json`), bytes);
  for (const name of earlier) await rm(join(dir, name), { force: true });
}

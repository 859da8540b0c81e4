// Opens a backup directory, and reads and replaces its manifest.
import { randomUUID } from 'node:crypto';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { AppError } from '../errors/app-error.js';
import { formatList } from '../errors/format.js';
import { damagedBackupError, listDirectory, readVerifiedFile, sha256Of, writeImmutableFile } from './files.js';
import { BACKUP_FORMAT, backupIdentitySchema, manifestSchema, type BackupIdentity, type Manifest } from './manifest.js';

const IDENTITY_FILE = 'backup.json';
const MANIFEST_FILE = /^manifest-(\d{10})-([0-9a-f]{64})\.json$/;

export interface Backup {
  readonly dir: string;
  readonly identity: BackupIdentity;
  readonly manifest: Manifest;
}

function parseJsonFile<T>(path: string, bytes: Buffer, schema: z.ZodType<T>): T {
  let value: unknown;
  try {
    value = JSON.parse(bytes.toString());
  } catch (error) {
    throw damagedBackupError(path, 'a file is not valid JSON', error);
  }
  const format = z.object({ format: z.number() }).safeParse(value).data?.format ?? BACKUP_FORMAT;
  if (format > BACKUP_FORMAT)
    throw new AppError('BACKUP_INVALID', `The backup has format ${format}, but this fams-ops reads only format ${BACKUP_FORMAT}.`, {
      where: { file: path },
      todo: ['Update fams-ops.'],
    });
  const { data, error } = schema.safeParse(value);
  if (data === undefined) throw damagedBackupError(path, `${error?.issues[0]?.path.join('.') ?? ''} is invalid`, error);
  return data;
}

/** Null if the directory holds no backup. */
export async function readIdentity(dir: string): Promise<BackupIdentity | null> {
  const names = await listDirectory(dir);
  const path = join(dir, IDENTITY_FILE);
  if (names.includes(IDENTITY_FILE)) return parseJsonFile(path, await readFile(path), backupIdentitySchema);
  if (names.some((name) => MANIFEST_FILE.test(name))) throw damagedBackupError(path, `${IDENTITY_FILE} is missing`);
  return null;
}

const manifestNames = async (dir: string): Promise<readonly string[]> =>
  (await listDirectory(dir)).filter((name) => MANIFEST_FILE.test(name)).toSorted();

/** Null until the first backup has finished. */
export async function readManifest(dir: string): Promise<Manifest | null> {
  const [name, , sha256 = ''] = MANIFEST_FILE.exec((await manifestNames(dir)).at(-1) ?? '') ?? [];
  return name === undefined ? null : parseJsonFile(join(dir, name), await readVerifiedFile(join(dir, name), sha256), manifestSchema);
}

/** @throws AppError BACKUP_INVALID unless the directory holds a finished backup */
export async function openBackup(dir: string): Promise<Backup> {
  const identity = await readIdentity(dir);
  const manifest = identity && (await readManifest(dir));
  if (identity !== null && manifest !== null) return { dir, identity, manifest };
  const problem =
    identity === null
      ? 'The directory holds no backup.'
      : 'The backup has no manifest: its first run has not finished, or the file is missing.';
  throw new AppError('BACKUP_INVALID', problem, {
    where: { file: dir },
    todo: ['Check the path, or create a backup there with "fams-ops backup DIR".'],
  });
}

/** Creates the identity of a new backup. @throws AppError DATA_REFUSED if the directory holds other files or another cluster's backup */
export async function claimDirectory(dir: string, source: Omit<BackupIdentity, 'format' | 'id'>): Promise<BackupIdentity> {
  const existing = await readIdentity(dir);
  const refuse = (problem: string): AppError =>
    new AppError('DATA_REFUSED', `${problem} Nothing was changed.`, { where: { file: dir }, todo: ['Use a new directory.'] });
  if (existing === null) {
    const others = (await listDirectory(dir)).filter((name) => !name.startsWith('.') && name !== 'lost+found');
    if (others.length > 0) throw refuse(`The directory holds other files: ${formatList(others, 3)}.`);
    const identity: BackupIdentity = { format: BACKUP_FORMAT, id: randomUUID(), ...source };
    await writeImmutableFile(join(dir, IDENTITY_FILE), [Buffer.from(`${JSON.stringify(identity, null, 2)}\n`)]);
    return identity;
  }
  const haveIds = existing.clusterId !== null && source.clusterId !== null;
  if (haveIds ? existing.clusterId === source.clusterId : existing.source === source.source) return existing;
  const other = existing.source === source.source ? `an earlier cluster named ${existing.source}` : existing.source;
  throw refuse(`The directory holds a backup of another cluster: ${other}.`);
}

/** Writes the next manifest, then deletes the earlier ones. */
export async function commitManifest(dir: string, manifest: Manifest): Promise<void> {
  const earlier = await manifestNames(dir);
  const sequence = Number(MANIFEST_FILE.exec(earlier.at(-1) ?? '')?.[1] ?? 0) + 1;
  const bytes = [Buffer.from(`${JSON.stringify(manifest)}\n`)];
  await writeImmutableFile(join(dir, `manifest-${String(sequence).padStart(10, '0')}-${sha256Of(bytes)}.json`), bytes);
  for (const name of earlier) await rm(join(dir, name), { force: true });
}

// Saves a checkpoint. Its new files are joined into packs, because most have a few hundred bytes and each file of a backup is synced.
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { sumOf } from '../../../util/collections.js';
import { sha256 } from '../../../util/sha256.js';
import type { CheckpointEntry, DataFile, FileToSave, ListedFile } from '../model/checkpoints.js';
import { applicationDirOf, dataFileNameOf, indexPathOf, lostDataFilesOf, openCheckpoint, readListing } from './checkpoint-files.js';
import { orIfDamaged, PartialBackupFile, writeImmutableFile } from './files.js';

const PACK_BYTES = 8 << 20;

type FileIdentity = Omit<FileToSave, 'content'>;

export type CheckpointReader = (isKnown: (file: FileIdentity) => boolean) => {
  readonly files: AsyncIterable<FileToSave>;
  /** Called once `files` has ended. */
  readonly description: () => unknown;
};

const keyOf = ({ path, size, version }: FileIdentity): string => `${path} ${size} ${version}`;

class PackWriter {
  readonly packs: DataFile[] = [];
  readonly listed: ListedFile[] = [];
  private readonly file: PartialBackupFile;
  private hash = createHash('sha256');
  private bytes = 0;
  private pending: Omit<ListedFile, 'pack'>[] = [];
  private unwritten = { chunks: new Array<Buffer>(), bytes: 0 };
  private writing = Promise.resolve();

  constructor(dir: string) {
    this.file = new PartialBackupFile(dir);
  }

  async add({ path, size, version }: FileIdentity, content: AsyncIterable<Buffer>): Promise<void> {
    if (this.bytes + size > PACK_BYTES) await this.endPack();
    this.pending.push({ path, size, version, offset: this.bytes });
    for await (const chunk of content) {
      this.hash.update(chunk);
      this.unwritten.chunks.push(chunk);
      if ((this.unwritten.bytes += chunk.length) >= PACK_BYTES) await this.startWrite(null);
    }
    this.bytes += size;
  }

  async finish(): Promise<void> {
    await this.endPack();
    await this.writing;
  }

  async discard(): Promise<void> {
    await this.writing.catch(() => undefined);
    await this.file.discard();
  }

  private async endPack(): Promise<void> {
    if (this.pending.length === 0) return;
    const pack = this.hash.digest('hex');
    await this.startWrite(dataFileNameOf(pack));
    this.packs.push({ sha256: pack, bytes: this.bytes });
    for (const { offset, ...file } of this.pending) this.listed.push({ ...file, pack, offset });
    this.hash = createHash('sha256');
    this.bytes = 0;
    this.pending = [];
  }

  /** Waits only for the previous write, so that the disk works while more arrives. @param name completes the pack */
  private async startWrite(name: string | null): Promise<void> {
    const { chunks } = this.unwritten;
    this.unwritten = { chunks: [], bytes: 0 };
    await this.writing;
    this.writing = this.file.append(chunks).then(() => (name === null ? undefined : this.file.commit(name)));
    // The next write or `finish` reports a failure.
    this.writing.catch(() => undefined);
  }
}

interface Reusable {
  readonly files: readonly ListedFile[];
  readonly packs: readonly DataFile[];
}

const NOTHING: Reusable = { files: [], packs: [] };

async function reusableOf(dir: string, previous: CheckpointEntry): Promise<Reusable> {
  const saved = await openCheckpoint(dir, previous);
  const lost = await lostDataFilesOf(saved);
  return { files: (await readListing(saved)).filter(({ pack }) => !lost.has(pack)), packs: saved.packs };
}

/**
 * The index is written last. An unchanged checkpoint keeps its index.
 * @param previous the application's newest checkpoint in the backup
 * @returns the bytes that were transferred
 */
export async function saveCheckpoint(
  dir: string,
  { application, at }: Omit<CheckpointEntry, 'sha256'>,
  previous: CheckpointEntry | undefined,
  read: CheckpointReader,
): Promise<number> {
  const own = applicationDirOf(dir, application);
  const reusable = previous === undefined ? NOTHING : await reusableOf(dir, previous).catch(orIfDamaged(NOTHING));
  const known = new Map(reusable.files.map((file) => [keyOf(file), file]));
  const { files, description } = read((file) => known.has(keyOf(file)));
  const writer = new PackWriter(own);
  const reused: ListedFile[] = [];
  try {
    for await (const file of files) {
      const earlier = known.get(keyOf(file));
      if (file.content !== null) await writer.add(file, file.content);
      else if (earlier !== undefined) reused.push(earlier);
    }
    await writer.finish();
  } finally {
    await writer.discard();
  }
  const listed = [...reused, ...writer.listed].toSorted((a, b) => (a.path < b.path ? -1 : 1));
  const sizes = new Map([...reusable.packs, ...writer.packs].map((pack) => [pack.sha256, pack]));
  const packs = [...new Set(listed.map(({ pack }) => pack))].flatMap((pack) => sizes.get(pack) ?? []);
  const listing = gzipSync(JSON.stringify(listed));
  const index = Buffer.from(
    `${JSON.stringify({ description: description(), listing: { sha256: sha256(listing), bytes: listing.length }, packs })}\n`,
  );
  // The order of the checkpoints must not depend on a clock that was set back.
  const entry =
    previous?.sha256 === sha256(index) ? previous : { application, at: Math.max(at, (previous?.at ?? 0) + 1), sha256: sha256(index) };
  if (entry !== previous || reusable === NOTHING) {
    await writeImmutableFile(join(own, dataFileNameOf(sha256(listing))), [listing]);
    await writeImmutableFile(indexPathOf(dir, entry), [index]);
  }
  return sumOf(writer.packs, ({ bytes }) => bytes);
}

// Atomically writes a .tar.gz of text files that only its owner can read.
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { Header, Pax, type HeaderData } from 'tar';
import { writeFileAtomically } from '../../files/atomic-write.js';

export interface ArchiveEntry {
  /** Relative to the top-level directory, separated by `/`. */
  readonly path: string;
  readonly text: string;
}

const BLOCK_BYTES = 512;

/** Puts the entries in the directory `top`; returns the archive's size in bytes. Replaces an existing file only after syncing to disk. */
export async function writeArchive(to: string, top: string, entries: readonly ArchiveEntry[], at: Date): Promise<number> {
  const archive = await pipeline(tarBytes(top, entries, at), createGzip(), buffer);
  await writeFileAtomically(to, archive, 0o600);
  return archive.length;
}

function* tarBytes(top: string, entries: readonly ArchiveEntry[], mtime: Date): Generator<Buffer> {
  const folders = new Set([`${top}/`, ...entries.flatMap(({ path }) => parentFoldersOf(`${top}/${path}`))]);
  for (const path of [...folders].sort()) yield* header({ path, type: 'Directory', mode: 0o700, size: 0, mtime });
  for (const { path, text } of entries) {
    const content = Buffer.from(text);
    yield* header({ path: `${top}/${path}`, type: 'File', mode: 0o600, size: content.length, mtime });
    yield content;
    yield Buffer.alloc((BLOCK_BYTES - (content.length % BLOCK_BYTES)) % BLOCK_BYTES);
  }
  yield Buffer.alloc(2 * BLOCK_BYTES);
}

/** `a/b/c` gives `a/` and `a/b/`. */
function parentFoldersOf(path: string): readonly string[] {
  const parts = path.split('/').slice(0, -1);
  return parts.map((_, i) => `${parts.slice(0, i + 1).join('/')}/`);
}

/** A path that does not fit in the basic header goes into a preceding PAX header. */
function* header(data: HeaderData): Generator<Buffer> {
  const block = Buffer.alloc(BLOCK_BYTES);
  if (new Header({ ...data, uid: 0, gid: 0 }).encode(block)) yield new Pax(data).encode();
  yield block;
}

// Atomically writes a .tar.gz of text files that only its owner can read.
import { writeFileAtomically } from '../../util/atomic-write.js';
import { packTarball } from './tarball.js';

export interface ArchiveEntry {
  /** Relative to the top-level directory, separated by `/`. */
  readonly path: string;
  readonly text: string;
}

/** Puts the entries in the directory `top`; returns the archive's size in bytes. Replaces an existing file only after syncing to disk. */
export async function writeArchive(to: string, top: string, entries: readonly ArchiveEntry[], at: Date): Promise<number> {
  const files = entries.map(({ path, text }) => ({ path, mode: 0o600, content: Buffer.from(text) }));
  const archive = await packTarball(top, files, { mtime: at, dirMode: 0o700 });
  await writeFileAtomically(to, archive, 0o600);
  return archive.length;
}

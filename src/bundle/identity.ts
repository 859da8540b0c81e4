// A bundle is identified by the digest of its extracted files, not of the compressed bytes.
import { sha256 } from '../util/sha256.js';

/** A file or symlink; directories are not part of the digest. */
export interface UnpackedFile {
  /** Relative to the top-level directory: `bin/kafka-topics.sh`. */
  readonly path: string;
  readonly mode: number;
  /** SHA-256 of the content, or `-> TARGET` for a symlink. */
  readonly content: string;
}

/** SHA-256 over one line `path mode content` per file, with octal modes, sorted bytewise by path. */
export function bundleDigestOf(files: Iterable<UnpackedFile>): string {
  const lines = [...files].map(({ path, mode, content }) => ({ key: Buffer.from(path), line: `${path} ${mode.toString(8)} ${content}\n` }));
  return sha256(lines.sort((a, b) => Buffer.compare(a.key, b.key)).map(({ line }) => Buffer.from(line)));
}

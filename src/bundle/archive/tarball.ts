// Creates tarballs. By default, the same content gives the same extracted files and, with the same zlib version, the same bytes.
import { createWriteStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { Header, Pax, type HeaderData } from 'tar';

export interface TarFile {
  /** Relative to the top-level directory, separated by `/`. */
  readonly path: string;
  readonly mode: number;
  readonly content: Buffer;
  /** Makes it a symbolic link to this target; `content` is then empty. */
  readonly link?: string;
}

/** A file that is read only while it is packed. */
export interface StreamedTarFile extends Omit<TarFile, 'content'> {
  readonly content: { readonly length: number; readonly chunks: () => Iterable<Buffer> };
}

type AnyTarFile = TarFile | StreamedTarFile;

/** The mtime is not 0, because tar warns about implausibly old timestamps. templates/scripts/written-files.sh depends on its value. */
export const REPRODUCIBLE = { mtime: new Date('2015-03-11T00:00:00Z'), dirMode: 0o755 };
const BLOCK_BYTES = 512;
const NAME_BYTES = 100;

/** `stored` suits jars, which gzip takes long to shrink by a tenth. `fast` is for an archive that is sent once. */
type Compression = 'stored' | 'fast' | 'compressed';

const CHUNK_BYTES = 1 << 20;
const GZIP_OPTIONS = { stored: { level: 0, chunkSize: CHUNK_BYTES }, fast: { level: 1, chunkSize: CHUNK_BYTES }, compressed: {} };

export async function writeTarball(
  to: string,
  top: string,
  files: readonly AnyTarFile[],
  compression: Compression = 'compressed',
): Promise<void> {
  const bytes = tarBytes(top, files, REPRODUCIBLE);
  await pipeline(
    compression === 'fast' ? joined(bytes) : bytes,
    createGzip(GZIP_OPTIONS[compression]),
    createWriteStream(to, { flags: 'wx' }),
  );
}

/** Each write to gzip costs a turn of the event loop, which for small files takes longer than compressing them. */
function* joined(chunks: Iterable<Buffer>): Generator<Buffer> {
  let [pending, bytes]: [Buffer[], number] = [[], 0];
  for (const chunk of chunks) {
    pending.push(chunk);
    bytes += chunk.length;
    if (bytes < CHUNK_BYTES) continue;
    yield Buffer.concat(pending);
    [pending, bytes] = [[], 0];
  }
  yield Buffer.concat(pending);
}

/** Builds the archive in memory; use it only for small ones. */
export const packTarball = (top: string, files: readonly TarFile[], attributes = REPRODUCIBLE): Promise<Buffer> =>
  pipeline(tarBytes(top, files, attributes), createGzip(), buffer);

function* tarBytes(top: string, files: readonly AnyTarFile[], { mtime, dirMode }: typeof REPRODUCIBLE): Generator<Buffer> {
  const dirs = new Set([`${top}/`, ...files.flatMap(({ path }) => parentFoldersOf(`${top}/${path}`))]);
  for (const path of [...dirs].sort()) yield* header({ path, type: 'Directory', mode: dirMode, size: 0, mtime });
  for (const { path, mode, content, link } of [...files].sort((a, b) => (a.path < b.path ? -1 : 1))) {
    yield* header({
      path: `${top}/${path}`,
      ...(link === undefined ? { type: 'File' } : { type: 'SymbolicLink', linkpath: link }),
      mode,
      size: content.length,
      mtime,
    });
    yield* 'chunks' in content ? content.chunks() : [content];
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
  const needsPax = new Header({ ...data, uid: 0, gid: 0, uname: 'root', gname: 'root' }).encode(block);
  // A path that is split over two fields loses its final slash, by which bundle.sh tells a directory from a file.
  if (needsPax || (data.type === 'Directory' && Buffer.byteLength(data.path ?? '') >= NAME_BYTES))
    yield Buffer.from(new Pax(data).encode());
  yield block;
}

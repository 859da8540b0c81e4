// Streams a tar archive (optionally gzipped) and hashes every entry in a single pass, without buffering content.
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import type { Parser, ReadEntry } from 'tar';
import { splitTarEntryPath, TarEntryError, MAX_UNPACKED_BYTES } from './entry-rules.js';
import { VulnerabilityScanner } from './vulnerable-libraries.js';
import { ArchiveTree } from './tree.js';
import { fileFormatOf, SIGNATURE_BYTES } from '../../util/file-signatures.js';

export class ArchiveError extends Error {
  override readonly name = 'ArchiveError';
}

const CHUNK_BYTES = 1 << 18;
const HEAD_BYTES = 1 << 20;
const TOO_LARGE = `it extracts to more than ${MAX_UNPACKED_BYTES / 1024 ** 3} GiB`;

/**
 * Throws ArchiveError, TarEntryError, or a zlib or file system error.
 * @param bytes size of the archive file
 * @param inspected the files whose first bytes are kept
 */
export async function readArchiveTree(
  path: string,
  bytes: number,
  signal?: AbortSignal,
  inspected: readonly string[] = [],
): Promise<ArchiveTree> {
  const tree = new ArchiveTree();
  const gunzip = (await isGzipFile(path)) ? createGunzip({ chunkSize: CHUNK_BYTES }) : undefined;
  const source = createReadStream(path, { highWaterMark: CHUNK_BYTES });
  let outcome: { readonly failure?: unknown } | undefined;
  const sink = async (chunks: AsyncIterable<Buffer>): Promise<void> => {
    try {
      await readTar(chunks, tree, inspected);
      outcome = {};
    } catch (failure) {
      outcome = { failure };
      throw failure;
    }
  };
  try {
    const options = signal ? { signal } : {};
    await (gunzip ? pipeline(source, gunzip, sink, options) : pipeline(source, sink, options));
  } catch (error) {
    // Prefer the recorded outcome: pipeline() hides why gunzip was aborted, and fails on trailing bytes after a complete read.
    if (outcome === undefined) throw error;
    if ('failure' in outcome) throw outcome.failure;
  }
  const trailingBytes = gunzip === undefined ? 0 : bytes - gunzip.bytesWritten;
  if (trailingBytes > 0) throw new ArchiveError(`it has ${trailingBytes} trailing bytes after its gzip data`);
  return tree;
}

async function isGzipFile(path: string): Promise<boolean> {
  const file = await open(path);
  try {
    const { buffer } = await file.read(Buffer.alloc(SIGNATURE_BYTES), 0, SIGNATURE_BYTES, 0);
    return fileFormatOf(buffer) === 'gzip';
  } finally {
    await file.close();
  }
}

async function readTar(chunks: AsyncIterable<Buffer>, tree: ArchiveTree, inspected: readonly string[]): Promise<void> {
  const { Parser: TarParser } = await import('tar');
  const tar = new TarReader(tree, inspected, TarParser);
  let total = 0;
  for await (const chunk of chunks) {
    // Reject nested gzip: the tar parser would decompress it and bypass the size limit, whereas tar on a host would not.
    if (total === 0 && fileFormatOf(chunk) === 'gzip') throw new ArchiveError('it is compressed twice');
    total += chunk.length;
    if (total > MAX_UNPACKED_BYTES) throw new ArchiveError(TOO_LARGE);
    tar.write(chunk);
  }
  tar.end();
}

class TarReader {
  private readonly tree: ArchiveTree;
  private readonly inspected: readonly string[];
  private readonly parser: Parser;
  private entries = 0;
  private nullBlocks = 0;
  private complete = false;

  constructor(tree: ArchiveTree, inspected: readonly string[], TarParser: typeof Parser) {
    this.tree = tree;
    this.inspected = inspected;
    this.parser = new TarParser({
      brotli: false,
      zstd: false,
      onReadEntry: (entry) => this.onEntry(entry),
      onwarn: (_code, message) => {
        throw new ArchiveError(this.entries > 0 ? `it is corrupt: ${message}` : 'it is not a tar or tar.gz file');
      },
    });
    this.parser.on('nullBlock', () => (this.nullBlocks += 1));
    this.parser.on('eof', () => (this.complete = true));
    // The parser skips oversized metadata and unknown entry types, but tar on a host might extract them.
    this.parser.on('ignoredEntry', (entry: ReadEntry) => {
      throw new TarEntryError(entry.path, `it is of unsupported type ${entry.type}`);
    });
    this.parser.on('meta', (text: string) => {
      // GNU tar takes a sparse file's name and content from the PAX header, but the tar parser here does not, so the two would disagree.
      if (text.includes('GNU.sparse.')) throw new ArchiveError('it contains a sparse file');
    });
  }

  /** Throws at the first invalid entry. All handlers are synchronous, so there is no backpressure. */
  write(chunk: Buffer): void {
    // Stop at the end-of-archive marker, because the tar parser would buffer any further input in memory.
    if (!this.complete) this.parser.write(chunk);
  }

  end(): void {
    this.parser.end();
    if (!this.complete) throw new ArchiveError('it is truncated (no end-of-archive marker)');
  }

  private keepHead(path: string, chunk: Buffer): void {
    const head = this.tree.heads.get(path) ?? Buffer.alloc(0);
    if (head.length < HEAD_BYTES) this.tree.heads.set(path, Buffer.concat([head, chunk]));
  }

  private onEntry(entry: ReadEntry): void {
    const { path, type, mode = 0, linkpath: target = '', size } = entry;
    this.entries += 1;
    if (this.nullBlocks > 0) throw new TarEntryError(path, 'it follows the end-of-archive marker');
    this.tree.unpackedBytes += size;
    if (this.tree.unpackedBytes > MAX_UNPACKED_BYTES) throw new ArchiveError(TOO_LARGE);
    if (size > 0 && !type.endsWith('File')) throw new TarEntryError(path, `it has content, which type ${type} does not allow`);
    const node = this.tree.add({ path, type, mode, target });
    const hash = createHash('sha256');
    const libraries = path.endsWith('.jar') ? new VulnerabilityScanner() : undefined;
    entry.on('data', (chunk) => {
      hash.update(chunk);
      libraries?.update(chunk);
    });
    const relative = splitTarEntryPath(path).slice(1).join('/');
    if (this.inspected.includes(relative)) entry.on('data', (chunk) => this.keepHead(relative, chunk));
    entry.on('end', () => {
      for (const library of libraries?.vulnerableLibraries() ?? []) this.tree.oldLibraries.add(library);
      if (node !== undefined && type.endsWith('File')) node.content = hash.digest('hex');
    });
  }
}

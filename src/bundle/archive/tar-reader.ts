// Streams a tar archive (optionally gzipped) and hashes every entry in a single pass, without buffering content.
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import type { EntryData, Parser } from 'tar';
import { errorReasonOf } from '../../errors/app-error.js';
import { splitTarEntryPath, TarEntryError, MAX_UNPACKED_BYTES } from './entry-rules.js';
import { VulnerabilityScanner } from './vulnerable-libraries.js';
import { ArchiveTree } from './tree.js';
import { fileFormatOf, SIGNATURE_BYTES } from '../../util/file-signatures.js';

export class ArchiveError extends Error {
  override readonly name = 'ArchiveError';
}

const BLOCK_BYTES = 512;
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
    // Tar on a host decompresses only once.
    if (total === 0 && fileFormatOf(chunk) === 'gzip') throw new ArchiveError('it is compressed twice');
    total += chunk.length;
    if (total > MAX_UNPACKED_BYTES) throw new ArchiveError(TOO_LARGE);
    tar.write(chunk);
  }
  tar.end();
}

/** Receives the content of one entry. */
interface EntrySink {
  write(data: Uint8Array): void;
  end(): void;
}

class TarReader {
  private readonly tree: ArchiveTree;
  private readonly inspected: readonly string[];
  private readonly parser: Parser;
  private entries = 0;
  private written = 0;
  private sink: EntrySink | undefined;
  /** The end-of-archive marker is two null blocks, and the parser stops at the first. Undefined until then. */
  private markerEnd: number | undefined;

  constructor(tree: ArchiveTree, inspected: readonly string[], TarParser: typeof Parser) {
    this.tree = tree;
    this.inspected = inspected;
    this.parser = new TarParser({ strict: true });
  }

  /** Throws at the first invalid entry. */
  write(chunk: Buffer): void {
    const start = this.written;
    this.written += chunk.length;
    this.parser.push(chunk);
    if (this.markerEnd === undefined && this.parseToEnd()) this.markerEnd = this.parser.offset + BLOCK_BYTES;
    if (this.markerEnd === undefined || start >= this.markerEnd) return;
    // The tar of some hosts goes on after a single null block, and would extract entries that were not inspected.
    if (chunk.subarray(Math.max(0, this.markerEnd - BLOCK_BYTES - start), this.markerEnd - start).some(Boolean))
      throw new ArchiveError('it has an entry that follows the end-of-archive marker');
  }

  end(): void {
    this.parser.end();
    this.parseToEnd();
    if (this.written < (this.markerEnd ?? Infinity)) throw new ArchiveError('it is truncated (no end-of-archive marker)');
  }

  /** @returns false if the parser needs more input */
  private parseToEnd(): boolean {
    for (let event = this.nextEvent(); event !== undefined; event = this.nextEvent()) {
      if (event.type === 'end') return true;
      if (event.type === 'entry') this.sink = this.beginEntry(event.entry);
      else if (event.type === 'body') this.sink?.write(event.data);
      else this.sink?.end();
    }
    return false;
  }

  private nextEvent(): ReturnType<Parser['next']> {
    try {
      return this.parser.next();
    } catch (error) {
      throw new ArchiveError(
        this.entries > 0 ? `it is corrupt: ${errorReasonOf(error).replace(/^TAR_\w+: /, '')}` : 'it is not a tar or tar.gz file',
      );
    }
  }

  private keepHead(path: string, chunk: Uint8Array): void {
    const head = this.tree.heads.get(path) ?? Buffer.alloc(0);
    if (head.length < HEAD_BYTES) this.tree.heads.set(path, Buffer.concat([head, chunk]));
  }

  private beginEntry({ path, type, mode = 0, linkpath: target = '', size, header, ignore }: EntryData): EntrySink {
    this.entries += 1;
    // GNU tar takes a sparse file's name and content from the PAX header, but the tar parser here does not, so the two would disagree.
    if (header.sparse === true) throw new ArchiveError('it contains a sparse file');
    // The parser skips unknown entry types, but tar on a host might extract them.
    if (ignore) throw new TarEntryError(path, `it is of unsupported type ${type}`);
    this.tree.unpackedBytes += size;
    if (this.tree.unpackedBytes > MAX_UNPACKED_BYTES) throw new ArchiveError(TOO_LARGE);
    if (size > 0 && !type.endsWith('File')) throw new TarEntryError(path, `it has content, which type ${type} does not allow`);
    const node = this.tree.add({ path, type, mode, target });
    const hash = createHash('sha256');
    const libraries = path.endsWith('.jar') ? new VulnerabilityScanner() : undefined;
    const relative = splitTarEntryPath(path).slice(1).join('/');
    return {
      write: (data) => {
        hash.update(data);
        libraries?.update(Buffer.from(data.buffer, data.byteOffset, data.length));
        if (this.inspected.includes(relative)) this.keepHead(relative, data);
      },
      end: () => {
        for (const library of libraries?.vulnerableLibraries() ?? []) this.tree.oldLibraries.add(library);
        if (node !== undefined && type.endsWith('File')) node.content = hash.digest('hex');
      },
    };
  }
}

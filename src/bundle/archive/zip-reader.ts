// Random access to the entries of a zip file, such as a jar. The file is not loaded into memory: a jar with dependencies can be large.
import { readSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { fromRandomAccessReaderPromise, RandomAccessReader, type Entry, type ZipFile } from 'yauzl';

const MAX_ENTRIES = 1_000_000;
/** Size limit for one zip entry; far larger than any class file. */
const MAX_ENTRY_BYTES = 16 << 20;
const MAX_EXTRA_BYTES = 1 << 20;
const ENTRY_SIGNATURE = 'PK\x03\x04';
const END_SIGNATURE = 'PK\x05\x06';
const END_RECORD_BYTES = 22;

/** The file is not a zip, or is corrupt. The message is a sentence fragment, to which the caller prepends the word "it". */
export class InvalidZipError extends Error {}

export class ZipReader {
  readonly entries: ReadonlyMap<string, Entry>;
  private readonly archive: ZipFile;

  private constructor(archive: ZipFile, entries: ReadonlyMap<string, Entry>) {
    this.archive = archive;
    this.entries = entries;
  }

  /** Reads the central directory. The caller closes the file. @throws InvalidZipError */
  static async open(file: FileHandle): Promise<ZipReader> {
    const { size } = await file.stat();
    try {
      return await ZipReader.openAt(file, 0, size);
    } catch (error) {
      // Java accepts a start script in front of a jar and padding after it. yauzl accepts neither.
      const head = await file.read(Buffer.alloc(MAX_EXTRA_BYTES), { position: 0 });
      const start = head.buffer.indexOf(ENTRY_SIGNATURE);
      const position = Math.max(0, size - MAX_EXTRA_BYTES);
      const { buffer: tail } = await file.read(Buffer.alloc(size - position), { position });
      const record = tail.lastIndexOf(END_SIGNATURE, -END_RECORD_BYTES);
      if (start < 0 || record < 0) throw error;
      const commentBytes = tail.readUInt16LE(record + END_RECORD_BYTES - 2);
      return ZipReader.openAt(file, start, position + record + END_RECORD_BYTES + commentBytes);
    }
  }

  private static async openAt(file: FileHandle, start: number, end: number): Promise<ZipReader> {
    // Like Java, decode every name as UTF-8 and accept any path: nothing is extracted.
    const options = { autoClose: false, decodeStrings: false };
    const reader = new OffsetReader(file, start);
    const archive = await fromRandomAccessReaderPromise(reader, Math.max(0, end - start), options).catch((cause: unknown) => {
      throw new InvalidZipError('is not a zip file (no valid central directory)', { cause });
    });
    if (archive.entryCount > MAX_ENTRIES) throw new InvalidZipError(`has more than ${MAX_ENTRIES} entries`);
    const entries = new Map<string, Entry>();
    try {
      for await (const entry of archive.eachEntry()) entries.set(entry.fileNameRaw.toString(), entry);
    } catch (cause) {
      throw new InvalidZipError('is truncated or corrupt (unreadable central directory)', { cause });
    }
    return new ZipReader(archive, entries);
  }

  /** Returns undefined if the entry does not exist. @throws InvalidZipError */
  async read(name: string, maxBytes = MAX_ENTRY_BYTES): Promise<Buffer | undefined> {
    const entry = this.entries.get(name);
    if (entry === undefined) return undefined;
    const bytes = Math.max(entry.uncompressedSize, entry.compressedSize);
    if (bytes > maxBytes) throw new InvalidZipError(`has an oversized entry ${name} (${bytes} bytes)`);
    try {
      // yauzl fails as soon as the content exceeds its declared size.
      return await buffer(await this.archive.openReadStreamPromise(entry));
    } catch (cause) {
      throw new InvalidZipError(`is corrupt (cannot decompress ${name})`, { cause });
    }
  }
}

/** A yauzl reader that skips the first `start` bytes of a file. */
class OffsetReader extends RandomAccessReader {
  private readonly file: FileHandle;
  private readonly start: number;

  constructor(file: FileHandle, start: number) {
    super();
    this.file = file;
    this.start = start;
  }

  /** Reads synchronously, because yauzl makes two small reads per directory entry and a jar can have 100,000 entries. */
  override read(target: Buffer, offset: number, length: number, position: number, done: (error: Error | null) => void): void {
    try {
      const bytesRead = readSync(this.file.fd, target, offset, length, this.start + position);
      setImmediate(done, bytesRead < length ? new Error('unexpected end of file') : null);
    } catch (cause) {
      setImmediate(done, new Error('read failed', { cause }));
    }
  }

  override _readStreamForRange(from: number, to: number): Readable {
    const read = this.file.read(Buffer.alloc(to - from), { position: this.start + from });
    return Readable.from([read.then(({ buffer: content, bytesRead }) => content.subarray(0, bytesRead))]);
  }
}

// Decodes an input file to UTF-8 without a BOM. Handles gzip and UTF-16, which spreadsheets export as "Unicode text".
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { AppError } from '../../../../errors/app-error.js';
import { fileFormatOf, SIGNATURE_BYTES, type FileFormat } from '../../../../util/file-signatures.js';

type Bytes = AsyncIterable<Uint8Array>;

const NEWLINE = 0x0a;

const EXPORT_CSV_HINT = 'Export the page views as CSV ("CSV UTF-8" in a spreadsheet), then feed that file.';

function binaryInputError(format: FileFormat | undefined): AppError | null {
  const error = (what: string, todo: string): AppError =>
    new AppError('USAGE', `The input is not a text file: it is ${what}.`, { todo: [todo] });
  if (format === 'zip') return error('a workbook (.xlsx, .ods) or a zip archive', EXPORT_CSV_HINT);
  if (format === 'xls') return error('an Excel workbook (.xls)', EXPORT_CSV_HINT);
  if (format !== 'bzip2' && format !== 'xz' && format !== 'zstd') return null;
  return error(`compressed with ${format}`, `Decompress it through a pipe: ${format} -dc FILE | fams-ops feed -`);
}

/** @throws AppError USAGE for a binary file */
export async function* decodeToUtf8(source: Bytes): AsyncGenerator<Uint8Array> {
  const file = await peek(source);
  const { head, all } = fileFormatOf(file.head) === 'gzip' ? await peek(gunzip(file.all)) : file;
  const refusal = binaryInputError(fileFormatOf(head));
  if (refusal !== null) throw refusal;
  const encoding = encodingOf(head);
  if (encoding === 'utf-8') yield* stripBom(all);
  else yield* transcode(all, encoding);
}

interface PeekedStream {
  readonly head: Buffer;
  /** The entire stream, including the bytes already peeked into `head`. */
  readonly all: Bytes;
}

/** Reads the first bytes, but stops after one line because the input may be interactive. */
async function peek(source: Bytes): Promise<PeekedStream> {
  const rest = source[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < SIGNATURE_BYTES && !head.includes(NEWLINE)) {
    const next = await rest.next();
    if (next.done === true) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* all(): AsyncGenerator<Uint8Array> {
    if (head.length > 0) yield head;
    yield* { [Symbol.asyncIterator]: () => rest };
  }
  return { head, all: all() };
}

/** Errors from the source, including truncated input, are thrown to the consumer of the returned stream. */
function gunzip(source: Bytes): Bytes {
  return pipeline(Readable.from(source, { objectMode: false }), createGunzip({ chunkSize: 1 << 18 }), () => undefined);
}

/** UTF-16 without a BOM is detected from the first characters: every other byte is 0. */
function encodingOf(head: Buffer): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const [first = 0, second = 0, third = 0, fourth = 0] = head;
  if ((first === 0xff && second === 0xfe) || (first > 0 && second === 0 && third > 0 && fourth === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second > 0 && third === 0 && fourth > 0)) return 'utf-16be';
  return 'utf-8';
}

async function* stripBom(source: Bytes): AsyncGenerator<Uint8Array> {
  let isFirst = true;
  for await (const chunk of source) {
    const hasBom = isFirst && chunk[0] === 0xef && chunk[1] === 0xbb && chunk[2] === 0xbf;
    yield hasBom ? chunk.subarray(3) : chunk;
    isFirst = false;
  }
}

async function* transcode(source: Bytes, encoding: string): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder(encoding);
  for await (const chunk of source) yield Buffer.from(decoder.decode(chunk, { stream: true }));
  yield Buffer.from(decoder.decode());
}

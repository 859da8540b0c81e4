// Parses the input of `topics produce`: one record per line, as plain text or as the JSON of `topics tail --json`.
import { isUtf8 } from 'node:buffer';
import { AppError, errorReasonOf } from '../../../errors/app-error.js';
import type { RecordHeader } from '../../../model/kafka-admin.js';
import type { RecordContent } from '../../../wire/kafka-4/raw-batch.js';
import { isObject } from '../../../util/json.js';
import { fileFormatOf } from '../../../util/file-signatures.js';

export interface InputRecord extends RecordContent {
  /** Epoch ms; null for the current time. */
  readonly time: number | null;
}

export interface InputFormat {
  readonly keySeparator: string | null;
  readonly json: boolean;
  /** Added to every record. */
  readonly headers: readonly RecordHeader[];
}

const NEWLINE = 0x0a;
const RETURN = 0x0d;
const BYTE_ORDER_MARK = Buffer.from('\uFEFF');
const MAX_LINE_BYTES = 64 << 20;

/**
 * Yields the complete lines of each chunk, without their LF or CRLF, so that slow input is sent as it arrives.
 * @throws AppError USAGE before the first line if the input is compressed or in another encoding
 */
export async function* linesOf(input: AsyncIterable<Buffer>): AsyncGenerator<readonly Buffer[]> {
  let [pending, pendingBytes, isFirst]: [Buffer[], number, boolean] = [[], 0, true];
  const finish = (last: Buffer, isUnterminated = false): Buffer => {
    const whole = pending.length === 0 ? last : Buffer.concat([...pending, last]);
    if (isFirst) requirePlainLines(whole, isUnterminated);
    const start = isFirst && whole.subarray(0, BYTE_ORDER_MARK.length).equals(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length : 0;
    [pending, pendingBytes, isFirst] = [[], 0, false];
    return whole.subarray(start, whole.at(-1) === RETURN ? -1 : undefined);
  };
  for await (const chunk of input) {
    const lines: Buffer[] = [];
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; start = end + 1, end = chunk.indexOf(NEWLINE, start))
      lines.push(finish(chunk.subarray(start, end)));
    if (start < chunk.length) pending.push(chunk.subarray(start));
    pendingBytes += chunk.length - start;
    if (pendingBytes > MAX_LINE_BYTES) throw new Error(`the line is longer than ${MAX_LINE_BYTES >> 20} MiB`);
    yield lines;
  }
  if (pendingBytes > 0) yield [finish(Buffer.alloc(0), true)];
}

/** Null for a line without a record. Throws an Error with the reason if the line is invalid. */
export function parseInputLine(line: Buffer, { keySeparator, json, headers }: InputFormat): InputRecord | null {
  // Decoding would silently replace the invalid bytes.
  if (json && !isUtf8(line)) throw new Error('it is not valid UTF-8; convert the input with iconv');
  if (json) return isBlank(line) ? null : fromJson(line.toString(), headers);
  if (keySeparator === null) return { key: null, value: line, headers, time: null };
  const at = line.indexOf(keySeparator);
  if (at < 0 && isBlank(line)) return null;
  if (at < 0) throw new Error(`it does not contain the key separator ${JSON.stringify(keySeparator)}`);
  return { key: line.subarray(0, at), value: line.subarray(at + Buffer.byteLength(keySeparator)), headers, time: null };
}

const isBlank = (line: Buffer): boolean => line.toString().trim() === '';

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    const hint = text.trimStart().startsWith('[') ? "; convert an array with jq -c '.[]'" : '';
    throw new Error(`it is not a complete JSON object (${errorReasonOf(cause)})${hint}`, { cause });
  }
}

function fromJson(text: string, added: readonly RecordHeader[]): InputRecord {
  const record = parseJson(text);
  if (!isObject(record) || !('value' in record)) throw new Error('it is not an object with a "value" field');
  if (['key', 'value'].some((part) => `${part}SchemaId` in record && !(`${part}Error` in record)))
    throw new Error('it was decoded with a schema and no longer has its bytes; run "topics tail" with --raw');
  const { key = null, value, headers = [], time = null } = record;
  if (!Array.isArray(headers)) throw new Error('"headers" is not a list');
  const own = headers.map((header: unknown) => {
    if (!isObject(header) || typeof header['key'] !== 'string') throw new Error('a header has no key');
    return { key: header['key'], value: bytesOf(header['value'] ?? null) };
  });
  const ms = typeof time === 'string' ? Date.parse(time) : time;
  if (ms !== null && (typeof ms !== 'number' || !Number.isSafeInteger(ms) || ms < 0)) throw new Error('"time" is not a valid timestamp');
  return { key: bytesOf(key), value: bytesOf(value), headers: [...own, ...added], time: ms };
}

function bytesOf(value: unknown): Buffer | null {
  if (value === null) return null;
  if (typeof value === 'string') return Buffer.from(value);
  if (isObject(value) && typeof value['base64'] === 'string' && /^[A-Za-z0-9+/]*={0,2}$/.test(value['base64']))
    return Buffer.from(value['base64'], 'base64');
  throw new Error('a key or value is neither a string, null nor {"base64": "..."}');
}

/** @param text `KEY=VALUE`. @throws AppError USAGE */
export function parseHeaderFlag(text: string): RecordHeader {
  const at = text.indexOf('=');
  if (at < 1)
    throw new AppError('USAGE', `--header ${text} is not of the form KEY=VALUE.`, { todo: ['For example: --header source=import'] });
  return { key: text.slice(0, at), value: Buffer.from(text.slice(at + 1)) };
}

// Recognizes input of `topics produce` that is not lines of text, and would otherwise be split at arbitrary bytes.

/** @param isOnlyLine whether the input has no LF at all @throws AppError USAGE */
function requirePlainLines(firstLine: Buffer, isOnlyLine: boolean): void {
  const format = fileFormatOf(firstLine);
  if (format === 'zip') throw conversionError('is a ZIP archive', 'unzip -p FILE');
  if (format?.startsWith('UTF') === true)
    throw conversionError(`is ${format.slice(0, 'UTF-16'.length)} text`, `iconv -f ${format} -t UTF-8 FILE`);
  if (format === 'gzip' || format === 'zstd' || format === 'xz' || format === 'bzip2')
    throw conversionError(`is compressed with ${format}`, `${format} -dc FILE`);
  if (isOnlyLine && firstLine.subarray(0, -1).includes('\r'))
    throw conversionError('has CR line endings instead of LF or CRLF', "tr '\\r' '\\n' < FILE");
}

const conversionError = (problem: string, convert: string): AppError =>
  new AppError('USAGE', `The input ${problem}, so nothing was written.`, {
    todo: [
      `Convert it first: ${convert} | fams-ops topics produce TOPIC`,
      'To write binary records, use --input json with {"value": {"base64": "..."}}.',
    ],
  });

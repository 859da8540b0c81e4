// Pure: parses script output printed by records.sh. File contents arrive in delimited blocks, so they cannot be mistaken for entries.
import { gunzipSync } from 'node:zlib';
import { AppError } from '../../errors/app-error.js';
import { groupBy } from '../../util/collections.js';
import { maskSparkSecretBytes } from '../../util/spark-secret.js';

const HEADER = 'fams-facts 1';
const TRAILER = 'end';
const LINE_BREAK = 10;
/** First byte of the gzip magic number. */
const GZIP_MAGIC = 0x1f;

/** Limits far above normal output, to bound the time and memory that a misbehaving host can consume. */
const MAX_BYTES = 8 << 20;
const MAX_RECORDS = 50_000;
const MAX_LINE = 64 << 10;
const MAX_BLOCK = 4 << 20;

export interface ScriptOutputEntry {
  readonly key: string;
  /** The rest of the output line after its key. */
  readonly text: string;
  /** Block content; null for a single-line entry. */
  readonly block: Buffer | null;
}

export class ParsedScriptOutput {
  private readonly host: string;
  private readonly byKey: ReadonlyMap<string, readonly ScriptOutputEntry[]>;

  /** `output` is raw bytes decoded as latin1. @throws AppError COMMAND_FAILED if it is truncated or not in the records.sh format */
  constructor(host: string, output: string) {
    this.host = host;
    const bytes = maskSparkSecretBytes(this.decompress(Buffer.from(output, 'latin1')));
    const lineAt = (at: number): string => bytes.toString('utf8', at, at + 80).split('\n', 1)[0] ?? '';
    if (lineAt(0) !== HEADER) this.fail(`unexpected first line "${lineAt(0)}"`);
    const end = bytes.length - TRAILER.length - 1;
    if (bytes.toString('latin1', end - 1) !== `\n${TRAILER}\n`)
      this.fail(`unexpected last line "${lineAt(bytes.lastIndexOf(LINE_BREAK, bytes.length - 2) + 1)}"`);
    this.byKey = groupBy(this.parse(bytes.subarray(HEADER.length + 1, end)), ({ key }) => key);
  }

  of(key: string): readonly ScriptOutputEntry[] {
    return this.byKey.get(key) ?? [];
  }

  /** Returns the text of the first line with this key, or null if the host sent none. */
  text(key: string): string | null {
    return this.of(key)[0]?.text ?? null;
  }

  /** @throws AppError COMMAND_FAILED if the key is missing or has no text */
  required(key: string): string {
    const text = this.text(key);
    return text === null || text === '' ? this.fail(`"${key}" is missing`) : text;
  }

  /** Parses `KEY NUMBER TEXT` lines into a map from number to text. */
  numbered(key: string): ReadonlyMap<number, string> {
    return new Map(this.of(key).map(({ text }) => [this.number(text.split(' ', 1)[0] ?? ''), text.slice(text.indexOf(' ') + 1)]));
  }

  /** Maps NUMBER to content, for the multi-line blocks whose header is `KEY NUMBER`. */
  blocks(key: string): ReadonlyMap<number, Buffer> {
    return new Map(this.of(key).flatMap(({ text, block }) => (block === null ? [] : [[this.number(text), block] as const])));
  }

  number(word: string): number {
    return /^\d+$/.test(word) ? Number(word) : this.fail(`expected a number, got "${word.slice(0, 80)}"`);
  }

  fail(problem: string): never {
    throw new AppError('COMMAND_FAILED', `${this.host} returned output that fams-ops cannot parse: ${problem}.`, {
      where: { host: this.host },
      todo: ['Log in to the host and check that /bin/sh is a POSIX shell and that neither the disk nor the process table is full.'],
    });
  }

  /** A host without gzip sends plain text. */
  private decompress(bytes: Buffer): Buffer {
    if (bytes[0] !== GZIP_MAGIC) return bytes;
    try {
      return gunzipSync(bytes, { maxOutputLength: MAX_BYTES });
    } catch {
      return this.fail(`the output is truncated or larger than ${MAX_BYTES >> 20} MiB`);
    }
  }

  private parse(bytes: Buffer): readonly ScriptOutputEntry[] {
    const records: ScriptOutputEntry[] = [];
    for (let at = 0; at < bytes.length;) {
      const end = bytes.indexOf(LINE_BREAK, at);
      if (end - at > MAX_LINE) this.fail(`a line is too long (${end - at} characters)`);
      if (records.length >= MAX_RECORDS) this.fail(`more than ${MAX_RECORDS} entries`);
      const line = bytes.toString('utf8', at, end);
      const [, delimiter, key = '', text = ''] =
        /^(?::([0-9a-f-]{36}) )?([a-z-]+)(?: (.*))?$/.exec(line) ?? this.fail(`invalid line "${line.slice(0, 80)}"`);
      at = end + 1;
      if (delimiter === undefined) {
        records.push({ key, text, block: null });
        continue;
      }
      const close = bytes.indexOf(`\n${delimiter}\n`, at);
      if (close < 0) this.fail(`unterminated block "${key} ${text.slice(0, 80)}"`);
      if (close - at > MAX_BLOCK) this.fail(`a block is larger than ${MAX_BLOCK >> 10} KiB`);
      records.push({ key, text, block: bytes.subarray(at, close) });
      at = close + delimiter.length + 2;
    }
    return records;
  }
}

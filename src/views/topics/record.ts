// Formats a record on one line: as truncated text, with binary data in hex, or in full as JSON.
import type { DecodedData, FetchedRecord, RecordHeader } from '../../model/kafka-admin.js';
import { formatDecimalBytes } from '../../util/units.js';

/** Maximum displayed length of a record key or value, in UTF-16 code units. */
const MAX_TEXT_LENGTH = 2000;
const MAX_HEX_BYTES = 64;
const MAX_HEADERS = 20;

/** `2/1234  key => value  [header=value, other=value]` */
export function formatRecordAsLine(partition: number, { offset, key, value, headers = [], decoded }: FetchedRecord): string {
  const keyText = key === null ? '' : `${dataText(key, decoded?.key)} => `;
  return `${partition}/${offset}  ${keyText}${value === null ? '(no value)' : dataText(value, decoded?.value)}${headersText(headers)}`;
}

function dataText(bytes: Buffer, decoded: DecodedData | null = null): string {
  if (decoded === null) return displayText(bytes);
  if ('json' in decoded) return displayText(Buffer.from(decoded.json));
  return `${displayText(bytes)} (not decoded with schema ${decoded.schemaId}: ${escapeControls(decoded.reason)})`;
}

function headersText(headers: readonly RecordHeader[]): string {
  if (headers.length === 0) return '';
  const texts = headers
    .slice(0, MAX_HEADERS)
    .map(({ key, value }) => `${displayText(Buffer.from(key))}=${value === null ? '(no value)' : displayText(value)}`);
  return `  [${texts.join(', ')}${headers.length > MAX_HEADERS ? ` and ${headers.length - MAX_HEADERS} more` : ''}]`;
}

const strictUtf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Returns null for binary data. */
function textOf(bytes: Buffer): string | null {
  if (bytes.includes(0)) return null;
  try {
    return strictUtf8.decode(bytes);
  } catch {
    return null;
  }
}

const ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Escapes control characters, so that the text stays on one line. Other unsafe characters are removed when the text is printed. */
const escapeControls = (text: string): string =>
  text.replace(/\p{Cc}/gu, (char) => ESCAPES[char] ?? `\\x${(char.codePointAt(0) ?? 0).toString(16).padStart(2, '0')}`);

function displayText(bytes: Buffer): string {
  // UTF-8 uses at most four bytes per character. Avoid splitting a character.
  const text = textOf(bytes.length > 4 * MAX_TEXT_LENGTH ? trimPartialChar(bytes.subarray(0, 4 * MAX_TEXT_LENGTH)) : bytes);
  if (text === null) {
    const more = bytes.length > MAX_HEX_BYTES ? `... (${formatDecimalBytes(bytes.length)})` : '';
    return `0x${bytes.subarray(0, MAX_HEX_BYTES).toString('hex')}${more}`;
  }
  if (bytes.length <= 4 * MAX_TEXT_LENGTH && text.length <= MAX_TEXT_LENGTH) return escapeControls(text);
  // Drop a trailing lone high surrogate.
  return `${escapeControls(text.slice(0, MAX_TEXT_LENGTH).replace(/[\ud800-\udbff]$/, ''))}... (${formatDecimalBytes(bytes.length)})`;
}

/** Drops a trailing multi-byte UTF-8 sequence, which may be incomplete. */
function trimPartialChar(bytes: Buffer): Buffer {
  let end = bytes.length;
  while (end > bytes.length - 3 && ((bytes[end - 1] ?? 0) & 0xc0) === 0x80) end -= 1;
  return (bytes[end - 1] ?? 0) >= 0xc0 ? bytes.subarray(0, end - 1) : bytes;
}

/** Binary data is encoded as `{"base64": "..."}`. Decoded data is inserted as text, which keeps all digits of a 64-bit integer. */
export function formatRecordAsJson(partition: number, record: FetchedRecord): string {
  const { offset, headers = [], time } = record;
  const membersOf = (fields: object): string => JSON.stringify(fields).slice(1, -1);
  const dataMembers = (part: 'key' | 'value'): string => {
    const decoded = record.decoded?.[part] ?? null;
    const schema = decoded && { [`${part}SchemaId`]: decoded.schemaId };
    if (decoded !== null && 'json' in decoded) return `"${part}":${decoded.json},${membersOf({ ...schema })}`;
    return membersOf({ [part]: jsonOf(record[part]), ...schema, [`${part}Error`]: decoded?.reason });
  };
  // A producer may set a timestamp outside the range of Date; `toJSON` returns null for it.
  const position = membersOf({ partition, offset, ...(time !== null && { time: new Date(time).toJSON() }) });
  const rest = membersOf({ headers: headers.map((header) => ({ key: header.key, value: jsonOf(header.value) })) });
  return `{${[position, dataMembers('key'), dataMembers('value'), rest].join()}}`;
}

const jsonOf = (bytes: Buffer | null): unknown => (bytes === null ? null : (textOf(bytes) ?? { base64: bytes.toString('base64') }));

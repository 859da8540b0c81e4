// Recognizes input of `topics produce` that is not lines of text, and would otherwise be split at arbitrary bytes.
import { AppError } from '../../../errors/app-error.js';

interface ForeignFormat {
  readonly name: string;
  /** Matches the start of the input, decoded as Latin-1. */
  readonly start: RegExp;
  readonly convert: string;
}

const FOREIGN_FORMATS: readonly ForeignFormat[] = [
  { name: 'UTF-32 text', start: /^(\xff\xfe\0\0|\0\0\xfe\xff)/, convert: 'iconv -f UTF-32 -t UTF-8 FILE' },
  { name: 'UTF-16 text', start: /^(\xff\xfe|\xfe\xff)/, convert: 'iconv -f UTF-16 -t UTF-8 FILE' },
  { name: 'UTF-16 text', start: /^([\t\r -~]\0){4}/, convert: 'iconv -f UTF-16LE -t UTF-8 FILE' },
  { name: 'UTF-16 text', start: /^(\0[\t\r -~]){4}/, convert: 'iconv -f UTF-16BE -t UTF-8 FILE' },
  { name: 'compressed with gzip', start: /^\x1f\x8b\x08/, convert: 'gzip -dc FILE' },
  { name: 'compressed with zstd', start: /^\x28\xb5\x2f\xfd/, convert: 'zstd -dc FILE' },
  { name: 'compressed with xz', start: /^\xfd7zXZ\0/, convert: 'xz -dc FILE' },
  { name: 'compressed with bzip2', start: /^BZh[1-9]1AY&SY/, convert: 'bzip2 -dc FILE' },
  { name: 'a ZIP archive', start: /^PK\x03\x04/, convert: 'unzip -p FILE' },
];
const SIGNATURE_BYTES = 16;

/** @param isOnlyLine whether the input has no LF at all @throws AppError USAGE */
export function requirePlainLines(firstLine: Buffer, isOnlyLine: boolean): void {
  const start = firstLine.toString('latin1', 0, SIGNATURE_BYTES);
  const format = FOREIGN_FORMATS.find((one) => one.start.test(start));
  if (format !== undefined) throw conversionError(`is ${format.name}`, format.convert);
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

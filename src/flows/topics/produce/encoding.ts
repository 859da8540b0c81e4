// Recognizes input of `topics produce` that is not lines of text, and would otherwise be split at arbitrary bytes.
import { AppError } from '../../../errors/app-error.js';
import { fileFormatOf } from '../../../util/file-signatures.js';

/** @param isOnlyLine whether the input has no LF at all @throws AppError USAGE */
export function requirePlainLines(firstLine: Buffer, isOnlyLine: boolean): void {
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

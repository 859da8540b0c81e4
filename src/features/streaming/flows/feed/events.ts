// Converts an input file of any supported format to the pipe-delimited lines that the producer reads.
import { AppError } from '../../../../errors/app-error.js';
import { couldBeCsvHeader, detectInputFormat, detectDelimiter, type CsvLayout } from './format.js';
import { CsvToPageViewConverter, type RejectedLineHandler } from './table.js';

/** If no header or page view appears within this many lines, the file is sent unconverted and the producer rejects bad lines. */
const MAX_DETECTION_LINES = 1000;
/** Some CSV exports start with a `sep=;` line that tells a spreadsheet which delimiter they use. */
const SEPARATOR_HINT = /^"?sep=.?"?$/i;

/** @param blocks complete lines in UTF-8. @throws AppError USAGE for a table with unrecognized column names */
export async function* toPageViewLines(blocks: AsyncIterable<Uint8Array>, reject: RejectedLineHandler): AsyncGenerator<Uint8Array> {
  const detector = new FormatDetector(reject);
  for await (const block of blocks) {
    const { format } = detector;
    if (format === 'bars') yield block;
    else yield Buffer.from((format ?? detector).convert(Buffer.from(block).toString()));
  }
  if (detector.format instanceof CsvToPageViewConverter) yield Buffer.from(detector.format.convert('', true));
}

/** Processes the first lines of a file until one of them reveals its format. */
class FormatDetector {
  format: 'bars' | CsvToPageViewConverter | null = null;
  private readonly reject: RejectedLineHandler;
  private lines = 0;
  private previousLine = '';

  constructor(reject: RejectedLineHandler) {
    this.reject = reject;
  }

  convert(text: string): string {
    let output = '';
    for (let at = 0; at < text.length;) {
      const newline = text.indexOf('\n', at);
      const end = newline < 0 ? text.length : newline;
      const line = text.slice(at, end);
      const format = this.lines < MAX_DETECTION_LINES ? detectInputFormat(line, this.lines + 1) : 'bars';
      if (format === 'bars') {
        this.format = format;
        return output + text.slice(at);
      }
      if (format !== null) return output + this.table(format).convert(text.slice(at));
      this.lines += 1;
      output += this.convertUnrecognized(line) + text.slice(end, end + 1);
      at = end + 1;
    }
    return output;
  }

  private table(layout: CsvLayout): CsvToPageViewConverter {
    if (layout.header === null && couldBeCsvHeader(this.previousLine, layout))
      throw new AppError('USAGE', `Unrecognized column names in the header above line ${this.lines + 1}: ${this.previousLine}`, {
        todo: ['Name the columns page, clicks, minutes and like, in any order. Nothing was sent.'],
      });
    return (this.format = new CsvToPageViewConverter(layout, this.lines, this.reject));
  }

  /** Parses lines with a delimiter other than `|` here, for a precise error message; the producer would only report missing pipes. */
  private convertUnrecognized(line: string): string {
    if (SEPARATOR_HINT.test(line.trim())) return '';
    if (line.trim() !== '') this.previousLine = line;
    const delimiter = detectDelimiter(line);
    if (delimiter === null) return line;
    const layout = { delimiter, columns: { page: 0, clicks: 1, minutes: 2, like: 3 }, header: null, width: 4 };
    return new CsvToPageViewConverter(layout, this.lines - 1, this.reject).convert(line, true).replace(/\n$/, '');
  }
}

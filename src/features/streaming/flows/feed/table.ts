// Converts the rows of a spreadsheet export to the pipe-delimited lines that the producer reads.
import { CsvError } from 'csv-parse/sync';
import { parseCsvRows, normalizeInteger, type CsvLayout } from './format.js';
import { sumOf } from '../../../../util/collections.js';

export type RejectedLineHandler = (line: number, fault: string, text: string) => void;

/** A quote that is still open after this many characters is treated as unclosed. */
const MAX_QUOTED_LENGTH = 1 << 20;
const DELIMITER_NAMES: Readonly<Record<string, string>> = { '|': 'pipes', ';': 'semicolons', '\t': 'tabs', ',': 'commas' };
const DECIMAL = /^(\d*)([.,])(\d*)$/;
const TOTALS_LABEL = /^(?:(?:grand )?totals?|sum|summe|gesamt\w*|ergebnis|合计|总计|汇总)[:：]?$/i;

export class CsvToPageViewConverter {
  private readonly layout: CsvLayout;
  private readonly reject: RejectedLineHandler;
  /** Number of input lines consumed before the text in `buffered`. */
  private lines: number;
  /** Input buffered because it ends inside a quoted field. */
  private buffered = '';
  /** The file's decimal separator, once an unambiguous number has been read. */
  private decimalSeparator: string | undefined;
  /** Of the rows since the header. */
  private clicks = 0;

  constructor(layout: CsvLayout, lines: number, reject: RejectedLineHandler) {
    this.layout = layout;
    this.lines = lines;
    this.reject = reject;
  }

  /** Converts complete lines one to one, so that the producer's line numbers match the file. Headers and rejected rows become blank. */
  convert(text: string, isLast = false): string {
    this.buffered += text;
    const rows = this.parseRows(isLast);
    if (rows === null) return '';
    const hasQuotes = this.buffered.includes('"');
    this.buffered = '';
    this.decimalSeparator ??= rows.map((row) => this.decimalSeparatorOf(row)).find((separator) => separator !== undefined);
    let output = '';
    for (const row of rows) {
      const breaks = hasQuotes ? countLineBreaks(row) : 0;
      this.lines += 1;
      output += `${this.convertRow(row)}${'\n'.repeat(breaks + 1)}`;
      this.lines += breaks;
    }
    return output;
  }

  /** Returns null while later input may still close an open quote. */
  private parseRows(isLast: boolean): string[][] | null {
    for (;;) {
      try {
        return parseCsvRows(this.buffered, this.layout.delimiter);
      } catch (error) {
        if (!(error instanceof CsvError) || error.code !== 'CSV_QUOTE_NOT_CLOSED') throw error;
        if (!isLast && this.buffered.length < MAX_QUOTED_LENGTH) return null;
        this.rejectUnclosedQuote(error);
      }
    }
  }

  private rejectUnclosedQuote(error: CsvError): void {
    // The error's `records` field is the number of rows parsed before the row with the unclosed quote.
    const before = error['records'] === 0 ? [] : parseCsvRows(this.buffered, this.layout.delimiter, Number(error['records']));
    const at = sumOf(before, (row) => 1 + countLineBreaks(row));
    const lines = this.buffered.split('\n');
    const open = lines[at] ?? '';
    if (open === '') throw error;
    this.reject(this.lines + at + 1, 'it has an unclosed quote', open);
    lines[at] = '';
    this.buffered = lines.join('\n');
  }

  private convertRow(row: readonly string[]): string {
    const { columns, header, width, delimiter } = this.layout;
    if (row[0] === '' && row.every((cell) => cell === '')) return '';
    // Concatenated exports repeat the header.
    if (header !== null && row[0] === header[0] && row.join(delimiter) === header.join(delimiter)) {
      this.clicks = 0;
      return '';
    }
    const minutes = this.normalizeDecimal(unquoted(row[columns.minutes]));
    const clicks = normalizeInteger(unquoted(row[columns.clicks]));
    const like = normalizeInteger(unquoted(row[columns.like]));
    const page = unquoted(row[columns.page]);
    const output = [page, clicks, minutes.text, like].join('|');
    const hasExpectedWidth = row.length >= width && (row.length === width || row.slice(width).every((cell) => cell === ''));
    const fault = hasExpectedWidth
      ? (this.totalsError(page, Number(clicks)) ?? fieldTextError(output) ?? minutes.fault)
      : this.fieldCountError(row);
    if (fault === undefined) return output;
    this.reject(this.lines, fault, row.join(delimiter));
    return '';
  }

  /** A page can be named Total too, so the row must also have the sum of the clicks above it. */
  private totalsError(page: string, clicks: number): string | undefined {
    if (clicks > 0 && clicks === this.clicks && TOTALS_LABEL.test(page)) return 'it is a totals row';
    if (Number.isFinite(clicks)) this.clicks += clicks;
    return undefined;
  }

  private fieldCountError(row: readonly string[]): string {
    const { delimiter, width } = this.layout;
    const hint = delimiter === ',' && row.length > width ? ': quote numbers that use a decimal comma' : '';
    return `it has ${row.length} fields separated by ${DELIMITER_NAMES[delimiter] ?? delimiter}, expected ${width}${hint}`;
  }

  private decimalSeparatorOf(row: readonly string[]): string | undefined {
    const [, integer = '', separator, decimals = ''] = DECIMAL.exec(row[this.layout.columns.minutes] ?? '') ?? [];
    return mayBeThousands(integer, decimals) ? undefined : separator;
  }

  /** Normalizes the decimal separator to a point. Non-numeric text is passed through for the producer to reject. */
  private normalizeDecimal(text: string): { readonly text: string; readonly fault?: string } {
    const match = DECIMAL.exec(text);
    if (match === null) return { text };
    const [, integer = '', separator = '', decimals = ''] = match;
    // Spreadsheets delimit with semicolons in decimal-comma locales, and with commas in decimal-point locales.
    const usual = this.layout.delimiter === ';' ? ',' : this.layout.delimiter === ',' ? '.' : undefined;
    const expected = this.decimalSeparator ?? (mayBeThousands(integer, decimals) ? usual : separator);
    if (separator === expected) return { text: `${integer}.${decimals}` };
    return { text, fault: `the minutes value ${text} is ambiguous (thousands or decimal separator): use either 1.5 or 1,5 in all lines` };
  }
}

const countLineBreaks = (row: readonly string[]): number => row.join('').split('\n').length - 1;

/** The parser keeps the quotes in a cell if whitespace follows the closing quote. */
function unquoted(cell = ''): string {
  const text = cell.trim();
  return text.length > 1 && text.startsWith('"') && text.endsWith('"') && !text.slice(1, -1).includes('"') ? text.slice(1, -1) : text;
}

const mayBeThousands = (integer: string, decimals: string): boolean => decimals.length === 3 && /^[1-9]\d{0,2}$/.test(integer);

function fieldTextError(output: string): string | undefined {
  if (output.includes('\n')) return 'a field contains a line break; check for an unclosed quote';
  return output.split('|', 5).length > 4 ? 'a field contains |, which is reserved as the delimiter' : undefined;
}

// Pure: detects the format of a page-view file: pipe-delimited, as fams-ops writes it, or a spreadsheet export.
import { CsvError, parse } from 'csv-parse/sync';
import { AppError } from '../../../../errors/app-error.js';

const FIELDS = ['page', 'clicks', 'minutes', 'like'] as const;
type Field = (typeof FIELDS)[number];

type Columns = Readonly<Record<Field, number>>;

export interface CsvLayout {
  readonly delimiter: string;
  readonly columns: Columns;
  /** Null if the file has no header row. */
  readonly header: readonly string[] | null;
  readonly width: number;
}

const DEFAULT_COLUMNS: Columns = { page: 0, clicks: 1, minutes: 2, like: 3 };
const PIPE = '|';
const DELIMITERS = [PIPE, ';', '\t', ','] as const;
const COLUMN_NAMES: Readonly<Record<string, Field>> = {
  page: 'page',
  clicks: 'clicks',
  minutes: 'minutes',
  like: 'like',
  pages: 'page',
  click: 'clicks',
  stay: 'minutes',
  likes: 'like',
  网页: 'page',
  点击次数: 'clicks',
  停留分钟数: 'minutes',
  是否点赞: 'like',
};
/** A line longer than this is assumed to be neither a CSV header nor a page view. */
const MAX_LINE_LENGTH = 1 << 16;

/** Such lines have commas and semicolons, but are no table. The producer reads them, or names the format that they need. */
const LOG_LINE_OR_JSON = /^\s*\{\s*"|\[\d\d\/\w{3}\/\d{4}:[\d:]{8} [-+]\d{4}\] "/;

/** @param maxRows -1 for all rows. @throws CsvError CSV_QUOTE_NOT_CLOSED */
export const parseCsvRows = (text: string, delimiter: string, maxRows = -1): string[][] =>
  parse(text, {
    delimiter,
    record_delimiter: '\n',
    relax_column_count: true,
    relax_quotes: true,
    // Skip whitespace before a quote, except in tab-delimited files, where trimming would remove delimiters.
    ltrim: delimiter !== '\t',
    to: maxRows,
  });

/** Null if the line is neither a header nor a page view. @throws AppError USAGE if a header lacks or repeats a required column */
export function detectInputFormat(line: string, lineNumber: number): 'bars' | CsvLayout | null {
  if (line.length > MAX_LINE_LENGTH) return null;
  if (LOG_LINE_OR_JSON.test(line)) return 'bars';
  for (const delimiter of DELIMITERS) {
    if (delimiter === PIPE && isNativeFormat(line)) return 'bars';
    const cells = cellsOf(line, delimiter);
    const columns = columnsOf(cells, delimiter, lineNumber);
    if (columns !== null) return { delimiter, columns, header: cells, width: cells.length };
    if (isPageView(cells)) return { delimiter, columns: DEFAULT_COLUMNS, header: null, width: FIELDS.length };
  }
  return null;
}

/** True if every cell contains a letter, so the row may be a header whose column names were not recognized. */
export const couldBeCsvHeader = (line: string, { delimiter }: CsvLayout): boolean => {
  const cells = delimiter === PIPE ? [] : cellsOf(line, delimiter);
  return cells.length >= FIELDS.length && cells.every((cell) => /\p{L}/u.test(cell));
};

/** Finds a delimiter that splits the line into four or more fields; null if there is none, or the line has a pipe or is JSON. */
export function detectDelimiter(line: string): string | null {
  if (line.includes(PIPE) || line.length > MAX_LINE_LENGTH || /^\s*[{[]/.test(line)) return null;
  return DELIMITERS.find((delimiter) => cellsOf(line, delimiter).length >= FIELDS.length) ?? null;
}

/** Empty if the line has an unclosed quote. */
function cellsOf(line: string, delimiter: string): readonly string[] {
  try {
    return parseCsvRows(line, delimiter)[0] ?? [];
  } catch (error) {
    if (error instanceof CsvError) return [];
    throw error;
  }
}

function columnsOf(cells: readonly string[], delimiter: string, lineNumber: number): Columns | null {
  const fields = cells
    .map((cell) => cell.trim().toLowerCase())
    .map((name) => (Object.hasOwn(COLUMN_NAMES, name) ? COLUMN_NAMES[name] : undefined));
  const recognized = fields.filter((field) => field !== undefined);
  if (recognized.length < 2) return null;
  const invalid = FIELDS.find((field) => recognized.filter((each) => each === field).length !== 1);
  if (invalid === undefined)
    return {
      page: fields.indexOf('page'),
      clicks: fields.indexOf('clicks'),
      minutes: fields.indexOf('minutes'),
      like: fields.indexOf('like'),
    };
  // An incomplete header is not an error in pipe-delimited input, whose field order is fixed.
  if (delimiter === PIPE) return null;
  const quantity = recognized.includes(invalid) ? 'more than one' : 'no';
  throw new AppError('USAGE', `The header on line ${lineNumber} has ${quantity} "${invalid}" column.`, {
    todo: [`Name the columns ${FIELDS.join(', ')}, in any order. Other columns are ignored.`],
  });
}

/** Matches the pipe-delimited page-view format that fams-ops writes, which needs no CSV parsing. */
const isNativeFormat = (line: string): boolean => /^[^|]+\|\s*\d+\s*\|\s*[\d.]+(?:[eE][-+]?\d+)?\s*\|\s*(?:-1|0|1)\s*$/.test(line);

function isPageView(cells: readonly string[]): boolean {
  const [page = '', clicks = '', minutes = '', like = '', ...extra] = cells.map((cell) => cell.trim());
  return (
    page !== '' &&
    /^\d+$/.test(normalizeInteger(clicks)) &&
    /^[\d.,]*\d[\d.,]*(?:[eE][-+]?\d+)?$/.test(minutes) &&
    /^(?:-1|0|1)$/.test(normalizeInteger(like)) &&
    extra.every((cell) => cell === '')
  );
}

/** Converts "3.0" to "3": many tools export a column with empty cells as decimals. Other values are returned unchanged. */
export function normalizeInteger(cell: string): string {
  if (!/^-?\d+(?:[.,]\d{1,2})?(?:[eE]\+?\d{1,2})?$/.test(cell) || /^-?\d+$/.test(cell)) return cell;
  const value = Number(cell.replace(',', '.'));
  return Number.isSafeInteger(value) ? String(value) : cell;
}

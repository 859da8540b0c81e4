// Plain-text tables: aligned columns, two spaces apart, without borders.
import { sanitizeForTerminal, toSingleLine } from './sanitize.js';
import { stripStyleMarkers } from './style.js';

export function displayWidth(text: string): number {
  const shown = visible(text);
  // Most text is ASCII, and loading the Unicode tables takes longer than rendering the whole table.
  if (ASCII.test(shown)) return shown.length;
  let columns = 0;
  for (const { segment } of new Intl.Segmenter().segment(shown)) columns += WIDE.test(segment) ? 2 : 1;
  return columns;
}

const ASCII = /^[ -~]*$/;

const visible = (text: string): string => sanitizeForTerminal(stripStyleMarkers(text));

const WIDE = /^[\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}\p{Emoji_Presentation}\uFF01-\uFF60]/u;

const pad = (text: string, columns: number): string => text + ' '.repeat(Math.max(0, columns - displayWidth(text)));

/** The last column is not padded. Line breaks in cells are removed, so that each row is one line. */
export function formatTable(cells: readonly (readonly string[])[]): string {
  const rows = cells.map((row) => row.map(toSingleLine));
  const widths = rows.reduce<number[]>((max, row) => row.map((cell, i) => Math.max(max[i] ?? 0, displayWidth(cell))), []);
  const line = (row: readonly string[]): string =>
    row.map((cell, i) => (i === row.length - 1 ? cell : pad(cell, widths[i] ?? 0))).join('  ');
  return rows.map((row) => line(row).trimEnd()).join('\n');
}

/**
 * A table whose first column has arbitrarily long names. A name wider than half the terminal would push the other columns off the screen,
 * so it gets its own line above the rest of its row.
 * @param columns terminal width; 0 never splits a row
 */
export function formatTableWithLongNames(rows: readonly (readonly string[])[], columns: number): string {
  const isLong = ([name = '']: readonly string[]): boolean => columns > 0 && displayWidth(toSingleLine(name)) > columns / 2;
  const lines = formatTable(rows.map((row) => (isLong(row) ? ['', ...row.slice(1)] : row))).split('\n');
  return rows.flatMap((row, i) => [...(isLong(row) ? [toSingleLine(row[0] ?? '')] : []), lines[i] ?? '']).join('\n');
}

/** Truncates a line to the terminal width, because a wrapped line would break redrawing in place. */
export function truncateToWidth(text: string, columns: number): string {
  if (displayWidth(text) <= columns) return text;
  const plain = [...new Intl.Segmenter().segment(visible(text))].map(({ segment }) => segment);
  while (plain.length > 0 && displayWidth(plain.join('')) > columns - 1) plain.pop();
  return `${plain.join('')}…`;
}

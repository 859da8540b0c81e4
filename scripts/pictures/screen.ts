// Emulates a terminal and returns its screen as lines of styled text.
import xterm, { type IBufferCell } from '@xterm/headless';

export const COLUMNS = 100;
export const ROWS = 24;

/** A run of text in one style. */
export interface Span {
  readonly column: number;
  readonly text: string;
  /** ANSI colour number from 0 to 15, or null for the default colour. */
  readonly colour: number | null;
  readonly bold: boolean;
  readonly dim: boolean;
}

/** One line of the screen; an empty line has no spans. */
export type Line = readonly Span[];

export class Screen {
  private readonly terminal = new xterm.Terminal({ cols: COLUMNS, rows: ROWS, scrollback: 0, allowProposedApi: true });

  write(output: string): Promise<void> {
    return new Promise((resolve) => this.terminal.write(output, resolve));
  }

  lines(): readonly Line[] {
    return Array.from({ length: ROWS }, (_, row) => this.line(row));
  }

  private line(row: number): Line {
    const buffer = this.terminal.buffer.active;
    const cells = buffer.getLine(buffer.baseY + row);
    const spans: Span[] = [];
    for (let column = 0; column < COLUMNS; column += 1) {
      const cell = cells?.getCell(column);
      const text = cell?.getChars() ?? '';
      if (cell === undefined || text.trim() === '') continue;
      const last = spans.at(-1);
      const gap = last === undefined ? 0 : column - last.column - last.text.length;
      const style = styleOf(cell);
      // A single space stays within a span; a longer gap separates table columns.
      if (last !== undefined && gap <= 1 && sameStyle(last, style)) {
        spans[spans.length - 1] = { ...last, text: last.text + ' '.repeat(gap) + text };
      } else spans.push({ column, text, ...style });
    }
    return spans;
  }
}

type Style = Pick<Span, 'colour' | 'bold' | 'dim'>;

const styleOf = (cell: IBufferCell): Style => ({
  colour: cell.isFgPalette() ? cell.getFgColor() : null,
  bold: cell.isBold() !== 0,
  dim: cell.isDim() !== 0,
});

const sameStyle = (a: Style, b: Style): boolean => a.colour === b.colour && a.bold === b.bold && a.dim === b.dim;

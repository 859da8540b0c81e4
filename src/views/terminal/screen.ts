import { terminalWidthOf, isTerminal, printResult, terminalHeightOf, redrawScreen } from './terminal.js';

export interface TerminalScreen {
  readonly columns: number;
  readonly rows: number;
  show(text: string): void;
}

/** Full-screen output, redrawn in place; null if stdout is not a terminal. Without cursor control, updates are appended instead. */
export function createTerminalScreen(env: NodeJS.ProcessEnv): TerminalScreen | null {
  if (!isTerminal('stdout')) return null;
  const hasCursorControl = env['TERM'] !== 'dumb' && env['TERM'] !== undefined;
  return {
    get columns() {
      return terminalWidthOf('stdout');
    },
    get rows() {
      return hasCursorControl ? terminalHeightOf('stdout') : 0;
    },
    show: (text) => {
      if (hasCursorControl) redrawScreen(text);
      else printResult(`${text}\n\n`);
    },
  };
}

// Progress redrawn in place on a terminal's stderr. A timer keeps redrawing, so that a long step does not look hung.
import { sanitizeLine } from '../terminal/sanitize.js';
import { truncateToWidth } from '../terminal/table.js';
import * as terminal from '../terminal/terminal.js';
import { ProgressModel } from './model.js';
import type { ProgressDisplay } from './progress.js';

/** Progress redraw interval. A step that finishes sooner is never shown. */
const REDRAW_MS = 500;

type Screen = Pick<typeof terminal, 'terminalWidthOf' | 'keepProgressOnScreen' | 'printNote' | 'redrawProgress'>;

export function createLiveProgressDisplay({
  terminalWidthOf,
  keepProgressOnScreen,
  printNote,
  redrawProgress,
}: Screen = terminal): ProgressDisplay {
  let model = new ProgressModel(() => performance.now());
  const draw = (): void => {
    const columns = terminalWidthOf('stderr') || 80;
    redrawProgress(model.lines().map((line) => truncateToWidth(sanitizeLine(line), columns - 1)));
  };
  /** Stops the progress display: the final stage list stays on the screen, and the temporary status lines are erased. */
  const close = (): void => {
    if (model.hasStages) draw();
    else redrawProgress([]);
    keepProgressOnScreen();
    model = new ProgressModel(() => performance.now());
  };
  const timer = setInterval(draw, REDRAW_MS).unref();
  return {
    sink: (event) => {
      if (event.kind === 'note') {
        printNote(event.text);
        return;
      }
      model.apply(event);
      // Reset, so that a following run or live view does not draw these stages again.
      if (event.kind === 'run-ends') close();
    },
    end: () => {
      clearInterval(timer);
      close();
    },
  };
}

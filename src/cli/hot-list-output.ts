// Streams the hot list: redrawn in place on a terminal, otherwise printed once per batch.
import type { HotListResult } from '../features/streaming/flows/hot/reader.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { formatHotList } from '../features/streaming/views/hot.js';
import type { TerminalScreen } from '../views/terminal/screen.js';
import { printNote, printResult } from '../views/terminal/terminal.js';
import { interruptState } from './signals.js';

interface HotListOutput {
  readonly once: boolean;
  /** The screen on which the page ranking is redrawn in place; null if each ranking is printed as plain text. */
  readonly terminal: TerminalScreen | null;
  readonly quiet: boolean;
  /** Formats the hot list for plain output, used when `terminal` is null. */
  readonly line: (cluster: string, list: HotListResult, previous: HotListResult | null) => string;
}

const EXIT_HINT = 'Press Ctrl-C to exit. The streaming job keeps running.';

export async function streamHotList(flow: FlowOptions, { once, terminal, quiet, line }: HotListOutput): Promise<Outcome<HotListResult>> {
  if (!once) interruptState.markReadOnly();
  const { hot } = await import('../features/streaming/flows/hot.js');
  let previous: HotListResult | null = null;
  let latest: HotListResult | null = null;
  let failure: string | null = null;
  const draw = (): void => {
    if (latest !== null) terminal?.show(`${formatHotList(latest, previous, failure)}\n\n${EXIT_HINT}`);
  };
  return hot({
    ...flow,
    once,
    onList: (cluster, list) => {
      previous = latest;
      latest = list;
      if (terminal !== null) draw();
      else if (!once) printResult(line(cluster, list, previous));
    },
    onError: (reason) => {
      if (reason === failure) return;
      failure = reason;
      if (terminal !== null) draw();
      else if (reason !== null && !quiet) printNote(reason);
    },
  });
}

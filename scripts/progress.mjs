// Progress of a build step on stderr: one line that is redrawn on a terminal, and an occasional line elsewhere.
const LOG_INTERVAL_MS = 5000;
const ERASE_PREVIOUS_LINE = '\x1b[A\x1b[K';

/** @param {{ isTTY?: boolean, write: (text: string) => unknown }} stream */
export function createProgress(stream = process.stderr, env = process.env) {
  const canRedraw = stream.isTTY === true && env.TERM !== 'dumb';
  /** When the last line was written, if it was a detail. */
  let loggedAt = null;
  return {
    log: (text) => {
      stream.write(`${text}\n`);
      loggedAt = null;
    },
    detail: (text) => {
      if (loggedAt !== null && !canRedraw && performance.now() - loggedAt < LOG_INTERVAL_MS) return;
      // A redrawn line ends with a newline too, so that the next step's output needs no clean-up.
      stream.write(`${loggedAt !== null && canRedraw ? ERASE_PREVIOUS_LINE : ''}  ${text}\n`);
      loggedAt = performance.now();
    },
  };
}

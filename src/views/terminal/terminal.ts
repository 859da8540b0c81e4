// The only module that writes to stdout (results) and stderr (everything else). Output to a terminal is sanitized; output to a pipe or file
// is not. A failing stream never aborts a step: unwritable notes are dropped, and an unwritable result is reported at the end.
import { closeSync, fstatSync, openSync, writeSync } from 'node:fs';
import { isatty } from 'node:tty';
import { styleText } from 'node:util';
import { AppError } from '../../errors/app-error.js';
import { indentContinuationLines, sanitizeForTerminal, sanitizeKeepingColours } from './sanitize.js';
import { addStyleMarkers, styleMarkersToAnsi, type TextStyle } from './style.js';

type StreamName = 'stdout' | 'stderr';
type WriteCallback = (error?: Error | null) => void;

const closeListeners = new Set<() => void>();
const closed = { stdout: false, stderr: false };
let failure: AppError | null = null;

/** A closed pipe (`| head -1`) or terminal is not an error: later writes are dropped and listeners are notified. */
const isClosedByReader = ({ code }: NodeJS.ErrnoException, name: StreamName): boolean =>
  code === 'EPIPE' || code === 'ERR_STREAM_DESTROYED' || code === 'ECONNRESET' || (code === 'EIO' && process[name].isTTY);

function onStreamError(name: StreamName, error: NodeJS.ErrnoException): void {
  if (closed[name]) return;
  closed[name] = true;
  if (name === 'stderr') return;
  if (!isClosedByReader(error, name))
    failure = new AppError('OUTPUT_FAILED', `Could not write the result to standard output: ${error.message}`, {
      todo: ['Free up space at the destination or redirect the output elsewhere, then run the command again.'],
      cause: error,
    });
  for (const listener of closeListeners) listener();
}

/** Replaces the error handlers of stdout and stderr, including oclif's, which exits the process immediately. */
export function installStdioErrorHandlers(): void {
  for (const name of ['stdout', 'stderr'] as const) {
    process[name].removeAllListeners('error');
    process[name].on('error', (error: NodeJS.ErrnoException) => onStreamError(name, error));
  }
  process.on('exit', closeDisconnectedTtys);
}

const terminals = [0, 1, 2].filter((fd) => isatty(fd));

/** Reopens disconnected TTYs on /dev/null. Otherwise Node dumps core at exit, when it tries to restore their terminal settings. */
export function closeDisconnectedTtys(): void {
  for (const fd of terminals.filter((terminal) => !isatty(terminal))) {
    try {
      closeSync(fd);
      // open() reuses the lowest free descriptor, which is the one just closed.
      openSync('/dev/null', 'r+');
    } catch {
      // The descriptor is already closed, so Node skips it when restoring TTY settings at exit.
    }
  }
}

/** The error that prevented writing the result; null if there was none or the reader closed the stream. */
export const stdoutWriteError = (): AppError | null => failure;

export async function flushOutput(): Promise<void> {
  for (const name of ['stdout', 'stderr'] as const)
    if (process[name].writableLength > 0) await new Promise<void>((resolve) => write[name]('', () => resolve()));
}

export function onStdoutClosed(listener: () => void): void {
  closeListeners.add(listener);
}

/** The original write functions, before installTerminalSanitizer replaces them. */
const write = { stdout: process.stdout.write.bind(process.stdout), stderr: process.stderr.write.bind(process.stderr) };

/** Sanitizes what libraries write to a terminal (oclif's help and warnings), keeping colors. This module's own writes bypass it. */
export function installTerminalSanitizer(): void {
  for (const to of ['stdout', 'stderr'] as const) {
    if (!isTerminal(to)) continue;
    process[to].write = (chunk: string | Uint8Array, encoding?: BufferEncoding | WriteCallback, done?: WriteCallback): boolean => {
      const text = sanitizeKeepingColours(typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString('utf8'));
      return typeof encoding === 'function' ? write[to](text, encoding) : write[to](text, encoding, done);
    };
  }
}

const render = (to: StreamName, text: string): string => styleMarkersToAnsi(text, isTerminal(to) ? sanitizeForTerminal : (piece) => piece);

/** Number of progress lines at the bottom of the terminal. Any other output erases them first. */
let progressLines = 0;
/** Progress is not drawn while a prompt is pending. */
let isPrompting = false;

const eraseSequence = (): string => (progressLines > 0 ? `\u001b[${progressLines}A\u001b[0J` : '');

/** @returns false if the caller should wait for the stream to drain */
function put(name: StreamName, content: string | Uint8Array): boolean {
  if (closed[name]) return true;
  if (progressLines > 0 && isTerminal(name)) {
    const erased = eraseSequence();
    progressLines = 0;
    put('stderr', erased);
  }
  const { fd } = process[name];
  if (!isFile(name, fd)) return write[name](content);
  try {
    writeFully(fd, typeof content === 'string' ? Buffer.from(content) : content);
  } catch (error) {
    onStreamError(name, error instanceof Error ? error : new Error(String(error)));
  }
  return true;
}

/** A nearly full disk causes a short write without an error, which Node's own stream does not retry. */
function writeFully(fd: number, bytes: Uint8Array): void {
  for (let from = 0; from < bytes.length;) from += writeSync(fd, bytes, from);
}

const files: Partial<Record<StreamName, boolean>> = {};

function isFile(name: StreamName, fd: number): boolean {
  return (files[name] ??= ((): boolean => {
    if (process[name].isTTY) return false;
    try {
      const stat = fstatSync(fd);
      return stat.isFile() || stat.isCharacterDevice();
    } catch {
      return false;
    }
  })());
}

export function printResult(text: string): void {
  put('stdout', render('stdout', text.endsWith('\n') ? text : `${text}\n`));
}

/** Streaming decoders, because a chunk may end in the middle of a character. */
const decoders = { stdout: new TextDecoder(), stderr: new TextDecoder() };

/** Forwards another program's output with backpressure: unchanged to a pipe, sanitized to a terminal. */
export async function forwardProcessOutput(to: StreamName, bytes: Uint8Array): Promise<void> {
  const stream = process[to];
  if (put(to, isTerminal(to) ? sanitizeForTerminal(decoders[to].decode(bytes, { stream: true })) : bytes)) return;
  await new Promise<void>((resolve) => {
    const resume = (): void => {
      stream.off('drain', resume);
      stream.off('error', resume);
      resolve();
    };
    stream.on('drain', resume);
    stream.on('error', resume);
  });
}

const CONTINUATION = '    | ';

/** Prints each argument as a line on stderr. Extra lines within an argument get a `|` prefix, so they cannot pass as fams-ops output. */
export function printNote(...lines: readonly string[]): void {
  put('stderr', render('stderr', lines.map((line) => `${indentContinuationLines(line, CONTINUATION)}\n`).join('')));
}

/** Moves the cursor home, overwrites each line and clears the rest. This avoids flicker and leaves no old text. */
export function redrawScreen(text: string): void {
  put('stdout', `\u001b[H${render('stdout', text).replaceAll('\n', '\u001b[K\n')}\u001b[K\n\u001b[J`);
}

export function redrawProgress(lines: readonly string[]): void {
  if (isPrompting || progressLines + lines.length === 0) return;
  const back = eraseSequence();
  progressLines = 0;
  put('stderr', back + render('stderr', lines.map((line) => `${line}\n`).join('')));
  progressLines = lines.length;
}

export function keepProgressOnScreen(): void {
  progressLines = 0;
}

export function setProgressPaused(hold: boolean): void {
  isPrompting = hold;
}

/** Writes readline's output unsanitized: a sanitized prompt, the user's keystrokes and cursor movements. */
export function writePromptOutput(keys: Uint8Array | string): void {
  put('stderr', keys);
}

export const isTerminal = (to: StreamName): boolean => process[to].isTTY;

/** Terminal width; 0 if the stream is not a terminal. */
export const terminalWidthOf = (to: StreamName): number => (isTerminal(to) ? process[to].columns : 0);
export const terminalHeightOf = (to: StreamName): number => (isTerminal(to) ? process[to].rows : 0);

/** Applies the style only if the stream supports colors. */
export const colorize = (to: StreamName, style: TextStyle, text: string): string =>
  styleText(style, 'x', { stream: process[to] }) === 'x' ? text : addStyleMarkers(style, text);

/** Whether progress can be redrawn in place rather than printed line by line. */
export const canRedrawProgress = (env: NodeJS.ProcessEnv): boolean =>
  isTerminal('stderr') && env['TERM'] !== 'dumb' && env['CI'] === undefined;

// Runs one script in one shell and produces exactly one result.
import type { Writable } from 'node:stream';
import { whenAborted } from '../../util/signals.js';
import type { ScriptOutputChunk } from '../../model/session.js';
import type { Pausable } from './chunk-queue.js';
import type { ShellNotStarted, Shell, ShellExitResult } from './transport.js';
import { SCRIPT_BEGIN_MARKER, SHELL_READY_MARKER } from './shell-text.js';

/** Result of running a script on a host. `refused` means that the script never started. */
export type ScriptExecutionResult =
  ShellExitResult | ShellNotStarted | { readonly kind: 'timed-out'; readonly afterMs: number } | { readonly kind: 'aborted' };

export interface ScriptExecutionOptions {
  /** Timeout, measured from when the shell is ready; null for a script that may run indefinitely. */
  readonly deadlineMs: number | null;
  /** Timeout for the login shell to become ready. */
  readonly readyMs: number;
  readonly signal?: AbortSignal | undefined;
  /** The callback may pause or stop `source`. */
  readonly onOutput: (stream: ScriptOutputChunk['stream'], bytes: Buffer, source: ScriptExecution) => void;
  /** Called when the script starts. From then on, the caller is responsible for writing and closing its stdin. */
  readonly onBegin?: (stdin: Writable, execution: ScriptExecution) => void;
}

/** Maximum number of bytes that shell startup files may print on each stream. */
const MAX_NOISE = 1 << 20;
/** How long to wait for a script to stop after its stdin is closed. session-watch.sh kills the script after two seconds. */
const STOP_GRACE_MS = 5000;

export class ScriptExecution implements Pausable {
  readonly result: Promise<ScriptExecutionResult>;
  private readonly text: string;
  private readonly options: ScriptExecutionOptions;
  private readonly stdout = new ShellStartupOutputFilter(SHELL_READY_MARKER);
  private readonly stderr = new ShellStartupOutputFilter(SCRIPT_BEGIN_MARKER);
  private settle: ((result: ScriptExecutionResult) => void) | undefined;
  private shell: Shell | undefined;
  private timer: NodeJS.Timeout;
  /** The result to report because the script was stopped early. It overrides the exit status that the shell returns afterwards. */
  private forcedResult: ScriptExecutionResult | undefined;

  constructor(start: () => Promise<Shell | ShellNotStarted>, text: string, options: ScriptExecutionOptions) {
    this.text = text;
    this.options = options;
    this.result = new Promise((resolve) => (this.settle = resolve));
    this.timer = setTimeout(() => this.stop(this.notReady()), this.readyMs);
    whenAborted(options.signal, this.onAbort);
    if (options.signal?.aborted) this.onAbort();
    else void start().then((shell) => ('kind' in shell ? this.end(shell) : this.attach(shell)));
  }

  /** Restarts the timeout. Call this on progress. */
  resetTimeout(): void {
    if (this.forcedResult === undefined && this.settle !== undefined) this.timer.refresh();
  }

  pause(): void {
    this.shell?.stdout.pause();
    this.shell?.stderr.pause();
  }

  resume(): void {
    this.shell?.stdout.resume();
    this.shell?.stderr.resume();
  }

  /** Stops the script by closing its stdin, and waits for it to exit. The script can outlive this only if the connection is down. */
  stop(result: ScriptExecutionResult): void {
    if (this.forcedResult !== undefined || this.settle === undefined) return;
    this.forcedResult = result;
    clearTimeout(this.timer);
    if (this.shell === undefined) {
      this.end(result);
      return;
    }
    this.resume();
    this.shell.stdin.end();
    this.timer = setTimeout(() => this.end(result), STOP_GRACE_MS);
  }

  /** Finishes immediately without waiting for the host, because a script with endless output would never exit. */
  abandon(result: ScriptExecutionResult): void {
    if (this.settle === undefined) return;
    this.forcedResult ??= result;
    this.end(result);
  }

  private get readyMs(): number {
    return Math.min(this.options.readyMs, this.options.deadlineMs ?? Infinity);
  }

  private attach(shell: Shell): void {
    if (this.settle === undefined) {
      shell.abandon();
      return;
    }
    this.shell = shell;
    shell.stdout.on('data', (chunk: Buffer) => {
      const wasReady = this.stdout.markerSeen;
      this.emitOutput('stdout', this.stdout.filter(chunk));
      if (!wasReady && this.stdout.markerSeen) this.onReady(shell);
      this.limitNoise(this.stdout);
    });
    shell.stderr.on('data', (chunk: Buffer) => {
      const hadBegun = this.stderr.markerSeen;
      this.emitOutput('stderr', this.stderr.filter(chunk));
      if (!hadBegun && this.stderr.markerSeen) this.options.onBegin?.(shell.stdin, this);
      this.limitNoise(this.stderr);
    });
    // Ignore write errors after the shell has exited; its exit status is the error to report.
    shell.stdin.on('error', () => undefined);
    void shell.ended.then((ended) => this.onEnded(ended));
  }

  private limitNoise({ markerSeen, length }: ShellStartupOutputFilter): void {
    if (markerSeen || length <= MAX_NOISE) return;
    const reason = `the login shell printed more than ${MAX_NOISE >> 20} MiB before the script started; check its startup files (.bashrc, .profile, .cshrc)`;
    this.abandon({ kind: 'refused', reason: `${reason}${this.noiseSuffix()}` });
  }

  private onReady({ stdin }: Shell): void {
    if (this.forcedResult !== undefined) return;
    const { deadlineMs } = this.options;
    clearTimeout(this.timer);
    if (deadlineMs !== null) this.timer = setTimeout(() => this.stop({ kind: 'timed-out', afterMs: deadlineMs }), deadlineMs);
    stdin.write(this.text);
  }

  private onEnded(ended: ShellExitResult | ShellNotStarted): void {
    if (ended.kind === 'exit' && !this.stdout.markerSeen) {
      const reason = `the login shell exited with status ${ended.code} before starting /bin/sh${this.noiseSuffix()}`;
      this.end({ kind: 'refused', reason, startupOutput: this.startupOutput });
      return;
    }
    // The shell could not parse the script, so its error message is the only output.
    if (!this.stderr.markerSeen) this.emitOutput('stderr', Buffer.from(this.stderr.noise));
    this.end(ended);
  }

  private notReady(): ShellNotStarted {
    const reason =
      this.shell === undefined
        ? `no session was opened within ${seconds(this.readyMs)}`
        : `the login shell was not ready within ${seconds(this.readyMs)}; a startup file (.bashrc, .profile, .cshrc) may be waiting for input${this.noiseSuffix()}`;
    return { kind: 'refused', reason };
  }

  private get startupOutput(): string {
    return `${this.stdout.noise}\n${this.stderr.noise}`.trim().slice(-300);
  }

  private noiseSuffix(): string {
    return this.startupOutput === '' ? '' : `; output: ${this.startupOutput}`;
  }

  private emitOutput(stream: ScriptOutputChunk['stream'], bytes: Buffer): void {
    if (bytes.length > 0) this.options.onOutput(stream, bytes, this);
  }

  private readonly onAbort = (): void => this.stop({ kind: 'aborted' });

  private end(result: ScriptExecutionResult): void {
    clearTimeout(this.timer);
    this.options.signal?.removeEventListener('abort', this.onAbort);
    // Close the shell even after a normal exit, because some of its streams may still be open.
    this.shell?.abandon();
    this.settle?.(this.forcedResult ?? result);
    this.settle = undefined;
  }
}

const seconds = (ms: number): string => `${ms / 1000} s`;

/** How much output of the shell startup files to keep for error messages. */
const NOISE_TAIL_BYTES = 2048;

/** Separates the output of shell startup files from the script's output, which starts after a marker line. */
export class ShellStartupOutputFilter {
  markerSeen = false;
  /** Number of bytes that the shell startup files printed before the marker line. */
  length = 0;
  private readonly marker: Buffer;
  private before = Buffer.alloc(0);

  constructor(marker: string) {
    this.marker = Buffer.from(`${marker}\n`);
  }

  /** Returns the part of `chunk` that follows the marker. */
  filter(chunk: Buffer): Buffer {
    if (this.markerSeen) return chunk;
    this.length += chunk.length;
    const all = Buffer.concat([this.before, chunk]);
    const at = all.indexOf(this.marker);
    this.markerSeen = at >= 0;
    this.before = Buffer.from((this.markerSeen ? all.subarray(0, at) : all).subarray(-NOISE_TAIL_BYTES));
    return this.markerSeen ? all.subarray(at + this.marker.length) : Buffer.alloc(0);
  }

  /** The last bytes that the shell startup files printed before the marker line, or so far if that line has not arrived. */
  get noise(): string {
    return this.before.toString('utf8');
  }
}

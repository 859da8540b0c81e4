// A host script whose output is read on demand, so that memory does not grow with the size of a checkpoint.
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import type { ScriptOutputChunk, StreamedScriptOutcome } from '../../../../model/session.js';
import { combineAbortSignals } from '../../../../util/signals.js';
import { checkpointError, type HostAccess } from './read.js';

const IDLE_MS = 600_000;
const MAX_STDERR_CHARS = 4000;

interface Invocation {
  readonly script: string;
  readonly args: readonly string[];
  readonly input: AsyncIterable<Uint8Array>;
  /** Follows "could not". */
  readonly step: string;
}

/** The caller must `close` it. */
export class ScriptStream {
  private readonly access: HostAccess;
  private readonly step: string;
  private readonly chunks: AsyncIterator<ScriptOutputChunk, StreamedScriptOutcome, undefined>;
  private readonly idle = new AbortController();
  private readonly timer = setTimeout(() => this.idle.abort(), IDLE_MS);
  private buffered: Buffer = Buffer.alloc(0);
  private stderr = '';
  private inputFailure: Error | undefined;

  constructor(access: HostAccess, { script, args, input, step }: Invocation) {
    this.access = access;
    this.step = step;
    const options = { signal: combineAbortSignals(access.signal, this.idle.signal), input: this.watch(input) };
    const output = access.session.follow(loadRemoteScript(script), args, options);
    this.chunks = output[Symbol.asyncIterator]();
  }

  async line(): Promise<string> {
    const parts: Buffer[] = [];
    for (let end = -1; end < 0;) {
      await this.requireOutput();
      end = this.buffered.indexOf('\n');
      parts.push(this.take(end < 0 ? Infinity : end + 1));
    }
    return Buffer.concat(parts).toString().slice(0, -1);
  }

  async *bytes(count: number): AsyncGenerator<Buffer> {
    for (let left = count; left > 0;) {
      await this.requireOutput();
      const chunk = this.take(left);
      left -= chunk.length;
      yield chunk;
    }
  }

  /** Discards the remaining output. @throws AppError unless the script succeeds */
  async finish(): Promise<void> {
    while (await this.fill()) this.take(Infinity);
  }

  async close(): Promise<void> {
    clearTimeout(this.timer);
    await this.chunks.return?.();
  }

  private take(count: number): Buffer {
    const chunk = this.buffered.subarray(0, count);
    this.buffered = this.buffered.subarray(chunk.length);
    return chunk;
  }

  private async requireOutput(): Promise<void> {
    if (!(await this.fill()))
      throw checkpointError(this.access, `${this.access.session.host} could not ${this.step}: its output has ended early`);
  }

  /** @returns false once the script has succeeded */
  private async fill(): Promise<boolean> {
    while (this.buffered.length === 0) {
      const next = await this.chunks.next();
      this.timer.refresh();
      if (next.done === true) {
        if (this.inputFailure !== undefined) throw this.inputFailure;
        const end = this.idle.signal.aborted ? ({ kind: 'timed-out', afterMs: IDLE_MS } as const) : next.value;
        requireScriptSuccess(this.access.session, { ...end, stdout: '', stderr: this.stderr, truncated: false }, this.step);
        return false;
      }
      const { stream, bytes } = next.value;
      const chunk = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
      if (stream === 'stdout') this.buffered = chunk;
      else this.stderr = (this.stderr + chunk.toString()).slice(-MAX_STDERR_CHARS);
    }
    return true;
  }

  /** The session only closes stdin if the input fails. */
  private async *watch(input: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    try {
      for await (const chunk of input) {
        this.timer.refresh();
        yield chunk;
      }
    } catch (error) {
      this.inputFailure = error instanceof Error ? error : new Error(String(error));
    }
  }
}

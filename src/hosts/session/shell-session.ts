// HostSession on top of a Transport, so that scripts, uploads and TCP connections behave the same over SSH and locally.
import type { Duplex, Writable } from 'node:stream';
import { AppError } from '../../errors/app-error.js';
import type {
  ScriptOutputChunk,
  StreamedScriptOutcome,
  StreamScriptOptions,
  HostSession,
  FileUploadOptions,
  RunScriptOptions,
  ScriptOutcome,
} from '../../model/session.js';
import { maskSparkSecrets } from '../../util/spark-secret.js';
import { OutputBuffer } from './capture.js';
import { OutputChunkQueue } from './chunk-queue.js';
import { tcpConnectError } from '../ssh/dial-error.js';
import { ScriptExecution, type ScriptExecutionResult, type ScriptExecutionOptions } from './execution.js';
import type { HostTransport, TcpConnectOptions } from './transport.js';
import { buildShellStdin, START_SHELL_COMMAND, type ScriptInvocation } from './shell-text.js';
import { sudoShellCommand, type RunAs } from './run-as.js';
import { Semaphore } from './semaphore.js';
import { connectionLost, loadRemoteScript, scriptNotStarted } from './scripts.js';
import { uploadFile } from './upload.js';
import { once } from 'node:events';

/** sshd allows 10 sessions per connection by default (MaxSessions); hardened servers allow fewer. */
const MAX_SESSIONS = 2;
/** Timeout for waiting for a free SSH session slot. Running scripts have their own timeouts. */
const SESSION_WAIT_MS = 300_000;
const MAX_OUTPUT = 1 << 20;

export class ShellSession implements HostSession {
  readonly host: string;
  readonly sudoUser: string | undefined;
  private readonly transport: HostTransport;
  private readonly readyMs: number;
  private readonly shellCommand: string;
  private readonly slots = new Semaphore(MAX_SESSIONS);

  /** @param readyMs timeout for the login shell to become ready */
  constructor(host: string, transport: HostTransport, readyMs: number, runAs?: RunAs) {
    this.host = host;
    this.transport = transport;
    this.readyMs = readyMs;
    this.sudoUser = runAs?.login;
    this.shellCommand = runAs === undefined ? START_SHELL_COMMAND : sudoShellCommand(runAs.account);
  }

  get label(): string {
    return this.transport.label;
  }

  get lost(): string | undefined {
    return this.transport.lost;
  }

  async run(script: string, args: readonly string[], options: RunScriptOptions): Promise<ScriptOutcome> {
    const { deadlineMs, signal, env, maxOutput = MAX_OUTPUT, stopWhenFull = false, encoding } = options;
    const output = { stdout: new OutputBuffer(maxOutput), stderr: new OutputBuffer(maxOutput) };
    const started = await this.begin(
      { script, args, input: 'none', ...(env !== undefined && { env }) },
      {
        deadlineMs,
        signal,
        onOutput: (stream, bytes, execution) => {
          output[stream].add(bytes);
          if (stopWhenFull && output[stream].truncated) execution.abandon({ kind: 'aborted' });
        },
      },
    );
    const result = started instanceof ScriptExecution ? await started.result : started;
    const truncated = output.stdout.truncated || output.stderr.truncated;
    // Many scripts quote a job's log or its last error. Only one is meant to print secrets.
    const stdout = output.stdout.text(encoding);
    const masked = script === loadRemoteScript('secret') ? stdout : maskSparkSecrets(stdout);
    return { ...result, stdout: masked, stderr: maskSparkSecrets(output.stderr.text()), truncated };
  }

  put(from: string, to: string, options: FileUploadOptions): Promise<void> {
    return uploadFile({ host: this.host, begin: (text, execOptions) => this.begin(text, execOptions) }, from, to, options);
  }

  async *follow(
    script: string,
    args: readonly string[],
    { signal, env, input }: StreamScriptOptions,
  ): AsyncGenerator<ScriptOutputChunk, StreamedScriptOutcome> {
    const queue = new OutputChunkQueue();
    const started = await this.begin(
      { script, args, input: input === undefined ? 'none' : 'payload', ...(env !== undefined && { env }) },
      {
        deadlineMs: null,
        signal,
        onOutput: (stream, bytes, source) => queue.add({ stream, bytes }, source),
        ...(input !== undefined && { onBegin: (stdin) => void pipeToStdin(input, stdin) }),
      },
    );
    if (started instanceof ScriptExecution) {
      try {
        void started.result.then(() => queue.end());
        yield* queue.read(started);
      } finally {
        started.stop({ kind: 'aborted' });
      }
    }
    const result = started instanceof ScriptExecution ? await started.result : started;
    if (result.kind === 'lost') throw connectionLost(this.host, 'while streaming output', result.reason);
    if (result.kind === 'refused') throw scriptNotStarted(this.host, 'stream output', result.reason);
    return result.kind === 'exit' ? result : { kind: 'aborted' };
  }

  async dial(address: string, port: number, options: TcpConnectOptions): Promise<Duplex> {
    try {
      return await this.transport.connectTo(address, port, options);
    } catch (error) {
      throw error instanceof AppError ? error : tcpConnectError(this.host, address, port, error);
    }
  }

  close(): void {
    this.transport.close();
  }

  /** Starts the script, or returns a failure result if it could not be started. */
  private async begin(
    text: ScriptInvocation,
    options: Omit<ScriptExecutionOptions, 'readyMs'>,
  ): Promise<ScriptExecution | ScriptExecutionResult> {
    const shellInput = buildShellStdin(text);
    if (this.transport.lost !== undefined) return { kind: 'lost', reason: this.transport.lost };
    const release = await this.slots.acquire({ deadlineMs: SESSION_WAIT_MS, signal: options.signal });
    if (release === undefined) {
      if (options.signal?.aborted) return { kind: 'aborted' };
      return { kind: 'refused', reason: `${MAX_SESSIONS} other scripts are still running on the host` };
    }
    const execution = new ScriptExecution(() => this.transport.startShell(this.shellCommand), shellInput, {
      ...options,
      readyMs: this.readyMs,
    });
    void execution.result.then(release);
    return execution;
  }
}

/** Pipes `from` into `to` with backpressure until either ends. Closes `to` even if `from` fails. Never rejects. */
async function pipeToStdin(from: AsyncIterable<Uint8Array>, to: Writable): Promise<void> {
  const closed = new AbortController();
  to.once('close', () => closed.abort());
  try {
    for await (const chunk of from) {
      if (to.destroyed || to.writableEnded) break;
      if (!to.write(chunk)) await once(to, 'drain', { signal: closed.signal });
    }
  } catch {
    // Ignore both causes: `from` reports its own read errors, and a write error means that the script has exited.
  } finally {
    to.end();
  }
}

// Runs many commands in one CLI process, because loading the modules takes most of the time of a short command.
import { fork, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import type { Readable } from 'node:stream';
import { CLI_PATH, type CliResult, type CliSandbox } from './cli-process.js';

const END_MARKER = randomUUID();
const END = new RegExp(`${END_MARKER}(\\d+)\\n$`);

/** Only for commands that end by themselves. Tests of signals, stdin, terminals, --debug and start-up need a process of their own. */
export class ResidentCli {
  readonly #sandbox: CliSandbox;
  #child: ChildProcess | undefined;
  #previous: Promise<unknown> = Promise.resolve();

  constructor(sandbox: CliSandbox) {
    this.#sandbox = sandbox;
  }

  /** Commands run one at a time, because they share the output streams and the exit code. */
  run(...args: readonly string[]): Promise<CliResult> {
    const result = this.#previous.then(() => this.#send(args));
    this.#previous = result.catch(() => undefined);
    return result;
  }

  stop(): void {
    this.#child?.kill('SIGKILL');
    this.#child = undefined;
  }

  async #send(args: readonly string[]): Promise<CliResult> {
    const { dir: cwd, env } = this.#sandbox;
    const child = (this.#child ??= fork(new URL('cli-loop.mjs', import.meta.url), [CLI_PATH, END_MARKER], {
      cwd,
      env,
      execArgv: [],
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    }));
    const outputs = Promise.all([readOutput(child.stdout), readOutput(child.stderr)]);
    child.send(args);
    const [stdout, stderr] = await outputs;
    if (stdout.code !== null) return { code: stdout.code, stdout: stdout.text, stderr: stderr.text };
    this.stop();
    throw new Error(`the CLI process died during "${args.join(' ')}": ${stderr.text}`);
  }
}

/** Reads the output of one command. The exit code is null if the stream ends first. */
function readOutput(stream: Readable | null): Promise<{ readonly text: string; readonly code: number | null }> {
  return new Promise((resolve) => {
    let text = '';
    const finish = (code: number | null): void => {
      stream?.off('data', onData).off('close', onClose);
      resolve({ text: text.replace(END, ''), code });
    };
    const onClose = (): void => finish(null);
    const onData = (chunk: string): void => {
      text += chunk;
      const code = END.exec(text)?.[1];
      if (code !== undefined) finish(Number(code));
    };
    if (stream?.readable === true) stream.setEncoding('utf8').on('data', onData).on('close', onClose);
    else onClose();
  });
}

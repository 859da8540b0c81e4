// Runs the built CLI as a child process in an empty home directory, and captures its output and exit code.
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const CLI_PATH = fileURLToPath(new URL('../../bin/run.js', import.meta.url));

export interface CliResult {
  /** The exit code as a shell reports it: 130 after SIGINT. */
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** The `--json` document. It has either `result` or `error`. */
export interface JsonDocument {
  readonly schemaVersion: number;
  readonly command: string;
  readonly cluster: string | null;
  readonly ok: boolean;
  readonly result?: Readonly<Record<string, unknown>>;
  readonly error?: { readonly code: string; readonly what: string; readonly todo: readonly string[]; readonly exitCode: number };
}

export interface CliProcess {
  readonly child: ChildProcessWithoutNullStreams;
  readonly ended: Promise<CliResult>;
  /** Resolves once stderr contains the text, and rejects if the process exits first. */
  readonly says: (text: string) => Promise<void>;
}

/** A temporary directory that is both the working directory and the home directory of the CLI. */
export class CliSandbox {
  readonly dir = mkdtempSync(join(tmpdir(), 'fams-cli-'));
  readonly env: NodeJS.ProcessEnv = { PATH: process.env['PATH'], TMPDIR: process.env['TMPDIR'], HOME: this.dir, LANG: 'C.UTF-8' };
  private readonly children = new Set<ChildProcessWithoutNullStreams>();

  /** @returns the name, for use as an argument */
  write(name: string, content: string | Buffer): string {
    writeFileSync(join(this.dir, name), content);
    return name;
  }

  run(...args: readonly string[]): Promise<CliResult> {
    return this.start(args).ended;
  }

  start(args: readonly string[], env: NodeJS.ProcessEnv = {}): CliProcess {
    return this.command([process.execPath, CLI_PATH, ...args], env);
  }

  /** Runs a bash script in which `"$@"` is the CLI with these arguments. */
  shell(script: string, ...args: readonly string[]): Promise<CliResult> {
    return this.command(['/bin/bash', '-c', script, 'sh', process.execPath, CLI_PATH, ...args]).ended;
  }

  /** Kills the processes that are still running, such as a dashboard whose test failed before it sent Ctrl-C. */
  killChildren(): void {
    for (const child of this.children) child.kill('SIGKILL');
  }

  remove(): void {
    this.killChildren();
    rmSync(this.dir, { recursive: true, force: true });
  }

  command([file = '', ...args]: readonly string[], extraEnv: NodeJS.ProcessEnv = {}): CliProcess {
    const child = spawn(file, args, { cwd: this.dir, env: { ...this.env, ...extraEnv } });
    this.children.add(child);
    child.once('exit', () => this.children.delete(child));
    child.stdin.end();
    let stdout = '';
    let stderr = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    const ended = new Promise<CliResult>((resolve, reject) => {
      child.once('error', reject);
      child.once('close', (code, signal) => resolve({ code: code ?? (signal === 'SIGINT' ? 130 : 137), stdout, stderr }));
    });
    const says = (text: string): Promise<void> =>
      new Promise((resolve, reject) => {
        const checkStderr = (): void => {
          if (stderr.includes(text)) resolve();
        };
        child.stderr.on('data', checkStderr);
        void ended.then(() => reject(new Error(`exited without printing "${text}": ${stderr}`)), reject);
        checkStderr();
      });
    return { child, ended, says };
  }
}

export const parseDocument = ({ stdout, stderr }: CliResult): JsonDocument => {
  try {
    return JSON.parse(stdout) as JsonDocument;
  } catch {
    throw new Error(`expected one JSON document: ${stdout}\n${stderr}`);
  }
};

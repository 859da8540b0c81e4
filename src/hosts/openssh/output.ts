// Reads the output of ssh processes, within limits of time and size.
import type { Readable } from 'node:stream';
import { whenAborted } from '../../util/signals.js';
import type { TcpConnectOptions } from '../session/transport.js';
import { SshServerMessages } from '../ssh/login/server-text.js';
import type { SshProcess } from './processes.js';

const MAX_LINE_LENGTH = 16 << 10;
const MAX_LINES = 2000;
/** A daemon that a ProxyCommand or `Match exec` has started may keep the streams open after ssh has exited. */
const DRAIN_MS = 1000;

export function onLines(stream: Readable, listener: (line: string) => void): void {
  let rest = '';
  stream.setEncoding('utf8').on('data', (text: string) => {
    const lines = `${rest}${text}`.split(/\r?\n/);
    rest = (lines.pop() ?? '').slice(-MAX_LINE_LENGTH);
    for (const line of lines) listener(line);
  });
  stream.once('end', () => listener(rest)).resume();
}

/** The returned array fills as the lines arrive. It keeps the last ones. */
export function collectLines(stream: Readable): readonly string[] {
  const lines: string[] = [];
  onLines(stream, (line) => {
    if (lines.push(line) > MAX_LINES) lines.shift();
  });
  return lines;
}

export const whenClosed = (stream: Readable): Promise<void> =>
  stream.closed ? Promise.resolve() : new Promise((resolve) => stream.once('close', () => resolve()));

/** Resolves when the process has exited and its output has been read. */
export async function drained(ssh: SshProcess): SshProcess['exited'] {
  const exit = await ssh.exited;
  const timer = setTimeout(() => setImmediate(() => ssh.kill()), DRAIN_MS);
  await Promise.all([ssh.stdout, ssh.stderr].map(whenClosed));
  clearTimeout(timer);
  return exit;
}

export interface SshOutput {
  readonly exit: number | null | Error;
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
}

/** Waits for a short command. At the deadline, or when aborted, it is killed and `exit` is null. */
export async function outputOf(ssh: SshProcess, { deadlineMs, signal }: TcpConnectOptions): Promise<SshOutput> {
  const stdout = collectLines(ssh.stdout);
  const stderr = collectLines(ssh.stderr);
  const killed = new AbortController();
  const kill = (): void => {
    killed.abort();
    ssh.kill();
  };
  const timer = setTimeout(kill, deadlineMs);
  whenAborted(signal, kill);
  ssh.stdin.end();
  const exit = await drained(ssh);
  clearTimeout(timer);
  signal?.removeEventListener('abort', kill);
  return { exit: killed.signal.aborted ? null : exit, stdout, stderr };
}

/** False for the lines that ssh prints only because fams-ops raises its log level, and for the frame around a warning. */
export const isForUser = (line: string): boolean =>
  !/^(debug\d: |OpenSSH_|Authenticated |Transferred: |Bytes per second|@+$|\s*$)/.test(line);

/** The messages that ssh would have printed on the terminal, as one short line. */
export function quoteSsh(lines: readonly string[]): string {
  const messages = new SshServerMessages();
  for (const line of lines.filter(isForUser)) messages.add(line);
  return messages.summary;
}

// Connects to an SSH server through the stdin and stdout of a ProxyCommand.
import { spawn } from 'node:child_process';
import { Duplex } from 'node:stream';
import { ConnectionFailure } from './socket-failure.js';
import { sanitizeToSingleLine } from './login/server-text.js';
import { signalProcessGroup, userShell } from './match-exec.js';
import type { ProxyCommand } from './config/entry.js';

export interface ProxiedConnection {
  readonly stream: Duplex;
  /** Describes the command's exit status and stderr; null while it is running and has printed no errors. */
  readonly describeFailure: () => string | null;
}

const STDERR_TAIL_LENGTH = 1000;
const STDERR_DISPLAY_LENGTH = 300;

/**
 * Runs the command in the user's shell, as ssh does, but detached: after Ctrl-C, fams-ops needs the connection to finish its current step.
 * @throws ConnectionFailure if the command cannot be started
 */
export async function startProxyCommand({ command, place }: ProxyCommand, env: NodeJS.ProcessEnv): Promise<ProxiedConnection> {
  const child = spawn(userShell(env), ['-c', `exec ${command}`], { env, stdio: ['pipe', 'pipe', 'pipe'], detached: true });
  let stderr = '';
  let exitStatus: string | null = null;
  child.stderr.on('data', (chunk: Buffer) => (stderr = `${stderr}${chunk.toString('utf8')}`.slice(-STDERR_TAIL_LENGTH)));
  child.once('exit', (code, signal) => (exitStatus = signal ?? String(code)));
  // @ts-expect-error Node accepts a pair of its own streams, but @types/node declares only one of web streams.
  const stream = Duplex.from({ readable: child.stdout, writable: child.stdin });
  // Never remove this listener: the command may exit and break the pipe at any time.
  stream.on('error', () => undefined);
  stream.once('close', () => signalProcessGroup(child.pid, 'SIGTERM'));
  await new Promise<void>((resolve, reject) => {
    child.once('spawn', resolve);
    child.once('error', (error) =>
      reject(new ConnectionFailure('other', `ProxyCommand (${place}) could not be started: ${error.message}`, error)),
    );
  });
  const describeFailure = (): string | null => {
    if (exitStatus === null && stderr === '') return null;
    const status = exitStatus === null ? 'is still running' : `exited with ${exitStatus}`;
    return `ProxyCommand (${place}) ${status}${stderr === '' ? '' : `; stderr: ${sanitizeToSingleLine(stderr).slice(-STDERR_DISPLAY_LENGTH)}`}`;
  };
  return { stream, describeFailure };
}

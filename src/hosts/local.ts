// Transport for `connection: local`: runs the same scripts in a local /bin/sh instead of over SSH.
import { spawn, type ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import type { Duplex } from 'node:stream';
import { ConnectionFailure } from './ssh/socket-failure.js';
import type { HostTransport, TcpConnectOptions, ShellNotStarted, Shell, ShellExitResult } from './session/transport.js';
import { openTcp } from './tcp.js';

/** Variables that an SSH login would also set. The rest of the environment is withheld from services because it contains secrets. */
const INHERITED_ENV = ['HOME', 'USER', 'LOGNAME', 'PATH', 'SHELL', 'TMPDIR', 'TZ', 'XDG_RUNTIME_DIR', 'DBUS_SESSION_BUS_ADDRESS'];

export class LocalTransport implements HostTransport {
  readonly label = 'local';
  lost: string | undefined;
  private readonly env: Record<string, string>;
  private readonly shells = new Set<ChildProcess>();

  constructor(env: NodeJS.ProcessEnv) {
    this.env = Object.fromEntries(INHERITED_ENV.flatMap((name) => (env[name] === undefined ? [] : [[name, env[name]]])));
  }

  startShell(command: string): Promise<Shell | ShellNotStarted> {
    const home = this.env['HOME'] ?? homedir();
    return new Promise((resolve) => {
      // Use a separate process group, as sshd does.
      const child = spawn('/bin/sh', ['-c', command], {
        cwd: existsSync(home) ? home : '/',
        env: this.env,
        stdio: ['pipe', 'pipe', 'pipe'],
        detached: true,
      });
      child.on('error', (error) => resolve({ kind: 'refused', reason: error.message }));
      child.once('spawn', () => {
        const { stdin, stdout, stderr } = child;
        this.shells.add(child);
        resolve({ stdin, stdout, stderr, ended: this.ended(child), abandon: () => killProcessGroup(child) });
      });
    });
  }

  connectTo(address: string, port: number, options: TcpConnectOptions): Promise<Duplex> {
    if (this.lost !== undefined) return Promise.reject(new ConnectionFailure('link-lost', this.lost));
    return openTcp(address, port, options);
  }

  close(): void {
    this.lost ??= 'closed';
    for (const child of this.shells) killProcessGroup(child);
  }

  private ended(child: ChildProcess): Promise<ShellExitResult> {
    return new Promise((resolve) => {
      // Close stdin so that session-watch.sh, which waits for it to close, exits. Over SSH, closing the channel has this effect.
      child.once('exit', () => child.stdin?.destroy());
      child.once('close', (code, signal) => {
        this.shells.delete(child);
        resolve(this.lost !== undefined && code === null ? { kind: 'lost', reason: this.lost } : exitOf(code, signal));
      });
    });
  }
}

function exitOf(code: number | null, signal: NodeJS.Signals | null): ShellExitResult {
  return { kind: 'exit', code: code ?? 128, ...(signal !== null && { signal }) };
}

function killProcessGroup(child: ChildProcess): void {
  child.stdin?.destroy();
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  try {
    process.kill(-child.pid, 'SIGKILL');
  } catch {
    // The process has already exited.
  }
}

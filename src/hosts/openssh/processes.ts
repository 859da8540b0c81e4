// The ssh processes of one connection, and the private directory for its sockets and logs. Neither outlives fams-ops.
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { AppError, errorMessageOf } from '../../errors/app-error.js';
import { packageFileUrl } from '../../util/package-files.js';
import { signalProcessGroup } from '../ssh/match-exec.js';

export interface SshProcess {
  readonly stdin: Writable;
  /** Both streams start paused. */
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** The exit code, null after a signal, or the reason why the process did not start. Output may follow. */
  readonly exited: Promise<number | null | Error>;
  /** Also ends its children, such as a ProxyCommand, and discards unread output. */
  kill(): void;
}

const GUARD_SCRIPT = fileURLToPath(packageFileUrl('templates/openssh/guard.sh'));
/** A socket path has at most 103 bytes on macOS, and ssh appends 17 to it while binding. ssh also expands `%`, `$` and quotes in it. */
const USABLE_TMPDIR = /^\/[\w./-]{0,55}$/;

export class SshProcesses {
  readonly dir: string;
  private readonly env: NodeJS.ProcessEnv;
  private readonly guard: Writable;
  private readonly running = new Map<number, SshProcess>();

  /** @throws AppError OUTPUT_FAILED */
  constructor(env: NodeJS.ProcessEnv) {
    this.dir = createPrivateDir(env['TMPDIR'] ?? '');
    // ssh runs a ProxyCommand in $SHELL, and the account of a timer often has none.
    this.env = /\/(nologin|false)$/.test(env['SHELL'] ?? '') ? { ...env, SHELL: '/bin/sh' } : env;
    const guard = spawn('/bin/sh', [GUARD_SCRIPT, this.dir], { stdio: ['pipe', 'ignore', 'ignore'], detached: true });
    guard.on('error', () => undefined).unref();
    this.guard = guard.stdin.on('error', () => undefined);
  }

  ssh(args: readonly string[]): SshProcess {
    return this.start('ssh', args, {});
  }

  /** Unlike other ssh processes, a master ignores the end of its stdin. So it starts only once the guard knows its pid. */
  master(args: readonly string[], env: NodeJS.ProcessEnv): SshProcess {
    const master = this.start('/bin/sh', ['-c', 'read -r _ && exec ssh "$@"', 'ssh', ...args], env);
    master.stdin.end('\n');
    return master;
  }

  close(): void {
    if (this.guard.writableEnded) return;
    for (const ssh of this.running.values()) ssh.kill();
    this.guard.end('\n');
    try {
      rmSync(this.dir, { recursive: true, force: true });
    } catch {
      // A process was still creating its log. The guard removes the directory too.
    }
  }

  private start(file: string, args: readonly string[], env: NodeJS.ProcessEnv): SshProcess {
    // Detached, so that Ctrl-C does not reach ssh: fams-ops needs the connection to finish its current step.
    const child = execa(file, args, { env: { ...this.env, ...env }, extendEnv: false, detached: true, buffer: false, reject: false });
    const { pid, stdin, stdout, stderr } = child;
    const streams = [stdin, stdout.pause(), stderr.pause()];
    for (const stream of streams) stream.on('error', () => undefined);
    const exited = new Promise<number | null | Error>((resolve) => {
      if (pid === undefined) void child.then(({ originalMessage }) => resolve(new Error(originalMessage)));
      else child.nodeChildProcess.once('exit', resolve);
    });
    const kill = (): void => {
      if (pid !== undefined && this.running.has(pid)) signalProcessGroup(pid, 'SIGTERM');
      for (const stream of streams) stream.destroy();
    };
    const ssh = { stdin, stdout, stderr, exited, kill };
    if (pid !== undefined) this.track(pid, ssh);
    if (this.guard.writableEnded) kill();
    return ssh;
  }

  private track(pid: number, ssh: SshProcess): void {
    const updateGuard = (): void => {
      if (this.guard.writable) this.guard.write(`${[...this.running.keys()].join(' ')}\n`);
    };
    this.running.set(pid, ssh);
    updateGuard();
    void ssh.exited.then(() => {
      this.running.delete(pid);
      updateGuard();
    });
  }
}

function createPrivateDir(tmpdir: string): string {
  try {
    return mkdtempSync(join(USABLE_TMPDIR.test(tmpdir) ? tmpdir : '/tmp', 'fams-ops-ssh-'));
  } catch (cause) {
    throw new AppError('OUTPUT_FAILED', `Could not create a directory for the sockets of ssh: ${errorMessageOf(cause)}`, {
      todo: ['Set TMPDIR to a writable directory with a short path.'],
      cause,
    });
  }
}

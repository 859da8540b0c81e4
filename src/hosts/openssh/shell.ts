// A shell on a host, through one ssh process that is a client of the master.
import { randomUUID } from 'node:crypto';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { SESSION_RETRY_DELAYS_MS, type Shell, type ShellExitResult, type ShellNotStarted } from '../session/transport.js';
import { CHANNEL_REFUSED } from './forward.js';
import type { ControlMaster } from './master.js';
import { sshOptions } from './options.js';
import { quoteSsh, whenClosed } from './output.js';
import type { SshProcess } from './processes.js';

/** ssh exits with this code for its own errors, if the command was killed, and if the command itself exits with it. */
const AMBIGUOUS_EXIT = 255;
const SESSION_REFUSED: ShellNotStarted = { kind: 'refused', reason: 'the SSH server refused to open a session' };

export class OpenSshShell implements Shell {
  readonly stdin = new PassThrough();
  readonly stdout = new PassThrough();
  readonly stderr = new PassThrough();
  readonly ended: Shell['ended'];
  private readonly master: ControlMaster;
  private client: SshProcess | undefined;

  constructor(master: ControlMaster, command: string) {
    this.master = master;
    this.ended = this.run(command);
  }

  abandon(): void {
    if (this.client?.stdout.readableDidRead === false && !this.client.stdout.closed) void this.master.closeIfUnresponsive();
    this.client?.kill();
    for (const stream of [this.stdin, this.stdout, this.stderr]) stream.destroy();
  }

  private async run(command: string): Shell['ended'] {
    let result = await this.attempt(command);
    for (const delayMs of SESSION_RETRY_DELAYS_MS) {
      if (result !== SESSION_REFUSED) break;
      await sleep(delayMs);
      if (!this.stdout.destroyed) result = await this.attempt(command);
    }
    await Promise.all([this.stdout.end(), this.stderr.end()].map(whenClosed));
    return result;
  }

  private async attempt(command: string): Shell['ended'] {
    // The log is in a file, so that stderr has only the output of the script.
    const logFile = join(this.master.processes.dir, randomUUID());
    const client = this.master.client(['-T', '-e', 'none', '-E', logFile, ...sshOptions('LogLevel=DEBUG2')], command);
    this.client = client;
    this.stdin.pipe(client.stdin);
    client.stdout.pipe(this.stdout, { end: false });
    client.stderr.pipe(this.stderr, { end: false });
    const [exit] = await Promise.all([client.exited, whenClosed(client.stdout), whenClosed(client.stderr)]);
    this.stdin.unpipe(client.stdin);
    const result = await this.resultOf(exit, logFile);
    rm(logFile, { force: true }).catch(() => undefined);
    return result;
  }

  private async resultOf(exit: number | null | Error, logFile: string): Promise<ShellExitResult | ShellNotStarted> {
    if (exit instanceof Error) return { kind: 'refused', reason: `ssh could not be started: ${exit.message}` };
    // The master passes on the exit status before the last output. If it has exited meanwhile, the output may be cut short.
    const lost = this.stdout.destroyed ? 'closed' : await this.master.checkLost();
    if (lost !== undefined) return { kind: 'lost', reason: lost };
    if (exit !== null && exit !== AMBIGUOUS_EXIT) return { kind: 'exit', code: exit };
    const log = await readFile(logFile, 'utf8').catch(() => '');
    if (log.includes('Received exit status from master')) return { kind: 'exit', code: AMBIGUOUS_EXIT };
    if (log.includes(CHANNEL_REFUSED)) return SESSION_REFUSED;
    // The session ended without an exit status on a working connection. OpenSSH does not pass on the name of the signal.
    if (log.includes('Control master terminated unexpectedly')) return { kind: 'exit', code: 128, signal: 'a signal' };
    return { kind: 'lost', reason: quoteSsh(log.split('\n')) || 'the ssh process was killed' };
  }
}

// An authenticated connection of OpenSSH (a ControlMaster), which other ssh processes share through its control socket.
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TcpConnectOptions } from '../session/transport.js';
import type { ForwardLog } from './forward-log.js';
import type { OpenSshHop } from './hop.js';
import { ANY_DESTINATION, clientArgs } from './options.js';
import { outputOf } from './output.js';
import type { SshProcess, SshProcesses } from './processes.js';
import { hasNoMaster } from './control-socket.js';
import { ConnectionFailure } from '../ssh/socket-failure.js';

const CHECK_MS = 10_000;
const EXIT_WAIT_MS = 100;

export class ControlMaster {
  lost: string | undefined;
  readonly processes: SshProcesses;
  readonly socket: string;
  /** Null for the user's own master, whose log fams-ops cannot read. */
  readonly forwardLog: ForwardLog | null;
  private readonly closeListeners: (() => void)[] = [];

  constructor(processes: SshProcesses, socket: string, forwardLog: ForwardLog | null) {
    this.processes = processes;
    this.socket = socket;
    this.forwardLog = forwardLog;
  }

  client(options: readonly string[], ...command: readonly string[]): SshProcess {
    return this.processes.ssh([...clientArgs(this.socket), ...options, '--', ANY_DESTINATION, ...command]);
  }

  /** Asks the master whether it still runs. @returns why the connection was lost; undefined if it is up */
  async checkLost(): Promise<string | undefined> {
    if (this.lost !== undefined) return this.lost;
    if (await hasNoMaster(this.socket)) {
      // The exit of the master closes this too, with a better reason.
      await sleep(EXIT_WAIT_MS);
      this.close('the control socket of ssh is closed');
    }
    return this.lost;
  }

  /** For a TCP connection that failed before the server was asked. */
  async explainFailure(problem: string): Promise<ConnectionFailure> {
    const lost = await this.checkLost();
    return lost === undefined ? new ConnectionFailure('client-failed', `ssh failed: ${problem}`) : new ConnectionFailure('link-lost', lost);
  }

  /** Whether the server responds at all. A refusal counts, because a jump host may allow no commands. */
  async responds(wait: TcpConnectOptions): Promise<boolean> {
    return (await outputOf(this.client(['-T'], 'exit'), wait)).exit !== null;
  }

  /** Call this after a request got no response. The user's own master may have no keepalive, and then never notices a dead host. */
  async closeIfUnresponsive(): Promise<void> {
    if (this.forwardLog !== null || this.lost !== undefined) return;
    if (!(await this.responds({ deadlineMs: CHECK_MS }))) this.close(`the ssh master at ${this.socket} gets no response from the host`);
  }

  onClosed(listener: () => void): void {
    if (this.lost === undefined) this.closeListeners.push(listener);
    else listener();
  }

  /** Ends the processes that fams-ops has started, so the user's own master stays open. */
  close(reason = 'closed'): void {
    this.lost ??= reason;
    this.processes.close();
    for (const listener of this.closeListeners.splice(0)) listener();
  }
}

/** The master that the user has open at the hop's ControlPath; null if there is none, or its connection is dead. */
export async function findUserMaster(hop: OpenSshHop, processes: SshProcesses, wait: TcpConnectOptions): Promise<ControlMaster | null> {
  const [socket] = hop.config.get('controlpath') ?? [];
  if (socket === undefined) return null;
  // An idle client notices when the master exits, and keeps its ControlPersist timer from expiring between two commands.
  const idleClient = connect({ path: socket }).resume();
  try {
    await once(idleClient, 'connect');
  } catch {
    return null;
  }
  idleClient.on('error', () => undefined);
  const master = new ControlMaster(processes, socket, null);
  // After a laptop has slept, its master still runs but gets no response.
  if (!(await master.responds(wait)) || idleClient.readableEnded || idleClient.destroyed) {
    idleClient.destroy();
    return null;
  }
  idleClient.once('close', () => master.close(`the ssh master at ${socket} has exited`));
  master.onClosed(() => idleClient.destroy());
  return master;
}

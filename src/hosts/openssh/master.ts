// An authenticated connection of OpenSSH (a ControlMaster), which other ssh processes share through its control socket.
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { hasErrorCode } from '../../errors/app-error.js';
import type { TcpConnectOptions } from '../session/transport.js';
import type { ForwardFailures } from './forward-failures.js';
import type { OpenSshHop } from './hop.js';
import { ANY_DESTINATION, clientArgs } from './options.js';
import { outputOf } from './output.js';
import type { SshProcess, SshProcesses } from './processes.js';

const CHECK_MS = 10_000;
const EXIT_WAIT_MS = 100;

export class ControlMaster {
  lost: string | undefined;
  readonly processes: SshProcesses;
  readonly socket: string;
  /** Null for the user's own master, whose log fams-ops cannot read. */
  readonly forwardFailures: ForwardFailures | null;
  private readonly closeListeners: (() => void)[] = [];

  constructor(processes: SshProcesses, socket: string, forwardFailures: ForwardFailures | null) {
    this.processes = processes;
    this.socket = socket;
    this.forwardFailures = forwardFailures;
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

/** A master greets each client. False if that cannot be determined, as when this machine is out of file descriptors. */
function hasNoMaster(path: string): Promise<boolean> {
  const probe = connect({ path, timeout: CHECK_MS });
  return new Promise<boolean>((resolve) => {
    probe.once('data', () => resolve(false)).once('timeout', () => resolve(false));
    probe.once('end', () => resolve(true)).on('error', (error) => resolve(hasErrorCode(error, 'ENOENT', 'ECONNREFUSED', 'ECONNRESET')));
  }).finally(() => probe.destroy());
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
  // After a laptop has slept, its master still runs but gets no response. Any response will do: a jump host may refuse commands.
  const { exit } = await outputOf(master.client(['-T'], 'exit'), wait);
  if (exit === null || idleClient.readableEnded || idleClient.destroyed) {
    idleClient.destroy();
    return null;
  }
  idleClient.once('close', () => master.close(`the ssh master at ${socket} has exited`));
  master.onClosed(() => idleClient.destroy());
  return master;
}

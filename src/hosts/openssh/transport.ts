// Transport for `connection: openssh`: shells and TCP connections share one master of the operator's ssh.
import type { Duplex } from 'node:stream';
import { ForwardLimit } from '../session/forward-limit.js';
import type { HostTransport, Shell, ShellNotStarted, TcpConnectOptions } from '../session/transport.js';
import { formatSshHopAddress } from '../ssh/hop.js';
import { ConnectionFailure } from '../ssh/socket-failure.js';
import { openForward } from './forward.js';
import type { OpenSshHop } from './hop.js';
import type { ControlMaster } from './master.js';
import { outputOf, type SshOutput } from './output.js';
import { OpenSshShell } from './shell.js';
import { SocketForwards } from './socket-forwards.js';

const END_OF_LIST = 'fams-ops-end';
/** State 0A is LISTEN. */
const LIST_LISTENERS = `grep -h ' 0A ' /proc/net/tcp /proc/net/tcp6; echo ${END_OF_LIST}`;

export class OpenSshTransport implements HostTransport {
  readonly label: string;
  readonly user: string;
  private readonly master: ControlMaster;
  private readonly ownAddress: string;
  private readonly forwards = new ForwardLimit();
  /** Null with the user's own master. */
  private readonly sockets: SocketForwards | null;
  /** The endpoints that sshd is known to permit. */
  private readonly permitted = new Set<string>();
  private listing: Promise<SshOutput> | undefined;

  constructor(hop: OpenSshHop, master: ControlMaster, ownAddress: string) {
    this.label = formatSshHopAddress(hop);
    this.user = hop.user;
    this.master = master;
    this.ownAddress = ownAddress;
    this.sockets = master.forwardLog && new SocketForwards(master, master.forwardLog);
  }

  get lost(): string | undefined {
    return this.master.lost;
  }

  startShell(command: string): Promise<Shell | ShellNotStarted> {
    return Promise.resolve(this.lost === undefined ? new OpenSshShell(this.master, command) : { kind: 'lost', reason: this.lost });
  }

  async connectTo(address: string, port: number, options: TcpConnectOptions): Promise<Duplex> {
    if (this.lost !== undefined) throw new ConnectionFailure('link-lost', this.lost);
    return this.forwards.open(() => this.sockets?.open(address, port, options) ?? this.throughUserMaster(address, port, options), options);
  }

  close(): void {
    this.master.close();
  }

  private async throughUserMaster(address: string, port: number, options: TcpConnectOptions): Promise<Duplex> {
    const stream = (await openForward(this.master, address, port, options)) ?? (await this.explainRefusal(address, port, options));
    this.permitted.add(`${address}:${port}`);
    return stream;
  }

  /** The user's own master does not say why it was refused. A running service must not seem down because sshd prohibits forwarding. */
  private async explainRefusal(address: string, port: number, options: TcpConnectOptions): Promise<Duplex> {
    if (this.permitted.has(`${address}:${port}`) || address !== this.ownAddress || !(await this.hasListener(port, options)))
      throw new ConnectionFailure('refused', 'the SSH server could not connect');
    // The service may have started to listen since the first attempt.
    const stream = await openForward(this.master, address, port, options);
    if (stream === null) throw new ConnectionFailure('forbidden', `it refused a connection to port ${port}, which has a listener`);
    return stream;
  }

  private async hasListener(port: number, options: TcpConnectOptions): Promise<boolean> {
    // Concurrent refusals share one listing, because sshd limits the sessions.
    this.listing ??= outputOf(this.master.client(['-T'], LIST_LISTENERS), options).finally(() => (this.listing = undefined));
    const { stdout } = await this.listing;
    if (!stdout.includes(END_OF_LIST)) throw new ConnectionFailure('client-failed', 'the SSH server refused it for an unknown reason');
    return stdout.some((line) => Number.parseInt(/^\s*\d+: \w+:(\w{4}) /.exec(line)?.[1] ?? '', 16) === port);
  }
}

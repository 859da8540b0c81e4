import { AppError } from '../../errors/app-error.js';
import { ConnectionFailure } from './socket-failure.js';
import { scriptInterrupted, connectionLost } from '../session/scripts.js';

const UNKNOWN_NAME_REMEDY = 'Make the hostname resolvable on that host, or use the IP address in the inventory.';

/** Returns WIRE_FAILED, HOST_LOST, HOST_UNFIT (TCP forwarding prohibited) or INTERRUPTED. */
export function tcpConnectError(host: string, address: string, port: number, thrown: unknown): AppError {
  const to = `${address}:${port}`;
  const failure = thrown instanceof ConnectionFailure ? thrown : new ConnectionFailure('other', String(thrown), thrown);
  const build = (problem: string, todo: string): AppError =>
    new AppError('WIRE_FAILED', `${to} cannot be reached from ${host}: ${problem}`, { where: { host }, todo: [todo], cause: failure });
  switch (failure.kind) {
    case 'refused':
      return build('connection refused; nothing is listening on that port.', 'Check that the service is running: fams-ops status.');
    case 'silent':
    case 'slow-name':
      return build(`${failure.message}.`, 'Check whether a firewall on the host drops connections to this port.');
    case 'unknown-name':
      return build(`could not resolve the hostname (${failure.message}).`, UNKNOWN_NAME_REMEDY);
    case 'no-route':
      return build(`no route to host (${failure.message}).`, 'Check that the address in the inventory belongs to that host.');
    case 'forbidden':
      return new AppError('HOST_UNFIT', `The SSH server on ${host} does not allow TCP forwarding (${failure.message}).`, {
        where: { host, file: '/etc/ssh/sshd_config' },
        todo: [`Enable forwarding for this user: AllowTcpForwarding local, PermitOpen ${to}. fams-ops connects to all ports through SSH.`],
        cause: failure,
      });
    case 'busy':
      return build(`${failure.message}.`, 'This is a bug in fams-ops. Please report it.');
    case 'client-failed':
      return build(`${failure.message}.`, 'Check the limits on processes and open files here and on the host, then run the command again.');
    case 'link-lost':
      return connectionLost(host, `while connecting to ${to}`, failure.message);
    case 'aborted':
      return scriptInterrupted(host, `connect to ${to}`);
    case 'reset':
    case 'other':
      return build(failure.message, 'Check that the service is running: fams-ops status.');
  }
}

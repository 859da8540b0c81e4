// TCP forwarding through an SSH server (direct-tcpip channels).
import type { Duplex } from 'node:stream';
import type { NodeSSH } from 'node-ssh';
import { whenAborted } from '../../util/signals.js';
import { ConnectionFailure, classifySshChannelError } from './socket-failure.js';
import type { TcpConnectOptions } from '../session/transport.js';

/** Connects to the address from the host that `client` is logged in to. @throws ConnectionFailure */
export function openSshTunnel(client: NodeSSH, address: string, port: number, { deadlineMs, signal }: TcpConnectOptions): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    let open = true;
    const settle = (): boolean => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', onAbort);
      return open && !(open = false);
    };
    const fail = (failure: ConnectionFailure): void => {
      if (settle()) reject(failure);
    };
    const onAbort = (): void => fail(new ConnectionFailure('aborted', 'interrupted'));
    const timer = setTimeout(() => fail(new ConnectionFailure('silent', `timed out after ${deadlineMs / 1000} s`)), deadlineMs);
    whenAborted(signal, onAbort);
    client.forwardOut('127.0.0.1', 0, address, port).then(
      (channel) => {
        const stream = drainOnDestroy(channel);
        // If the channel opens after the timeout, nobody is waiting for it, so close it.
        if (settle()) resolve(stream);
        else stream.destroy();
      },
      (error: unknown) => fail(classifySshChannelError(error instanceof Error ? error : new Error(String(error)))),
    );
    if (signal?.aborted) onAbort();
  });
}

/** Drains the channel on destroy(). ssh2 emits 'close' only after all data has been read, and its own destroy() leaves data unread. */
function drainOnDestroy(channel: Duplex): Duplex {
  const destroy = channel.destroy.bind(channel);
  channel.destroy = (error) => {
    channel.removeAllListeners('data').resume();
    return destroy(error);
  };
  return channel;
}

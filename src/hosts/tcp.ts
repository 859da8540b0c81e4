// Opens TCP connections from the local machine, with a timeout and classified failures.
import { connect, isIP, type Socket } from 'node:net';
import { whenAborted } from '../util/signals.js';
import { ConnectionFailure, classifySocketError } from './ssh/socket-failure.js';
import type { TcpConnectOptions } from './session/transport.js';

interface TcpOptions extends TcpConnectOptions {
  /** IP version; 0 means any. */
  readonly family?: 0 | 4 | 6;
  readonly bindAddress?: string | null;
}

/** By default Node.js tries each address of a host name for 250 ms, which is too short for distant hosts. */
const ADDRESS_ATTEMPT_MS = 3000;

/** @throws ConnectionFailure */
export function openTcp(host: string, port: number, { deadlineMs, signal, family = 0, bindAddress = null }: TcpOptions): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const source = bindAddress === null ? {} : { localAddress: bindAddress };
    // Without noDelay, small packets wait for the peer's delayed ACK, and each command takes 45 ms instead of 1 ms.
    const socket = connect({ host, port, noDelay: true, autoSelectFamilyAttemptTimeout: ADDRESS_ATTEMPT_MS, family, ...source });
    // No 'lookup' event is emitted for an IP address.
    let resolved = isIP(host) !== 0;
    const settle = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', onAbort);
      socket.off('error', onError);
    };
    const fail = (failure: ConnectionFailure): void => {
      settle();
      socket.on('error', () => undefined).destroy();
      reject(failure);
    };
    const onError = (error: Error): void => fail(classifySocketError(error));
    const onAbort = (): void => fail(new ConnectionFailure('aborted', 'interrupted'));
    const onDeadline = (): void => fail(new ConnectionFailure(resolved ? 'silent' : 'slow-name', `timed out after ${deadlineMs / 1000} s`));
    const timer = setTimeout(onDeadline, deadlineMs);
    whenAborted(signal, onAbort);
    socket.once('lookup', (error) => (resolved = !(error instanceof Error)));
    socket.once('error', onError);
    socket.once('connect', () => {
      settle();
      resolve(socket);
    });
    if (signal?.aborted) onAbort();
  });
}

// Limits the TCP connections that one SSH connection forwards at a time.
import type { Duplex } from 'node:stream';
import { ConnectionFailure } from '../ssh/socket-failure.js';
import { Semaphore } from './semaphore.js';
import type { TcpConnectOptions } from './transport.js';

const MAX_FORWARDS = 32;

export class ForwardLimit {
  private readonly slots = new Semaphore(MAX_FORWARDS);

  /** @throws ConnectionFailure */
  async open(connect: () => Promise<Duplex>, options: TcpConnectOptions): Promise<Duplex> {
    const release = await this.slots.acquire(options);
    if (release === undefined)
      throw options.signal?.aborted
        ? new ConnectionFailure('aborted', 'interrupted')
        : new ConnectionFailure('busy', `${MAX_FORWARDS} forwarded connections are already open on this SSH connection`);
    try {
      return (await connect()).once('close', release);
    } catch (error) {
      release();
      throw error;
    }
  }
}

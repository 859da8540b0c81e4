// TCP connections through a master that fams-ops has started: it forwards a Unix socket in the private directory to each endpoint.
// Kafka 0.8 and ZooKeeper need a connection for almost every request, so an `ssh -W` for each would double the time of a backup.
import { randomBytes } from 'node:crypto';
import { connect } from 'node:net';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { errorMessageOf } from '../../errors/app-error.js';
import type { TcpConnectOptions } from '../session/transport.js';
import { ConnectionFailure } from '../ssh/socket-failure.js';
import { requestForward } from './control-socket.js';
import type { ForwardLog } from './forward-log.js';
import { streamOf, untilDeadline } from './forward.js';
import type { ControlMaster } from './master.js';

export class SocketForwards {
  private readonly master: ControlMaster;
  private readonly log: ForwardLog;
  private readonly paths = new Map<string, Promise<string>>();

  constructor(master: ControlMaster, log: ForwardLog) {
    this.master = master;
    this.log = log;
    master.onClosed(() => log.failAll(new ConnectionFailure('link-lost', master.lost ?? 'closed')));
  }

  /** @throws ConnectionFailure */
  async open(address: string, port: number, wait: TcpConnectOptions): Promise<Duplex> {
    const opening = this.connect(address, port);
    const outcome = await untilDeadline(opening, wait);
    if (!(outcome instanceof ConnectionFailure)) return outcome;
    void opening.then((late) => late instanceof ConnectionFailure || late.destroy());
    throw outcome;
  }

  private async connect(address: string, port: number): Promise<Duplex | ConnectionFailure> {
    const endpoint = `${address}:${port}`;
    const path = this.paths.get(endpoint) ?? this.addForward(address, port);
    this.paths.set(endpoint, path);
    try {
      return await this.connectThrough(await path, address, port);
    } catch (error) {
      this.paths.delete(endpoint);
      return this.master.explainFailure(errorMessageOf(error));
    }
  }

  private async addForward(address: string, port: number): Promise<string> {
    const path = join(this.master.processes.dir, randomBytes(6).toString('hex'));
    await requestForward(this.master.socket, path, address, port);
    return path;
  }

  /** Rejects if the socket itself cannot be reached. */
  private connectThrough(path: string, address: string, port: number): Promise<Duplex | ConnectionFailure> {
    const socket = connect({ path }).on('error', () => undefined);
    const stream = streamOf({ stdin: socket, stdout: socket, kill: () => socket.destroy() });
    return new Promise((resolve, reject) => {
      const forget = this.log.expect(address, port, (failure) => {
        if (failure !== null) stream.destroy();
        resolve(failure ?? stream);
      });
      const onError = (error: Error): void => {
        forget();
        reject(error);
      };
      socket.once('error', onError).once('connect', () => socket.off('error', onError));
    });
  }
}

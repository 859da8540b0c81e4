// Minimal ZooKeeper client: one session on one connection, no watches. Losing the connection ends the session and its ephemeral znodes.
import { whenAborted } from '../../util/signals.js';
import type { AppError } from '../../errors/app-error.js';
import {
  CHECK_ZOOKEEPER_REMEDY,
  connectWithDeadline,
  requestAbortedError,
  requestFailedError,
  type ConnectionFactory,
  type RequestOptions,
} from '../dial.js';
import type { ZooKeeperRequest } from './request.js';
import {
  closeSessionRequest,
  createZNodeRequest,
  deleteZNodeRequest,
  znodeExistsRequest,
  getZNodeChildrenRequest,
  getZNodeDataRequest,
  zookeeperMultiRequest,
  setZNodeDataRequest,
  type ZNodeCreateMode,
  type ZNode,
} from './requests.js';
import { ZooKeeperError } from './server-error.js';
import { ZooKeeperSessionChannel } from './session-channel.js';
import type { ZNodeStat } from './stat.js';

export interface ZooKeeperOptions extends RequestOptions {
  /** ZooKeeper session timeout; defaults to 10 s. The wait for each response is limited by `deadlineMs` instead. */
  readonly sessionTimeoutMs?: number;
}

/** Disables the version check of a write. */
export const ANY_ZNODE_VERSION = -1;
const SESSION_TIMEOUT_MS = 10_000;
const CLOSE_TIMEOUT_MS = 2000;

/** All methods throw ZooKeeperError if the server rejects a request, and WIRE_FAILED if the connection is lost or times out. */
export class ZooKeeperClient {
  readonly host: string;
  readonly sessionId: bigint;
  private readonly channel: ZooKeeperSessionChannel;
  private readonly removeAbortListener: () => void;

  private constructor(host: string, sessionId: bigint, channel: ZooKeeperSessionChannel, removeAbortListener: () => void) {
    this.host = host;
    this.sessionId = sessionId;
    this.channel = channel;
    this.removeAbortListener = removeAbortListener;
  }

  /** Opens a session on one server. Throws WIRE_FAILED if the server is not serving requests. */
  static connect(dial: ConnectionFactory, options: ZooKeeperOptions): Promise<ZooKeeperClient> {
    const { host, deadlineMs, signal, sessionTimeoutMs = SESSION_TIMEOUT_MS } = options;
    const wait = { what: 'a ZooKeeper session', detail: () => 'connected, no response', todo: CHECK_ZOOKEEPER_REMEDY };
    return connectWithDeadline(dial, options, wait, async (stream) => {
      const channel = new ZooKeeperSessionChannel(stream, host, deadlineMs);
      const session = await channel.open(sessionTimeoutMs);
      const onAbort = (): void => channel.fail(requestAbortedError(signal, host, 'ZooKeeper'));
      whenAborted(signal, onAbort);
      return new ZooKeeperClient(host, session.id, channel, () => signal?.removeEventListener('abort', onAbort));
    });
  }

  /** Returns null if the znode does not exist. */
  exists(path: string): Promise<ZNodeStat | null> {
    return this.read(znodeExistsRequest(path));
  }

  /** Returns null if the znode does not exist. */
  getData(path: string): Promise<ZNode | null> {
    return this.read(getZNodeDataRequest(path));
  }

  /** Returns names, not paths; null if the znode does not exist. */
  getChildren(path: string): Promise<readonly string[] | null> {
    return this.read(getZNodeChildrenRequest(path));
  }

  async create(path: string, value: Buffer, kind: ZNodeCreateMode): Promise<void> {
    await this.channel.request(createZNodeRequest(path, value, kind));
  }

  /** Fails with BadVersion if the znode's version differs from `version`, unless that is ANY_ZNODE_VERSION. */
  setData(path: string, value: Buffer, version: number): Promise<ZNodeStat> {
    return this.channel.request(setZNodeDataRequest(path, value, version));
  }

  delete(path: string, version: number): Promise<void> {
    return this.channel.request(deleteZNodeRequest(path, version));
  }

  /** Applies the changes atomically. */
  async commit(changes: readonly ZooKeeperRequest<unknown>[]): Promise<void> {
    const rejected = await this.channel.request(zookeeperMultiRequest(changes));
    if (rejected !== null) throw new ZooKeeperError(this.host, rejected.change.name, rejected.change.path, rejected.code);
  }

  /** Ephemeral znodes are gone when this returns or, if the server does not respond, when the session expires. */
  async close(): Promise<void> {
    this.removeAbortListener();
    const closing = this.channel.request(closeSessionRequest()).catch(() => undefined);
    let timer: NodeJS.Timeout | undefined;
    await Promise.race([closing, new Promise((resolve) => (timer = setTimeout(resolve, CLOSE_TIMEOUT_MS)))]);
    clearTimeout(timer);
    this.channel.fail(sessionClosedError(this.host));
  }

  private async read<T>(request: ZooKeeperRequest<T>): Promise<T | null> {
    try {
      return await this.channel.request(request);
    } catch (error) {
      if (error instanceof ZooKeeperError && error.reason === 'NoNode') return null;
      throw error;
    }
  }
}

function sessionClosedError(host: string): AppError {
  return requestFailedError(host, 'The ZooKeeper session is closed', 'Open a new session.');
}

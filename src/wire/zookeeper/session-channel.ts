// Transport for one ZooKeeper session: pipelined requests, in-order responses and keepalive pings.
import type { Duplex } from 'node:stream';
import type { AppError } from '../../errors/app-error.js';
import { CHECK_ZOOKEEPER_REMEDY, describeConnectionError, requestFailedError } from '../dial.js';
import { FrameDecoder, encodeFrame } from '../frames.js';
import {
  PING_XID,
  WATCH_XID,
  decodeZooKeeperReply,
  encodePing,
  encodeZooKeeperRequest,
  type ZooKeeperReply,
  type ZooKeeperRequest,
} from './request.js';
import { ZooKeeperError } from './server-error.js';
import { ByteReader, ByteWriter, MalformedDataError } from '../bytes.js';

/** Same limit as the Java client. The child list of a large znode can take 1-2 MiB. */
const MAX_RESPONSE_BYTES = 4 << 20;
/** A ConnectResponse has only a few numbers and a 16-byte password. */
const MAX_HANDSHAKE_BYTES = 1024;

interface PendingRequest {
  readonly xid: number;
  readonly name: string;
  readonly path: string;
  settle(reply: ZooKeeperReply): void;
  reject(error: AppError): void;
}

export class ZooKeeperSessionChannel {
  private readonly stream: Duplex;
  private readonly host: string;
  private readonly requestMs: number;
  private readonly decoder = new FrameDecoder(() => (this.resolveOpen === undefined ? MAX_RESPONSE_BYTES : MAX_HANDSHAKE_BYTES));
  private readonly pending: PendingRequest[] = [];
  private readonly outgoing: Buffer[] = [];
  private readonly watchdog: NodeJS.Timeout;
  private keepalive: NodeJS.Timeout | undefined;
  private resolveOpen: ((session: ZooKeeperSession) => void) | undefined;
  private rejectOpen: ((error: AppError) => void) | undefined;
  private failure: AppError | undefined;
  private lastReceivedAt = performance.now();
  private lastXid = 0;

  /** @param requestMs maximum time between responses while requests are pending */
  constructor(stream: Duplex, host: string, requestMs: number) {
    this.stream = stream;
    this.host = host;
    this.requestMs = requestMs;
    this.watchdog = setTimeout(() => this.onRequestTimeout(), requestMs).unref();
    stream.on('data', (chunk: Buffer) => this.onData(chunk));
    stream.once('error', (error) => this.fail(this.connectionError(`failed: ${describeConnectionError(error)}`, error)));
    stream.once('end', () => this.fail(this.connectionError('was closed by the server, which may not be serving requests')));
    stream.once('close', () => this.fail(this.connectionError('was lost')));
  }

  open(sessionTimeoutMs: number): Promise<ZooKeeperSession> {
    return new Promise((resolve, reject) => {
      this.resolveOpen = resolve;
      this.rejectOpen = reject;
      this.stream.write(encodeFrame(encodeConnectRequest(sessionTimeoutMs)));
    });
  }

  request<T>(request: ZooKeeperRequest<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.failure !== undefined) {
        reject(this.failure);
        return;
      }
      const settle = ({ error, body }: ZooKeeperReply): void => {
        if (error === 0) resolve(request.read(body));
        else reject(new ZooKeeperError(this.host, request.name, request.path, error));
      };
      const xid = (this.lastXid = (this.lastXid % 0x7fffffff) + 1);
      if (this.pending.length === 0) this.watchdog.refresh();
      this.pending.push({ xid, name: request.name, path: request.path, settle, reject });
      this.send(encodeZooKeeperRequest(xid, request));
    });
  }

  /** Closes the connection and rejects all pending requests with `error`. */
  fail(error: AppError): void {
    if (this.failure !== undefined) return;
    this.failure = error;
    clearTimeout(this.watchdog);
    clearInterval(this.keepalive);
    this.stream.destroy();
    this.rejectOpen?.(error);
    for (const request of this.pending.splice(0)) request.reject(error);
  }

  /** Coalesces the frames of one tick into a single write, because an SSH channel sends one packet per write. */
  private send(body: Buffer): void {
    this.outgoing.push(encodeFrame(body));
    if (this.outgoing.length > 1) return;
    queueMicrotask(() => {
      const bytes = Buffer.concat(this.outgoing.splice(0));
      if (this.failure === undefined) this.stream.write(bytes);
    });
  }

  private onData(chunk: Buffer): void {
    this.lastReceivedAt = performance.now();
    try {
      for (const body of this.decoder.push(chunk)) this.onFrame(body);
    } catch (error) {
      this.fail(this.connectionError(`received data that violates the protocol: ${describeConnectionError(error)}`, error));
    }
  }

  private onFrame(body: Buffer): void {
    if (this.resolveOpen !== undefined) {
      const session = decodeConnectResponse(body);
      this.resolveOpen(session);
      this.resolveOpen = undefined;
      this.keepalive = setInterval(() => this.onKeepalive(session), session.timeoutMs / 3).unref();
      return;
    }
    const reply = decodeZooKeeperReply(body);
    if (reply.xid === PING_XID || reply.xid === WATCH_XID) return;
    const [request] = this.pending;
    if (request?.xid !== reply.xid) throw new Error(`unexpected xid ${reply.xid} in the response (expected ${request?.xid ?? 'none'})`);
    this.watchdog.refresh();
    request.settle(reply);
    // Dequeue only after decoding, so that a malformed response rejects this request along with the others.
    this.pending.shift();
  }

  /** Pings ZooKeeper. After two thirds of the session timeout without data, fails the session, as its ephemeral znodes may expire. */
  private onKeepalive(session: ZooKeeperSession): void {
    const idleMs = performance.now() - this.lastReceivedAt;
    if (idleMs > (session.timeoutMs * 2) / 3) this.fail(this.connectionError(`received no data for ${Math.round(idleMs)} ms`));
    else this.send(encodePing());
  }

  private onRequestTimeout(): void {
    const [oldest] = this.pending;
    if (oldest !== undefined) this.fail(this.connectionError(`timed out after ${this.requestMs} ms`));
  }

  private connectionError(problem: string, cause?: unknown): AppError {
    const [oldest] = this.pending;
    const pendingSuffix = oldest === undefined ? '' : `; waiting for ${oldest.name} ${oldest.path} (${this.pending.length} pending)`;
    return requestFailedError(this.host, `The connection to ZooKeeper ${problem}${pendingSuffix}`, CHECK_ZOOKEEPER_REMEDY, cause);
  }
}

// ZooKeeper session handshake: the first frame in each direction.
//
// ConnectRequest => protocolVersion lastZxidSeen timeOut sessionId passwd readOnly
//   protocolVersion => INT32   lastZxidSeen => INT64   timeOut => INT32 (ms)   sessionId => INT64 (0: new)   passwd => BYTES
//   readOnly => BOOLEAN (whether a read-only server is acceptable). Without it ZooKeeper 3.4 logs a warning about an old client.
// ConnectResponse => protocolVersion timeOut sessionId passwd readOnly

const NEW_SESSION_PASSWORD = Buffer.alloc(16);

export function encodeConnectRequest(sessionTimeoutMs: number): Buffer {
  return new ByteWriter().i32(0).i64(0n).i32(sessionTimeoutMs).i64(0n).bytes32(NEW_SESSION_PASSWORD).bool(false).toBuffer();
}

export interface ZooKeeperSession {
  readonly id: bigint;
  /** Negotiated timeout: the requested value, clamped to the server's limits. */
  readonly timeoutMs: number;
}

export function decodeConnectResponse(bytes: Buffer): ZooKeeperSession {
  const reader = new ByteReader(bytes);
  reader.i32();
  const timeoutMs = reader.i32();
  if (timeoutMs <= 0) throw new MalformedDataError(`invalid session timeout ${timeoutMs} ms`);
  return { timeoutMs, id: reader.i64() };
}

import { once } from 'node:events';
import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect, createSecureContext, type SecureContext, type TLSSocket } from 'node:tls';
import { CHECK_BROKER_REMEDY, withRequestTimeout, type ConnectionFactory, type RequestOptions } from '../dial.js';
import type { KafkaApiCall } from './call.js';
import type { ProtocolStruct } from './codec.js';
import { KafkaConnection } from './connection.js';
import type { KafkaApiName } from './names.js';
import { authenticateSasl, type SaslLogin } from './sasl.js';

export interface ConnectionSecurity {
  /** PEM: the trusted CAs (default: the public ones), and a client certificate and key for mTLS. Null for plaintext. */
  readonly tls: {
    readonly ca?: string;
    readonly cert?: string;
    readonly key?: string;
    /** Set to trust every certificate in `ca` as Java does, even if it is not a self-signed root. */
    readonly allowPartialTrustChain?: true;
  } | null;
  /** Set to accept a trusted certificate for any host name. */
  readonly skipNameCheck?: true;
  readonly sasl?: SaslLogin;
}

export interface BrokerConnectionOptions extends RequestOptions {
  /** The host name or IP address that the broker's TLS certificate must be valid for. */
  readonly address: string;
  readonly access: ConnectionSecurity;
}

export interface BrokerClient {
  /** Host name to show in error messages. */
  readonly host: string;
  /** Time until the deadline that all requests share. */
  remainingMs(): number;
  /** The broker's certificate as PEM; null without TLS. */
  certificate(): string | null;
  supports(api: KafkaApiName): boolean;
  /** Throws if the API is unsupported or the response is malformed. The caller must check the error codes in the response. */
  send<Req extends ProtocolStruct, Res extends ProtocolStruct>(call: KafkaApiCall<Req, Res>, request: Req): Promise<Res>;
}

/** Long enough that a connection outlasts the scripts between two reads of a run, also over a slow link. */
const IDLE_TIMEOUT_MS = 5000;
/** The most by which a fetch extends a deadline. A batch that exceeds the whole quota window is throttled forever. */
const MAX_DELAY_MS = 300_000;

/** Shares connections to one cluster's brokers, because a TLS handshake costs more than most requests. */
export class BrokerConnectionPool {
  private readonly entries = new Map<string, PooledConnection>();

  /** Runs a callback on a pooled connection; one deadline also covers connecting. Throws WIRE_FAILED. @param name pool key */
  async withBroker<T>(
    name: string,
    dial: ConnectionFactory,
    options: BrokerConnectionOptions,
    use: (broker: BrokerClient) => Promise<T>,
  ): Promise<T> {
    const { host, deadlineMs } = options;
    const startedAt = performance.now();
    const entry = this.acquire(name, dial, options);
    // A fetch that is throttled or arrives slowly delays every request on the connection, so the timeout starts again after it.
    const remainingMs = (): number =>
      Math.max(startedAt, Math.min(entry.delayedUntil, startedAt + MAX_DELAY_MS)) + deadlineMs - performance.now();
    let lastApi: string | undefined;
    let finished = false;
    const work = async (): Promise<T> => {
      const connection = await entry.connection;
      return use({
        host,
        remainingMs: () => Math.max(1, Math.round(remainingMs())),
        certificate: () => entry.tlsSocket?.getPeerX509Certificate()?.toString() ?? null,
        supports: (api) => connection.supports(api),
        send: (call, request) => {
          if (finished) throw new Error('the request was cancelled');
          lastApi = call.name;
          return connection.send(call, request);
        },
      });
    };
    const detail = (): string => {
      if (lastApi === undefined) return entry.detail;
      return entry.throttledUntil > startedAt ? 'connected, throttled by a client quota' : `connected, no ${lastApi} response`;
    };
    entry.refCount += 1;
    clearTimeout(entry.idleTimer);
    try {
      return await withRequestTimeout(work(), options, { what: "the broker's response", detail, todo: CHECK_BROKER_REMEDY, remainingMs });
    } finally {
      finished = true;
      entry.refCount -= 1;
      // After a timeout, stop reusing the connection, but leave it open for in-flight requests, whose deadlines may be later.
      if (remainingMs() <= 0) entry.timedOut = true;
      if (entry.refCount === 0) entry.idleTimer = setTimeout(() => entry.close(), entry.timedOut ? 0 : IDLE_TIMEOUT_MS).unref();
    }
  }

  private acquire(name: string, dial: ConnectionFactory, options: BrokerConnectionOptions): PooledConnection {
    const existing = this.entries.get(name);
    if (existing?.isReusableFor(options.access) === true) return existing;
    const entry = new PooledConnection(dial, options);
    this.entries.set(name, entry);
    return entry;
  }
}

class PooledConnection {
  readonly connection: Promise<KafkaConnection>;
  /** Connection progress, for error messages. */
  detail = 'not connected';
  tlsSocket: TLSSocket | null = null;
  refCount = 0;
  /** Set after a missed deadline; the connection is then not reused. */
  timedOut = false;
  idleTimer: NodeJS.Timeout | undefined;
  private readonly access: ConnectionSecurity;
  private stream: Duplex | undefined;
  private established: KafkaConnection | undefined;
  private closed = false;

  constructor(dial: ConnectionFactory, options: BrokerConnectionOptions) {
    this.access = options.access;
    this.connection = this.open(dial, options);
    this.connection.catch(() => this.close());
  }

  get throttledUntil(): number {
    return this.established?.throttledUntil ?? 0;
  }

  get delayedUntil(): number {
    return Math.max(this.throttledUntil, this.established?.fetchProgressAt ?? 0);
  }

  isReusableFor(access: ConnectionSecurity): boolean {
    return !this.closed && !this.timedOut && this.access === access && this.established?.isOpen !== false;
  }

  close(): void {
    this.closed = true;
    this.stream?.destroy();
  }

  private async open(dial: ConnectionFactory, { access, address, host }: BrokerConnectionOptions): Promise<KafkaConnection> {
    const socket = await dial();
    this.stream = socket;
    // Protocol code listens for errors only during an exchange; a later error must not crash the process.
    socket.on('error', () => undefined);
    if (this.closed) socket.destroy();
    this.detail = 'connected, no TLS handshake response';
    if (access.tls !== null) this.tlsSocket = await startTls(socket, secureContextOf(access.tls), address, access.skipNameCheck);
    const connection = new KafkaConnection(this.tlsSocket ?? socket, host);
    this.detail = 'connected, no ApiVersions response';
    await connection.negotiateVersions();
    this.detail = 'connected, no SASL response';
    if (access.sasl !== undefined) await authenticateSasl(connection, access.sasl);
    this.established = connection;
    return connection;
  }
}

const contexts = new WeakMap<object, SecureContext>();

/** Caches TLS contexts, because parsing the certificates is the slowest client-side part of connecting. */
function secureContextOf(certificates: NonNullable<ConnectionSecurity['tls']>): SecureContext {
  const context = contexts.get(certificates) ?? createSecureContext({ ...certificates, minVersion: 'TLSv1.2' });
  contexts.set(certificates, context);
  return context;
}

async function startTls(socket: Duplex, secureContext: SecureContext, host: string, skipNameCheck = false): Promise<TLSSocket> {
  const stream = connect({
    secureContext,
    socket,
    host,
    ...(isIP(host) === 0 && { servername: host }),
    ...(skipNameCheck && { checkServerIdentity: () => undefined }),
  });
  // A second error after a failed handshake must not crash the process.
  stream.on('error', () => undefined);
  await once(stream, 'secureConnect');
  return stream;
}

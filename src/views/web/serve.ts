// HTTP server of the dashboard: static files, one event stream and the details of a row, for requests with an allowed Host header.
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { hostname } from 'node:os';
import { isLoopback, isAllowedHostHeader, type ListenAddress } from './address.js';
import type { DashboardAsset } from './assets.js';
import type { DetailsView } from './detail-types.js';
import type { DashboardClients } from './viewers.js';
import { once } from 'node:events';
import { AppError, errorMessageOf } from '../../errors/app-error.js';
import type { Socket } from 'node:net';

export interface DashboardServer {
  readonly at: Pick<ListenAddress, 'host' | 'port'>;
  close(): Promise<void>;
}

const HEADERS = {
  // Allow only the dashboard's own files, so that untrusted text can never become markup or script.
  'Content-Security-Policy': [
    "default-src 'none'",
    ...["script-src 'self'", "style-src 'self'", "img-src 'self'", "connect-src 'self'"],
    ...["base-uri 'none'", "form-action 'none'", "frame-ancestors 'none'"],
    ...["require-trusted-types-for 'script'", "trusted-types 'none'"],
  ].join('; '),
  'X-Content-Type-Options': 'nosniff',
  'X-Frame-Options': 'DENY',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Cache-Control': 'no-store',
} as const;

const TEXT = 'text/plain; charset=utf-8';
const JSON_TYPE = 'application/json';
/** Maximum open connections in total: event streams, file downloads and idle sockets. */
const MAX_CONNECTIONS = 256;
const MAX_IDLE_CONNECTIONS = 64;
/** Node enforces these timeouts once per `connectionsCheckingInterval`, which defaults to 30 s. */
const TIMEOUTS = { requestTimeout: 10_000, headersTimeout: 5000, keepAliveTimeout: 5000, connectionsCheckingInterval: 1000 };
/** A response is aborted if the client reads nothing for this long. */
const RESPONSE_TIMEOUT_MS = 10_000;

/** @throws AppError if the server cannot listen */
export async function startDashboardServer(at: ListenAddress, site: Site): Promise<DashboardServer> {
  const names = [at.host];
  const server = createServer(TIMEOUTS, (request, response) => handleRequest(request, response, names, site));
  server.maxConnections = MAX_CONNECTIONS;
  new IdleSocketLimiter(server, MAX_IDLE_CONNECTIONS);
  const { address, port } = await bindHttpServer(server, at);
  // Ignore accept errors, such as running out of file descriptors, so that connected viewers are not affected.
  server.on('error', () => undefined);
  if (!isLoopback(address)) names.push(hostname());
  return { at: { host: address, port }, close: () => closeServer(server, site.viewers) };
}

interface Site {
  readonly assets: ReadonlyMap<string, DashboardAsset>;
  readonly viewers: DashboardClients;
  readonly detailsOf: (section: string, name: string) => DetailsView | null;
}

function handleRequest(
  request: IncomingMessage,
  response: ServerResponse,
  names: readonly string[],
  { assets, viewers, detailsOf }: Site,
): void {
  const send = (status: number, type: string, body: string | Buffer, headers: Readonly<Record<string, string>> = {}): void => {
    const bytes = Buffer.from(body);
    response.setTimeout(RESPONSE_TIMEOUT_MS, () => response.destroy());
    response.writeHead(status, { ...HEADERS, ...headers, 'Content-Type': type, 'Content-Length': bytes.length });
    response.end(request.method === 'HEAD' ? undefined : bytes);
  };
  if (!isAllowedHostHeader(request.headers.host, names)) {
    send(421, TEXT, 'Host name not allowed. Open the dashboard by its IP address.\n');
    return;
  }
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    send(405, TEXT, 'The dashboard is read-only.\n', { Allow: 'GET, HEAD' });
    return;
  }
  const [, path = '', search] = /^([^?#]*)\??([^#]*)/.exec(request.url ?? '') ?? [];
  const query = new URLSearchParams(search);
  const asset = assets.get(path);
  if (asset !== undefined) send(200, asset.type, asset.bytes);
  else if (path === '/details') send(200, JSON_TYPE, JSON.stringify(detailsOf(query.get('section') ?? '', query.get('name') ?? '')));
  else if (path !== '/events') send(404, TEXT, 'Not found. The dashboard is at /\n');
  else if (viewers.full) send(503, TEXT, 'Too many viewers. Try again later.\n', { 'Retry-After': '10' });
  else {
    response.writeHead(200, { ...HEADERS, 'Content-Type': 'text/event-stream; charset=utf-8' });
    if (request.method === 'HEAD') response.end();
    else viewers.add(response);
  }
}

async function closeServer(server: Server, viewers: DashboardClients): Promise<void> {
  viewers.close();
  const ended = new Promise<void>((resolve) => server.close(() => resolve()));
  server.closeAllConnections();
  await ended;
}

/** @throws AppError USAGE if the address is not local; LISTEN_FAILED if the port is in use or not permitted */
async function bindHttpServer(server: Server, at: ListenAddress): Promise<{ readonly address: string; readonly port: number }> {
  try {
    server.listen(at.port, at.host);
    await once(server, 'listening');
  } catch (error) {
    throw listenError(error, at);
  }
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error(`unexpected listen address: ${String(address)}`);
  return address;
}

function listenError(error: unknown, { host, port, usagePrefix }: ListenAddress): AppError {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  const where = { command: `${usagePrefix} ${host}:${port}` };
  const failure = (kind: 'LISTEN_FAILED' | 'USAGE', message: string, ...todo: readonly string[]): AppError =>
    new AppError(kind, message, { where, todo, cause: error });
  switch (code) {
    case 'EADDRINUSE':
      return failure(
        'LISTEN_FAILED',
        `Port ${port} on ${host} is already in use.`,
        `Choose another port with ${usagePrefix} ${host}:PORT; port 0 picks a free one.`,
        'Run "ss -ltnp" to find the process that is using it.',
      );
    case 'EACCES':
      return failure('LISTEN_FAILED', `No permission to listen on port ${port} on ${host}.`, 'Choose port 1024 or higher.');
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
    case 'EINVAL':
      return failure(
        'USAGE',
        `"${host}" is not an address of this machine (${code}).`,
        'Use 127.0.0.1 or an address listed by "ip address".',
      );
    default: {
      const hint = `Choose another address with ${usagePrefix} ADDRESS:PORT.`;
      return failure('LISTEN_FAILED', `Cannot listen on port ${port} on ${host}: ${errorMessageOf(error)}`, hint);
    }
  }
}

/** Limits idle HTTP connections, so that one client cannot lock others out. The connection idle for longest is closed first. */
class IdleSocketLimiter {
  /** Idle sockets, longest idle first. */
  private readonly idle = new Set<Socket>();
  private readonly max: number;

  constructor(server: Server, max: number) {
    this.max = max;
    server.on('connection', (socket: Socket) => {
      socket.once('close', () => this.idle.delete(socket));
      this.add(socket);
    });
    server.on('request', ({ socket }, response: ServerResponse) => {
      this.idle.delete(socket);
      response.once('close', () => {
        if (!socket.destroyed) this.add(socket);
      });
    });
  }

  private add(socket: Socket): void {
    this.idle.add(socket);
    const [oldest] = this.idle;
    if (this.idle.size > this.max) oldest?.destroy();
  }
}

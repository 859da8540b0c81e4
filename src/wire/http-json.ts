import type { Duplex } from 'node:stream';
import { connect, type ConnectionOptions } from 'node:tls';
import { connectWithDeadline, requestFailedError, type ConnectionFactory, type RequestOptions } from './dial.js';

/** Far larger than the JSON response of any service that fams-ops queries. */
const MAX_RESPONSE_BYTES = 4 * 1024 * 1024;

const TODO = 'Check "fams-ops status" and the log of that service.';

export interface HttpRequest {
  readonly method: 'GET' | 'PUT' | 'POST' | 'PATCH' | 'DELETE';
  /** Includes the query string. */
  readonly path: string;
  /** The Host header. */
  readonly authority: string;
  /** Sent as JSON. A string is JSON already. */
  readonly body?: object | string;
  readonly tls?: Pick<ConnectionOptions, 'ca' | 'cert' | 'key' | 'host'>;
}

export interface HttpResponse {
  readonly status: number;
  readonly text: string;
}

/** `path` includes the query string. @throws AppError WIRE_FAILED on timeout, on a status other than 200, or if the body is not JSON */
export async function getJson(dial: ConnectionFactory, path: string, options: RequestOptions): Promise<unknown> {
  const { text } = await httpRequest(dial, { method: 'GET', path, authority: options.host }, options, 200);
  try {
    return JSON.parse(text) as unknown;
  } catch (error) {
    throw requestFailedError(options.host, `The response to GET ${path} is not JSON`, TODO, error);
  }
}

/** @throws AppError WIRE_FAILED on timeout, or on a status other than `expected` if that is given */
export function httpRequest(dial: ConnectionFactory, sent: HttpRequest, options: RequestOptions, expected?: number): Promise<HttpResponse> {
  let detail = 'connected, no response';
  const wait = { what: `response to ${sent.method} ${sent.path}`, detail: () => detail, todo: TODO };
  return connectWithDeadline(dial, options, wait, async (socket) => {
    const stream = sent.tls === undefined ? socket : connect({ ...sent.tls, socket }).on('error', () => undefined);
    try {
      const response = await exchange(stream, sent, (update) => (detail = update));
      if (expected !== undefined && response.status !== expected) throw new Error(`the server returned HTTP ${response.status}`);
      return response;
    } finally {
      stream.destroy();
      socket.destroy();
    }
  });
}

function exchange(
  stream: Duplex,
  { method, path, authority, body }: HttpRequest,
  progress: (detail: string) => void,
): Promise<HttpResponse> {
  // An import would also load Node's WebSocket client, in every command.
  const { request } = process.getBuiltinModule('node:http');
  return new Promise((resolve, reject) => {
    const headers = { host: authority, connection: 'close', ...(method !== 'GET' && { 'content-type': 'application/json' }) };
    const outgoing = request({ method, path, headers, createConnection: () => stream }, (response) => {
      const { statusCode: status = 0 } = response;
      progress(`HTTP ${status}`);
      const chunks: Buffer[] = [];
      let bytes = 0;
      response.on('data', (chunk: Buffer) => {
        bytes += chunk.length;
        if (bytes > MAX_RESPONSE_BYTES) response.destroy(new Error(`the response exceeds ${MAX_RESPONSE_BYTES} bytes`));
        else chunks.push(chunk);
      });
      response.once('error', reject);
      response.once('end', () => resolve({ status, text: Buffer.concat(chunks).toString('utf8') }));
    });
    outgoing.on('error', reject);
    outgoing.end(typeof body === 'object' ? JSON.stringify(body) : body);
  });
}

// The part of Confluent's REST API that its serializers and fams-ops use, with TLS and a login. It stores each schema as it is sent.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { createServer } from 'node:https';
import { text } from 'node:stream/consumers';
import { parseJsonObject, type JsonObject } from '../../../src/util/json.js';
import type { CompanyCa } from '../fixtures/company-ca.js';
import { freePort } from '../runner/ports.js';

export const REGISTRY_LOGIN = { user: 'reader', password: 'p@ss: word' };

export interface TestRegistry {
  readonly url: string;
  readonly requests: readonly string[];
  /** @returns the stored version */
  register(subject: string, schema: JsonObject): JsonObject;
  stop(): void;
}

export async function startSchemaRegistry(ca: CompanyCa): Promise<TestRegistry> {
  const stored: JsonObject[] = [];
  const requests: string[] = [];
  function register(subject: string, schema: JsonObject): JsonObject {
    const versions = stored.filter((one) => one['subject'] === subject);
    const existing = versions.find((one) => one['schema'] === schema['schema']);
    const version = existing ?? { ...schema, subject, version: versions.length + 1, id: stored.length + 1, guid: randomUUID() };
    if (existing === undefined) stored.push(version);
    return version;
  }
  async function find(request: IncomingMessage): Promise<JsonObject | undefined> {
    const [, root, name = '', , version] = new URL(request.url ?? '', 'https://registry').pathname.split('/').map(decodeURIComponent);
    const id = request.url?.split(/[/?]/)[3];
    if (root === 'schemas') return stored.find((one) => String(one[name === 'ids' ? 'id' : 'guid']) === id);
    if (root !== 'subjects') return undefined;
    if (request.method === 'POST') return register(name, parseJsonObject(await text(request)) ?? {});
    return stored.findLast((one) => one['subject'] === name && [String(one['version']), 'latest'].includes(version ?? ''));
  }
  ca.issue('registry', 'IP:127.0.0.1');
  const login = `Basic ${Buffer.from(`${REGISTRY_LOGIN.user}:${REGISTRY_LOGIN.password}`).toString('base64')}`;
  const server = createServer({ key: ca.read('registry.key'), cert: ca.read('registry.crt') }, (request, response) => {
    requests.push(request.url ?? '');
    if (request.headers.authorization !== login) response.writeHead(401).end();
    else
      void find(request).then((found) =>
        response
          .writeHead(found ? 200 : 404)
          .end(JSON.stringify(found ?? { error_code: request.url?.startsWith('/schemas') === true ? 40_403 : 404, message: 'not found' })),
      );
  });
  const port = await freePort('127.0.0.1');
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return { url: `https://127.0.0.1:${port}`, requests, register, stop: () => server.close().closeAllConnections() };
}

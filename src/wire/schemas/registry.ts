// Reads schemas from a registry with Confluent's REST API.
import { once } from 'node:events';
import { IncomingMessage, request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { isObject, isString, parseJsonObject, type JsonObject } from '../../util/json.js';
import { combineAbortSignals } from '../../util/signals.js';
import { describeConnectionError } from '../dial.js';

export interface RegistryAccess {
  readonly url: string;
  /** `user:password` */
  readonly auth?: string;
  /** PEM. */
  readonly tls: { readonly ca?: string; readonly cert?: string; readonly key?: string };
  readonly signal: AbortSignal;
}

export interface RegisteredSchema {
  readonly type: string;
  readonly text: string;
  /** The schemas that it refers to, directly or not, each after its own references. */
  readonly references: readonly { readonly name: string; readonly text: string }[];
}

/** The registry gave no answer about the schema, so the next one would fail too. */
export class RegistryUnavailableError extends Error {}

const REQUEST_MS = 10_000;
const MAX_RESPONSE_BYTES = 8 << 20;
const MAX_REFERENCES = 200;

async function get({ url, auth, tls, signal }: RegistryAccess, path: string): Promise<{ readonly status: number; readonly body: string }> {
  const target = new URL(`${url.replace(/\/+$/, '')}${path}`);
  const timeout = AbortSignal.timeout(REQUEST_MS);
  const headers = { accept: 'application/vnd.schemaregistry.v1+json, application/json' };
  const options = { ...tls, auth: auth ?? null, headers, signal: combineAbortSignals(signal, timeout) };
  try {
    const request = (target.protocol === 'https:' ? httpsRequest : httpRequest)(target, options);
    // The response reports an error that comes after its headers.
    const received: readonly unknown[] = await once(request.on('error', () => undefined).end(), 'response');
    const [response] = received;
    if (!(response instanceof IncomingMessage)) throw new Error('there is no response');
    let body = '';
    for await (const chunk of response.setEncoding('utf8')) {
      body += String(chunk);
      if (body.length > MAX_RESPONSE_BYTES) throw new Error('the response exceeds 8 MiB');
    }
    return { status: response.statusCode ?? 0, body };
  } catch (error) {
    throw new RegistryUnavailableError(timeout.aborted ? `no response within ${REQUEST_MS / 1000} s` : describeConnectionError(error));
  }
}

async function getSchema(access: RegistryAccess, path: string, what: string): Promise<JsonObject & { readonly schema: string }> {
  const { status, body } = await get(access, path);
  const document = parseJsonObject(body);
  const schema = document?.['schema'];
  if (status === 200 && isString(schema)) return { ...document, schema };
  // Confluent's codes for what is missing start at 40401. With any other, the API may be at another path.
  if (status === 404 && (Number(document?.['error_code']) > 40_400 || (await get(access, '/config')).status !== 404))
    throw new Error(`the registry does not have ${what}`);
  const reason = [401, 403].includes(status)
    ? 'it refused the login'
    : "it did not answer with a schema, so Confluent's API may be at another path";
  throw new RegistryUnavailableError(`${reason} (HTTP ${status})`);
}

/** @param id a number, or the GUID that newer serializers put in a header */
export async function readSchema(access: RegistryAccess, id: number | string): Promise<RegisteredSchema> {
  const references: { name: string; text: string }[] = [];
  const seen = new Set<string>();
  async function addReferencesOf({ references: listed }: JsonObject): Promise<void> {
    for (const { name, subject, version } of Array.isArray(listed) ? listed.filter(isObject) : []) {
      const path = `/subjects/${encodeURIComponent(String(subject))}/versions/${Number(version)}?deleted=true`;
      if (seen.has(path)) continue;
      if (seen.add(path).size > MAX_REFERENCES) throw new Error(`the schema has more than ${MAX_REFERENCES} references`);
      const referenced = await getSchema(access, path, `version ${Number(version)} of the subject ${String(subject)}`);
      await addReferencesOf(referenced);
      references.push({ name: String(name), text: referenced.schema });
    }
  }
  const document = await getSchema(access, `/schemas/${typeof id === 'number' ? 'ids' : 'guids'}/${id}`, 'this schema');
  const { schemaType: type = 'AVRO' } = document;
  // JSON needs no schema to be read.
  if (type !== 'JSON') await addReferencesOf(document);
  return { type: isString(type) ? type : 'AVRO', text: document.schema, references };
}

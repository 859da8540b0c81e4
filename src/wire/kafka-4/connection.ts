// A connection to a Kafka 4 broker: API version negotiation and typed, pipelined requests.
import type { Duplex } from 'node:stream';
import { ByteReader, ByteWriter, MalformedDataError } from '../bytes.js';
import { requestFailedError } from '../dial.js';
import { FrameDecoder } from '../frames.js';
import { apiVersionsCall } from './handshake.js';
import type { KafkaApiCall } from './call.js';
import { messageCodecOf, type ProtocolStruct } from './codec.js';
import { protocolErrorName } from './errors.js';
import type { KafkaApiName } from './names.js';
import { parseVersionRange, protocolSchemaOf, type VersionRange } from './schema.js';

/** Metadata for 10,000 topics takes a few MB. */
const MAX_RESPONSE_BYTES = 256 << 20;
const CLIENT_ID = 'fams-ops';
/** ApiVersions v3 is supported since Kafka 2.4. */
const API_VERSIONS_VERSION = 3;

/** First bytes of the alert that a TLS listener sends to a plaintext client. */
const TLS_ALERT = Buffer.of(0x15, 0x03);

interface InFlightRequest {
  readonly api: KafkaApiName;
  readonly complete: (response: Buffer) => void;
  readonly fail: (error: Error) => void;
}

export class KafkaConnection {
  /** After a fetch above a quota, the broker reads no request from this connection until this time, by `performance.now()`. */
  throttledUntil = 0;
  /** When a part of a fetch response last arrived that did not complete it. */
  fetchProgressAt = 0;
  private readonly host: string;
  private readonly stream: Duplex;
  private readonly decoder = new FrameDecoder(MAX_RESPONSE_BYTES);
  private readonly inFlight = new Map<number, InFlightRequest>();
  private readonly brokerVersions = new Map<number, VersionRange>();
  private lastCorrelationId = 0;
  private failure: Error | undefined;

  constructor(stream: Duplex, host: string) {
    this.stream = stream;
    this.host = host;
    stream.on('data', (chunk: Buffer) => this.onData(chunk));
    stream.once('error', (error) => this.fail(error));
    // A broker closes the connection on a request that it cannot parse, on an unauthenticated client, and when it stops.
    stream.once('end', () => this.fail(new Error('the broker closed the connection')));
    stream.once('close', () => this.fail(new Error('the connection was lost')));
  }

  get isOpen(): boolean {
    return this.failure === undefined;
  }

  async negotiateVersions(): Promise<void> {
    const request = { clientSoftwareName: CLIENT_ID, clientSoftwareVersion: '1' };
    const first = await this.exchange(apiVersionsCall, request, API_VERSIONS_VERSION);
    const isTooNew = protocolErrorName(first.errorCode) === 'UNSUPPORTED_VERSION';
    const { errorCode, apiKeys } = isTooNew ? await this.exchange(apiVersionsCall, request, 0) : first;
    if (errorCode !== 0) throw new Error(`the ApiVersions request returned ${protocolErrorName(errorCode)}`);
    for (const { apiKey, minVersion, maxVersion } of apiKeys) this.brokerVersions.set(apiKey, { from: minVersion, to: maxVersion });
  }

  supports(api: KafkaApiName): boolean {
    return this.brokerVersions.has(protocolSchemaOf(api, 'Request').apiKey);
  }

  /** Throws if the API is unsupported or the response is malformed. */
  async send<Req extends ProtocolStruct, Res extends ProtocolStruct>(call: KafkaApiCall<Req, Res>, body: Req): Promise<Res> {
    return this.exchange(call, body, this.selectVersion(call));
  }

  private selectVersion({ name, maxVersion }: Pick<KafkaApiCall<ProtocolStruct, ProtocolStruct>, 'name' | 'maxVersion'>): number {
    const { apiKey, validVersions } = protocolSchemaOf(name, 'Request');
    const client = parseVersionRange(validVersions);
    const broker = this.brokerVersions.get(apiKey);
    if (broker === undefined) {
      const todo = 'This request needs a newer Kafka release, or was sent to the wrong port.';
      throw requestFailedError(this.host, `The broker does not support the ${name} API`, todo);
    }
    const version = Math.min(client.to, broker.to, maxVersion);
    if (version < Math.max(client.from, broker.from)) {
      const ours = `${client.from} to ${Math.min(client.to, maxVersion)}`;
      const problem = `The broker supports ${name} versions ${broker.from} to ${broker.to}, but fams-ops supports ${ours}`;
      throw requestFailedError(this.host, problem, 'Use a fams-ops version that supports this Kafka release.');
    }
    return version;
  }

  private exchange<Req extends ProtocolStruct, Res extends ProtocolStruct>(
    call: KafkaApiCall<Req, Res>,
    body: Req,
    version: number,
  ): Promise<Res> {
    const { name, response } = call;
    const correlationId = (this.lastCorrelationId += 1);
    const request = encodeRequest(name, version, correlationId, body);
    return new Promise((resolve, reject) => {
      if (this.failure !== undefined) {
        reject(this.failure);
        return;
      }
      const complete = (bytes: Buffer): void => {
        const decoded = decodeResponse(name, version, bytes);
        if (!response(decoded)) throw new MalformedDataError(`the ${name} response lacks required fields`);
        const { throttleTimeMs } = decoded;
        if (name === 'Fetch' && typeof throttleTimeMs === 'number' && throttleTimeMs > 0)
          this.throttledUntil = performance.now() + throttleTimeMs;
        resolve(decoded);
      };
      this.inFlight.set(correlationId, { api: name, complete, fail: reject });
      this.stream.write(request);
    });
  }

  private onData(chunk: Buffer): void {
    try {
      if (this.decoder.pendingBytes === 0 && chunk.subarray(0, TLS_ALERT.length).equals(TLS_ALERT))
        throw new MalformedDataError('this port requires TLS');
      for (const response of this.decoder.push(chunk)) {
        const correlationId = new ByteReader(response).i32();
        const pending = this.inFlight.get(correlationId);
        if (pending === undefined) throw new MalformedDataError('the response has an unknown correlation id');
        pending.complete(response);
        this.inFlight.delete(correlationId);
      }
      const [oldest] = this.inFlight.values();
      if (oldest?.api === 'Fetch' && this.decoder.pendingBytes > 0) this.fetchProgressAt = performance.now();
    } catch (error) {
      this.fail(error instanceof Error ? error : new Error(String(error)));
    }
  }

  private fail(error: Error): void {
    this.failure ??= error;
    for (const { fail } of this.inFlight.values()) fail(this.failure);
    this.inFlight.clear();
  }
}

function encodeRequest(name: KafkaApiName, version: number, correlationId: number, body: ProtocolStruct): Buffer {
  const schema = protocolSchemaOf(name, 'Request');
  const codec = messageCodecOf(schema, version);
  const writer = new ByteWriter().i16(schema.apiKey).i16(version).i32(correlationId).string16(CLIENT_ID);
  // A flexible request header ends with tagged fields; send none.
  if (codec.flexible) writer.uvarint(0);
  codec.write(writer, body);
  return writer.toFrame();
}

function decodeResponse(name: KafkaApiName, version: number, bytes: Buffer): ProtocolStruct {
  const reader = new ByteReader(bytes);
  reader.i32();
  // A broker that does not support this ApiVersions version responds with v0.
  const isUnsupported = name === 'ApiVersions' && protocolErrorName(new ByteReader(bytes, reader.position).i16()) === 'UNSUPPORTED_VERSION';
  const codec = messageCodecOf(protocolSchemaOf(name, 'Response'), isUnsupported ? 0 : version);
  // The ApiVersions response header never has tagged fields, so that clients can parse a v0 fallback response.
  if (codec.flexible && name !== 'ApiVersions')
    for (let remaining = reader.uvarint(); remaining > 0; remaining -= 1) {
      reader.uvarint();
      reader.take(reader.uvarint());
    }
  const decoded = codec.read(reader);
  if (reader.remaining > 0) throw new MalformedDataError(`${reader.remaining} trailing bytes in the ${name} response`);
  return decoded;
}

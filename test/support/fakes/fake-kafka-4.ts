// A Kafka 4 broker with scripted responses, for errors that a real broker cannot be made to return on demand.
import type { Duplex } from 'node:stream';
import { metadataOf } from '../../../src/model/queries/topics.js';
import { kraftAdminFactory } from '../../../src/kafka/kraft/admin/admin.js';
import { externalCluster } from '../../../src/kafka/kraft/admin/external.js';
import type { KafkaAdmin, ReadOnlyCluster } from '../../../src/model/kafka-admin.js';
import { ByteReader, ByteWriter } from '../../../src/wire/bytes.js';
import { FrameDecoder } from '../../../src/wire/frames.js';
import { messageCodecOf, type ProtocolStruct } from '../../../src/wire/kafka-4/codec.js';
import { protocolErrorName, type KafkaErrorName } from '../../../src/wire/kafka-4/errors.js';
import { KAFKA_API_NAMES, type KafkaApiName } from '../../../src/wire/kafka-4/names.js';
import { parseVersionRange, protocolSchemaOf } from '../../../src/wire/kafka-4/schema.js';
import { dialTcp, startFakeServer } from './fake-server.js';
import { asLiveCluster } from '../bed/kafka-4-cluster.js';

/** Fields that a response omits get their defaults. */
export type Handlers = Partial<Record<KafkaApiName, (request: ProtocolStruct) => ProtocolStruct>>;

export interface FakeKafka4 {
  /** Both clients see broker 0, which leads partition 0 of `orders`. */
  readonly admin: KafkaAdmin;
  readonly external: ReadOnlyCluster;
  readonly requests: readonly { readonly api: KafkaApiName; readonly body: ProtocolStruct }[];
  dial(): Promise<Duplex>;
  stop(): Promise<void>;
}

export const errorCodeOf = (name: KafkaErrorName): number =>
  Array.from({ length: 200 }, (_, code) => protocolErrorName(code)).indexOf(name);

const apiVersions = (): ProtocolStruct => ({
  apiKeys: KAFKA_API_NAMES.map((name) => {
    const { apiKey, validVersions } = protocolSchemaOf(name, 'Request');
    const { from, to } = parseVersionRange(validVersions);
    return { apiKey, minVersion: from, maxVersion: to };
  }),
});

export async function startFakeKafka4(
  handlers: Handlers,
  deadlineMs = 20_000,
  send = (socket: Duplex, response: Buffer): unknown => socket.write(response),
): Promise<FakeKafka4> {
  const requests: FakeKafka4['requests'][number][] = [];
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, leaderId: 0 }] }];
  const all: Handlers = { ApiVersions: apiVersions, Metadata: () => ({ topics }), ...handlers };
  const respond = (frame: Buffer, port: number): Buffer => {
    const reader = new ByteReader(frame);
    const [key, version, correlationId] = [reader.i16(), reader.i16(), reader.i32(), reader.string16()];
    const api = KAFKA_API_NAMES.find((name) => protocolSchemaOf(name, 'Request').apiKey === key);
    if (api === undefined) throw new Error(`unknown API key ${key}`);
    const codec = messageCodecOf(protocolSchemaOf(api, 'Request'), version);
    if (codec.flexible) reader.uvarint();
    const body = codec.read(reader);
    requests.push({ api, body });
    const writer = new ByteWriter().i32(correlationId);
    if (codec.flexible && api !== 'ApiVersions') writer.uvarint(0);
    const response = { brokers: [{ nodeId: 0, host: '127.0.0.1', port }], ...all[api]?.(body) };
    messageCodecOf(protocolSchemaOf(api, 'Response'), version).write(writer, response);
    return writer.toFrame();
  };
  const server = await startFakeServer((socket) => {
    const decoder = new FrameDecoder(1 << 20);
    socket.on('data', (chunk: Buffer) => {
      for (const frame of decoder.push(chunk)) send(socket, respond(frame, socket.localPort ?? 0));
    });
  });
  const endpoint = { host: '127.0.0.1', port: server.port };
  const node = { address: endpoint.host, ports: { broker: server.port, controller: 0, login: 0, certificate: 0 } };
  const { resolved, live } = asLiveCluster([node, node, node], new AbortController().signal);
  const access = { tls: null };
  const orders = { name: 'orders', config: {}, partitions: [{ partition: 0, leader: 0, replicas: [0], isr: [0] }] };
  return {
    admin: kraftAdminFactory(() => Promise.resolve(access))(resolved, live, deadlineMs, metadataOf([{ id: 0, ...endpoint }], [orders])),
    external: externalCluster([endpoint], access, { ...live, dial: dialTcp }, deadlineMs),
    requests,
    dial: server.dial,
    stop: () => server.stop(),
  };
}

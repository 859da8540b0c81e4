// A kafkajs producer whose connections run through SSH channels. Import it lazily: kafkajs is large.
import { Duplex, PassThrough } from 'node:stream';
import { connect } from 'node:tls';
import './kafkajs-warnings.js';
import kafkajs from 'kafkajs';
import { errorMessageOf } from '../../errors/reason.js';
import type { RecordHeader } from '../../model/kafka-admin.js';
import type { ConnectionSecurity } from './broker.js';
import type { RecordContent } from './batch-builder.js';

export interface OutgoingRecord extends RecordContent {
  readonly partition: number;
  readonly time: number;
}

export interface RecordProducer {
  /** Resolves once all in-sync replicas have the records. */
  send(topic: string, records: readonly OutgoingRecord[]): Promise<void>;
  close(): Promise<void>;
}

const partitioner = kafkajs.Partitioners.DefaultPartitioner();

/** Chooses the partition for a key as Kafka's Java producer does, with murmur2. */
export function partitionerFor(partitions: number): (key: Buffer) => number {
  const partitionMetadata = Array.from({ length: partitions }, (_, partitionId) => ({
    partitionId,
    partitionErrorCode: 0,
    leader: 0,
    replicas: [],
    isr: [],
  }));
  return (key) => partitioner({ topic: '', partitionMetadata, message: { key, value: null } });
}

interface ProducerOptions {
  /** `address:port` */
  readonly brokers: readonly string[];
  readonly dial: (address: string, port: number) => Promise<Duplex>;
  readonly access: ConnectionSecurity;
}

/** kafkajs needs a socket at once, but an SSH channel takes a round trip to open. */
function deferredSocket(opening: Promise<Duplex>): Duplex {
  const [readable, writable] = [new PassThrough(), new PassThrough()];
  const socket = Duplex.from({ readable, writable });
  opening.then(
    (channel) => {
      channel.on('error', (error) => socket.destroy(error));
      socket.once('close', () => channel.destroy());
      if (socket.destroyed) channel.destroy();
      else writable.pipe(channel).pipe(readable);
    },
    (error: unknown) => socket.destroy(new Error(errorMessageOf(error))),
  );
  return socket.on('error', () => undefined);
}

/** Idempotent, so that a retry after a leader change writes no duplicate. */
export async function openKafkajsProducer({ brokers, dial, access }: ProducerOptions): Promise<RecordProducer> {
  const producer = new kafkajs.Kafka({
    clientId: 'fams-ops',
    brokers: [...brokers],
    socketFactory: ({ host, port, onConnect }) => connect({ ...access.tls, socket: deferredSocket(dial(host, port)), host }, onConnect),
    connectionTimeout: 15_000,
    logCreator: () => () => undefined,
  }).producer({
    idempotent: true,
    maxInFlightRequests: 1,
    allowAutoTopicCreation: false,
    retry: { retries: 8 },
    createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
  });
  await producer.connect();
  return {
    send: async (topic, records) => {
      const messages = records.map(({ partition, time, key, value, headers = [] }) => ({
        partition,
        timestamp: String(time),
        key,
        value,
        headers: groupHeaders(headers),
      }));
      await producer.send({ topic, acks: -1, messages });
    },
    close: () => producer.disconnect(),
  };
}

/** kafkajs takes headers as an object, so repeated keys end up next to each other. It writes a missing value as null. */
function groupHeaders(headers: readonly RecordHeader[]): Record<string, Buffer[] | undefined> {
  const values = new Map<string, Buffer[] | undefined>();
  for (const { key, value } of headers) values.set(key, value === null ? values.get(key) : [...(values.get(key) ?? []), value]);
  return Object.fromEntries(values);
}

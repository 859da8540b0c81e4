import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { BrokerMetadata } from '../../../../src/model/observed.js';
import { ByteReader, ByteWriter, MalformedDataError } from '../../../../src/wire/bytes.js';
import { encodeKafkaRequest } from '../../../../src/wire/kafka-0.8/api.js';
import { kafkaErrorName } from '../../../../src/wire/kafka-0.8/error-names.js';
import { topicOffsetsRequest } from '../../../../src/wire/kafka-0.8/messages/list-offsets.js';
import { allTopicsMetadataRequest, decodeMetadataResponse } from '../../../../src/wire/kafka-0.8/messages/metadata.js';
import { bytesOf } from '../fixture.js';
import { readHeader } from './fake-broker.js';

const bodyOf = (fixture: string): Buffer => bytesOf(`kafka/${fixture}`).subarray(4);

describe('Metadata of Kafka 0.8.2.1', () => {
  test('parses the response of a healthy cluster', () => {
    const reader = new ByteReader(bodyOf('metadata'));
    const { brokers, topics } = decodeMetadataResponse(reader);
    expect(reader.remaining).toBe(0);
    expect(brokers).toEqual([
      { id: 0, host: '127.0.0.1', port: 27556 },
      { id: 1, host: '127.0.0.2', port: 25771 },
      { id: 2, host: '127.0.0.3', port: 29849 },
    ]);
    expect(topics).toMatchObject([{ name: 't', error: 0 }]);
    expect(topics[0]?.partitions).toContainEqual({ error: 0, partition: 2, leader: 0, replicas: [0, 1, 2], isr: [0, 1, 2] });
  });

  test('round-trips any response', async () => {
    await fc.assert(
      fc.property(metadata, (expected) => {
        expect(decodeMetadataResponse(new ByteReader(encode(expected)))).toEqual(expected);
      }),
    );
  });

  test('rejects a response truncated at any position', () => {
    const body = bodyOf('metadata');
    for (let end = 0; end < body.length; end++)
      expect(() => decodeMetadataResponse(new ByteReader(body.subarray(0, end)))).toThrow(MalformedDataError);
  });

  test('requests all topics with an empty list', () => {
    const reader = new ByteReader(Buffer.concat(encodeKafkaRequest(5, allTopicsMetadataRequest)), 4);
    expect(readHeader(reader)).toEqual({ api: 3, version: 0, correlationId: 5 });
    expect([reader.i32(), reader.remaining]).toEqual([0, 0]);
  });
});

describe('ListOffsets of Kafka 0.8.2.1', () => {
  const request = topicOffsetsRequest('t', [0, 1, 2], 'latest');

  test('returns offsets only for the partitions that the broker leads', () => {
    expect(request.read(new ByteReader(bodyOf('list-offsets')))).toEqual([
      { topic: 't', partition: 0, error: 0, offset: 0 },
      { topic: 't', partition: 1, error: 6, offset: null },
      { topic: 't', partition: 2, error: 6, offset: null },
    ]);
  });

  test('encodes the request', () => {
    const partition = (id: number, time: string): string => `0000000${id}${time}00000001`;
    const written = (end: 'earliest' | 'latest'): string => {
      const writer = new ByteWriter();
      topicOffsetsRequest('t', [3], end).write(writer);
      return writer.toBuffer().toString('hex');
    };
    expect(written('latest')).toBe(`ffffffff0000000100017400000001${partition(3, 'f'.repeat(16))}`);
    expect(written('earliest')).toBe(`ffffffff0000000100017400000001${partition(3, 'fffffffffffffffe')}`);
  });

  test('rejects an offset beyond the safe integer range', () => {
    const body = new ByteWriter().list(['t'], (w, t) =>
      w.string16(t).list([0], (p, id) =>
        p
          .i32(id)
          .i16(0)
          .list([2n ** 60n], (o, one) => o.i64(one)),
      ),
    );
    expect(() => request.read(new ByteReader(body.toBuffer()))).toThrow(MalformedDataError);
  });
});

test('error codes have names', () => {
  expect(kafkaErrorName(9)).toBe('replicaNotAvailable (9)');
  expect(kafkaErrorName(77)).toBe('unknown error code (77)');
});

const int = fc.integer({ min: -1, max: 1 << 20 });
const partition = fc.record({
  error: fc.integer({ min: -1, max: 20 }),
  partition: int,
  leader: int,
  replicas: fc.array(int),
  isr: fc.array(int),
});
const metadata = fc.record({
  brokers: fc.array(fc.record({ id: int, host: fc.string(), port: int })),
  topics: fc.array(fc.record({ name: fc.string(), error: fc.integer({ min: -1, max: 20 }), partitions: fc.array(partition) })),
});

function encode({ brokers, topics }: BrokerMetadata): Buffer {
  const writer = new ByteWriter();
  writer.list(brokers, (w, { id, host, port }) => w.i32(id).string16(host).i32(port));
  writer.list(topics, (w, { name, error, partitions }) => {
    w.i16(error).string16(name);
    w.list(partitions, (p, one) => {
      p.i16(one.error).i32(one.partition).i32(one.leader);
      p.list(one.replicas, (r, id) => r.i32(id)).list(one.isr, (r, id) => r.i32(id));
    });
  });
  return writer.toBuffer();
}

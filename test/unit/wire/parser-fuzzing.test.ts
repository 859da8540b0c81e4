// Fuzz tests for the wire parsers, with random bytes and corrupted real responses. Each parser must terminate, keep its result proportional
// to the input, and return a value or one clear error.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteReader, ByteWriter, MalformedDataError } from '../../../src/wire/bytes.js';
import { readMessageSet, toMessage } from '../../../src/wire/kafka-0.8/messages/message-set.js';
import { parseZooKeeperConf, parseMntr, parseSrvr, parseFourLetterWordError } from '../../../src/wire/zookeeper/four-letter.js';
import { FrameDecoder, encodeFrame } from '../../../src/wire/frames.js';
import type { KafkaRequest } from '../../../src/wire/kafka-0.8/api.js';
import { consumerMetadataRequest } from '../../../src/wire/kafka-0.8/messages/consumer-metadata.js';
import { fetchRequest } from '../../../src/wire/kafka-0.8/messages/fetch.js';
import { produceRequest } from '../../../src/wire/kafka-0.8/messages/produce.js';
import { topicOffsetsRequest } from '../../../src/wire/kafka-0.8/messages/list-offsets.js';
import { allTopicsMetadataRequest } from '../../../src/wire/kafka-0.8/messages/metadata.js';
import { offsetCommitRequest } from '../../../src/wire/kafka-0.8/messages/offset-commit.js';
import { offsetFetchRequest } from '../../../src/wire/kafka-0.8/messages/offset-fetch.js';
import {
  parseReplicaAssignment,
  parseBrokerZnode,
  parseControllerZnode,
  parsePartitionList,
  parsePartitionStateZnode,
  parseReassignmentTargets,
  parseTopicConfig,
  withSoleIsrMember,
} from '../../../src/kafka/zk/admin/metadata-znodes.js';
import { decodeConnectResponse } from '../../../src/wire/zookeeper/session-channel.js';
import { decodeZooKeeperReply, type ZooKeeperRequest } from '../../../src/wire/zookeeper/request.js';
import {
  createZNodeRequest,
  deleteZNodeRequest,
  znodeExistsRequest,
  getZNodeChildrenRequest,
  getZNodeDataRequest,
  zookeeperMultiRequest,
  setZNodeDataRequest,
} from '../../../src/wire/zookeeper/requests.js';
import { corrupted, countValues, fuzzBinaryParser } from '../../support/fuzz/fuzz-bytes.js';
import { messageBytes } from '../../support/fakes/message-set.js';
import { responseOf, bytesOf } from './fixture.js';

async function fuzz(parse: (bytes: Buffer) => unknown, responses: readonly Buffer[], isClear: (error: unknown) => boolean): Promise<void> {
  await fuzzBinaryParser(corrupted(responses), (bytes) => {
    let value: unknown = null;
    try {
      value = parse(bytes);
    } catch (error) {
      if (!isClear(error)) throw error;
    }
    expect(countValues(value)).toBeLessThan(8 * bytes.length + 50);
  });
}

const isMalformed = (error: unknown): boolean => error instanceof MalformedDataError;

describe('broker responses', () => {
  const bodyOf = (fixture: string): Buffer => bytesOf(`kafka/${fixture}`).subarray(4);
  const written = ['one', 'two', ''].map((value, offset) => ({ offset, key: null, value: Buffer.from(value) }));
  const messages = written.map((message) => messageBytes(message));
  const fetched = new ByteWriter()
    .list(['t'], (w, name) => w.string16(name).list([0], (p, id) => p.i32(id).i16(0).i64(3n).bytes32(Buffer.concat(messages))))
    .toBuffer();
  const committed = new ByteWriter()
    .list(['t'], (w, name) => w.string16(name).list([0, 1], (p, id) => p.i32(id).i64(5n).string16('').i16(0)))
    .toBuffer();
  const commitResponse = new ByteWriter().list(['t'], (w, name) => w.string16(name).list([0, 1], (p, id) => p.i32(id).i16(0))).toBuffer();
  const appended = new ByteWriter().list(['t'], (w, name) => w.string16(name).list([0], (p, id) => p.i32(id).i16(0).i64(7n))).toBuffer();
  const read =
    (request: KafkaRequest<unknown>) =>
    (bytes: Buffer): unknown =>
      request.read(new ByteReader(bytes));

  it.each([
    ['Metadata', read(allTopicsMetadataRequest), [bodyOf('metadata'), bodyOf('metadata-broker-down')]],
    ['ListOffsets', read(topicOffsetsRequest('t', [0, 1, 2], 'latest')), [bodyOf('list-offsets')]],
    ['ConsumerMetadata', read(consumerMetadataRequest('g')), [new ByteWriter().i16(0).i32(1).string16('h').i32(9092).toBuffer()]],
    ['OffsetFetch', read(offsetFetchRequest('g', [])), [committed]],
    ['OffsetCommit', read(offsetCommitRequest('g', [], 0)), [commitResponse]],
    ['Produce', read(produceRequest('t', 0, Buffer.alloc(0), 1000)), [appended]],
    ['Fetch', read(fetchRequest('t', 0, 0, 4096, readMessageSet)), [fetched]],
  ] as const)('%s', async (_name, parse, responses) => {
    await fuzz(parse, responses, isMalformed);
  });

  it('a message with an invalid size is rejected instead of causing an endless loop', async () => {
    await fuzzBinaryParser(fc.constantFrom(-12, -1, 0, 13), (length) => {
      const set = new ByteWriter().i64(0n).i32(length).raw(Buffer.alloc(20)).toBuffer();
      const body = new ByteWriter().list(['t'], (w, name) => w.string16(name).list([0], (p, id) => p.i32(id).i16(0).i64(0n).bytes32(set)));
      expect(() => read(fetchRequest('t', 0, 0, 4096, readMessageSet))(body.toBuffer())).toThrow(`invalid message size ${length} at`);
    });
  });

  it('messages are read as written, except for a truncated one', () => {
    const partition = (bytes: Buffer): unknown => {
      const response = fetchRequest('t', 0, 0, 4096, readMessageSet).read(new ByteReader(bytes));
      return { ...response, messages: response.messages.map(toMessage) };
    };
    expect(partition(fetched)).toEqual({ error: 0, end: 3, next: 3, messages: written, unreadable: [], truncated: null });
    const cut = new ByteWriter().list(['t'], (w, name) =>
      w.string16(name).list([0], (p, id) => p.i32(id).i16(0).i64(3n).bytes32(Buffer.concat(messages).subarray(0, -1))),
    );
    expect(partition(cut.toBuffer())).toMatchObject({
      messages: written.slice(0, 2),
      truncated: { offset: 2, bytes: messages[2]?.length },
    });
  });
});

describe('ZooKeeper responses', () => {
  const reply =
    (request: ZooKeeperRequest<unknown>) =>
    (bytes: Buffer): unknown =>
      request.read(decodeZooKeeperReply(bytes).body);
  const of = (...names: readonly string[]): readonly Buffer[] => names.map((name) => bytesOf(`zookeeper/${name}`));
  const changes = [setZNodeDataRequest('/a', Buffer.from('v'), 3), deleteZNodeRequest('/a', -1)];
  const refused = ['00000000', 'ffffff9b'].map((code) => `ffffffff00${code}${code}`).join('');

  it.each([
    ['the connect response', decodeConnectResponse, of('connected')],
    ['create', reply(createZNodeRequest('/x', Buffer.alloc(0), 'ephemeral')), of('create')],
    ['exists', reply(znodeExistsRequest('/x')), of('exists', 'no-node')],
    ['getData', reply(getZNodeDataRequest('/x')), of('get-data')],
    ['setData', reply(setZNodeDataRequest('/x', Buffer.alloc(0), 0)), of('set-data')],
    ['getChildren', reply(getZNodeChildrenRequest('/x')), of('get-children')],
    ['multi', reply(zookeeperMultiRequest(changes)), [Buffer.from(`${'00'.repeat(16)}${refused}ffffffff01ffffffff`, 'hex')]],
  ] as const)('%s', async (_name, parse, responses) => {
    await fuzz(parse, responses, isMalformed);
  });

  it('frames, byte by byte', async () => {
    const cut = (bytes: Buffer): unknown => {
      const decoder = new FrameDecoder(1000);
      return [...bytes].flatMap((byte) => decoder.push(Buffer.of(byte)));
    };
    await fuzz(cut, [Buffer.concat(of('connected', 'exists', 'create').map(encodeFrame))], isMalformed);
  });

  it.each([
    ['srvr', parseSrvr],
    ['mntr', parseMntr],
    ['conf', parseZooKeeperConf],
    ['isro', parseFourLetterWordError],
  ] as const)('the %s parser never throws', async (word, parse) => {
    const responses = ['leader', 'follower', 'standalone', 'not-serving'].map((state) => Buffer.from(responseOf(state, word)));
    await fuzz(
      (bytes) => parse(bytes.toString('utf8')),
      responses,
      () => false,
    );
  });
});

describe("Kafka's znodes", () => {
  /** A TypeError or RangeError indicates a bug in the parser. */
  const isClear = (error: unknown): boolean =>
    error instanceof Error && !(error instanceof TypeError) && !(error instanceof RangeError) && error.message !== '';

  it.each([
    ['a broker', (text: string) => parseBrokerZnode('1', text), '{"jmx_port":-1,"host":"127.0.0.2","version":1,"port":25771}'],
    ['an assignment', parseReplicaAssignment, '{"version":1,"partitions":{"10":[0],"2":[1,2,0],"1":[0,1,2]}}'],
    ['a state', parsePartitionStateZnode, '{"controller_epoch":1,"leader":-1,"version":1,"leader_epoch":0,"isr":[1]}'],
    ['a state for a new leader', (text: string) => withSoleIsrMember(text, [1], 0), '{"leader":-1,"version":1,"leader_epoch":0,"isr":[1]}'],
    ['settings', parseTopicConfig, '{"version":1,"config":{"retention.ms":"3600000"}}'],
    ['the controller', parseControllerZnode, '{"version":1,"brokerid":2,"timestamp":"1795383300000"}'],
    ['partitions', parsePartitionList, '{"version":1,"partitions":[{"topic":"a.b","partition":3,"replicas":[1,2]}]}'],
    ['targets', parseReassignmentTargets, '{"version":1,"partitions":[{"topic":"a.b","partition":3,"replicas":[1,2]}]}'],
  ] as const)('%s', async (_name, parse, json) => {
    await fuzz((bytes) => parse(bytes.toString('utf8')), [Buffer.from(json)], isClear);
    const fields = Object.keys(JSON.parse(json) as object);
    // The expected fields with arbitrary JSON values.
    const arbitraryFields = fc.record(Object.fromEntries(fields.map((field) => [field, fc.jsonValue()])), { requiredKeys: [] });
    await fuzzBinaryParser(fc.oneof(arbitraryFields, fc.jsonValue()), (value) => {
      try {
        parse(JSON.stringify(value));
      } catch (error) {
        if (!isClear(error)) throw error;
      }
    });
  });
});

// Committed offsets on Kafka 0.8: stored in Kafka, with ZooKeeper as the fallback.
import { afterEach, describe, expect, it } from 'vitest';
import { readKafkaStoredOffsets } from '../../../../../src/kafka/zk/admin/coordinators.js';
import { mergeGroupOffsets } from '../../../../../src/kafka/zk/admin/group-offsets.js';
import { openTcp } from '../../../../../src/hosts/tcp.js';
import { ByteWriter } from '../../../../../src/wire/bytes.js';
import type { ZooKeeperConsumerGroup } from '../../../../../src/wire/kafka-0.8/consumer-znodes.js';
import { KAFKA_API_KEYS } from '../../../../../src/wire/kafka-0.8/api.js';
import { KAFKA_ERROR } from '../../../../../src/wire/kafka-0.8/error-names.js';
import { metadata, resolvedCluster, topic } from '../../../../support/fixtures/evidence.js';
import { consumer } from '../../../../support/fixtures/evidence-parts.js';
import type { FakeServer } from '../../../../support/fakes/fake-server.js';
import { respond, startFakeBroker, type RequestHeader } from '../../../wire/kafka-0.8/fake-broker.js';

const group: Omit<ZooKeeperConsumerGroup, 'topics'> = {
  name: 'g',
  members: [consumer('c')],
  partitions: [{ topic: 't', partition: 0, owner: 'c-0', committed: 5, committedAt: 1000 }],
};
const owned = { topic: 't', partition: 0, owner: 'c-0' };

describe('the committed offset of a group', () => {
  const of = (inKafka: Parameters<typeof mergeGroupOffsets>[1], from = group) => mergeGroupOffsets(from, inKafka, commits).partitions[0];
  const commits = [{ topic: 't', partition: 0, offset: 899, at: 2000 }];
  const fetched = (offset: number | null, error = 0) => [{ topic: 't', partition: 0, offset, error }];

  it('comes from Kafka even if ZooKeeper has an old one', () => {
    expect(of(fetched(900))).toEqual({ ...owned, committed: 900, committedAt: 2000, storage: 'kafka', reason: '' });
    expect(of(fetched(0))).toMatchObject({ committed: 0, storage: 'kafka' });
  });

  it('comes from ZooKeeper when Kafka has none', () => {
    expect(of(fetched(null))).toEqual({ ...owned, committed: 5, committedAt: 1000, storage: 'zookeeper', reason: '' });
  });

  it('is the last commit in __consumer_offsets for a deleted topic, which the coordinator omits', () => {
    expect(of([])).toEqual({ ...owned, committed: 899, committedAt: 2000, storage: 'kafka', reason: '' });
  });

  it('is unknown when Kafka returns an error, because the one in ZooKeeper may be stale', () => {
    expect(of(fetched(null, KAFKA_ERROR.offsetsLoadInProgress))).toEqual({
      ...owned,
      committed: null,
      committedAt: null,
      storage: null,
      reason: 'the group coordinator returned offsetsLoadInProgress (14)',
    });
    expect(of('timed out')).toMatchObject({ committed: null, reason: 'timed out' });
  });

  it('is null before the first commit', () => {
    const fresh = { ...group, partitions: [{ ...owned, committed: null, committedAt: null }] };
    expect(of(fetched(null), fresh)).toEqual({ ...owned, committed: null, committedAt: null, storage: null, reason: '' });
  });
});

describe('the group coordinator', () => {
  const running: FakeServer[] = [];
  afterEach(async () => {
    for (const server of running.splice(0)) await server.stop();
  });
  const requests: RequestHeader[] = [];
  const resolved = resolvedCluster({ topics: [topic('t'), topic('__consumer_offsets')] });
  const groups = [{ name: 'g', partitions: [{ topic: 't', partition: 0 }] }];

  /** Broker 1 is the coordinator, unless `error` is set. */
  async function read(error: number, clusterMetadata = metadata(resolved)) {
    requests.splice(0);
    const { signal } = new AbortController();
    const broker = await startFakeBroker((socket, header) => {
      requests.push(header);
      const body = new ByteWriter();
      if (header.api === KAFKA_API_KEYS.consumerMetadata)
        body
          .i16(error)
          .i32(error === 0 ? 1 : -1)
          .string16('n2')
          .i32(9092);
      else body.list(['t'], (w, name) => w.string16(name).list([0], (p, id) => p.i32(id).i64(42n).string16('').i16(0)));
      respond(socket, header, body.toBuffer());
    });
    running.push(broker);
    const live = {
      signal,
      isReachable: () => true,
      session: () => {
        throw new Error('no script is run');
      },
      dial: (_host: string, _port: number, deadlineMs: number) => openTcp('127.0.0.1', broker.port, { deadlineMs, signal }),
    };
    return readKafkaStoredOffsets(groups, { resolved, live, metadata: clusterMetadata, deadlineMs: 5000 });
  }

  it('is looked up and queried with OffsetFetch v1, which reads from Kafka instead of ZooKeeper', async () => {
    expect([...(await read(0))]).toEqual([['g', [{ topic: 't', partition: 0, offset: 42, error: 0 }]]]);
    expect(requests.map(({ api, version }) => [api, version])).toEqual([
      [KAFKA_API_KEYS.consumerMetadata, 0],
      [KAFKA_API_KEYS.offsetFetch, 1],
    ]);
  });

  it('is reported when it is not available', async () => {
    expect([...(await read(KAFKA_ERROR.coordinatorNotAvailable))]).toEqual([
      ['g', 'the group coordinator is not available: coordinatorNotAvailable (15)'],
    ]);
  });

  it('is not looked up before __consumer_offsets exists, because the request would create it', async () => {
    const clusterMetadata = metadata(resolved);
    const topics = clusterMetadata.topics.filter(({ name }) => name === 't');
    expect([...(await read(0, { ...clusterMetadata, topics }))]).toEqual([['g', []]]);
    expect(requests).toEqual([]);
  });
});

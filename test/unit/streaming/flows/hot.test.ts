// Reading the hot list from a topic that other clients also write to, using a fake broker and ZooKeeper server.
// @module-tag linux
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { hot } from '../../../../src/features/streaming/flows/hot.js';
import type { HotListResult } from '../../../../src/features/streaming/flows/hot/reader.js';
import type { Outcome } from '../../../../src/run/options.js';
import { ByteReader, ByteWriter } from '../../../../src/wire/bytes.js';
import { FrameDecoder, encodeFrame } from '../../../../src/wire/frames.js';
import { KAFKA_API_KEYS } from '../../../../src/wire/kafka-0.8/api.js';
import { startFakeServer, type FakeServer } from '../../../support/fakes/fake-server.js';
import { messageBytes } from '../../../support/fakes/message-set.js';
import { readHeader, respond } from '../../wire/kafka-0.8/fake-broker.js';
import { reply, startFakeZooKeeper } from '../../wire/zookeeper/fake-zookeeper.js';
import { localCluster } from '../../flows/local-cluster.js';

const TOPIC = 'page-popularity-topic';
const GET_DATA = 4;

const documentAt = (ageMs: number, change: object = {}): string => {
  const batchTime = new Date(Date.now() - ageMs).toISOString();
  const top = [{ rank: 1, page: 'ours', popularity: 1, records: 1, clicks: 1, stay: 1, likes: 0 }];
  const offsets = { 0: { from: 0, next: 1 } };
  return JSON.stringify({ epoch: 3, batchTime, day: batchTime.slice(0, 10), offsets, records: 1, malformed: 0, top, ...change });
};

/** Starts broker 0 as the leader of a topic with these records. */
async function broker(messages: readonly string[]): Promise<FakeServer> {
  const server: FakeServer = await startFakeServer((socket) => {
    const decoder = new FrameDecoder(1 << 20);
    socket.on('data', (chunk: Buffer) => {
      for (const body of decoder.push(chunk)) {
        const reader = new ByteReader(body);
        const header = readHeader(reader);
        respond(socket, header, handlers[header.api]?.(reader) ?? Buffer.alloc(4));
      }
    });
  });
  const handlers: Readonly<Record<number, (request: ByteReader) => Buffer>> = {
    [KAFKA_API_KEYS.metadata]: () =>
      new ByteWriter()
        .list([0], (w) => w.i32(0).string16('127.0.0.1').i32(server.port))
        .list([TOPIC], (w, name) =>
          w
            .i16(0)
            .string16(name)
            .list([0], (p) =>
              p
                .i16(0)
                .i32(0)
                .i32(0)
                .list([0], (r, id) => r.i32(id))
                .list([0], (r, id) => r.i32(id)),
            ),
        )
        .toBuffer(),
    [KAFKA_API_KEYS.listOffsets]: (request) => {
      request.i32();
      const [times = []] = request
        .list((topic) => [topic.string16(), topic.list((one) => [one.i32(), one.i64(), one.i32()])] as const)
        .map(([, of]) => of);
      const end = times[0]?.[1] === -1n ? messages.length : 0;
      return new ByteWriter()
        .list([TOPIC], (w, name) =>
          w.string16(name).list([0], (p) =>
            p
              .i32(0)
              .i16(0)
              .list([end], (o, at) => o.i64(BigInt(at))),
          ),
        )
        .toBuffer();
    },
    [KAFKA_API_KEYS.fetch]: (request) => {
      request.i32();
      request.i32();
      request.i32();
      const [from = 0] = request.list((topic) => (topic.string16(), topic.list((one) => (one.i32(), Number(one.i64()))))).flat();
      const set = Buffer.concat(
        messages.slice(from).map((text, i) => messageBytes({ offset: from + i, key: null, value: Buffer.from(text) })),
      );
      return new ByteWriter()
        .list([TOPIC], (w, name) =>
          w.string16(name).list([0], (p) => p.i32(0).i16(0).i64(BigInt(messages.length)).i32(set.length).raw(set)),
        )
        .toBuffer();
    },
  };
  return server;
}

/** Runs `hot --once` on these records. */
async function runHotOnce(messages: readonly string[], commit: string): Promise<Outcome<HotListResult>> {
  const kafka = await broker(messages);
  const zookeeper = await startFakeZooKeeper((socket, request) => {
    if (request.type !== GET_DATA) {
      reply(socket, request, 'no-node');
      return;
    }
    const value = Buffer.from(commit);
    const head = new ByteWriter().i32(request.xid).i64(1n).i32(0).i32(value.length).raw(value);
    socket.write(encodeFrame(head.raw(Buffer.alloc(68)).toBuffer()));
  });
  onTestFinished(() => Promise.all([kafka.stop(), zookeeper.stop()]).then(() => undefined));
  const { options } = await localCluster();
  const home = mkdtempSync(join(tmpdir(), 'fams-hot-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const inventory = join(home, 'fams.yaml');
  const roles = 'zookeeper, kafka, spark-master, spark-worker, calculator, producer';
  writeFileSync(
    inventory,
    `cluster: here\nconnection: local\npaths: { home: ${home} }\nzookeeper: { ports: { client: ${zookeeper.port} } }\nkafka: { ports: { broker: ${kafka.port} } }\nhosts: [{ address: 127.0.0.1, roles: [${roles}], brokerId: 0 }]\n`,
  );
  return hot({ ...options, inventory, once: true, onList: () => undefined, onError: () => undefined });
}

const SLOW = { timeout: 60_000 };

it('ignores forged lists, whatever epoch and time they claim', SLOW, async () => {
  const forged = [
    documentAt(0, { epoch: 1e300, batchTime: '2099-01-01T00:00:00Z', day: '2099-01-01' }),
    // These have an integer epoch and a current time, so only the epoch in ZooKeeper exposes them.
    documentAt(0, { epoch: Number.MAX_SAFE_INTEGER, top: [] }),
    documentAt(0, { epoch: 4 }),
    'nonsense',
  ];
  const began = Date.now();
  const { exitCode, result } = await runHotOnce([documentAt(2500), ...forged, documentAt(500), ...forged], '3 17');
  expect(exitCode).toBe(0);
  expect(result).toMatchObject({ epoch: 3, stale: false, foreign: 8, top: [{ page: 'ours' }] });
  expect(result.ageMs).toBeLessThanOrEqual(500 + Date.now() - began);
});

it('finds the list behind more unrecognized records than the first fetch returns', SLOW, async () => {
  const { result } = await runHotOnce([documentAt(900), ...Array.from({ length: 150 }, () => 'nonsense')], '3 17');
  expect(result).toMatchObject({ epoch: 3, foreign: 150 });
});

it('accepts the list of a calculator that has just taken over', SLOW, async () => {
  const { result } = await runHotOnce([documentAt(2000), documentAt(100, { epoch: 4 }), documentAt(50)], '4 17');
  expect(result).toMatchObject({ epoch: 4, foreign: 0 });
});

// Choosing the leader for an unclean election from the log end offsets of the followers.
import { afterEach, expect, it } from 'vitest';
import { chooseZkUncleanLeaders } from '../../../../../src/kafka/zk/admin/unclean-election.js';
import { openTcp } from '../../../../../src/hosts/tcp.js';
import { ByteWriter } from '../../../../../src/wire/bytes.js';
import { KAFKA_ERROR } from '../../../../../src/wire/kafka-0.8/error-names.js';
import { resolvedCluster } from '../../../../support/fixtures/evidence.js';
import type { FakeServer } from '../../../../support/fakes/fake-server.js';
import { respond, startFakeBroker } from '../../../wire/kafka-0.8/fake-broker.js';

const running: FakeServer[] = [];
afterEach(async () => {
  for (const server of running.splice(0)) await server.stop();
});

/** One partition of a ListOffsets response. */
interface PartitionResponse {
  readonly partition?: number;
  readonly error?: number;
  readonly offsets: readonly bigint[];
}

const offsetsOf = (answers: readonly PartitionResponse[]): Buffer =>
  new ByteWriter()
    .list(['t'], (topic, name) =>
      topic.string16(name).list(answers, (w, { partition = 0, error = 0, offsets }) =>
        w
          .i32(partition)
          .i16(error)
          .list(offsets, (o, offset) => o.i64(offset)),
      ),
    )
    .toBuffer();

/** Broker 0 is lost; its followers, brokers 1 and 2, send these responses. */
async function leaderOf(first: readonly PartitionResponse[], second: readonly PartitionResponse[]) {
  const { signal } = new AbortController();
  const [one, two] = await Promise.all(
    [first, second].map((answers) => startFakeBroker((socket, header) => respond(socket, header, offsetsOf(answers)))),
  );
  if (one === undefined || two === undefined) throw new Error('two brokers are needed');
  running.push(one, two);
  const live = {
    signal,
    isReachable: () => true,
    session: () => {
      throw new Error('no script is run');
    },
    dial: (host: string, _port: number, deadlineMs: number) =>
      openTcp('127.0.0.1', (host === 'n2' ? one : two).port, { deadlineMs, signal }),
  };
  return chooseZkUncleanLeaders([0], [{ topic: 't', partition: 0, followers: [1, 2], down: [] }], resolvedCluster(), live);
}

it('chooses the follower with the most records', async () => {
  expect(await leaderOf([{ offsets: [7n] }], [{ offsets: [5n] }])).toMatchObject([
    {
      topic: 't',
      partition: 0,
      lost: [0],
      leader: 1,
      end: 7,
      candidates: [
        { broker: 1, end: 7 },
        { broker: 2, end: 5 },
      ],
    },
  ]);
  expect(await leaderOf([{ offsets: [0n] }], [{ offsets: [5n] }])).toMatchObject([{ leader: 2, end: 5 }]);
});

it.each([
  ['an error, as right after its start', [{ error: KAFKA_ERROR.replicaNotAvailable, offsets: [] }], 'replicaNotAvailable (9)'],
  ['an error and an offset', [{ error: KAFKA_ERROR.unknown, offsets: [0n] }], 'unknown (-1)'],
  ['no offset', [{ offsets: [] }], 'none (0)'],
  ['another partition', [{ partition: 1, offsets: [9n] }], 'did not report the log end offset of t/0'],
  ['nothing', [], 'did not report the log end offset of t/0'],
] as const)('chooses no leader when a follower, which may have more records, returns %s', async (_what, answers, reason) => {
  await expect(leaderOf(answers, [{ offsets: [5n] }])).rejects.toMatchObject({
    code: 'NOT_READY',
    message: expect.stringContaining(reason) as string,
  });
});

// A power cut can zero the time index of a segment that has just been rolled. Kafka alone would then delete the segment as expired.
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { BASE } from '../support/faults/faults.js';

const POLL = { timeout: 120_000, interval: 1000 };
const config = { 'log.retention.check.interval.ms': 1000, 'log.flush.offset.checkpoint.interval.ms': 1000 };
const LOG_DIR = '/home/fams/kafka-logs';
const TIME_INDEX = `${LOG_DIR}/orders-0/${'0'.repeat(20)}.timeindex`;
const topics = [
  { name: 'orders', partitions: 1, config: { 'segment.ms': 1 } },
  { name: 'witness', partitions: 1, config: { 'segment.ms': 1, 'retention.ms': 1 } },
];

describeCluster(
  'a zeroed time index',
  { hosts: 1, generation: KAFKA_4, inventory: { streaming: false, topics, kafka: { config } }, timeout: 300_000 },
  ({ fams, kcat, faults }) => {
    async function awaitRetention(): Promise<void> {
      await expect.poll(() => kcat.produce('witness', ['x']).then(() => true), POLL).toBe(true);
      await expect.poll(() => kcat.log('witness', 1), POLL).toEqual([[]]);
    }

    it('loses no record when the supervisor starts the broker after a crash', async () => {
      for (const value of ['first', 'second']) await kcat.produce('orders', [value]);
      // Kafka recovers the segments after its recovery point anyway.
      await expect.poll(() => faults.run(1, ['cat', `${LOG_DIR}/recovery-point-offset-checkpoint`]), POLL).toContain('orders 0 2');
      const crash = 'test -s "$1" && head -c 12 /dev/zero >"$1" && kill -9 "$(cut -d " " -f 1 "$2")"';
      await faults.run(1, ['sh', '-c', crash, 'sh', TIME_INDEX, `${BASE}/run/kafka.child`]);
      await awaitRetention();
      expect(await kcat.log('orders', 1)).toEqual([['first', 'second']]);
    });

    it('does not keep "start" from starting the broker', async () => {
      await fams.succeed('stop', '--yes');
      await faults.run(1, ['sh', '-c', 'head -c 12 /dev/zero >"$1"', 'sh', TIME_INDEX]);
      await fams.succeed('start');
      await awaitRetention();
      expect(await kcat.log('orders', 1)).toEqual([['first', 'second']]);
    });
  },
);

// Invariant: once a broker runs without segments that its peers have, neither Kafka nor a backup makes that loss permanent.
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeGenerations } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';

const PATIENCE = { timeout: 240_000, interval: 2000 };
const RECORDS = Array.from({ length: 30_000 }, (_, i) => `k:${String(i).padStart(90, '0')}`);
const FIRST_SEGMENT = '00000000000000000000';
const topics = [{ name: 'orders', partitions: 1, config: { 'segment.bytes': 1_048_576 } }];

describeGenerations(
  'a broker that runs without deleted segments',
  (generation) => ({
    hosts: 3,
    timeout: 900_000,
    inventory: { streaming: false, topics, ...(generation === KAFKA_4 && { kafka: { config: { 'offsets.topic.num.partitions': 1 } } }) },
  }),
  ({ bed, generation, fams, faults, kcat }) => {
    const problems = async (id: string) =>
      (await fams.run('verify', '--fast', '--only', id)).result.checks.filter((check) => check.id === id && check.status !== 'ok');
    const shell = (host: number, script: string): Promise<string> => faults.run(host, ['sh', '-c', `cd; ${script}`]);
    const deleteFirstSegment = (host: number, topic: string): Promise<string> => shell(host, `rm kafka-logs/${topic}-0/${FIRST_SEGMENT}.*`);
    const brokerOn = (host: number) => ['kafka', '--limit', bed.address(host)] as const;

    /** The preferred leader first. */
    async function hostsOf(name: string): Promise<readonly number[]> {
      const replicas = (await kcat.metadata()).topics.find(({ topic }) => topic === name)?.partitions[0]?.replicas ?? [];
      return replicas.map(({ id }) => id + 1);
    }

    async function electPreferredLeaders(): Promise<void> {
      await expect.poll(() => problems('kafka.isr'), PATIENCE).toEqual([]);
      if (generation !== KAFKA_4) await faults.tool(1, 'kafka-preferred-replica-election.sh', ...generation.entry(bed.address(1)));
      else await faults.adminTool(1, 'kafka-leader-election.sh', '--election-type', 'preferred', '--all-topic-partitions');
    }

    async function repair(incomplete: number): Promise<void> {
      const [finding] = await problems('kafka.corruption');
      expect([finding?.status, finding?.message]).toEqual(['crit', expect.stringContaining('has lost the files')]);
      for (const { argv, host } of finding?.commands ?? [])
        await (host === null ? fams.succeed(...argv.slice(1)) : faults.run(incomplete, argv));
      expect(await kcat.consume('orders')).toHaveLength(RECORDS.length);
      expect(await problems('kafka.corruption')).toEqual([]);
    }

    beforeAll(async () => {
      await kcat.produceKeyed('orders', RECORDS, '-X', 'batch.num.messages=500');
      await fams.healthy();
    });

    it('is not backed up as the leader, so that a later backup has all records', async () => {
      const backup = ['backup', join(bed.home, 'backup'), '--topics', 'orders'] as const;
      const [leader = NaN] = await hostsOf('orders');
      await fams.succeed('stop', ...brokerOn(leader));
      await shell(leader, 'rm "$(ls kafka-logs/orders-0/*.log | sed -n 2p)"');
      await faults.service(leader, 'start', 'kafka');
      await electPreferredLeaders();
      await expect.poll(async () => (await kcat.consume('orders')).length, PATIENCE).toBeLessThan(RECORDS.length);
      expect((await fams.fail(1, 'NOT_READY', ...backup)).what).toContain('which another replica still has');
      await repair(leader);
      expect((await fams.succeed(...backup)).result.topics).toMatchObject([{ name: 'orders', records: RECORDS.length }]);
    });

    it.runIf(generation === KAFKA_4).each(['long', 'just'])(
      'does not lead again if its oldest segment was deleted %s before its crash',
      async (when) => {
        const [leader = NaN, ...followers] = await hostsOf('orders');
        await deleteFirstSegment(leader, 'orders');
        if (when === 'long') await expect.poll(() => shell(leader, 'ls kafka-logs/orders-0'), PATIENCE).toContain(`${FIRST_SEGMENT}.lost`);
        await faults.signal(leader, 'kafka', 'KILL');
        await expect.poll(() => hostsOf('orders'), PATIENCE).toEqual([...followers, leader]);
        await electPreferredLeaders();
        expect(await kcat.consume('orders')).toHaveLength(RECORDS.length);
        await repair(leader);
      },
    );

    it.runIf(generation === KAFKA_4)('does not lead again if a segment in the middle was deleted just before a power cut', async () => {
      const [leader = NaN, ...followers] = await hostsOf('orders');
      await shell(leader, 'rm "$(ls kafka-logs/orders-0/*.log | sed -n 2p)"');
      await bed.kill(leader);
      await bed.boot(leader);
      for (const component of ['controller', 'kafka'] as const) await faults.service(leader, 'start', component);
      await expect.poll(() => hostsOf('orders'), PATIENCE).toEqual([...followers, leader]);
      await electPreferredLeaders();
      await repair(leader);
    });

    it('gets a warning if no replica has them, until the loss is accepted', async () => {
      await faults.topics(1, '--create', '--topic', 'single', '--replica-assignment', '0', '--config', 'segment.bytes=1048576');
      await kcat.produceKeyed('single', RECORDS, '-X', 'batch.num.messages=500', '-X', 'acks=1');
      await deleteFirstSegment(1, 'single');
      await fams.run('restart', ...brokerOn(1), '--allow', 'data-loss', '--allow', 'downtime', '--allow', 'min-isr');
      const [finding] = await problems('kafka.corruption');
      expect([finding?.status, finding?.message]).toEqual(['warn', expect.stringContaining('single-0 from offset 0')]);
      await faults.run(1, finding?.commands.at(-1)?.argv ?? []);
      await fams.run('restart', ...brokerOn(1), '--allow', 'downtime', '--allow', 'min-isr');
      expect(await problems('kafka.corruption')).toEqual([]);
    });
  },
);

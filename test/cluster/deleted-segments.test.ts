// Invariant: once a broker runs without segments that its peers have, neither Kafka nor a backup makes that loss permanent.
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeGenerations } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';

const PATIENCE = { timeout: 240_000, interval: 2000 };
const RECORDS = Array.from({ length: 30_000 }, (_, i) => `k:${String(i).padStart(90, '0')}`);
const HOSTS = [1, 2, 3];
const FIRST_SEGMENT = '00000000000000000000';
/** Kafka elects the preferred leaders every second, so no moment of a start is safe by chance. */
const KAFKA_4_CONFIG = { 'offsets.topic.num.partitions': 1, 'leader.imbalance.check.interval.seconds': 1 };
const topics = [{ name: 'orders', partitions: 1, config: { 'segment.bytes': 1_048_576 } }];

describeGenerations(
  'a broker that runs without deleted segments',
  (generation) => ({
    hosts: 3,
    timeout: 900_000,
    inventory: {
      streaming: false,
      topics,
      kafka: { config: generation === KAFKA_4 ? KAFKA_4_CONFIG : { 'log.retention.check.interval.ms': 1000 } },
    },
  }),
  ({ bed, generation, fams, faults, kcat }) => {
    const problems = async (id: string) =>
      (await fams.run('verify', '--fast', '--only', id)).result.checks.filter((check) => check.id === id && check.status !== 'ok');
    const shell = (host: number, script: string): Promise<string> => faults.run(host, ['sh', '-c', `cd; ${script}`]);
    const deleteFirstSegment = (host: number, topic: string): Promise<string> => shell(host, `rm kafka-logs/${topic}-0/${FIRST_SEGMENT}.*`);
    const brokerOn = (host: number) => ['kafka', '--limit', bed.address(host)] as const;

    const partitionsOf = async (name: string) => (await kcat.metadata()).topics.find(({ topic }) => topic === name)?.partitions ?? [];
    /** The preferred leader first. */
    const hostsOf = async (name: string): Promise<readonly number[]> =>
      (await partitionsOf(name)).flatMap(({ replicas }) => replicas.map(({ id }) => id + 1));

    async function electPreferredLeaders(): Promise<void> {
      await expect.poll(() => problems('kafka.isr'), PATIENCE).toEqual([]);
      if (generation !== KAFKA_4) await faults.tool(1, 'kafka-preferred-replica-election.sh', ...generation.entry(bed.address(1)));
      await expect
        .poll(async () => (await partitionsOf('orders')).map(({ leader, replicas }) => leader === replicas[0]?.id), PATIENCE)
        .toEqual([true]);
    }

    async function repair(incomplete: number): Promise<void> {
      const [finding] = await problems('kafka.corruption');
      expect([finding?.status, finding?.message]).toEqual(['crit', expect.stringContaining('has lost the files')]);
      for (const { argv, host } of finding?.commands ?? [])
        await (host === null ? fams.succeed(...argv.slice(1)) : faults.run(incomplete, argv));
      expect(await kcat.consume('orders')).toHaveLength(RECORDS.length);
      expect(await problems('kafka.corruption')).toEqual([]);
    }

    async function bootAll(): Promise<void> {
      for (const host of HOSTS) await bed.boot(host);
      for (const component of ['controller', 'kafka'] as const) for (const host of HOSTS) await faults.service(host, 'start', component);
    }

    beforeAll(async () => {
      await kcat.produceKeyed('orders', RECORDS, '-X', 'batch.num.messages=500');
      await fams.healthy();
    });

    it('is not backed up as the leader, so that a later backup has all records', async () => {
      const backup = ['backup', join(bed.home, 'backup'), '--topics', 'orders'] as const;
      const [leader = NaN] = await hostsOf('orders');
      await fams.succeed('stop', ...brokerOn(leader));
      // Without an index that is left, the host cannot see the gap.
      await shell(leader, 'segment=$(ls kafka-logs/orders-0/*.log | sed -n 2p); rm "${segment%.log}".*');
      await faults.service(leader, 'start', 'kafka');
      await electPreferredLeaders();
      await expect.poll(async () => (await kcat.consume('orders')).length, PATIENCE).toBeLessThan(RECORDS.length);
      expect((await fams.fail(1, 'NOT_READY', ...backup)).what).toContain('which another replica still has');
      await repair(leader);
      expect((await fams.succeed(...backup)).result.topics).toMatchObject([{ name: 'orders', records: RECORDS.length }]);
    });

    it.runIf(generation !== KAFKA_4)('is not backed up either once its retention check has dropped an open segment', async () => {
      const backup = ['backup', join(bed.home, 'second-backup'), '--topics', 'orders'] as const;
      await electPreferredLeaders();
      const [leader = NaN] = await hostsOf('orders');
      await deleteFirstSegment(leader, 'orders');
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

    it.runIf(generation === KAFKA_4)('leaves the lead to the intact replica if two crash together', async () => {
      const [leader = NaN, second = NaN, intact = NaN] = await hostsOf('orders');
      for (const host of [leader, second]) await deleteFirstSegment(host, 'orders');
      await Promise.all([leader, second].map((host) => faults.signal(host, 'kafka', 'KILL')));
      for (const host of [leader, second])
        await expect.poll(() => shell(host, `cat kafka-logs/orders-0/${FIRST_SEGMENT}.lost || :`), PATIENCE).toContain('no longer');
      await electPreferredLeaders();
      expect([(await hostsOf('orders'))[0], (await kcat.consume('orders')).length]).toEqual([intact, RECORDS.length]);
      for (const host of [leader, second]) await fams.run('replace', bed.address(host), '--replica', 'orders-0');
      expect(await problems('kafka.corruption')).toEqual([]);
    });

    it.runIf(generation === KAFKA_4)('does not lead again while the broker of another replica is stopped', async () => {
      const [leader = NaN, second = NaN, stopped = NaN] = await hostsOf('orders');
      await fams.succeed('stop', ...brokerOn(stopped));
      await deleteFirstSegment(leader, 'orders');
      await faults.signal(leader, 'kafka', 'KILL');
      await expect.poll(() => shell(leader, `cat kafka-logs/orders-0/${FIRST_SEGMENT}.lost || :`), PATIENCE).toContain('no longer');
      await faults.service(stopped, 'start', 'kafka');
      await electPreferredLeaders();
      expect(await hostsOf('orders')).toEqual([second, stopped, leader]);
      await repair(leader);
    });

    it.runIf(generation === KAFKA_4)('waits if all hosts have crashed and Kafka would elect it, until the files are back', async () => {
      const [leader = NaN, ...followers] = await hostsOf('orders');
      const segment = `kafka-logs/orders-0/${FIRST_SEGMENT}.log`;
      await shell(leader, `mv ${segment} segment`);
      // The leader goes last, so that it is the only replica that Kafka may elect.
      for (const host of followers) await faults.signal(host, 'kafka', 'STOP');
      const isr = () => faults.topics(leader, '--describe', '--topic', 'orders');
      await expect.poll(isr, PATIENCE).toMatch(new RegExp(`Isr: ${leader - 1}\\s`));
      await Promise.all(HOSTS.map((host) => bed.kill(host)));
      await bootAll();
      await expect.poll(() => shell(leader, 'cat .fams-ops/*/log/kafka.out'), PATIENCE).toMatch(/broker \d has those records/);
      await expect.poll(async () => (await problems('kafka.corruption')).map(({ status }) => status), PATIENCE).toEqual(['crit']);
      await fams.fail(5, 'RISK_REFUSED', 'start');
      expect(await shell(leader, 'cat .fams-ops/*/run/kafka.waits')).toContain('segments were deleted here');
      await shell(leader, `mv segment ${segment}`);
      await electPreferredLeaders();
      expect(await kcat.consume('orders')).toHaveLength(RECORDS.length);
      await shell(leader, 'rm kafka-logs/orders-0/*.lost');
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

    it.runIf(generation === KAFKA_4)('starts by itself if every replica lacks the same segment', async () => {
      for (const host of HOSTS) await deleteFirstSegment(host, 'orders');
      await Promise.all(HOSTS.map((host) => bed.kill(host)));
      await bootAll();
      await expect.poll(() => problems('kafka.isr'), PATIENCE).toEqual([]);
      expect((await kcat.consume('orders')).at(-1)).toContain(RECORDS.at(-1)?.slice(2));
      expect((await problems('kafka.corruption')).map(({ status }) => status)).toContain('warn');
    });
  },
);

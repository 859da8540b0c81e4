// Invariant: no command makes an incident worse, and the printed remedy brings back every acknowledged record.
import { expect, it } from 'vitest';
import { describeGenerations } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { moveToExt4 } from '../support/faults/logdirs.js';

const PATIENCE = { timeout: 240_000, interval: 2000 };
const VALUES = Array.from({ length: 30_000 }, (_, i) => String(i).padStart(90, '0'));
const FIRST_SEGMENT = '00000000000000000000';
const topics = ['orders', 'clicks'].map((name) => ({ name, partitions: 1, config: { 'segment.bytes': 1_048_576 } }));

describeGenerations(
  'the guards of a restart',
  (generation) => ({
    hosts: 3,
    timeout: 900_000,
    inventory: {
      streaming: false,
      topics,
      ...(generation === KAFKA_4 && { kafka: { config: { 'offsets.topic.num.partitions': 1 } } }),
    },
  }),
  ({ bed, generation, fams, faults, kcat, kcatOn }) => {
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

    async function expectAllRecords(topic: string, host: number): Promise<void> {
      await expect.poll(() => shell(host, `ls kafka-logs/${topic}-0`), PATIENCE).toContain(`${FIRST_SEGMENT}.log`);
      expect(await kcat.consume(topic)).toHaveLength(VALUES.length);
      expect(await problems('kafka.corruption')).toEqual([]);
    }

    it('refuses the restart of a broker whose segments were deleted, and copies them again', async () => {
      for (const { name } of topics)
        await kcat.produceKeyed(
          name,
          VALUES.map((value) => `k:${value}`),
          '-X',
          'batch.num.messages=500',
        );
      await fams.healthy();
      for (const { name } of topics) await deleteFirstSegment(2, name);
      const [finding] = await problems('kafka.corruption');
      expect([finding?.status, finding?.message]).toEqual(['crit', expect.stringContaining('has lost the files')]);
      expect((await fams.fail(5, 'RISK_REFUSED', 'restart', 'kafka')).what).toContain('data-loss');
      for (const { argv, host } of finding?.commands ?? []) await (host === null ? fams.succeed(...argv.slice(1)) : faults.run(2, argv));
      for (const { name } of topics) await expectAllRecords(name, 2);
    });

    it('keeps the last intact replica running, and remembers a deleted segment after a stop', async () => {
      const [leader = NaN, ...followers] = await hostsOf('orders');
      for (const host of followers) await deleteFirstSegment(host, 'orders');
      const destroy = ['destroy', '--confirm', 'fams', '--data', '--limit', bed.address(leader)];
      for (const argv of [['stop', '--yes'], destroy])
        expect((await fams.fail(5, 'RISK_REFUSED', ...argv)).what).toContain('no broker with those');
      for (const host of followers) {
        await fams.succeed('stop', ...brokerOn(host), '--allow', 'data-loss');
        expect(await shell(host, 'ls kafka-logs/orders-0')).toContain(`${FIRST_SEGMENT}.lost`);
        expect((await fams.fail(5, 'RISK_REFUSED', 'start')).todo.join()).toContain('kafka-logs/orders-0');
        await shell(host, 'rm -r kafka-logs/orders-0');
        await fams.succeed('start');
      }
      for (const host of followers) await expectAllRecords('orders', host);
    });

    it.runIf(generation !== KAFKA_4)(
      'still reports a deleted segment after a crash of its broker, also once that leads again',
      async () => {
        const [leader = NaN, follower = NaN] = await hostsOf('orders');
        await deleteFirstSegment(leader, 'orders');
        await expect.poll(() => shell(leader, 'ls kafka-logs/orders-0'), PATIENCE).toContain(`${FIRST_SEGMENT}.lost`);
        await faults.signal(leader, 'kafka', 'KILL');
        await fams.run('restart', ...brokerOn(leader), '--allow', 'data-loss');
        expect((await kcat.consume('orders')).length).toBeLessThan(VALUES.length);
        const [finding] = await problems('kafka.corruption');
        expect([finding?.status, finding?.message]).toEqual(['crit', expect.stringContaining('has lost the files')]);
        for (const { argv, host } of finding?.commands ?? [])
          await (host === null ? fams.succeed(...argv.slice(1)) : faults.run(leader, argv));
        for (const host of [leader, follower]) await expectAllRecords('orders', host);
      },
    );

    it('repairs two brokers that would take over from each other', async () => {
      const hosts = (await hostsOf('orders')).slice(0, 2);
      for (const host of hosts) for (const { name } of topics) await deleteFirstSegment(host, name);
      for (const host of hosts) {
        await fams.succeed('stop', ...brokerOn(host));
        await shell(host, 'rm -r kafka-logs/orders-0 kafka-logs/clicks-0');
        await fams.succeed('start');
      }
      for (const host of hosts) for (const { name } of topics) await expectAllRecords(name, host);
    });

    it.runIf(generation === KAFKA_4)('copies the replicas of the leader and its successor with replace', async () => {
      const [leader = NaN, successor = NaN] = await hostsOf('orders');
      for (const host of [leader, successor]) await deleteFirstSegment(host, 'orders');
      await fams.run('replace', bed.address(leader), '--replica', 'orders-0');
      expect(await problems('kafka.corruption')).toMatchObject([{ message: expect.not.stringContaining(bed.address(leader)) as unknown }]);
      await fams.succeed('replace', bed.address(successor), '--replica', 'orders-0');
      for (const host of [leader, successor]) await expectAllRecords('orders', host);
    });

    it('holds back a stopped broker that lacks its oldest segment', async () => {
      await fams.succeed('stop', ...brokerOn(3));
      await deleteFirstSegment(3, 'clicks');
      expect((await fams.fail(5, 'RISK_REFUSED', 'start')).todo.join()).toContain('kafka-logs/clicks-0');
      if (generation === KAFKA_4) {
        for (const host of [1, 2]) await faults.signal(host, 'kafka', 'STOP');
        const whileSilent = await fams.run('start', ...brokerOn(3));
        for (const host of [1, 2]) await faults.signal(host, 'kafka', 'CONT');
        expect([whileSilent.code, whileSilent.error.what]).toEqual([5, expect.stringContaining('has lost the files')]);
      }
      await shell(3, 'rm -r kafka-logs/clicks-0');
      await fams.succeed('start');
      await expectAllRecords('clicks', 3);
    });

    it('holds back a stopped broker that lacks a segment in the middle', async () => {
      await fams.succeed('stop', ...brokerOn(1));
      await shell(1, 'rm "$(ls kafka-logs/clicks-0/*.log | sed -n 2p)"');
      expect((await fams.fail(5, 'RISK_REFUSED', 'start')).todo.join()).toContain('kafka-logs/clicks-0');
      await shell(1, 'rm -r kafka-logs/clicks-0');
      await fams.succeed('start');
      await expectAllRecords('clicks', 1);
    });

    it.each(['rm', 'truncate -s 0'])('reports a gap from %s once the broker runs again, and copies the replica again', async (command) => {
      await fams.succeed('stop', ...brokerOn(1));
      await shell(1, `${command} "$(ls kafka-logs/clicks-0/*.log | sed -n 2p)"`);
      await fams.run('start', '--allow', 'data-loss');
      const [finding] = await problems('kafka.corruption');
      expect([finding?.status, finding?.message]).toEqual(['crit', expect.stringContaining('has lost the files')]);
      expect((await fams.fail(5, 'RISK_REFUSED', 'restart', 'kafka')).what).toContain('data-loss');
      for (const { argv, host } of finding?.commands ?? []) await (host === null ? fams.succeed(...argv.slice(1)) : faults.run(1, argv));
      await expectAllRecords('clicks', 1);
    });

    it.runIf(generation !== KAFKA_4)('lets the intact replica lead before two truncated ones are copied again', async () => {
      await fams.healthy();
      const [leader = NaN, successor = NaN] = await hostsOf('orders');
      for (const host of [leader, successor]) await shell(host, 'truncate -s 0 "$(ls kafka-logs/orders-0/*.log | sed -n 2p)"');
      const { todo } = await fams.fail(5, 'RISK_REFUSED', 'stop', ...brokerOn(leader));
      expect(todo.join()).toMatch(new RegExp(`limit ${bed.address(successor)}.*limit ${bed.address(leader)}`));
      for (const host of [successor, leader]) await fams.succeed('stop', ...brokerOn(host), '--allow', 'min-isr');
      for (const host of [successor, leader]) await shell(host, 'rm -r kafka-logs/orders-0');
      await fams.succeed('start');
      await expectAllRecords('orders', leader);
    });

    it.runIf(generation === KAFKA_4)('starts the intact brokers first if segments were deleted while all were stopped', async () => {
      await fams.succeed('stop', '--yes');
      await deleteFirstSegment(3, 'orders');
      await shell(3, 'rm -r kafka-logs/clicks-0');
      const intact = [1, 2].map((host) => bed.address(host)).join();
      const { what, todo } = await fams.fail(5, 'RISK_REFUSED', 'start');
      expect([what, todo.join()]).toEqual([expect.stringContaining('clicks-0'), expect.stringContaining(`start kafka --limit ${intact}`)]);
      await fams.succeed('start', 'controller');
      await fams.succeed('start', 'kafka', '--limit', intact);
      const [finding] = await problems('kafka.corruption');
      for (const { argv, host } of finding?.commands ?? []) await (host === null ? fams.succeed(...argv.slice(1)) : faults.run(3, argv));
      for (const { name } of topics) await expectAllRecords(name, 3);
    });

    it.runIf(generation === KAFKA_4)('reports the records that Kafka cuts from a segment whose index it rebuilds', async () => {
      await fams.succeed('stop', ...brokerOn(2));
      const segment = `kafka-logs/orders-0/${FIRST_SEGMENT}`;
      await shell(2, `dd if=/dev/zero of=${segment}.log bs=512 seek=600 count=1 conv=notrunc && rm ${segment}.index`);
      await fams.run('start');
      await expect.poll(() => problems('kafka.corruption'), PATIENCE).toMatchObject([{ status: 'crit', target: 'orders/0' }]);
      await fams.succeed('replace', bed.address(2), '--replica', 'orders-0');
      await expectAllRecords('orders', 2);
    });

    it.runIf(generation !== KAFKA_4)('keeps the last replica with the oldest records, also after changes of other configs', async () => {
      const kafka = { config: { 'num.io.threads': 4 } };
      await fams.writeInventory({ kafka });
      await fams.succeed('provision');
      const [leader = NaN, ...followers] = await hostsOf('clicks');
      for (const host of followers) {
        await fams.succeed('stop', ...brokerOn(host), '--allow', 'data-loss');
        await deleteFirstSegment(host, 'clicks');
        await fams.fail(5, 'RISK_REFUSED', 'start');
        await fams.run('start', '--allow', 'data-loss');
      }
      await faults.tool(1, ...generation.configure('clicks', { 'max.message.bytes': '900000' }), ...generation.entry(bed.address(1)));
      const destroy = ['destroy', '--confirm', 'fams', '--data', '--limit', bed.address(leader)];
      expect((await fams.fail(5, 'RISK_REFUSED', ...destroy)).what).toContain('has the oldest records of clicks-0');
    });

    it('restarts no broker on a host whose clock is days ahead', async () => {
      await bed.clock(3, '+8d');
      expect(await problems('host.clock')).toMatchObject([{ status: 'crit', target: bed.address(3) }]);
      expect((await fams.fail(5, 'RISK_REFUSED', 'restart', ...brokerOn(3))).what).toContain('expires records');
      await bed.clock(3, '0');
    });

    it.runIf(generation === KAFKA_4)('says how to complete the replica that an offline partition waits for', async () => {
      await fams.healthy();
      const leader = ((await kcat.metadata()).topics.find(({ topic }) => topic === 'orders')?.partitions[0]?.leader ?? NaN) + 1;
      const peers = [1, 2, 3].filter((host) => host !== leader);
      await Promise.all([1, 2, 3].map((host) => bed.kill(host)));
      for (const host of [1, 2, 3]) await bed.boot(host);
      // The test keeps the files, in place of a copy from a peer.
      await shell(leader, `mkdir kept && mv kafka-logs/orders-0/${FIRST_SEGMENT}.* kept`);
      await fams.succeed('start', 'controller');
      for (const host of peers) await faults.service(host, 'start', 'kafka');
      await expect
        .poll(() => problems('kafka.corruption'), PATIENCE)
        .toMatchObject([{ fix: expect.stringContaining('delete none') as unknown }]);
      expect((await fams.fail(5, 'RISK_REFUSED', 'start')).todo.join()).toMatch(/copy the missing segment files .*kafka-logs\/orders-0/);
      await shell(leader, 'mv kept/* kafka-logs/orders-0');
      await fams.succeed('start');
      await expectAllRecords('orders', leader);
    });

    // Host 3 does not mount this disk at boot, so no later case may boot it.
    it.runIf(generation === KAFKA_4)(
      'names a disk that hangs, starts one write only, and refuses a restart there',
      { tags: ['mkfs.ext4'] },
      async () => {
        const dir = '/home/fams/kafka-logs';
        await fams.succeed('stop', ...brokerOn(3));
        await moveToExt4(bed, 3, dir);
        await fams.succeed('start');
        await faults.root(3, ['fsfreeze', '--freeze', dir]);
        try {
          for (let i = 0; i < 2; i += 1)
            expect((await problems('host.disk')).map(({ status, message }) => `${status} ${message}`)).toEqual([
              expect.stringMatching(/^crit .*hangs/),
            ]);
          expect((await fams.fail(5, 'RISK_REFUSED', 'restart', ...brokerOn(3))).what).toContain('hangs');
          expect((await faults.commands(3)).filter((command) => command.startsWith('dd '))).toHaveLength(1);
        } finally {
          await faults.root(3, ['fsfreeze', '--unfreeze', dir]);
        }
        await expect.poll(() => problems('host.disk'), PATIENCE).toEqual([]);
      },
    );

    it.runIf(generation === KAFKA_4)('brings partitions back after a power cut from which one host does not return', async () => {
      await fams.healthy();
      for (const host of [1, 2, 3]) await bed.kill(host);
      for (const host of [1, 2]) await bed.boot(host);
      await fams.run('start');
      await waitUntil('the remedy', PATIENCE.timeout, async () => {
        const offline = await problems('kafka.leader');
        return offline.every(({ status, fix }) => status === 'crit' && fix.includes('--elect-leaders')) || JSON.stringify(offline);
      });
      if ((await problems('kafka.leader')).length > 0)
        expect((await fams.fail(5, 'RISK_REFUSED', 'start', '--elect-leaders')).what).toMatch(/ends at offset \d+/);
      await fams.succeed('start', '--elect-leaders', '--allow', 'data-loss');
      for (const { name } of topics) await expect.poll(() => kcatOn(1, 2).consume(name), PATIENCE).toHaveLength(VALUES.length);
    });
  },
);

// A broker gains a disk, gives up its first one and loses another, under a producer with acks=all. The hosts' files are the reference.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import type { Kcat } from '../support/clients/kcat.js';
import { followRemedies } from '../support/faults/follow-remedies.js';
import { addDisk, pullDisk } from '../support/faults/logdirs.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOST = 2;
const FIRST = '/mnt/a/kafka';
const SECOND = '/mnt/b/kafka';
const THIRD = '/mnt/c/kafka';
const CONF = '/home/fams/.fams-ops/fams/conf';
const REBALANCE = ['rebalance', '--pause-above', '60000'] as const;
const ORDERS = Array.from({ length: 24_000 }, (_, i) => String(i).padEnd(1000, 'x'));

const inventory: TestInventory = {
  kafka: { config: { 'offsets.topic.num.partitions': 3 } },
  topics: [{ name: 'orders', partitions: 6 }],
};

describeCluster('the disks of a broker', { hosts: 3, generation: KAFKA_4, inventory, deploy: 'nothing' }, ({ bed, fams, kcat, faults }) => {
  let writer: ReturnType<Kcat['write']> | undefined;
  const useDirs = (...dirs: readonly string[]): Promise<void> =>
    fams.writeInventory({ hosts: [1, { address: HOST, kafka: { config: { 'log.dirs': dirs.join() } } }, 3] });
  const entriesIn = async (dir: string, pattern = /^orders-\d$/): Promise<readonly string[]> =>
    (await faults.root(HOST, ['ls', '-A', dir])).split('\n').filter((name) => pattern.test(name));
  const tool = (name: string, args: string): Promise<string> =>
    faults.root(1, [
      'sh',
      '-c',
      `. ${CONF}/tools.env; /home/fams/kafka_2.13-4.4.0/bin/kafka-${name}.sh --bootstrap-server ${bed.address(1)}:9092 ${args}`,
    ]);
  const brokerConfigs = (): Promise<string> => tool('configs', '--describe --entity-type brokers --entity-name 1');
  async function loseThirdDisk(): Promise<void> {
    expect(await entriesIn(THIRD)).not.toEqual([]);
    await pullDisk(bed, HOST, '/mnt/c');
    await waitUntil('an offline log directory', 120_000, () => fams.exitWith(1, 'verify', '--only', 'kafka.log-dirs').then(() => true));
  }

  beforeAll(async () => {
    for (const disk of ['/mnt/a', '/mnt/b', '/mnt/c']) await addDisk(bed, HOST, disk);
    await useDirs(FIRST);
    await fams.succeed('provision');
    await kcat.produceKeyed(
      'orders',
      ORDERS.map((order, i) => `${i}:${order}`),
    );
    writer = kcat.write('orders', 'steady');
  }, 600_000);
  afterAll(() => writer?.stop());

  it('adds directories after the first one, and points to rebalance', async () => {
    await useDirs(SECOND, FIRST);
    expect((await fams.fail(5, 'DATA_REFUSED', 'provision')).todo).toEqual([`Set log.dirs: ${FIRST},${SECOND}.`]);
    await useDirs(FIRST, SECOND, THIRD);
    expect((await fams.succeed('provision')).result.notes.join()).toContain('"fams-ops rebalance"');
    expect((await fams.succeed('rebalance', '--plan')).result.logDirMoves?.length).toBeGreaterThan(1);
    expect(await entriesIn(FIRST)).toHaveLength(6);
  });

  it('keeps the throttle after a kill, stops on request, resumes, and then moves nothing', async () => {
    await fams.killAt(/\d+ of \d+ moved/, ...REBALANCE, '--throttle', '1kB');
    expect(await brokerConfigs()).toContain('replica.alter.log.dirs.io.max.bytes.per.second=1000 ');
    expect(await entriesIn(SECOND, /-future$/)).not.toEqual([]);
    expect((await fams.succeed('plan')).result.actions).toEqual([]);
    await fams.succeed('rebalance', '--stop');
    await fams.fail(130, 'INTERRUPTED', ...REBALANCE);

    await fams.succeed(...REBALANCE);
    expect((await fams.succeed(...REBALANCE)).result.actions).toEqual([]);
    for (const dir of [FIRST, SECOND, THIRD]) expect(await entriesIn(dir)).toHaveLength(2);
    expect(await brokerConfigs()).not.toContain('alter.log.dirs');
  });

  it('empties and removes the first directory, although a topic is created there in between', async () => {
    await useDirs(SECOND, THIRD);
    expect((await fams.fail(5, 'DATA_REFUSED', 'provision')).todo[0]).toContain('"fams-ops rebalance"');
    await fams.succeed(...REBALANCE);
    await tool('topics', '--create --topic late --partitions 1 --replication-factor 3');
    await kcat.produce('late', ['first']);
    expect((await fams.fail(5, 'DATA_REFUSED', 'provision')).what).toContain('1 replica (late-0)');

    const { cause, commands } = await followRemedies(fams);
    expect(cause).toMatchObject({ id: 'host.config', target: `${bed.address(HOST)}/kafka` });
    expect(commands).toEqual(['fams-ops rebalance', 'fams-ops provision']);
    expect(await entriesIn('/mnt/a', /./)).toEqual([]);
    expect(await entriesIn(SECOND, /^__cluster_metadata-0$/)).toHaveLength(1);
    expect(await kcat.consume('late')).toEqual(['first']);
  });

  it('refills a disk that was replaced', async () => {
    await loseThirdDisk();
    await addDisk(bed, HOST, '/mnt/c');
    await fams.fail(5, 'DATA_REFUSED', 'provision');
    const { cause, commands } = await followRemedies(fams, { accept: /replace/ });
    expect(cause.message).toContain(THIRD);
    expect(commands).toEqual([`fams-ops replace ${bed.address(HOST)}`]);
  });

  it('does not take an unmounted disk for an empty one, and gives up its last replicas only by name', async () => {
    await tool('topics', '--create --topic single --replica-assignment 1,1,1,1,1,1');
    await kcat.produce('single', ['only']);
    await loseThirdDisk();
    await useDirs(SECOND);
    const host = bed.address(HOST);
    await fams.fail(5, 'DATA_REFUSED', 'provision');
    expect((await fams.fail(5, 'DATA_REFUSED', 'replace', host)).todo.join()).toContain(`"fams-ops stop kafka --limit ${host}"`);
    await fams.succeed('stop', 'kafka', '--limit', host, '--yes');
    expect((await fams.fail(5, 'RISK_REFUSED', 'replace', host)).what).toContain('single/');
    await fams.succeedDespite(['kafka.replication', 'kafka.topic-settings'], 'replace', host, '--allow', 'data-loss');
    expect(await entriesIn(SECOND)).toHaveLength(6);
  });

  it('has every acknowledged record', async () => {
    await writer?.stop();
    const acknowledged = writer?.acknowledged ?? [];
    expect(acknowledged).not.toEqual([]);
    const stored = new Set(await kcat.consume('orders'));
    expect([...ORDERS, ...acknowledged].filter((record) => !stored.has(record)).length).toBe(0);
  });
});

// Rack awareness on both Kafka generations: four brokers in racks a, b, c and a. Placement is read with kcat.
import { beforeAll, expect, it } from 'vitest';
import type { InventoryTopicEntry } from '../../src/inventory/schema/schema.js';
import { describeGenerations } from '../support/bed/cluster-fixture.js';
import { inSyncReplicas } from '../support/clients/in-sync-replicas.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3, 4];
const RACK_A = [1, 4];
const rackOf = (host: number): string => 'abca'.charAt(host - 1);
const ORDERS = { name: 'orders', partitions: 12, replicationFactor: 3 };
const records = (prefix: string): readonly string[] => Array.from({ length: 240 }, (_, i) => `${prefix}-${i}`);

describeGenerations('racks', { hosts: HOSTS.length, deploy: 'nothing' }, ({ bed, generation, fams, faults, kcatOn }) => {
  /** Bootstraps from racks b and c, which stay up. */
  const kcat = kcatOn(2, 3);

  async function provision(withRacks: boolean, ...topics: InventoryTopicEntry[]): Promise<void> {
    const hosts = HOSTS.map((host) => ({
      address: host,
      roles: host === 4 ? ['kafka'] : [generation.voter, 'kafka'],
      rack: withRacks ? rackOf(host) : undefined,
    }));
    await fams.writeInventory({ streaming: false, hosts, topics });
    // The steps leave partitions in too few racks, and a topic with two replicas, on purpose.
    await fams.succeedDespite(['kafka.racks', 'kafka.topic-settings', 'host.spare'], 'provision');
  }

  /** The hosts of each partition's replicas. */
  async function placement(name: string): Promise<readonly (readonly number[])[]> {
    const { brokers, topics } = await kcat.metadata();
    const hostOf = (id: number): number =>
      HOSTS.find((host) => brokers.some((broker) => broker.id === id && broker.name === `${bed.address(host)}:9092`)) ?? 0;
    return (topics.find(({ topic }) => topic === name)?.partitions ?? []).map(({ replicas }) => replicas.map(({ id }) => hostOf(id)));
  }

  const racksByPartition = async (topic: string): Promise<readonly string[]> =>
    (await placement(topic)).map((hosts) => hosts.map(rackOf).toSorted().join(''));

  /** Polls, because brokers learn of a new assignment shortly after the controller. */
  const expectSpread = (topic: string, partitions: number, pattern = /^abc$/): Promise<void> =>
    waitUntil(`${topic} to be spread over the racks`, 30_000, async () => {
      const racks = await racksByPartition(topic);
      return (racks.length === partitions && racks.every((letters) => pattern.test(letters))) || racks.join();
    });

  const rackFindings = async () =>
    (await fams.run('verify', '--only', 'kafka.racks')).result.checks.filter(({ id }) => id === 'kafka.racks');

  beforeAll(async () => {
    await provision(false, ORDERS);
    await kcat.produce('orders', records('before'));
  });

  it('reports partitions that were placed before the racks were set', async () => {
    expect(await rackFindings()).toMatchObject([{ status: 'ok' }]);
    await provision(true, ORDERS);
    expect((await racksByPartition('orders')).some((letters) => letters.startsWith('aa'))).toBe(true);
    const findings = await rackFindings();
    expect(findings).toMatchObject([{ status: 'warn' }]);
    expect(findings[0]?.fix).toContain('"fams-ops rebalance"');
    expect((await fams.run('whatif', '--lose', 'a')).result.hosts[0]?.belowMinIsr.length).toBeGreaterThan(0);
  });

  it('repairs them with rebalance, and a second run moves nothing', async () => {
    await fams.succeed('rebalance');
    await expectSpread('orders', 12);
    expect(await rackFindings()).toMatchObject([{ status: 'ok' }]);
    expect((await fams.succeed('rebalance', '--plan')).result.moves).toEqual([]);
  });

  it('spreads new topics, added partitions and added replicas', async () => {
    const grown = { ...ORDERS, partitions: 16 };
    await provision(true, grown, { name: 'events', partitions: 8, replicationFactor: 2 });
    await expectSpread('orders', 16);
    await expectSpread('events', 8, /^(ab|ac|bc)$/);
    await provision(true, grown, { name: 'events', partitions: 8, replicationFactor: 3 });
    await expectSpread('events', 8);
  });

  it('keeps the spread when a broker is drained and filled again', async () => {
    await fams.succeed('drain', bed.address(4));
    await expectSpread('orders', 16);
    expect((await placement('orders')).flat()).not.toContain(4);
    await fams.succeed('rebalance');
    await expectSpread('orders', 16);
    await expectSpread('events', 8);
    expect([...(await placement('orders')), ...(await placement('events'))].flat()).toContain(4);
  });

  it('accepts writes with acks=all after a rack is switched off, as whatif predicts', async () => {
    expect((await fams.succeed('whatif', '--lose', 'a')).result.hosts).toMatchObject([
      { host: RACK_A.map((host) => bed.address(host)).join(), racks: ['a'], offline: [], belowMinIsr: [], quorum: true },
    ]);
    for (const host of RACK_A) await bed.kill(host);
    await waitUntil('leaders and ISRs without rack a', 180_000, async () => {
      const { brokers, topics } = await kcat.metadata();
      const partitions = topics.find(({ topic }) => topic === 'orders')?.partitions ?? [];
      const isUp = (id: number): boolean => brokers.some((broker) => broker.id === id);
      if (brokers.length !== 2 || !partitions.every(({ leader }) => isUp(leader))) return JSON.stringify({ brokers, partitions });
      const isrs = (await inSyncReplicas(faults, 2)).filter(({ topic }) => topic === 'orders').map(({ isr }) => isr);
      return isrs.filter((isr) => isr.filter(isUp).length === 2).length === 16 || JSON.stringify({ brokers, isrs });
    });
    // On Kafka 0.8, writes block until the followers' connections to the lost leaders have timed out.
    await waitUntil('an acknowledged write', 180_000, () => kcat.produce('orders', records('after')).then(() => true));
    const found = new Set(await kcat.consume('orders'));
    expect([...records('before'), ...records('after')].filter((record) => !found.has(record))).toEqual([]);
  });
});

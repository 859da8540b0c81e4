// Rack awareness on both Kafka generations: four brokers in racks a, b, c and a. Placement is read with kcat.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { bedAvailable, startBed, type Bed } from '../support/bed.js';
import { describeRun, Fams } from '../support/fams.js';
import { softwareJars } from '../support/kafka-jars.js';
import { Kcat } from '../support/kcat.js';
import { GENERATIONS } from '../support/streaming-generations.js';
import { waitUntil } from '../support/wait-until.js';

const available = bedAvailable();
const HOSTS = [1, 2, 3, 4];
const RACK_A = [1, 4];
const rackOf = (host: number): string => 'abca'.charAt(host - 1);
const ORDERS = '{ name: orders, partitions: 12, replicationFactor: 3 }';
const records = (prefix: string): readonly string[] => Array.from({ length: 240 }, (_, i) => `${prefix}-${i}`);

describe.skipIf(!available.ok).each(GENERATIONS)(`racks with $name${available.ok ? '' : `: ${available.reason}`}`, (generation) => {
  let bed: Bed;
  let fams: Fams;
  /** Bootstraps from racks b and c, which stay up. */
  let kcat: Kcat;

  async function provision(withRacks: boolean, ...topics: readonly string[]): Promise<void> {
    const hosts = HOSTS.map((host) => {
      const roles = host === 4 ? 'kafka' : `${generation.voter}, kafka`;
      return `{ address: ${bed.address(host)}, roles: [${roles}]${withRacks ? `, rack: ${rackOf(host)}` : ''} }`;
    });
    await fams.writeText(`cluster: fams
ssh: { identityFile: ${bed.keyFile} }
streaming: false
hosts: [${hosts.join(', ')}]
${generation.inventory()}
topics: [${topics.join(', ')}]
`);
    const run = await fams.run('provision');
    // Some steps leave warnings on purpose; the tests assert on kafka.racks.
    expect([0, 3], describeRun(run)).toContain(run.code);
  }

  async function succeed(...args: readonly string[]): ReturnType<Fams['run']> {
    const run = await fams.run(...args);
    expect(run.code, describeRun(run)).toBe(0);
    return run;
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
    await softwareJars(generation.kafka);
    bed = await startBed({ hosts: HOSTS.length, rootfs: 'java' });
    fams = new Fams(bed);
    kcat = new Kcat(bed, [2, 3], 9092, generation.kcat);
    await provision(false, ORDERS);
    await kcat.produce('orders', records('before'));
  });

  afterAll(() => bed.stop());

  it('reports partitions that were placed before the racks were set', async () => {
    expect(await rackFindings()).toMatchObject([{ status: 'ok' }]);
    await provision(true, ORDERS);
    expect((await racksByPartition('orders')).some((letters) => letters.startsWith('aa'))).toBe(true);
    const findings = await rackFindings();
    expect(findings).toMatchObject([{ status: 'warn' }]);
    expect(findings[0]?.fix).toContain('"fams-ops rebalance"');
    expect((await fams.run('whatif', '--lose', 'a')).result.hosts[0]?.belowMinIsr?.length).toBeGreaterThan(0);
  });

  it('repairs them with rebalance, and a second run moves nothing', async () => {
    await succeed('rebalance');
    await expectSpread('orders', 12);
    expect(await rackFindings()).toMatchObject([{ status: 'ok' }]);
    expect((await succeed('rebalance', '--plan')).result.moves).toEqual([]);
  });

  it('spreads new topics, added partitions and added replicas', async () => {
    const grown = ORDERS.replace('12', '16');
    await provision(true, grown, '{ name: events, partitions: 8, replicationFactor: 2 }');
    await expectSpread('orders', 16);
    await expectSpread('events', 8, /^(ab|ac|bc)$/);
    await provision(true, grown, '{ name: events, partitions: 8, replicationFactor: 3 }');
    await expectSpread('events', 8);
  });

  it('keeps the spread when a broker is drained and filled again', async () => {
    await succeed('drain', bed.address(4));
    await expectSpread('orders', 16);
    expect((await placement('orders')).flat()).not.toContain(4);
    await succeed('rebalance');
    await expectSpread('orders', 16);
    await expectSpread('events', 8);
    expect([...(await placement('orders')), ...(await placement('events'))].flat()).toContain(4);
  });

  it('accepts writes with acks=all after a rack is switched off, as whatif predicts', async () => {
    expect((await succeed('whatif', '--lose', 'a')).result.hosts).toMatchObject([
      { host: RACK_A.map((host) => bed.address(host)).join(), racks: ['a'], offline: [], belowMinIsr: [], quorum: true },
    ]);
    for (const host of RACK_A) await bed.kill(host);
    await waitUntil('leaders and ISRs without rack a', 180_000, async () => {
      const { brokers, topics } = await kcat.metadata();
      const partitions = topics.find(({ topic }) => topic === 'orders')?.partitions ?? [];
      const isUp = (id: number): boolean => brokers.some((broker) => broker.id === id);
      const settled = partitions.filter(({ leader, isrs }) => isUp(leader) && isrs.filter(({ id }) => isUp(id)).length === 2);
      return (brokers.length === 2 && settled.length === 16) || JSON.stringify({ brokers, partitions });
    });
    // On Kafka 0.8, writes block until the followers' connections to the lost leaders have timed out.
    await waitUntil('an acknowledged write', 180_000, () => kcat.produce('orders', records('after')).then(() => true));
    const found = new Set(await kcat.consume('orders'));
    expect([...records('before'), ...records('after')].filter((record) => !found.has(record))).toEqual([]);
  });
});

// Grows a cluster from one host to three with one provision, on both Kafka generations. Replicas and records are read with kcat.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { DeployResult } from '../../src/flows/reconcile/provision-result.js';
import { bedAvailable, startBed, type Bed } from '../support/bed.js';
import { describeRun, Fams, type CliRun } from '../support/fams.js';
import { Kcat } from '../support/kcat.js';
import { GENERATIONS } from '../support/streaming-generations.js';

const available = bedAvailable();
const FAILOVER = { timeout: 180_000, interval: 2000 };
const records = (prefix: string): readonly string[] => Array.from({ length: 60 }, (_, i) => `${prefix}-${i}`);

describe.skipIf(!available.ok).each(GENERATIONS)(`growth with $name${available.ok ? '' : `: ${available.reason}`}`, (generation) => {
  const isKraft = generation.voter === 'controller';
  let bed: Bed;
  let fams: Fams;

  beforeAll(async () => {
    bed = await startBed({ hosts: 3, rootfs: 'java' });
    fams = new Fams(bed);
  });
  afterAll(() => bed.stop());

  const kcatOn = (...hosts: readonly number[]): Kcat => new Kcat(bed, hosts, 9092, generation.kcat);

  async function provision(hosts: readonly number[], ...flags: readonly string[]): Promise<CliRun<DeployResult>> {
    const config = `offsets.topic.num.partitions: 3${isKraft ? ', transaction.state.log.num.partitions: 3' : ''}`;
    await fams.write(hosts, `streaming: false\n${generation.inventory(config)}\ntopics: [{ name: orders, partitions: 3 }]`);
    const run = await fams.run('provision', ...flags);
    expect(run.code, describeRun(run)).toBe(0);
    return run;
  }

  /** Reads the records after the committed offsets of a consumer group, and commits. */
  async function consumeAsGroup(host: number): Promise<readonly string[]> {
    const group = ['-X', 'group.id=billing', '-X', 'topic.offset.store.method=broker', '-X', 'topic.auto.offset.reset=earliest'];
    const read = ['-C', '-t', 'orders', '-o', 'stored', '-e', '-q'];
    const { code, stdout, stderr } = await bed.operator(
      ['kcat', '-b', `${bed.address(host)}:9092`, ...generation.kcat, ...group, ...read],
      {
        timeoutMs: FAILOVER.timeout,
      },
    );
    expect(code, stderr).toBe(0);
    return stdout.split('\n').filter((line) => line !== '');
  }

  it('replicates every topic, and then survives the loss of the first host', async () => {
    await provision([1]);
    await kcatOn(1).produce('orders', records('before'), 'none', isKraft ? 'shop' : undefined);
    expect(await consumeAsGroup(1)).toHaveLength(60);

    // A standalone ZooKeeper server has to restart to join an ensemble.
    const grown = await provision([1, 2, 3], ...(isKraft ? [] : ['--allow', 'downtime']));
    expect(grown.result.actions.filter(({ risks }) => risks.length > 0)).toHaveLength(isKraft ? 0 : 1);
    // Kafka 0.8 brokers report outdated ISRs, so the failover below is what shows that the replicas are in sync.
    const { topics } = await kcatOn(1).metadata();
    expect(Object.fromEntries(topics.map(({ topic, partitions }) => [topic, partitions.map(({ replicas }) => replicas.length)]))).toEqual({
      orders: [3, 3, 3],
      'fams-ops-probe': [3, 3, 3],
      __consumer_offsets: [3, 3, 3],
      ...(isKraft && { __transaction_state: [3, 3, 3] }),
    });
    expect((await fams.run('plan')).result.changes).toBe(0);

    await bed.kill(1);
    const survivors = kcatOn(2, 3);
    const leaders = async (): Promise<readonly number[]> =>
      (await survivors.metadata()).topics.flatMap(({ partitions }) => partitions.map(({ leader }) => leader));
    // The first host has broker 0, and -1 means no leader.
    await expect.poll(async () => Math.min(...(await leaders())), FAILOVER).toBeGreaterThan(0);
    await survivors.produce('orders', records('after'), 'none', isKraft ? 'shop' : undefined);
    expect((await consumeAsGroup(2)).toSorted()).toEqual(records('after').toSorted());
    expect(await survivors.consume('orders')).toHaveLength(120);
  });
});

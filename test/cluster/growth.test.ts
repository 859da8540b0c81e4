// Grows a cluster from one host to three with one provision, on both Kafka generations. Replicas and records are read with kcat.
import { expect, it } from 'vitest';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { KAFKA_4, type StreamingGeneration } from '../support/bed/streaming-generations.js';

const FAILOVER = { timeout: 180_000, interval: 2000 };
const records = (prefix: string): readonly string[] => Array.from({ length: 60 }, (_, i) => `${prefix}-${i}`);

const options = (generation: StreamingGeneration): ClusterOptions => ({
  hosts: 3,
  inventory: {
    hosts: [1],
    streaming: false,
    kafka: { config: { 'offsets.topic.num.partitions': 3, ...(generation === KAFKA_4 && { 'transaction.state.log.num.partitions': 3 }) } },
    topics: [{ name: 'orders', partitions: 3 }],
  },
});

describeGenerations('growth', options, ({ bed, generation, fams, kcatOn }) => {
  const isKraft = generation === KAFKA_4;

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
    await kcatOn(1).produce('orders', records('before'), 'none', isKraft ? 'shop' : undefined);
    expect(await consumeAsGroup(1)).toHaveLength(60);

    await fams.writeInventory({ hosts: [1, 2, 3] });
    // A standalone ZooKeeper server has to restart to join an ensemble.
    const grown = await fams.succeed('provision', ...(isKraft ? [] : ['--allow', 'downtime']));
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

// Partition reassignment under load: rebalances onto a fifth broker, drains a host with and without three kills, then removes it. Prints
// the bytes moved and the longest write.
import { beforeAll, expect, it } from 'vitest';
import type { ReassignResult } from '../../src/flows/reassign/reassignment.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun, type CliRun } from '../support/bed/fams.js';
import { inSyncReplicas } from '../support/clients/in-sync-replicas.js';
import type { TestInventory } from '../support/bed/inventory.js';
import type { KcatTopic } from '../support/clients/kcat.js';

const TOPIC = 'user-behavior-topic';
/** With a replication factor of 3, each of five brokers gets 30 replicas. */
const PARTITIONS = 50;
const ID_OF_4 = 3;
/** About 40 MB in total. */
const RECORDS = Array.from({ length: 40_000 }, (_, i) => `page${i % 100}|1|0.5|${i}|`.padEnd(1000, 'x'));

type Partition = KcatTopic['partitions'][number];

/** Returns the replica and leader counts per broker, in ascending order. */
function distribution(partitions: readonly Partition[]): Readonly<Record<'replicas' | 'leaders', readonly number[]>> {
  const ids = [...new Set(partitions.flatMap(({ replicas }) => replicas.map(({ id }) => id)))];
  const counts = (holds: (partition: Partition, id: number) => boolean): readonly number[] =>
    ids.map((id) => partitions.filter((partition) => holds(partition, id)).length).toSorted((a, b) => a - b);
  return {
    replicas: counts(({ replicas }, id) => replicas.some((replica) => replica.id === id)),
    leaders: counts(({ leader }, id) => leader === id),
  };
}

/** ZooKeeper runs on the first three hosts, so only brokers join and leave. */
const withHosts = (...hosts: readonly number[]): TestInventory => ({
  hosts: hosts.map((host) => ({ address: host, roles: host <= 3 ? ['zookeeper', 'kafka'] : ['kafka'] })),
});
const inventory = { ...withHosts(1, 2, 3, 4), topics: [{ name: TOPIC, partitions: PARTITIONS, replicationFactor: 3 }] };

describeCluster('partition reassignment', { hosts: 5, inventory }, ({ bed, fams, faults, kcat, kcatOn }) => {
  /** Includes all topics, because the small internal ones take part in the balancing. */
  const partitions = async (): Promise<readonly Partition[]> => (await kcatOn(1, 2).metadata()).topics.flatMap((topic) => topic.partitions);

  /** Produces continuously with acks=-1 while `work` runs, and returns the longest write in ms. */
  async function longestWriteMs(work: () => Promise<void>): Promise<number> {
    const stop = new AbortController();
    let longest = 0;
    const writing = (async (): Promise<void> => {
      while (!stop.signal.aborted) {
        const startedAt = performance.now();
        await kcat.produce(TOPIC, ['page1|1|0.5|1']);
        longest = Math.max(longest, performance.now() - startedAt);
      }
    })();
    writing.catch(() => undefined);
    await work().finally(() => {
      stop.abort();
    });
    await writing;
    return Math.round(longest);
  }

  beforeAll(() => kcat.produce(TOPIC, RECORDS));

  it('rebalances onto a fifth broker with close to minimal data movement', async () => {
    await fams.writeInventory(withHosts(1, 2, 3, 4, 5));
    await fams.succeed('provision');
    const moved = await fams.succeed('rebalance', '--pause-above', '5000');
    const { movedBytes, leastBytes } = moved.result;
    process.stdout.write(`rebalance: ${movedBytes} bytes moved, minimum ${leastBytes}\n`);
    const { replicas } = distribution(await partitions());
    expect([replicas.length, (replicas.at(-1) ?? 0) - (replicas[0] ?? 0) <= 1], replicas.join()).toEqual([5, true]);
    const bytes = await Promise.all(
      [1, 2, 3, 4, 5].map(async (host) => {
        const sizes = await bed.user(host, ['sh', '-c', `cat ~/kafka-logs/${TOPIC}-*/*.log | wc -c`]);
        return Number(sizes.stdout);
      }),
    );
    const mean = bytes.reduce((sum, size) => sum + size, 0) / bytes.length;
    for (const size of bytes) expect(Math.abs(size - mean) / mean, bytes.join()).toBeLessThanOrEqual(0.1);
    expect(movedBytes).toBeLessThanOrEqual(leastBytes * 1.1);
  });

  it('reaches the same distribution whether or not the drain is killed', { timeout: 1_800_000 }, async () => {
    const drain = ['drain', bed.address(4), '--batch', '2MB', '--pause-above', '5000'] as const;
    const runs: CliRun<ReassignResult>[] = [];
    const baselineMs = await longestWriteMs(async () => {
      runs.push(await fams.run(...drain));
    });
    const [undisturbed] = runs;
    expect(undisturbed?.code, undisturbed && describeRun(undisturbed)).toBe(0);
    expect(undisturbed?.result.moves.length).toBeGreaterThanOrEqual(29);
    const expected = distribution(await partitions());

    await fams.succeed('rebalance', '--pause-above', '5000');

    const withKillsMs = await longestWriteMs(async () => {
      // Kill before the request to the controller, while replicas are being copied, and around the time they finish.
      for (const afterMs of [0, 700, 1500]) {
        const kill = (child: { kill(signal: 'SIGKILL'): boolean }): unknown => setTimeout(() => child.kill('SIGKILL'), afterMs);
        const ended = await fams.at(/batch 2 of/, kill, ...drain);
        expect([ended.came, ended.code], ended.stderr).toEqual([true, null]);
      }
      await fams.succeed(...drain);
    });
    const now = await partitions();
    expect(now.filter(({ replicas }) => replicas.length !== 3)).toEqual([]);
    expect((await inSyncReplicas(faults, 1)).map(({ isr }) => isr.length)).toEqual(now.map(() => 3));
    expect(now.flatMap(({ replicas }) => replicas.map(({ id }) => id))).not.toContain(ID_OF_4);
    const { replicas, leaders } = distribution(now);
    expect(leaders).toEqual(expected.leaders);
    // Placement depends on partition sizes, which the records produced in the meantime have changed slightly.
    for (const [i, number] of replicas.entries())
      expect(Math.abs(number - (expected.replicas[i] ?? 0)), `${replicas.join()} and ${expected.replicas.join()}`).toBeLessThanOrEqual(1);
    process.stdout.write(`drain: longest write ${baselineMs} ms undisturbed, ${withKillsMs} ms with three kills\n`);
  });

  it('removes the drained host without leaving pending changes', async () => {
    await fams.succeed('destroy', '--confirm', 'fams', '--limit', bed.address(4), '--data');
    await fams.writeInventory(withHosts(1, 2, 3, 5));
    // The client config files on the other hosts no longer list the removed host.
    const again = await fams.run('provision');
    expect([again.code, again.result.changes, again.result.notes], describeRun(again)).toEqual([0, 0, []]);
  });
});

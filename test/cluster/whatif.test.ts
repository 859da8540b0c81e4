// Compares the predictions of `whatif` for each kind of loss with what clients can actually read and write.
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3, 4, 5] as const;
/** Replication factors by topic. min.insync.replicas is 1 for `single` and 2 for the others. */
const TOPICS = { single: 1, twin: 2, triple: 3 } as const;
const PARTITIONS = 5;
/**
 * Shorter session and lag timeouts make a loss visible within seconds. A follower fetches from the new leader only after its connection to
 * the lost one has timed out; until then, writes with acks=-1 block.
 */
const config = { 'zookeeper.session.timeout.ms': 4000, 'replica.lag.time.max.ms': 3000, 'replica.socket.timeout.ms': 4000 };
const inventory: TestInventory = {
  hosts: hostsWith(['kafka'], [['zookeeper'], ['zookeeper'], ['zookeeper'], [], []]),
  kafka: { config },
  topics: Object.entries(TOPICS).map(([name, replicationFactor]) => ({
    name,
    partitions: PARTITIONS,
    replicationFactor,
    config: { 'min.insync.replicas': Math.min(2, replicationFactor) },
  })),
};
const SETTLED_MS = 9000;
const TIMEOUT_MS = 120_000;

/** Metadata as printed by kcat. */
interface Metadata {
  readonly brokers: readonly { readonly id: number; readonly name: string }[];
  readonly topics: readonly {
    readonly topic: string;
    readonly partitions: readonly { readonly partition: number; readonly leader: number }[];
  }[];
}

interface Losses {
  /** Partitions (`topic/partition`) that can be neither read nor written. */
  readonly offline: readonly string[];
  /** Partitions that can be read but not written. */
  readonly belowMinIsr: readonly string[];
}

describeCluster('whatif', { hosts: HOSTS.length, inventory, deploy: 'nothing' }, ({ bed, fams }) => {
  const cut = new Set<number>();
  beforeAll(async () => {
    // Expect a warning, because the topic "twin" intentionally has no spare replica.
    await fams.exitWith(3, 'provision');
    const empty = await lossesNow();
    expect(empty).toEqual({ offline: [], belowMinIsr: [] });
  });

  /** Disconnects the given hosts. To the others this looks like a power-off, but it can be undone within seconds. */
  async function lose(...hosts: readonly number[]): Promise<void> {
    for (const host of HOSTS) {
      if (hosts.includes(host) === cut.has(host)) continue;
      await (cut.has(host) ? bed.heal(host) : bed.cut(host));
      if (!cut.delete(host)) cut.add(host);
    }
  }

  const predicted = async (...hosts: readonly number[]): Promise<Losses & { readonly quorum: boolean }> => {
    const prediction = await fams.run('whatif', '--lose', hosts.map((host) => bed.address(host)).join(','));
    const [{ offline, belowMinIsr, quorum } = {}] = prediction.result.hosts;
    if (offline === undefined || belowMinIsr === undefined || quorum === undefined) throw new Error(describeRun(prediction));
    return { offline: offline.filter(isTestPartition).toSorted(), belowMinIsr: belowMinIsr.filter(isTestPartition).toSorted(), quorum };
  };
  const isTestPartition = (place: string): boolean => Object.keys(TOPICS).includes(place.split('/')[0] ?? '');

  const runKcat = (broker: string, args: readonly string[], input = '') =>
    bed.operator(
      ['timeout', '8', 'kcat', '-b', broker, '-X', 'api.version.request=false', '-X', 'broker.version.fallback=0.8.2.1', ...args],
      { input },
    );

  /**
   * Maps `topic/partition` to the address of its leader. A client that bootstraps from another broker could hang, because some brokers stop
   * responding while ZooKeeper is unavailable.
   */
  async function leadersNow(): Promise<ReadonlyMap<string, string>> {
    const responses = await Promise.all(
      HOSTS.filter((host) => !cut.has(host)).map(async (host) => {
        const { code, stdout } = await runKcat(`${bed.address(host)}:9092`, ['-L', '-J']);
        return code === 0 ? [JSON.parse(stdout) as Metadata] : [];
      }),
    );
    const [metadata] = responses.flat();
    const addresses = new Map(metadata?.brokers.map(({ id, name }) => [id, name]));
    const leaders = (metadata?.topics ?? []).flatMap(({ topic, partitions }) =>
      partitions.map(({ partition, leader }) => [`${topic}/${partition}`, addresses.get(leader) ?? ''] as const),
    );
    return new Map(leaders.filter(([, address]) => address !== ''));
  }

  /** Tests each partition with an independent client. */
  async function lossesNow(): Promise<Losses> {
    const leaders = await leadersNow();
    const kcat = async (leader: string, args: readonly string[], input = ''): Promise<boolean> =>
      (await runKcat(leader, [...args, '-X', 'message.timeout.ms=5000'], input)).code === 0;
    const places = Object.keys(TOPICS).flatMap((topic) => Array.from({ length: PARTITIONS }, (_, partition) => ({ topic, partition })));
    const results = await Promise.all(
      places.map(async ({ topic, partition }) => {
        const where = ['-t', topic, '-p', String(partition)];
        const name = `${topic}/${partition}`;
        const leader = leaders.get(name);
        if (leader === undefined) return { name, loss: 'offline' };
        if (await kcat(leader, ['-P', ...where, '-X', 'topic.request.required.acks=-1'], 'a record\n')) return { name, loss: null };
        return { name, loss: (await kcat(leader, ['-C', ...where, '-o', 'beginning', '-c', '1', '-q'])) ? 'read-only' : 'offline' };
      }),
    );
    const named = (kind: string): readonly string[] =>
      results
        .filter(({ loss }) => loss === kind)
        .map(({ name }) => name)
        .toSorted();
    return { offline: named('offline'), belowMinIsr: named('read-only') };
  }

  /** Waits until the actual losses match the prediction. They may differ right after the failure. */
  async function waitForLosses({ offline, belowMinIsr }: Losses): Promise<void> {
    const since = performance.now();
    await new Promise((resolve) => setTimeout(resolve, SETTLED_MS));
    for (;;) {
      const now = await lossesNow();
      if (JSON.stringify(now) === JSON.stringify({ offline, belowMinIsr })) return;
      if (performance.now() - since > TIMEOUT_MS) expect(now, `with ${[...cut].join(' and ')} lost`).toEqual({ offline, belowMinIsr });
    }
  }

  /** After being reconnected, a ZooKeeper server may continue its own election for half a minute. */
  async function waitUntilHealthy(): Promise<void> {
    await waitForLosses({ offline: [], belowMinIsr: [] });
    await waitUntil('all ZooKeeper servers', TIMEOUT_MS, async () => {
      const { code, result } = await fams.run('verify', '--only', 'zookeeper.quorum');
      return code === 0 || JSON.stringify(result.checks);
    });
  }

  it('predicts the loss of a host or a pair, with and without a ZooKeeper server', { timeout: 1_200_000 }, async () => {
    for (const lost of [[1], [4], [1, 4], [2, 5], [4, 5]]) {
      // Start from a healthy cluster each time, because fewer replicas are in sync after a previous loss.
      await waitUntilHealthy();
      const prediction = await predicted(...lost);
      expect(prediction.quorum).toBe(true);
      await lose(...lost);
      await waitForLosses(prediction);
      await lose();
    }
    await waitUntilHealthy();
  });

  it('is never too optimistic about a pair that breaks the ZooKeeper quorum', async () => {
    const lost = [1, 2];
    await waitUntilHealthy();
    const { quorum, offline } = await predicted(...lost);
    expect(quorum).toBe(false);
    await lose(...lost);
    await new Promise((resolve) => setTimeout(resolve, SETTLED_MS));
    // How soon a leader without its followers stops responding depends on the write volume.
    for (let attempt = 0; attempt < 4; attempt += 1) {
      const now = await lossesNow();
      expect(now.offline).not.toEqual([]);
      expect([...now.offline, ...now.belowMinIsr].filter((place) => !offline.includes(place))).toEqual([]);
    }
    await lose();
    await waitUntilHealthy();
  });
});

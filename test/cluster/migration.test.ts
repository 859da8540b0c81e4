// Follows docs/upgrade.md: a counting Kafka 0.8.2.1 cluster moves to Kafka 4 on the same three hosts.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { Fams, LATE_BATCHES } from '../support/bed/fams.js';
import { hostsWith, STREAMING_ROLES, inventoryText, type TestInventory, type TestHost } from '../support/bed/inventory.js';
import { clientCertificate, adminFlags } from '../support/clients/kafka-4-client.js';
import { fillCache } from '../support/clients/kafka-jars.js';
import { Kcat } from '../support/clients/kcat.js';
import { fromManual } from '../support/manual/manual-page.js';
import { listed, recount } from '../support/clients/recount.js';
import { KAFKA_4, TOPIC } from '../support/bed/streaming-generations.js';
import { Streaming } from '../support/fixtures/streaming.js';

const HOSTS = [1, 2, 3];
const STREAMING: TestInventory = {
  spark: { workerCores: 2 },
  streaming: { producer: { every: '1s', messages: [20, 40] }, calculator: { top: 200, interval: '5s', cores: 1 } },
};
const hostsFor = (voter: string): readonly TestHost[] => hostsWith([voter, 'kafka'], [STREAMING_ROLES, [], []]);
const inventory = { ...STREAMING, hosts: hostsFor('zookeeper'), topics: [{ name: TOPIC }, { name: 'orders' }] };

describeCluster('migration to Kafka 4', { hosts: 3, inventory, deploy: 'streaming', timeout: 1_200_000 }, (cluster) => {
  const { bed, faults, fams: old, stream: source } = cluster;
  const next = new Fams(bed, 'next');
  const target = new Streaming(bed, next, HOSTS, KAFKA_4, new Kcat(bed, HOSTS, 9094, adminFlags(bed)));
  const began = Date.now();

  /** Runs a command from the page. */
  const manual = <Command extends string>(command: Command, ...more: readonly string[]) => {
    const [name, ...args] = fromManual('upgrade.md', command);
    const flags = args.filter((arg) => arg !== '-i' && !arg.endsWith('.yaml')).map((arg) => (arg === './move' ? join(bed.home, arg) : arg));
    return (args.includes('old.yaml') ? old : next).succeedDespite(LATE_BATCHES, name, ...flags, '--yes', ...more);
  };
  /** Consumes the rest of `orders` on the new cluster as the group `billing`. @returns the keys */
  const consumeAsGroup = async (): Promise<readonly string[]> => {
    const connection = ['-b', `${bed.address(1)}:9094`, ...adminFlags(bed)];
    const consume = ['-X', 'auto.offset.reset=earliest', '-e', '-q', '-f', '%k,', '-G', 'billing', 'orders'];
    const { stdout } = await bed.operator(['kcat', ...connection, ...consume], { timeoutMs: 180_000 });
    return stdout.split(',').slice(0, -1).toSorted();
  };

  beforeAll(async () => {
    await fillCache(KAFKA_4);
    await source.kcat.produceKeyed('orders', ['a:1', 'b:', ':3'], '-z', 'snappy');
    await source.caughtUp();
  }, 1_200_000);

  it('builds the new cluster beside the old one without a hand-edited path', async () => {
    await manual('init --kafka 4 --name next -i next.yaml 192.168.1.1-3');
    const written = await readFile(next.inventory, 'utf8');
    await next.writeText(
      written.replace(
        /^hosts:\n(?: {2}- .*\n)+/m,
        inventoryText(STREAMING, { hosts: hostsFor('controller'), ssh: { identityFile: bed.keyFile } }),
      ),
    );
    await manual('provision -i next.yaml');
    await clientCertificate(bed, 'next');
  });

  it('copies in rounds while the producer runs, and warns about keys', async () => {
    for (let round = 0; round < 2; round++) {
      await manual('backup ./move -i old.yaml');
      const { result } = await manual('restore ./move --staging -i next.yaml');
      expect(result.topics.find(({ name }) => name === TOPIC)?.newRecords).toBeGreaterThan(0);
      expect(result.notes.join()).toContain('orders has keys');
    }
    expect((await next.run('plan')).result.actions.filter(({ kind }) => kind.startsWith('topic'))).toEqual([]);
  });

  it('lets a consumer try the staged topic while its group lags on the old cluster', async () => {
    await faults.importOffsets(1, 'billing', 'orders', [0, 0, 0]);
    expect(await consumeAsGroup()).toEqual(['', 'a', 'b']);
    expect(await consumeAsGroup()).toEqual([]);
  });

  it('has equal records after the cut-over, with plausible timestamps', async () => {
    await manual('launch --stop -i old.yaml');
    // In the form of a sample, or launch would ask before it adds more.
    await source.kcat.produce(TOPIC, ['page1|3|1.5000|1']);
    await manual('backup ./move -i old.yaml');
    expect((await manual('restore ./move -i next.yaml')).result).toMatchObject({ hotList: true });
    for (const topic of [TOPIC, 'orders']) expect(await target.kcat.dump(topic, false)).toEqual(await source.kcat.dump(topic, false));
    expect((await target.kcat.records(TOPIC)).filter(({ ts }) => ts < began || ts > Date.now())).toEqual([]);
    expect(await consumeAsGroup()).toEqual(['', 'a', 'b']);
  });

  it('continues the hot list exactly', async () => {
    const { epoch } = await source.newest();
    await manual('launch -i next.yaml');
    await next.succeed('launch', '--stop', 'producer');
    const [document, lines] = [await target.caughtUp(), await target.kcat.consume(TOPIC)];
    expect([document.epoch, document.records, listed(document)]).toEqual([epoch + 1, lines.length, recount(lines)]);
  });

  it('can go back', async () => {
    await manual('launch --stop -i next.yaml');
    await manual('launch -i old.yaml');
    await old.succeed('launch', '--stop', 'producer');
    expect(listed(await source.caughtUp())).toEqual(recount(await source.kcat.consume(TOPIC)));
  });

  it('removes the old cluster and leaves the new one running', async () => {
    await manual('destroy --data -i old.yaml', '--confirm', 'fams');
    await next.succeed('verify', '--only', 'kafka.isr,kafka.round-trip');
    expect(await target.kcat.dump('orders')).toHaveLength(3);
  });
});

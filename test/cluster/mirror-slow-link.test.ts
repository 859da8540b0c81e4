// The mirror at the default heap, on a slow link with a round trip of 80 ms. fams-ops reaches east over that link too.
// @module-tag mvn
import { afterEach, beforeAll, expect, it } from 'vitest';
import { sumOf } from '../../src/util/collections.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { provisionPair, Site } from '../support/connect/mirror-pair.js';
import { EVENTUALLY_MS, recordsConnector } from '../support/connect/real-mirror.js';
import { waitUntil } from '../support/runner/wait-until.js';

/** Arguments: topic, count, and the random and the repeated bytes of each record. The records are an hour old. */
const PRODUCE = `
import os, time
from confluent_kafka import Producer
topic, (count, random, repeated) = sys.argv[1], map(int, sys.argv[2:])
producer = Producer({**config, 'compression.type': 'zstd' if repeated else 'none', 'message.max.bytes': 40000000, 'batch.size': 130000})
failures = []
for i in range(count):
    value = os.urandom(random // 2).hex() + 'x' * repeated
    producer.produce(topic, value, partition=i % 3, timestamp=int(time.time() - 3600) * 1000, on_delivery=lambda error, _: error and failures.append(error))
    while len(producer) * len(value) > 50000000: producer.poll(0.1)
if producer.flush(100) or failures: sys.exit(str(failures[:3]))
`;

const RECREATE = `
from confluent_kafka.admin import AdminClient, NewTopic
admin, topic = AdminClient(config), sys.argv[1]
admin.delete_topics([topic])[topic].result()
admin.create_topics([NewTopic(topic, 3)])[topic].result()
`;

const SETTINGS_OF_0_7 = {
  'source.consumer.max.poll.records': '10000',
  'source.consumer.fetch.max.bytes': String(12 << 20),
  'source.consumer.request.timeout.ms': null,
  'source.consumer.connections.max.idle.ms': null,
};

describeCluster('a standby on a slow link', { hosts: 2, generation: KAFKA_4, deploy: 'nothing', timeout: 900_000 }, ({ bed }) => {
  const common = { users: [{ name: 'shop', manage: ['orders*'], groups: ['*'] }] };
  const topics = ['orders', 'orders-large', 'orders-east', 'orders-west'].map((name) => ({ name, partitions: 3 }));
  const east = new Site(bed, 'east', 1, common, { topics });
  const west = new Site(bed, 'west', 2, common, { mirror: { from: 'east.yaml', topics: ['orders*'] } });
  const connector = recordsConnector(bed, west);

  const limitTo = (mbit: number): Promise<unknown> => bed.slow(east.host, 40, `${mbit}mbit`);
  const produce = (site: Site, topic: string, count: number, random = 1000, repeated = 0): Promise<string> =>
    site.python(PRODUCE, topic, ...[count, random, repeated].map(String));
  const copied = async (topic: string): Promise<number> => sumOf(await connector.offsets(topic), ({ offset }) => offset + 1);
  const waitForCopies = (topic: string, count: number): Promise<unknown> =>
    waitUntil(`${count} records of ${topic}`, EVENTUALLY_MS, () => copied(topic).then((now) => now >= count || `${now} are copied`));
  const logged = async (pattern: string): Promise<string> =>
    (await bed.user(west.host, ['sh', '-c', 'grep -rhE --include="connect.*" "$1" ~/.fams-ops/west/log', 'sh', pattern])).stdout;
  const waitForLog = (pattern: string): Promise<unknown> =>
    waitUntil(`the log line "${pattern}"`, EVENTUALLY_MS, async () => (await logged(pattern)) !== '' || 'not logged');

  async function whileStopped(standby: Site, work: () => Promise<unknown>): Promise<void> {
    const { rest } = recordsConnector(bed, standby);
    const waitForStatus = (status: string): Promise<unknown> =>
      waitUntil(status, EVENTUALLY_MS, () => rest('GET', 'status').then((text) => text.includes(status) || text));
    await rest('PUT', 'stop');
    await waitForStatus('"tasks":[]');
    await work();
    await rest('PUT', 'resume');
    await waitForStatus('"id":0,"state":"RUNNING"');
  }

  /** At least the number of records. Reading them over the slow link would take as long as the mirror needs to catch up. */
  async function sumOfEndOffsets(site: Site): Promise<number> {
    const lines = await site.kcat(['-Q', ...[0, 1, 2].flatMap((partition) => ['-t', `orders:${partition}:-1`])]);
    expect(lines).toHaveLength(3);
    return sumOf(lines, (line) => Number(line.split(' ').at(-1)));
  }

  async function expectEqualLogs(records: number): Promise<void> {
    await bed.fast(east.host);
    const [ofEast, ofWest] = await Promise.all([east.dump('orders'), west.dump('orders')]);
    expect([ofEast.length, ofWest.length, ofEast.findIndex((line, i) => line !== ofWest[i])]).toEqual([records, records, -1]);
  }

  beforeAll(async () => {
    await provisionPair(bed, east, west);
  }, 900_000);
  afterEach(() => bed.fast(east.host));

  // One broker at 2 Mbit/s has the share of each of three at 6 Mbit/s.
  it('copies a backlog at which the settings of 0.7.0 stall, and verify names the network', async () => {
    const ours = JSON.parse(await connector.rest('GET', 'config')) as object;
    await whileStopped(west, async () => {
      await produce(east, 'orders', 33_000);
      await east.consume('billing', 'orders', 0);
      await connector.rest('PATCH', 'config', SETTINGS_OF_0_7);
      await limitTo(2);
    });
    await waitForLog('mirror-records.*Cancelled in-flight FETCH request.*since send: 3[0-9]{4}ms');
    expect(await copied('orders')).toBe(0);
    await connector.rest('PUT', 'config', ours);
    await waitForCopies('orders', 1);
    const { checks } = (await west.fams.run('verify', '--only', 'mirror')).result;
    const findings = checks.filter(({ id, status }) => id === 'mirror.lag' && status !== 'ok');
    expect(findings).toMatchObject([{ target: 'topic orders', status: 'warn' }]);
    expect(findings[0]?.message).toMatch(/^\d+ records and \d+ s behind; the network from the primary limits the mirror to [\d.]+ Mbit/);
    expect(JSON.stringify(findings)).not.toContain('restart');
    await waitUntil("the group's checkpoint", EVENTUALLY_MS, async () => {
      const { result } = await west.fams.run('groups');
      return JSON.stringify(result).includes('billing') || 'the standby lacks the group';
    });
  });

  it.each([
    { mbit: 5, from: east, to: west, backlog: 12_000, total: 45_000 },
    { mbit: 50, from: west, to: east, backlog: 45_000, total: 90_000 },
  ])('fails over with a backlog at $mbit Mbit/s', async ({ mbit, from, to, backlog, total }) => {
    await whileStopped(to, async () => {
      await produce(from, 'orders', backlog);
      await from.consume('billing', 'orders', backlog - 3000);
      // At 50 Mbit/s, the mirror could catch up before the backlog is asserted.
      await limitTo(5);
    });
    expect(await sumOfEndOffsets(to)).toBeLessThan(total);
    if (mbit > 5) await limitTo(mbit);
    await to.fams.succeed('failover', '--yes', '--allow', 'downtime');
    await expectEqualLogs(total);
    expect(await to.consume('billing', 'orders', 0)).toHaveLength(3000);
  });

  it.each([
    { site: east, role: 'primary', kept: 3 },
    { site: west, role: 'standby', kept: 0 },
  ])('commits nothing more of a topic that the $role creates again', async ({ site, role, kept }) => {
    const topic = `orders-${site.name}`;
    await produce(east, topic, 3);
    await waitForCopies(topic, 3);
    await site.python(RECREATE, topic);
    await produce(east, topic, 30);
    await waitForLog(`Not copying topic ${topic}: it was deleted and created again on the ${role}`);
    expect(await west.dump(topic)).toHaveLength(kept);
  });

  it('copies those topics anew after provision', async () => {
    await west.fams.succeed('topics', 'delete', 'orders-east', '--confirm', 'orders-east');
    await west.fams.succeed('provision');
    await waitForCopies('orders-east', 30);
    await waitForCopies('orders-west', 33);
    for (const topic of ['orders-east', 'orders-west']) expect(await west.dump(topic)).toEqual(await east.dump(topic));
  });

  it('copies more compressible records than fit into the heap, with three tasks on one worker', async () => {
    await whileStopped(west, async () => {
      await produce(east, 'orders-large', 10_500, 100, 60_000);
      await produce(east, 'orders-large', 21, 100, 30_000_000);
      await connector.rest('PATCH', 'config', { 'tasks.max': '3' });
    });
    await waitForCopies('orders-large', 10_521);
    expect(await logged('java.lang.OutOfMemoryError|Deserializers with error|batch is full')).toBe('');
    expect(await west.kcat(['-C', '-t', 'orders-large', '-e', '-q', '-f', '%S\n'])).toHaveLength(10_521);
  });

  it('gives up a fetch that gets no bytes, long before its request timeout', async () => {
    const cancelled = (): Promise<string> => logged('mirror-records.*Cancelled in-flight FETCH request');
    const before = await cancelled();
    await bed.part(east.host, west.host);
    await produce(east, 'orders-east', 3);
    await waitUntil('the disconnect', EVENTUALLY_MS, async () => (await cancelled()) !== before || 'the fetch is in flight');
    await bed.join(east.host, west.host);
    await waitForCopies('orders-east', 33);
  });
});

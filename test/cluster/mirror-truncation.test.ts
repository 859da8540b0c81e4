// The new primary loses its newest records right after a failover, and grows past them before the mirror has copied anything.
// @module-tag mvn
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { provisionPair, Site } from '../support/connect/mirror-pair.js';
import { realMirror, recordsConnector } from '../support/connect/real-mirror.js';

/** Writes one batch, whose timestamps are a second apart. Arguments: the topic, the time of value 0, the first and the last value. */
const PRODUCE = `
from confluent_kafka import Producer
topic, base, first, last = sys.argv[1], *map(int, sys.argv[2:])
producer, failures = Producer({**config, 'linger.ms': 1000}), []
producer.list_topics(topic, 30)
for value in range(first, last + 1):
    producer.produce(topic, str(value), 'key', 0, timestamp=base + 1000 * value, on_delivery=lambda error, _: error and failures.append(error))
if producer.flush(60) or failures: sys.exit(str(failures))
`;

const SEGMENT = '~/kafka-logs/orders-0/00000000000000000000.log';
const TRUNCATE = `truncate -s "$1" ${SEGMENT} && cd ~/kafka-logs/orders-0 && rm -f *index *.snapshot`;
const TOPICS = ['orders', 'orders-intact'];

const numbers = (first: number, last: number): readonly string[] => Array.from({ length: last - first + 1 }, (_, i) => String(first + i));

describeCluster('a truncated new primary', { hosts: 2, generation: KAFKA_4, deploy: 'nothing', timeout: 900_000 }, ({ bed }) => {
  const common = { connect: { heap: '400m' }, users: [{ name: 'shop', manage: ['orders*'], groups: ['*'] }] };
  const east = new Site(bed, 'east', 1, common, { topics: TOPICS.map((name) => ({ name, partitions: 1 })) });
  const west = new Site(bed, 'west', 2, common, { mirror: { from: 'east.yaml', topics: ['orders*'] } });
  const mirror = realMirror(bed, west, east);
  const base = Date.now() - 3_600_000;
  const produce = (site: Site, topic: string, first: number, last: number): Promise<string> =>
    site.python(PRODUCE, topic, ...[base, first, last].map(String));
  const read = (site: Site, topic: string): Promise<readonly string[]> => site.kcat(['-C', '-t', topic, '-o', 'beginning', '-e', '-q']);
  const expectCopies = (site: Site, topic: string, expected: readonly string[]): Promise<void> =>
    mirror.eventually(async () => expect(await read(site, topic)).toEqual(expected));

  beforeAll(async () => {
    await provisionPair(bed, east, west);
    for (const topic of TOPICS) await produce(east, topic, 1, 26);
    for (const topic of TOPICS) await expectCopies(west, topic, numbers(1, 26));
    const size = (await bed.user(west.host, ['sh', '-c', `stat -c %s ${SEGMENT}`])).stdout.trim();
    await produce(east, 'orders', 27, 30);
    await east.consume('billing', 'orders', 1);
    await west.fams.succeed('failover', '--yes');
    await west.fams.succeed('stop', 'kafka', '--yes', '--allow', 'downtime');
    await mirror.setWorkers('stopped');
    expect(await bed.user(west.host, ['sh', '-c', TRUNCATE, 'sh', size])).toMatchObject({ code: 0 });
    await west.fams.run('start', 'kafka');
    await produce(west, 'orders', 31, 39);
    await produce(west, 'orders-intact', 27, 28);
    await mirror.setWorkers('running');
  }, 900_000);

  it('continues an intact topic without a second copy or an incident', async () => {
    await expectCopies(east, 'orders-intact', numbers(1, 28));
    expect(await east.problems()).not.toContain('orders-intact');
  });

  it('notes the truncation, and reports the difference', async () => {
    expect(await read(west, 'orders')).toEqual([...numbers(1, 26), ...numbers(31, 39)]);
    await expectCopies(east, 'orders', [...numbers(1, 30), ...numbers(34, 39)]);
    expect((await recordsConnector(bed, east).offsets('orders'))[0]).toHaveProperty('truncatedAt');
    expect(await east.problems()).toMatch(/mirror.records crit topic orders:/);
  });

  // MirrorMaker 2 translates no offset from before the failover, so only `provision` sets those of these groups.
  it('gives a new group and an outdated one the offset of their first unread record, although the standby has more records', async () => {
    expect(await west.consume('billing', 'orders', 23)).toEqual(numbers(2, 24));
    expect(await west.consume('audit', 'orders', 24)).toEqual(numbers(1, 24));
    await east.fams.writeInventory({ verify: { 'mirror.groups': { warnRecords: 0, warnSeconds: 0 } } });
    await east.fams.run('provision');
    for (const group of ['billing', 'audit']) expect(await east.consume(group, 'orders', 1), group).toEqual(['25']);
  });
});

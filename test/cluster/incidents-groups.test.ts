// Consumers that do not advance, next to healthy ones that must raise no alarm, with Kafka's own clients of both generations.
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { CheckReport } from '../../src/model/check.js';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { OffsetSamplers } from '../support/bed/offset-samplers.js';
import { KAFKA_4, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import type { Kcat } from '../support/clients/kcat.js';
import { followRemedies } from '../support/faults/follow-remedies.js';
import { abandonTransaction, startTroubledConsumers, type TroubledConsumers } from '../support/faults/groups.js';

const SOON = { timeout: 150_000, interval: 2000 };
const KRAFT_CONFIG = {
  'transaction.state.log.num.partitions': 1,
  'transaction.partition.verification.enable': false,
  'group.initial.rebalance.delay.ms': 0,
};

const options = (generation: StreamingGeneration): ClusterOptions => ({
  hosts: 3,
  inventory: {
    streaming: false,
    kafka: { config: { 'offsets.topic.num.partitions': 2, ...(generation === KAFKA_4 && KRAFT_CONFIG) } },
    topics: [
      { name: 'orders', partitions: 2 },
      { name: 'idle', partitions: 1 },
      { name: 'payments', partitions: 1 },
    ],
    verify: { 'kafka.lag': { stalledSeconds: 25 }, ...(generation === KAFKA_4 && { 'kafka.transactions': { warnSeconds: 1 } }) },
  },
});

describeGenerations('consumers that do not advance', options, ({ bed, generation, fams, faults, kcat }) => {
  const isKraft = generation === KAFKA_4;
  const named = (topic: string, ...behaviours: readonly string[]): readonly string[] =>
    behaviours.flatMap((one) => (isKraft ? ['classic', 'consumer'] : ['zookeeper', 'kafka']).map((kind) => `${one}.${kind}.${topic}`));
  const stalled = named('orders', 'silent', 'same', 'never', ...(isKraft ? ['partial'] : []));
  const looping = named('orders', 'looping', ...(isKraft ? ['newlooping'] : []));
  const readers = named('payments', 'healthy');
  const healthy = [...named('orders', 'slow'), ...named('idle', 'healthy', isKraft ? 'latest' : 'never'), ...readers];
  const causes = Object.fromEntries([
    ...stalled.map((name) => [name, 'consumer'] as const),
    ...looping.map((name) => [name, 'rebalancing'] as const),
  ]);
  let consumers: TroubledConsumers;
  let writer: ReturnType<Kcat['write']>;

  const problems = async (): Promise<readonly CheckReport[]> =>
    (await fams.run('verify', '--fast', '--only', 'kafka.lag')).result.checks.filter(({ status }) => !['ok', 'skip'].includes(status));
  const causeOf = ({ message }: CheckReport): string =>
    message.startsWith('rebalancing loop') ? 'rebalancing' : message.includes('have not advanced') ? 'consumer' : message;
  const causesInVerify = async (): Promise<object> =>
    Object.fromEntries((await problems()).map((report) => [report.target.replace(/\/.*/, ''), causeOf(report)]));
  const causesInGroups = async (): Promise<object> =>
    Object.fromEntries((await fams.run('groups')).result.groups.flatMap(({ name, stall }) => (stall ? [[name, stall.cause]] : [])));

  beforeAll(async () => {
    await new OffsetSamplers(bed, [1]).hurry();
    for (const topic of ['idle', 'payments']) await kcat.produce(topic, ['first'], 'none', isKraft ? 'shop' : undefined);
    writer = kcat.write('orders', 'order');
    consumers = await startTroubledConsumers(bed, 1, generation, [...stalled, ...looping, ...healthy]);
  });
  afterAll(() => writer.stop());

  it('verify and groups report the same groups for the same causes', async ({ onTestFailed }) => {
    onTestFailed(() => console.error(consumers.stderr()));
    await expect.poll(causesInVerify, SOON).toEqual(causes);
    expect(await causesInGroups()).toEqual(causes);
  });

  it.runIf(isKraft)('a machine that has never seen the groups names the partition and max.poll.interval.ms', async () => {
    fams.env = { XDG_STATE_HOME: `${bed.home}/another-machine` };
    const reports = await problems();
    expect(reports).toHaveLength(stalled.length + looping.length);
    for (const { target, message, fix } of reports) {
      if (target.includes('looping')) expect(fix).toContain('max.poll.interval.ms (now 4000)');
      if (target.includes('partial')) expect(message).toMatch(/ at orders\/1 offset 1$/);
    }
  });

  it.runIf(isKraft)('names a loop also while the group is empty', async () => {
    const whileEmpty = new Map<string, string | undefined>();
    const look = async (): Promise<number> => {
      for (const { name, members, stall } of (await fams.run('groups')).result.groups)
        if (members === 0) whileEmpty.set(name, stall?.cause);
      return whileEmpty.size;
    };
    await expect.poll(look, SOON).toBeGreaterThan(0);
    expect(new Set(whileEmpty.values())).toEqual(new Set(['rebalancing']));
  });

  it('passes once the consumers are repaired', async () => {
    consumers.repair();
    await expect.poll(causesInVerify, SOON).toEqual({});
  });

  it.runIf(isKraft).for(['hanging', 'open'] as const)('names and aborts a transaction that is left %s', async (kind) => {
    const before = await kcat.consume('payments');
    await abandonTransaction(bed, 1, 'payments', kind);
    await kcat.produce('payments', [`after the ${kind} one`]);
    await expect.poll(causesInGroups, SOON).toEqual(Object.fromEntries(readers.map((name) => [name, 'transaction'])));
    const { checks } = (await fams.run('verify', '--fast')).result;
    const blocked = checks.filter(({ causedBy }) => causedBy?.id === 'kafka.transactions').map(({ target }) => target);
    expect(blocked).toEqual(readers.map((name) => `${name}/payments`));
    expect((await problems()).filter(({ causedBy }) => causedBy !== undefined)).toEqual([]);
    if (kind === 'hanging') {
      const search = ['find-hanging', '--topic', 'payments', '--max-transaction-timeout', '0'];
      expect(await faults.tool(1, 'kafka-transactions.sh', ...generation.entry(bed.address(1)), ...search)).toMatch(/^payments\s+0\s/m);
    }
    const { cause, commands } = await followRemedies(fams, { accept: /kafka-transactions/ });
    expect(cause).toMatchObject({ id: 'kafka.transactions', target: kind === 'hanging' ? 'payments/0' : 'transaction open' });
    expect(commands).toHaveLength(1);
    expect((await kcat.consume('payments')).toSorted()).toEqual([...before, `after the ${kind} one`].toSorted());
  });

  it('keeps every acknowledged record', async () => {
    await writer.stop();
    const stored = new Set(await kcat.consume('orders'));
    expect(writer.acknowledged).not.toEqual([]);
    expect(writer.acknowledged.filter((record) => !stored.has(record))).toEqual([]);
  });
});

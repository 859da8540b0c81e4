// A change of only topics, ACLs or quotas starts no JVM, and is still verified and recorded.
import { beforeAll, expect, it } from 'vitest';
import { waitForCdsDumps } from '../support/bed/cds.js';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4, type StreamingGeneration } from '../support/bed/streaming-generations.js';

const HOST = 1;
const COUNTS = '/tmp/counts';
/** Every JVM of the host then writes a log. */
const START_COUNTING = `mkdir -m 777 ${COUNTS}
  echo ' -Xlog:gc:file=${COUNTS}/jvm-%p' >>/etc/jvm-options`;

const optionsFor = (generation: StreamingGeneration): ClusterOptions => ({
  hosts: 1,
  inventory: {
    topics: [{ name: 'orders' }],
    ...(generation === KAFKA_4 && { access: 'closed', users: [{ name: 'shop', write: ['orders'] }] }),
  },
});

describeGenerations('an everyday change', optionsFor, ({ bed, fams, generation, kcat }) => {
  const count = async (command: string): Promise<number> => Number((await bed.exec(HOST, ['sh', '-c', `${command} | wc -l`])).stdout);
  const provision = async (changes: TestInventory, ...flags: readonly string[]) => {
    await fams.writeInventory(changes);
    await bed.exec(HOST, ['sh', '-c', `rm -f ${COUNTS}/*`]);
    const { result } = await fams.succeed('provision', ...flags);
    const statusOf = (check: string): string | undefined => result.verify?.checks.find(({ id }) => id === check)?.status;
    return { result, statusOf, jvms: await count(`ls ${COUNTS}/jvm-*`) };
  };
  const topics = [{ name: 'orders', config: { 'retention.ms': 30 * 86_400_000 } }, { name: 'payments' }];
  const users = ['shop', 'billing'].map((name) => ({ name, read: ['orders'], write: ['orders'], quota: { produce: '5MB' } }));

  beforeAll(async () => {
    await waitForCdsDumps(bed, [HOST]);
    expect(await bed.exec(HOST, ['sh', '-ec', START_COUNTING])).toMatchObject({ code: 0 });
  });

  it('alters and creates topics without a JVM, and verifies and records that', async () => {
    const { result, statusOf, jvms } = await provision({ topics });
    expect([result.changes, jvms]).toEqual([2, 0]);
    expect(['kafka.topics', 'kafka.round-trip', 'kafka.console'].map(statusOf)).toEqual(['ok', 'ok', 'skip']);
    expect(result.clients?.topics.map(({ name }) => name)).toEqual(expect.arrayContaining(['orders', 'payments']));
    expect(JSON.stringify((await fams.succeed('history')).result)).toContain('payments');
    await fams.succeed('plan', '--exit-code');
  });

  it.runIf(generation === KAFKA_4)('changes ACLs and quotas without a JVM', async () => {
    const { result, statusOf, jvms } = await provision({ topics, users });
    expect([result.changes, jvms, statusOf('kafka.users')]).toEqual([4, 0, 'ok']);
    await fams.succeed('plan', '--exit-code');
  });

  it.runIf(generation !== KAFKA_4)('makes the broker apply the configs of many topics that change at once', async () => {
    const names = Array.from({ length: 20 }, (_, i) => `many-${i}`);
    for (const bytes of [100, 10_000])
      await provision({ topics: [...topics, ...names.map((name) => ({ name, partitions: 1, config: { 'max.message.bytes': bytes } }))] });
    for (const name of names) await kcat.produce(name, ['x'.repeat(1000)]);
    for (const name of names) expect(await kcat.consume(name), name).toHaveLength(1);
  });

  it('keeps the console round trip after a restart', async () => {
    const changes = { topics, kafka: { config: { 'num.io.threads': 4 } }, ...(generation === KAFKA_4 && { users }) };
    const { statusOf, jvms } = await provision(changes, '--allow', 'downtime');
    expect(statusOf('kafka.console')).toBe('ok');
    // The broker, the console producer and the console consumer.
    expect(jvms).toBeGreaterThanOrEqual(3);
  });
});

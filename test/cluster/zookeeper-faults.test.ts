// Failure scenarios on Kafka 0.8: verify must detect each one, and report nothing for a healthy cluster.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { WatchResult } from '../../src/flows/watch.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import type { CliRun } from '../support/bed/fams.js';
import { waitForVerdict } from '../support/faults/fault-table.js';
import { BASE } from '../support/faults/faults.js';
import { inSyncReplicas } from '../support/clients/in-sync-replicas.js';
import { VerifyWatch } from '../support/bed/verify-watch.js';
import { ZOOKEEPER_FAULTS, PROBE, TOPIC } from '../support/faults/zookeeper-faults.js';
import { violations, type Schema } from '../unit/views/json-schema.js';
import { parseExposition } from '../unit/views/parse-exposition.js';

const HEALTHY_RUNS = Number(process.env['FAMS_OPS_CALM_RUNS'] ?? 30);
/** A group that stores its offsets in ZooKeeper, as Kafka 0.8 consumers do. */
const GROUP = 'readers';
/** Memory limit for `verify --watch`: Node.js with ssh2, zod and the cipher buffers. */
const WATCH_MB = 200;
/** The test disks are small: less than 1 GB free is normal, and a nearly full disk still has room for some writes. */
const inventory = { verify: { 'host.disk': { warnMegabytes: 50, critPercent: 20 } } };

const schema = JSON.parse(readFileSync(new URL('../../docs/reference/verify.schema.json', import.meta.url), 'utf8')) as Schema;

describeCluster('verify on Kafka 0.8', { hosts: 3, disk: '900m', inventory }, ({ bed, fams, faults, kcat }) => {
  const printed = (...args: readonly string[]) => bed.operator(fams.textArgv(...args), { timeoutMs: 120_000 });
  const ends = (topic: string): Promise<readonly number[]> => kcat.ends(topic, 3);
  const total = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0);

  it('reports no false positives in repeated runs under load', async () => {
    const load = kcat.load(TOPIC);
    for (let run = 0; run < HEALTHY_RUNS; run++) await fams.succeed('verify', '--fast');
    expect(await load.stop()).toBeGreaterThan(0);
  });

  it('never writes to an application topic or leaves a consumer group behind', async () => {
    const [real, probe] = [await ends(TOPIC), await ends(PROBE)];
    await fams.succeed('verify');
    for (const format of ['nagios', 'prometheus']) expect((await printed('verify', '--fast', '--format', format)).code).toBe(0);
    expect(await ends(TOPIC)).toEqual(real);
    // Proves that this measurement detects writes.
    expect(total(await ends(PROBE))).toBeGreaterThan(total(probe));
    // The console consumer removes its own group.
    expect(await faults.zookeeper(1, 'ls', '/consumers')).toMatch(/^\[\]$/m);
  });

  it('reports the same brokers, leaders, ISRs and offsets as kcat and kafka-topics.sh', async () => {
    await kcat.produce(
      TOPIC,
      Array.from({ length: 100 }, (_, i) => `page${i}|1|0.5|1`),
    );
    const place = `/consumers/${GROUP}/offsets/${TOPIC}`;
    const nodes = [`/consumers/${GROUP}`, `/consumers/${GROUP}/offsets`, place];
    for (const node of nodes) await faults.zookeeper(1, 'create', node, 'x');
    for (const partition of [0, 1, 2]) await faults.zookeeper(1, 'create', `${place}/${partition}`, String(partition));
    try {
      const { code, stdout, stderr } = await printed('verify', '--fast', '--format', 'prometheus');
      expect(code, stderr).toBe(0);
      const { brokers, topics } = await kcat.metadata();
      const newest = await ends(TOPIC);
      const families = parseExposition(stdout);
      // Skip the first label, which is the cluster name.
      const read = (name: string): readonly string[] =>
        (families.find((one) => one.name === name)?.series ?? [])
          .map(({ labels, value }) => [...Object.values(labels).slice(1), String(value)].join(' '))
          .toSorted();
      const each = (valueOf: (one: (typeof topics)[number]['partitions'][number]) => number): readonly string[] =>
        topics.flatMap(({ topic, partitions }) => partitions.map((one) => `${topic} ${one.partition} ${valueOf(one)}`)).toSorted();
      expect(read('kafka_broker_info')).toEqual(brokers.map(({ id, name }) => `${id} ${name} 1`).toSorted());
      expect(read('kafka_topic_partition_leader')).toEqual(each(({ leader }) => leader));
      const isrSizes = (await inSyncReplicas(faults, 1)).map(({ topic, partition, isr }) => `${topic} ${partition} ${isr.length}`);
      expect(read('kafka_topic_partition_in_sync_replica')).toEqual(isrSizes.toSorted());
      expect(read('kafka_topic_partition_replicas')).toEqual(each(({ replicas }) => replicas.length));
      expect(read('kafka_topic_partition_current_offset')).toEqual(newest.map((end, i) => `${TOPIC} ${i} ${end}`));
      expect(total(newest)).toBeGreaterThan(0);
      const result = await fams.run('verify', '--fast');
      const lag = result.result.checks.find(({ id }) => id === 'kafka.lag');
      expect([lag?.target, lag?.value]).toEqual([`${GROUP}/${TOPIC}`, total(newest) - 3]);
      const leaders = result.result.checks.find(({ id }) => id === 'kafka.leader');
      expect(leaders?.message).toBe(
        `${topics.flatMap((one) => one.partitions).length} partitions of ${topics.length} topics, each with a leader`,
      );
    } finally {
      await faults.zookeeper(1, 'rmr', `/consumers/${GROUP}`);
    }
  });

  it('--watch reports a fault and its recovery within two polls, with stable memory usage', async () => {
    const watch = new VerifyWatch(fams);
    const changed = (kind: string) => (poll: WatchResult) =>
      poll.changes.some((one) => one.kind === kind && one.id === 'host.service' && one.target === `${bed.address(3)}/kafka`);
    const memory: number[] = [];
    const polls = async (number: number): Promise<void> => {
      for (let i = 0; i < number; i++) await watch.next();
      memory.push(Math.round(watch.residentMb()));
    };
    await polls(10);
    await faults.signal(3, 'kafka', 'KILL', 'pid');
    await faults.signal(3, 'kafka', 'KILL');
    const before = watch.newest;
    expect((await watch.until(changed('new'))).look).toBeLessThanOrEqual(before + 2);
    await fams.succeed('start', 'kafka');
    const after = watch.newest;
    expect((await watch.until(changed('gone'))).look).toBeLessThanOrEqual(after + 2);
    await watch.until(({ checks }) => checks.every(({ status }) => ['ok', 'skip'].includes(status)));
    for (let i = 0; i < 3; i++) await polls(10);
    process.stdout.write(`verify --watch, MB after every ten polls: ${memory.join(' ')}\n`);
    expect(memory.at(-1)).toBeLessThan(WATCH_MB);
    // V8 lets about 40 MB of garbage accumulate between full collections.
    expect((memory.at(-1) ?? 0) - (memory[1] ?? 0), memory.join(' ')).toBeLessThan(50);
    expect(await watch.stop()).toBe(0);
  });

  it("has kept the fetch errors after that crash out of the followers' main log", async () => {
    const count = async (pattern: string, log: string): Promise<number> => {
      const script = `cat ${BASE}/log/${log}* | grep -cE "$0"`;
      const followers = await Promise.all([1, 2].map((host) => bed.user(host, ['sh', '-c', script, pattern])));
      return total(followers.map(({ stdout }) => Number(stdout)));
    };
    expect(await count('Error in fetch|Reconnect due to', 'kafka.log')).toBe(0);
    expect(await count('Error in fetch', 'kafka-fetcher.log')).toBeGreaterThan(0);
    expect(await count('ReplicaFetcherThread.*Starting', 'kafka.log')).toBeGreaterThan(0);
  });

  it.each(ZOOKEEPER_FAULTS.map((fault) => [fault.name, fault] as const))('%s', async (_name, fault) => {
    const context = { bed, fams, faults };
    const runs: CliRun[] = [];
    try {
      await fault.inject(context);
      await waitForVerdict(fams, fault, true, (run) => runs.push(run));
    } finally {
      await fault.heal?.(context);
      if (fault.heal) await fams.healthy();
    }
    expect(runs.flatMap(({ stdout }) => violations(schema, JSON.parse(stdout)))).toEqual([]);
    if (fault.finding.status !== 'ok') expect(runs.map(({ code }) => code)).not.toContain(0);
  });
});

// Corrupt replicas on Kafka 4: what `verify` reports, and whether its remedies bring every acknowledged record back.
import { expect, it, onTestFinished } from 'vitest';
import type { CheckReport } from '../../src/model/check.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { cutPower } from '../support/faults/files.js';
import { followRemedies } from '../support/faults/follow-remedies.js';
import { corruptReplica } from '../support/faults/replica.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const VALUES = Array.from({ length: 7000 }, (_, i) => String(i).padStart(90, '0'));
const SMALL_SEGMENTS = { 'segment.bytes': 1_048_576 };
const TOPICS = [
  { name: 'orders', partitions: 1, config: SMALL_SEGMENTS },
  { name: 'state', partitions: 1, config: { 'cleanup.policy': 'compact', ...SMALL_SEGMENTS } },
  { name: 'silent', partitions: 1 },
  { name: 'lost', partitions: 1 },
  { name: 'cutAll', partitions: 1 },
  ...HOSTS.map((host) => ({ name: `cut${host}`, partitions: 1 })),
];
const CONFIG = {
  'log.cleaner.backoff.ms': 2000,
  'log.retention.check.interval.ms': 3000,
  'offsets.topic.num.partitions': 1,
  'group.initial.rebalance.delay.ms': 0,
};
const inventory = { streaming: false, topics: TOPICS, kafka: { config: CONFIG } } as const;

describeCluster('a corrupt replica', { hosts: 3, generation: KAFKA_4, inventory, timeout: 600_000 }, ({ bed, fams, kcat }) => {
  const fill = (topic: string): Promise<void> =>
    kcat.produceKeyed(
      topic,
      VALUES.map((value, i) => `${i}:${value}`),
      '-X',
      'batch.num.messages=100',
    );
  const shell = async (host: number, script: string): Promise<string> => (await bed.user(host, ['sh', '-c', `cd; ${script}`])).stdout;
  const checksums = (replica: string): Promise<readonly string[]> =>
    Promise.all(HOSTS.map((host) => shell(host, `cat kafka-logs/${replica}/*.log | md5sum`)));
  const replace = (host: number, replica: string) => ['replace', bed.address(host), '--replica', replica] as const;

  async function read(...args: readonly string[]): Promise<readonly string[]> {
    const { stdout } = await bed.operator([
      'timeout',
      '60',
      'kcat',
      '-b',
      `${bed.address(1)}:9092`,
      '-q',
      '-e',
      '-X',
      'check.crcs=true',
      ...args,
    ]);
    return stdout.split('\n').filter((line) => line !== '');
  }
  const readAsGroup = (topic: string, ...args: readonly string[]): Promise<readonly string[]> =>
    read('-X', 'auto.offset.reset=earliest', ...args, '-G', `${topic}-reader`, topic);

  /** The host of a topic's replica. The first is the preferred leader. */
  async function hostOf(name: string, index: number): Promise<number> {
    const { topics } = await kcat.metadata();
    return (topics.find(({ topic }) => topic === name)?.partitions[0]?.replicas[index]?.id ?? NaN) + 1;
  }

  async function problems(): Promise<readonly CheckReport[]> {
    const { checks } = (await fams.run('verify', '--only', 'kafka.corruption,kafka.cleaner')).result;
    return checks.filter(({ status }) => status !== 'ok' && status !== 'skip');
  }

  async function startWithoutDiagnosis(): Promise<void> {
    const base = '/home/fams/.fams-ops/fams';
    await Promise.all(
      HOSTS.map((host) => shell(host, `for one in controller kafka; do sh ${base}/bin/service.sh boot ${base} $one; done`)),
    );
    await waitUntil(
      'all replicas to be in sync',
      240_000,
      async () => (await fams.run('verify', '--only', 'kafka.isr')).code === 0 || 'not yet',
    );
  }

  it('is copied again under load, although the next leader is corrupt too', async () => {
    await fill('orders');
    await fill('orders');
    const leader = await hostOf('orders', 0);
    const successor = await hostOf('orders', 1);
    await corruptReplica(bed, leader, 'orders-0');
    await corruptReplica(bed, successor, 'orders-0', 'byte');
    expect(await read('-C', '-t', 'orders', '-o', '2300')).toEqual([]);
    const writer = kcat.write('orders', 'load');
    onTestFinished(() => writer.stop());
    const { cause, commands } = await followRemedies(fams);
    await writer.stop();
    expect(cause).toMatchObject({ id: 'kafka.corruption', target: 'orders/0', status: 'crit' });
    expect(commands.slice(0, 2)).toEqual([leader, successor].map((host) => `fams-ops ${replace(host, 'orders-0').join(' ')}`));
    const records = new Set(await read('-C', '-t', 'orders'));
    expect([...VALUES, ...writer.acknowledged].filter((value) => !records.has(value))).toEqual([]);
    expect(new Set(await checksums('orders-0')).size).toBe(1);
  });

  it('is found where a group stands, and survives killed repairs', async () => {
    await fill('silent');
    await readAsGroup('silent', '-c', '1');
    await fams.succeed('groups', 'reset', 'silent-reader', '--to', 'earliest', '--yes');
    const leader = await hostOf('silent', 0);
    await corruptReplica(bed, leader, 'silent-0', 'byte');
    expect(await problems()).toMatchObject([{ id: 'kafka.corruption', target: 'silent/0' }]);
    const wrongHost = await fams.fail(5, 'DATA_REFUSED', ...replace(await hostOf('silent', 1), 'silent-0'));
    expect(wrongHost.what).toContain(`unreadable on ${bed.address(leader)}`);

    const before = await checksums('silent-0');
    const killed = fams.spawn(...replace(leader, 'silent-0'));
    const holds = (test: string) => async (): Promise<true | string> => (await shell(leader, `${test} && echo yes`)) !== '' || 'not yet';
    await waitUntil('the restart to begin', 120_000, holds('[ -e .fams-ops/fams/run/maintenance/process.pid ]'));
    killed.kill('SIGKILL');
    await waitUntil('the host to start its broker', 180_000, holds('[ -e .fams-ops/fams/run/maintenance/end ]'));
    expect((await fams.processes()).filter((line) => !line.includes(' running '))).toEqual([]);
    expect(await checksums('silent-0')).toEqual(before);

    const killedLater = fams.spawn(...replace(leader, 'silent-0'));
    await waitUntil('the replica to be set aside', 180_000, holds('[ -d kafka-logs/*-stray/silent-0.bad/* ]'));
    killedLater.kill('SIGKILL');
    const { result } = await fams.succeedDespite(['kafka.lag'], ...replace(leader, 'silent-0'));
    expect(result.actions.map(({ kind }) => kind)).toEqual(['catch-up', 'replica-discard', 'elect']);
    expect(await readAsGroup('silent')).toEqual(VALUES);
    expect(await shell(leader, 'ls kafka-logs')).not.toContain('stray');
  });

  it('stays reported after the log cleaner has given up, until the repair', async () => {
    await fill('state');
    const follower = await hostOf('state', 1);
    await corruptReplica(bed, follower, 'state-0');
    await fill('state');
    await waitUntil('the cleaner to give up', 90_000, async () => (await problems()).length > 0 || 'no finding');
    await shell(follower, ': >.fams-ops/fams/log/kafka.log');
    const { cause } = await followRemedies(fams);
    expect(cause).toMatchObject({ id: 'kafka.cleaner', target: `${bed.address(follower)}/kafka`, value: 'state-0' });
    expect(new Set(await read('-C', '-t', 'state'))).toEqual(new Set(VALUES));
  });

  it('is left alone if all are corrupt, and the printed reset moves a group past the damage', async () => {
    await fill('lost');
    await readAsGroup('lost', '-c', '1');
    await fams.succeed('groups', 'reset', 'lost-reader', '--to', '1500', '--yes');
    for (const host of HOSTS) await corruptReplica(bed, host, 'lost-0');
    const before = await fams.processes();
    const refusal = await fams.fail(5, 'DATA_REFUSED', ...replace(1, 'lost-0'));
    expect(await fams.processes()).toEqual(before);
    const last = Number(/offsets \d+ to (\d+) are unreadable/.exec(refusal.what)?.[1]);
    const [finding] = await problems();
    const reset = finding?.commands[0]?.argv ?? [];
    expect(JSON.stringify(refusal)).toContain(reset.join(' '));
    await fams.succeed(...reset.slice(1), '--yes');
    expect(await readAsGroup('lost')).toEqual(VALUES.slice(last + 1));
    expect(await read('-C', '-t', 'lost', '-o', String(last))).toEqual([]);
    expect(await problems()).toMatchObject([{ status: 'warn' }]);

    await fams.writeInventory({
      topics: TOPICS.map((topic) => (topic.name === 'lost' ? { ...topic, config: { 'retention.ms': 1000 } } : topic)),
    });
    await fams.run('provision', '--yes');
    await waitUntil('retention to clear the finding', 90_000, async () => (await problems())[0]?.message ?? true);
  });

  it('is replaced in __consumer_offsets, and the groups keep their offsets', async () => {
    await kcat.produce('orders', ['old']);
    await readAsGroup('orders');
    const leader = await hostOf('__consumer_offsets', 0);
    await corruptReplica(bed, leader, '__consumer_offsets-0', 'byte');
    const { result } = await fams.succeed(...replace(leader, '__consumer_offsets-0'));
    expect(result.actions.map(({ kind }) => kind)).toContain('replica-set-aside');
    await kcat.produce('orders', ['new']);
    expect(await readAsGroup('orders')).toEqual(['new']);
  });

  it('is reported as a loss if Kafka elects it after a power cut of all hosts', async () => {
    // Any broker can become the leader, so each has one corrupt replica.
    for (const suffix of [...HOSTS, 'All']) await fill(`cut${suffix}`);
    await readAsGroup('cutAll');
    await waitUntil('the high watermark checkpoints', 60_000, async () => {
      const counts = await Promise.all(
        HOSTS.map((host) => shell(host, `grep -c '^cut.* 0 ${VALUES.length}' kafka-logs/replication-*point`)),
      );
      return counts.every((count) => Number(count) === HOSTS.length + 1) || counts.join();
    });
    await cutPower(bed, ...HOSTS);
    for (const host of HOSTS) for (const suffix of [host, 'All']) await corruptReplica(bed, host, `cut${suffix}-0`, 'byte');
    await startWithoutDiagnosis();
    const left = await Promise.all(HOSTS.map((host) => read('-C', '-t', `cut${host}`)));
    expect(left.map(({ length }) => length).toSorted((a, b) => a - b)).toEqual([0, VALUES.length, VALUES.length]);
    const leader = left.findIndex(({ length }) => length === 0) + 1;

    // A second crash must not hide the loss of the first.
    await cutPower(bed, ...HOSTS);
    await startWithoutDiagnosis();
    const finding = (await fams.run('verify', '--fast')).result.checks.find(({ id }) => id === 'kafka.truncation');
    expect(finding).toMatchObject({ status: 'warn', value: 2 * VALUES.length });
    await fams.exitWith(3, 'provision');
    await kcat.produce('cutAll', ['new']);
    await fams.succeed(...(finding?.commands.find(({ argv }) => argv.includes('reset'))?.argv.slice(1) ?? []), '--yes');
    expect(await read('-G', 'cutAll-reader', 'cutAll')).toEqual(['new']);
    const refusal = await fams.fail(5, 'DATA_REFUSED', ...replace(leader, `cut${leader}-0`));
    expect(refusal.what).toContain(`offsets 0 to ${VALUES.length - 1} of cut${leader}-0`);
    const acceptedUntil = Number(/acceptedUntil: (\d+)/.exec(finding?.fix ?? '')?.[1]);
    await fams.writeInventory({ verify: { 'kafka.truncation': { acceptedUntil: acceptedUntil * 1000 } } });
    await fams.exitWith(2, 'verify');
    await fams.writeInventory({ verify: { 'kafka.truncation': { acceptedUntil } } });
    await fams.succeed('verify', '--only', 'kafka.truncation');
  });
});

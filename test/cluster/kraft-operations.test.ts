// Day-two operations on Kafka 4, compared with Kafka's own tools: dynamic configs, replication throttles, a failed log directory, and
// deleting a topic while a broker is down. Each printed remedy is run.
import { expect, it } from 'vitest';
import type { CheckReport } from '../../src/model/check.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { printedCommands } from '../support/manual/printed-commands.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const CONF = '/home/fams/.fams-ops/fams/conf';
const inventory: TestInventory = {
  access: 'closed',
  // A throttle lets one fetch through in each quota window. With the default of 11 s, a reassignment would finish before it is inspected.
  kafka: { config: { 'log.dirs': '/home/fams/d1,/home/fams/d2', 'replication.quota.window.size.seconds': 30 } },
  topics: [{ name: 'old', partitions: 6 }],
};
const DEADLINE_MS = 240_000;

describeCluster('operations on Kafka 4', { hosts: 3, generation: KAFKA_4, inventory }, ({ bed, fams, kcat }) => {
  async function shell(line: string, ...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await bed.user(1, ['sh', '-c', line, 'sh', ...args], { timeoutMs: DEADLINE_MS });
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  }

  const tool = (name: string, ...args: readonly string[]): Promise<string> =>
    shell(
      `. ${CONF}/tools.env; cd ~/kafka_2.13-4.4.0; exec "$@"`,
      `bin/kafka-${name}.sh`,
      '--bootstrap-server',
      `${bed.address(1)}:9094`,
      '--command-config',
      `${CONF}/tools.properties`,
      ...args,
    );
  const dynamicConfigs = (type: string): Promise<string> => tool('configs', '--describe', '--entity-type', type);

  /** The findings of one check that have a remedy. */
  const findings = async (id: string): Promise<readonly CheckReport[]> =>
    (await fams.run('verify', '--only', id)).result.checks.filter((check) => check.id === id && check.fix !== '');
  const runRemedy = ({ fix }: CheckReport): Promise<string> => shell(/"(\. [^"]+)"/.exec(fix)?.[1] ?? 'false');

  const untilFindings = (id: string, status: string | undefined): Promise<void> =>
    waitUntil(`${id} to be ${status ?? 'ok'}`, DEADLINE_MS, async () => {
      const found = await findings(id);
      return found[0]?.status === status || JSON.stringify(found);
    });

  it('reports dynamic configs in plan and verify, with commands that remove them', async () => {
    await tool('configs', '--alter', '--entity-type', 'brokers', '--entity-default', '--add-config', 'log.retention.ms=600000');
    await tool('configs', '--alter', '--entity-type', 'brokers', '--entity-name', '1', '--add-config', 'log.retention.bytes=2000000000');
    expect((await fams.succeed('plan')).result.notes.join('\n')).toMatch(
      /log\.retention\.ms is 600000.*\n.*log\.retention\.bytes is 2000000000/,
    );
    const found = await findings('kafka.dynamic-config');
    expect(found.map(({ status, target }) => `${status} ${target}`)).toEqual(['warn cluster', `warn ${bed.address(2)}/kafka`]);
    for (const finding of found) await runRemedy(finding);
    await untilFindings('kafka.dynamic-config', undefined);
  });

  it('resets a cluster-wide min.insync.replicas that was changed by hand', async () => {
    await tool('configs', '--alter', '--entity-type', 'brokers', '--entity-default', '--add-config', 'min.insync.replicas=1');
    await untilFindings('kafka.dynamic-config', 'warn');
    await fams.succeed('provision');
    expect(await dynamicConfigs('brokers')).toContain('min.insync.replicas=2');
  });

  it('throttles a reassignment, keeps the throttle after a kill, and removes it when the reassignment is done', async () => {
    // All replicas on two brokers, so that a rebalance has to copy some.
    await tool(
      'topics',
      '--create',
      '--topic',
      'orders',
      '--replica-assignment',
      '0:1,1:0,0:1,1:0,0:1,1:0',
      '--config',
      'min.insync.replicas=1',
    );
    await kcat.produce(
      'orders',
      Array.from({ length: 30_000 }, (_, i) => String(i).padEnd(1000, 'x')),
    );
    await fams.writeInventory({ topics: [{ name: 'old', partitions: 6, replicationFactor: 2 }] });
    await fams.succeed('provision');
    expect(await dynamicConfigs('topics')).not.toContain('throttled');

    const rebalance = ['rebalance', '--pause-above', '60000'];
    await fams.killAt(/0 of \d+ done/, ...rebalance, '--throttle', '1kB');
    expect(await dynamicConfigs('brokers')).toContain('follower.replication.throttled.rate=1000 ');
    expect(await findings('kafka.throttle')).toMatchObject([{ status: 'ok', value: 1000 }]);
    expect((await fams.succeed('plan')).result.actions).toEqual([]);

    await fams.killAt(/running reassignments to finish/, ...rebalance, '--throttle', '2kB');
    expect(await findings('kafka.throttle')).toMatchObject([{ value: 2000 }]);

    // The operator raises the rate manually, so the reassignment finishes without fams-ops, which must not remove those rates.
    const lifted = 'leader.replication.throttled.rate=900000000,follower.replication.throttled.rate=900000000';
    for (const id of ['0', '1', '2'])
      await tool('configs', '--alter', '--entity-type', 'brokers', '--entity-name', id, '--add-config', lifted);
    await untilFindings('kafka.throttle', 'warn');
    const { result } = await fams.run('provision');
    expect(result.actions.map(({ kind, outcome }) => `${kind} ${outcome ?? ''}`)).toEqual(['unthrottle changed']);
    expect(await dynamicConfigs('topics')).not.toContain('throttled');
    expect(await dynamicConfigs('clients')).not.toContain('fams-ops');
    const manual = await findings('kafka.throttle');
    expect(manual.map(({ message }) => message.includes('900000000'))).toEqual([true, true, true]);
    for (const finding of manual.slice(1)) await runRemedy(finding);
  });

  it('removes its throttle after a complete run, and restores the rate that the operator had set', async () => {
    await fams.writeInventory();
    // Raising the replication factor copies from every broker.
    const { result } = await fams.succeed('provision');
    expect(result.actions.filter(({ kind }) => kind === 'reassign')).toHaveLength(6);
    await fams.succeed('rebalance', '--pause-above', '60000');
    const rates = (await dynamicConfigs('brokers')).match(/^ +\S+throttled\.rate=\d+/gm) ?? [];
    expect(rates.map((line) => line.trim())).toEqual(['follower', 'leader'].map((side) => `${side}.replication.throttled.rate=900000000`));
    expect(await dynamicConfigs('topics')).not.toContain('throttled');
    expect(await kcat.consume('orders')).toHaveLength(30_000);
  });

  it('reports an offline log directory, and the remedy brings it back online', async () => {
    await bed.exec(2, ['chmod', 'a-w', '/home/fams/d2']);
    await untilFindings('kafka.log-dirs', 'crit');
    await bed.exec(2, ['chmod', 'u+w', '/home/fams/d2']);
    expect(await tool('log-dirs', '--describe', '--broker-list', '1')).toMatch(/"error":"[^"]*KafkaStorageException/);
    const [finding] = await findings('kafka.log-dirs');
    expect(finding?.message).toContain('/home/fams/d2');
    const [, ...restart] =
      printedCommands(finding ?? { commands: [] }, 'fams-ops')
        .find((command) => command.includes(' restart '))
        ?.split(' ') ?? [];
    await fams.succeed(...restart);
    await fams.healthy(DEADLINE_MS);
  });

  it('deletes a topic while a broker is stopped', async () => {
    await fams.succeed('stop', 'kafka', '--limit', bed.address(3));
    await fams.succeed('topics', 'delete', 'old', '--confirm', 'old');
    expect((await tool('topics', '--list')).split('\n')).not.toContain('old');
  });
});

// The only broker of a cluster recovers from a crash on its own, and reports what it is waiting for.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';

const TOPIC = 'user-behavior-topic';
/** Covers the ZooKeeper session timeout and the startup on a busy machine. */
const RECOVERY_MS = 90_000;

describeCluster('a single broker', { hosts: 1 }, ({ bed, fams, faults, kcat }) => {
  const kafka = async () => (await fams.run('status')).result.services.find(({ component }) => component === 'kafka');
  /** Expects a controller, partition leaders and a successful write. */
  async function expectAvailable(): Promise<void> {
    await expect.poll(async () => (await kafka())?.state, { timeout: RECOVERY_MS }).toBe('running');
    await fams.healthy(RECOVERY_MS);
    await kcat.produce(TOPIC, ['page1|1|0.5|1']);
  }

  it('recovers after being killed while its old session is still alive', async () => {
    await faults.signal(1, 'kafka', 'KILL');
    await expect
      .poll(kafka, { timeout: RECOVERY_MS })
      .toMatchObject({ state: 'starting', pid: null, reason: expect.stringContaining('previous ZooKeeper session') as string });
    await expectAvailable();
  });

  it('recovers after a power loss', async () => {
    await bed.kill(1);
    await bed.boot(1);
    await fams.succeed('start');
    await expectAvailable();
  });

  it('warns of a partition whose directory was deleted while it was stopped, until the loss is accepted', async () => {
    await kcat.produceKeyed(
      TOPIC,
      Array.from({ length: 30 }, (_, i) => `${i}:page1|1|0.5|1`),
    );
    const [backup, records] = [join(bed.home, 'backup'), await kcat.consume(TOPIC)];
    await fams.succeed('backup', backup);
    const placeholders = new Map([
      ['DIR', backup],
      ['TIME', new Date().toISOString()],
    ]);
    await fams.run('stop', 'kafka', '--yes', '--allow', 'downtime');
    await faults.run(1, ['rm', '-r', `/home/fams/kafka-logs/${TOPIC}-0`]);
    await fams.run('start');
    const finding = (await fams.exitWith(3, 'verify', '--fast')).result.checks.find(({ id }) => id === 'kafka.corruption');
    expect(finding?.message).toContain('somebody has deleted its directory');
    await fams.run('backup', backup);
    const [, , ...restore] = (finding?.commands[0]?.argv ?? []).map((word) => placeholders.get(word) ?? word);
    await fams.succeed('restore', ...restore, '--yes');
    expect((await kcat.consume(`${TOPIC}-restored`)).toSorted()).toEqual(records.toSorted());
    await faults.run(1, finding?.commands.at(-1)?.argv ?? []);
    await expectAvailable();
  });

  it('reports that it is waiting for ZooKeeper, and recovers when ZooKeeper is back', async () => {
    await fams.run('stop', 'zookeeper', '--yes');
    await faults.signal(1, 'kafka', 'KILL');
    await expect
      .poll(async () => (await kafka())?.reason, { timeout: RECOVERY_MS })
      .toMatch(/waiting for ZooKeeper, which is not responding/);
    // The broker keeps waiting while verify runs.
    const { result } = await fams.run('verify', '--fast');
    const outcome = result.checks.filter(({ target }) => target === '192.168.1.1/kafka');
    expect(outcome.find(({ id }) => id === 'host.service')).toMatchObject({ status: 'warn', value: 'starting' });
    // Findings about changed files, process limits or an unclean shutdown do not apply to a broker that is waiting to start.
    expect(outcome.map(({ message, fix }) => `${message} ${fix}`).join('\n')).not.toMatch(
      /with different files|files have changed|\/proc\/|no \.kafka_cleanshutdown/,
    );
    await fams.run('start', 'zookeeper');
    await expectAvailable();
  });

  it('refuses a stop of its quorum without a terminal, and asks before a lower retention deletes what destroy has kept', async () => {
    await fams.fail(5, 'RISK_REFUSED', 'stop', 'zookeeper');
    await kcat.produce(TOPIC, ['kept|1|0.5|1']);
    await fams.succeed('destroy', '--confirm', 'fams');
    await fams.writeInventory({ kafka: { config: { 'log.retention.hours': 1 } } });
    await fams.fail(2, 'QUESTION_UNANSWERED', 'provision');
    await fams.writeInventory({});
    await fams.succeed('provision');
    expect(await kcat.consume(TOPIC)).toContain('kept|1|0.5|1');
  });
});

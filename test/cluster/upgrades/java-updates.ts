// A cluster of either Kafka generation that was built by fams-ops 0.7.0 keeps its brokers and totals, and then survives updates of Java.
import { beforeAll, expect, it } from 'vitest';
import { LATE_BATCHES } from '../../support/bed/fams.js';
import { updateJava } from '../../support/faults/java-update.js';
import { waitUntil } from '../../support/runner/wait-until.js';
import { DEPLOY_MS, SAMPLE_JOB, type Scenario } from './suite.js';

/** A process runs on a removed Java until its restart, and the streaming tier has its old files until `launch`. */
const PENDING = ['host.java', 'host.config', 'host.bundle'];

const tests: Scenario['tests'] = ({ bed, generation, fams, faults, stream }, upgrade) => {
  beforeAll(async () => {
    await updateJava(faults, 1, 1, 'with-links');
    await upgrade.deploy();
    await upgrade.writeRecords();
  }, DEPLOY_MS);

  it('stops no service whose start script names a Java that is gone', async () => {
    const before = await upgrade.kafkaProcesses();
    await updateJava(faults, 2, 2, 'without-links');
    const limit = ['--limit', bed.address(2)];
    const restart = await fams.fail(1, 'HOST_UNFIT', 'restart', 'kafka', ...limit, '--allow', 'downtime');
    expect(restart.what).toMatch(/kafka could not start again.*bin\/java does not exist/);
    expect(restart.todo.join()).toContain('fams-ops provision');
    await fams.fail(1, 'HOST_UNFIT', 'exec', '--rolling', ...limit, '--', 'true');
    await fams.fail(5, 'RISK_REFUSED', 'stop', 'kafka', ...limit);
    expect(await upgrade.kafkaProcesses()).toEqual(before);
  });

  it('provision rewrites the start scripts, also where Java was updated, and restarts only the brokers', async () => {
    await upgrade.provision(PENDING);
    await fams.succeed('restart', generation.voter, 'kafka', '--limit', bed.address(2));
    expect((await fams.succeed('provision')).result.changes).toBe(0);
  });

  it('a broker that crashes after an update starts on the new Java, and provision leaves it running', async () => {
    await updateJava(faults, 3, 3, 'without-links');
    const crashed = await faults.pidOf(3, 'kafka');
    await faults.signal(3, 'kafka', 'KILL');
    await waitUntil('the broker to return', 240_000, async () => {
      const { services } = (await fams.run('status')).result;
      const broker = services.find(({ host, component }) => host === bed.address(3) && component === 'kafka');
      if (broker?.state !== 'running' || broker.pid === crashed) return JSON.stringify(broker);
      return (await fams.run('verify', '--only', 'kafka.isr,kafka.registered')).code === 0 || 'not in sync';
    });
    const before = await upgrade.kafkaProcesses();
    await fams.succeedDespite([...PENDING, 'host.service'], 'provision');
    expect([(await fams.run('plan')).result.actions, await upgrade.kafkaProcesses()]).toEqual([[], before]);
    await fams.succeed('restart', generation.voter, 'kafka', '--limit', bed.address(3));
    await upgrade.expectRecords();
  });

  it('the calculator keeps its totals through launch, and through a crash after an update of Java', async () => {
    const { epoch: released } = await stream.newest();
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    const { epoch } = await stream.listOf('a new epoch', (document) => document.epoch > released || `epoch ${document.epoch}`);
    // The worker keeps running, and has to start an executor for the new driver.
    await updateJava(faults, 1, 4, 'without-links');
    await faults.signal(1, 'calculator', 'KILL');
    await stream.listOf('a new epoch', (document) => document.epoch > epoch || `epoch ${document.epoch}`);
    await fams.succeed('launch', '--stop', 'producer');
    await upgrade.expectTotals();
  });
};

export const JAVA_UPDATES: Scenario = { options: SAMPLE_JOB.options, tests };

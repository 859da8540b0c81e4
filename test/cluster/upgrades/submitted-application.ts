// A cluster built by an earlier fams-ops release keeps its services, records, totals and Spark applications after an upgrade.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { LATE_BATCHES } from '../../support/bed/fams.js';
import type { TestInventory } from '../../support/bed/inventory.js';
import { OffsetSamplers } from '../../support/bed/offset-samplers.js';
import { compileApplication, unpackSpark, EXECUTOR_HOSTNAME } from '../../support/clients/spark-applications.js';
import { TOPIC } from '../../support/bed/streaming-generations.js';
import { waitUntil } from '../../support/runner/wait-until.js';
import type { Scenario } from './suite.js';

const HOSTS = [1, 2, 3];
const TIMEOUT_MS = 180_000;

const topics = [
  { name: TOPIC, partitions: 3, replicationFactor: 3 },
  { name: 'orders', partitions: 2, replicationFactor: 3 },
];
const inventory: TestInventory = {
  zookeeper: { heap: '128m' },
  kafka: { heap: '256m' },
  spark: { workerCores: 2 },
  topics,
  streaming: { producer: { every: '200ms', messages: [20, 40] }, calculator: { top: 200, interval: '1s', cores: 1 } },
};

const tests: Scenario['tests'] = ({ bed, fams }, upgrade) => {
  /** Output of the submitted application. */
  let printed = '';

  beforeAll(async () => {
    const previousRelease = await upgrade.deploy();
    await upgrade.writeRecords();
    const root = mkdtempSync(join(bed.dir, 'application-'));
    const jar = compileApplication(root, await unpackSpark(root), { Whereabouts: EXECUTOR_HOSTNAME });
    const argv = previousRelease.textArgv('submit', jar, '--class', 'Whereabouts', '--cores', '1');
    bed.spawnOperator(argv).stdout.on('data', (chunk: Buffer) => (printed += chunk.toString()));
    await waitForOutput();
  });

  /** Waits for new output from the application. Each line comes from one of its executors. */
  const waitForOutput = (): Promise<void> => {
    printed = '';
    return waitUntil('output from the submitted application', TIMEOUT_MS, () => Promise.resolve(/^h\d$/m.test(printed) || 'none'));
  };

  it('restarts the brokers, but not ZooKeeper', async () => {
    const before = await upgrade.kafkaProcesses();
    const plan = await fams.run('plan');
    const kinds = plan.result.actions.map(({ kind }) => kind).filter((kind) => kind !== 'file' && kind !== 'disk-reserve');
    const ofServices = before.map((line) => (line.includes(' kafka ') ? 'service-restart' : 'service-supervisor'));
    expect(kinds.toSorted()).toEqual(['elect', ...ofServices.toSorted()]);
    expect(plan.result.notes.join()).toContain('were written by an earlier fams-ops release');
    // The election changes nothing if Kafka has just moved the leaders back by itself.
    const done = (await upgrade.provision([])).filter(({ kind, outcome }) => outcome === 'changed' || kind === 'elect');
    expect(done).toHaveLength(plan.result.changes);
    expect(await new OffsetSamplers(bed, HOSTS).running()).toHaveLength(3);
    await upgrade.expectRecords();
  });

  it('requires --allow programs before a submitted application loses its executors, and the application survives', async () => {
    const withoutAllow = await fams.fail(5, 'RISK_REFUSED', 'launch');
    expect(withoutAllow.what).toContain('Spark application "whereabouts"');
    await fams.succeedDespite(LATE_BATCHES, 'launch', '--allow', 'programs');
    await waitForOutput();
  });

  it("keeps the day's totals", async () => {
    await fams.succeed('launch', '--stop', 'producer');
    await upgrade.expectTotals();
  });

  it('refuses to change a cluster that a newer release manages, unless that is allowed', async () => {
    const record = '/home/fams/.fams-ops/fams/conf/release';
    expect((await bed.user(2, ['cat', record])).stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
    await bed.user(2, ['sh', '-c', 'echo 999.0.0 >"$0"', record]);
    await fams.writeInventory({ topics: [...topics, { name: 'later', partitions: 1, replicationFactor: 3 }] });
    await fams.fail(5, 'RISK_REFUSED', 'provision');
    expect((await fams.succeed('provision', '--allow', 'older-release')).result.changes).toBe(1);
  });
};

export const SUBMITTED_APPLICATION: Scenario = { options: () => ({ hosts: HOSTS.length, inventory }), tests };

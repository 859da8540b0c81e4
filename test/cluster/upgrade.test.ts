// A cluster built by an earlier fams-ops release keeps its services, records, totals and Spark applications after an upgrade.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../support/bed/fams.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { OffsetSamplers } from '../support/bed/offset-samplers.js';
import { releaseAvailable, deployWithRelease } from '../support/bed/previous-release.js';
import { listed, recount } from '../support/clients/recount.js';
import { compileApplication, unpackSpark, EXECUTOR_HOSTNAME } from '../support/clients/spark-applications.js';
import { TOPIC } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const RELEASE = 'c56486b5c6bf06629aedfcd16492077d1eebeb26';
const HOSTS = [1, 2, 3];
const TIMEOUT_MS = 180_000;
const RECORDS = Array.from({ length: 5000 }, (_, i) => `record ${i}`);

const topics = [
  { name: TOPIC, partitions: 3, replicationFactor: 3 },
  { name: 'mine', partitions: 2, replicationFactor: 3 },
];
const inventory: TestInventory = {
  zookeeper: { heap: '128m' },
  kafka: { heap: '256m' },
  spark: { workerCores: 2 },
  topics,
  streaming: { producer: { every: '200ms', messages: [20, 40] }, calculator: { top: 200, interval: '1s', cores: 1 } },
};

describeCluster('an upgrade', { hosts: 3, inventory, deploy: 'nothing', needs: releaseAvailable(RELEASE) }, ({ bed, fams, stream }) => {
  /** Output of the submitted application. */
  let printed = '';

  beforeAll(async () => {
    const previousRelease = await deployWithRelease(RELEASE, bed, fams);
    await stream.kcat.produce('mine', RECORDS);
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

  const kafkaTierPids = async (): Promise<readonly string[]> => {
    const { services } = (await fams.run('status')).result;
    const kafkaTier = services.filter(({ component }) => ['zookeeper', 'kafka'].includes(component));
    return kafkaTier.map(({ host, component, pid }) => `${component} on ${host}: ${String(pid)}`);
  };

  // A release that has to restart them must give the reason here and in the changelog.
  it('restarts neither ZooKeeper nor Kafka', async () => {
    const before = await kafkaTierPids();
    const plan = await fams.run('plan');
    expect(plan.result.actions.map(({ kind }) => kind).filter((kind) => kind !== 'file' && kind !== 'disk-reserve')).toEqual(
      before.map(() => 'service-supervisor'),
    );
    expect(plan.result.notes.join()).toContain('were written by an earlier fams-ops release');
    for (const changes of [plan.result.changes, 0]) {
      expect((await fams.succeed('provision')).result.changes).toBe(changes);
    }
    expect(await kafkaTierPids()).toEqual(before);
    expect(await new OffsetSamplers(bed, HOSTS).running()).toHaveLength(3);
    expect((await stream.kcat.consume('mine')).toSorted()).toEqual(RECORDS.toSorted());
  });

  it('requires --allow programs before a submitted application loses its executors, and the application survives', async () => {
    const withoutAllow = await fams.fail(5, 'RISK_REFUSED', 'launch');
    expect(withoutAllow.what).toContain('Spark application "whereabouts"');
    await fams.succeedDespite(LATE_BATCHES, 'launch', '--allow', 'programs');
    await waitForOutput();
  });

  it("keeps the day's totals", async () => {
    await fams.succeed('launch', '--stop', 'producer');
    const document = await stream.caughtUp();
    const lines = await stream.kcat.consume(TOPIC);
    expect([document.records, document.malformed, listed(document)]).toEqual([lines.length, 0, recount(lines)]);
  });

  it('refuses to change a cluster that a newer release manages, unless that is allowed', async () => {
    const record = '/home/fams/.fams-ops/fams/conf/release';
    expect((await bed.user(2, ['cat', record])).stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
    await bed.user(2, ['sh', '-c', 'echo 999.0.0 >"$0"', record]);
    await fams.writeInventory({ topics: [...topics, { name: 'later', partitions: 1, replicationFactor: 3 }] });
    await fams.fail(5, 'RISK_REFUSED', 'provision');
    expect((await fams.succeed('provision', '--allow', 'older-release')).result.changes).toBe(1);
  });
});

// A cluster built by an earlier fams-ops release keeps its services, records, totals and Spark applications after an upgrade.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { bedAvailable, startBed, type Bed } from '../support/bed.js';
import { describeRun, Fams } from '../support/fams.js';
import { fillCache } from '../support/kafka-jars.js';
import { OffsetSamplers } from '../support/offset-samplers.js';
import { listed, recount } from '../support/recount.js';
import { buildRelease, releaseAvailable } from '../support/previous-release.js';
import { compileApplication, unpackSpark, EXECUTOR_HOSTNAME } from '../support/spark-applications.js';
import { TOPIC } from '../support/streaming-generations.js';
import { Streaming } from '../support/streaming.js';
import { waitUntil } from '../support/wait-until.js';

const RELEASE = 'c56486b5c6bf06629aedfcd16492077d1eebeb26';
const available = [bedAvailable(), releaseAvailable(RELEASE)].find(({ ok }) => !ok) ?? { ok: true };
const HOSTS = [1, 2, 3];
const TIMEOUT_MS = 180_000;
const RECORDS = Array.from({ length: 5000 }, (_, i) => `record ${i}`);

describe.skipIf(!available.ok)(`an upgrade${available.ok ? '' : `: ${available.reason}`}`, () => {
  let bed: Bed;
  let previousRelease: Fams;
  let fams: Fams;
  let stream: Streaming;
  /** Output of the submitted application. */
  let printed = '';
  const root = mkdtempSync(join(tmpdir(), 'fams-ops-upgrade-'));

  beforeAll(async () => {
    await fillCache();
    const program = buildRelease(RELEASE, root);
    bed = await startBed({ hosts: 3, rootfs: 'java' });
    previousRelease = new Fams(bed, 'fams', program);
    fams = new Fams(bed);
    stream = new Streaming(bed, fams, HOSTS);
    await write('');
    // The test bed cannot reach a Maven repository.
    execFileSync(process.execPath, [program, 'bundle', '-i', fams.inventory], { stdio: 'ignore' });
    for (const command of ['provision', 'launch']) {
      const built = await previousRelease.run(command);
      // On a busy machine the first batches may be late.
      expect([0, 3], describeRun(built)).toContain(built.code);
    }
    await stream.kcat.produce('mine', RECORDS);
    const jar = compileApplication(root, await unpackSpark(root), { Whereabouts: EXECUTOR_HOSTNAME });
    const argv = previousRelease.argv('submit', jar, '--class', 'Whereabouts', '--cores', '1').filter((arg) => arg !== '--json');
    bed.spawnOperator(argv).stdout.on('data', (chunk: Buffer) => (printed += chunk.toString()));
    await waitForOutput();
  });
  afterAll(async () => {
    await bed.stop();
    rmSync(root, { recursive: true, force: true });
  });

  const write = (more: string): Promise<void> =>
    fams.write(
      HOSTS,
      `zookeeper: { heap: 128m }
kafka: { heap: 256m }
spark: { workerCores: 2 }
topics:
  - { name: ${TOPIC}, partitions: 3, replicationFactor: 3 }
  - { name: mine, partitions: 2, replicationFactor: 3 }
${more}
streaming:
  producer: { every: 200ms, messages: [20, 40] }
  calculator: { top: 200, interval: 1s, cores: 1 }`,
    );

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
    expect(plan.result.actions.map(({ kind }) => kind).filter((kind) => kind !== 'file' && kind !== 'service-supervisor')).toEqual(
      HOSTS.map(() => 'service-marks'),
    );
    expect(plan.result.notes.join()).toContain('were written by an earlier fams-ops release');
    for (const changes of [plan.result.changes, 0]) {
      const provisioned = await fams.run('provision');
      expect([provisioned.code, provisioned.result.changes], describeRun(provisioned)).toEqual([0, changes]);
    }
    expect(await kafkaTierPids()).toEqual(before);
    expect(await new OffsetSamplers(bed, HOSTS).running()).toHaveLength(3);
    expect((await stream.kcat.consume('mine')).toSorted()).toEqual(RECORDS.toSorted());
  });

  it('requires --allow programs before a submitted application loses its executors, and the application survives', async () => {
    const withoutAllow = await fams.run('launch');
    expect([withoutAllow.code, withoutAllow.error.code], describeRun(withoutAllow)).toEqual([5, 'RISK_REFUSED']);
    expect(withoutAllow.error.what).toContain('Spark application "whereabouts"');
    const launched = await fams.run('launch', '--allow', 'programs');
    expect([0, 3], describeRun(launched)).toContain(launched.code);
    await waitForOutput();
  });

  it("keeps the day's totals", async () => {
    const stopped = await fams.run('launch', '--stop', 'producer');
    expect(stopped.code, describeRun(stopped)).toBe(0);
    const document = await stream.caughtUp();
    const lines = await stream.kcat.consume(TOPIC);
    expect([document.records, document.malformed, listed(document)]).toEqual([lines.length, 0, recount(lines)]);
  });

  it('refuses to change a cluster that a newer release manages, unless that is allowed', async () => {
    const record = '/home/fams/.fams-ops/fams/conf/release';
    expect((await bed.user(2, ['cat', record])).stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
    await bed.user(2, ['sh', '-c', 'echo 999.0.0 >"$0"', record]);
    await write('  - { name: later, partitions: 1, replicationFactor: 3 }');
    const refused = await fams.run('provision');
    expect([refused.code, refused.error.code], describeRun(refused)).toEqual([5, 'RISK_REFUSED']);
    const accepted = await fams.run('provision', '--allow', 'older-release');
    expect([accepted.code, accepted.result.changes], describeRun(accepted)).toEqual([0, 1]);
  });
});

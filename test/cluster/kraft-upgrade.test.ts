// Follows docs/upgrade.md on three hosts, under an acks=all producer and with the calculator running.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, expect, it } from 'vitest';
import type { CheckReport } from '../../src/model/check.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { describeRun, LATE_BATCHES } from '../support/bed/fams.js';
import { BASE } from '../support/faults/faults.js';
import { hostsWith, STREAMING_ROLES, type TestInventory } from '../support/bed/inventory.js';
import { fromManual } from '../support/manual/manual-page.js';
import { listed, recount } from '../support/clients/recount.js';
import { startSteadyProducer, steadyRecords } from '../support/clients/steady-producer.js';
import { KAFKA_4, TOPIC } from '../support/bed/streaming-generations.js';

const HOSTS = [1, 2, 3];
/** fams-ops ships no lock file for it. */
const OLD = '4.3.1';
const NEW = '4.4.0';
const PROGRAM = fileURLToPath(new URL('../../bin/run.js', import.meta.url));
const manual = <Command extends string>(command: Command) => fromManual('upgrade.md', command);

const hosts = hostsWith(['controller', 'kafka'], [STREAMING_ROLES, [], []]);

const options: ClusterOptions = {
  hosts: HOSTS.length,
  generation: KAFKA_4,
  inventory: {
    hosts,
    spark: { workerCores: 2 },
    topics: [{ name: TOPIC }, { name: 'orders' }],
    streaming: { producer: { every: '1s', messages: [20, 40] }, calculator: { top: 200, interval: '10s', cores: 1 } },
  },
  deploy: 'nothing',
  timeout: 1_200_000,
};

describeCluster('Kafka upgrade', options, ({ bed, fams, faults, stream }) => {
  let producer: Awaited<ReturnType<typeof startSteadyProducer>>;

  const setVersion = (version: string, changes: TestInventory = {}): Promise<void> => fams.writeInventory({ kafka: { version } }, changes);
  const versions = async (): Promise<readonly (string | null)[]> =>
    (await fams.succeed(...manual('status'))).result.services
      .filter(({ component }) => ['controller', 'kafka'].includes(component))
      .map(({ version }) => version);
  const finding = async (id: string): Promise<CheckReport | undefined> =>
    (await fams.run('verify', '--only', id)).result.checks.find((check) => check.id === id);
  const installed = async (host: number): Promise<string> => (await bed.user(host, ['sh', '-c', 'cd && echo kafka_*'])).stdout.trim();
  const featureLevels = async (): Promise<string> =>
    faults.tool(2, 'kafka-features.sh', '--bootstrap-server', `${bed.address(2)}:9092`, 'describe');

  beforeAll(async () => {
    await setVersion(OLD);
    // The test bed cannot reach a Maven repository.
    const { stderr } = await promisify(execFile)(process.execPath, [PROGRAM, 'bundle', '-i', fams.inventory]);
    expect(stderr).toContain('trusted on first use');
    expect(existsSync(join(bed.home, `kafka_2.13-${OLD}.lock.json`))).toBe(true);
    await fams.succeed('provision');
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    producer = await startSteadyProducer(bed, `bootstrap.servers=${HOSTS.map((host) => `${bed.address(host)}:9092`).join()}`, 'orders');
  }, 1_200_000);

  it('a release that crashes at start stops the upgrade at the first node, and the rollback repairs that node', async () => {
    const top = 'kafka_2.13-4.3.9';
    const script = `mkdir -p ${top}/bin ${top}/libs && echo >${top}/libs/${top}.jar && install /dev/null ${top}/bin/kafka-run-class.sh && tar -czf broken.tgz ${top}`;
    await promisify(execFile)('sh', ['-c', script], { cwd: bed.home });
    await setVersion('4.3.9', { kafka: { bundle: 'broken.tgz' } });
    const run = await fams.run('provision');
    expect(run.error.code, describeRun(run)).toBe('SERVICE_FAILED');
    // A node that restarts outside the upgrade still starts the old release.
    const restarted = await bed.user(2, ['sh', `${BASE}/bin/service.sh`, 'restart', BASE, 'kafka', '60', '2']);
    expect(restarted.code, restarted.stderr).toBe(0);
    expect((await versions()).filter((version) => version === OLD)).toHaveLength(5);
    await setVersion(OLD);
    await fams.succeed('provision');
    expect(await versions()).toEqual(Array(6).fill(OLD));
  });

  it('reports a killed upgrade as mixed versions, refuses to finalize it, and rolls it back', async () => {
    await setVersion(NEW);
    const plan = await fams.succeed(...manual('plan'));
    const kinds = plan.result.actions.map(({ kind }) => kind);
    expect(kinds.lastIndexOf('bundle')).toBeLessThan(kinds.indexOf('service-restart'));
    expect(
      plan.result.actions
        .filter(({ kind }) => kind === 'service-restart')
        .map(({ component }) => component)
        .join(),
    ).toBe('controller,controller,controller,kafka,kafka,kafka');
    await fams.killAt(/restart kafka/, 'provision');
    expect(await finding('kafka.version')).toMatchObject({
      status: 'warn',
      value: OLD,
      fix: `Run "fams-ops provision" to restart them with Kafka ${NEW}.`,
    });
    expect((await fams.run('provision', '--finalize', '--yes')).error).toMatchObject({ code: 'RISK_REFUSED', exitCode: 5 });
    await setVersion(OLD);
    await fams.succeed(...manual('provision'));
    expect(await versions()).toEqual(Array(6).fill(OLD));
  });

  it('continues an upgrade that --step has paused, after a lost host is replaced', async () => {
    await setVersion(NEW);
    await fams.succeedDespite(['kafka.version', 'host.config'], 'provision', '--step');
    expect((await versions()).filter((version) => version === NEW)).toHaveLength(1);
    await bed.kill(3);
    await bed.wipe(3);
    await bed.boot(3);
    await fams.succeed('replace', bed.address(3));
    await fams.succeed('provision');
    expect(await versions()).toEqual(Array(6).fill(NEW));
    expect(await finding('kafka.features')).toMatchObject({
      status: 'ok',
      value: 30,
      fix: expect.stringContaining('--finalize') as unknown,
    });
    expect((await fams.succeed('plan')).result).toMatchObject({
      changes: 0,
      notes: expect.arrayContaining([expect.stringContaining('not finalized')]) as unknown,
    });
  });

  it('refuses to finalize while a start script names the old release, as after a killed rollback', async () => {
    await bed.user(2, ['sed', '-i', `s/${NEW}/${OLD}/g`, `${BASE}/bin/kafka.run`]);
    const { error } = await fams.run('provision', '--finalize', '--yes', '--limit', bed.address(1));
    expect(error).toMatchObject({ code: 'RISK_REFUSED', what: expect.stringContaining(`would start Kafka ${OLD}`) as unknown });
    await fams.succeed('provision');
  });

  it('finalizes only after confirmation, and removes the releases that can no longer run', async () => {
    expect((await fams.run(...manual('provision --finalize'))).error.code).toBe('QUESTION_UNANSWERED');
    expect(await installed(1)).toBe(`kafka_2.13-${OLD} kafka_2.13-4.3.9 kafka_2.13-${NEW}`);
    await fams.succeed(...manual('provision --finalize'), '--yes');
    expect(await featureLevels()).toMatch(/metadata\.version.*FinalizedVersionLevel: 4\.4-IV2[^]*share\.version.*FinalizedVersionLevel: 2/);
    expect(await installed(1)).toBe(`kafka_2.13-${NEW}`);
    expect((await fams.succeed('provision', '--finalize')).result.changes).toBe(0);
  });

  it('changes Java in a rolling restart', async () => {
    const javaHome = '/home/fams/other-java';
    // The test bed has only one Java, so a copy stands in for the new one.
    const script = `home=$(dirname "$(dirname "$(readlink -f "$(command -v java)")")") && cp -RL "$home" ${javaHome} 2>/dev/null; test -x ${javaHome}/bin/java`;
    for (const host of [2, 3]) expect((await bed.user(host, ['sh', '-c', script])).code).toBe(0);
    await setVersion(NEW, { hosts: hosts.map((host) => (host.address === 1 ? host : { ...host, java: { home: javaHome } })) });
    await fams.succeed(...manual('provision'));
    for (const host of [2, 3]) {
      const running = await bed.user(host, [
        'sh',
        '-c',
        `for name in controller kafka; do read -r pid _ <${BASE}/run/$name.child; readlink /proc/$pid/exe; done`,
      ]);
      expect(running.stdout).toBe(`${javaHome}/bin/java\n`.repeat(2));
    }
  });

  it('has lost no record and no page view', async () => {
    const report = await producer.stop();
    expect(report.failed, report.stderr).toBe(0);
    expect((await stream.kcat.consume('orders')).toSorted()).toEqual(steadyRecords(report));
    await fams.succeed('launch', '--stop', 'producer');
    const document = await stream.caughtUp();
    const lines = await stream.kcat.consume(TOPIC);
    expect([document.records, listed(document)]).toEqual([lines.length, recount(lines)]);
  });

  it('refuses the downgrade, also while the cluster is stopped', async () => {
    await setVersion(OLD);
    expect((await fams.run('plan')).error).toMatchObject({ code: 'DATA_REFUSED', exitCode: 5 });
    await fams.succeed('stop');
    expect((await fams.run('provision')).error).toMatchObject({ code: 'DATA_REFUSED', exitCode: 5 });
  });
});

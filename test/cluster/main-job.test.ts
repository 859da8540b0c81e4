// The main job on real processes of this machine: provision, verify and launch on three nodes, and a recount of the published ranking.
// It needs no root, no test bed and no client besides Kafka's own.

// @module-tag linux
// @module-tag mvn
// @module-tag javac
import { mkdtempSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { CheckReport } from '../../src/model/check.js';
import { CliSandbox } from '../cli/cli-process.js';
import { LATE_BATCHES, parseRun, type CliRun } from '../support/bed/fams.js';
import type { Args, ResultOf } from '../support/bed/results.js';
import { TOPIC } from '../support/bed/streaming-generations.js';
import { softwareJars } from '../support/clients/kafka-jars.js';
import { listed, recount, type RankingDocument } from '../support/clients/recount.js';
import { midnightIn } from '../support/runner/midnight.js';
import { freePort } from '../support/runner/ports.js';
import { waitUntil } from '../support/runner/wait-until.js';

/** Loopback addresses that neither a demo nor another test uses. */
const NETWORK = `127.${100 + Math.floor(Math.random() * 100)}.${process.pid % 250}`;
const PARTITIONS = [0, 1, 2];
const HALF_A_DAY_S = 43_200;
/** These checks may warn of the machine that runs the test, which need not be fit for production. */
const MACHINE_CHECKS = ['host.boot', 'host.disk', 'host.memory', 'host.open-files', 'host.spare'];

async function inventoryText(dir: string): Promise<string> {
  // C1 alone starts a JVM with half the CPU time.
  const jvm = 'jvmOptions: [-XX:TieredStopAtLevel=1]';
  // Spark binds its web UIs to all interfaces.
  const port = (): Promise<number> => freePort('127.0.0.1');
  const host = (n: number, roles: string): string =>
    `{ name: n${n}, address: ${NETWORK}.${n}, roles: [zookeeper, kafka, ${roles}], paths: { home: ${dir}/n${n} } }`;
  return `cluster: main-job
connection: local
zookeeper: { ${jvm} }
kafka: { ${jvm} }
spark: { ${jvm}, ports: { masterWeb: ${await port()}, workerWeb: ${await port()}, driverWeb: ${await port()} } }
streaming:
  producer: { every: 1s, messages: [50, 100] }
  calculator: { top: 100, zone: '${midnightIn(HALF_A_DAY_S).zone}' }
hosts:
  - ${host(1, 'spark-master, calculator')}
  - ${host(2, 'spark-worker')}
  - ${host(3, 'producer')}
`;
}

function expectHealthy(run: CliRun, checks: readonly CheckReport[] = [], mayWarn: readonly string[] = []): void {
  expect(run.code, run.stdout + run.stderr).toBeOneOf([0, 3]);
  const findings = checks.filter(({ status }) => status !== 'ok' && status !== 'skip');
  expect(findings.filter(({ id, status }) => status !== 'warn' || ![...MACHINE_CHECKS, ...mayWarn].includes(id))).toEqual([]);
  expect(checks.filter(({ status }) => status === 'ok')).not.toEqual([]);
}

describe('the main job on this machine', () => {
  let sandbox: CliSandbox;
  let data: string;

  async function fams<const A extends Args>(...args: A): Promise<CliRun<ResultOf<A>>> {
    // Maven and the cache of bundles are the user's.
    const env = { ...process.env, XDG_STATE_HOME: join(sandbox.dir, 'state'), HOME: homedir() };
    return parseRun(await sandbox.start([...args, '-i', 'fams.yaml', '--json'], env).ended);
  }

  /** Reads a partition with Kafka's own consumer. */
  async function recordsOf(partition: number): Promise<readonly string[]> {
    const tool = ['java', '-XX:TieredStopAtLevel=1', '-cp', join(await softwareJars(), '*'), 'kafka.tools.SimpleConsumerShell'];
    const source = ['--broker-list', `${NETWORK}.1:9092`, '--topic', TOPIC, '--partition', String(partition)];
    const { code, stdout, stderr } = await sandbox.command([...tool, ...source, '--no-wait-at-logend']).ended;
    expect(code, stderr).toBe(0);
    return stdout.split('\n').filter((line) => line !== '' && !line.startsWith('Terminating.'));
  }

  beforeAll(async () => {
    sandbox = new CliSandbox();
    // Not under the temp directory, because storing cluster data there causes a warning.
    data = mkdtempSync(join(homedir(), '.fams-main-job-'));
    sandbox.write('fams.yaml', await inventoryText(data));
  });
  afterAll(async () => {
    const destroyed = await fams('destroy', '--confirm', 'main-job', '--data', '--allow', 'programs');
    expect(destroyed.code, destroyed.stdout + destroyed.stderr).toBe(0);
    rmSync(data, { recursive: true });
    sandbox.remove();
  });

  it('provisions ZooKeeper and Kafka on three nodes', async () => {
    const run = await fams('provision');
    expect(run.error, run.stderr).toBeUndefined();
    expectHealthy(run, run.result.verify?.checks);
    expect(run.result.actions.filter(({ kind, outcome }) => kind === 'service-start' && outcome === 'changed')).toHaveLength(6);
  });

  it('verifies the cluster', async () => {
    const run = await fams('verify', '--all');
    expect(run.error, run.stderr).toBeUndefined();
    expectHealthy(run, run.result.checks);
  });

  it('launches Spark, the producer and the calculator', async () => {
    const run = await fams('launch');
    expect(run.error, run.stderr).toBeUndefined();
    expectHealthy(run, run.result.verify?.checks, LATE_BATCHES);
  });

  it('publishes the ranking that a recount of the topic gives', async () => {
    const stopped = await fams('launch', '--stop', 'producer');
    expect(stopped.code, stopped.stdout + stopped.stderr).toBe(0);
    const lines = (await Promise.all(PARTITIONS.map(recordsOf))).flat();
    expect(lines.length).toBeGreaterThanOrEqual(50);

    const hotList = async (): Promise<RankingDocument> =>
      parseRun<RankingDocument>(await sandbox.run('hot', '--once', '-i', 'fams.yaml', '--json')).result;
    await waitUntil(`a ranking of ${lines.length} records`, 120_000, async () => {
      const { records } = await hotList();
      return records >= lines.length || `${records} records`;
    });
    const ranking = await hotList();
    expect([ranking.records, ranking.malformed, listed(ranking)]).toEqual([lines.length, 0, recount(lines)]);
  });
});

// Submits user applications to Spark 1.3.1 on three hosts, including the article's, which has a receiver, a checkpoint and executors on two
// hosts.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import type { FeedResult } from '../../src/features/streaming/flows/feed.js';
import { expectDocumented } from '../cli/documented.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import {
  ARTICLE,
  LOCAL_MASTER,
  compileApplication,
  SUM_OF_SQUARES,
  unpackSpark,
  EXECUTOR_HOSTNAME,
} from '../support/clients/spark-applications.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const TOPIC = 'user-behavior-topic';
const CLASS = 'com.ibm.spark.exercise.streaming.WebPagePopularityValueCalculator';
const withRoles = (...roles: readonly (readonly string[])[]): TestInventory => ({ hosts: hostsWith(['zookeeper', 'kafka'], roles) });
/** Each worker has one core, so an application that needs two has executors on two hosts. */
const inventory = { ...withRoles(['spark-master', 'spark-worker'], ['spark-worker'], ['producer']), spark: { workerCores: 1 } };
const TIMEOUT_MS = 180_000;

interface MasterStatus {
  readonly workers: readonly { readonly cores: number; readonly coresused: number }[];
  readonly activeapps: readonly { readonly name: string }[];
}

describeCluster('submit on Spark 1.3.1', { hosts: 3, inventory, deploy: 'streaming' }, ({ bed, fams, kcat }) => {
  let jar: string;
  const base = '/home/fams/.fams-ops/fams/submitted';
  beforeAll(async () => {
    const root = mkdtempSync(join(bed.dir, 'applications-'));
    jar = compileApplication(root, await unpackSpark(root), {
      WebPagePopularityValueCalculator: ARTICLE,
      SumOfSquares: SUM_OF_SQUARES,
      Whereabouts: EXECUTOR_HOSTNAME,
      AtHome: LOCAL_MASTER,
    });
    await fams.succeed('launch', '--stop', 'producer');
  });

  const masterStatus = async (): Promise<MasterStatus> => {
    const url = `http://${bed.address(1)}:8080/json/`;
    const script = 'fetch(process.argv[1]).then((a) => a.text()).then((t) => console.log(t))';
    const { stdout } = await bed.operator([process.execPath, '-e', script, url]);
    return JSON.parse(stdout) as MasterStatus;
  };
  const coresUsed = async (): Promise<number> => (await masterStatus()).workers.reduce((sum, one) => sum + one.coresused, 0);

  it("runs the article's application with a receiver, state, and a checkpoint shared by executors on two hosts", async () => {
    const zookeeper = HOSTS.map((host) => `${bed.address(host)}:2181`).join(',');
    const argv = fams.textArgv('submit', jar, '--class', CLASS, '--', zookeeper, '1');
    const child = bed.spawnOperator(argv, { env: { NO_COLOR: '1' } });
    const output = { stdout: '', stderr: '' };
    child.stdout.on('data', (chunk: Buffer) => (output.stdout += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (output.stderr += chunk.toString()));
    const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
    /** Returns the most recently printed value for a page. */
    const printed = (name: string): number | undefined => {
      const found = output.stdout.split('\n').findLast((line) => line.startsWith(`(${name},`) && line.endsWith(')'));
      return found === undefined ? undefined : Number(found.slice(name.length + 2, -1));
    };
    const waitForValue = (name: string, value: number): Promise<unknown> =>
      waitUntil(`${name} to reach ${value}`, TIMEOUT_MS, () => {
        const last = printed(name);
        const matches = last !== undefined && Math.abs(last - value) < 0.01;
        return Promise.resolve(
          matches || `${String(last)}; exit ${String(child.exitCode)}\n${output.stdout.slice(-500)}\n${output.stderr.slice(-3000)}`,
        );
      });

    // The application's group has no offsets and starts at the end of the topic.
    await waitUntil('the receiver', TIMEOUT_MS, async () => {
      await kcat.produce(TOPIC, ['here|1|0|0']);
      return printed('here') !== undefined || `exit ${String(child.exitCode)}\n${output.stdout}\n${output.stderr.slice(-3000)}`;
    });
    expect((await masterStatus()).activeapps.map(({ name }) => name)).toEqual(['Web Page Popularity Value Calculator']);
    const lines = Array.from({ length: 100 }, (_, i) => `page${(i % 4) + 1}|${i % 5}|1.5|${(i % 3) - 1}`);
    const valueOf = (name: string): number =>
      lines
        .map((line) => line.split('|'))
        .filter(([one]) => one === name)
        .reduce((sum, [, clicks, stay, like]) => sum + 0.8 * Number(clicks) + 0.8 * Number(stay) + Number(like), 0);
    const pages = [1, 2, 3, 4].map((i) => `page${i}`);
    await kcat.produce(TOPIC, lines);
    for (const name of pages) await waitForValue(name, valueOf(name));
    // A state checkpoint truncates the lineage, so later batches must read the state back from it.
    await waitUntil('a state checkpoint', TIMEOUT_MS, async () => {
      const { stdout } = await bed.user(1, [
        'sh',
        '-c',
        `find ${base}/home/${CLASS}/popularity-data-checkpoint -path '*/rdd-*' -name 'part-*'`,
      ]);
      return stdout.trim().split('\n').length >= 2 || `${stdout}\n${output.stderr.slice(-3000)}`;
    });
    await kcat.produce(TOPIC, lines);
    for (const name of pages) await waitForValue(name, 2 * valueOf(name));
    expect(output.stderr).not.toContain('Exception');
    const elsewhere = await bed.user(2, ['sh', '-c', `ls ${base}/work`]);
    expect(elsewhere.code).not.toBe(0);

    const withoutAllow = await fams.fail(5, 'RISK_REFUSED', 'stop', 'spark-worker');
    expect(withoutAllow.what).toContain('Spark application "Web Page Popularity Value Calculator"');

    const refused = await fams.fail(1, 'NOT_READY', 'submit', jar, '--class', 'SumOfSquares');
    expect(refused.what).toContain('"Web Page Popularity Value Calculator"');

    child.kill('SIGINT');
    expect(await ended, output.stderr).toBe(130);
    expect(output.stderr).toContain('has exited');
    await waitUntil('free cores', 30_000, async () => {
      const used = await coresUsed();
      return used === 0 || `${used} cores in use`;
    });
    expect((await bed.user(1, ['sh', '-c', `ls ${base}/run`])).stdout).toBe('');
  });

  it("passes the arguments unchanged and prints the application's output", async () => {
    const ran = await fams.succeed('submit', jar, '--class', 'SumOfSquares', '--', 'a b', '$(id)', '热点');
    expectDocumented('submit', ran.result);
    expect(ran.result).toMatchObject({ exitCode: 0, failure: null, cores: 2, stdout: '333833500|a b|$(id)|热点\n' });
    expect(ran.result.application).toMatch(/^app-/);
  });

  it('fails if the application fails, and reports its exit code', async () => {
    const failed = await fams.run('submit', jar, '--class', 'SumOfSquares', '--on', bed.address(2), '--cores', '1', '--', 'fail');
    expect([failed.code, failed.ok, failed.result.exitCode, failed.result.host], describeRun(failed)).toEqual([
      1,
      false,
      7,
      bed.address(2),
    ]);
    expect(failed.stderr).toContain('told on the other stream');
    expect(failed.result).toMatchObject({ stdout: '333833500|fail\n', failure: 'the driver exited with code 7' });
  });

  it('refuses an application that sets its own master', async () => {
    const refused = await fams.exitWith(1, 'submit', jar, '--class', 'AtHome');
    expect(refused.result).toMatchObject({ stdout: '', failure: expect.stringContaining('Remove setMaster("local[2]")') as string });
    expect(refused.stderr).not.toContain('Exception');
  });

  it('fails if Spark removes the application, even if the driver exits with 0', async () => {
    // No executor can start with this stack size. After ten failures, the master either removes the application or retries forever.
    const options = ['--cores', '1', '--conf', 'spark.executor.extraJavaOptions=-Xss1k'];
    const removed = await fams.run('submit', jar, '--class', 'SumOfSquares', ...options);
    // The driver's exit code depends on how far the application got.
    expect([removed.code, removed.ok], describeRun(removed)).toEqual([1, false]);
    expect(removed.result).toMatchObject({
      failure: expect.stringMatching(/^Spark killed it: .*FAILED|: 50 executors exited right after launch/) as string,
    });
  });

  it('feed sends events from stdin at a fixed rate, and reports its progress after Ctrl-C', async () => {
    const total = async (): Promise<number> => (await kcat.ends(TOPIC, 3)).reduce((sum, end) => sum + end, 0);
    const before = await total();
    const child = fams.spawn('feed', '-', '--rate', '20', '--yes');
    let stdout = '';
    child.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString()));
    const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
    child.stdin.write(Array.from({ length: 10_000 }, (_, i) => `page${i}|1|0.5|0\n`).join(''));
    await waitUntil('some events in the topic', TIMEOUT_MS, async () => {
      const now = await total();
      return now > before + 20 || `${now - before}, exit ${String(child.exitCode)}`;
    });
    child.kill('SIGINT');
    expect(await ended).toBe(130);
    const { result } = JSON.parse(stdout) as { readonly result: FeedResult };
    expect(result).toMatchObject({ interrupted: true, lines: result.sent, acknowledged: result.sent, failed: 0, malformed: 0 });
    expect(await total()).toBe(before + result.sent);
    expect(result.sent).toBeLessThan(5000);
  });

  it('stops the driver when fams-ops is killed', async () => {
    const zookeeper = `${bed.address(1)}:2181`;
    const child = fams.spawn('submit', jar, '--class', CLASS, '--', zookeeper, '1');
    await waitUntil('two cores in use', TIMEOUT_MS, async () => {
      const used = await coresUsed();
      return used === 2 || `${used} cores in use, exit ${String(child.exitCode)}`;
    });
    child.kill('SIGKILL');
    await waitUntil('free cores', 60_000, async () => {
      const used = await coresUsed();
      return used === 0 || `${used} cores in use`;
    });
  });

  it('continues on another worker when the host of the only executor loses power', async () => {
    await fams.writeInventory(withRoles(['spark-master'], ['spark-worker'], ['spark-worker']));
    await fams.succeed('launch');
    const argv = fams.argv('submit', jar, '--class', 'Whereabouts', '--cores', '1', '--on', bed.address(1));
    const child = bed.spawnOperator(
      argv.filter((arg) => arg !== '--json'),
      { env: { NO_COLOR: '1' } },
    );
    const output = { stdout: '', stderr: '' };
    child.stdout.on('data', (chunk: Buffer) => (output.stdout += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (output.stderr += chunk.toString()));
    const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
    const runsOn = (hosts: readonly number[], deadlineMs: number): Promise<unknown> =>
      waitUntil(`output from host ${hosts.join(' or ')}`, deadlineMs, () => {
        const last = output.stdout.trim().split('\n').at(-1) ?? '';
        return Promise.resolve(
          hosts.some((host) => last === `h${host}`) || `${last}, exit ${String(child.exitCode)}\n${output.stderr.slice(-2000)}`,
        );
      });
    await runsOn([2, 3], TIMEOUT_MS);
    const lost = output.stdout.trim().endsWith('h2') ? 2 : 3;
    await bed.kill(lost);
    await runsOn([5 - lost], 2 * TIMEOUT_MS);
    child.kill('SIGINT');
    expect(await ended, output.stderr).toBe(130);
  });
});

// Kills, freezes or powers off each part of the streaming tier at 1,000 records per second. The per-page totals must match the topic.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, expect, it } from 'vitest';
import type { Exit } from '../support/bed/bed.js';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';
import { BASE, type Faults } from '../support/faults/faults.js';
import { hostsWith } from '../support/bed/inventory.js';
import { listed, recount, type PageSum, type RankingDocument } from '../support/clients/recount.js';
import { TOPIC, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
/** Hosts that may lose power run neither the only producer nor the only master, and only one of the three quorum members. */
const ROLES = [
  ['spark-worker', 'calculator'],
  ['spark-worker', 'calculator'],
  ['spark-master', 'spark-worker', 'producer'],
];
const MOVED_ROLES = [['spark-worker'], ['spark-worker'], ['spark-master', 'spark-worker', 'producer', 'calculator']];
/** With these roles, no executor runs on the driver's host. */
const SEPARATE_DRIVER_ROLES = [['spark-worker'], ['spark-worker'], ['spark-master', 'producer', 'calculator']];
const FROZEN_MS = 20_000;
/** How long a broker is frozen before its host loses power: several intervals of the producer. */
const UNANSWERED_MS = 1000;
const RECOVERY_MS = 120_000;
/** The producer generates stays of at most 10 minutes. Fed records have longer stays, so the two can be told apart. */
const FED = 20_000;
const FED_RATE = 500;
const FED_FILE = '/home/fams/fed';
const MAKE_FED = `awk 'BEGIN { for (i = 0; i < ${FED}; i++) printf "page%d|%d|%.4f|%d\\n", i % 100 + 1, i % 5 + 1, 11 + i / 10000, i % 3 - 1 }' >${FED_FILE}`;
/** Runs a second producer directly on the host, so that it does not depend on the SSH connection of fams-ops. */
const FEED = `fams.streaming.UserBehaviorMsgProducer ~/.fams-ops/fams/conf/user-behavior.properties --from ${FED_FILE} --rate ${FED_RATE}`;
const isFed = (line: string): boolean => Number(line.split('|')[2]) > 10.5;

const options = ({ voter }: StreamingGeneration): ClusterOptions => ({
  hosts: 3,
  inventory: {
    hosts: hostsWith([voter, 'kafka'], ROLES),
    spark: { workerCores: 1 },
    // Spark never works off its queue if a batch takes longer than the interval, as batches of 1 s do on a busy machine.
    streaming: { producer: { every: '100ms', messages: [90, 110], seed: 7 }, calculator: { top: 200, interval: '5s', cores: 1 } },
  },
  deploy: 'streaming',
});

describeGenerations('kills under load', options, ({ bed, generation, fams, faults, stream }) => {
  const { voter } = generation;
  let fed: Exit | undefined;

  const write = (roles: typeof ROLES): Promise<void> => fams.writeInventory({ hosts: hostsWith([voter, 'kafka'], roles) });

  afterAll(() => {
    process.stdout.write(`\n${stream.told.join('\n')}\n\n`);
  });

  afterEach(async ({ task }) => {
    if (task.result?.state !== 'fail') return;
    for (const job of ['calculator', 'producer'])
      stream.told.push((await bed.operator(fams.textArgv('logs', job, '--lines', '80'), { timeoutMs: 120_000 })).stdout);
  });

  const kill = (host: number, component: Parameters<Faults['signal']>[1]) => () => faults.signal(host, component, 'KILL');

  /** Stops the producer, waits for the hot list to catch up, and compares every page with the topic. */
  async function compareTotals(): Promise<{ readonly document: RankingDocument; readonly lines: readonly string[] }> {
    await fams.succeed('launch', '--stop', 'producer');
    const document = await stream.caughtUp();
    const lines = await stream.kcat.consume(TOPIC);
    const [counted, recounted] = [listed(document), recount(lines)];
    const total = (of: (page: PageSum) => number, pages: readonly PageSum[]): string =>
      pages.reduce((sum, one) => sum + of(one), 0).toFixed(0);
    const sums = (pages: readonly PageSum[]): string =>
      `${pages.length} pages, ${total((one) => one.records, pages)} records, ${total((one) => one.clicks, pages)} clicks, ` +
      `${total((one) => one.stay * 1e6, pages)} micro-minutes, ${total((one) => one.likes, pages)} likes`;
    const same = counted.filter((one, i) => JSON.stringify(one) === JSON.stringify(recounted[i])).length;
    stream.told.push(
      `counted:      ${sums(counted)}`,
      `in the topic: ${sums(recounted)}`,
      `identical pages: ${same} of ${recounted.length}`,
    );
    expect([document.records, document.malformed]).toEqual([lines.length, 0]);
    expect(counted).toEqual(recounted);
    expect(Object.values(document.offsets)).toEqual((await stream.ends()).map((next) => ({ from: 0, next })));
    return { document, lines };
  }

  it('resumes after kill -9 of the driver, twice', async () => {
    const { epoch } = await stream.newest();
    for (const which of ['the driver', 'the driver, again'])
      await stream.disturbed(`kill -9 of ${which}`, kill(await stream.owner(), 'calculator'));
    expect((await stream.newest()).epoch).toBeGreaterThanOrEqual(epoch + 2);
  });

  it('resumes after kill -9 of an executor, its worker, and the master', async () => {
    await stream.disturbed('kill -9 of the executor', () => stream.killExecutor());
    const host = await stream.executorHost();
    await stream.disturbed(`kill -9 of the worker with the executor (host ${host})`, kill(host, 'spark-worker'));
    await stream.disturbed('kill -9 of the master', kill(3, 'spark-master'));
  });

  it('resumes after kill -9 of a partition leader while records are being fed', async () => {
    await faults.run(3, ['sh', '-c', MAKE_FED]);
    const feeding = bed.user(3, ['sh', '-c', `java ${generation.producer} ${FEED}`], { timeoutMs: 400_000 });
    void feeding.then((exit) => (fed = exit));
    await waitUntil('the fed records to arrive', RECOVERY_MS, async () => {
      const arrived = (await stream.kcat.tail(TOPIC, 2000)).some(isFed);
      return arrived || (fed === undefined ? 'nothing yet' : JSON.stringify(fed).slice(-1000));
    });
    const leader = await stream.leaderHost();
    await stream.disturbed(`kill -9 of the broker that leads ${TOPIC}/0 (host ${leader})`, kill(leader, 'kafka'));
    fed = await feeding;
    const all = String(FED);
    expect([fed.code, fed.stdout.trim().split('\n').at(-1)], fed.stderr).toEqual([
      0,
      `sent ${all}, acknowledged ${all}, failed 0, malformed 0, blank 0`,
    ]);
  });

  it(`resumes after kill -9 of the ${voter} quorum leader`, async () => {
    const leader = await generation.leader({ bed, faults, stream }, HOSTS);
    await stream.disturbed(`kill -9 of the ${voter} quorum leader (host ${leader})`, kill(leader, voter));
  });

  it('continues through a rolling restart of the brokers', async () => {
    await stream.disturbed('a restart of all brokers', async () => {
      const { result } = await fams.succeed('restart', 'kafka');
      const restarts = result.actions.filter(({ kind }) => kind === 'service-restart');
      expect(restarts.map(({ component, outcome }) => [component, outcome])).toEqual(HOSTS.map(() => ['kafka', 'changed']));
    });
  });

  it('fails over when the driver is frozen for 20 s, and the resumed driver becomes a standby', async () => {
    const owner = await stream.owner();
    const { epoch } = await stream.newest();
    const pid = await faults.pidOf(owner, 'calculator');
    await stream.disturbed(`the driver (host ${owner}) frozen for ${FROZEN_MS / 1000} s`, async () => {
      await faults.signal(owner, 'calculator', 'STOP');
      await sleep(FROZEN_MS);
      await faults.signal(owner, 'calculator', 'CONT');
    });
    expect((await stream.newest()).epoch).toBeGreaterThan(epoch);
    await waitUntil('the resumed driver to exit and restart as a standby', RECOVERY_MS, async () => {
      const now = await faults.pidOf(owner, 'calculator').catch(() => pid);
      return (now !== pid && (await stateOn(owner)) === 'standby') || `process ${now}, ${await stateOn(owner)}`;
    });
    expect(await faults.run(owner, ['cat', `${BASE}/log/calculator.out`])).toMatch(/ended with status 3/);
  });

  it("fails over when the driver's host loses power, and that host returns as a standby", async () => {
    const owner = await stream.owner();
    await stream.disturbed(`power off of the driver's host (host ${owner})`, async () => {
      // The host then receives requests that it never answers, and no TCP retransmission tells the producer that it has rebooted.
      await faults.signal(owner, 'kafka', 'STOP');
      await sleep(UNANSWERED_MS);
      await bed.kill(owner);
    });
    await bed.boot(owner);
    await fams.succeed('start');
    await waitUntil(
      'the restarted driver to stand by',
      RECOVERY_MS,
      async () => (await stateOn(owner)) === 'standby' || (await stateOn(owner)),
    );
    await waitUntil('all three brokers', RECOVERY_MS, async () => (await stream.kcat.metadata()).brokers.length === 3 || 'fewer');
  });

  const stateOn = async (host: number): Promise<string> =>
    /"state":"([^"]*)"/.exec(await faults.run(host, ['cat', `${BASE}/run/calculator.state`]))?.[1] ?? 'nothing';

  it('matches the per-page totals of the topic, which contains every acknowledged record', async () => {
    const { lines } = await compareTotals();
    const { result } = await fams.run('status');
    const { sent = 0, acknowledged = 0, failed = 0 } = result.producer ?? {};
    const arrived = lines.filter(isFed);
    const distinct = new Set(arrived).size;
    stream.told.push(
      `producer: ${sent} sent, ${acknowledged} acknowledged, ${failed} failed; ${lines.length - arrived.length} in the topic, ` +
        `${lines.length - arrived.length - acknowledged} of them duplicates`,
      `fed during a leader failure: ${FED} acknowledged; ${arrived.length} in the topic, ${distinct} of them distinct, ` +
        `${arrived.length - distinct} duplicates`,
    );
    expect([acknowledged, failed]).toEqual([sent, 0]);
    expect(lines.length - arrived.length).toBeGreaterThanOrEqual(acknowledged);
    expect(distinct).toBe(FED);
  });

  it('resumes from the snapshot when the role moves to another host, and stops the old calculators', async () => {
    const before = await stream.newest();
    await write(MOVED_ROLES);
    const planned = await fams.run('launch', '--plan');
    const stops = planned.result.actions.filter(({ kind }) => kind === 'service-stop').map(({ host, component }) => `${component} ${host}`);
    expect(stops.toSorted(), describeRun(planned)).toEqual([1, 2].map((host) => `calculator ${bed.address(host)}`));
    await stream.disturbed('the calculator role moved to host 3', () => stream.relaunch());
    const after = await stream.newest();
    expect([after.epoch > before.epoch, after.records >= before.records, after.offsets['0']?.from]).toEqual([true, true, 0]);
    const { result } = await fams.run('status');
    expect(result.services.filter(({ component }) => component === 'calculator').map(({ host, state }) => [host, state])).toEqual([
      [bed.address(3), 'running'],
    ]);
    for (const host of [1, 2])
      expect((await faults.commands(host)).filter((line) => line.includes('fams.streaming.WebPagePopularityValueCalculator'))).toEqual([]);
    await compareTotals();
    const again = await fams.run('launch', '--plan');
    expect(again.result.actions.map(({ kind, component }) => `${kind} ${component}`)).toEqual(['service-start producer']);
  });

  it('continues when the host of its only executor loses power', async () => {
    await write(SEPARATE_DRIVER_ROLES);
    await stream.relaunch();
    await stream.owner();
    const host = await stream.executorHost();
    await stream.disturbed(`power off of the executor's host (host ${host})`, () => bed.kill(host));
  });
});

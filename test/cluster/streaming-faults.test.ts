// Calculator failure scenarios. Each must produce a clear state and reason, have a remedy that works as printed, and keep the counts
// correct.
import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { describeRun, LATE_BATCHES } from '../support/bed/fams.js';
import { BASE } from '../support/faults/faults.js';
import { hostsWith, STREAMING_ROLES } from '../support/bed/inventory.js';
import { linesOf, listed, Recount, type RankingDocument } from '../support/clients/recount.js';
import { streamingFaults } from '../support/faults/streaming-faults.js';
import { TOPIC, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const TOP = 200;
const DETECTION_TIMEOUT_MS = 240_000;

const options = ({ voter }: StreamingGeneration): ClusterOptions => ({
  hosts: 1,
  inventory: {
    hosts: hostsWith([voter, 'kafka'], [STREAMING_ROLES]),
    // Expired segments are deleted within a second.
    kafka: { config: { 'log.retention.check.interval.ms': 1000 } },
    spark: { workerCores: 1 },
    streaming: { producer: { every: '200ms', messages: [20, 40] }, calculator: { top: TOP, interval: '1s', cores: 1 } },
  },
});

describeGenerations('faults', options, ({ bed, generation, fams, faults, stream }) => {
  const context = { bed, fams, faults, stream };

  /** Expects the hot list to match a recount of the records in its offset ranges. */
  async function expectCorrect(document: RankingDocument): Promise<void> {
    const day = new Recount();
    for (const line of linesOf(document, await stream.log())) day.add(line);
    expect([document.records, document.malformed]).toEqual([day.records, day.malformed]);
    expect(listed(document)).toEqual(day.pages().slice(0, TOP));
  }

  /** Returns the calculator's state and reason as `status` reports them. */
  async function calculatorStatus(): Promise<{ readonly state: string; readonly reason: string }> {
    const { result } = await fams.run('status');
    const service = result.services.find(({ component }) => component === 'calculator');
    if (service?.state === 'failed' || service?.reason?.startsWith('it keeps exiting') === true)
      return { state: 'failed', reason: service.reason ?? '' };
    return { state: result.job?.state ?? 'nothing', reason: result.job?.reason ?? '' };
  }

  it('launch is refused while a topic is missing, and changes nothing', async () => {
    await faults.topics(1, '--delete', '--topic', TOPIC);
    await waitUntil('the topic to be deleted', 60_000, async () => {
      const topics = await faults.topics(1, '--list');
      return !topics.includes(TOPIC) || topics;
    });
    const inventory = await readFile(fams.inventory, 'utf8');
    const undeclared = parseDocument(inventory);
    undeclared.set('topics', []);
    for (const path of [['streaming'], ['hosts', 0, 'roles']]) undeclared.deleteIn(path);
    await fams.writeText(undeclared.toString());
    expect((await fams.run('launch')).error.todo[0]).toContain(`Add { name: ${TOPIC} } to topics`);
    await fams.writeText(inventory);
    const outcome = await fams.run('launch');
    expect([outcome.code, outcome.error.code, outcome.error.what], describeRun(outcome)).toEqual([
      1,
      'NOT_READY',
      expect.stringContaining(`Missing topics: ${TOPIC}`),
    ]);
    expect((await bed.user(1, ['ls', `${BASE}/bin/calculator.run`])).code).not.toBe(0);
    await fams.succeed('provision');
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    await expectCorrect(await stream.caughtUp());
  });

  it('a 10 KB page name, a 900 KB line and other invalid records count as malformed, and valid ones are still counted', async () => {
    const before = await stream.newest();
    const odd = [
      `${'p'.repeat(10_240)}|1|1|0`,
      `page1|1|${'1'.repeat(900_000)}|0`,
      'page1|1|1|2',
      '',
      ' ',
      '|||',
      'page1|1|NaN|0',
      'page1|1|1|0|',
    ];
    const lines = odd.filter((line) => line !== '');
    await stream.kcat.produce(TOPIC, [...lines, 'page37|5|1.5119122|-1']);
    const after = await stream.caughtUp();
    expect(after.malformed - before.malformed).toBe(lines.length);
    await expectCorrect(after);
    expect((await calculatorStatus()).state).toBe('counting');
  });

  it('a second, manually started calculator exits with a reason or stands by, and does not affect the counts', async () => {
    const { epoch } = await stream.newest();
    const again = await bed.user(1, ['sh', `${BASE}/bin/calculator.run`], { timeoutMs: 120_000 });
    expect([again.code, again.stdout.trim().split('\n').at(-1)], again.stderr).toEqual([
      4,
      expect.stringMatching(/^this job is already running on 192\.168\.1\.1/),
    ]);
    // With its own state file and host name, the second calculator acts like one on another host.
    const copy = `cd ${BASE} && sed 's#^state.file=.*#state.file=/tmp/second.state#; s#^host=.*#host=elsewhere#' conf/calculator.properties >/tmp/second.properties && sed 's#${BASE}/conf/calculator.properties#/tmp/second.properties#' bin/calculator.run >/tmp/second.run`;
    await faults.run(1, ['sh', '-c', copy]);
    await faults.run(1, ['sh', '-c', 'sh /tmp/second.run >/tmp/second.out 2>&1 </dev/null & echo $! >/tmp/second.pid']);
    const state = (): Promise<string> => faults.run(1, ['cat', '/tmp/second.state']);
    await waitUntil('the second calculator to stand by', 120_000, async () => {
      const outcome = await state();
      return (outcome.includes('"state":"standby"') && outcome.includes('the calculator on 192.168.1.1 is active')) || outcome;
    });
    await faults.run(1, ['sh', '-c', 'kill "$(cat /tmp/second.pid)"']);
    const now = await stream.caughtUp();
    expect(now.epoch).toBe(epoch);
    await expectCorrect(now);
  });

  it.each(streamingFaults(generation).map((fault) => [fault.name, fault] as const))('%s', async (_name, fault) => {
    // There is no hot list if the previous fault deleted all of them.
    const before = await stream.newest().then(
      ({ epoch }) => epoch,
      () => 0,
    );
    await fault.inject({ ...context, reason: '' });
    let reason = '';
    await waitUntil(`state ${fault.state} with the expected reason`, DETECTION_TIMEOUT_MS, async () => {
      const status = await calculatorStatus();
      reason = fault.state === 'counting' ? await faults.run(1, ['tail', '-n', '30', `${BASE}/log/calculator.out`]) : status.reason;
      return (status.state === fault.state && fault.says.test(reason)) || `${status.state}: ${reason}`;
    });
    const outcome = await fams.run('verify', '--fast');
    const finding = outcome.result.checks.find(({ id }) => id === 'calculator.counts');
    if (fault.state !== 'counting') {
      expect([outcome.code, finding?.status], describeRun(outcome)).toEqual(fault.onPurpose === true ? [3, 'warn'] : [1, 'crit']);
      expect(finding?.message).toMatch(fault.says);
    }
    if (!fault.heal) return;
    await fault.heal({ ...context, reason });
    await stream.listOf('a hot list with a later epoch', ({ epoch }) => epoch > before || `epoch ${epoch}`);
    const document = await stream.caughtUp();
    await expectCorrect(document);
  });
});

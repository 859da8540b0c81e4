// Runs a compressed day of the article's load across midnight. The new day must start at exactly the offsets where the old one ends.
import { afterAll, expect, it } from 'vitest';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith, STREAMING_ROLES } from '../support/bed/inventory.js';
import { midnightIn, verifyDocuments, type DaySummary } from '../support/runner/midnight.js';
import type { RankingDocument } from '../support/clients/recount.js';
import { KAFKA_4, LIST, TOPIC, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

/** The article's producer sends 0 to 50 records every 5 s, or 17,280 times a day. At 7 ms, a day takes two minutes. */
const EVERY = '7ms';
const DAY_RECORDS = 17_280 * 25;
/** Applies once the topic holds a day: each attempt recounts the topic, and at the full rate a busy machine falls ever further behind. */
const SLOW_EVERY = '100ms';
/** Seconds between the launch and midnight in the chosen time zone. Longer values are tried if midnight comes too soon. */
const LEADS_S = [75, 150, 300];
/** Leaves room for all three attempts. */
const TEST_OPTIONS = { timeout: 1_200_000 };

const options = ({ voter }: StreamingGeneration): ClusterOptions => ({
  hosts: 1,
  inventory: {
    hosts: hostsWith([voter, 'kafka'], [STREAMING_ROLES]),
    spark: { workerCores: 1 },
    // This zone is far enough west that its date is not later than in any zone that is close to midnight.
    streaming: { producer: { every: EVERY, messages: [0, 50] }, calculator: { top: 200, interval: '1s', cores: 1, zone: '-18:00' } },
  },
  deploy: 'streaming',
});

describeGenerations('midnight', options, ({ bed, generation, fams, faults, stream }) => {
  afterAll(() => {
    process.stdout.write(`\n${stream.told.join('\n')}\n\n`);
  });

  const documents = async (): Promise<readonly RankingDocument[]> =>
    (await stream.kcat.consume(LIST)).map((line) => JSON.parse(line) as RankingDocument);

  const recordCount = async (): Promise<number> => (await stream.ends()).reduce((sum, one) => sum + one, 0);

  /** Makes the calculator recount the whole topic, because earlier counts used the days of other time zones. */
  async function resetCounts(): Promise<void> {
    await fams.succeed('launch', '--stop', 'calculator');
    await generation.beginAnew({ bed, faults, stream });
  }

  /** Resolves when the whole topic has been counted for the current day and midnight is at least 10 s away. */
  async function launchBeforeMidnight(): Promise<{ readonly at: number; readonly day: string; readonly epoch: number }> {
    for (const lead of LEADS_S) {
      await resetCounts();
      const every = (await recordCount()) < DAY_RECORDS ? EVERY : SLOW_EVERY;
      const { zone, at } = midnightIn(lead);
      await fams.writeInventory({ streaming: { producer: { every }, calculator: { zone } } });
      await stream.relaunch();
      const { day, epoch } = await stream.caughtUp();
      if (Date.now() < at - 10_000) return { at, day, epoch };
      stream.told.push(`midnight in ${zone} came too soon on this machine`);
    }
    throw new Error(`midnight came too soon, ${LEADS_S.join(', ')} s after the start`);
  }

  const days = async (since: number, firstDay: string, midnight: number): Promise<readonly DaySummary[]> => {
    const published = (await documents()).filter(({ epoch }) => epoch >= since);
    const timestamps = generation === KAFKA_4 ? await stream.kcat.log(TOPIC, 3, '%T') : [];
    const isLate = (day: string, partition: number, offset: number): boolean =>
      day > firstDay && Number(timestamps[partition]?.[offset]) < midnight;
    const summaries = verifyDocuments(published, await stream.log(), isLate);
    stream.told.push(
      ...summaries.map((one) => `  ${one.day}: ${one.documents} documents, last ${one.records} records of ${JSON.stringify(one.offsets)}`),
    );
    return summaries;
  };

  /** Expects two consecutive days without a gap or an overlap, the first starting at the beginning of the topic. */
  function expectContiguous(summaries: readonly DaySummary[]): void {
    expect(summaries.map(({ day }) => day)).toEqual([...new Set(summaries.map(({ day }) => day))].toSorted());
    expect(summaries).toHaveLength(2);
    const [before, after] = summaries;
    expect(Object.values(before?.offsets ?? {}).map(({ from }) => from)).toEqual([0, 0, 0]);
    expect(Object.values(after?.offsets ?? {}).map(({ from }) => from)).toEqual(
      Object.values(before?.offsets ?? {}).map(({ next }) => next),
    );
  }

  it('rolls over to the next day after a full day of load', TEST_OPTIONS, async () => {
    const { at, day, epoch } = await launchBeforeMidnight();
    stream.told.push(`no faults, from ${day}:`);
    await waitUntil('a full day of load', 300_000, async () => {
      const sent = await recordCount();
      return sent >= DAY_RECORDS || `${sent} of ${DAY_RECORDS} records`;
    });
    await stream.listOf(
      'a non-empty hot list for the next day',
      (one) => (one.day > day && one.records > 0) || `${one.day}, ${one.records}`,
    );
    expectContiguous(await days(epoch, day, at));
  });

  it('counts the backlog if the driver was down at midnight, on Kafka 4 by its timestamps', TEST_OPTIONS, async () => {
    const { at, day, epoch } = await launchBeforeMidnight();
    stream.told.push(`driver down at midnight, from ${day}:`);
    await waitUntil('the moment before midnight', 400_000, () => Promise.resolve(Date.now() > at - 4000 || `${at - Date.now()} ms to go`));
    // Kill the supervisor first, or it would restart the driver.
    await faults.signal(1, 'calculator', 'KILL', 'pid');
    await faults.signal(1, 'calculator', 'KILL');
    const counted = (await stream.newest()).offsets;
    await waitUntil('midnight to pass', 60_000, () => Promise.resolve(Date.now() > at + 8000 || `${at + 8000 - Date.now()} ms to go`));
    await stream.relaunch();
    const next = await stream.listOf(
      'a hot list for the next day',
      (one) => (one.day > day && one.records > 0) || `${one.day}, ${one.records}`,
    );
    expect(next.epoch).toBeGreaterThan(epoch);
    const summaries = await days(epoch, day, at);
    expectContiguous(summaries);
    // The last published hot list may be one batch behind the last commit.
    for (const [partition, { next: end }] of Object.entries(counted)) expect(next.offsets[partition]?.from).toBeGreaterThanOrEqual(end);
  });
});

// Throughput of the calculator against Kafka's own consumer: same topic, same cores, alternating runs, both warmed up.
import { cpus } from 'node:os';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { PageSum } from '../test/support/clients/recount.js';
import { findInPath } from '../test/support/clients/browser.js';
import { consume, type ConsumerOptions } from './calculator/kafka-consumer.js';
import { runCalculator, type CalculatorRun } from './calculator/run-calculator.js';
import { KAFKA_08 } from './calculator/generations.js';
import { Machine, type Job } from './calculator/machine.js';
import { fill, pageViews, totals } from './calculator/page-views.js';
import { warmMs } from './calculator/throughput.js';
import { runInterleaved, median, printFigures } from './figures.js';

const LINES = 1_000_000;
const TIMES = 36;
/** Warm-up records; after these, both JVMs have JIT-compiled their hot paths. */
const WARM_UP = LINES * 12;
const TOTAL = LINES * TIMES;
const CORES = 2;
const ROUNDS = 3;
const MB = 1 << 20;

const job: Job = {
  topic: 'user-behavior-topic',
  output: 'page-popularity-topic',
  partitions: 3,
  cores: CORES,
  // The limit (6 million records per batch) exceeds what the calculator can process, so it never waits for the next batch.
  interval: '500ms',
  maxRatePerPartition: 4_000_000,
  top: 100,
};
/** The defaults of Kafka's tool, and settings that match the calculator: one connection per thread and the same fetch size. */
const defaults: ConsumerOptions = { topic: job.topic, threads: CORES, fetchers: 1, fetchBytes: MB };
const likeCalculator: ConsumerOptions = { topic: job.topic, threads: CORES, fetchers: CORES, fetchBytes: 4 * MB };

const lines = pageViews(LINES);
const expectedTotals = totals(lines, TIMES);
let machine: Machine | undefined;
const missing = findInPath('kcat') === undefined ? 'kcat is not installed (apt-get install kcat)' : undefined;
// The reporter does not show why a test was skipped.
if (missing !== undefined) console.log(`skipped the comparison of the calculator with Kafka's own consumer: ${missing}`);

beforeAll(async () => {
  if (missing !== undefined) return;
  machine = await Machine.provision(job, KAFKA_08);
  await fill(machine, job.topic, lines, TIMES);
});
afterAll(async () => {
  await machine?.stop();
});

it.skipIf(missing !== undefined)('measures throughput', async () => {
  const ready = machine;
  if (ready === undefined) throw new Error('nothing was provisioned');
  const counted: CalculatorRun[] = [];
  const read = async (reader: ConsumerOptions): Promise<number> => warmMs(await consume(ready, reader), { total: TOTAL, cold: WARM_UP });
  const figures = await runInterleaved(
    [
      { name: `Kafka's own consumer, ${CORES} threads, one connection each, 4 MB fetches`, run: () => read(likeCalculator) },
      { name: `Kafka's own consumer, ${CORES} threads, kafka-consumer-perf-test defaults`, run: () => read(defaults) },
      {
        name: `the calculator on Spark, ${CORES} cores`,
        run: async () => {
          const one = await runCalculator(ready, job.output, TOTAL);
          counted.push(one);
          expect(byPage(one.last.top)).toEqual(expectedTotals);
          return warmMs(one.marks, { total: TOTAL, cold: WARM_UP });
        },
      },
    ],
    ROUNDS,
  );
  const warm = (TOTAL - WARM_UP) / LINES;
  console.log(`\n${cpus().length} cores of ${cpus()[0]?.model ?? 'an unknown model'}, shared by the broker and the consumer`);
  printFigures(`${warm} of ${TOTAL / LINES} million records, after a warm-up of ${WARM_UP / LINES} million`, figures);
  const rates = figures.map(({ times }) => (warm * 1000) / median(times));
  const [best = NaN, , calculator = NaN] = rates;
  const [first, ...later] = counted.map(({ firstListMs }) => firstListMs);
  console.log(
    [
      `  million records per second: ${rates.map((rate) => rate.toFixed(2)).join(', ')}`,
      `  calculator throughput relative to Kafka's own consumer: ${(calculator / best).toFixed(2)}`,
      `  first hot list (6 million records): ${seconds(first)} after launch with Spark start-up, ${seconds(median(later))} without`,
    ].join('\n'),
  );
});

const byPage = (list: readonly PageSum[]): ReadonlyMap<string, PageSum> =>
  new Map(list.map(({ page, records, clicks, stay, likes }) => [page, { page, records, clicks, stay, likes }]));

const seconds = (ms: number | undefined): string => `${((ms ?? NaN) / 1000).toFixed(1)} s`;

// Throughput of the calculator on Spark 4 against Kafka 4's own consumer: same topic, alternating runs, both warmed up.
import { cpus } from 'node:os';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findInPath } from '../test/support/clients/browser.js';
import { runCalculator } from './calculator/run-calculator.js';
import { KAFKA_4 } from './calculator/generations.js';
import { Machine, type Job } from './calculator/machine.js';
import { warmMs, type ProgressSample } from './calculator/throughput.js';
import { fill, pageViews, totals } from './calculator/page-views.js';
import { runInterleaved, median, printFigures } from './figures.js';

const LINES = 1_000_000;
const TIMES = Number(process.env['FAMS_OPS_BENCH_MILLIONS'] ?? 36);
const WARM_UP = (LINES * TIMES) / 3;
const TOTAL = LINES * TIMES;
const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
const STEP_MS = 250;

const job: Job = {
  topic: 'user-behavior-topic',
  output: 'page-popularity-topic',
  partitions: 3,
  cores: 2,
  interval: '500ms',
  maxRatePerPartition: 4_000_000,
  top: 100,
};

const lines = pageViews(LINES);
const expectedTotals = totals(lines, TIMES);
let machine: Machine | undefined;
const missing = findInPath('kcat') === undefined ? 'kcat is not installed (apt-get install kcat)' : undefined;
if (missing !== undefined) console.log(`skipped the comparison of the calculator with Kafka 4's own consumer: ${missing}`);

beforeAll(async () => {
  if (missing !== undefined) return;
  machine = await Machine.provision(job, KAFKA_4);
  await fill(machine, job.topic, lines, TIMES);
});
afterAll(async () => {
  await machine?.stop();
});

/** Parses one line per interval: `time, thread, MB, MB/s, records, records/s, ...`. Records after the last line are not reported. */
async function consume(ready: Machine): Promise<readonly ProgressSample[]> {
  const output = await ready.kafka(
    '512m',
    ...['org.apache.kafka.tools.ConsumerPerformance', '--bootstrap-server', ready.broker, '--topic', job.topic],
    ...['--num-records', String(TOTAL), '--fetch-size', String(4 << 20), '--show-detailed-stats', '--hide-header'],
    ...['--reporting-interval', String(STEP_MS), '--date-format', 'yyyy-MM-dd HH:mm:ss.SSS'],
  );
  return output.split('\n').flatMap((line) => {
    const [time = '', , , , records] = line.split(', ');
    return records === undefined ? [] : [{ ms: Date.parse(`${time.replace(' ', 'T')}Z`), records: Number(records) }];
  });
}

it.skipIf(missing !== undefined)('measures throughput', async () => {
  const ready = machine;
  if (ready === undefined) throw new Error('nothing was provisioned');
  const figures = await runInterleaved(
    [
      {
        name: "Kafka 4's own consumer",
        run: async () => warmMs(await consume(ready), { total: TOTAL, cold: WARM_UP, least: TOTAL * 0.9 }),
      },
      {
        name: `the calculator on Spark 4, ${job.cores} cores`,
        run: async () => {
          const { marks, last } = await runCalculator(ready, job.output, TOTAL);
          expect(new Map(last.top.map(({ page, records, clicks, stay, likes }) => [page, { page, records, clicks, stay, likes }]))).toEqual(
            expectedTotals,
          );
          return warmMs(marks, { total: TOTAL, cold: WARM_UP });
        },
      },
    ],
    ROUNDS,
  );
  console.log(`\n${cpus().length} cores of ${cpus()[0]?.model ?? 'an unknown model'}, shared by the broker and the consumer`);
  printFigures(`${(TOTAL - WARM_UP) / LINES} of ${TIMES} million records (the rest is warm-up)`, figures);
  const [consumer = NaN, calculator = NaN] = figures.map(({ times }) => median(times));
  console.log(`  calculator throughput relative to Kafka's own consumer: ${(consumer / calculator).toFixed(2)}`);
});

// The calculator and producer checks, based on the state that the jobs report.
import { describe, expect, it } from 'vitest';
import { calculatorBatch } from '../../../src/features/streaming/calculator/checks/batch.js';
import { calculatorCounts } from '../../../src/features/streaming/calculator/checks/counts.js';
import { calculatorLag } from '../../../src/features/streaming/calculator/checks/lag.js';
import { calculatorSnapshot } from '../../../src/features/streaming/calculator/checks/snapshot.js';
import { producerSends } from '../../../src/features/streaming/producer/checks/sends.js';
import { impactOfFinding } from '../../../src/model/checks/check.js';
import type { ServiceFacts } from '../../../src/model/facts.js';
import { COUNTING, PRODUCING, reportLines, reportsOf, STANDBY, streamingCluster } from '../../support/fixtures/evidence-streaming.js';
import { calculatorRecords } from '../../../src/features/streaming/calculator/checks/records.js';
import { calculatorPublish, type PublishedList } from '../../../src/features/streaming/calculator/checks/publish.js';
import { healthy, metadata, read, reportsOf as reportsFrom, resolvedCluster, topic, withCluster } from '../../support/fixtures/evidence.js';
import { kafkaTopics } from '../../../src/kafka/checks/topics.js';
import { calculatorLog } from '../../../src/features/streaming/calculator/checks/log.js';
import { calculatorSite } from '../../../src/features/streaming/calculator/checks/site.js';

const STOPPED: Partial<ServiceFacts> = { state: 'stopped', pid: null };

it.each([calculatorCounts, calculatorBatch, calculatorLag, calculatorSnapshot, producerSends].map((check) => [check.id, check] as const))(
  '%s is ok with one active and one standby calculator',
  (_id, check) => {
    const lines = reportLines(check);
    expect(lines.filter((line) => !line.startsWith('ok '))).toEqual([]);
    expect(lines.length).toBeGreaterThan(0);
  },
);

describe('calculator.counts', () => {
  const counts = (a: object | null, service: Partial<ServiceFacts> = {}, b: object | null = STANDBY): readonly string[] =>
    reportLines(calculatorCounts, { jobs: { a, b }, services: { a: { calculator: service } } });

  it.each<[string, object | null, Partial<ServiceFacts>]>([
    ['it is not running', null, STOPPED],
    ['it has failed', { state: 'failed', reason: 'no topic' }, { state: 'failed', pid: null, failure: 'no topic' }],
    ['it is waiting for cores', { ...COUNTING, state: 'waiting-for-cores', reason: 'no worker' }, {}],
    ['its state is stale', { ...COUNTING, at: '2026-11-23T09:58:00Z' }, {}],
    ['its state is from another process', { ...COUNTING, pid: 99 }, {}],
    ['its process has exited and was not restarted yet', COUNTING, { pid: null }],
    ['its state cannot be parsed', { state: 7 }, {}],
    ['it has not completed a batch for a long time', { ...COUNTING, batchTime: '2026-11-23T09:58:00Z' }, {}],
  ])('is critical when %s and no other calculator is active', (_what, job, service) => {
    expect(counts(job, service).every((line) => line.startsWith('crit'))).toBe(true);
  });

  it('is critical for a calculator that is not deployed, and only warns of a stopped one while another is active', () => {
    expect(counts(null, { state: 'absent', pid: null })[0]).toBe('crit a/calculator is not running');
    expect(counts(null, STOPPED, COUNTING).map((line) => line.slice(0, 6))).toEqual(['warn a', 'ok b/c']);
  });

  it('does not mistake delayed batches for a hang', () => {
    expect(counts({ ...COUNTING, batchTime: '2026-11-23T09:58:00Z', delayMs: 120_000 })[0]).toMatch(/^ok /);
  });

  it('warns of a batch retry, and is unknown without the time of the last batch', () => {
    expect(counts({ ...COUNTING, reason: 'retrying a batch: no leader' })[0]).toMatch(/^warn a\/calculator retrying a batch/);
    expect(counts({ ...COUNTING, batchTime: undefined })[0]).toMatch(/^unknown a\/calculator/);
  });

  it('warns when two calculators are active', () => {
    expect(counts(COUNTING, {}, COUNTING).at(-1)).toMatch(/^warn cluster more than one calculator/);
  });
});

describe('calculator.batch', () => {
  const judgeBatch = (change: object): string | undefined => reportLines(calculatorBatch, { jobs: { a: { ...COUNTING, ...change } } })[0];

  it('warns of repeated slow batches and of a large delay, but not of a single slow batch', () => {
    expect(judgeBatch({ batchMs: 2500, delayMs: 2600 })).toMatch(/^ok /);
    // The first batch after a start, on a busy host.
    expect(judgeBatch({ batchMs: 2001, delayMs: 7000, slowBatches: 1 })).toMatch(/^ok /);
    expect(judgeBatch({ batchMs: 2500, delayMs: 7000, slowBatches: 3 })).toMatch(/^warn .*longer than the batch interval/);
    expect(judgeBatch({ batchTime: '2026-11-23T09:58:40Z', delayMs: 90_000 })).toMatch(/^warn .*90 s behind/);
    expect(judgeBatch({ batchMs: undefined })).toMatch(/^unknown /);
  });

  it('defers to calculator.counts when no calculator is active', () => {
    expect(judgeBatch({ state: 'starting' })).toMatch(/^ok cluster nothing to check because no calculator is active/);
  });
});

describe('calculator.lag', () => {
  const lag = (of: object | undefined): string | undefined => reportLines(calculatorLag, { jobs: { a: { ...COUNTING, lag: of } } })[0];

  it('warns of a partition that needs many full batches, and is unknown when no lag is reported', () => {
    expect(lag({ 0: 900_000, 1: 1_000_000 })).toBe('ok a/calculator lag is 1900000 records');
    expect(lag({ 0: 5, 1: 1_000_001 })).toBe(
      'warn a/calculator lag is 1000006 records; partition 1 needs 6 batches of 200000 records to catch up',
    );
    expect(lag(undefined)).toMatch(/^unknown a\/calculator/);
  });
});

it('advises a new topic for a hot list topic that has grown, because the inventory would refuse its size', () => {
  const name = streamingCluster.cluster.streaming.calculator.output;
  const grown = metadata(resolvedCluster({ topics: [{ ...topic(name), partitions: 2 }] }));
  const cluster = resolvedCluster({ topics: [{ ...topic(name), partitions: 1 }] });
  const [report] = reportsFrom(kafkaTopics, withCluster(healthy(cluster), 'metadata', read(grown)), cluster);
  expect(report?.fix).toContain('Set streaming.calculator.output to a new topic');
});

describe('calculator.records', () => {
  const records = (change: object): string | undefined => reportLines(calculatorRecords, { jobs: { a: { ...COUNTING, ...change } } })[0];

  it('warns with an example if most of the latest records are malformed, whatever the day was like', () => {
    expect(records({ records: 90_000, recent: { records: 1000, malformed: 501, example: 'a\n"b"' } })).toBe(
      String.raw`warn a/calculator 501 of the last 1000 records are malformed, such as "a\n\"b\""`,
    );
    expect(records({ malformed: 90_000, recent: { records: 1000, malformed: 500 } })).toMatch(/^ok /);
  });

  it("judges the day's records after a restart, with the late and the filtered ones", () => {
    expect(records({ malformed: 30, recent: { records: 1, malformed: 0 } })).toMatch(/^warn .* 30 of today's 37 records are malformed$/);
    expect(records({ malformed: 30, late: 10, filtered: { error: 3, static: 10 } })).toBe(
      'ok a/calculator today: 7 counted, 13 filtered (10 static, 3 error), 10 late, 30 malformed',
    );
  });
});

const REQUESTS = { counted: 100, filtered: { crawler: 900 }, sampled: 100, fromOneAddress: 60, withoutAddress: 0 };
const SITE = { origin: 'https://example.com', listed: 10, unread: 0, needed: 10, failed: 0, leftOut: { noindex: 3 } };

it.each<[object, RegExp]>([
  [{ requests: REQUESTS }, /^ok /],
  [{ log: { lastAt: '2026-11-23T09:00:00Z', usualPauseMs: 60_000 } }, /^warn .* no line has arrived for 60 min/],
  [{ log: { lastAt: '2026-11-23T09:00:00Z', usualPauseMs: 1_800_000 } }, /^ok /],
  [{ requests: { ...REQUESTS, counted: 0 } }, /^warn .* 900 of the last 900 requests for pages were filtered/],
  [{ records: 500, requests: { ...REQUESTS, counted: 0, filtered: { crawler: 90 } } }, /^ok /],
  [{ requests: { ...REQUESTS, fromOneAddress: 99 } }, /^warn .* come from one address/],
  [{ requests: { ...REQUESTS, fromOneAddress: 100, withoutAddress: 100 } }, /^warn .* have no address/],
])('calculator.log judges %j', (change, line) => {
  expect(reportLines(calculatorLog, { jobs: { a: { ...COUNTING, ...change } } })[0]).toMatch(line);
});

it.each<[object, RegExp]>([
  [{ failed: 1, failure: 'HTTP 500' }, /^ok .* lists 10 pages/],
  [{ failed: 5, failure: 'HTTP 503' }, /^warn .* cannot read https:..example.com .HTTP 503/],
  [{ listed: 0 }, /^warn .* the public list is empty.* 3 noindex/],
  [{ listed: 0, unread: 3 }, /^ok .* 3 not read yet/],
])('calculator.site judges %j', (change, line) => {
  expect(reportLines(calculatorSite, { jobs: { a: { ...COUNTING, site: { ...SITE, ...change } } } })[0]).toMatch(line);
});

describe('calculator.publish', () => {
  const { cluster } = streamingCluster;
  const calculator = { ...cluster.streaming.calculator, publish: { port: 8091, origins: [] } };
  const want = { ...streamingCluster, cluster: { ...cluster, streaming: { ...cluster.streaming, calculator } } };
  const served = { time: '2026-11-23T10:00:08Z', pages: 3 };
  const unavailable = { status: 503, reason: 'HTTP 503 without a list' };

  it.each<[PublishedList, PublishedList, RegExp]>([
    [served, served, /^ok a.* serves 3 pages.*\nok b/],
    [served, unavailable, /^ok a.*\nwarn b.* answers 503$/],
    [{ status: null, reason: 'refused' }, unavailable, /^crit a.* on port 8091: refused\ncrit b/],
  ])('judges the responses %j and %j', (a, b, expected) => {
    const published = new Map(Object.entries({ a: read(a), b: read(b) }));
    expect(reportLines(calculatorPublish, { want, published }).join('\n')).toMatch(expected);
  });
});

describe('calculator.snapshot', () => {
  const old = { ...COUNTING, snapshotAt: '2026-11-23T09:50:00Z' };
  const snapshot = (a: object | null, service: Partial<ServiceFacts> = {}): string | undefined =>
    reportLines(calculatorSnapshot, { jobs: { a }, services: { a: { calculator: service } } })[0];

  it('accepts an old snapshot on an idle topic, or while batches complete', () => {
    expect(snapshot({ ...old, lag: { 0: 0 } })).toMatch(
      /^ok a\/calculator the last snapshot \(2026-11-23T09:50:00Z, offset 12\) is 610 s old/,
    );
    expect(snapshot(old)).toMatch(/^ok /);
  });

  it('warns when there is lag and no batch completes', () => {
    expect(snapshot({ ...old, batchTime: '2026-11-23T09:50:00Z' })).toMatch(/^warn .*the last reported lag is 1 record$/);
    expect(snapshot({ ...old, state: 'stopped' }, STOPPED)).toMatch(/^warn /);
    expect(snapshot({ ...old, state: 'stopped', lag: undefined }, STOPPED)).toMatch(/^warn .*the lag is unknown$/);
  });

  it('is unknown without a snapshot, unless no records have arrived yet', () => {
    expect(snapshot(null, STOPPED)).toMatch(/^unknown cluster /);
    expect(snapshot({ ...COUNTING, snapshotAt: undefined, lag: { 0: 0 } })).toMatch(/^ok cluster nothing to commit yet/);
  });
});

describe('producer.sends', () => {
  const fast = {
    ...streamingCluster,
    cluster: {
      ...streamingCluster.cluster,
      streaming: {
        ...streamingCluster.cluster.streaming,
        producer: { ...streamingCluster.cluster.streaming.producer, everyMs: 100, messages: [80, 120] as const },
      },
    },
  };
  const STARTED = { startedAt: '2026-11-23T09:59:00Z' };
  const producer = (change: object | null, service: Partial<ServiceFacts> = {}, cluster = streamingCluster): string | undefined =>
    reportLines(producerSends, {
      want: cluster,
      jobs: { c: change && { ...PRODUCING, ...change } },
      services: { c: { producer: service } },
    })[0];

  it('is ok while every record is acknowledged', () => {
    expect(producer({})).toBe('ok c/producer 10 of 10 records acknowledged, 0 failed, 2.5 per second');
  });

  it('warns of failed records and of a missing state', () => {
    expect(producer({ acknowledged: 9, failed: 1, reason: 'no leader' })).toMatch(/^warn .*9 of 10 .*: no leader$/);
    expect(producer(null)).toMatch(/^warn c\/producer is running, but has not reported/);
  });

  it.each([
    [0, 'hot-list-input'],
    [2.5, null],
  ])('with failed records and %d acknowledged per second, has the impact %s', (perSecond, impact) => {
    const reports = reportsOf(producerSends, { jobs: { c: { ...PRODUCING, failed: 9, perSecond } } });
    expect(reports.map((report) => impactOfFinding(producerSends, report))).toEqual([impact]);
  });

  it('warns of a rate below half of the configured minimum, after a grace period', () => {
    expect(producer({ perSecond: 399.9 }, {}, fast)).toMatch(/^warn .*399.9 per second; the configured minimum is 800.0/);
    expect(producer({ perSecond: 400 }, {}, fast)).toMatch(/^ok /);
    expect(producer({ perSecond: 0 }, STARTED, fast)).toMatch(/^ok /);
  });

  it('warns of a zero rate, unless the configured random range makes it plausible', () => {
    expect(producer({ perSecond: 0 })).toMatch(/^warn /);
    const few = {
      ...fast,
      cluster: {
        ...fast.cluster,
        streaming: {
          ...fast.cluster.streaming,
          producer: { ...fast.cluster.streaming.producer, everyMs: 5000, messages: [0, 1] as const },
        },
      },
    };
    expect(producer({ perSecond: 0 }, {}, few)).toMatch(/^ok /);
  });
});

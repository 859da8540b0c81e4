// `topics produce` against a log with random faults: success means that the log equals the input, and a failure says what is stored.
import { readFile, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { PassThrough } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { Retrier } from '../../../../src/run/transfer.js';
import { produceError } from '../../../../src/flows/topics/produce/failure.js';
import { ALL_LINES, formatRanges, parseLinesFlag, rangesOf, type LineRanges } from '../../../../src/flows/topics/produce/line-ranges.js';
import { produceLines, type ProduceReport } from '../../../../src/flows/topics/produce/lines.js';
import type { RecordSelection } from '../../../../src/flows/topics/produce/records.js';
import { buildBatch } from '../../../../src/wire/kafka-4/batch-builder.js';
import { partitionOfKey } from '../../../../src/wire/kafka-4/partitioner.js';
import { AT, setProducer } from '../../../../src/wire/kafka-4/raw-batch.js';
import { FaultyLog, SEVERE_FAULTS, TOPIC, TRANSIENT_FAULTS, type Fault, type FaultyLogOptions } from '../../../support/fakes/faulty-log.js';
import { IS_FULL_RUN } from '../../../support/runner/full-run.js';
import { instantClock } from '../../../support/fakes/instant-clock.js';

const PARTITIONS = 3;
const MAX_BYTES = 400;
const NEVER = new AbortController().signal;
const HEALTHY: FaultyLogOptions = {
  partitions: PARTITIONS,
  isIdempotent: true,
  requiresState: false,
  reportsDuplicates: false,
  maxBatchBytes: MAX_BYTES,
  faults: [],
};

const numbersTo = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i + 1);
const keyOf = (line: number): string => `key-${line % 7}`;
const keyed = (count: number): readonly string[] => numbersTo(count).map((line) => `${keyOf(line)}:${line}`);
const has = (ranges: LineRanges, line: number): boolean => ranges.some(([first, last]) => first <= line && line <= last);
const byPartition = (lines: readonly number[]): readonly (readonly string[])[] =>
  numbersTo(PARTITIONS).map((n) => lines.filter((line) => partitionOfKey(Buffer.from(keyOf(line)), PARTITIONS) === n - 1).map(String));

async function* chunksOf(lines: readonly string[], size: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < lines.length; at += size) {
    yield Buffer.from(`${lines.slice(at, at + size).join('\n')}\n`);
    await nextTurn();
  }
}

function produce(log: FaultyLog, input: AsyncIterable<Buffer>, more: Partial<RecordSelection> = {}, stop = NEVER): Promise<ProduceReport> {
  const [{ admin }, clock] = [log, instantClock()];
  const topic = { name: TOPIC, partitions: PARTITIONS, maxBytes: MAX_BYTES, isCompacted: false };
  const selection = { keySeparator: ':', json: false, headers: [], partition: null, lines: ALL_LINES, ...more };
  return produceLines(input, selection, { topic, admin, clock, retrier: new Retrier(admin, NEVER, clock), signal: NEVER }, stop);
}

const histories = (faults: readonly Fault[], reportsDuplicates: fc.Arbitrary<boolean>) =>
  fc.record({
    count: fc.integer({ min: 1, max: 150 }),
    chunk: fc.integer({ min: 1, max: 80 }),
    isIdempotent: fc.boolean(),
    requiresState: fc.boolean(),
    reportsDuplicates,
    // Below the configured limit, as when the broker compresses the batch again.
    maxBatchBytes: fc.constantFrom(MAX_BYTES, 130),
    faults: fc.array(fc.constantFrom(...faults), { maxLength: 12 }),
  });

describe('topics produce', () => {
  it('gets past leader changes and lost responses', () =>
    fc.assert(
      fc.property(histories(TRANSIENT_FAULTS, fc.boolean()), async ({ count, chunk, ...options }) => {
        const log = new FaultyLog({ ...HEALTHY, ...options });
        expect(await produce(log, chunksOf(keyed(count), chunk))).toMatchObject({ failures: [], acknowledged: count });
        expect(log.values()).toEqual(byPartition(numbersTo(count)));
      }),
      { seed: 47, numRuns: IS_FULL_RUN ? 300 : 60 },
    ));

  it('succeeds only if the log equals the input, and otherwise reports a loss or can be resumed', () =>
    fc.assert(
      fc.property(
        histories([...TRANSIENT_FAULTS, ...TRANSIENT_FAULTS, ...SEVERE_FAULTS], fc.constant(false)),
        fc.nat(60),
        fc.boolean(),
        async ({ count, chunk, ...options }, interruptAt, hasOldTimes) => {
          // The state of a producer with current timestamps outlives every retry.
          const canExpireInDoubt = options.faults.includes('state-expires') && options.faults.includes('lost-response');
          const json = hasOldTimes || canExpireInDoubt;
          const lines = json ? numbersTo(count).map((n) => JSON.stringify({ key: keyOf(n), value: String(n), time: 1 })) : keyed(count);
          const [log, stop] = [new FaultyLog({ ...HEALTHY, ...options }), new AbortController()];
          let requests = 0;
          log.onRequest = () => (requests++ === interruptAt ? stop.abort() : undefined);
          const report = await produce(log, chunksOf(lines, chunk), { json }, stop.signal);
          if (report.failures.length > 0) {
            const { message } = await produceError(TOPIC, { ...report, unwritten: [], unknown: [] }, stop.signal.aborted);
            if (/has lost|was deleted/.test(message)) {
              expect(options.faults).toContain(message.includes('has lost') ? 'truncation' : 'recreation');
              return;
            }
            const stored = log.values().flat().map(Number);
            const missing = numbersTo(count).filter(
              (line) => has(report.unwritten, line) || (has(report.unknown, line) && !stored.includes(line)),
            );
            log.repair();
            expect((await produce(log, chunksOf(lines, chunk), { json, lines: rangesOf(missing) })).failures).toEqual([]);
          }
          expect(log.values()).toEqual(byPartition(numbersTo(count)));
        },
      ),
      { seed: 47, numRuns: IS_FULL_RUN ? 1000 : 250 },
    ));

  it('continues with a new producer id after its state has expired', async () => {
    const log = new FaultyLog({ ...HEALTHY, requiresState: true, faults: ['none', 'state-expires'] });
    expect((await produce(log, chunksOf(keyed(3), 1), { partition: 0 })).failures).toEqual([]);
    expect(log.values()[0]).toEqual(['1', '2', '3']);
  });

  it('reports a duplicate if the high watermark hid the first attempt and the producer state expired', async () => {
    const log = new FaultyLog({ ...HEALTHY, faults: ['lost-response', 'state-expires'] });
    const lagging = vi.spyOn(log.admin, 'listOffsets').mockResolvedValue(new Map([[`${TOPIC}/0`, { ok: true, value: 0 }]]));
    let requests = 0;
    log.onRequest = () => (++requests === 2 ? lagging.mockRestore() : undefined);
    const report = await produce(log, chunksOf([JSON.stringify({ value: '1', time: 1 })], 1), { json: true, partition: 0 });
    expect(log.values()[0]).toEqual(['1', '1']);
    expect(report.failures).toMatchObject([{ message: expect.stringContaining('twice') as unknown }]);
  });

  it.each([
    [300, 'it is too large for partition'],
    [500, 'but max.message.bytes is 400'],
  ])('writes no later line than one of %i bytes', async (bytes, reason) => {
    const log = new FaultyLog({ ...HEALTHY, maxBatchBytes: 340 });
    const error = await produceError(TOPIC, await produce(log, chunksOf(keyed(40).with(20, `k:${'x'.repeat(bytes)}`), 40)), false);
    expect([error.code, error.message, error.todo.join()]).toEqual([
      'TOPIC_FAILED',
      expect.stringMatching(`^Cannot use line 21: .*${reason}`),
      expect.stringContaining('tail -n +21'),
    ]);
    expect(log.values()).toEqual(byPartition(numbersTo(20)));
  });

  it('sends a line without waiting for the next', async () => {
    const [log, input] = [new FaultyLog(HEALTHY), new PassThrough()];
    log.onRequest = () => void input.end();
    input.write('k:1\n');
    expect((await produce(log, input)).acknowledged).toBe(1);
  });

  it('spreads records without a key evenly', async () => {
    const log = new FaultyLog(HEALTHY);
    await produce(log, chunksOf(keyed(90), 90), { keySeparator: null });
    expect(log.values().map(({ length }) => length)).toEqual([30, 30, 30]);
  });

  it('reads only a bounded amount ahead of the writes', async () => {
    const log = new FaultyLog({ ...HEALTHY, faults: ['outage'] });
    let chunks = 0;
    async function* endless(): AsyncGenerator<Buffer> {
      for (; ; chunks += 1) yield await Promise.resolve(Buffer.from('k:v\n'.repeat(1000)));
    }
    await produce(log, endless());
    await nextTurn();
    expect(chunks).toBeLessThan(50);
  });

  it('wraps the sequence number as Kafka does', () => {
    const batch = setProducer(buildBatch([{ offset: 0, time: 0, content: Buffer.of(1, 1, 0) }]), 7, 2 ** 31 + 4);
    expect(batch.readInt32BE(AT.count - 4)).toBe(4);
  });
});

describe('the error of topics produce', () => {
  const REPORT = { acknowledged: 5, failures: [new Error('no leader')], unwritten: [], unknown: [], unknownPartitions: [] };

  it('names the lines with an unknown outcome, and both ways to resume', async () => {
    const lines = { unwritten: await parseLinesFlag('7,10-'), unknown: await parseLinesFlag('5-6'), unknownPartitions: [2] };
    const { message, todo } = await produceError(TOPIC, { ...REPORT, ...lines }, false);
    expect(message).toContain('Lines 5-6 were sent without an acknowledgement');
    expect(todo.map((line) => line.replace(/.* --/, '--'))).toEqual(['--partition 2', '--lines 7,10-', '--lines 5-7,10-']);
  });

  it('puts a long list of lines in a file that --lines reads', async () => {
    const unwritten = rangesOf(numbersTo(500).map((n) => 2 * n));
    const [, file = ''] = /--lines @(.*)$/.exec((await produceError(TOPIC, { ...REPORT, unwritten }, false)).todo.join()) ?? [];
    expect([await readFile(file, 'utf8'), await parseLinesFlag(`@${file}`)]).toEqual([`${formatRanges(unwritten)}\n`, unwritten]);
    await rm(dirname(file), { recursive: true });
  });

  it.each(['', '0', '5-3', '-4', '1,,2', 'a'])('refuses --lines "%s"', (flag) =>
    expect(parseLinesFlag(flag)).rejects.toMatchObject({ code: 'USAGE' }),
  );
});

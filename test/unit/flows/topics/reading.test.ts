// Reading forwards or backwards never skips or repeats a record, for any offset gaps and fetch size.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { noRecordsMessage } from '../../../../src/flows/topics/tail/notes.js';
import {
  containsText,
  readLastRecords,
  readOffsetRange,
  searchPartitionBackwards,
  type PartitionReader,
  type PartitionSearchState,
} from '../../../../src/flows/topics/tail/read-records.js';
import type { FetchedRecord } from '../../../../src/model/kafka-admin.js';
import { startOffsetOf } from '../../../../src/flows/topics/tail/start-offset.js';

const PARTITION = { topic: 't', partition: 0 };

/** A log with records at these offsets. Each fetch returns at most `atOnce` of them. A marker or an empty batch has the last offset. */
function readerOf(offsets: readonly number[], end: number, atOnce: number): PartitionReader {
  const fetch: PartitionReader['admin']['fetch'] = (_partition, from) => {
    const records = offsets
      .filter((offset) => offset >= from)
      .slice(0, atOnce)
      .map((offset): FetchedRecord => ({ offset, key: null, value: Buffer.from(String(offset)), time: null }));
    return Promise.resolve({ records, unreadable: [], next: Math.max(from, (records.at(-1)?.offset ?? end - 1) + 1), end });
  };
  return { admin: { fetch }, onUnreadable: () => undefined };
}

const logs = fc.record({
  offsets: fc.uniqueArray(fc.nat({ max: 60 }), { maxLength: 40 }).map((all) => all.toSorted((a, b) => a - b)),
  gap: fc.nat({ max: 3 }),
  atOnce: fc.integer({ min: 1, max: 9 }),
  count: fc.integer({ min: 1, max: 12 }),
  size: fc.integer({ min: 1, max: 20 }),
});

it('reads forwards up to the given end offset', () =>
  fc.assert(
    fc.property(logs, fc.nat({ max: 60 }), fc.nat({ max: 70 }), async ({ offsets, atOnce }, from, to) => {
      const offsetsRead: number[] = [];
      await readOffsetRange(
        readerOf(offsets, 61, atOnce),
        PARTITION,
        from,
        to,
        (records) => offsetsRead.push(...records.map(({ offset }) => offset)) >= 0,
      );
      expect(offsetsRead).toEqual(offsets.filter((offset) => offset >= from && offset < to));
    }),
    { seed: 821 },
  ));

it('searches backwards for the newest matching records', () =>
  fc.assert(
    fc.property(logs, async ({ offsets, gap, atOnce, count, size }) => {
      const end = (offsets.at(-1) ?? -1) + 1 + gap;
      const log: PartitionSearchState = { partition: PARTITION, first: 0, end, from: end, found: [] };
      const isEven = (offset: number): boolean => offset % 2 === 0;
      const search = {
        count,
        matches: ({ offset }: FetchedRecord) => isEven(offset),
        lineOf: (_: number, { offset }: FetchedRecord) => String(offset),
      };
      while (log.from > 0 && log.found.length < count) await searchPartitionBackwards(readerOf(offsets, end, atOnce), log, size, search);
      expect(log.found.map(({ line }) => Number(line))).toEqual(offsets.filter(isEven).slice(-count));
    }),
    { seed: 821 },
  ));

it('reads the last records despite gaps from transaction markers and compaction', () =>
  fc.assert(
    fc.property(logs, async ({ offsets, gap, atOnce, count }) => {
      const end = (offsets.at(-1) ?? -1) + 1 + gap;
      const search = { count, matches: () => true, lineOf: () => '' };
      const found = await readLastRecords(readerOf(offsets, end, atOnce), { partition: PARTITION, first: 0, end }, search);
      expect(found.map(({ offset }) => offset)).toEqual(offsets.slice(-count));
    }),
    { seed: 821 },
  ));

it('reports an unreadable batch and continues after it', async () => {
  const errors: string[] = [];
  const { admin } = readerOf([0, 3], 4, 1);
  const fetch: PartitionReader['admin']['fetch'] = async (partition, from, maxBytes) =>
    from === 1
      ? { records: [], unreadable: [{ offset: 2, reason: 'CRC mismatch' }], next: 3, end: 4 }
      : admin.fetch(partition, from, maxBytes);
  const offsetsRead: number[] = [];
  const reader = { admin: { fetch }, onUnreadable: (text: string) => void errors.push(text) };
  await readOffsetRange(reader, PARTITION, 0, 4, (records) => offsetsRead.push(...records.map(({ offset }) => offset)) >= 0);
  expect([offsetsRead, errors]).toEqual([[0, 3], ['t/0: could not read the batch ending at offset 2: CRC mismatch']]);
});

it('starts at the requested position, clamped to the log', () => {
  const ends = { first: 100, end: 200 };
  expect(startOffsetOf({ kind: 'first' }, ends)).toBe(100);
  expect(startOffsetOf({ kind: 'step', by: -30 }, ends)).toBe(170);
  expect(startOffsetOf({ kind: 'step', by: -300 }, ends)).toBe(100);
  expect(startOffsetOf({ kind: 'step', by: 5 }, ends)).toBe(105);
  expect(startOffsetOf({ kind: 'offset', offset: 250 }, ends)).toBe(200);
  expect(startOffsetOf({ kind: 'time', at: 0 }, ends, { earliest: 130, latest: 150 })).toBe(130);
  expect(startOffsetOf({ kind: 'time', at: 0 }, ends)).toBe(100);
});

it('calls a topic empty only if every partition was read', () => {
  expect(noRecordsMessage('t', { read: 3, whole: true })).toBe('Topic t is empty.');
  expect(noRecordsMessage('t', { read: 2, whole: false })).toBe('The other partitions of t are empty.');
  expect(noRecordsMessage('t', { read: 0, whole: false })).toBe('Could not determine whether t has records.');
});

it('matches a header by its key, its value, or both as they are printed', () => {
  const record = { offset: 0, time: null, key: null, value: null, headers: [{ key: 'trace', value: Buffer.from('a1') }] };
  expect(['race', 'a1', 'trace=a1', 'tracea1', 'b2'].map((text) => containsText(text)(record))).toEqual([true, true, true, false, false]);
});

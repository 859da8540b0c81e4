// Scans of randomly damaged segments, which are served as a broker serves them: by index and length fields, without a CRC check.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { probeReplica, scanReplica } from '../../../../../src/kafka/live/corruption/scan.js';
import type { ReplicaChunk, ReplicaReader } from '../../../../../src/model/corruption.js';
import { buildBatch, encodeContent } from '../../../../../src/wire/kafka-4/batch-builder.js';
import { AT } from '../../../../../src/wire/kafka-4/raw-batch.js';
import { FUZZ_SEED, RUN_FACTOR } from '../../../../support/fuzz/fuzz-limits.js';

const RECORDS = 3;
const PER_SEGMENT = 4;
const BATCHES = 12;
const END = BATCHES * RECORDS;
const RUNS = { seed: FUZZ_SEED, numRuns: 300 * RUN_FACTOR };
const content = encodeContent({ key: null, value: Buffer.from('value') });
const batchAt = (index: number): Buffer =>
  buildBatch(Array.from({ length: RECORDS }, (_, i) => ({ offset: index * RECORDS + i, time: 1, content })));
const SIZE = batchAt(0).length;
const EMPTY = Buffer.alloc(0);

/** @param change returns what is on disk in place of a batch. @param limit the broker's fetch.max.bytes */
function replicaOf(change: (batch: Buffer, index: number) => Buffer = (batch) => batch, limit = Infinity): ReplicaReader {
  const stored = Array.from({ length: BATCHES }, (_, i) => change(batchAt(i), i));
  const serve = (index: number, maxBytes: number): ReplicaChunk => {
    if (index < 0) return { kind: 'out-of-range' };
    if (index >= BATCHES) return { kind: 'bytes', bytes: EMPTY, highWatermark: END };
    const nextSegment = index - (index % PER_SEGMENT) + PER_SEGMENT;
    const rest = Buffer.concat(stored.slice(index, nextSegment));
    const size = rest.length <= AT.crc ? Infinity : 12 + rest.readInt32BE(AT.length);
    if (size < 26) return { kind: 'corrupt' };
    if (size > rest.length) return serve(nextSegment, maxBytes);
    return { kind: 'bytes', bytes: rest.subarray(0, Math.max(size, Math.min(limit, maxBytes))), highWatermark: END };
  };
  return {
    bounds: () => Promise.resolve({ from: 0, to: END }),
    read: (offset, maxBytes) => Promise.resolve(serve(Math.floor(offset / RECORDS), maxBytes)),
  };
}

const anyBatch = fc.nat(BATCHES - 1);
const anyLimit = fc.integer({ min: SIZE + 12, max: 6 * SIZE });
const rangeOf = (index: number, batches = 1) => ({ from: index * RECORDS, to: (index + batches) * RECORDS });
const flipped = (batch: Buffer, at: number, bit: number): Buffer => batch.fill(batch.readUInt8(at) ^ (1 << bit), at, at + 1);

it('passes a compacted replica, whatever its gaps and the size of the responses', () =>
  fc.assert(
    fc.property(fc.array(fc.nat(BATCHES - 2)), anyLimit, async (removed, limit) => {
      const reader = replicaOf((batch, i) => (removed.includes(i) ? EMPTY : batch), limit);
      expect(await scanReplica({ reader, peers: [] })).toEqual({ unreadable: [], end: END });
    }),
    RUNS,
  ));

it('names exactly the batch with a flipped bit in its length or content, and a probe finds it again', () =>
  fc.assert(
    fc.property(
      anyBatch,
      fc.oneof(fc.integer({ min: AT.length, max: AT.epoch - 1 }), fc.integer({ min: AT.magic, max: SIZE - 1 })),
      fc.nat(7),
      anyLimit,
      async (index, at, bit, limit) => {
        const subject = { reader: replicaOf((batch, i) => (i === index ? flipped(batch, at, bit) : batch), limit), peers: [] };
        expect((await scanReplica(subject)).unreadable).toEqual([rangeOf(index)]);
        expect(await probeReplica(subject, index * RECORDS)).toEqual(rangeOf(index));
      },
    ),
    RUNS,
  ));

it('notices a flipped bit in a base offset, which no CRC covers', () =>
  fc.assert(
    fc.property(anyBatch, fc.oneof(fc.nat(7), fc.constant(7)), fc.nat(7), async (index, at, bit) => {
      const reader = replicaOf((batch, i) => (i === index ? flipped(batch, at, bit) : batch));
      expect((await scanReplica({ reader, peers: [replicaOf()] })).unreadable).not.toEqual([]);
    }),
    RUNS,
  ));

it('reports separate stretches of zeros', async () => {
  const reader = replicaOf((batch, i) => ([1, 2, 9].includes(i) ? batch.fill(0) : batch));
  expect((await scanReplica({ reader, peers: [] })).unreadable).toEqual([rangeOf(1, 2), rangeOf(9)]);
});

it('reports an emptied segment only if another replica has its records', async () => {
  const reader = replicaOf((batch, i) => (i >= 4 && i < 8 ? EMPTY : batch));
  expect((await scanReplica({ reader, peers: [replicaOf()] })).unreadable).toEqual([rangeOf(4, 4)]);
  expect((await scanReplica({ reader, peers: [reader] })).unreadable).toEqual([]);
});

it('goes on after retention has overtaken it, but passes no replica that it could not read', async () => {
  const intact = replicaOf();
  const starts = [0, 12];
  const reader: ReplicaReader = {
    bounds: () => Promise.resolve({ from: starts.shift() ?? 0, to: END }),
    read: (offset, maxBytes) => intact.read(offset < 12 ? -1 : offset, maxBytes),
  };
  expect(await scanReplica({ reader, peers: [] })).toEqual({ unreadable: [], end: END });
  await expect(scanReplica({ reader, peers: [] })).rejects.toThrow('truncated');
});

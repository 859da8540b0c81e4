// Tests the comparison of two logs against their known differences, and the checksums that it relies on.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compareKeys } from '../../../src/features/mirror/model/compare/keys.js';
import { compareRecords, type Reading } from '../../../src/features/mirror/model/compare/records.js';
import type { PartitionSnapshot } from '../../../src/features/mirror/model/compare/snapshot.js';
import { formatComparisons, parseComparisons } from '../../../src/features/mirror/model/record.js';
import { digestOf, positionChecksumOf, takeoverDigestOf } from '../../../src/features/mirror/flows/member/digest.js';
import { SimulatedCluster } from '../../mirror-model/cluster.js';
import { ORDERS } from '../../mirror-model/fixtures.js';
import { liveKeysOf, marker, type Entry } from '../../mirror-model/log.js';

const WHOLE: Reading = { allowance: Infinity, isExpired: () => false, onRead: () => undefined };
const SEEDED = { seed: 1, numRuns: 200 };

/** @param inFlight how many of the primary's last records may or may not be copied */
function snapshotOf(originals: readonly Entry[], copies: readonly Entry[], inFlight = 0): PartitionSnapshot {
  const rangeOf = (entries: readonly Entry[]) => {
    const cluster = new SimulatedCluster('any');
    cluster.createTopic(ORDERS.topic, 1);
    cluster.log(ORDERS).push(...entries);
    return { member: cluster.member(() => undefined), first: 0, end: entries.length };
  };
  const primary = rangeOf(originals);
  const standby = rangeOf(copies.flatMap((one, i) => (i % 3 === 0 ? [one, marker()] : [one])));
  return {
    ...ORDERS,
    primary: { ...primary, end: primary.end - inFlight },
    standby,
    inFlightEnd: primary.end,
    stable: primary.end,
    position: undefined,
  };
}

const distinct = (count: number, from = 0): readonly Entry[] =>
  Array.from({ length: count }, (_, i) => ({ id: from + i, value: 0, time: from + i, state: 'committed' }));

describe('compareRecords', () => {
  it('finds equal logs equal, however many records look alike or were in flight', () =>
    fc.assert(
      fc.property(fc.array(fc.nat(1), { maxLength: 150, size: 'max' }), fc.nat(40), fc.nat(), async (values, inFlight, copied) => {
        const all = values.map((value, id): Entry => ({ id, value, time: Math.floor(id / 25), state: 'committed' }));
        const flying = Math.min(inFlight, all.length);
        const copies = all.slice(0, all.length - (copied % (flying + 1)));
        expect(await compareRecords(snapshotOf(all, copies, flying), WHOLE)).toBe('equal');
      }),
      SEEDED,
    ));

  it('counts the records that are missing or added anywhere', () =>
    fc.assert(
      fc.property(fc.nat(120), fc.nat(120), fc.nat(30), fc.nat(30), async (length, at, removed, added) => {
        const all = distinct(length);
        const copies = all.toSpliced(at, removed, ...distinct(added, 1000));
        const lacking = all.length + added - copies.length;
        const outcome = await compareRecords(snapshotOf(all, copies), WHOLE);
        if (lacking + added === 0) expect(outcome).toBe('equal');
        else expect(outcome).toMatchObject({ lacking, extra: added });
      }),
      SEEDED,
    ));

  it('finds records in another order, and ignores expired ones only at the start', async () => {
    const all = distinct(50);
    const isExpired: Reading['isExpired'] = ({ time }) => time < 30;
    const compare = (copies: readonly Entry[]) => compareRecords(snapshotOf(all, copies), { ...WHOLE, isExpired });
    expect(await compare([...all.slice(25), ...all.slice(0, 25)])).toMatchObject({ lacking: 0, extra: 0 });
    expect(await compare(all.slice(20))).toBe('equal');
    expect(await compare(all.slice(35))).toMatchObject({ lacking: 5, isAtStart: true });
    expect(await compare(all.toSpliced(10, 5))).toMatchObject({ lacking: 5, isAtStart: false });
  });
});

describe('compareKeys', () => {
  const writes = fc.array(fc.record({ key: fc.nat(40), isTombstone: fc.boolean(), isCopied: fc.nat(30).map(Boolean) }), {
    maxLength: 120,
    size: 'max',
  });

  it.each([1_000_000, 8])('agrees with the live keys, with memory for %i keys', (maxKeys) =>
    fc.assert(
      fc.property(writes, fc.nat(120), async (written, cleaned) => {
        const all = written.map((one, id): Entry & typeof one => ({ ...one, id, value: 0, time: id, state: 'committed' }));
        const live = liveKeysOf(all);
        const compacted = all.filter(({ id, key }) => id >= cleaned || live.get(key) === id);
        const copies = all.filter(({ isCopied }) => isCopied);
        const copied = liveKeysOf(copies);
        const lacking = [...live].filter(([key, id]) => copied.get(key) !== id).length;
        const extra = [...copied.keys()].filter((key) => !live.has(key)).length;
        const outcome = await compareKeys(snapshotOf(compacted, copies), WHOLE, maxKeys);
        if (lacking + extra === 0) expect(outcome).toBe('equal');
        else expect(outcome).toMatchObject({ lacking, extra });
      }),
      { ...SEEDED, numRuns: 100 },
    ),
  );
});

describe('digestOf', () => {
  const bytes = fc.option(fc.uint8Array({ maxLength: 2, max: 2 }).map((array) => Buffer.from(array)));
  const record = fc.record({
    key: bytes,
    value: bytes,
    time: fc.nat(2),
    headers: fc.array(fc.record({ key: fc.constantFrom('', 'a'), value: bytes }), { maxLength: 2 }),
  });

  it('differs if the key, the value, a header or the timestamp does', async () => {
    const records = new Map(
      (await fc.sample(record, { seed: 1, numRuns: 3000 })).map((one) => [JSON.stringify(one), digestOf({ ...one, offset: 0 }).digest]),
    );
    expect(new Set(records.values()).size).toBe(records.size);
    expect([...records.values()].every((digest) => Number.isSafeInteger(digest) && digest > 0)).toBe(true);
  });

  it('keeps the checksum that the records of 0.6.0 have', () =>
    // printf '1 1 kv' | sha256sum
    expect(takeoverDigestOf({ key: Buffer.from('k'), value: Buffer.from('v') }).toString(16)).toBe('c16b06a28a3e'));
});

// zlib's CRC-32 of "123456789" is 0xcbf43926. test/cluster/mirror-truncation.test.ts has the mirror compare such checksums.
it.each([
  ['1234', '56789', 2 ** 40 + 1, 2 ** 40 + 0xcbf43927],
  [null, '123456789', null, -0xcbf43927],
  ['', null, 7, 7],
  ['a', 'b', 1.8e18, null],
])('gives key %s, value %s and timestamp %s the checksum of a position: %s', (key, value, time, expected) => {
  const bytesOf = (text: string | null): Buffer | null => (text === null ? null : Buffer.from(text));
  expect(positionChecksumOf({ key: bytesOf(key), value: bytesOf(value), time })).toBe(expected);
});

it('reads the latest comparison of each topic from any host, and ignores damaged files', () =>
  fc.assert(
    fc.property(fc.string(), (damaged) => {
      const saved = (at: number) => ({ id: 'a', peerId: 'b', at, settled: ['unwatched'], difference: null });
      expect(parseComparisons([formatComparisons([saved(2)]), damaged, formatComparisons([saved(1)])])).toEqual([saved(2)]);
    }),
    SEEDED,
  ));

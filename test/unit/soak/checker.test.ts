// The soak's checker names each kind of anomaly, and finds a secret in each of its spellings.
import { generateKeyPairSync } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Canaries } from '../../soak/canaries.js';
import {
  checkHistory,
  checkMirroredLog,
  checkMovedGroup,
  checkRestore,
  type Anomaly,
  type ClientEvent,
  type NumberedRecord,
} from '../../soak/checker.js';
import { describeStep } from '../../soak/run.js';
import { FAULT_NAMES, OPERATION_NAMES, scheduleOf, type Step } from '../../soak/schedule.js';
import { PAIR_OPERATION_NAMES, pairStepsOf } from '../../soak/standby/schedule.js';

/** A log with these record numbers in each partition. */
const logOf = (...partitions: readonly (readonly number[])[]): readonly NumberedRecord[] =>
  partitions.flatMap((numbers, partition) => numbers.map((number, offset) => ({ partition, offset, number })));
const events = (kind: ClientEvent['kind'], records: readonly NumberedRecord[]): readonly ClientEvent[] =>
  records.map((record) => ({ kind, ...record }));
const acknowledgedAndConsumed = (log: readonly NumberedRecord[]): readonly ClientEvent[] => [
  ...events('acknowledged', log),
  ...events('consumed', log),
];
const numbersByKind = (anomalies: readonly Anomaly[]): Record<string, readonly number[]> =>
  Object.fromEntries(anomalies.map(({ kind, records }) => [kind, records.map(({ number }) => number)]));

const LOG = logOf([0, 2, 4], [1, 3, 5]);

describe('the checker of the client history', () => {
  it('accepts a log that has every acknowledged record once and in order', () => {
    expect(checkHistory(acknowledgedAndConsumed(LOG), LOG)).toEqual([]);
  });

  it('reports a truncated partition, also if later records have reused its offsets', () => {
    const log = logOf([0, 6, 8], [1, 3, 5]);
    const history = [...acknowledgedAndConsumed(LOG), ...acknowledgedAndConsumed(log.slice(1, 3))];
    expect(numbersByKind(checkHistory(history, log))).toEqual({ lost: [2, 4], vanished: [2, 4] });
  });

  it('reports a record that was written twice', () => {
    const log = logOf([0, 2, 4, 2], [1, 3, 5]);
    const history = [...events('acknowledged', LOG), ...events('consumed', log)];
    expect(numbersByKind(checkHistory(history, log))).toEqual({ duplicated: [2] });
  });

  it('reports records that were overtaken within their partition', () => {
    const log = logOf([4, 0, 2], [1, 3, 5]);
    expect(numbersByKind(checkHistory(acknowledgedAndConsumed(log), log))).toEqual({ reordered: [0, 2] });
  });

  it('tells a failed send that was written from a record that nobody sent', () => {
    const history = [...events('acknowledged', LOG.slice(0, 4)), ...events('failed', LOG.slice(4, 5)), ...events('consumed', LOG)];
    expect(numbersByKind(checkHistory(history, LOG))).toEqual({ failed: [3], unexpected: [5] });
  });

  it('reports records that the group skipped', () => {
    const history = [...events('acknowledged', LOG), ...events('consumed', LOG.slice(1))];
    expect(numbersByKind(checkHistory(history, LOG))).toEqual({ skipped: [0] });
  });

  it('allows redelivery from the committed offset on, but not before it', () => {
    const commit: ClientEvent = { kind: 'committed', partition: 0, offset: 1, number: -1 };
    const history = [...acknowledgedAndConsumed(LOG), commit, ...events('consumed', LOG)];
    expect(numbersByKind(checkHistory(history, LOG))).toEqual({ replayed: [0] });
  });
});

describe('the checker of a pair', () => {
  const withMarkers = (log: readonly NumberedRecord[]): readonly NumberedRecord[] =>
    log.map((record) => ({ ...record, offset: 2 * record.offset + 1 }));
  const commit = (offset: number): ClientEvent => ({ kind: 'committed', partition: 0, offset, number: -1 });

  it('accepts other offsets in the copy', () => {
    expect(checkMirroredLog([acknowledgedAndConsumed(LOG)], withMarkers(LOG), LOG)).toEqual([]);
  });

  it.each([
    ['a gap', logOf([0, 4], [1, 3, 5]), { lost: [2], vanished: [2] }],
    ['a duplicate', logOf([0, 2, 4, 2], [1, 3, 5]), { duplicated: [2] }],
    ['a different order', logOf([0, 4, 2], [1, 3, 5]), { reordered: [2] }],
    ['another partition', logOf([0, 2], [1, 3, 4, 5]), { lost: [4], vanished: [4], skipped: [4], unmirrored: [4] }],
  ])('reports %s in the copy', (_name, copy, expected) => {
    expect(numbersByKind(checkMirroredLog([acknowledgedAndConsumed(LOG)], withMarkers(copy), LOG))).toEqual(expected);
  });

  it('accepts a blocked send in both logs or in neither, but not in one', () => {
    const shorter = LOG.slice(0, -1);
    const blocked = [...acknowledgedAndConsumed(shorter), ...events('blocked', LOG.slice(-1))];
    const sessions = [blocked, events('consumed', LOG.slice(-1))];
    expect([checkMirroredLog([blocked], shorter, shorter), checkMirroredLog(sessions, LOG, LOG)]).toEqual([[], []]);
    expect(numbersByKind(checkMirroredLog(sessions, LOG, shorter))).toEqual({ unmirrored: [5] });
  });

  it('reports a record that the group reads again after a failover, unless it had not committed it', () => {
    const log = logOf([0, 1, 2, 3]);
    const before = [...events('consumed', log.slice(0, 3)), commit(2)];
    const after = (from: number): readonly ClientEvent[] => events('consumed', withMarkers(log).slice(from));
    expect(checkMovedGroup([before, after(2)])).toEqual([]);
    expect(numbersByKind(checkMovedGroup([before, after(1)]))).toEqual({ repeated: [1] });
  });

  it('does not compare an offset with one that was committed on the other cluster', () => {
    const log = logOf([0, 1, 2]);
    expect(checkMovedGroup([[...events('consumed', withMarkers(log).slice(0, 2)), commit(4)], events('consumed', log.slice(2))])).toEqual(
      [],
    );
  });
});

describe('the checker of the restore', () => {
  it('ignores offsets', () => {
    const withGaps = LOG.map((record) => ({ ...record, offset: 2 * record.offset }));
    expect(checkRestore(withGaps, LOG)).toEqual([]);
  });

  it.each([
    ['a missing tail', logOf([0, 2], [1, 3, 5]), { unrestored: [4] }],
    ['a missing partition', logOf([0, 2, 4]), { unrestored: [1, 3, 5] }],
    ['a duplicate', logOf([0, 2, 4, 4], [1, 3, 5]), { invented: [4] }],
    ['a different order', logOf([0, 4, 2], [1, 3, 5]), { unrestored: [2, 4], invented: [4, 2] }],
  ])('reports %s', (_name, restored, expected) => {
    expect(numbersByKind(checkRestore(LOG, restored))).toEqual(expected);
  });
});

describe('the search for secrets', () => {
  it.each(['', 'a', 'ab'])('finds a password as text, hex and base64 after the prefix "%s"', (prefix) => {
    const canaries = new Canaries();
    const text = Buffer.from(`${prefix}${canaries.create('password')} and more`);
    for (const encoding of ['utf8', 'hex', 'base64'] as const) {
      expect(canaries.foundIn(Buffer.from(text.toString(encoding))), encoding).toEqual(['password']);
    }
  });

  it.each([
    ['EC', () => generateKeyPairSync('ec', { namedCurve: 'P-256' })],
    ['RSA', () => generateKeyPairSync('rsa', { modulusLength: 1024 })],
  ])('finds an %s private key in JSON, but not its public key', (_type, generate) => {
    const { privateKey, publicKey } = generate();
    const pem = privateKey.export({ type: 'pkcs8', format: 'pem' });
    const canaries = new Canaries();
    canaries.addPrivateKeys('key', pem);
    expect(canaries.foundIn(Buffer.from(JSON.stringify({ pem })))).toEqual(['key']);
    expect(canaries.foundIn(Buffer.from(publicKey.export({ type: 'spki', format: 'pem' })))).toEqual([]);
  });

  it('looks into subdirectories and gzip archives', () => {
    const dir = mkdtempSync(join(tmpdir(), 'fams-canaries-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const canaries = new Canaries();
    mkdirSync(join(dir, 'sub'));
    writeFileSync(join(dir, 'clean.log'), 'nothing');
    writeFileSync(join(dir, 'sub', 'diag.tar.gz'), gzipSync(canaries.create('password').repeat(10)));
    expect(canaries.search(dir)).toEqual({ files: 2, leaks: ['password in sub/diag.tar.gz'] });
  });
});

describe('the schedule', () => {
  const firstSteps = (seed: number): readonly Step[] => {
    const { steps } = scheduleOf({ seed, operations: OPERATION_NAMES, faults: FAULT_NAMES });
    return OPERATION_NAMES.map(() => steps.next().value);
  };

  it('depends only on the seed', () => {
    expect(firstSteps(1).map(describeStep)).toEqual(firstSteps(1).map(describeStep));
    expect(firstSteps(1).map(describeStep)).not.toEqual(firstSteps(2).map(describeStep));
  });

  it('has failovers in both directions, and every other operation on each cluster, in the first ten steps of a pair', () => {
    const steps = pairStepsOf({ seed: 1, operations: PAIR_OPERATION_NAMES, faults: FAULT_NAMES });
    const operations = Array.from({ length: 10 }, () => steps.next().value.operation);
    const sidesOf = (...names: readonly string[]): readonly string[] =>
      operations.filter(({ name }) => names.includes(name)).map(({ commands }) => commands.at(-1)?.side ?? '');
    expect(sidesOf('failover', 'killed-failover')).toEqual(['west', 'east', 'west', 'east']);
    for (const name of ['release', 'ca-rotation', 'replace']) expect(sidesOf(name).toSorted(), name).toEqual(['east', 'west']);
  });

  it('has every operation and every fault before it repeats an operation', () => {
    expect(new Set(firstSteps(1).map(({ operation }) => operation.name))).toEqual(new Set(OPERATION_NAMES));
    expect(new Set(firstSteps(1).map(({ fault }) => fault.name))).toEqual(new Set(FAULT_NAMES));
  });
});

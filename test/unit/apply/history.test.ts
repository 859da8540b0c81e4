// The cluster history, with local directories standing in for hosts.
// @module-tag linux
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { recordRun, type RunStartRecord, type RunEndRecord } from '../../../src/apply/history.js';
import { parseHistory, type HistoryLine } from '../../../src/apply/history-lines.js';
import type { MetadataSnapshot } from '../../../src/kafka/metadata-diff.js';
import { currentProcessAsLockHolder } from '../../../src/apply/lock/holder.js';
import type { LockHost } from '../../../src/apply/lock.js';
import { SHELLS, TestHost } from '../../support/fakes/test-shells.js';

const LONG = 60_000;
const made: TestHost[] = [];
afterEach(() => {
  for (const host of made.splice(0)) host.remove();
});

const time = (minute: number): string => new Date(Date.UTC(2026, 11, 20, 9, minute)).toISOString();
const RETENTION = { of: 'topic orders', what: 'retention.ms', from: '1000', to: '2000', hosts: [] };

describe.each(SHELLS)('%s', (shell) => {
  const hosts = (count: number): readonly TestHost[] => {
    const some = Array.from({ length: count }, () => new TestHost(shell));
    made.push(...some);
    return some;
  };
  const lockHostsOf = (of: readonly TestHost[]): readonly LockHost[] =>
    of.map((host, i) => ({ session: host.session(`h${i + 1}`), base: host.base }));
  const file = (host: TestHost): string => join(host.base, 'history', 'runs.jsonl');
  const linesOf = (host: TestHost): readonly HistoryLine[] => parseHistory(readFileSync(file(host), 'utf8'));
  const runStart = async (minute: number, snapshotOf: MetadataSnapshot | null = null): Promise<RunStartRecord> => ({
    holder: { ...(await currentProcessAsLockHolder('provision')), user: 'anna' },
    command: 'provision',
    at: time(minute),
    changes: [RETENTION],
    snapshot: snapshotOf,
  });
  const runEnd = (minute: number): RunEndRecord => ({
    at: time(minute),
    outcome: 'done',
    error: null,
    changes: [RETENTION],
    snapshot: null,
  });

  test('records only the start of a killed run, and the start and end of the next run', { timeout: LONG }, async () => {
    const three = hosts(3);
    await recordRun(lockHostsOf(three), await runStart(1));
    await (await recordRun(lockHostsOf(three), await runStart(2))).end(runEnd(3));
    for (const host of three) {
      expect(linesOf(host).map(({ kind, at }) => [kind, at])).toEqual([
        ['begin', time(1)],
        ['begin', time(2)],
        ['end', time(3)],
      ]);
      expect(linesOf(host)[0]).toMatchObject({ user: 'anna', command: 'provision', changes: [RETENTION], more: 0 });
    }
  });

  test('copies the history to a host that is new or was offline', { timeout: LONG }, async () => {
    const three = hosts(3);
    const two = three.slice(0, 2);
    await (await recordRun(lockHostsOf(two), await runStart(1))).end(runEnd(2));
    await (await recordRun(lockHostsOf(three), await runStart(3))).end(runEnd(4));
    const [first = '', ...others] = three.map((host) => readFileSync(file(host), 'utf8'));
    expect(parseHistory(first)).toHaveLength(4);
    expect(others).toEqual([first, first]);
  });

  test('does not recreate the directory that destroy removed when the run ends', { timeout: LONG }, async () => {
    const [one] = hosts(1);
    if (one === undefined) throw new Error('no host');
    const recorded = await recordRun(lockHostsOf([one]), await runStart(1));
    rmSync(one.base, { recursive: true });
    await recorded.end(runEnd(2));
    expect(existsSync(one.base)).toBe(false);
  });

  test('drops the oldest lines beyond 1 MB and tolerates a corrupt line', { timeout: LONG }, async () => {
    const [one] = hosts(1);
    if (one === undefined) throw new Error('no host');
    await (await recordRun(lockHostsOf([one]), await runStart(1))).end(runEnd(2));
    const content = readFileSync(file(one), 'utf8');
    writeFileSync(file(one), `${content.repeat(Math.ceil(1_000_000 / content.length) + 1)}{"format":1,"id\n`);
    await recordRun(lockHostsOf([one]), await runStart(5));
    const text = readFileSync(file(one), 'utf8');
    expect(text.length).toBeLessThan(1_001_000);
    expect(text).toMatch(/^\{"format":1/);
    expect(linesOf(one).at(-1)).toMatchObject({ kind: 'begin', at: time(5) });
  });

  test('records external changes between two runs with the second run', { timeout: LONG }, async () => {
    const [one] = hosts(1);
    if (one === undefined) throw new Error('no host');
    const snapshotOf = (minute: number, retention: string): MetadataSnapshot => ({
      format: 1,
      at: time(minute),
      controller: null,
      brokers: [],
      topics: [
        {
          name: 'orders',
          created: 1,
          assigned: 1,
          configured: Date.parse(time(minute)),
          config: { 'retention.ms': retention },
          replicas: [[1]],
        },
      ],
    });
    await (await recordRun(lockHostsOf([one]), await runStart(1, snapshotOf(0, '1')))).end({ ...runEnd(2), snapshot: snapshotOf(1, '2') });
    await (await recordRun(lockHostsOf([one]), await runStart(9, snapshotOf(7, '3')))).end(runEnd(10));
    expect(linesOf(one).filter(({ kind }) => kind === 'found')).toMatchObject([
      { at: time(7), changes: [{ of: 'topic orders', what: 'retention.ms', from: '2', to: '3' }] },
    ]);
  });

  test('reports a host that cannot write its history without failing the run', { timeout: LONG }, async () => {
    const [one] = hosts(1);
    if (one === undefined) throw new Error('no host');
    writeFileSync(join(one.home, '.fams-ops'), 'a file');
    const recorded = await recordRun(lockHostsOf([one]), await runStart(1));
    expect([...recorded.failures]).toEqual([['h1', expect.stringMatching(/directory/i)]]);
    await recorded.end(runEnd(2));
  });
});

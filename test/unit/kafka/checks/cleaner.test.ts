// Parsing the output of log-cleaner.sh, and the kafka.cleaner check.
import { describe, expect, it } from 'vitest';
import { kafkaCleaner } from '../../../../src/kafka/checks/cleaner.js';
import { parseLogCleanerState } from '../../../../src/kafka/live/log-cleaner.js';
import type { LogCleanerStatus } from '../../../../src/model/observed.js';
import { healthy, read, reportsOf, resolvedCluster, withHost } from '../../../support/fixtures/evidence.js';

const thread = (event: string, id = 0): string => `2026-01-31 10:00:00,1 INFO  LogCleaner [x] [kafka-log-cleaner-thread-${id}], ${event} `;
const CLEANING = '2026-01-31 10:00:00,1 INFO  LogCleaner [x] Cleaner 0: Beginning cleaning of log a.b-12.';
const KEYLESS = 'java.lang.IllegalArgumentException: requirement failed';
const DIED = [thread('Starting'), CLEANING, thread('Error due to'), KEYLESS];

describe('the log cleaner state', () => {
  const of = (...lines: readonly string[]): LogCleanerStatus => parseLogCleanerState([...lines, ''].join('\n'));

  it('is alive when its thread exists', () => {
    expect(of('alive 1')).toEqual({ state: 'alive', partition: null, reason: '' });
  });

  it('is dead without a thread, with the last error if one was logged', () => {
    expect(of('alive 0', 'log readable', ...DIED)).toEqual({ state: 'dead', partition: 'a.b-12', reason: KEYLESS });
    expect(of('alive 0')).toEqual({ state: 'dead', partition: null, reason: '' });
  });

  it('is dead when one of two threads failed, unless it has restarted since', () => {
    expect(of('alive 1', 'log readable', thread('Starting', 1), ...DIED)).toMatchObject({ state: 'dead' });
    expect(of('alive 1', 'log readable', ...DIED, thread('Starting'))).toMatchObject({ state: 'alive' });
  });

  it('comes from the log when thread names are unavailable', () => {
    expect(of('alive unknown', 'log readable', ...DIED)).toMatchObject({ state: 'dead' });
    expect(of('alive unknown', 'log readable', thread('Starting'))).toMatchObject({ state: 'alive' });
    expect(of('alive unknown')).toMatchObject({ state: 'unknown' });
  });
});

describe('kafka.cleaner', () => {
  const resolved = resolvedCluster();
  const judge = (cleaner: LogCleanerStatus | null) =>
    reportsOf(kafkaCleaner, withHost(healthy(resolved), 'logCleaner', 'n2', read(cleaner)), resolved).find(
      ({ target }) => target === 'n2/kafka',
    );
  const dead = (partition: string, reason = KEYLESS): LogCleanerStatus => ({ state: 'dead', partition, reason });

  it('is critical for a dead cleaner and names the topic to fix', () => {
    expect(judge(dead('t-0'))).toMatchObject({
      status: 'crit',
      message: 'the log cleaner died on topic t: a record has no key; compaction has stopped',
      fix: 'Set cleanup.policy: delete for t under topics: in the inventory, run "fams-ops provision", then run "fams-ops restart kafka".',
    });
    expect(judge(dead('stranger-0'))?.fix).toContain('--alter --topic stranger --config cleanup.policy=delete"');
    const full = judge(
      dead('t-0', 'java.lang.IllegalArgumentException: requirement failed: Attempt to add a new entry to a full offset map.'),
    );
    expect(full?.fix).toContain('log.cleaner.dedupe.buffer.size');
  });

  it('is ok for a running cleaner and for a broker that is not ready', () => {
    expect(judge({ state: 'alive', partition: null, reason: '' })).toMatchObject({ status: 'ok', message: 'the log cleaner is running' });
    expect(judge(null)).toMatchObject({
      status: 'ok',
      message: 'no log cleaner to check: no broker managed by fams-ops is ready on this host',
    });
    expect(judge({ state: 'unknown', partition: null, reason: '' })?.status).toBe('unknown');
  });
});

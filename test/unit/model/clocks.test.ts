import { expect, it } from 'vitest';
import { harmfulClocks } from '../../../src/model/queries/clocks.js';
import { freshHost } from '../../support/fixtures/facts.js';

const MINUTE = 60_000;

function harmful(minutesAhead: readonly number[], retentionMs = -1, checksTimestamps = true): readonly string[] {
  const topics = [{ name: 't', partitions: 1, replicationFactor: 1, internal: false, config: { 'retention.ms': String(retentionMs) } }];
  const facts = minutesAhead.map((minutes, i) => freshHost(`h${i}`, { clockMs: minutes * MINUTE, operatorClockMs: 0, clockErrorMs: 50 }));
  const found = harmfulClocks({ topics }, new Map(facts.map((host) => [host.host, host])), checksTimestamps);
  return [...found].map(([host, { isAhead }]) => `${host} ${isAhead ? 'ahead' : 'behind'}`);
}

it('finds a clock that expires records or rejects timestamps', () => {
  expect(harmful([0, 0, 90])).toEqual(['h2 ahead']);
  expect(harmful([0, 90, 90])).toEqual(['h1 ahead', 'h2 ahead']);
  expect(harmful([0, -120])).toEqual(['h1 behind']);
  expect(harmful([0, 0, 6], 10 * MINUTE)).toEqual(['h2 ahead']);
});

it('accepts a small error, and a late clock on a broker that checks no timestamps', () => {
  expect(harmful([0, 50, -50, 0])).toEqual([]);
  expect(harmful([0, 0, -120], -1, false)).toEqual([]);
});

it('blames no host if this machine is wrong, or if there is no majority', () => {
  expect(harmful([600, 600, 600])).toEqual([]);
  expect(harmful([600])).toEqual([]);
});

// How launch counts the exits of an update while it waits for it.
import { expect, it } from 'vitest';
import { newExitCounter, parseApplicationReport } from '../../../src/features/applications/live/report.js';

const countsFor = (...reports: readonly string[]): readonly number[] =>
  reports.map((report) => parseApplicationReport(report).exits).map(newExitCounter());

it('counts an exit once, although a report has both the new restart count and the backoff', () => {
  expect(countsFor('restarts 0', 'restarts 0\nretry 1', 'restarts 1\nretry 1', 'restarts 1')).toEqual([0, 0, 1, 1]);
});

it('counts a second exit', () => {
  expect(countsFor('restarts 3', 'restarts 4\nretry 1', 'restarts 5').at(-1)).toBe(2);
});

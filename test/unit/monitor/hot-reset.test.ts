import { expect, it } from 'vitest';
import { report, Simulation } from './simulation.js';

it('sends no alert for a calculator that hot reset is starting again', () => {
  const reports = [{ ...report('calculator.counts', 'a/calculator', 'crit'), tier: 'streaming' as const }];
  expect(new Simulation().run(8, () => ({ reports }))).toMatchObject([{ event: 'alert', severity: 'critical' }]);
  expect(new Simulation().run(8, () => ({ reports, command: 'hot reset' }))).toEqual([]);
});

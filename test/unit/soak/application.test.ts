// The checker and the schedule of the soak with --applications.
import { expect, it } from 'vitest';
import { compareTotals, lastTotals } from '../../soak/application/totals.js';
import { APPLICATION_OPERATION_NAMES, FAULT_NAMES, OPERATION_NAMES, scheduleOf } from '../../soak/schedule.js';

const LOG = [
  { partition: 0, offset: 0, number: 2 },
  { partition: 0, offset: 1, number: 4 },
  { partition: 1, offset: 0, number: 3 },
];

function differences(...records: readonly (readonly [string, string])[]): readonly string[] {
  return compareTotals(LOG, lastTotals(records.map(([key, payload]) => ({ key, payload }))));
}

it('compares only the last total of each partition, so a batch may be repeated', () => {
  expect(differences(['0', '1 2 0'], ['1', '1 3 0'], ['1', '1 3 0'], ['0', '2 6 1'])).toEqual([]);
});

it('finds a wrong count, a wrong sum, and a missing or surplus partition', () => {
  expect(differences(['0', '3 6 0'], ['1', '1 3 0'])).toEqual(['partition 0 has 2 records with the sum 6, but its totals are 3 and 6']);
  expect(differences(['0', '2 4 0'], ['1', '1 3 0'])).toHaveLength(1);
  expect(differences(['0', '2 6 0'], ['2', '1 3 0'])).toHaveLength(2);
});

it.each([1, 2, 3])('hits the application, but never replaces its host or leaves it broken (seed %i)', (seed) => {
  const operations = [...OPERATION_NAMES, ...APPLICATION_OPERATION_NAMES];
  const schedule = scheduleOf({ seed, operations, faults: FAULT_NAMES, applications: true });
  const host = String(schedule.initial.application?.host);
  const steps = Array.from({ length: 300 }, () => schedule.steps.next().value);
  expect(steps.map(({ fault }) => fault.title)).toEqual(
    expect.arrayContaining([`kill the application on host ${host}`, `freeze the application on host ${host}`, `power off host ${host}`]),
  );
  expect(steps.map(({ operation }) => operation.title)).not.toContain(`replace host ${host}`);
  expect(steps.filter(({ state }) => state.application?.isBroken !== false)).toEqual([]);
});

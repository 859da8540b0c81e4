// How an error is printed.
import { expect, it } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import { failureLines, inventoryReminder } from '../../../src/views/failure.js';

it('lists the inventory problems of each cause', () => {
  const problem = { file: 'f.yaml', line: 3, column: 1, path: 'users', message: 'is empty', severity: 'error' } as const;
  const cause = new AppError('INVENTORY_INVALID', 'The inventory has 1 problem.', { todo: [], problems: [problem] });
  expect(failureLines(new AppError('INVENTORY_INVALID', 'Cannot continue.', { todo: [], causes: [cause] }))).toContain(
    '    f.yaml:3:1  users  is empty',
  );
});

it.each([
  ['Run "fams-ops destroy --data" first.', true],
  ['Run "fams-ops stop -i east.yaml", then "fams-ops provision".', true],
  ['Run "fams-ops stop -i east.yaml", then "kcat -L".', false],
  ['Create one with "fams-ops init ADDRESS...".', false],
  ['Run the same command again.', false],
])('reminds of the inventory after %s: %s', (step, isNeeded) => {
  const cause = new AppError('NOT_READY', 'No broker is running.', { todo: [step] });
  const expected = isNeeded ? ["  note: Commands for this cluster need -i 'my west.yaml'."] : [];
  for (const error of [cause, new AppError('NOT_READY', 'Cannot continue.', { todo: [], causes: [cause] })]) {
    expect(inventoryReminder(error, 'my west.yaml')).toEqual(expected);
    expect(inventoryReminder(error, null)).toEqual([]);
  }
});

// How an error is printed.
import { expect, it } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import { failureLines } from '../../../src/views/failure.js';

it('lists the inventory problems of each cause', () => {
  const problem = { file: 'f.yaml', line: 3, column: 1, path: 'users', message: 'is empty', severity: 'error' } as const;
  const cause = new AppError('INVENTORY_INVALID', 'The inventory has 1 problem.', { todo: [], problems: [problem] });
  expect(failureLines(new AppError('INVENTORY_INVALID', 'Cannot continue.', { todo: [], causes: [cause] }))).toContain(
    '    f.yaml:3:1  users  is empty',
  );
});

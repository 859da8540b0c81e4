// The mutants run only in `npm run test:full`. This lets `npm test` notice a guard that was moved or renamed.
import { expect, it } from 'vitest';
import { MUTANTS, mutatedSource } from './all.js';

it('every mutant finds its guards in the source', () => {
  for (const mutant of MUTANTS)
    for (const guard of Object.keys(mutant.functions)) expect(mutatedSource(mutant), mutant.name).toContain(` original_${guard}`);
});

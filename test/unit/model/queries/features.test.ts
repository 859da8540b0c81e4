import { expect, it } from 'vitest';
import { describeUnfinalized } from '../../../../src/model/queries/features.js';

const UPGRADED = { finalized: { 'metadata.version': 30 }, supported: { 'metadata.version': 33 } };

it('offers a rollback only until a finalization has begun', () => {
  expect(describeUnfinalized(UPGRADED, UPGRADED.finalized).message).toContain('a rollback is still possible');
  const interrupted = describeUnfinalized(UPGRADED, UPGRADED.supported);
  expect(interrupted.message).not.toContain('still possible');
  expect(interrupted.advice.fix).toBe('Run "fams-ops provision --finalize" to finish the upgrade.');
});

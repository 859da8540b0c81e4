// Proves each remedy that a check prints: injects the fault, waits for verify to report it, runs the remedy verbatim, and waits for the
// finding to clear.
import { it } from 'vitest';
import { NO_REMEDY } from '../../src/model/checks/remedy.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { matchesFinding, waitForVerdict } from '../support/faults/fault-table.js';
import { REMEDIES } from '../support/faults/remedies.js';
import { applyRemedy } from '../support/faults/remedy-runner.js';

describeCluster('remedies', { hosts: 3 }, ({ bed, fams, faults }) => {
  it.each(REMEDIES.map((remedyCase) => [remedyCase.name, remedyCase] as const))('%s', async (_name, remedyCase) => {
    const context = { bed, fams, faults };
    try {
      await remedyCase.inject(context);
      const { result } = await waitForVerdict(fams, remedyCase, true);
      const remedy = result.checks.find((check) => matchesFinding(check, remedyCase)) ?? NO_REMEDY;
      await applyRemedy(remedyCase, context, remedy);
      await waitForVerdict(fams, remedyCase, false);
      await remedyCase.heal?.(context);
      await fams.healthy();
    } catch (error) {
      // The next fault needs a healthy cluster. The manual step may already have been done.
      await remedyCase.person?.(context, NO_REMEDY).catch(() => undefined);
      await fams.writeInventory();
      await fams.run('provision');
      throw error;
    }
  });
});

// Runs random histories through backup and restore, and checks their guarantees. See README.md.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { literalOf, runHistory } from './run-history.js';
import { histories, type History } from './steps.js';

const SEED = Number(process.env['BACKUP_MODEL_SEED'] ?? 1);
const RUNS = Number(process.env['BACKUP_MODEL_RUNS'] ?? (IS_FULL_RUN ? 5000 : 250));
const RULE = new RegExp(process.env['BACKUP_MODEL_RULE'] ?? '');

it(`keeps the guarantees in ${RUNS} histories of seed ${SEED}`, { timeout: 300_000 + RUNS * 1000 }, async () => {
  const property = fc.property(histories, async (history) => {
    const { violations, trace } = await runHistory(history, (rule) => RULE.test(rule));
    if (violations.some(({ rule }) => RULE.test(rule))) throw new Error(trace.join('\n'));
  });
  const report = ({ failed, counterexample, errorInstance, numRuns }: fc.RunDetails<[History]>): void => {
    const details = errorInstance instanceof Error ? (errorInstance.stack ?? '') : '';
    if (failed)
      expect.fail(
        [`Replay with BACKUP_MODEL_SEED=${SEED} BACKUP_MODEL_RUNS=${numRuns}`, literalOf(counterexample?.[0] ?? null), details].join('\n'),
      );
  };
  await fc.assert(property, { seed: SEED, numRuns: RUNS, plugins: [() => ({ onAllRunsComplete: report })] });
});

it('replays a history exactly', async () => {
  for (const history of await fc.sample(histories, { seed: SEED, numRuns: 5 })) {
    const outcomes = async (): Promise<readonly string[]> => {
      const { cluster, violations, lastBackup } = await runHistory(history, () => false);
      return [...violations.map(({ rule }) => rule), String(lastBackup?.status), JSON.stringify(cluster.metadata())];
    };
    expect(await outcomes()).toEqual(await outcomes());
  }
});

// Runs random histories with a stateful application through backup and restore. See README.md.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MISTRANSLATIONS } from '../support/applications/memory-checkpoint.js';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { runApplicationHistory } from './application-run.js';
import { applicationHistories, type ApplicationStep, type LossStep } from './application-steps.js';

const SEED = Number(process.env['BACKUP_MODEL_SEED'] ?? 1);
const RUNS = Number(process.env['BACKUP_MODEL_RUNS'] ?? (IS_FULL_RUN ? 1000 : 40));
const CASES = [
  'lost host',
  'lost topic',
  'lost records',
  'lost cluster',
  'S3 has gone on',
  'killed backup',
  'killed restore',
  'restore before a launch',
  '--until',
  'pruned checkpoint',
  'repaired damage',
  'compacted',
  'transactional',
  'exact with expired input',
];

it(`counts each record once in ${RUNS} histories of seed ${SEED}`, { timeout: 300_000 + RUNS * 1000 }, async () => {
  const seen = new Set<string>();
  const property = fc.property(applicationHistories, async (history) => {
    for (const reached of await runApplicationHistory(history)) seen.add(reached);
  });
  await fc.assert(property, { seed: SEED, numRuns: RUNS });
  expect(CASES.filter((name) => !seen.has(name))).toEqual([]);
});

const BACKUP = { do: 'backup' } as const;
const lose = (what: LossStep['what']): LossStep => ({ do: 'lose', what });

it.each<readonly [title: string, isOnS3: boolean, steps: readonly ApplicationStep[], outcome: string]>([
  [
    'unread records have expired before the first backup',
    false,
    [{ do: 'produce', topic: 'orders', keys: 'a b c' }, { do: 'delete-records', topic: 'orders', percent: 60 }, BACKUP, lose('cluster')],
    'skipped after a warning',
  ],
  ['a copy is restored into its emptied topic, and then into a new one', false, [BACKUP, lose('records'), lose('topic')], 'held'],
  [
    'a topic that was restored in place is saved to a new directory',
    false,
    [BACKUP, lose('records'), { do: 'launch', sizes: [] }, { do: 'new-directory' }, BACKUP, lose('cluster')],
    'lost cluster',
  ],
  ['a checkpoint on S3 is translated twice before a launch', true, [BACKUP, lose('cluster'), lose('topic')], 'lost topic'],
  [
    'the topic is emptied before new hosts have read the checkpoint on S3',
    true,
    [BACKUP, lose('cluster'), BACKUP, lose('records')],
    'repeated after a warning',
  ],
])('%s', async (_title, isOnS3, steps, outcome) => {
  expect(await runApplicationHistory({ topic: 'orders', isOnS3, steps })).toContain(outcome);
});

it.each(Object.entries(MISTRANSLATIONS))('fails if offsets are %s', async (_title, mistranslate) => {
  const produce = { do: 'produce', topic: 'orders', keys: 'a b c', transaction: 'committed' } as const;
  const steps = [
    produce,
    produce,
    { ...produce, partition: 1, keys: 'abc def g' },
    { do: 'launch', sizes: [5, 1] },
    { do: 'backup' },
    { do: 'lose', what: 'cluster' },
  ] as const;
  const history = { topic: 'orders', isOnS3: false, steps } as const;
  expect(await runApplicationHistory(history)).toContain('lost cluster');
  await expect(runApplicationHistory(history, mistranslate)).rejects.toThrow('miscounted');
});

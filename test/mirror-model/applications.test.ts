// Runs random histories with a stateful application through failovers. See README.md.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MISTRANSLATIONS } from '../support/applications/memory-checkpoint.js';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { ApplicationHistory, type ApplicationStep } from './application-history.js';

const SEED = Number(process.env['MIRROR_MODEL_SEED'] ?? 1);
const RUNS = Number(process.env['MIRROR_MODEL_RUNS'] ?? (IS_FULL_RUN ? 300 : 10));
const CASES = [
  'copied',
  'S3',
  'aborted',
  'repeated while writes are blocked',
  'failback after a launch',
  'failback without a launch',
  'stranded',
  'held after --source-lost',
  'exact with expired input',
];

const { constantFrom: oneOf, record } = fc;
const fault = fc.option(record({ kind: oneOf('kill', 'kill', 'own-down', 'peer-down'), after: fc.noBias(fc.nat(500)) }), { freq: 4 });
const weighted: readonly (readonly [weight: number, step: fc.Arbitrary<ApplicationStep>])[] = [
  [3, record({ kind: oneOf('time'), minutes: oneOf(1, 6, 12), cleans: oneOf('primary', 'standby', 'both') })],
  [1, record({ kind: oneOf('restart-mirror', 'delete-key') })],
  [1, record({ kind: oneOf('grow'), topic: oneOf('orders') })],
  [5, record({ kind: oneOf('launch'), sizes: fc.tuple(oneOf(1000, 8), oneOf(1000, 0, 5)) })],
  [7, record({ kind: oneOf('failover'), fault, aborts: fc.boolean() })],
  [1, record({ kind: oneOf('stranded'), requests: fc.nat(5) })],
];
const steps = fc.array(fc.oneof(...weighted.map(([weight, arbitrary]) => ({ weight, arbitrary }))), { maxLength: 12, size: 'max' });

it(`counts each record once in ${RUNS} histories of seed ${SEED}`, { timeout: 3_600_000 }, async () => {
  const seen = new Set<string>();
  const property = fc.property(fc.noShrink(fc.nat()), oneOf(false, false, true), steps, async (seed, isOnS3, history) => {
    for (const reached of await new ApplicationHistory(seed, isOnS3).run(history)) seen.add(reached);
  });
  await fc.assert(property, { seed: SEED, numRuns: RUNS });
  expect(CASES.filter((name) => !seen.has(name))).toEqual([]);
});

const FAILOVER: ApplicationStep = { kind: 'failover', fault: null, aborts: false };

it('keeps a checkpoint that has stayed behind, in a failback from a cluster with an outdated one', async () => {
  expect(await new ApplicationHistory(1, false).run([FAILOVER, { kind: 'stranded', requests: 0 }, FAILOVER])).toContain('stranded');
});

it('warns of unread records that have expired', async () => {
  // Whether the query has read them by then depends on the seed.
  const reached: string[] = [];
  for (let seed = 1; seed <= 6; seed += 1)
    reached.push(...(await new ApplicationHistory(seed, false).run([{ kind: 'time', minutes: 14, cleans: 'both' }, FAILOVER])));
  expect(reached).toContain('skipped after a warning');
});

it.each(Object.entries(MISTRANSLATIONS))('fails if offsets are %s', async (_title, mistranslate) => {
  const history: readonly ApplicationStep[] = [{ kind: 'launch', sizes: [6, 2] }, FAILOVER];
  expect(await new ApplicationHistory(1, false).run(history)).toContain('copied');
  await expect(new ApplicationHistory(1, false, mistranslate).run(history)).rejects.toThrow('miscounted');
});

it('refuses a failover while a scheduled application waits for its next run, although no group has members', async () => {
  const history = new ApplicationHistory(1, false);
  history.service = { isScheduled: true, isWorking: true };
  const cases = await history.run([FAILOVER]);
  expect(cases).toContain('refused for a schedule');
  expect(cases).not.toContain('copied');
});

it('refuses a failover while the host of a scheduled application is unreachable', async () => {
  const history = new ApplicationHistory(1, false);
  history.service = { isScheduled: true, isWorking: false, isHostReachable: false };
  expect(await history.run([FAILOVER])).toContain('refused for a schedule');
});

it('fails over a scheduled application that is stopped', async () => {
  const history = new ApplicationHistory(1, false);
  history.service = { isScheduled: true, isWorking: false };
  expect(await history.run([FAILOVER])).toContain('copied');
});

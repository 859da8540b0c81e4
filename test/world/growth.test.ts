// Grows a cluster from one host, with random faults and with a kill at every step. `npm run world -- --chapter grow` runs more seeds.
import { describe, expect, it } from 'vitest';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { grow, GrowingSimulation, requireSurvivesAnyHost, shrink, startWithOneHost } from './growth.js';
import { generatePki } from './pki.js';
import { runScenario, runTrial, type Trial } from './trial.js';

const SEEDS = IS_FULL_RUN ? 60 : 8;
/** Distance between the steps at which the operator is killed; 1 tries them all. */
const EVERY = Number(process.env['WORLD_EVERY'] ?? (IS_FULL_RUN ? 11 : 97));

const failureOf = (what: string, { failure, story }: Trial): readonly string[] =>
  failure === null ? [] : [[`${what}: ${failure}`, ...story.slice(-10)].join('\n')];

describe.each(['three', 'kraft'] as const)('growing a cluster of the shape %s', (shape) => {
  it('keeps all invariants with random faults', { timeout: 600_000 }, async () => {
    const failures: string[] = [];
    for (let seed = 0; seed < SEEDS; seed++)
      failures.push(...failureOf(`seed ${seed}`, await runTrial(seed, { shape, chapters: ['grow'] })));
    expect(failures).toEqual([]);
  });

  it.each([[[3]], [[2, 3]]])('to %j hosts converges after a kill at any step', { timeout: 600_000 }, async (sizes) => {
    await generatePki();
    let steps = 0;
    const run = (killAt: number): Promise<Trial> => {
      const sim = new GrowingSimulation({ kraft: shape === 'kraft', sizes, explicitRoles: sizes.length > 1, pinned: false }, 0);
      return runScenario(sim, 0, async () => {
        await startWithOneHost(sim);
        for (const size of sizes)
          await grow(sim, size, (step, operator) => {
            steps = Math.max(steps, step);
            if (step === killAt) operator.kill();
          });
        await requireSurvivesAnyHost(sim);
      });
    };
    const failures = [...failureOf('no kill', await run(0))];
    for (let at = EVERY; at <= steps; at += EVERY) failures.push(...failureOf(`step ${at}`, await run(at)));
    expect(failures).toEqual([]);
  });

  it('can be undone for the brokers, one at a time', { timeout: 600_000 }, async () => {
    await generatePki();
    const sim = new GrowingSimulation({ kraft: shape === 'kraft', sizes: [3], explicitRoles: true, pinned: false }, 0);
    const trial = await runScenario(sim, 0, async () => {
      await startWithOneHost(sim);
      await grow(sim, 3, () => undefined);
      await shrink(sim);
      await shrink(sim);
    });
    expect(failureOf('shrinking', trial)).toEqual([]);
  });
});

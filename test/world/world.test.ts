// Runs hundreds of seeds, each a full cluster lifecycle with faults. `npm run world` runs more.
import { describe, expect, it } from 'vitest';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { runTrial } from './trial.js';

const SEEDS = Number(process.env['WORLD_SEEDS'] ?? (IS_FULL_RUN ? 400 : 200));
const BATCH = 100;

describe('all invariants hold', () => {
  const batches = Array.from({ length: Math.ceil(SEEDS / BATCH) }, (_, i) => i * BATCH);
  it.each(batches)('for the batch starting at seed %i', { timeout: 600_000 }, async (from) => {
    const failures: string[] = [];
    for (let seed = from; seed < from + BATCH; seed++) {
      const { failure, story } = await runTrial(seed);
      if (failure !== null) failures.push([`seed ${seed}: ${failure}`, ...story.slice(-10)].join('\n'));
    }
    expect(failures).toEqual([]);
  });

  it('if another run applies the change between the plan and the lock', async () => {
    for (let seed = 0; seed < 10; seed++) expect((await runTrial(seed, { chapters: ['overtaken'] })).failure, `seed ${seed}`).toBeNull();
  });
});

it('is deterministic for a given seed', async () => {
  const [first, second] = [await runTrial(7), await runTrial(7)];
  expect(second.story).toEqual(first.story);
});

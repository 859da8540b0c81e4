// Tests the simulation itself: each guard of the product is broken once, and the matching violation must be reported.
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { rolldown } from 'rolldown';
import { describe, expect, it } from 'vitest';
import { MUTANTS, mutatedSource } from './mutants/all.js';
import type { Shape } from './clusters.js';
import type { Mutant } from './mutants/mutant.js';
import type * as Trials from './trial.js';

/** More than any mutant needs. Override with `WORLD_SEEDS`. */
const MAX_SEEDS = Number(process.env['WORLD_SEEDS'] ?? 3000);

const root = fileURLToPath(new URL('../..', import.meta.url));
const require = createRequire(import.meta.url);

/** Bundles the simulation with the mutated product and loads it as a separate module. */
async function loadMutant(mutant: Mutant, index: number): Promise<typeof Trials> {
  const code = mutatedSource(mutant);
  const output = `${root}reports/mutants/${index}.cjs`;
  const bundle = await rolldown({
    cwd: root,
    input: 'test/world/trial.ts',
    platform: 'node',
    treeshake: false,
    external: (id) => /^(ssh2|node-ssh|execa|tar|yaml|zod|diff|cpu-features)$|\.node$/.test(id),
    logLevel: 'silent',
    plugins: [{ name: 'mutant', load: (id) => (id === `${root}src/${mutant.file}` ? { code, moduleType: 'ts' } : null) }],
  });
  await bundle.write({ file: output, format: 'cjs', codeSplitting: false });
  await bundle.close();
  return require(output) as typeof Trials;
}

describe('the simulation detects that', () => {
  it.each(MUTANTS.map((mutant, index) => ({ ...mutant, index })))('$name', { timeout: 1_800_000 }, async ({ index, ...mutant }) => {
    const { shapeOf, runTrial } = await loadMutant(mutant, index);
    // Kafka 4 mutants set their own shape; all others run on Kafka 0.8.
    const zooKeeperShape = (of: number): Shape => (shapeOf(of) === 'kraft' ? 'three' : shapeOf(of));
    let failure = '';
    let seed = 0;
    // A broken guard can cause other violations too, and every new chapter changes which of them comes first.
    for (; seed < MAX_SEEDS && !mutant.reported.test(failure); seed++)
      failure = (await runTrial(seed, { shape: zooKeeperShape(seed), ...mutant })).failure ?? failure;
    if (process.env['WORLD_SEEDS'] !== undefined) console.log(`${mutant.name}: seed ${seed - 1}: ${failure}`);
    expect(failure).toMatch(mutant.reported);
  });
});

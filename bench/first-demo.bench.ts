// `npm run demo` in a fresh clone with empty caches. It measures the last commit, and downloads everything in each round.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { it } from 'vitest';
import { printFigures, runInterleaved, type Contender } from './figures.js';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);

const demo: Contender = {
  name: 'npm run demo',
  run: async () => {
    const dir = mkdtempSync(join(tmpdir(), 'fams-first-demo-'));
    const cwd = join(dir, 'clone');
    const caches = { npm_config_cache: `${dir}/npm`, MAVEN_OPTS: `-Dmaven.repo.local=${dir}/maven`, XDG_CACHE_HOME: `${dir}/cache` };
    const options = { cwd, env: { ...caches, XDG_DATA_HOME: `${dir}/data`, NODE_ENV: undefined } };
    await execa('git', ['clone', '--quiet', ROOT, cwd]);
    const began = performance.now();
    try {
      for await (const line of execa('npm', ['run', 'demo'], options).iterable({ from: 'stderr' }))
        if (/^(?:Install|Build|Download|Extract|Assembl|== )/.test(line))
          console.log(`${Math.round((performance.now() - began) / 1000)} s  ${line}`);
      return performance.now() - began;
    } finally {
      await execa('npm', ['run', 'demo', '--', '--down'], options);
      rmSync(dir, { recursive: true });
    }
  },
};

it('the first demo', async () => {
  printFigures('First demo', await runInterleaved([demo], ROUNDS));
});

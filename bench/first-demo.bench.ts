// `npm run demo` in a fresh clone with empty caches, against fams-ops 0.8.0. It measures the last commit, and downloads everything twice.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { it } from 'vitest';
import { printFigures, runInterleaved, type Contender } from './figures.js';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);

const demoAt = (name: string, commit: string): Contender => ({
  name,
  run: async () => {
    const dir = mkdtempSync(join(tmpdir(), 'fams-first-demo-'));
    const cwd = join(dir, 'clone');
    const caches = { npm_config_cache: `${dir}/npm`, MAVEN_OPTS: `-Dmaven.repo.local=${dir}/maven`, XDG_CACHE_HOME: `${dir}/cache` };
    const options = { cwd, env: { ...caches, XDG_DATA_HOME: `${dir}/data`, NODE_ENV: undefined } };
    await execa('git', ['clone', '--quiet', ROOT, cwd]);
    await execa('git', ['checkout', '--quiet', commit], { cwd });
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
});

it('the first demo', async () => {
  printFigures('First demo', await runInterleaved([demoAt('baseline: 0.8.0', '59f59ff6'), demoAt('this commit', 'HEAD')], ROUNDS));
});

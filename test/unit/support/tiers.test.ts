// The tiers of the tests, and the totals that scripts/suites.mjs prints for them.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TEST_FILES } from '../../support/runner/test-files.js';
import { selectedTiers, tierOf, TIERS } from '../../support/runner/tiers.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

describe('the tiers', () => {
  it('list only files that exist, and each once', () => {
    const entries = Object.values(TIERS).flat();
    const exists = (entry: string): boolean =>
      TEST_FILES.some((file) => file.startsWith(`test/${entry}${entry.endsWith('/') ? '' : '.test.ts'}`));
    expect(entries.filter((entry, i) => !exists(entry) || entries.indexOf(entry) !== i)).toEqual([]);
  });

  it.each([
    ['test/unit/new.test.ts', 'quick'],
    ['test/cluster/main-job.test.ts', 'quick'],
    ['test/cluster/repairs.test.ts', 'ci'],
    ['test/jobs/new.test.ts', 'ci'],
    ['test/cluster/repairs-new.test.ts', 'full'],
  ])('put %s in %s', (file, tier) => {
    expect(tierOf(file)).toBe(tier);
  });

  it.each([
    [{ FAMS_OPS_TIER: 'quick' }, ['quick']],
    [{ FAMS_OPS_TIER: 'ci' }, ['ci']],
    [{}, ['quick', 'ci']],
    [{ FAMS_OPS_FULL: '1' }, ['quick', 'ci', 'full']],
  ])('of a run with %j are %j', (env, tiers) => {
    expect(selectedTiers(env)).toEqual(tiers);
  });
});

describe('a test command', () => {
  const VITEST = 'node_modules/vitest/vitest.mjs';
  const PASSING_VITEST = `import { appendCounts } from '../../scripts/summary.mjs';
    console.log('step: tests of', process.env.FAMS_OPS_TIER);
    appendCounts(process.env.FAMS_OPS_TEST_COUNTS, [{ file: 'a.test.ts', passed: 2, failed: 0, skipped: ['needs root'] }]);`;
  let clone: string;

  function write(path: string, text: string): void {
    mkdirSync(dirname(join(clone, path)), { recursive: true });
    writeFileSync(join(clone, path), text);
  }

  function run(command: string): { readonly status: number | null; readonly steps: readonly string[]; readonly lastLine: string } {
    const env = { PATH: process.env['PATH'], HOME: clone, npm_config_update_notifier: 'false' };
    const { status, stdout } = spawnSync('sh', ['-c', command], { cwd: clone, env, encoding: 'utf8' });
    return { status, steps: stdout.match(/(?<=^step: ).*/gm) ?? [], lastLine: stdout.trimEnd().split('\n').at(-1) ?? '' };
  }

  beforeEach(() => {
    clone = mkdtempSync(join(tmpdir(), 'fams-tiers-'));
    for (const name of ['package.json', '.ci/run', 'scripts/suites.mjs', 'scripts/summary.mjs', 'scripts/tools.mjs'])
      cpSync(join(ROOT, name), join(clone, name));
    for (const name of ['install-tools', 'ensure', 'lint']) write(`scripts/${name}.mjs`, `console.log('step: ${name}');`);
    write(VITEST, PASSING_VITEST);
  });
  afterEach(() => rmSync(clone, { recursive: true }));

  it.each([
    ['npm test', ['ensure', 'tests of quick'], '2 passed, 0 failed, 1 skipped'],
    ['.ci/run', ['install-tools', 'ensure', 'tests of quick', 'ensure', 'lint', 'tests of ci'], '4 passed, 0 failed, 2 skipped'],
    [
      '.ci/run --shard 1/4',
      ['install-tools', 'ensure', 'tests of quick', 'ensure', 'lint', 'tests of ci'],
      '4 passed, 0 failed, 2 skipped',
    ],
    ['.ci/run --shard 2/4', ['install-tools', 'ensure', 'tests of ci'], '2 passed, 0 failed, 1 skipped'],
    ['npm run test:full', ['install-tools', 'ensure', 'lint', 'tests of full'], '2 passed, 0 failed, 1 skipped'],
    ['FAMS_OPS_FULL=1 .ci/run --shard 2/3', ['install-tools', 'ensure', 'tests of full'], '2 passed, 0 failed, 1 skipped'],
  ])('%s runs %j', (command, steps, lastLine) => {
    expect(run(command)).toEqual({ status: 0, steps, lastLine });
  });

  it.each([
    ['npm test', 'scripts/ensure.mjs', '0 passed, 1 failed, 0 skipped'],
    ['npm test', VITEST, '0 passed, 1 failed, 0 skipped'],
    ['.ci/run', 'scripts/lint.mjs', '4 passed, 1 failed, 2 skipped'],
  ])('%s counts a failure of %s', (command, script, lastLine) => {
    write(script, 'process.exit(1);');
    expect(run(command)).toMatchObject({ status: 1, lastLine });
  });

  it('.ci/run goes on after a failure of npm test, and counts it', () => {
    write(VITEST, `${PASSING_VITEST} if (process.env.FAMS_OPS_TIER === 'quick') process.exit(1);`);
    expect(run('.ci/run')).toMatchObject({ status: 1, lastLine: '4 passed, 1 failed, 2 skipped' });
  });
});

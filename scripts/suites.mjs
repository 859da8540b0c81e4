// Builds the project and runs one tier of the tests (test/support/runner/tiers.ts): `suites.mjs quick|ci|full [VITEST ARGUMENT...]`.
// `ci` and `full` also run lint; of the shards of `--shard K/N`, only the first does. The last line has the totals, whatever failed.
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { appendCounts, failuresIn, formatTestSummary, readCounts } from './summary.mjs';
import { addSbinToPath } from './tools.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const [tier, ...vitestArgs] = process.argv.slice(2);

function refuse(message) {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}

function isFirstShard() {
  const { shard = '1/1' } = parseArgs({ args: vitestArgs, options: { shard: { type: 'string' } }, strict: false }).values;
  const [index, count] = (/^(\d+)\/(\d+)$/.exec(String(shard)) ?? []).slice(1).map(Number);
  if (!(index >= 1 && index <= count)) refuse('--shard takes K/N with K from 1 to N, such as --shard 2/12');
  return index === 1;
}

function temporaryCountsFile() {
  const dir = mkdtempSync(join(tmpdir(), 'fams-ops-counts-'));
  process.once('exit', () => rmSync(dir, { recursive: true }));
  return join(dir, 'counts');
}

if (!['quick', 'ci', 'full'].includes(tier)) refuse('The first argument must be quick, ci or full.');
const runsLint = isFirstShard() && tier !== 'quick';
// .ci/run passes one file to both of its tiers, so that its last line counts both.
const countsFile = process.env.FAMS_OPS_TEST_COUNTS ?? temporaryCountsFile();

/** A step that fails without reporting a failed test counts as one failure. */
function runStep(name, script, args = [], env = {}) {
  const before = failuresIn(readCounts(countsFile));
  const options = { cwd: root, stdio: 'inherit', env: { ...process.env, ...env } };
  const { status, signal } = spawnSync(process.execPath, [join(root, script), ...args], options);
  if (signal === 'SIGINT' || status === 130) process.exit(130);
  if (status !== 0 && failuresIn(readCounts(countsFile)) === before)
    appendCounts(countsFile, [{ file: name, passed: 0, failed: 1, skipped: [] }]);
  return status === 0;
}

function runTests() {
  // Node reads this file on every start. Only git-install needs it, to reach npm's registry through a proxy.
  process.env.FAMS_OPS_NPM_CA_CERTS = process.env.NODE_EXTRA_CA_CERTS ?? '';
  delete process.env.NODE_EXTRA_CA_CERTS;
  addSbinToPath();
  // On a new machine, the cluster suites would wait a minute or two for the hosts' file system, mostly with idle cores. They report a failure.
  if (tier !== 'quick' && vitestArgs.length === 0)
    spawn('sh', ['-c', 'test/testbed/bed probe && test/testbed/rootfs.sh java'], { cwd: root, stdio: 'ignore' });

  if (runsLint) runStep('lint', 'scripts/lint.mjs');
  const env = { FAMS_OPS_TIER: tier, FAMS_OPS_FULL: tier === 'full' ? '1' : '0', FAMS_OPS_TEST_COUNTS: countsFile };
  runStep('Vitest', 'node_modules/vitest/vitest.mjs', ['run', ...vitestArgs], env);
}

if (runStep('the build', 'scripts/ensure.mjs')) runTests();
const counts = readCounts(countsFile);
process.stdout.write(`\n${formatTestSummary(counts)}`);
process.exitCode = failuresIn(counts) === 0 ? 0 : 1;

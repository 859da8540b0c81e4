// Runs lint and all test suites. Arguments go to Vitest; of the shards of `--shard K/N`, only the first runs lint.
// Most suites wait for real processes and can time out on a busy machine, so failed files are retried once on their own, and
// the retry is reported. A second failure is final.
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { formatTestSummary } from './summary.mjs';
import { addSbinToPath, installAdvice } from './tools.mjs';

/** More failed files than this are unlikely to be timeouts. */
const MAX_RETRIED_FILES = 6;

// Node 20 reads this file on every start, which takes 0.2 s. Only git-install needs it, to reach npm's registry through a proxy.
process.env.FAMS_OPS_NPM_CA_CERTS = process.env.NODE_EXTRA_CA_CERTS ?? '';
delete process.env.NODE_EXTRA_CA_CERTS;
addSbinToPath();

const root = dirname(dirname(fileURLToPath(import.meta.url)));
// On a new machine, the cluster suites would wait a minute or two for the hosts' file system, mostly with idle cores. They report a failure.
if (process.argv.length === 2) spawn('sh', ['-c', 'test/testbed/bed probe && test/testbed/rootfs.sh java'], { cwd: root, stdio: 'ignore' });

const { shard = '1/1' } = parseArgs({ options: { shard: { type: 'string' } }, strict: false }).values;
if (parseInt(shard) === 1 && spawnSync(process.execPath, [join(root, 'scripts', 'lint.mjs')], { stdio: 'inherit' }).status !== 0) {
  process.stdout.write(formatTestSummary([], 1));
  process.exit(1);
}

const folder = mkdtempSync(join(tmpdir(), 'fams-suites-'));
const print = (text) => process.stdout.write(`${text}\n`);

function run(files) {
  const counts = join(folder, 'counts.json');
  rmSync(counts, { force: true });
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const { status } = spawnSync(process.execPath, [vitest, 'run', ...files], {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, FAMS_OPS_COUNTS: counts },
  });
  try {
    return { status, ...JSON.parse(readFileSync(counts, 'utf8')) };
  } catch {
    return { status: status || 1, files: [], errors: [''] };
  }
}

const first = run(process.argv.slice(2));
const failed = first.files.filter((file) => file.failed > 0).map(({ file }) => file);
let { files, errors, status } = first;
// Retry only if every uncaught error came from a failed file.
const canRetry = errors.every((file) => failed.includes(file));
if (status !== 0 && canRetry && failed.length > 0 && failed.length <= MAX_RETRIED_FILES) {
  print(`\nRetrying the failed files on their own: ${failed.join(', ')}\n`);
  const second = run(failed);
  ({ errors, status } = second);
  files = [...files.filter(({ file }) => !failed.includes(file)), ...second.files];
  const flaky = second.files.filter((file) => file.failed === 0).map(({ file }) => file);
  if (flaky.length > 0) print(`\nPassed on retry: ${flaky.join(', ')}`);
}
rmSync(folder, { recursive: true, force: true });
process.stdout.write(installAdvice() + formatTestSummary(files, errors.length));
process.exitCode = status === 0 ? 0 : 1;

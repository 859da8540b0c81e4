// Runs lint and all test suites. Arguments go to Vitest; of the shards of `--shard K/N`, only the first runs lint.
import { spawn, spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { formatTestSummary } from './summary.mjs';
import { addSbinToPath } from './tools.mjs';

// Node 20 reads this file on every start, which takes 0.2 s. Only git-install needs it, to reach npm's registry through a proxy.
process.env.FAMS_OPS_NPM_CA_CERTS = process.env.NODE_EXTRA_CA_CERTS ?? '';
delete process.env.NODE_EXTRA_CA_CERTS;
addSbinToPath();

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const succeeds = (script, ...args) =>
  spawnSync(process.execPath, [join(root, script), ...args], { cwd: root, stdio: 'inherit' }).status === 0;

// On a new machine, the cluster suites would wait a minute or two for the hosts' file system, mostly with idle cores. They report a failure.
if (process.argv.length === 2) spawn('sh', ['-c', 'test/testbed/bed probe && test/testbed/rootfs.sh java'], { cwd: root, stdio: 'ignore' });

const { shard = '1/1' } = parseArgs({ options: { shard: { type: 'string' } }, strict: false }).values;
const [index, count] = (/^(\d+)\/(\d+)$/.exec(String(shard)) ?? []).slice(1).map(Number);
if (!(index >= 1 && index <= count)) {
  process.stderr.write('--shard takes K/N with K from 1 to N, such as --shard 2/12\n');
  process.exit(2);
}
if (index === 1 && !succeeds('scripts/lint.mjs')) {
  process.stdout.write(formatTestSummary([], 1));
  process.exit(1);
}
// test/support/runner/closing-line.ts prints the totals.
process.exitCode = succeeds('node_modules/vitest/vitest.mjs', 'run', ...process.argv.slice(2)) ? 0 : 1;

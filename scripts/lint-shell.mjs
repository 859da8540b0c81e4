// Runs ShellCheck on the shell scripts. It leaves out the *.run and *.before templates, whose placeholders look like unquoted variables.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findInPath } from './tools.mjs';

const FOLDERS = ['bench', 'scripts', 'templates', 'test/support', 'test/testbed'];
const WITHOUT_EXTENSION = ['.ci/run', 'test/testbed/bed'];

/** Scripts that predate this check and have findings. Add no new ones. */
const EXEMPT = [
  'bench/by-hand.sh',
  'templates/scripts/dir.sh',
  'templates/scripts/facts-machine.sh',
  'templates/scripts/facts-services.sh',
  'templates/scripts/lock.sh',
  'templates/scripts/ownership.sh',
  'templates/scripts/pending-reboot.sh',
  'templates/scripts/remove.sh',
];

const DEADLINE_MS = 300_000;
const REQUIRES = /^# requires: (.+)$/m;
const UNSET_VARIABLE = 'SC2154';

/** Skips hidden folders, such as the downloads in bench/.peers. */
function scriptsIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return entry.name.startsWith('.') ? [] : scriptsIn(path);
    return path.endsWith('.sh') ? [path] : [];
  });
}

/** The text that loadRemoteScript sends to a host. */
function joined(path) {
  const text = readFileSync(path, 'utf8');
  const required = (REQUIRES.exec(text)?.[1].split(' ') ?? []).filter((name) => name !== 'nothing');
  return [...required.map((name) => joined(`templates/scripts/${name}.sh`)), text].join('\n');
}

function shellcheck(args, input = '') {
  const { status, error } = spawnSync('shellcheck', args, { input, stdio: ['pipe', 'inherit', 'inherit'], timeout: DEADLINE_MS });
  if (error !== undefined) process.stderr.write(`ShellCheck did not finish: ${error.message}\n`);
  return status === 0;
}

if (findInPath('shellcheck') === undefined) {
  process.stderr.write(
    'ShellCheck is not installed, so the shell scripts were not checked. Install it, then run "npm run lint:shell":\n' +
      '  Debian or Ubuntu: sudo apt-get install shellcheck\n' +
      '  macOS:            brew install shellcheck\n',
  );
  process.exit(1);
}

process.chdir(fileURLToPath(new URL('..', import.meta.url)));
const scripts = [...WITHOUT_EXTENSION, ...FOLDERS.flatMap(scriptsIn)].filter((path) => !EXEMPT.includes(path));
const results = [shellcheck(['--external-sources', ...scripts])];
for (const path of scripts.filter((one) => REQUIRES.test(readFileSync(one, 'utf8')))) {
  const isComplete = shellcheck(['--norc', '--shell=sh', `--include=${UNSET_VARIABLE}`, '-'], joined(path));
  if (!isComplete) process.stderr.write(`${path} reads a variable that neither it nor a script in its "# requires:" line sets.\n`);
  results.push(isComplete);
}
process.exitCode = results.every(Boolean) ? 0 : 1;

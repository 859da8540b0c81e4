// `install-tools.mjs ci|full`: as root on Debian, installs the tools that the tests up to that tier need. Otherwise prints the install command.
import { spawnSync } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { addSbinToPath, installAdvice, findInPath, missingPackages, toolsOf } from './tools.mjs';

const POLICY = '/usr/sbin/policy-rc.d';
const DEADLINE_MS = 1_200_000;

/** Prints apt's output only if it fails. */
function aptGet(...args) {
  const { status, stdout, stderr, error } = spawnSync('apt-get', ['-q', '-o', 'DPkg::Lock::Timeout=300', ...args], {
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    stdio: ['ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
    maxBuffer: 64 << 20,
    timeout: DEADLINE_MS,
  });
  if (status !== 0) process.stderr.write(`${stdout ?? ''}${stderr ?? ''}apt-get ${args[0]} failed${error ? `: ${error.message}` : ''}\n`);
  return status === 0;
}

function install(packages) {
  process.stderr.write(`Installing ${packages.join(' ')} (FAMS_OPS_NO_INSTALL=1 prevents this)\n`);
  // The packages must not start sshd or Prometheus on this machine.
  if (!existsSync(POLICY)) {
    writeFileSync(POLICY, '#!/bin/sh\nexit 101\n', { mode: 0o755 });
    process.once('exit', () => rmSync(POLICY, { force: true }));
    // Without a handler, a signal would kill this process before the file is removed.
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(130));
  }
  // Ignore the result: one broken package source fails the update even if the others have every package needed.
  aptGet('update');
  return aptGet('install', '-y', '--no-install-recommends', ...packages);
}

addSbinToPath();
const tools = toolsOf(process.argv[2]);
const packages = missingPackages(tools);
const mayInstall = process.getuid?.() === 0 && findInPath('apt-get') !== undefined && process.env.FAMS_OPS_NO_INSTALL !== '1';
const failed = packages.length > 0 && mayInstall && !install(packages);
process.stderr.write(installAdvice(tools));
// CI must not pass because tests were skipped.
if (failed && process.env.CI === 'true') process.exitCode = 1;

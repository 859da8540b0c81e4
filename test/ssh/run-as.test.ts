// What the commands print if sudo refuses `ssh.runAs`. test/cluster/openssh.test.ts runs the real sudo.
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { operator } from '../support/bed/operator.js';
import { openSshFixture } from '../support/fixtures/openssh.js';

const PROGRAM = fileURLToPath(new URL('../../bin/run.js', import.meta.url));

it.each([
  ['status', 'sudo: a password is required', 'admin ALL=(fams) NOPASSWD: /bin/sh'],
  ['exec -- true', 'sudo: sorry, you must have a tty to run sudo', 'Defaults:admin !requiretty'],
  ['verify --fast', 'sudo: unknown user fams', 'useradd'],
])('%s gives the remedy for "%s"', async (command, refusal, remedy) => {
  const host = operator();
  onTestFinished(() => host.remove());
  symlinkSync(host.script(`echo '${refusal}' >&2; exit 1`), join(host.home, 'sudo'));
  const { server, user } = await openSshFixture({ profile: `PATH=${host.home}:$PATH` });
  const inventory = user.write('fams.yaml', `cluster: fams\nssh: { user: admin, runAs: fams, port: ${server.port} }\nhosts: [127.0.0.1]\n`);
  const env = { ...user.env, FAMS_OPS_INVENTORY: inventory };
  const { exitCode, stdout } = await execa(process.execPath, [PROGRAM, ...command.split(' ')], { env, extendEnv: false, reject: false });
  expect(exitCode).toBe(4);
  expect(stdout).toContain(remedy);
});

it('refuses a sudo that traces its commands', { tags: ['strace'] }, async () => {
  const host = operator();
  onTestFinished(() => host.remove());
  symlinkSync(host.script('shift 5; exec strace -o /dev/null "$@"'), join(host.home, 'sudo'));
  const { server, user } = await openSshFixture({ profile: `PATH=${host.home}:$PATH` });
  const inventory = user.write('fams.yaml', `cluster: fams\nssh: { user: admin, runAs: fams, port: ${server.port} }\nhosts: [127.0.0.1]\n`);
  const env = { ...user.env, FAMS_OPS_INVENTORY: inventory };
  const { exitCode, stdout } = await execa(process.execPath, [PROGRAM, 'status'], { env, extendEnv: false, reject: false });
  expect([exitCode, stdout]).toEqual([4, expect.stringContaining('Defaults:admin !log_subcmds, !intercept')]);
});

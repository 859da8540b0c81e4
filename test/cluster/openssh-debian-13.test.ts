// connection: openssh reads ssh's debug output, so its suites also run with the client of Debian 13.
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { bedAvailable } from '../support/bed/bed.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

it.skipIf(!bedAvailable().ok)('the suites of connection: openssh pass with OpenSSH 10', { timeout: 1_800_000 }, async () => {
  const { stdout: rootfs } = await execa(join(ROOT, 'test/testbed/rootfs.sh'), ['java', '13']);
  const libraries = join(rootfs, 'usr/lib', readdirSync(join(rootfs, 'usr/lib')).find((name) => name.endsWith('-linux-gnu')) ?? '');
  const loader = join(libraries, readdirSync(libraries).find((name) => name.startsWith('ld-linux')) ?? '');
  const bin = mkdtempSync(join(tmpdir(), 'fams-ssh-'));
  onTestFinished(() => rmSync(bin, { recursive: true }));
  // ssh runs its own argv[0] for a jump host.
  const wrapper = `#!/bin/sh\nexec '${loader}' --argv0 "$0" --library-path '${libraries}' '${rootfs}/usr/bin/ssh' "$@"\n`;
  writeFileSync(join(bin, 'ssh'), wrapper, { mode: 0o755 });
  const env = { PATH: `${bin}:${process.env['PATH'] ?? ''}`, NO_COLOR: '1', FAMS_OPS_FULL: '1', FAMS_OPS_TEST_COUNTS: undefined };
  expect((await execa('ssh', ['-V'], { env })).stderr).toMatch(/^OpenSSH_10\./);
  const { exitCode, all } = await execa('npx', ['vitest', 'run', 'test/ssh/openssh-'], { cwd: ROOT, env, reject: false, all: true });
  expect([exitCode, all]).toEqual([0, expect.stringContaining(' 0 failed, 0 skipped')]);
});

// The prepare script during `npm install -g` from git, on the directories that npm leaves. test/cluster/git-install.test.ts runs npm itself.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

it('leaves the runtime dependencies in the install directory after npm deletes its clone', () => {
  const prefix = mkdtempSync(join(tmpdir(), 'fams-prepare-'));
  onTestFinished(() => {
    rmSync(prefix, { recursive: true, force: true });
  });
  const clone = join(prefix, '_cacache/tmp/clone');
  const packages = { '': {}, 'node_modules/runtime': {}, 'node_modules/compiler': { dev: true }, 'node_modules/other-platform': {} };
  for (const name of ['runtime', 'compiler']) mkdirSync(join(clone, 'node_modules', name), { recursive: true });
  cpSync(new URL('../../scripts/prepare.mjs', import.meta.url), join(clone, 'scripts/prepare.mjs'));
  writeFileSync(join(clone, 'scripts/ensure.mjs'), '');
  writeFileSync(join(clone, 'package.json'), JSON.stringify({ name: 'fams-ops' }));
  writeFileSync(join(clone, 'package-lock.json'), JSON.stringify({ packages }));
  mkdirSync(join(prefix, 'lib/node_modules'), { recursive: true });
  symlinkSync(clone, join(prefix, 'lib/node_modules/fams-ops'));

  const env = { npm_package_resolved: 'git+file:///fams-ops', npm_config_global: 'true', npm_config_global_prefix: prefix };
  execFileSync(process.execPath, [join(clone, 'scripts/prepare.mjs')], { env });
  rmSync(clone, { recursive: true });
  expect(readdirSync(join(prefix, 'lib/node_modules/fams-ops/node_modules'))).toEqual(['runtime']);
});
